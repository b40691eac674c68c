//! The share partitions of the partitions that this broker leads, with their share sessions and waiting requests.
//!
//! Follows `SharePartitionManager`, `DelayedShareFetch` and `ShareSessionCache` of Kafka 4.3.1. The leader locks
//! records, counts deliveries and takes acknowledgements. An acknowledgement takes effect once the share coordinator
//! has written it, together with the start offset from before it. Members and assignments belong to the group
//! coordinator.
//! Simplified: a ShareFetch request that finds no records keeps waiting at the leader, instead of being repeated. Kafka
//! responds after `fetch.max.wait.ms`, and the member fetches again.

mod acknowledging;
mod acquiring;
mod fetching;
mod opening;
mod partition;

use std::collections::BTreeSet;
use std::rc::Rc;

use coordinator::requester::Requester;
use litemap::LiteMap;
use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::ids::{Name, Target, TopicPartition};
use protocol::message::ShareFetch;
use protocol::record::internal::ShareKey;
use protocol::share::ShareEvent;
use protocol::time::Duration;
use replication::context::Context;
use replication::log_reader::LogReader;
use runtime::outbox::Outbox;

use crate::persister::{CallFor, Persister};
use fetching::Serving;
use partition::{ShareEffects, SharePartition, ShareRules};

#[cfg(test)]
mod tests;

/// The epoch that ends a share session (`ShareRequestMetadata.FINAL_EPOCH`).
const FINAL_EPOCH: i32 = -1;

/// The id of a write by a fenced share partition, whose result nothing waits for.
const FENCED_WRITE: u64 = u64::MAX;

/// A broker's share partitions.
#[derive(Clone, Debug, Default)]
pub(crate) struct SharePartitionManager {
    partitions: LiteMap<ShareKey, Hosted>,
    /// Share partitions that this broker has stopped leading, for as long as their lock timers run.
    fenced: Vec<Rc<SharePartition>>,
    /// Share sessions, by group and member.
    sessions: LiteMap<(Name, Name), Session>,
    /// Pending requests by id.
    requests: LiteMap<u64, Serving>,
    persister: Persister,
}

/// A share partition that this broker leads.
#[derive(Clone, Debug)]
enum Hosted {
    /// Its state is being read from the share coordinator.
    Opening,
    Open(Rc<SharePartition>),
}

/// A member's share session.
#[derive(Clone, Debug)]
struct Session {
    epoch: i32,
    /// The client whose connection owns the session.
    owner: Target,
    /// The latest fetch, which names the session's partitions.
    fetch: Option<Rc<ShareFetch>>,
}

impl SharePartitionManager {
    /// The process ends.
    pub fn stop(&mut self) {
        self.partitions.clear();
        self.fenced.clear();
        self.sessions.clear();
        self.requests.clear();
        self.persister.stop();
    }

    /// The client for share coordinators, which the group coordinator uses too.
    pub fn persister(&mut self) -> &mut Persister {
        &mut self.persister
    }

    /// Whether a response from a broker's share coordinator is outstanding.
    pub fn waits_for(&self, broker: u32) -> bool {
        self.persister.waits_for(broker)
    }

    /// The share partitions that are open or being opened.
    pub fn keys(&self) -> impl Iterator<Item = &ShareKey> {
        self.partitions.keys()
    }

    /// A share partition, if it is open.
    pub fn open(&self, key: &ShareKey) -> Option<&SharePartition> {
        match self.partitions.get(key) {
            Some(Hosted::Open(open)) => Some(open),
            _ => None,
        }
    }

    /// Rough size in bytes of what a checkpoint copies.
    pub fn own_bytes(&self) -> u64 {
        let own = self.partitions.len() * 96 + self.sessions.len() * 64 + self.requests.len() * 256;
        own as u64 + self.persister.own_bytes()
    }

    fn open_mut(&mut self, key: &ShareKey) -> Option<&mut SharePartition> {
        match self.partitions.get_mut(key) {
            Some(Hosted::Open(open)) => Some(Rc::make_mut(open)),
            _ => None,
        }
    }

    /// Validates and increments a share session's epoch. ShareAcknowledge cannot open a session.
    fn share_session(
        &mut self,
        requester: &Requester,
        group: &Name,
        member: &Name,
        epoch: i32,
        may_open: bool,
    ) -> Result<(), KafkaError> {
        let key = (Rc::clone(group), Rc::clone(member));
        if epoch == 0 {
            if !may_open {
                return Err(KafkaError::protocol("INVALID_SHARE_SESSION_EPOCH"));
            }
            self.sessions.insert(key, Session { epoch: 1, owner: requester.sender, fetch: None });
            return Ok(());
        }
        let session = self.sessions.get_mut(&key);
        let session = session.ok_or_else(|| KafkaError::protocol("SHARE_SESSION_NOT_FOUND"))?;
        if epoch == FINAL_EPOCH {
            return Ok(());
        }
        if epoch != session.epoch {
            return Err(KafkaError::protocol("INVALID_SHARE_SESSION_EPOCH"));
        }
        session.epoch = epoch.checked_add(1).unwrap_or(1);
        Ok(())
    }

    /// Ends a session and releases its member's records in the session's partitions. Returns the resulting writes.
    fn end_share_session(
        &mut self,
        group: &Name,
        member: &Name,
        cx: &Context,
        outbox: &mut Outbox,
    ) -> BTreeSet<(ShareKey, u64)> {
        let mut writes = BTreeSet::new();
        let fetch = self.sessions.remove(&(Rc::clone(group), Rc::clone(member))).and_then(|session| session.fetch);
        let rules = share_rules(group, cx);
        for partition in fetch.iter().flat_map(|fetch| &fetch.partitions) {
            let key = ShareKey { group: Rc::clone(group), partition: partition.clone() };
            let Some(open) = self.open_mut(&key) else { continue };
            let effects = open.release(member, &rules);
            writes.extend(effects.write.as_ref().map(|write| (key.clone(), write.id)));
            self.apply_effects(&key, effects, cx, outbox);
        }
        self.forget_unused(group);
        writes
    }

    /// `onGroupEmpty`: closes the share partitions of a group without sessions, unless they have pending writes.
    fn forget_unused(&mut self, group: &Name) {
        if self.sessions.keys().any(|(other, _)| other == group) {
            return;
        }
        self.partitions
            .retain(|key, hosted| key.group != *group || matches!(hosted, Hosted::Open(open) if open.is_writing()));
    }

    /// Ends a disconnected client's sessions and drops its pending requests.
    pub fn client_lost(&mut self, client: Target, cx: &Context, outbox: &mut Outbox) {
        self.requests.retain(|_, serving| serving.requester.sender != client);
        let owned = self.sessions.iter().filter(|(_, session)| session.owner == client);
        let owned: Vec<(Name, Name)> = owned.map(|(key, _)| key.clone()).collect();
        for (group, member) in owned {
            self.end_share_session(&group, &member, cx, outbox);
        }
    }

    /// Emits the events and starts the write.
    fn apply_effects(&mut self, key: &ShareKey, effects: ShareEffects, cx: &Context, outbox: &mut Outbox) {
        emit_all(effects.events, outbox);
        if let Some(write) = effects.write {
            self.persister.start_call(key.clone(), CallFor::Write { id: write.id, state: write.state }, cx, outbox);
        }
        self.arm_timer(cx, outbox);
    }

    /// Closes the share partitions of a partition that this broker no longer leads.
    pub fn on_resignation(
        &mut self,
        partition: &TopicPartition,
        logs: &mut LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        if self.partitions.is_empty() {
            return;
        }
        let keys = self.partitions.keys().filter(|key| key.partition == *partition).cloned();
        for key in keys.collect::<Vec<_>>() {
            if let Some(Hosted::Open(open)) = self.partitions.get(&key) {
                self.fenced.extend(open.next_due().map(|_| Rc::clone(open)));
            }
            self.drop_share_partition(&key, &KafkaError::protocol("NOT_LEADER_OR_FOLLOWER"), logs, cx, outbox);
        }
    }

    /// Closes a share partition, and fails the requests that wait for its writes.
    fn drop_share_partition(
        &mut self,
        key: &ShareKey,
        error: &KafkaError,
        logs: &mut LogReader,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        self.partitions.remove(key);
        for call in self.persister.leader_calls(key) {
            if let Some(CallFor::Write { id, .. }) = self.persister.cancel(call) {
                self.share_acknowledged(key, id, Err(error.clone()), logs, cx, outbox);
            }
        }
        self.complete_fetches(std::slice::from_ref(&key.partition), logs, cx, outbox);
    }

    /// Expires locks and delayed fetches, and retries persister calls.
    pub fn handle_timer(&mut self, logs: &mut LogReader, cx: &Context, outbox: &mut Outbox) {
        if !self.persister.take_alarm(outbox.now()) {
            return;
        }
        self.expire_locks(logs, cx, outbox);
        self.expire_fenced_locks(cx, outbox);
        self.expire_share_fetches(logs, cx, outbox);
        self.persister.expire_share_calls(cx, outbox);
        self.arm_timer(cx, outbox);
    }

    fn expire_locks(&mut self, logs: &mut LogReader, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        let is_due =
            |hosted: &Hosted| matches!(hosted, Hosted::Open(open) if open.next_due().is_some_and(|due| due <= now));
        let due = self.partitions.iter().filter(|(_, hosted)| is_due(hosted)).map(|(key, _)| key.clone());
        for key in due.collect::<Vec<_>>() {
            let rules = share_rules(&key.group, cx);
            while self.partitions.get(&key).is_some_and(is_due) {
                // Kafka's timers fire one by one, and the first that frees a record completes a waiting fetch.
                let is_awaited = self.requests.values().any(|serving| serving.waits_for(&key));
                let Some(open) = self.open_mut(&key) else { break };
                let effects = if is_awaited { open.expire_first(&rules, now) } else { open.expire(&rules, now) };
                self.apply_effects(&key, effects, cx, outbox);
                self.complete_fetches(std::slice::from_ref(&key.partition), logs, cx, outbox);
            }
        }
    }

    /// A former leader still writes its expired locks. They count as deliveries unless a new leader has read the state.
    fn expire_fenced_locks(&mut self, cx: &Context, outbox: &mut Outbox) {
        let now = outbox.now();
        for fenced in self.fenced.iter_mut().filter(|fenced| fenced.next_due().is_some_and(|due| due <= now)) {
            let key = fenced.key.clone();
            if let Some(write) = Rc::make_mut(fenced).expire(&share_rules(&key.group, cx), now).write {
                self.persister.start_call(key, CallFor::Write { id: FENCED_WRITE, state: write.state }, cx, outbox);
            }
        }
        self.fenced.retain(|fenced| fenced.next_due().is_some());
    }

    /// Sets the timer for the earliest deadline.
    pub fn arm_timer(&mut self, cx: &Context, outbox: &mut Outbox) {
        let lock = |hosted: &Hosted| match hosted {
            Hosted::Open(open) => open.next_due(),
            Hosted::Opening => None,
        };
        let locks = self.partitions.values().filter_map(lock);
        let fetches = self.requests.values().filter_map(Serving::due);
        let fenced = self.fenced.iter().filter_map(|fenced| fenced.next_due());
        let due = locks.chain(fenced).chain(fetches).min();
        self.persister.arm_timer(due, cx, outbox);
    }
}

/// The configs of a share group.
fn share_rules(group: &str, cx: &Context) -> ShareRules {
    let view = cx.view();
    let number = |name: &str| view.group(group, name).trim().parse::<u64>().unwrap_or(0);
    ShareRules {
        lock_duration: Duration::from_millis(number("share.record.lock.duration.ms")),
        delivery_limit: number("share.delivery.count.limit").min(u64::from(u16::MAX)) as u16,
        locks_max: number("share.partition.max.record.locks").min(u64::from(u32::MAX)) as u32,
        may_renew: view.group(group, "share.renew.acknowledge.enable").trim().eq_ignore_ascii_case("true"),
    }
}

fn emit_all(events: Vec<ShareEvent>, outbox: &mut Outbox) {
    for event in events {
        outbox.emit(EventKind::Share(event));
    }
}
