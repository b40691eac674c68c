//! Searches the past for causes that harms, events and waits have in common.

use engine::event::{DeleteReason, MessageView, Name, TopicPartition};
use engine::group::{GroupEvent, RemovalReason};
use engine::transaction::TransactionEvent;
use engine::{Command, Event, EventKind, NodeId, Time};
use messages::tr;

use crate::explanation::{Cause, Color, Explanation, RunEntity};
use crate::kind::Source;
use crate::rebalance;
use crate::run::{HARM_FRESH, RunFacts};

/// Adds the crash of a frozen client wherever its freeze is a cause. Each of them was enough for what followed both.
pub fn add_crashes_of_frozen(run: &RunFacts<'_>, found: &mut [Explanation]) {
    for freeze in run.events() {
        let EventKind::Transaction(TransactionEvent::ClientFrozen { client: frozen }) = &freeze.kind else { continue };
        for explanation in found.iter_mut() {
            if explanation.causes.iter().all(|cause| cause.event != Some(freeze.index)) {
                continue;
            }
            let is_end = |event: &&Event| {
                matches!(
                    &event.kind,
                    EventKind::Transaction(
                        TransactionEvent::ClientCrashed { client } | TransactionEvent::ClientThawed { client }
                    ) if client == frozen
                )
            };
            let end = run.events().take_while(|event| event.index > freeze.index).filter(is_end).last();
            let last = explanation.causes.last().map(|cause| cause.moment);
            let is_timely = |end: &&Event| explanation.source == Source::Wait || Some(end.moment) < last;
            let crash = run.cause(end.filter(is_timely)).filter(|cause| cause.color == Color::Amber);
            explanation.caused_by(crash);
        }
    }
}

/// The latest event that took partitions from a member that had no chance to commit, with that member.
pub fn interruption<'a>(run: &RunFacts<'a>, group: &Name) -> Option<(&'a Event, &'a Name)> {
    let members = run.consumers_of(group);
    let member = |name: &Name| members.iter().map(|member| &member.name).find(|own| *own == name);
    // A process that has always been idle, or that has already left its group, has no work to interrupt.
    let spans = || run.scene.run().ownership().spans(group);
    let has_owned = |name: &Name, event: &Event| {
        let is_member = members.iter().any(|own| own.name == *name && own.is_subscribed && !own.is_share());
        let then = run.before(event);
        // Only a static member takes over the partitions of its predecessor.
        let is_static =
            members.iter().any(|own| own.name == *name && own.membership.iter().any(|it| it.instance.is_some()));
        let started = then.start_of(name).filter(|_| !is_static).map_or(Time::ZERO, |start| start.time);
        let mut owned = spans().filter(|span| span.owner.as_ref() == Some(name));
        let departure = latest!(
            then,
            EventKind::Group(GroupEvent::MemberRemoved { member, reason: RemovalReason::Left, .. })
                if run.consumer_with_id(member) == Some(name)
        );
        let has_left = then.close_of(name).zip(departure).is_some_and(|(close, left)| close.index < left.index);
        !has_left && (!is_member || owned.any(|span| (started..=event.moment.time).contains(&span.from)))
    };
    run.events().find_map(|event| match &event.kind {
        EventKind::Transaction(TransactionEvent::ClientCrashed { client: NodeId::Consumer { name } })
        | EventKind::Group(GroupEvent::ClientMemberStateChanged { consumer: name, .. }) => {
            Some((event, member(name)?)).filter(|_| has_owned(name, event))
        }
        EventKind::Group(GroupEvent::MemberRemoved { group: own, member, reason, .. })
            if own == group && !matches!(reason, RemovalReason::Left | RemovalReason::Replaced) =>
        {
            // The removal is only the consequence if the member's heartbeats had stopped.
            let name = run.consumer_with_id(member)?;
            let has_expired = *reason == RemovalReason::SessionExpired;
            let fault = run.before(event).heartbeat_fault(name, member).filter(|_| has_expired);
            let is_crash = |fault: &&Event| matches!(fault.kind, EventKind::Transaction(_));
            fault.filter(is_crash).is_none_or(|crash| has_owned(name, crash)).then(|| (fault.unwrap_or(event), name))
        }
        _ => None,
    })
}

/// Adds what last made a group go back to its committed offsets, and returns it as a sentence. That is empty if nothing
/// did.
pub fn disruption(run: &RunFacts<'_>, group: &Name, explanation: &mut Explanation) -> String {
    let rebalance = rebalance::latest(run, group);
    let interruption = interruption(run, group);
    // An interruption is the cause unless an unrelated rebalance has completed in between. A member that comes back at
    // once starts a second rebalance, which is not unrelated.
    let settled = rebalance.as_ref().filter(|own| !own.is_first).and_then(|own| own.previous_end);
    let is_current = |(event, consumer): &(&Event, &Name)| {
        let is_return = rebalance.as_ref().is_some_and(|own| {
            let joined = latest!(
                run,
                EventKind::Group(GroupEvent::MemberJoined { member, .. }) if run.consumer_with_id(member) == Some(consumer)
            );
            let is_prompt = own.start.moment.time <= event.moment.time + HARM_FRESH;
            is_prompt && joined.is_some_and(|joined| joined.index > event.index)
        });
        is_return || settled.is_none_or(|end| event.index > end.index)
    };
    let Some((event, consumer)) = interruption.filter(is_current) else {
        let Some(rebalance) = rebalance.filter(|own| !own.is_first) else { return String::new() };
        return rebalance.add_trigger(run, explanation);
    };

    let owner = RunEntity::consumer(consumer);
    let cause = run.cause(Some(event));
    let sentence = cause.as_ref().map(Cause::sentence).unwrap_or_default();
    explanation.about(owner.clone()).caused_by(cause);
    if matches!(event.kind, EventKind::Group(GroupEvent::ClientMemberStateChanged { .. })) {
        explanation.caused_by(run.cause(run.before(event).poll_fault(consumer)));
        explanation.decided_by("max.poll.interval.ms", Some(owner.clone())).decided_by("max.poll.records", Some(owner));
    }
    let removal = latest!(
        run,
        EventKind::Group(GroupEvent::MemberRemoved { member, .. })
            if run.consumer_with_id(member) == Some(consumer)
    );
    explanation.caused_by(run.cause(removal.filter(|removal| removal.index > event.index)));
    sentence
}

/// The same for one consumer. Another member's fault proves nothing about a consumer that has been removed itself.
pub fn disruption_of(run: &RunFacts<'_>, group: &Name, name: &Name, explanation: &mut Explanation) -> String {
    let expulsion = latest!(
        run,
        EventKind::Group(GroupEvent::MemberRemoved { member, reason, .. })
            if *reason != RemovalReason::Left && run.consumer_with_id(member) == Some(name)
    );
    if expulsion.is_some() && interruption(run, group).is_some_and(|(_, consumer)| consumer != name) {
        return String::new();
    }
    disruption(run, group, explanation)
}

/// Adds what deleted the start of a partition, and returns it as a sentence.
pub fn deletion(run: &RunFacts<'_>, wanted: &TopicPartition, explanation: &mut Explanation) -> String {
    let deleted = run.latest(&|kind| match kind {
        EventKind::SegmentDeleted { partition, reason: DeleteReason::Time | DeleteReason::Size, .. } => {
            partition == wanted
        }
        EventKind::CommandApplied { command, number } => {
            matches!(
                &**command,
                Command::DeleteRecords { topic, partition, .. }
                    if **topic == *wanted.topic && *partition == wanted.partition
            ) && !has_failed(run, *number)
        }
        _ => false,
    });
    let topic = Some(RunEntity::Topic(wanted.topic.clone()));
    match deleted.map(|event| &event.kind) {
        Some(EventKind::SegmentDeleted { reason: DeleteReason::Time, .. }) => {
            explanation.decided_by("retention.ms", topic)
        }
        Some(EventKind::SegmentDeleted { .. }) => explanation.decided_by("retention.bytes", topic),
        _ => explanation,
    };
    let cause = run.cause(deleted);
    let sentence = cause.as_ref().map(Cause::sentence).unwrap_or_default();
    explanation.caused_by(cause);
    sentence
}

/// Whether Kafka has refused a command, or a part of it.
fn has_failed(run: &RunFacts<'_>, number: u64) -> bool {
    // Only the outcomes of failed commands are kept.
    let mut all = run.timeline.observer().history().past.events();
    all.any(|event| matches!(&event.kind, EventKind::CommandFinished { outcome } if outcome.command == number))
}

/// Says which limit has deleted records, given an explanation that has the config for it.
pub fn retention_rule(explanation: &Explanation) -> String {
    let limit = explanation.configs.iter().map(|config| config.name).find(|name| name.starts_with("retention."));
    limit.map(|config| tr!("Kafka deletes what exceeds {config}, read or not.")).unwrap_or_default()
}

/// The fault that made a producer retry, if it can be told. `is_stored` says that an earlier attempt was written, which
/// a lost request cannot explain.
pub fn provocation<'a>(run: &RunFacts<'a>, retried: &Event, is_stored: bool) -> Option<&'a Event> {
    let EventKind::BatchRetried { producer: name, batch, .. } = &retried.kind else { return None };
    let earlier = run.before(retried);
    let node = NodeId::Producer { name: name.clone() };

    // A response names no batch, so only its sender ties it to the partition.
    let leaders = earlier.leaders(&batch.partition);
    let is_leader =
        |from: &NodeId| leaders.is_empty() || leaders.iter().any(|(id, _)| *from == NodeId::Broker { id: *id });
    let concerns_batch = |message: &MessageView| match message.is_response {
        true => message.to == node && is_leader(&message.from),
        false => {
            !is_stored && message.from == node && message.batches.iter().any(|own| own.partition == batch.partition)
        }
    };
    let lost = latest!(earlier, EventKind::MessageLost { message } if concerns_batch(message));
    let dropped = latest_command!(earlier, Command::Disconnect { producer } if **producer == **name);
    let sent = batch.records.first()?.timestamp;
    lost.into_iter().chain(dropped).filter(|event| event.moment.time >= sent).max_by_key(|event| event.index)
}
