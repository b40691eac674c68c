//! Explains consumers that keep partitions without reading them, or that have exceeded `max.poll.interval.ms`.

use std::collections::BTreeSet;

use engine::NodeId;
use engine::event::{Name, TopicPartition};
use engine::group::Callback;
use engine::snapshot::{ConsumerSnapshot, ConsumerState, GroupMemberSnapshot, Owner, Timer, TimerKind};
use messages::{tr, trn};
use ordering::Order;

use super::holdup::Holdup;
use crate::explanation::{Cause, Color, Explanation, RunEntity, as_sentence, joined};
use crate::kind::Kind;
use crate::run::RunFacts;

/// The number of consumers that get an explanation each.
const CONSUMERS_MAX: usize = 4;

/// Partitions that a consumer has, and is not reading.
struct Unread<'a> {
    consumer: &'a ConsumerSnapshot,
    partitions: Vec<TopicPartition>,
}

pub(super) fn add(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    let mut own = Vec::new();
    let mut unread = Vec::new();
    let is_blocker = |list: &[Explanation], name: &str| {
        let subject = RunEntity::consumer(name);
        list.iter().any(|other| other.blockers.contains(&subject))
    };

    // Members that their coordinator still counts on.
    let suspects = suspects(run);
    for group in run.snapshot.groups.iter().filter(|group| run.scope.draws(&RunEntity::group(&group.group))) {
        for member in group.members.iter().filter(|it| it.consumer.as_ref().is_some_and(|it| suspects.contains(it))) {
            let Some(holdup) = Holdup::of_member(run, group, member) else { continue };
            let consumer = holdup.consumer;
            if holdup.reads_nothing() {
                unread.push(Unread { consumer, partitions: member.described() });
            }
            if own.len() < CONSUMERS_MAX && !is_blocker(found, &consumer.name) {
                own.extend(holding(run, member, &holdup));
            }
        }
    }

    // Consumers that nobody waits for, and those that are still loading their partitions.
    let mut is_loading_told = false;
    for consumer in &run.snapshot.consumers {
        let loading = loading(consumer);
        if consumer.state == ConsumerState::Running && loading.is_none() {
            continue;
        }
        let is_free =
            own.len() < CONSUMERS_MAX && !is_blocker(&own, &consumer.name) && !is_blocker(found, &consumer.name);
        if is_free && let Some(explanation) = stopped(run, consumer) {
            own.push(explanation);
        } else if let Some(partitions) = loading {
            if is_free && !is_loading_told {
                own.push(slow_callback(run, consumer, partitions));
                is_loading_told = true;
            }
            unread.push(Unread { consumer, partitions: partitions.to_vec() });
        }
    }

    own.iter_mut().for_each(|explanation| count_whole_group(run, &unread, explanation));
    found.extend(own);
}

/// The consumers that may be held up. A large group has few of them.
fn suspects<'a>(run: &RunFacts<'a>) -> BTreeSet<&'a Name> {
    let snapshot = run.snapshot;
    let mut names = BTreeSet::new();
    for consumer in &snapshot.consumers {
        if !matches!(consumer.state, ConsumerState::Running | ConsumerState::Rebalancing) {
            names.insert(&consumer.name);
        }
    }
    for timer in &snapshot.timers {
        if let Owner::Consumer(name) = &timer.owner {
            names.insert(name);
        }
    }
    for node in snapshot.links.iter().flat_map(|link| [&link.from, &link.to]) {
        if let NodeId::Consumer { name } = node {
            names.insert(name);
        }
    }
    names.extend(snapshot.members().filter(|member| !member.is_current).filter_map(|member| member.consumer.as_ref()));
    names
}

/// If other members of the group are not reading either, the headline counts their partitions too.
fn count_whole_group(run: &RunFacts<'_>, unread: &[Unread<'_>], explanation: &mut Explanation) {
    let is_blocker = |own: &&Unread<'_>| explanation.blockers.contains(&RunEntity::consumer(&own.consumer.name));
    let Some(Unread { consumer, .. }) = unread.iter().find(is_blocker) else { return };
    let in_group = || unread.iter().filter(|other| other.consumer.group() == consumer.group());
    let mut partitions = Vec::from_iter(in_group().flat_map(|other| &other.partitions).cloned());
    partitions.order();
    partitions.dedup();
    let counts_unread = matches!(explanation.kind, Kind::MemberSilent | Kind::NotPolling | Kind::SlowCallback);
    if !counts_unread || partitions.len() as u64 <= explanation.count {
        return;
    }
    explanation.headline = headlines(run, consumer, &partitions);
    explanation.count = partitions.len() as u64;

    // The cause is true of one member only, so each wording names the others.
    let others = in_group().filter(|other| other.consumer.name != consumer.name && !other.partitions.is_empty());
    let others = Vec::from_iter(others.map(|other| &other.consumer.name));
    if !others.is_empty() {
        let consumers = run.labels(&others);
        let also =
            trn!(count = others.len(), "{consumers} is not reading either", "{consumers} are not reading either");
        explanation.detail.iter_mut().for_each(|detail| *detail = joined(detail, &as_sentence(&also)));
    }
}

fn headlines(run: &RunFacts<'_>, consumer: &ConsumerSnapshot, held: &[TopicPartition]) -> Vec<String> {
    let count = held.len();
    let partitions = run.partition_names(held);
    // If others read the same topic, the headline must say whom it is about.
    let group = if run.snapshot.is_member(&consumer.name) { consumer.group() } else { None };
    let is_outsider =
        |other: &&ConsumerSnapshot| other.name != consumer.name && (group.is_none() || other.group() != group);
    let mut outsiders = run.snapshot.consumers.iter().filter(is_outsider);
    let long = if outsiders.any(|other| held.iter().any(|partition| other.reads(&partition.topic))) {
        let reader = group.map_or_else(|| run.label(&consumer.name), |group| &**group).to_owned();
        // Translators: {reader} is a group or a consumer.
        tr!("{reader} is not reading {partitions}")
    } else {
        // Translators: {partitions} is the name of a partition, two names, or a label such as "3 partitions".
        trn!(count, "{partitions} is not being read", "{partitions} are not being read")
    };
    vec![long, trn!(partitions = count, "{partitions} partition not read", "{partitions} partitions not read")]
}

fn not_read(run: &RunFacts<'_>, kind: Kind, consumer: &ConsumerSnapshot, held: &[TopicPartition]) -> Explanation {
    let mut explanation = Explanation::new(kind, Color::Amber, "");
    explanation.headline = headlines(run, consumer, held);
    explanation.counting(held.len() as u64).about_partitions(held).blocked_by(RunEntity::consumer(&consumer.name));
    explanation.subjects.extend(consumer.group().map(RunEntity::group));
    explanation
}

/// Explains a member that the coordinator still counts on.
fn holding(run: &RunFacts<'_>, member: &GroupMemberSnapshot, holdup: &Holdup<'_>) -> Option<Explanation> {
    let consumer = holdup.consumer;
    let held = member.described();
    if held.is_empty() || consumer.is_share() || run.audit.refusal_of(&consumer.name).is_some() {
        return None;
    }
    let cause = run.cause(holdup.fault);
    let mut explanation;
    if holdup.reads_nothing() {
        // A consumer that a scenario starts at rest has not stopped.
        if holdup.timer.is_none() && !holdup.is_silent && holdup.fault.is_none_or(|fault| fault.moment.time.0 == 0) {
            return None;
        }
        let kind = if holdup.is_silent { Kind::MemberSilent } else { Kind::NotPolling };
        explanation = not_read(run, kind, consumer, &held);
        let sentence = cause.as_ref().map(Cause::sentence).unwrap_or_default();
        match holdup.whole_story(run) {
            Some(story) => explanation.because(&story).because(&sentence),
            None => explanation.because_both(&sentence, holdup.rule()),
        };
        let closed = run.close_of(&consumer.name);
        explanation.caused_by(run.cause(closed.filter(|_| holdup.is_due_to_close())));
    } else {
        explanation = slow_poll(run, consumer, holdup.timer?);
        explanation.about_partitions(&held);
    }
    explanation.caused_by(cause);
    holdup.predict(run, &mut explanation, holdup.timer);

    let owner = Some(RunEntity::consumer(&consumer.name));
    if consumer.state == ConsumerState::TimedOut {
        explanation
            .caused_by(run.cause(run.poll_fault(&consumer.name)))
            .decided_by("max.poll.interval.ms", owner.clone());
    }
    // A dynamic member would leave the group when it closes or exceeds its poll interval.
    let would_leave = holdup.is_due_to_close() || (!holdup.is_silent && holdup.timer.is_some());
    if member.instance.is_some() && would_leave && explanation.kind != Kind::SlowPoll {
        explanation.decided_by("group.instance.id", owner);
    }
    Some(explanation)
}

/// Explains a consumer whose current work takes longer than `max.poll.interval.ms`.
fn slow_poll(run: &RunFacts<'_>, consumer: &ConsumerSnapshot, timer: &Timer) -> Explanation {
    let subject = RunEntity::consumer(&consumer.name);
    let headline = tr!("{consumer} will not poll again in time", consumer = run.title(&consumer.name));
    let mut explanation = Explanation::new(Kind::SlowPoll, Color::Amber, headline);
    explanation
        .or(tr!("A poll will be too late"))
        .blocked_by(subject.clone())
        .decided_by(timer.config, Some(subject.clone()));
    explanation.subjects.extend(consumer.group().map(RunEntity::group));
    let records = consumer.unprocessed_count();
    if records > 0 {
        let duration = messages::short_duration(consumer.processing.0);
        let left = trn!(
            records,
            "It has {records} record left, at {duration} each.",
            "It has {records} records left, at {duration} each."
        );
        let rule = tr!("Its batch exceeds max.poll.interval.ms.");
        explanation.because(&joined(&left, rule)).because(rule);
        // A smaller batch helps only if one record fits. librdkafka returns one record from each poll anyway.
        if !consumer.is_librdkafka && consumer.processing < timer.until.since(timer.since) {
            explanation.decided_by("max.poll.records", Some(subject));
        }
    } else if consumer.membership.as_ref().is_some_and(|own| own.callback.is_some()) {
        explanation.because(tr!("Its rebalance callback takes longer than max.poll.interval.ms."));
    }
    explanation
}

/// The partitions for which a running consumer is in `onPartitionsAssigned`.
fn loading(consumer: &ConsumerSnapshot) -> Option<&[TopicPartition]> {
    let (Callback::Assigned, partitions) = consumer.membership.as_ref()?.callback.as_ref()? else { return None };
    (consumer.state.sends_heartbeats() && !partitions.is_empty()).then_some(&partitions[..])
}

/// Explains partitions that have an owner, which is still in its callback for them.
fn slow_callback(run: &RunFacts<'_>, client: &ConsumerSnapshot, partitions: &[TopicPartition]) -> Explanation {
    let mut explanation = not_read(run, Kind::SlowCallback, client, partitions);
    let callback = Callback::Assigned.name_in(client.is_librdkafka);
    explanation.because(&tr!(
        "{consumer} is still in {callback}, and reads nothing until that returns.",
        consumer = run.label(&client.name)
    ));
    explanation.because(tr!("Consumers are loading their partitions."));
    explanation
}

/// Explains a consumer that reads nothing, and that no coordinator waits for.
fn stopped(run: &RunFacts<'_>, consumer: &ConsumerSnapshot) -> Option<Explanation> {
    let name = &consumer.name;
    let subject = RunEntity::consumer(name);
    if let Some(lock) = run.snapshot.timers_of_consumer(name).find(|timer| timer.kind == TimerKind::RecordLock) {
        return Some(locked(run, consumer, lock));
    }
    if consumer.state == ConsumerState::TimedOut {
        let headline = tr!("{consumer} exceeded max.poll.interval.ms", consumer = run.title(name));
        let mut explanation = Explanation::new(Kind::PollTimeout, Color::Amber, headline);
        let timeout = run.poll_timeout(name);
        let fault = timeout.and_then(|timeout| run.before(timeout).poll_fault(name));
        explanation.or(tr!("Poll timeout")).about(subject.clone()).caused_by(run.cause(timeout));
        explanation.because_of(
            run.cause(fault),
            tr!("It has lost its partitions, and rejoins the group when it polls again."),
        );
        explanation.subjects.extend(consumer.group().map(RunEntity::group));
        explanation.decided_by("max.poll.interval.ms", Some(subject));
        return Some(explanation);
    }

    // A consumer that has been removed from its group still has positions, although others have taken over.
    if consumer.is_subscribed {
        return None;
    }
    let held: Vec<TopicPartition> = consumer.known_positions().map(|(partition, _)| partition).collect();
    let (kind, fault) = match consumer.state {
        _ if held.is_empty() => return None,
        ConsumerState::NotPolling => (Kind::NotPolling, run.poll_stop(name).filter(|fault| fault.moment.time.0 > 0)?),
        ConsumerState::Crashed | ConsumerState::Frozen => (Kind::MemberSilent, run.client_outage(name)?),
        _ => return None,
    };
    let mut explanation = not_read(run, kind, consumer, &held);
    let rule = tr!("It is not a member of a group, so no other consumer takes over.");
    explanation.because_of(run.cause(Some(fault)), rule).lesson = Kind::NoConsumer.lesson();
    Some(explanation)
}

fn locked(run: &RunFacts<'_>, consumer: &ConsumerSnapshot, lock: &Timer) -> Explanation {
    let client = run.snapshot.share_consumers.iter().find(|own| own.name == consumer.name);
    let in_flight = run.snapshot.share_partitions.iter().flat_map(|partition| &partition.in_flight);
    let records = in_flight
        .filter(|record| record.locked_until.is_some() && record.member.as_ref() == client.map(|own| &own.member))
        .count();
    let headline = trn!(records, "{records} record is locked", "{records} records are locked");
    let mut explanation = Explanation::new(Kind::Locked, Color::Amber, headline);
    let fault = if consumer.state == ConsumerState::NotPolling {
        run.poll_stop(&consumer.name)
    } else {
        run.client_outage(&consumer.name)
    };
    explanation.because_of(run.cause(fault), tr!("No other member can acquire its records until their locks expire."));
    explanation.counting(records as u64).blocked_by(RunEntity::consumer(&consumer.name));
    explanation.subjects.extend(consumer.group().map(RunEntity::group));
    run.ends_with(&mut explanation, Some(lock));
    explanation
}
