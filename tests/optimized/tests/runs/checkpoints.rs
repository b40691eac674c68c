//! Checkpoints at their memory limit.

use engine::limits::CHECKPOINT_BYTES_MAX;
use engine::timeline::Observer;
use engine::{Command, Event, Moment, Scenario, Time, Timeline};
use serde_json::json;

/// Claims so much memory that a few checkpoints reach the limit.
#[derive(Clone)]
struct Heavy;

const HEAVY_BYTES: u64 = CHECKPOINT_BYTES_MAX / 9;

impl Observer for Heavy {
    fn observe(&mut self, _moment: Moment, _events: &[Event]) {}

    fn bytes_beyond(&self, _earlier: &Heavy) -> u64 {
        HEAVY_BYTES
    }
}

/// The same run twice: with few checkpoints, and with all of them.
fn runs() -> (Timeline<Heavy>, Timeline) {
    let scenario: Scenario = inputs::scenario_from_value(json!({
        "name": "test",
        "cluster": { "brokers": 3 },
        "topic": [{ "name": "t", "partitions": 3, "replication_factor": 3 }],
        "producer": [{ "name": "p", "workload": { "topic": "t", "every": "10 ms" } }],
    }))
    .unwrap();
    (Timeline::new(scenario.clone(), Heavy).unwrap(), Timeline::new(scenario, ()).unwrap())
}

fn seconds(count: u64) -> Time {
    Time::from_millis(count * 1_000)
}

#[test]
fn checkpoints_keep_using_their_whole_limit() {
    let (mut run, _) = runs();
    let bytes_at = |second| {
        run.advance_to(seconds(second));
        run.checkpoint_bytes()
    };
    let bytes: Vec<u64> = (1..=120).map(bytes_at).skip_while(|bytes| *bytes < 8 * HEAVY_BYTES).collect();
    assert!(bytes.len() > 60, "the limit is reached in the first half");
    assert!(bytes.iter().all(|bytes| (8 * HEAVY_BYTES..=CHECKPOINT_BYTES_MAX).contains(bytes)), "{bytes:?}");
}

#[test]
fn dropped_checkpoints_change_neither_the_past_nor_a_new_branch() {
    let (mut few, mut all) = runs();
    let indexes = |events: Vec<Event>| events.iter().map(|event| event.index).collect::<Vec<_>>();
    // Short steps keep every chunk of the trace, also those next to a checkpoint that is dropped later.
    for second in 1..=75 {
        few.advance_to(seconds(second));
        all.advance_to(seconds(second));
    }
    let events = indexes(few.events(Time::ZERO, Time::MAX, usize::MAX, &|_| true));
    assert!(events == indexes(all.events(Time::ZERO, Time::MAX, usize::MAX, &|_| true)));
    for second in [61, 3, 40, 17] {
        few.seek(seconds(second));
        all.seek(seconds(second));
        assert_eq!(few.trace_hash(), all.trace_hash(), "at {second} s");
        assert!(few.recent(20_000, &|_| true) == all.recent(20_000, &|_| true), "at {second} s");
    }
    few.act(Command::KillBroker { broker: 2 }).unwrap();
    all.act(Command::KillBroker { broker: 2 }).unwrap();
    assert!(few.checkpoint_bytes() < 4 * HEAVY_BYTES);
    assert_eq!(few.advance_to(seconds(40)), all.advance_to(seconds(40)));
    assert_eq!(few.trace_hash(), all.trace_hash());
}

#[test]
fn a_seek_by_way_of_a_bookmark_gives_the_same_state_and_events() {
    let (_, mut plain) = runs();
    plain.advance_to(seconds(3));
    let bookmark = plain.bookmark();
    plain.advance_to(seconds(8));
    let mut run = plain.clone();
    for (millis, is_used) in [(3_000, true), (2_990, false), (7_900, false), (3_001, true)] {
        let (time, before) = (Time::from_millis(millis), run.moment());
        run.approach_by(&bookmark, Moment { time, sequence: u64::MAX });
        assert_eq!(run.moment(), if is_used { bookmark.moment() } else { before }, "to {time}");
        run.seek(time);
        plain.seek(time);
        assert_eq!((run.moment(), run.trace_hash()), (plain.moment(), plain.trace_hash()));
        assert!(run.recent(5_000, &|_| true) == plain.recent(5_000, &|_| true), "at {time}");
    }
}

#[test]
fn skipping_stays_within_both_the_time_and_the_sequence() {
    let (_, mut run) = runs();
    run.advance_to(seconds(10));
    let limit = run.moment();
    run.advance_to(seconds(20));
    let [by_time, by_sequence] =
        [Moment { sequence: u64::MAX, ..limit }, Moment { time: Time::MAX, ..limit }].map(|limit| {
            run.seek(Time::ZERO);
            run.skip_toward(limit);
            run.moment()
        });
    assert_eq!(by_time, by_sequence);
    assert!(Time::ZERO < by_time.time && by_time <= limit, "{by_time:?}");
}
