//! The events that a model reads.

use engine::event::TopicPartition;
use engine::group::{ClientMemberState, GroupEvent, RemovalReason};
use engine::share::ShareEvent;
use engine::transaction::{TransactionEvent, TransactionState};
use engine::{Event, EventKind};

use crate::incidents;
use crate::producer_status::missed_response;

pub fn keeps(event: &Event) -> bool {
    use EventKind as Kind;

    // Internal topics, such as `__consumer_offsets`, have no events of their own here.
    if let Some(partition) = partition_of(event) {
        return !partition.topic.starts_with("__");
    }

    // Other events are kept if they can change a client, a broker, a topic or a group.
    incidents::of(event).is_some()
        || missed_response(event).is_some()
        || is_decision(event)
        || matches!(
            &event.kind,
            Kind::TopicCreated { .. }
                | Kind::PartitionsCreated { .. }
                | Kind::TopicDeleted { .. }
                | Kind::ProducerStarted { .. }
                | Kind::ProducerClosed { .. }
                | Kind::MetadataRefreshed { .. }
                | Kind::BrokerFenced { .. }
                | Kind::SendFailed { .. }
                | Kind::ConsumerFailed { .. }
                | Kind::CommandApplied { .. }
                | Kind::BrokerStarted { .. }
                | Kind::BrokerStopped { .. }
                | Kind::BrokerPaused { .. }
                | Kind::BrokerResumed { .. }
                | Kind::Group(
                    GroupEvent::AssignmentChanged { .. }
                        | GroupEvent::GroupStateChanged { .. }
                        | GroupEvent::OffsetsCommitted { .. }
                        | GroupEvent::ConsumerClosed { .. }
                        | GroupEvent::ClientMemberStateChanged { state: ClientMemberState::Stale, .. }
                        | GroupEvent::CommitReturned { .. }
                        | GroupEvent::MemberRemoved { reason: RemovalReason::SessionExpired, .. }
                )
                | Kind::Share(
                    ShareEvent::RecordsPolled { .. }
                        | ShareEvent::RecordsAcknowledged { .. }
                        | ShareEvent::LocksExpired { .. }
                        | ShareEvent::RecordsArchived { .. }
                        | ShareEvent::ShareStartOffsetMoved { .. }
                )
        )
}

/// Whether a coordinator has just decided how a transaction ends.
pub fn is_decision(event: &Event) -> bool {
    let EventKind::Transaction(TransactionEvent::TransactionStateLogged { state, .. }) = &event.kind else {
        return false;
    };
    matches!(state, TransactionState::PrepareCommit | TransactionState::PrepareAbort)
}

pub fn partition_of(event: &Event) -> Option<&TopicPartition> {
    match &event.kind {
        EventKind::BatchAppended { batch, .. } => Some(&batch.partition),
        EventKind::RecordPartitioned { partition, .. }
        | EventKind::RecordsRead { partition, .. }
        | EventKind::HighWatermarkAdvanced { partition, .. }
        | EventKind::PositionReset { partition, .. }
        | EventKind::LogStartMoved { partition, .. }
        | EventKind::LogCleaned { partition, .. }
        | EventKind::LeaderElected { partition, .. }
        | EventKind::LeaderLost { partition }
        | EventKind::IsrChanged { partition, .. }
        | EventKind::ReassignmentCompleted { partition, .. }
        | EventKind::Group(GroupEvent::RecordsReadAgain { partition, .. })
        | EventKind::Transaction(TransactionEvent::MarkerAppended { partition, .. }) => Some(partition),
        _ => None,
    }
}
