//! One timer for the earliest deadline in any group, and the expiration of offsets.
//!
//! Follows `GroupCoordinatorShard.cleanupGroupMetadata` of Kafka 4.3.1 for offsets. Expired offsets are
//! looked for at Kafka's intervals, as long as something may expire.

use std::rc::Rc;

use coordinator::groups::effects::Effects;
use coordinator::groups::group::Group;
use coordinator::groups::serving;
use protocol::ids::Name;
use protocol::time::{Duration, Time};
use replication::context::Context;
use replication::replica_manager::ReplicaManager;
use replication::responses::send_reply;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

use super::{GroupCoordinator, GroupPartition, Place};
use crate::persister::Persister;

/// The retry delay for a timer whose records could not be written (`CoordinatorTimerImpl`).
const RETRY: Duration = Duration::from_millis(500);

impl GroupCoordinator {
    /// Sets the timer for a group's next deadline or its partition's next expiration check.
    pub(super) fn arm_group(&mut self, place: &Place, cx: &Context, outbox: &mut Outbox) {
        let Some(own) = self.partitions.get(&place.partition) else { return };
        let due = own.groups.get(&place.group).and_then(|group| group.next_due());
        let due = due.into_iter().chain(own.check).min();
        self.wake_groups_at(due, cx, outbox);
    }

    /// Sets the timer for the earliest deadline in any group.
    pub(super) fn arm_groups(&mut self, cx: &Context, outbox: &mut Outbox) {
        self.wake_groups_at(self.first_due(), cx, outbox);
    }

    fn first_due(&self) -> Option<Time> {
        let in_groups = |own: &GroupPartition| own.groups.values().filter_map(|group| group.next_due()).min();
        let due = self.partitions.values().filter_map(|own| in_groups(own).into_iter().chain(own.check).min());
        due.min()
    }

    pub(super) fn wake_groups_at(&mut self, due: Option<Time>, cx: &Context, outbox: &mut Outbox) {
        if let Some(due) = due
            && self.alarm.is_none_or(|set| due < set)
        {
            self.alarm = Some(due);
            outbox.wake(cx.target(), due, Timer::Groups);
        }
    }

    /// Schedules the first periodic check for expired offsets and empty groups at or after `from`.
    pub(super) fn plan_check(&mut self, partition: u32, from: Time, cx: &Context) {
        let every = cx.config.offsets_check_interval.0.max(1);
        let Some(own) = self.partitions.get_mut(&partition) else { return };
        let passed = from.since(own.loaded).0.div_ceil(every);
        let at = own.loaded + Duration(passed.saturating_mul(every));
        own.check = Some(own.check.map_or(at, |planned| planned.min(at)));
    }

    /// The timer fired.
    pub fn handle_timer(
        &mut self,
        replicas: &mut ReplicaManager,
        persister: &mut Persister,
        cx: &Context,
        outbox: &mut Outbox,
    ) {
        let now = outbox.now();
        if self.alarm.is_none_or(|set| set > now) {
            return;
        }
        // Defer setting new timers until the end of this function.
        self.alarm = Some(now);
        let partitions: Vec<u32> = self.partitions.keys().copied().collect();
        for partition in partitions {
            let Some(own) = self.partitions.get_mut(&partition).filter(|own| own.is_loaded) else { continue };
            let is_check = own.check.take_if(|due| *due <= now).is_some();
            let is_due = |group: &&Name| is_check || own.groups[*group].next_due().is_some_and(|due| due <= now);
            let due: Vec<Name> = own.groups.keys().filter(is_due).map(Rc::clone).collect();
            for group in due {
                self.change_group(
                    &Place { partition, group },
                    replicas,
                    persister,
                    cx,
                    outbox,
                    |slot, offsets, context, effects| {
                        if slot.as_ref().is_some_and(|group| group.next_due().is_some_and(|due| due <= now)) {
                            serving::expire(slot, context, effects);
                        }
                        if is_check {
                            serving::clean_up(slot, offsets, context, effects);
                        }
                    },
                );
            }
            let own = self.partitions.get(&partition).filter(|_| is_check);
            if let Some(expiry) = own.and_then(|own| first_expiry(own, cx)) {
                self.plan_check(partition, expiry.max(now + Duration(1)), cx);
            }
        }
        // Anything that is still due failed to write its records.
        self.alarm = None;
        self.wake_groups_at(self.first_due().map(|due| if due <= now { now + RETRY } else { due }), cx, outbox);
    }

    /// Unloads a partition's groups and fails their pending requests.
    pub fn on_resignation(&mut self, partition: u32, outbox: &mut Outbox) {
        let Some(own) = self.partitions.remove(&partition) else { return };
        for (_, mut group) in own.groups {
            let mut effects = Effects::default();
            if let Group::Classic(group) = Rc::make_mut(&mut group) {
                group.unload(&mut effects);
            }
            effects.at_once.into_iter().chain(effects.replies).for_each(|reply| send_reply(reply, outbox));
        }
    }
}

/// When the first offset or group of a partition expires.
fn first_expiry(own: &GroupPartition, cx: &Context) -> Option<Time> {
    own.groups.iter().filter_map(|(name, group)| expires(own, name, group, cx)).min()
}

/// When a group's first offset expires, or the group itself because it has none and no members.
fn expires(own: &GroupPartition, name: &Name, group: &Group, cx: &Context) -> Option<Time> {
    let retention = cx.config.groups.offsets_retention;
    let is_bare = group.is_empty() && !own.offsets.knows(name);
    let expiries = own.offsets.of(name).filter_map(|(partition, committed)| {
        serving::expiry_base(group, partition, committed.at).map(|base| base + retention)
    });
    if is_bare { Some(Time::ZERO) } else { expiries.min() }
}
