//! One member now, as it sees itself and as its coordinator sees it, whichever kind of group it is in.

use std::collections::BTreeMap;

use engine::event::TopicPartition;
use engine::group::{Callback, ClientMemberState, GroupType};
use engine::snapshot::{ClientProcess, GroupMemberSnapshot, HeldRecord, ReadRecord};
use engine::sorting;
use engine::{Command, EventKind, Snapshot, Time};

use super::model::Model;
use crate::ownership::Kind;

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
    pub is_classic: bool,
    /// The name of the error that ended it.
    pub error: Option<&'a str>,
    pub owned: &'a [TopicPartition],
    /// What it has paused with `pause()`.
    pub paused: &'a [TopicPartition],
    pub recent: &'a [ReadRecord],
    pub busy_until: Option<Time>,
    pub heartbeat_due: Option<Time>,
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
    /// The membership of an earlier process with its name, whose session has not expired yet.
    pub old_record: Option<&'a GroupMemberSnapshot>,
    pub has_started: bool,
    /// It takes longer for each record than when it started.
    pub is_slow: bool,
    /// `close()` was called and has not returned yet.
    pub is_leaving: bool,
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

    pub fn is_running(&self) -> bool {
        !self.has_ended() && self.process != ClientProcess::Frozen && self.error.is_none()
    }

    /// Whether it is consuming this partition, by its own account.
    pub fn consumes(&self, partition: &TopicPartition) -> bool {
        let is_in_callback = self.callback.is_some_and(|(_, partitions)| partitions.contains(partition));
        !self.has_ended() && !is_in_callback && self.owned.contains(partition)
    }
}

impl Member<'_> {
    /// Whether its process is gone, and the coordinator keeps its place until its session expires.
    pub fn is_expected_back(&self) -> bool {
        let is_crashed = self.client.process == ClientProcess::Crashed;
        self.record.is_some_and(|record| is_crashed || (self.client.is_closed && record.instance.is_some()))
    }

    /// Whether both its process and its membership have ended.
    pub fn has_departed(&self) -> bool {
        self.client.has_ended() && self.record.or(self.old_record).is_none()
    }

    /// Its member epoch or generation, while it has one.
    pub fn epoch(&self) -> Option<i32> {
        self.record.map(|record| record.epoch).filter(|epoch| *epoch > 0)
    }
}

/// Every member of the roster, without its partitions.
pub fn all<'a>(model: &Model<'a>) -> Vec<Member<'a>> {
    let (run, roster) = (model.input.run(), model.roster);
    let clients = clients(run.snapshot, roster.group);
    let records = || model.group.into_iter().flat_map(|group| &group.members);
    let by_id: BTreeMap<&str, _> = sorting::map(records().map(|record| (&*record.member, record)));
    let by_client: BTreeMap<&str, _> = sorting::map(records().map(|record| (&*record.client, record)));
    let member = |(place, name): (usize, &&str)| {
        let client = clients.get(name).copied().unwrap_or_default();
        let record = by_id.get(client.id).or(by_client.get(name)).copied();
        let has_started = client.state != ClientMemberState::Unsubscribed
            || client.has_ended()
            || client.error.is_some()
            || record.is_some();
        let (usual, current) = run.starts.processing(name, run.snapshot.moment);
        Member { place, client, record, has_started, is_slow: current > usual, ..Member::default() }
    };
    let mut members: Vec<Member<'a>> = roster.names.iter().enumerate().map(member).collect();
    for activity in model.past() {
        let Some(member) = activity.member.map(|member| &mut members[member]) else { continue };
        member.has_started |= activity.time() < model.input.now;
        if activity.kind == Kind::Crashes {
            let own = records().filter(|record| *record.client == *roster.names[member.place]);
            let old = own.filter(|record| *record.member != *member.client.id && !record.is_joining);
            let is_replaced = |record: &&GroupMemberSnapshot| {
                !member.client.has_ended() || member.record.is_some_and(|new| new.member != record.member)
            };
            member.old_record = old.filter(is_replaced).min_by_key(|record| record.session_ends);
        }
    }
    for event in run.past {
        let EventKind::CommandApplied { command, .. } = &event.kind else { continue };
        let (name, is_closing, is_delayed) = match &**command {
            Command::CloseConsumer { consumer, .. } => (consumer, true, false),
            Command::Consumer(spec) => (&spec.name, false, spec.start.is_some()),
            Command::ShareConsumer(spec) => (&spec.name, false, spec.start.is_some()),
            _ => continue,
        };
        let Some(member) = roster.place(name).map(|member| &mut members[member]) else { continue };
        member.is_leaving = is_closing && !member.client.has_ended();
        member.has_started |= !is_delayed;
    }
    members
}

/// The consumers of a group, by name.
fn clients<'a>(snapshot: &'a Snapshot, group: &str) -> BTreeMap<&'a str, Client<'a>> {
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
            is_classic: membership.protocol == GroupType::Classic,
            owned: &membership.owned,
            paused: &membership.paused,
            recent: &consumer.recent,
            busy_until: membership.busy_until,
            heartbeat_due: membership.heartbeat_due,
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
            heartbeat_due: consumer.heartbeat_due,
            record: consumer.held.iter().find(|held| held.acknowledgement.is_none()),
            ..Client::default()
        };
        clients.insert(&*consumer.name, client);
    }
    clients
}
