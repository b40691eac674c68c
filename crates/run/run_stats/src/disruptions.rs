//! Tells what may interrupt the steady flow in which logs only grow at their end and readers only move on.
//!
//! Between two checkpoints without a disruption, whatever became of a record shows as a difference between them.

use engine::share::{AcknowledgeType, ShareEvent};
use engine::simulation::evidence::Note;
use engine::{Command, EventKind};

pub(crate) fn is_event(event: &EventKind) -> bool {
    match event {
        EventKind::CommandApplied { command, .. } => !matches!(
            **command,
            Command::Send { .. } | Command::BeginTransaction { .. } | Command::CommitTransaction { .. }
        ),
        EventKind::LeaderElected { .. }
        | EventKind::LogTruncated { .. }
        | EventKind::PositionReset { .. }
        | EventKind::BatchRetried { .. }
        | EventKind::SendFailed { .. }
        | EventKind::Share(
            ShareEvent::SharePartitionOpened { .. }
            | ShareEvent::LocksExpired { .. }
            | ShareEvent::LocksReleased { .. }
            | ShareEvent::RecordsAcknowledged { acknowledgement: AcknowledgeType::Release, .. },
        ) => true,
        _ => false,
    }
}

pub(crate) fn is_note(note: &Note) -> bool {
    matches!(note, Note::Leading { .. } | Note::Positioned { .. })
}
