//! Determines how a consumer commits, from its client library and its application.

use assignor::client::Library;
use config::commit_style::CommitStyle;
use protocol::error::InputError;
use protocol::limits::POLL_AHEAD_MAX;
use protocol::spec::{CommitOrder, ConsumerSpec};

use super::pipeline::invalid;
use crate::consumer::settings::MemberConfig;

/// When offsets may be committed, and what commits them.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CommitPlan {
    /// Whether offsets are committed before or after processing. `None` if the consumer does not commit on every poll.
    pub order: Option<CommitOrder>,
    pub committable: Committable,
    /// Whether auto-commit runs on a background timer instead of in `poll`.
    pub has_timer: bool,
    pub hand_over: HandOver,
    /// How many polled records may wait for the application; 0 if the application's own thread polls.
    pub poll_ahead: u32,
}

/// Which records are committed when a commit does not specify offsets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Committable {
    Polled,
    Processed,
    /// No records, because `enable.auto.offset.store=false` and the application does not store offsets either.
    Nothing,
}

/// How many records the client library passes to the application at a time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum HandOver {
    Record,
    /// The records of one partition.
    Partition,
    /// Up to `max.poll.records`.
    Poll,
}

impl CommitPlan {
    /// Creates the commit plan. Disables the periodic commit in `member` if the library commits every poll instead.
    ///
    /// Simplified: libraries other than the Java client and librdkafka use their own rule for when to commit, but
    /// handle commit errors, rebalances and closing as the Java client does. They process one partition at a time.
    pub(super) fn new(
        spec: &ConsumerSpec,
        style: CommitStyle,
        member: &mut MemberConfig,
        path: &str,
    ) -> Result<CommitPlan, InputError> {
        use CommitStyle::{AfterBatch, BeforeRecord, InPoll, TimerAfterBatch, TimerAfterHandOver, TimerAfterRecord};
        let stores_after = stores_after(spec, member, path)?;
        let mut order = commit_order(spec, member, path)?;
        if matches!(style, AfterBatch | BeforeRecord) && !stores_after && member.auto_commit.take().is_some() {
            order = Some(if style == AfterBatch { CommitOrder::After } else { CommitOrder::Before });
        }
        let committable = match style {
            TimerAfterRecord | TimerAfterBatch => Committable::Processed,
            _ if stores_after => Committable::Processed,
            _ if member.stores_offsets => Committable::Polled,
            _ => Committable::Nothing,
        };
        let hand_over = match style {
            TimerAfterHandOver | TimerAfterRecord | BeforeRecord => HandOver::Record,
            _ if stores_after && style != InPoll || member.library == Library::Librdkafka => HandOver::Record,
            AfterBatch => HandOver::Partition,
            _ => HandOver::Poll,
        };
        let has_timer = style != InPoll && member.auto_commit.is_some();
        let poll_ahead = poll_ahead(spec, style, order, path)?;
        Ok(CommitPlan { order, committable, has_timer, hand_over, poll_ahead })
    }
}

fn stores_after(spec: &ConsumerSpec, member: &MemberConfig, path: &str) -> Result<bool, InputError> {
    let is_automatic = member.stores_offsets && spec.configs.contains_key("enable.auto.offset.store");
    let text = if !spec.application.stores_offsets() {
        return Ok(false);
    } else if member.group.is_none() {
        "The application stores offsets, so its consumer needs a group.id."
    } else if is_automatic && member.library == Library::Librdkafka {
        "The application stores offsets, so enable.auto.offset.store must be false."
    } else {
        return Ok(true);
    };
    Err(invalid(path, "store_offsets", text))
}

/// Returns how many polled records may be queued for the application.
///
/// Simplified: if a library queues every fetched record for the application, the queue is limited to 10,000 records.
fn poll_ahead(
    spec: &ConsumerSpec,
    style: CommitStyle,
    order: Option<CommitOrder>,
    path: &str,
) -> Result<u32, InputError> {
    let needs_thread = order == Some(CommitOrder::Before) || spec.application.is_pipeline();
    let text = match spec.application.poll_ahead {
        None if style == CommitStyle::TimerAfterFetch && !needs_thread => return Ok(POLL_AHEAD_MAX),
        None | Some(0) => return Ok(0),
        _ if needs_thread => {
            "Polling ahead is not simulated with an output topic, or with commits before processing.".to_owned()
        }
        Some(count @ ..=POLL_AHEAD_MAX) => return Ok(count),
        Some(_) => format!("Polling ahead is limited to {POLL_AHEAD_MAX} records."),
    };
    Err(invalid(path, "poll_ahead", text))
}

fn commit_order(spec: &ConsumerSpec, member: &MemberConfig, path: &str) -> Result<Option<CommitOrder>, InputError> {
    let text = match spec.application.commit {
        None => return Ok(None),
        _ if member.group.is_none() => "The application commits offsets, so its consumer needs a group.id.",
        _ if member.auto_commit.is_some() => "The application commits offsets, so enable.auto.commit must be false.",
        Some(CommitOrder::Before) if spec.application.is_transactional() => {
            "A transaction commits the offsets together with its output, so they cannot be committed earlier."
        }
        order => return Ok(order),
    };
    Err(invalid(path, "commit", text))
}
