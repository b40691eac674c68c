//! Tests that the result for incomplete logs is either correct for those logs or marked as uncertain.

use client_logs::incident::{Cause, Event, Incident};

use super::corpus::{Files, explain, recording, recordings};

const EXCERPTS: usize = 60;
/// The maximum time between the first and the last line about one event.
const EVENT_MS: i64 = 45_000;

fn assert_honest(part: &Files, whole: &Incident, context: &str) {
    let explanation = explain(part);
    assert!(!explanation.notices.iter().any(|notice| notice.contains("disagree")), "{context}");
    for incident in explanation.incidents {
        assert_eq!(incident.certain, incident.missing.is_none(), "{context}");
        assert_eq!(incident.certain, incident.candidates.is_empty(), "{context}");
        assert!(!incident.certain || incident.events[incident.main_event].candidates.is_empty(), "{context}");
        for event in incident.events.iter().filter(|event| event.candidates.is_empty()) {
            let happened = |real: &Event| {
                real.cause == event.cause
                    && (event.member.is_none() || event.member == real.member)
                    && event.time_ms.zip(real.time_ms).is_none_or(|(one, other)| (one - other).abs() < EVENT_MS)
            };
            assert!(whole.events.iter().any(happened), "{context}: {event:?}");
        }
        let timeline = incident.timeline.unwrap_or_default();
        for lane in &timeline.lanes {
            let end = lane
                .spans
                .iter()
                .try_fold(timeline.start_ms, |at, span| (span.from_ms == at && at <= span.to_ms).then_some(span.to_ms));
            assert_eq!(end, Some(timeline.end_ms), "{context}");
        }
    }
}

#[test]
fn no_subset_of_files_is_certain_and_wrong() {
    for recording in recordings() {
        let whole = recording.incident();
        for mask in 1..1 << recording.files.len() {
            let chosen = recording.files.iter().enumerate().filter(|(index, _)| mask >> index & 1 == 1);
            let part = chosen.map(|(_, file)| file.clone()).collect();
            let context = format!("{}, files {mask:b}", recording.name);
            assert_honest(&part, &whole, &context);
            for incident in explain(&part).incidents {
                assert!(
                    if incident.certain {
                        incident.main == whole.main
                    } else {
                        [whole.main, Cause::Unknown].iter().any(|cause| incident.candidates.contains(cause))
                    },
                    "{context}: {}",
                    incident.headline
                );
            }
        }
    }
}

#[test]
fn no_excerpt_is_certain_and_wrong() {
    let mut state = 1_u64;
    let mut below = |limit: usize| {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
        (state >> 33) as usize % limit.max(1)
    };
    for recording in recordings() {
        let whole = recording.incident();
        let files: Vec<_> =
            recording.files.iter().map(|(name, text)| (name, text.lines().collect::<Vec<_>>())).collect();
        for _ in 0..EXCERPTS {
            let (mut part, mut context) = (Files::new(), recording.name.clone());
            for (name, lines) in &files {
                let start = below(lines.len());
                let end = lines.len().min(start + [0, 0, 1, 3, 10, 60][below(6)]);
                context += &format!(", {name} {start}..{end}");
                part.push((name.to_string(), lines[start..end].join("\n")));
            }
            assert_honest(&part, &whole, &context);
        }
    }
}

#[test]
fn an_open_cause_names_its_candidates_and_the_log_that_would_settle_it() {
    for (name, file, candidates, log) in [
        ("join-java43-eager", "billing-2.log", [Cause::Joined, Cause::SessionTimeout], "broker"),
        ("kill-librdkafka-debug", "alerting-3.log", [Cause::Joined, Cause::SessionTimeout], "broker"),
        ("slow-librdkafka", "broker.log", [Cause::Left, Cause::PollTimeout], "scoring-2"),
        ("producer-fenced-java43", "ledger-writer-1.log", [Cause::ProducerFenced, Cause::TransactionTimeout], "broker"),
    ] {
        let mut part = recording(name);
        part.files.retain(|(name, _)| name == file);
        let incident = part.incident();
        assert!(candidates.iter().all(|cause| incident.candidates.contains(cause)), "{name}");
        assert!(incident.missing.unwrap().contains(log), "{name}");
    }
}

#[test]
fn the_clients_logs_alone_point_to_the_true_cause_and_member() {
    for mut recording in recordings() {
        let whole = recording.incident();
        recording.files.retain(|(name, _)| name != "broker.log");
        let part = recording.incident();
        assert_eq!(
            (part.main, part.member, part.owners),
            (whole.main, whole.member, whole.owners),
            "{}",
            recording.name
        );
        assert_eq!(
            part.certain,
            !matches!(whole.main, Cause::SessionTimeout | Cause::TransactionTimeout),
            "{}",
            recording.name
        );
    }
}
