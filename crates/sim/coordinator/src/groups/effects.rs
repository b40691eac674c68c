//! The outputs of a group's state machine: records, events and responses.
//!
//! The state machines only change themselves. The coordinator appends the records to the group's partition of
//! `__consumer_offsets`, emits the events, and sends the responses once the records are committed. If it loses the
//! partition first, it responds with `NOT_COORDINATOR`.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::requester::Requester;
use config::view::ConfigView;
use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::group::GroupEvent;
use protocol::ids::{Name, TopicPartition};
use protocol::message::{ClusterImage, Payload};
use protocol::record::internal::InternalRecord;
use protocol::time::{Duration, Time};

/// The outputs of one request or timer.
#[derive(Clone, Debug, Default)]
pub struct Effects {
    /// The records to append, in order. Offset commits are `InternalRecord::Offset`.
    pub records: Vec<InternalRecord>,
    pub events: Vec<GroupEvent>,
    /// Responses to send once the records are committed.
    pub replies: Vec<Reply>,
    /// Responses to send immediately. A classic group decides for itself how long JoinGroup and SyncGroup wait.
    pub at_once: Vec<Reply>,
    /// Classic groups: passed back to the group when the write commits or fails.
    pub assignment: Option<LeaderAssignment>,
    /// Share groups: partitions to initialize at their share coordinators, with their state epochs.
    pub initialize: Vec<(TopicPartition, i32)>,
    /// Share groups: partitions whose state is deleted with the group.
    pub forget: Vec<TopicPartition>,
}

/// The assignment in the SyncGroup request of a classic group's leader.
#[derive(Clone, Debug)]
pub struct LeaderAssignment {
    pub group: Name,
    pub generation: i32,
    /// By member.
    pub partitions: LiteMap<Name, Rc<[TopicPartition]>>,
}

#[derive(Clone, Debug)]
pub struct Reply {
    pub requester: Requester,
    pub payload: Payload,
    /// The payload's error, for display.
    pub error: Option<KafkaError>,
}

/// The read-only context of a group's state machine.
pub struct GroupContext<'a> {
    /// The coordinator.
    pub broker: u32,
    pub now: Time,
    /// The cluster as the coordinator knows it.
    pub image: &'a Rc<ClusterImage>,
    pub settings: &'a GroupConfig,
}

/// The broker's group configs, with one group's overrides applied.
#[derive(Clone, Debug, PartialEq)]
pub struct GroupConfig {
    /// `group.initial.rebalance.delay.ms`.
    pub initial_delay: Duration,
    /// `group.min.session.timeout.ms` and `group.max.session.timeout.ms`.
    pub session_timeouts: (Duration, Duration),
    /// `group.max.size`.
    pub size_max: u32,
    /// `consumer.session.timeout.ms` of the group, else `group.consumer.session.timeout.ms`.
    pub consumer_session_timeout: Duration,
    /// `consumer.heartbeat.interval.ms` of the group, else `group.consumer.heartbeat.interval.ms`.
    pub consumer_heartbeat_interval: Duration,
    /// `group.consumer.max.size`.
    pub consumer_size_max: u32,
    /// `group.consumer.assignment.interval.ms`.
    pub assignment_interval: Duration,
    /// `group.consumer.regex.refresh.interval.ms`.
    pub regex_refresh_interval: Duration,
    /// `group.consumer.migration.policy`.
    pub migration: MigrationPolicy,
    /// `share.session.timeout.ms` of the group, else `group.share.session.timeout.ms`.
    pub share_session_timeout: Duration,
    /// `share.heartbeat.interval.ms` of the group, else `group.share.heartbeat.interval.ms`.
    pub share_heartbeat_interval: Duration,
    /// `group.share.max.size`.
    pub share_size_max: u32,
    /// `group.share.assignment.interval.ms`.
    pub share_assignment_interval: Duration,
    /// `offsets.retention.minutes`, as a duration.
    pub offsets_retention: Duration,
}

impl Effects {
    /// Responds once the records are committed.
    pub fn respond(&mut self, requester: Requester, payload: Payload, error: Option<KafkaError>) {
        self.replies.push(Reply { requester, payload, error });
    }

    /// Responds without waiting for the log.
    pub fn respond_now(&mut self, requester: Requester, payload: Payload, error: Option<KafkaError>) {
        self.at_once.push(Reply { requester, payload, error });
    }
}

impl GroupConfig {
    /// Reads a broker's group configs.
    pub fn new(view: &ConfigView) -> GroupConfig {
        let millis = |name| view.broker_millis(name);
        let count = |name| u32::try_from(view.broker_number(name)).unwrap_or(0);
        GroupConfig {
            initial_delay: millis("group.initial.rebalance.delay.ms"),
            session_timeouts: (millis("group.min.session.timeout.ms"), millis("group.max.session.timeout.ms")),
            size_max: count("group.max.size"),
            consumer_session_timeout: millis("group.consumer.session.timeout.ms"),
            consumer_heartbeat_interval: millis("group.consumer.heartbeat.interval.ms"),
            consumer_size_max: count("group.consumer.max.size"),
            assignment_interval: millis("group.consumer.assignment.interval.ms"),
            regex_refresh_interval: millis("group.consumer.regex.refresh.interval.ms"),
            migration: MigrationPolicy::of(view.broker("group.consumer.migration.policy")),
            share_session_timeout: millis("group.share.session.timeout.ms"),
            share_heartbeat_interval: millis("group.share.heartbeat.interval.ms"),
            share_size_max: count("group.share.max.size"),
            share_assignment_interval: millis("group.share.assignment.interval.ms"),
            offsets_retention: Duration(millis("offsets.retention.minutes").0.saturating_mul(60_000)),
        }
    }

    /// Applies a group's overrides.
    #[must_use]
    pub fn with(mut self, own: &BTreeMap<Name, Name>) -> GroupConfig {
        let set = |name: &str, setting: &mut Duration| {
            if let Some(millis) = own.get(name).and_then(|text| text.trim().parse().ok()) {
                *setting = Duration::from_millis(millis);
            }
        };
        set("consumer.session.timeout.ms", &mut self.consumer_session_timeout);
        set("consumer.heartbeat.interval.ms", &mut self.consumer_heartbeat_interval);
        set("consumer.assignment.interval.ms", &mut self.assignment_interval);
        set("share.session.timeout.ms", &mut self.share_session_timeout);
        set("share.heartbeat.interval.ms", &mut self.share_heartbeat_interval);
        set("share.assignment.interval.ms", &mut self.share_assignment_interval);
        self
    }
}

impl MigrationPolicy {
    /// Parses a policy name, ignoring case.
    fn of(name: &str) -> MigrationPolicy {
        match name.to_ascii_lowercase().as_str() {
            "upgrade" => MigrationPolicy::Upgrade,
            "downgrade" => MigrationPolicy::Downgrade,
            "disabled" => MigrationPolicy::Disabled,
            _ => MigrationPolicy::Bidirectional,
        }
    }
}

/// `group.consumer.migration.policy`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum MigrationPolicy {
    #[default]
    Bidirectional,
    Upgrade,
    Downgrade,
    Disabled,
}
