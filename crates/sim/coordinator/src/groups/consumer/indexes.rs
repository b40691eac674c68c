//! Indexes that spare a heartbeat from scanning all members. They are derived from the members and not persisted.

use std::rc::Rc;

use litemap::LiteMap;
use protocol::group::MemberState;
use protocol::ids::{Name, TopicPartition};
use protocol::record::internal::{CurrentValue, MemberValue};

use super::{ConsumerGroup, Member, Timers};

/// A member that is in no group yet.
pub(super) fn new_member() -> Member {
    Member {
        value: Rc::new(MemberValue {
            instance: None,
            rack: None,
            client: Rc::from(""),
            host: Rc::from(""),
            topics: Vec::new(),
            pattern: None,
            rebalance_timeout: protocol::time::Duration::ZERO,
            assignor: None,
            classic: None,
        }),
        current: Rc::new(CurrentValue {
            epoch: 0,
            previous_epoch: -1,
            state: MemberState::Stable,
            assigned: Vec::new(),
            revoking: Vec::new(),
        }),
        target: Rc::default(),
        timers: Timers::default(),
    }
}

/// The initial metadata and assignment of a member. Share groups use the same record types.
pub(crate) fn unknown_member() -> (Rc<MemberValue>, Rc<CurrentValue>) {
    let Member { value, current, .. } = new_member();
    (value, current)
}

fn add(counts: &mut LiteMap<Name, u32>, name: &Name) {
    *counts.entry(Rc::clone(name)).or_default() += 1;
}

fn subtract(counts: &mut LiteMap<Name, u32>, name: &Name) {
    let Some(count) = counts.get_mut(name) else { return };
    *count -= 1;
    if *count == 0 {
        counts.remove(name);
    }
}

impl ConsumerGroup {
    /// Gets or creates a member.
    pub(super) fn member_mut(&mut self, id: &Name) -> &mut Member {
        if !self.members.contains_key(id) {
            self.order.add(id);
        }
        self.members.entry(Rc::clone(id)).or_insert_with(new_member)
    }

    /// Sets a member's metadata and updates the indexes.
    pub(super) fn set_value(&mut self, id: &Name, value: Rc<MemberValue>) {
        let old = std::mem::replace(&mut self.member_mut(id).value, Rc::clone(&value));
        self.forget_value(id, &old);
        value.topics.iter().for_each(|topic| add(&mut self.named, topic));
        if let Some(pattern) = &value.pattern {
            add(&mut self.patterns, pattern);
        }
        if let Some(instance) = &value.instance {
            self.instances.insert(Rc::clone(instance), Rc::clone(id));
        }
    }

    fn forget_value(&mut self, id: &Name, old: &MemberValue) {
        old.topics.iter().for_each(|topic| subtract(&mut self.named, topic));
        if let Some(pattern) = &old.pattern {
            subtract(&mut self.patterns, pattern);
        }
        if let Some(instance) = &old.instance
            && self.instances.get(instance) == Some(id)
        {
            self.instances.remove(instance);
        }
    }

    /// Sets a member's current assignment and updates the index of owners.
    pub(super) fn set_current(&mut self, id: &Name, current: Rc<CurrentValue>) {
        let old = std::mem::replace(&mut self.member_mut(id).current, Rc::clone(&current));
        self.forget_owned(id, &old);
        for (partition, _) in current.assigned.iter().chain(&current.revoking) {
            self.owners.insert(partition.clone(), Rc::clone(id));
        }
    }

    fn forget_owned(&mut self, id: &Name, old: &CurrentValue) {
        for (partition, _) in old.assigned.iter().chain(&old.revoking) {
            if self.owners.get(partition) == Some(id) {
                self.owners.remove(partition);
            }
        }
    }

    pub(super) fn take(&mut self, id: &Name) -> Option<Member> {
        let member = self.members.remove(id)?;
        self.order.remove(id);
        self.forget_value(id, &member.value);
        self.forget_owned(id, &member.current);
        Some(member)
    }

    /// Whether another member has the partition.
    pub(super) fn is_taken(&self, id: &Name, partition: &TopicPartition) -> bool {
        self.owners.get(partition).is_some_and(|owner| owner != id)
    }
}
