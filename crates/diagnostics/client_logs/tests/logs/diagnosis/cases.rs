//! Tests combinations of causes, clients and protocols that were not recorded. `cases.txt` describes its own format.

use super::corpus::{Files, explain, id};

/// Formats a message as a log line of the given writer.
fn log_line(writer: &str, seconds: u32, message: &str) -> String {
    let message = message.replace('~', "-00000000-0000-4000-8000-00000000000");
    let context = match writer.split_once(':') {
        Some(("rd", client)) => {
            let (facility, text) = message.split_once(' ').expect("a facility");
            return format!("%4|{}.000|{facility}|{client}#consumer-1| [thrd:main]: {text}\n", 1_767_225_600 + seconds);
        }
        Some(("java", client)) => format!("Consumer clientId={client}, groupId=g"),
        Some(("static", client)) => format!("Consumer instanceId=pod, clientId={client}, groupId=g"),
        Some((_, client)) => format!("Producer clientId={client}, transactionalId=t"),
        None if writer == "txn" => "TransactionCoordinator id=1".into(),
        None => "GroupCoordinator id=1".into(),
    };
    format!("[2026-01-01 00:{:02}:{:02},000] INFO [{context}] {message}\n", seconds / 60, seconds % 60)
}

fn files<'a>(lines: impl Iterator<Item = &'a str>) -> Files {
    let mut files = std::collections::BTreeMap::<String, String>::new();
    for line in lines {
        let [seconds, writer, message] = line.splitn(3, ' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        files.entry(writer.into()).or_default().push_str(&log_line(writer, seconds.parse().expect("seconds"), message));
    }
    files.into_iter().collect()
}

#[test]
fn each_case_gives_its_events_and_headline() {
    let mut failures = Vec::new();
    for case in include_str!("cases.txt").split("\n\n").skip(1) {
        let mut lines = case.lines();
        let (title, expected) = (lines.next().unwrap(), lines.next().unwrap());
        let mark = |certain| if certain { "" } else { "?" };
        let mut found = String::new();
        for incident in explain(&files(lines)).incidents {
            for event in &incident.events {
                found += &format!("{}{} ", id(event.cause), mark(event.candidates.is_empty()));
            }
            found += &format!(
                "=> {}{} {}",
                id(incident.main),
                mark(incident.certain),
                incident.member.as_deref().unwrap_or("-")
            );
        }
        if found != expected {
            failures.push(format!("{title}: {found}"));
        }
    }
    assert!(failures.is_empty(), "{failures:#?}");
}

#[test]
fn members_that_expire_together_are_not_counted_as_two_rebalances() {
    let lines = [1, 2].map(|n| format!("9 broker Member consumer-g-{n}~{n} in group g has failed, removing it"));
    let detail = explain(&files(lines.iter().map(String::as_str))).incidents.remove(0).detail;
    assert!(detail.ends_with("2 of the 2 events."), "{detail}");
}

#[test]
fn a_headline_says_no_more_than_the_line() {
    for (line, headline) in [
        ("Preparing to rebalance group g with old generation 4 (reason: remov", "The group rebalanced"),
        ("ProducerFencedException: fenced", "A producer got fenced or timed out"),
    ] {
        assert_eq!(explain(&vec![("log".into(), line.into())]).incidents[0].headline, headline);
    }
}

#[test]
fn a_clock_that_cannot_be_checked_gets_a_notice() {
    let leave = "60 broker [Group g] Member a~1 has left group through explicit `LeaveGroup` request";
    for seconds in [20, 57, 60, 63, 300] {
        let timeout = format!("{seconds} rd:a MAXPOLL Application maximum poll interval (9000ms) exceeded by 4ms");
        let explanation = explain(&files([leave, &timeout].into_iter()));
        let is_noticed = explanation.notices.iter().any(|notice| notice.contains("clock could not be checked"));
        assert_eq!((is_noticed, explanation.incidents[0].certain), (seconds != 60, seconds == 60), "at {seconds} s");
    }
}

#[test]
fn one_open_event_does_not_outweigh_many_leaves() {
    let leave =
        |n| format!("{n}0 broker [Group g] Member m{n} has left group through request; client reason: is being closed");
    let open = "1 broker Stabilized group g generation 7 with 20 members";
    for (count, certain) in [(2, false), (18, true)] {
        let leaves: Vec<_> = (1..=count).map(leave).collect();
        let lines = std::iter::once(open).chain(leaves.iter().map(String::as_str));
        assert_eq!(explain(&files(lines)).incidents[0].certain, certain, "{count} leaves");
    }
}
