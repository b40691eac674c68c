//! Collects the clients' inspections, and finds the consumer behind each group member.

use std::rc::Rc;

use clients::consumer::Consumer;
use clients::producer::Producer;
use protocol::ids::Name;
use protocol::snapshot::{GroupMemberSnapshot, GroupSnapshot, Snapshot};

use super::Simulation;
use crate::inspection::{Inspection, Member};

impl Simulation {
    /// What each client is doing, and which timers will end a wait.
    ///
    /// ```
    /// let mut simulation = engine::Simulation::new(&engine::Scenario::empty(3)).unwrap();
    /// simulation.run_until(engine::Time::from_millis(1), &mut Vec::new());
    /// assert!(simulation.inspect().timers.is_empty());
    /// ```
    pub fn inspect(&self) -> Inspection {
        self.inspect_with(&self.snapshot(0))
    }

    /// [`Simulation::inspect`] for a caller that has a snapshot of this moment.
    pub(super) fn inspect_with(&self, snapshot: &Snapshot) -> Inspection {
        let now = self.now();
        let consumers = self.newest_consumers().map(|consumer| consumer.inspect(now));
        let shares = self.newest_shares().map(|consumer| consumer.inspect(now));
        let mut inspection = Inspection {
            consumers: consumers.chain(shares).collect(),
            producers: self.newest_producers().map(Producer::inspect).collect(),
            members: self.members(&snapshot.groups),
            timers: Vec::new(),
        };
        inspection.timers = self.timers(snapshot, &inspection);
        inspection
    }

    fn members(&self, groups: &[GroupSnapshot]) -> Vec<Member> {
        let consumers = self.consumers.iter().map(|consumer| (consumer.member_id(), &consumer.plan.name));
        let shares = self.shares.iter().map(|consumer| (Rc::clone(consumer.member_id()), consumer.name()));
        let instances: Vec<(Name, &Name)> = consumers.chain(shares).collect();

        let identify = |member: &GroupMemberSnapshot| {
            let id = Rc::clone(&member.member);
            if let Some(place) = instances.iter().rposition(|(own, _)| *own == id) {
                let name = instances[place].1;
                let is_current = instances[place + 1..].iter().all(|(_, other)| *other != name);
                return Some(Member { id, consumer: Rc::clone(name), is_current });
            }
            let consumer = self.consumer_without_id(member)?;
            // A consumer that has only forgotten its id is still the same member.
            let is_current = consumer.member_id().is_empty();
            Some(Member { id, consumer: Rc::clone(&consumer.plan.name), is_current })
        };
        groups.iter().flat_map(|group| &group.members).filter_map(identify).collect()
    }

    /// Finds the consumer behind a member whose id no client has, because it was reset or has not arrived yet.
    fn consumer_without_id(&self, member: &GroupMemberSnapshot) -> Option<&Consumer> {
        let is_match = |consumer: &&Consumer| {
            consumer.plan.client_id == member.client && consumer.instance_id() == member.instance.as_ref()
        };
        let mut matches = self.consumers.iter().rev().filter(is_match);
        matches.clone().find(|consumer| consumer.member_id().is_empty()).or_else(|| matches.next())
    }
}
