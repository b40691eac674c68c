//! The sentences of the event log.

use engine::event::EventKind;
use engine::group::{GroupEvent, GroupType};
use engine::snapshot::MembershipSnapshot;
use engine::{Event, Snapshot};

/// Describes an event, with consumer names in place of random member ids.
pub fn sentence(event: &Event, snapshot: &Snapshot) -> String {
    let mut words = event.description();
    let names_members = match &event.kind {
        EventKind::Group(event) => !matches!(event, GroupEvent::MemberIdAssigned { .. }),
        kind => matches!(kind, EventKind::Share(_)),
    };
    for consumer in snapshot.consumers.iter().filter(|_| names_members) {
        // In the classic protocol, member ids already begin with the consumer's name.
        let is_random = |own: &&MembershipSnapshot| own.protocol != GroupType::Classic && !own.member.is_empty();
        let Some(own) = consumer.membership.as_ref().filter(is_random) else { continue };
        if words.contains(&*own.member) {
            words = words.replace(&*own.member, &consumer.name);
        }
    }
    words
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::Moment;
    use engine::share::{RecordRange, ShareEvent};
    use engine::snapshot::ConsumerSnapshot;

    fn check(kind: EventKind, expected: &str) {
        let membership =
            MembershipSnapshot { protocol: GroupType::Share, member: "Xyz".into(), ..MembershipSnapshot::default() };
        let worker =
            ConsumerSnapshot { name: "worker".into(), membership: Some(membership), ..ConsumerSnapshot::default() };
        let snapshot = Snapshot { consumers: vec![worker], ..Snapshot::default() };
        let event = Event { index: 0, moment: Moment::default(), cause: None, kind };
        assert_eq!(sentence(&event, &snapshot), expected);
    }

    #[test]
    fn members_are_shown_by_name() {
        let partition = engine::event::TopicPartition { topic: "tasks".into(), partition: 0 };
        let range = RecordRange { broker: 1, group: "workers".into(), partition, first_offset: 3, last_offset: 3 };
        let expired = ShareEvent::LocksExpired { range, member: "Xyz".into() };
        check(EventKind::Share(expired), "The lock that worker held on tasks-0@3 in workers expired.");
        let assigned = GroupEvent::MemberIdAssigned { consumer: "worker".into(), member: "Xyz".into() };
        check(EventKind::Group(assigned), "worker has the member id Xyz.");
    }
}
