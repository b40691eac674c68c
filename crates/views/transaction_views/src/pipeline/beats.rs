//! The events of the pipeline view, and which of them take display time.

use engine::group::{GroupEvent, RemovalReason};
use engine::transaction::{TransactionEvent, TransactionState};
use engine::{Event, EventKind, NodeId, pipeline};
use picture::Tone;
use viewkit::{Beat, Trace};

use crate::code;

pub fn keeps(event: &Event) -> bool {
    is_drawn(event) || flow::keeps(event) || analysis::code::needs(event)
}

fn is_drawn(event: &Event) -> bool {
    match &event.kind {
        EventKind::BatchAppended { batch, .. } => !batch.partition.topic.starts_with("__"),
        EventKind::RecordsRead { .. }
        | EventKind::CommandApplied { .. }
        | EventKind::ConsumerFailed { .. }
        | EventKind::BrokerStarted { .. }
        | EventKind::LeaderLost { .. }
        | EventKind::Group(
            GroupEvent::OffsetsCommitted { .. }
            | GroupEvent::MemberJoined { .. }
            | GroupEvent::MemberRemoved { .. }
            | GroupEvent::ConsumerClosed { .. },
        )
        | EventKind::Transaction(
            TransactionEvent::ClientCrashed { .. }
            | TransactionEvent::ClientFrozen { .. }
            | TransactionEvent::TransactionTimedOut { .. },
        ) => true,
        EventKind::Transaction(TransactionEvent::TransactionStateLogged { state, .. }) => {
            matches!(state, TransactionState::CompleteCommit | TransactionState::CompleteAbort)
        }
        _ => false,
    }
}

pub fn beats(trace: &Trace<'_>) -> Vec<Beat> {
    let has_code = trace.subject.names_layer(code::LAYER);
    let beat = |event: &Event| {
        let key = |millis: u32, words: &str, tone: Tone| Beat::at(event, millis).key_moment(words, tone);
        Some(match &event.kind {
            EventKind::Transaction(TransactionEvent::CallBlocked { .. }) if has_code => Beat::at(event, 300),
            _ if !is_drawn(event) => return (has_code && analysis::code::needs(event)).then(|| Beat::at(event, 100)),
            EventKind::BatchAppended { batch, .. } => {
                let is_output = batch.records.first().is_some_and(|record| pipeline::source(record).is_some());
                Beat::at(event, if is_output { Beat::TRIPS } else { Beat::TRIP })
            }
            EventKind::Group(GroupEvent::OffsetsCommitted { .. }) => Beat::at(event, 400),
            // By now the markers are in the output and in the offsets topic, so both change in one motion.
            EventKind::Transaction(TransactionEvent::TransactionStateLogged { state, .. }) => match state {
                TransactionState::CompleteCommit => Beat::at(event, 600),
                _ => key(700, "The transaction was aborted", Tone::Dim).short("Abort"),
            },
            EventKind::Transaction(TransactionEvent::ClientCrashed { client: NodeId::Consumer { name } }) => {
                key(400, &format!("{} crashed", trace.subject.label(name)), Tone::Bad)
            }
            EventKind::Group(GroupEvent::MemberRemoved { reason: RemovalReason::SessionExpired, .. }) => {
                key(500, "A session expired", Tone::Warn).short("Session expired")
            }
            EventKind::Transaction(TransactionEvent::TransactionTimedOut { .. }) => {
                key(500, "The transaction timed out", Tone::Warn).short("Timeout")
            }
            EventKind::RecordsRead { .. } => Beat::at(event, Beat::TRIP),
            EventKind::BrokerStarted { .. } | EventKind::Transaction(_) => return None,
            _ => Beat::at(event, 200),
        })
    };
    trace.events.iter().filter_map(beat).collect()
}
