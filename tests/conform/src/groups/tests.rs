//! Tests the comparison rules: each recording matches itself, but not a modified copy.

use std::path::Path;

use engine::Time;
use serde_json::{Value, json};

use super::compare::{self, Waits};
use super::play::Play;
use super::recording::{Recording, Seen};
use super::{heartbeat, states};
use crate::draw::Draw;

/// The recordings of a family.
fn recordings(family: &str) -> Vec<Recording> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../data/recordings").join(family);
    let files = std::fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path());
    let mut files: Vec<_> = files.filter(|path| path.extension().is_some_and(|ending| ending == "json")).collect();
    files.sort();
    let read = |path: &std::path::PathBuf| -> Recording {
        let case: Value = serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
        Recording::read(&case).unwrap_or_else(|reason| panic!("{}: {reason}", path.display()))
    };
    files.retain(|path| !path.ends_with("config-errors.json"));
    files.iter().map(read).collect()
}

/// Whether two sequences are alike by the rules.
fn alike(recording: &Recording, got: &[Seen]) -> bool {
    let heartbeat = heartbeat(recording);
    compare::members(&recording.saw, got, Waits::default()).is_ok()
        && states::compare(&recording.saw, got, heartbeat).is_ok()
}

/// A mutation of an event that the rules must detect, if there is one.
fn changed(seen: &Seen) -> Option<Seen> {
    let mut seen = seen.clone();
    let field = match seen.event.as_str() {
        "assigned" | "revoked" | "lost" => "partitions",
        "committed" | "positions" | "committed_offsets" => "offsets",
        "poll_error" if seen.fields["error"].is_object() => "error",
        "commit_failed" if seen.fields.contains_key("thrown") => "thrown",
        "poll_error" | "call_failed" | "commit_failed" => "message",
        "join_response" => "generation",
        _ => return None,
    };
    let value = seen.fields.get_mut(field)?;
    match value {
        Value::Array(list) if !list.is_empty() => drop(list.pop()),
        Value::Object(error) if field == "error" => drop(error.insert("code".into(), json!(7))),
        Value::Object(raised) if field == "thrown" => drop(raised.insert("class".into(), json!("BufferError"))),
        Value::Object(offsets) => drop(offsets.insert("t-0".into(), json!(7))),
        Value::String(text) => text.push('x'),
        number @ Value::Number(_) => *number = json!(99),
        _ => return None,
    }
    Some(seen)
}

#[test]
fn every_recording_is_like_itself_and_unlike_a_changed_one() {
    for recording in ["rebalances", "group-cli", "librdkafka-groups"].into_iter().flat_map(recordings) {
        assert!(alike(&recording, &recording.saw), "{}", recording.group);
        for (place, seen) in recording.saw.iter().enumerate() {
            let Some(changed) = changed(seen) else { continue };
            let own: Vec<Seen> = recording.saw.iter().filter(|other| other.member == seen.member).cloned().collect();
            let place_of_own = recording.saw[..place].iter().filter(|other| other.member == seen.member).count();
            let mut got = own.clone();
            let is_found = |got: &[Seen]| compare::members(&own, got, Waits::default()).is_err();
            got[place_of_own] = changed;
            assert!(is_found(&got), "{}: event {place}", recording.group);
            got.remove(place_of_own);
            assert!(is_found(&got), "{}: without event {place}", recording.group);
        }
    }
}

#[test]
fn a_state_that_lasts_cannot_be_another() {
    let mut changed = 0;
    for recording in recordings("rebalances") {
        let states: Vec<usize> =
            (0..recording.saw.len()).filter(|place| recording.saw[*place].event == "state").collect();
        for pair in states.windows(2) {
            let lasts = recording.saw[pair[1]].at_ms - recording.saw[pair[0]].at_ms;
            if lasts < 7_000 {
                continue;
            }
            let mut got = recording.saw.clone();
            got[pair[0]].fields.insert("members".into(), json!(9));
            changed += 1;
            assert!(!alike(&recording, &got), "{}: state {}", recording.group, pair[0]);
        }
    }
    assert!(changed > 100, "{changed}");
}

/// The format allows these verbs for librdkafka, but only Java's recordings use them.
#[test]
fn a_librdkafka_member_takes_the_verbs_of_a_java_member() {
    let steps = [
        json!({ "do": "join", "member": "A", "pattern": "t.*", "commit_in_lost": true }),
        json!({ "do": "join", "member": "B", "assign": ["t-0"] }),
        json!({ "do": "pause", "member": "A", "partition": "t-1" }),
        json!({ "do": "produce", "partition": "t-0", "count": 3 }),
        json!({ "do": "produce", "topic": "t", "partition": 1, "count": 2 }),
        json!({ "do": "positions", "member": "A" }),
        json!({ "do": "resume", "member": "A", "partition": "t-1" }),
        json!({ "do": "seek", "member": "A", "partition": "t-0", "offset": 1 }),
        json!({ "do": "pause_poll", "member": "A", "ms": 100 }),
        json!({ "do": "commit_async", "member": "A" }),
        json!({ "do": "cli", "args": "groups:--list" }),
    ];
    let timed = steps.into_iter().zip((0..).step_by(4_000)).map(|(mut step, at_ms): (Value, u64)| {
        step["at_ms"] = json!(at_ms);
        step
    });
    let case = json!({ "group": "g", "library": "librdkafka 2.16.0", "configs": { "member_defaults":
                       { "enable.auto.commit": false } }, "topics": { "t": { "partitions": 2 } },
                       "steps": timed.collect::<Value>(), "saw": [], "final": {} });
    let (recording, draw) = (Recording::read(&case).unwrap(), Draw::default());
    let mut play = Play::new(&recording, &draw).unwrap();
    play.run_to(Time::from_millis(44_000)).unwrap();
    let fields = |member: &str, event: &str, field: &str| -> Value {
        let seen = play.seen.iter().filter(|seen| seen.member == member && seen.event == event);
        seen.map(|seen| seen.fields[field].clone()).collect()
    };
    assert_eq!(fields("A", "assigned", "partitions"), json!([["t-0", "t-1"]]));
    assert_eq!(fields("A", "positions", "offsets"), json!([{ "t-0": 3, "t-1": "-1001" }]));
    assert_eq!(fields("A", "records", "batches"), json!([[["t-0", 0, 2]], [["t-1", 0, 1]], [["t-0", 1, 2]]]));
    assert_eq!(fields("B", "records", "batches"), json!([[["t-0", 0, 2]]]));
    assert_eq!(fields("A", "committed", "offsets"), json!([{ "t-0": 3, "t-1": 2 }]));
    assert!(fields("", "cli", "text")[0].as_str().unwrap().contains("Classic"));
}
