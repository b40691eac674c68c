//! Invariants about ownership, revocation and committed offsets that always hold, checked on every event.
//!
//! The invariants of settled groups are in `settled.rs` and `extra_join.rs`.

use std::collections::{BTreeMap, BTreeSet};

use engine::event::{Name, TopicPartition};
use engine::group::{Callback, ClientMemberState, GroupEvent, GroupState, RemovalReason};
use engine::scenario::ConsumerSpec;
use engine::snapshot::{GroupOffsetsSnapshot, Snapshot};
use engine::transaction::TransactionEvent;
use engine::{Command, Event, EventKind, NodeId, Time};

use super::races::Races;
use super::setup::{self, RebalanceProtocol};

pub(super) type Partitions = BTreeSet<TopicPartition>;
type Check = Result<(), String>;

/// The state that is tracked from a run's events.
#[derive(Default)]
pub(super) struct Watch {
    /// Whether the run resets offsets.
    has_resets: bool,
    /// The latest instance of each consumer.
    consumers: BTreeMap<Name, Consumer>,
    /// How many members were removed.
    removed: u32,
    /// The members known to any coordinator, by group.
    present: BTreeSet<(Name, Name)>,
    /// Assignments by group and generation. A deposed coordinator may produce one too.
    made: BTreeMap<(Name, i32), Vec<BTreeMap<Name, Partitions>>>,
    /// When each group got its newest assignment.
    assigned_at: BTreeMap<Name, Time>,
    /// Deleted groups, whose generations start over.
    deleted_groups: BTreeSet<Name>,
    /// Classic groups in which a static member has rejoined, until their next generation.
    replaced: BTreeSet<Name>,
    /// Groups whose sticky assignor assigned a partition twice, because a topic was recreated with fewer partitions.
    double_assigned: BTreeSet<Name>,
    /// Topics that were deleted.
    deleted: BTreeSet<Name>,
    /// The highest offset of each partition that a member knows to be committed, by group.
    committed: BTreeMap<(Name, TopicPartition), u64>,
    /// Offsets that a group has read.
    read: BTreeMap<(Name, TopicPartition), BTreeSet<u64>>,
}

/// A consumer's own view of its state.
struct Consumer {
    group: Name,
    protocol: RebalanceProtocol,
    instance: Option<String>,
    member: Name,
    generation: i32,
    owned: Partitions,
    /// Revoked by a callback that has returned, but still in `assignment()` until the rebalance continues.
    released: Partitions,
    callback: Option<(Callback, Partitions)>,
    /// The partitions that its coordinator has asked it to revoke.
    withdrawn: Partitions,
    told: Partitions,
    races: Races,
    /// The application changed its subscription, so it may revoke any partition.
    is_changed: bool,
    /// Another process has its instance id, and poll throws each time.
    is_fenced: bool,
}

impl Watch {
    pub fn new(has_resets: bool) -> Watch {
        Watch { has_resets, ..Watch::default() }
    }

    /// Tracks a new instance of a consumer.
    pub fn start(&mut self, spec: &ConsumerSpec) {
        let text = |name: &str| spec.configs.get(name).cloned();
        let consumer = Consumer {
            group: text("group.id").unwrap_or_default().as_str().into(),
            protocol: setup::protocol(spec),
            instance: text("group.instance.id"),
            member: "".into(),
            generation: -1,
            owned: Partitions::new(),
            released: Partitions::new(),
            callback: None,
            withdrawn: Partitions::new(),
            told: Partitions::new(),
            races: Races::default(),
            is_changed: false,
            is_fenced: false,
        };
        self.consumers.insert(spec.name.as_str().into(), consumer);
    }

    /// Whether another process has a consumer's instance id. `poll` may throw that after the consumer has won it back.
    pub fn is_fenced(&self, name: &Name) -> bool {
        self.consumers.get(name).is_some_and(|consumer| consumer.is_fenced && !self.is_present(consumer))
    }

    fn is_present(&self, consumer: &Consumer) -> bool {
        self.present.contains(&(consumer.group.clone(), consumer.member.clone()))
    }

    /// When a group got its newest assignment.
    pub fn assigned_at(&self, group: &str) -> Time {
        self.assigned_at.get(group).copied().unwrap_or_default()
    }

    /// Whether a static member has rejoined since the group's last rebalance. If its subscription has changed, the
    /// group does not know that yet.
    pub fn has_replaced(&self, group: &Name) -> bool {
        self.replaced.contains(group)
    }

    /// How many members were removed so far.
    pub fn removed(&self) -> u32 {
        self.removed
    }

    /// Which offsets a group has read of a partition.
    pub fn has_read(&self, group: &Name, partition: &TopicPartition) -> Option<&BTreeSet<u64>> {
        self.read.get(&(group.clone(), partition.clone()))
    }

    /// Whether an assignor may be working with deleted partitions. After a topic is recreated with fewer partitions,
    /// the sticky assignors keep the deleted ones and assign others twice, as Kafka's do.
    pub fn may_keep_deleted_partitions(&self, assignor: &str) -> bool {
        !self.deleted.is_empty() && assignor.ends_with("sticky")
    }

    /// Whether a topic was deleted.
    pub fn is_deleted(&self, topic: &Name) -> bool {
        self.deleted.contains(topic)
    }

    /// A ConsumerGroupHeartbeat request is about to arrive, with or without a list of owned partitions.
    pub fn heartbeat_arrives(&mut self, name: &Name, has_list: bool) {
        if let Some(consumer) = self.consumers.get_mut(name) {
            consumer.races.heartbeat_arrived(has_list, &consumer.owned);
        }
    }

    /// Processes the next event. An error names the violated invariant.
    pub fn take(&mut self, event: &Event) -> Check {
        match &event.kind {
            EventKind::Group(kind) => self.group_event(kind, event.moment.time),
            EventKind::RecordsRead { consumer, partition, first_offset, records } => {
                self.records_read(consumer, partition, *first_offset, records.len() as u64)
            }
            EventKind::CommandApplied { command, .. } => {
                self.command(command);
                Ok(())
            }
            EventKind::TopicDeleted { topic } => {
                self.deleted.insert(topic.clone());
                self.committed.retain(|(_, partition), _| partition.topic != *topic);
                self.read.retain(|(_, partition), _| partition.topic != *topic);
                Ok(())
            }
            EventKind::Transaction(TransactionEvent::ClientCrashed { client: NodeId::Consumer { name } }) => {
                self.ended(name);
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn command(&mut self, command: &Command) {
        let (Command::Subscribe { consumer, .. }
        | Command::Unsubscribe { consumer }
        | Command::CloseConsumer { consumer, .. }) = command
        else {
            return;
        };
        if let Some(consumer) = self.consumers.get_mut(consumer.as_str()) {
            consumer.is_changed = true;
        }
    }

    fn ended(&mut self, name: &Name) {
        if let Some(consumer) = self.consumers.get_mut(name) {
            consumer.owned.clear();
            consumer.callback = None;
        }
    }

    fn group_event(&mut self, event: &GroupEvent, now: Time) -> Check {
        match event {
            GroupEvent::MemberJoined { group, member, .. } => {
                self.present.insert((group.clone(), member.clone()));
                Ok(())
            }
            GroupEvent::MemberRemoved { group, member, reason, .. } => {
                if *reason == RemovalReason::Replaced {
                    self.replaced.insert(group.clone());
                }
                self.present.remove(&(group.clone(), member.clone()));
                self.removed += 1;
                Ok(())
            }
            GroupEvent::GroupStateChanged { group, state: GroupState::Dead, .. } => {
                self.deleted_groups.insert(group.clone());
                Ok(())
            }
            GroupEvent::AssignmentMade { group, epoch, assignor, assignment, .. } => {
                self.assigned_at.insert(group.clone(), now);
                if &**assignor == "cooperative-sticky" {
                    self.revocations_ordered(assignment);
                }
                self.assignment_made(group, *epoch, assignment, self.may_keep_deleted_partitions(assignor))
            }
            GroupEvent::GenerationStarted { group, generation, members, .. } => {
                self.replaced.remove(group);
                self.generation_started(*generation, members)
            }
            GroupEvent::MemberReconciled { member, assigned, .. } => {
                self.reconciled(member, assigned);
                Ok(())
            }
            GroupEvent::MemberIdAssigned { consumer, member } => {
                let consumer = self.of(consumer)?;
                (consumer.member, consumer.is_fenced) = (member.clone(), false);
                Ok(())
            }
            GroupEvent::CallbackStarted { consumer, callback, partitions, generation, owned, .. } => {
                let given: Partitions = partitions.iter().cloned().collect();
                self.called(consumer, *callback, &given, *generation, owned)
            }
            GroupEvent::CallbackReturned { consumer, .. } => self.called_back(consumer),
            GroupEvent::AssignmentChanged { consumer, owned } => self.assignment_changed(consumer, owned),
            GroupEvent::ConsumerClosed { consumer } => {
                self.ended(consumer);
                Ok(())
            }
            GroupEvent::ClientMemberStateChanged { consumer, before, state } => {
                self.state_changed(consumer, *before, *state)
            }
            GroupEvent::OffsetsRemoved { group, partitions, .. } => {
                for partition in partitions {
                    self.committed.remove(&(group.clone(), partition.clone()));
                }
                Ok(())
            }
            GroupEvent::CommitReturned { consumer, offsets, error: None, .. } => {
                self.commit_returned(consumer, offsets)
            }
            // The application closes the consumer, or polls it again.
            GroupEvent::PollFailed { consumer, error, .. } => {
                let is_fenced = error.error == "FENCED_INSTANCE_ID";
                let consumer = self.of(consumer)?;
                (consumer.is_changed, consumer.is_fenced) = (true, is_fenced);
                Ok(())
            }
            _ => Ok(()),
        }
    }

    fn of(&mut self, name: &Name) -> Result<&mut Consumer, String> {
        self.consumers.get_mut(name).ok_or_else(|| format!("nobody started {name}"))
    }

    /// No assignment gives a partition to two members.
    fn assignment_made(
        &mut self,
        group: &Name,
        epoch: i32,
        assignment: &[(Name, Vec<TopicPartition>)],
        may_have_stale_partitions: bool,
    ) -> Check {
        let mut owners: BTreeMap<&TopicPartition, &Name> = BTreeMap::new();
        for (member, partitions) in assignment {
            for partition in partitions {
                match owners.insert(partition, member) {
                    Some(_) if may_have_stale_partitions => {
                        self.double_assigned.insert(group.clone());
                    }
                    Some(other) => {
                        return Err(format!("{group} gives {partition:?} to {other} and to {member} in {epoch}"));
                    }
                    None => {}
                }
            }
        }
        let by_member = assignment.iter().map(|(member, list)| (member.clone(), list.iter().cloned().collect()));
        self.made.entry((group.clone(), epoch)).or_default().push(by_member.collect());
        Ok(())
    }

    /// Cooperative: each member has to revoke what the assignment leaves out.
    fn revocations_ordered(&mut self, assignment: &[(Name, Vec<TopicPartition>)]) {
        for consumer in self.consumers.values_mut() {
            if let Some((_, kept)) = assignment.iter().find(|(member, _)| *member == consumer.member) {
                consumer.races.unrevoked = consumer.owned.iter().filter(|own| !kept.contains(own)).cloned().collect();
            }
        }
    }

    /// Eager: every member of a new generation has revoked all its partitions. A static member may be in the generation
    /// without having rejoined.
    fn generation_started(&self, generation: i32, members: &[Name]) -> Check {
        let is_eager =
            |consumer: &&Consumer| consumer.protocol == RebalanceProtocol::Eager && consumer.instance.is_none();
        let mut listed = self.consumers.values().filter(is_eager).filter(|consumer| members.contains(&consumer.member));
        match listed.find(|consumer| !consumer.owned.is_empty()) {
            Some(consumer) => {
                Err(format!("generation {generation} begins while {} owns {:?}", consumer.member, consumer.owned))
            }
            None => Ok(()),
        }
    }

    /// Consumer protocol: a member must revoke the partitions that the coordinator removes from its assignment.
    fn reconciled(&mut self, member: &Name, assigned: &[TopicPartition]) {
        let now: Partitions = assigned.iter().cloned().collect();
        for consumer in self.consumers.values_mut().filter(|consumer| consumer.member == *member) {
            let before = std::mem::replace(&mut consumer.told, now.clone());
            if consumer.protocol == RebalanceProtocol::Consumer {
                consumer.races.assigned(&before, &now, &consumer.owned);
            }
            // A converted group emits no events for its members' previous assignments.
            let taken = before.union(&consumer.owned).filter(|partition| !now.contains(partition)).cloned();
            let taken: Vec<TopicPartition> = taken.collect();
            consumer.withdrawn.retain(|partition| !now.contains(partition));
            consumer.withdrawn.extend(taken);
        }
    }

    fn called(
        &mut self,
        name: &Name,
        callback: Callback,
        given: &Partitions,
        generation: i32,
        owned: &[TopicPartition],
    ) -> Check {
        if callback == Callback::Assigned {
            self.nobody_else_owns(name, given, generation)?;
        }
        if callback == Callback::Revoked {
            self.only_what_moves(name, given, generation)?;
        }
        let consumer = self.of(name)?;
        consumer.generation = generation;
        let is_wrong = match callback {
            Callback::Assigned => given.iter().any(|partition| consumer.owned.contains(partition)),
            Callback::Revoked => !given.is_subset(&consumer.owned),
            // If a member is removed during a revocation, the callback gets all partitions that it has not yet revoked.
            Callback::Lost => {
                !given.iter().all(|lost| consumer.owned.contains(lost) || consumer.released.contains(lost))
            }
        };
        if is_wrong || !given.iter().all(|partition| owned.contains(partition)) {
            let own = &consumer.owned;
            return Err(format!("{name} owns {own:?} and is called with {callback:?} {given:?}, assignment {owned:?}"));
        }
        if callback == Callback::Assigned {
            consumer.owned.extend(given.iter().cloned());
        }
        consumer.callback = Some((callback, given.clone()));
        Ok(())
    }

    fn called_back(&mut self, name: &Name) -> Check {
        let consumer = self.of(name)?;
        if let Some((Callback::Revoked | Callback::Lost, given)) = consumer.callback.take() {
            consumer.owned.retain(|partition| !given.contains(partition));
            consumer.races.released(&given);
            consumer.released.extend(given);
        }
        Ok(())
    }

    /// A member is assigned only partitions that no other member owns. A removed member may not know of its removal
    /// yet, and may even get a callback for a pending assignment. The other exceptions are in `races.rs`.
    fn nobody_else_owns(&self, name: &Name, given: &Partitions, generation: i32) -> Check {
        let Some(own) = self.consumers.get(name) else { return Ok(()) };
        if !self.is_present(own) || self.double_assigned.contains(&own.group) {
            return Ok(());
        }
        for (other_name, other) in &self.consumers {
            let is_same = own.instance.is_some() && own.instance == other.instance;
            if other_name == name || is_same || other.group != own.group {
                continue;
            }
            let is_present = self.is_present(other);
            let is_of_generation = other.generation == generation && !self.deleted_groups.contains(&own.group);
            let is_race = |partition: &TopicPartition| {
                let is_converted = own.told.contains(partition) && other.races.unrevoked.contains(partition);
                is_converted || [own, other].iter().any(|one| one.races.cancelled.contains(partition))
            };
            let shared = other.owned.intersection(given).find(|partition| !is_race(partition));
            // A static member stays in the group even if it did not join in time.
            if let Some(partition) = shared.filter(|_| is_of_generation || (is_present && other.instance.is_none())) {
                let (member, of) = (&other.member, other.generation);
                return Err(format!(
                    "{name} gets {partition:?} in {generation} while {other_name} ({member}) owns it in {of}"
                ));
            }
        }
        Ok(())
    }

    /// A member revokes only the partitions that the latest assignment takes from it, unless the rebalance is eager.
    fn only_what_moves(&self, name: &Name, given: &Partitions, generation: i32) -> Check {
        let Some(own) =
            self.consumers.get(name).filter(|own| !own.is_changed && own.protocol != RebalanceProtocol::Eager)
        else {
            return Ok(());
        };
        let kept = |partition: &&TopicPartition| {
            if self.deleted.contains(&partition.topic) {
                return false;
            }
            let by_coordinator = own.withdrawn.contains(*partition);
            let made = self.made.get(&(own.group.clone(), generation)).into_iter().flatten();
            let mut lists = made.filter_map(|made| made.get(&own.member));
            let by_leader =
                own.protocol == RebalanceProtocol::Cooperative && lists.any(|list| !list.contains(*partition));
            !by_coordinator && !by_leader
        };
        match given.iter().find(kept) {
            Some(partition) => Err(format!("{name} revokes {partition:?} in {generation}, which does not move")),
            None => Ok(()),
        }
    }

    fn assignment_changed(&mut self, name: &Name, owned: &[TopicPartition]) -> Check {
        let consumer = self.of(name)?;
        let owned: Partitions = owned.iter().cloned().collect();
        consumer.released.clear();
        let expected = std::mem::replace(&mut consumer.owned, owned);
        if consumer.owned != expected {
            return Err(format!("by its callbacks {name} owns {expected:?}, but it has {:?}", consumer.owned));
        }
        Ok(())
    }

    /// Eager: a member that is waiting for its assignment owns no partitions.
    fn state_changed(&mut self, name: &Name, before: ClientMemberState, state: ClientMemberState) -> Check {
        let consumer = self.of(name)?;
        consumer.races.state_changed(before, state, &consumer.owned);
        let waits = consumer.protocol == RebalanceProtocol::Eager && state == ClientMemberState::CompletingRebalance;
        if waits && !consumer.owned.is_empty() {
            return Err(format!("{name} waits for its assignment and owns {:?}", consumer.owned));
        }
        Ok(())
    }

    /// Only a partition's owner reads its records, and never inside a callback.
    fn records_read(&mut self, name: &Name, partition: &TopicPartition, first: u64, count: u64) -> Check {
        let consumer = self.of(name)?;
        if consumer.callback.is_some() || !consumer.owned.contains(partition) {
            return Err(format!("{name} reads {partition:?}, owns {:?}, runs {:?}", consumer.owned, consumer.callback));
        }
        let key = (consumer.group.clone(), partition.clone());
        self.read.entry(key).or_default().extend(first..first + count);
        Ok(())
    }

    /// A member learns that offsets are committed, maybe long after they were.
    fn commit_returned(&mut self, name: &Name, offsets: &[(TopicPartition, u64)]) -> Check {
        let group = self.of(name)?.group.clone();
        for (partition, offset) in offsets.iter().filter(|(partition, _)| !self.deleted.contains(&partition.topic)) {
            let known = self.committed.entry((group.clone(), partition.clone())).or_insert(0);
            *known = if self.has_resets { *offset } else { (*known).max(*offset) };
        }
        Ok(())
    }

    /// An acknowledged commit survives a change of coordinator. The new coordinator serves it once its high watermark
    /// has reached the end of the log that it loaded.
    pub fn check_commits(&self, snapshot: &Snapshot) -> Check {
        if self.has_resets {
            return Ok(());
        }
        let topic = snapshot.topics.iter().find(|topic| &*topic.name == "__consumer_offsets");
        let is_replicated = |offsets: &&GroupOffsetsSnapshot| {
            let partition = topic.and_then(|topic| topic.partitions.get(offsets.partition as usize));
            partition.is_some_and(|partition| partition.high_watermark == partition.log_end_offset)
        };
        for offsets in snapshot.group_offsets.iter().filter(is_replicated) {
            for ((_, partition), known) in self.committed.iter().filter(|((group, _), _)| *group == offsets.group) {
                let found = offsets.committed.iter().find(|(name, _)| name == partition);
                if found.is_none_or(|(_, offset)| offset < known) {
                    let group = &offsets.group;
                    return Err(format!("{group} had {known} of {partition:?} committed, and has {found:?}"));
                }
            }
        }
        Ok(())
    }
}
