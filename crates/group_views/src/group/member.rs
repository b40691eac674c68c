//! One member now, as it sees itself and as its coordinator sees it, whichever kind of group it is in.

use std::collections::BTreeMap;

use engine::Snapshot;
use engine::event::TopicPartition;
use engine::group::{Callback, ClientMemberState};
use engine::snapshot::{ClientProcess, GroupMemberSnapshot, HeldRecord};

/// A consumer's own state.
#[derive(Clone, Copy, Default)]
pub struct Client<'a> {
    /// Its member id; empty while it has none.
    pub id: &'a str,
    pub state: ClientMemberState,
    pub process: ClientProcess,
    pub is_paused: bool,
    pub is_closed: bool,
    pub is_librdkafka: bool,
    /// The name of the error that ended it.
    pub error: Option<&'a str>,
    pub owned: &'a [TopicPartition],
    pub callback: Option<(Callback, &'a [TopicPartition])>,
    /// In a share group, the record that it has not acknowledged yet.
    pub record: Option<&'a HeldRecord>,
}

/// A member with a card.
#[derive(Default)]
pub struct Member<'a> {
    /// Its place in the roster.
    pub place: usize,
    pub client: Client<'a>,
    /// `None` while the coordinator does not count it as a member.
    pub record: Option<&'a GroupMemberSnapshot>,
    pub has_started: bool,
    /// Rows of the partitions that it owns.
    pub held: Vec<usize>,
    /// Rows of the partitions that it was given, while its `onPartitionsAssigned` still runs.
    pub loading: Vec<usize>,
    /// Rows of the partitions that the coordinator wants it to own.
    pub target: Vec<usize>,
}

impl Client<'_> {
    /// Whether its process is gone.
    pub fn has_ended(&self) -> bool {
        self.is_closed || self.process == ClientProcess::Crashed
    }

    /// Whether it is consuming this partition, by its own account.
    pub fn consumes(&self, partition: &TopicPartition) -> bool {
        let is_in_callback = self.callback.is_some_and(|(_, partitions)| partitions.contains(partition));
        !self.has_ended() && !is_in_callback && self.owned.contains(partition)
    }
}

impl Member<'_> {
    /// Its member epoch or generation, while it has one.
    pub fn epoch(&self) -> Option<i32> {
        self.record.map(|record| record.epoch).filter(|epoch| *epoch > 0)
    }
}

/// The consumers of a group, by name.
pub fn clients<'a>(snapshot: &'a Snapshot, group: &str) -> BTreeMap<&'a str, Client<'a>> {
    let mut clients = BTreeMap::new();
    for consumer in &snapshot.consumers {
        let Some(membership) = consumer.membership.as_ref().filter(|own| &*own.group == group) else { continue };
        let client = Client {
            id: &membership.member,
            state: membership.state,
            process: consumer.process,
            is_paused: consumer.is_paused,
            is_closed: membership.is_closed,
            is_librdkafka: membership.is_librdkafka,
            error: consumer.error.as_ref().map(|error| error.error.as_str()),
            owned: &membership.owned,
            callback: membership.callback.as_ref().map(|(callback, partitions)| (*callback, &partitions[..])),
            record: None,
        };
        clients.insert(&*consumer.name, client);
    }
    for consumer in snapshot.share_consumers.iter().filter(|consumer| &*consumer.group == group) {
        let client = Client {
            id: &consumer.member,
            state: consumer.state,
            process: consumer.process,
            is_paused: consumer.is_paused,
            is_closed: consumer.is_closed,
            error: consumer.error.as_ref().map(|error| error.error.as_str()),
            owned: &consumer.assigned,
            record: consumer.held.iter().find(|held| held.acknowledgement.is_none()),
            ..Client::default()
        };
        clients.insert(&*consumer.name, client);
    }
    clients
}
