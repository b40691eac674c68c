//! Tests the results for the complete logs of each incident.

use std::path::Path;

use client_logs::incident::Ownership::{NotCovered, Owned, Ownerless};
use client_logs::incident::{Cause, Ownership, Protocol};

use super::corpus::{Recording, explain, recording, recordings};

/// Returns a partition's ownership periods and their lengths in seconds. Periods under one second are omitted.
fn lane(recording: &Recording, partition: usize) -> Vec<(Ownership, i64)> {
    let spans = recording.incident().timeline.expect("a timeline").lanes.remove(partition).spans;
    spans.iter().map(|span| (span.ownership, (span.to_ms - span.from_ms) / 1000)).filter(|span| span.1 > 0).collect()
}

#[test]
fn every_incident_gives_its_causes_member_and_owners() {
    for recording in recordings() {
        let explanation = explain(&recording.files);
        recording.assert_true(&explanation.incidents, "as recorded");
        assert!(!explanation.notices.iter().any(|notice| notice.contains("disagree")), "{}", recording.name);
        let lesson = format!("../../../static/lessons/{}.toml", explanation.incidents[0].lesson);
        assert!(Path::new(env!("CARGO_MANIFEST_DIR")).join(lesson).exists());
    }
}

#[test]
fn a_slow_consumer_is_explained_with_its_numbers_and_lines() {
    let incident = recording("slow-java36-eager").incident();
    assert_eq!(incident.headline, "Consumer invoicing-2 polled too late and dropped out of the group 3 times");
    assert_eq!(
        incident.detail,
        "About 23 s passed between polls, and the limit is 15 s. That caused 6 of the 8 rebalances."
    );
    assert_eq!(incident.protocol, Some(Protocol::Eager));
    assert_eq!(incident.events[3].title, "invoicing-2 joined again");
    let config = &incident.configs[0];
    assert_eq!(
        (&*config.name, &*config.value, &*config.file, config.line),
        ("max.poll.interval.ms", "15000", "invoicing-2.log", 27)
    );
    let event = &incident.events[incident.main_event];
    assert_eq!(event.ownerless_ms.unwrap() / 100, 25);
    for place in [("invoicing-2.log", 111), ("broker.log", 11)] {
        assert!(event.evidence.iter().any(|line| (line.file.as_str(), line.line) == place));
    }
}

#[test]
fn time_without_an_owner_differs_from_time_that_is_not_covered() {
    let mut slow = recording("slow-java36-eager");
    assert_eq!(lane(&slow, 2)[..5], [(Ownerless, 3), (Owned(0), 11), (Owned(1), 21), (Ownerless, 2), (Owned(0), 6)]);
    slow.files.retain(|(name, _)| name == "invoicing-2.log");
    assert_eq!(lane(&slow, 0)[..2], [(Owned(0), 21), (NotCovered, 8)]);
    assert!(lane(&recording("static-restart-java43-eager"), 2).contains(&(Ownerless, 47)));
    assert!(lane(&recording("kill-java43-consumer"), 3).contains(&(NotCovered, 50)));
}

#[test]
fn all_incidents_together_stay_apart_with_the_worst_first() {
    let recordings = recordings();
    let incidents = explain(&recordings.iter().flat_map(|recording| recording.files.clone()).collect()).incidents;
    assert_eq!(incidents.len(), recordings.len());
    for recording in &recordings {
        let own =
            incidents.iter().filter(|it| it.group == recording.truth.group && it.member == recording.truth.member);
        recording.assert_true(&own.cloned().collect::<Vec<_>>(), "among the others");
    }
    assert_eq!((incidents[0].main, incidents.last().unwrap().main), (Cause::PollTimeout, Cause::Joined));
}

#[test]
fn input_without_kafka_lines_is_told_what_to_paste() {
    let explanation = explain(&vec![("access.log".into(), "GET /health 200\n".into())]);
    assert!(explanation.incidents.is_empty());
    assert!(explanation.notices.iter().any(|notice| notice.contains("Paste")));
}
