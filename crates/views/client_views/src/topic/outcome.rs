//! Chooses the claim of the topic view. Blocked writes or reads usually have priority over other problems.
//!
//! A reader is a consumer group, or a consumer without a group.

use std::collections::BTreeMap;

use audit::{Availability, Harm};
use engine::EventKind;
use engine::event::TopicPartition;
use engine::group::GroupState;
use engine::share::RecordState;
use engine::snapshot::{ClientProcess, ConsumerSnapshot, TimerKind};
use messages::{tr, trn};
use moves::actions;
use picture::Tone;

use viewkit::logs::{Log, key_label};
use viewkit::sample::error_name;
use viewkit::terms::Term;
use viewkit::{Claim as _, Context, Find, Outcome, Severity, harm};

use super::backlog::{self, unprocessed};
use super::claim::{Claim, Delay, KeysSplit, Stall};
use super::client_topics::{ignores, is_share};
use super::model::{Model, RECENT};
use super::spans::{Kind, Span};
use super::{follow, locks, producers, splits};

/// The delay in microseconds after which an unread record counts as waiting. Without it, a steady stream of records
/// would make the headline flicker.
const WAITING_AFTER: u64 = 1_000_000;

pub fn of(model: &Model<'_>) -> Outcome {
    let outage = unavailable(model).or_else(|| failure(model));
    if let Some(split) = keys_split(model).map(|claim| claim.outcome()) {
        let harm = harmed(model, &[Harm::Lost, Harm::Duplicated, Harm::Skipped]);
        return harm.or(outage.map(|claim| claim.outcome())).unwrap_or(split);
    }
    let holdup = outage.or_else(|| stalled(model)).or_else(|| locked(model)).or_else(|| unused(model));
    holdup
        .map(|claim| claim.outcome())
        .or_else(|| harmed(model, &Harm::ALL))
        .unwrap_or_else(|| with_rerouted(model, flow(model, &model.logs())))
}

/// Returns a claim about the consumers' progress.
fn flow<'a>(model: &Model<'a>, logs: &[Log<'a>]) -> Outcome {
    if follow::is_out_of_order(model) {
        // The author or the user has selected this key to see its order.
        return Claim::ReadOutOfOrder.outcome().pinned();
    }
    if !model.knows(Term::Record) {
        // The claims below speak of records, so the cards alone show a newcomer who has not read yet.
        return healthy(model, logs);
    }
    unnoticed(model)
        .or_else(|| passed_over(model))
        .or_else(|| deleted_unread(model, logs))
        .or_else(|| unreplicated(model, logs))
        .or_else(|| behind(model, logs))
        .or_else(|| backlog(model, logs))
        .or_else(|| missed(model, logs))
        .or_else(|| key_left_behind(model, logs))
        .map_or_else(|| healthy(model, logs), |claim| claim.outcome())
}

/// After a switch, the overview claims that a key has changed partition, unless it has a problem to report.
fn with_rerouted(model: &Model<'_>, outcome: Outcome) -> Outcome {
    let is_claimed = model.layers.whole_system && model.input.first.is_none() && outcome.severity.is_fine();
    let first = model.moved.keys.moved.iter().min_by_key(|entry| (entry.now, entry.offsets.0));
    let Some(first) = first.filter(|_| is_claimed) else { return outcome };
    let [before, now] = [first.before, first.now].map(|number| model.run.partition_name(&first.topic, number));
    let key = key_label(Some(&first.key));
    Outcome { clients: outcome.clients, ..Claim::KeysRerouted { key, before, now }.outcome() }
}

fn unavailable<'a>(model: &Model<'a>) -> Option<Claim<'a>> {
    let availability = Availability::of(model.run.snapshot);
    let shown = |all: &[TopicPartition]| {
        let number = all.iter().filter(|it| model.topics.iter().any(|topic| topic.name == &*it.topic)).count();
        (number > 0).then_some(number)
    };
    let offline = shown(&availability.unreadable).map(|partitions| Claim::Offline { partitions });
    offline.or_else(|| shown(&availability.unwritable).map(|partitions| Claim::Unwritable { partitions }))
}

fn failure<'a>(model: &Model<'a>) -> Option<Claim<'a>> {
    let mut consumers = model.consumers.iter().filter_map(|it| Some((it.name, it.now?.error.as_ref()?)));
    // Skip consumers that cannot join their group, because the shared view header reports them.
    if let Some((name, error)) = consumers.find(|(name, _)| model.run.audit.refusal_of(name).is_none()) {
        return Some(Claim::ConsumerFailed { consumer: model.input.subject.label(name), error: error_name(error) });
    }
    model.producers.iter().find_map(|producer| producers::failure(&model.input, producer.name))
}

/// Returns a claim if a member owns partitions but is not reading them.
fn stalled<'a>(model: &Model<'a>) -> Option<Claim<'a>> {
    model.consumers.iter().find_map(|consumer| {
        let now = consumer.now?;
        let wait = consumer.wait.as_ref()?;
        if is_share(now) {
            return None;
        }
        let membership = now.membership.as_ref()?;
        let mut members = model.run.snapshot.groups.iter().flat_map(|group| &group.members);
        let held = members.find(|member| member.member == membership.member)?.assigned.len();
        let cause = match (wait.kind, now.process) {
            (TimerKind::PollInterval | TimerKind::PollCheck, _) => Stall::NotPolling,
            (TimerKind::Session, ClientProcess::Crashed) => Stall::Crashed,
            (TimerKind::Session, ClientProcess::Frozen) => Stall::Frozen,
            (TimerKind::Session, _) if actions::has_ended(now) => Stall::Closed,
            _ => return None,
        };
        (held > 0 && (wait.kind == TimerKind::Session || !now.is_paused || Model::lag(now, &model.topics) > 0))
            .then(|| Claim::Stalled { partitions: held, consumer: model.input.subject.label(consumer.name), cause })
    })
}

/// Returns a claim if a share group member has stopped while it holds record locks.
fn locked<'a>(model: &Model<'a>) -> Option<Claim<'a>> {
    let stopped = model.consumers.iter().filter_map(|it| it.now).filter(|now| now.process != ClientProcess::Running);
    let (now, held) = stopped.map(|now| (now, locks::held(model, now).len())).find(|(_, held)| *held > 0)?;
    Some(Claim::Locked { records: held, holder: model.input.subject.label(&now.name) })
}

/// Returns a claim for the first problem in `harms`, such as lost records, that has occurred recently.
fn harmed(model: &Model<'_>, harms: &[Harm]) -> Option<Outcome> {
    use viewkit::Kind::{Duplicated, Lost, Reordered, Reprocessed, Skipped};
    let audit = model.run.audit;
    let harm = *harms.iter().find(|harm| audit.count(**harm) > 0 && !harm::is_old(&model.input, **harm))?;
    Some(harm::stated(audit, harm).telling(&[Lost, Duplicated, Skipped, Reordered, Reprocessed]))
}

/// Returns a claim if some keys are in several partitions.
fn keys_split<'a>(model: &Model<'a>) -> Option<Claim<'a>> {
    if !model.layers.claims_split_keys {
        return None;
    }
    let keys = Vec::from_iter(splits::warned(model));
    Some(Claim::KeysSplit(KeysSplit {
        split: keys.len(),
        total: model.split_keys.is_complete.then_some(model.split_keys.total),
        partitions: keys.iter().map(|key| key.places.len()).max()?,
        reordered: model.run.audit.count(Harm::Reordered),
    }))
}

/// Returns a claim if partitions were added and no producer knows about them yet.
fn unused<'a>(model: &Model<'a>) -> Option<Claim<'a>> {
    model.main_topics().iter().find_map(|topic| {
        let known = model.first_unused(topic)?;
        let first = model.run.partition_name(topic.name, known);
        Some(Claim::PartitionsUnused { first, known, partitions: topic.partition_count() - known as usize })
    })
}

/// Returns a claim if partitions were added and some clients have not refreshed their metadata yet.
fn unnoticed<'a>(model: &Model<'a>) -> Option<Claim<'a>> {
    let subject = model.input.subject;
    if let Some(producer) = model.producers.iter().find(|producer| producer.awaits_metadata()) {
        return Some(Claim::OldMetadata { client: subject.label(producer.name), is_producer: true });
    }
    let leader =
        model.consumers.iter().find(|it| it.wait.as_ref().is_some_and(|wait| wait.kind == TimerKind::Metadata))?;
    Some(Claim::OldMetadata { client: subject.label(leader.name), is_producer: false })
}

/// Returns a claim if a consumer had an error, or missed records because it started at a later offset.
fn passed_over<'a>(model: &Model<'a>) -> Option<Claim<'a>> {
    let mut incidents = model.consumers.iter().filter_map(|consumer| model.incidents.get(consumer.name));
    if let Some(incident) = incidents.find(|incident| incident.tone != Tone::Ink) {
        let consumer = model.input.subject.label(incident.consumer);
        let [error, summary] = incident.reported();
        return Some(Claim::ConsumerError { consumer, error, summary, wordings: Context(incident.wordings()) });
    }
    let spans = || model.spans.iter().filter(|span| span.kind == Kind::BeforeStart);
    let reader = spans().next()?.reader?;
    let records = spans().filter(|span| span.reader == Some(reader)).map(Span::count).sum();
    Some(Claim::StartedLate { reader: model.reader_title(reader), records })
}

/// Returns a claim if the log start offset has passed the position of a consumer that is not polling.
fn deleted_unread<'a>(model: &Model<'a>, logs: &[Log<'a>]) -> Option<Claim<'a>> {
    (0..model.readers.len()).find_map(|reader| {
        let missed = |log: &Log<'a>| {
            let (place, position) = model.owner(log, reader)?;
            let is_paused = model.consumers[place].now.is_some_and(|now| now.is_paused);
            if is_paused { log.start.checked_sub(position) } else { None }
        };
        let number: u64 = logs.iter().filter_map(missed).sum();
        (number > 0).then(|| Claim::DeletedUnread { reader: model.reader_title(reader), records: number })
    })
}

/// Returns a claim if a consumer reset its position because unread records were deleted.
fn missed<'a>(model: &Model<'a>, logs: &[Log<'a>]) -> Option<Claim<'a>> {
    model.run.past.iter().enumerate().rev().find_map(|(place, event)| {
        let EventKind::PositionReset { consumer, partition, position, error: Some(_), .. } = &event.kind else {
            return None;
        };
        // Consumers in a group are already checked by the `audit` crate.
        model.consumers.iter().find(|it| it.name == &**consumer && it.group.is_none())?;
        let start = logs.iter().find(|log| log.is(partition))?.start;
        let ends = model.run.past[..place].iter().filter_map(|earlier| match &earlier.kind {
            EventKind::RecordsRead { consumer: reader, partition: from, first_offset, records } => {
                (reader == consumer && from == partition).then(|| first_offset + records.len() as u64)
            }
            _ => None,
        });
        let number = start.min(*position).checked_sub(ends.max()?).filter(|number| *number > 0)?;
        Some(Claim::Missed { consumer: model.input.subject.label(consumer), records: number })
    })
}

/// Returns a claim if records are stuck above the high watermark.
fn unreplicated<'a>(model: &Model<'a>, logs: &[Log<'a>]) -> Option<Claim<'a>> {
    let is_stuck = |log: &&Log<'_>| {
        log.records
            .iter()
            .any(|it| it.offset >= log.high_watermark && it.appended.time.0 + WAITING_AFTER <= model.input.now.0)
    };
    let number: u64 = logs.iter().filter(is_stuck).map(|log| log.end.saturating_sub(log.high_watermark)).sum();
    (number > 0).then_some(Claim::Unreplicated { records: number })
}

/// Returns how many records of a log a group has not read, and the consumer that should read them.
fn unread<'a>(model: &Model<'a>, log: &Log<'a>, reader: usize) -> (u64, Option<&'a ConsumerSnapshot>) {
    let name = model.readers[reader].name;
    let owner = model.owner(log, reader);
    let mut shares = model.run.snapshot.share_partitions.iter();
    let share = shares.find(|share| log.is(&share.partition) && &*share.group == name);
    let delivered = share.iter().flat_map(|it| &it.in_flight).filter(|it| it.state != RecordState::Available).count();
    let shared = share.and_then(|it| it.start_offset);
    let position = shared.or(owner.map(|(_, position)| position)).or_else(|| model.committed(name, log));
    let position = position.unwrap_or(0).max(log.start);
    let lag = log.high_watermark.saturating_sub(position + delivered as u64);
    let next = log.records.iter().find(|entry| entry.offset == position);
    let is_fresh = lag < 3 && next.is_some_and(|entry| model.input.now.0 < entry.appended.time.0 + WAITING_AFTER);
    let owner = owner.and_then(|(place, _)| model.consumers[place].now).filter(|now| !model.is_gone(now));
    (if is_fresh { 0 } else { lag }, owner)
}

/// Whether a group or standalone consumer will find new partitions at its next metadata refresh.
fn has_stale_metadata(model: &Model<'_>, reader: usize) -> bool {
    let mut timers = model.members(reader).flat_map(|now| model.run.snapshot.timers_of_consumer(&now.name));
    timers.any(|timer| timer.kind == TimerKind::Metadata)
}

/// Returns a claim with the slowest group's backlog, while its consumers are still processing polled records.
fn behind<'a>(model: &Model<'a>, logs: &[Log<'a>]) -> Option<Claim<'a>> {
    let polled = |reader: usize| model.members(reader).map(|now| unprocessed(model, now));
    let total = |reader: usize| {
        let own = logs.iter().filter(|log| model.readers_of(log).any(|other| other == reader));
        let lags = own.map(|log| match model.owner(log, reader) {
            Some((_, position)) => log.high_watermark.saturating_sub(position.max(log.start)),
            None => unread(model, log, reader).0,
        });
        lags.chain(polled(reader)).sum::<u64>()
    };
    let readers = (0..model.readers.len()).filter(|it| model.layers.backlog && !model.members(*it).any(is_share));
    let reader = readers.max_by_key(|reader| total(*reader))?;
    let total = total(reader);
    let busy = polled(reader).filter(|number| *number > 0).count() as u64;
    // A consumer is keeping up if its only remaining record is the one that it is processing.
    if busy == 0 || total == busy {
        return None;
    }
    let title = (model.readers.len() > 1).then(|| model.reader_title(reader));
    Some(Claim::Unprocessed { reader: title, records: total, polled: polled(reader).sum() })
}

/// Returns a claim with the number of unread records, and the reason why the slowest group is behind.
fn backlog<'a>(model: &Model<'a>, logs: &[Log<'a>]) -> Option<Claim<'a>> {
    // Sum each reader's lag and find its slowest member. A record that several readers need counts as waiting once.
    let mut lags = vec![(0, 0, None); model.readers.len()];
    let mut waiting = 0;
    for log in logs {
        let mut longest = 0;
        for reader in model.readers_of(log).filter(|it| model.members(*it).any(|now| !ignores(now, log.topic))) {
            let (lag, owner) = unread(model, log, reader);
            let (sum, most, slowest) = &mut lags[reader];
            *sum += lag;
            longest = lag.max(longest);
            if lag > *most {
                *most = lag;
                *slowest = owner;
            }
        }
        waiting += longest;
    }

    // The claim is about the reader that is furthest behind.
    let started = model.consumers.iter().filter(|consumer| consumer.now.is_some()).map(|consumer| consumer.reader);
    let reader = started.max_by_key(|reader| lags[*reader].0).filter(|reader| lags[*reader].0 > 0)?;
    let (.., slowest) = lags[reader];
    let title = model.reader_title(reader);
    let name = model.readers[reader].name;

    // The cause lies with the slowest member, unless the group is rebalancing or no member owns the partition.
    let group = model.run.snapshot.group(name);
    let is_open = model.run.snapshot.transactions.iter().any(|transaction| !transaction.partitions.is_empty());
    let is_rebalancing =
        group.is_some_and(|it| !matches!(it.state, GroupState::Stable | GroupState::Empty | GroupState::Dead));
    let slowest = if is_rebalancing { None } else { slowest };
    let cause = match slowest {
        Some(now) if now.is_paused || now.process != ClientProcess::Running => Delay::NotPolling,
        Some(now) if !backlog::paused(now).is_empty() => Delay::Paused {},
        Some(now) if now.is_read_committed && is_open => Delay::OpenTransaction,
        Some(now) if is_share(now) => Delay::Queued,
        Some(_) if model.members(reader).count() == 1 => Delay::Behind,
        Some(_) => Delay::Slowest,
        None if is_rebalancing => Delay::Rebalance,
        None if model.members(reader).all(|now| now.is_paused && !actions::has_ended(now)) => Delay::NotPolling,
        None if has_stale_metadata(model, reader) => Delay::OldMetadata,
        None if model.members(reader).any(|now| now.process == ClientProcess::Running && !model.is_gone(now)) => {
            Delay::NoAssignment
        }
        None => Delay::NoConsumer,
    };

    // Name the member if one is responsible, and otherwise the reader as a whole.
    let reader = slowest.map_or(title, |now| model.input.subject.label(&now.name).to_owned());
    if model.layers.transactions && matches!(cause, Delay::OpenTransaction) {
        return Some(Claim::AwaitingCommit { records: waiting, reader });
    }
    Some(Claim::Waiting { records: waiting, reader, group: name, cause })
}

/// Returns a claim if adding partitions left a key in two partitions. Used only without the `split-keys` layer.
fn key_left_behind<'a>(model: &Model<'a>, logs: &[Log<'a>]) -> Option<Claim<'a>> {
    if model.layers.claims_split_keys {
        return None;
    }
    let mut homes = BTreeMap::new();
    let topics = &model.run.scenario.topics;
    let is_added = |log: &&Log<'_>| {
        topics.iter().any(|spec| spec.name == log.topic && spec.partitions.is_some_and(|count| log.number >= count))
    };
    let topic = logs.iter().find(is_added)?.topic;
    let (key, first, second) = logs.iter().filter(|log| log.topic == topic).find_map(|log| {
        let mut keys = log.records.iter().filter_map(|entry| entry.record.key_text.as_deref());
        keys.find_map(|key| {
            homes.insert(key, log.number).filter(|it| *it != log.number).map(|it| (key, it, log.number))
        })
    })?;
    let [first, second] = [first, second].map(|number| model.run.partition_name(topic, number));
    Some(Claim::KeyLeftBehind { key, first, second })
}

/// Returns a claim if a consumer has reread records. Only the application knows whether that is a problem.
fn read_again<'a>(model: &Model<'a>) -> Option<Claim<'a>> {
    let spans = || model.spans.iter().filter(|span| span.kind == Kind::Replayed);
    let reader = spans().next_back()?.reader?;
    let records = spans().filter(|span| span.reader == Some(reader)).map(Span::count).sum();
    Some(Claim::ReadAgain { reader: model.reader_title(reader), records })
}

/// Returns the claim for when no records are waiting. Consumers are keeping up only while they are polling.
fn caught_up(model: &Model<'_>, number: u64, is_read: bool) -> Outcome {
    if !model.knows(Term::Record) {
        return events_stored(number);
    }
    let is_live = |now: &ConsumerSnapshot| now.process == ClientProcess::Running && !actions::has_ended(now);
    let started = || model.consumers.iter().filter_map(|consumer| Some((consumer.reader, consumer.now?)));
    let is_replaced = |reader: usize, now: &ConsumerSnapshot| model.is_gone(now) && model.members(reader).any(is_live);
    let needed = || started().filter(|(reader, now)| !is_replaced(*reader, now)).map(|(_, now)| now);
    let is_polled = is_read && needed().all(|now| is_live(now) && !now.is_paused && backlog::paused(now).is_empty());
    let claim = read_again(model).unwrap_or_else(|| {
        if is_polled && number > 0 {
            Claim::KeepingUp { records: number, are_all_live: started().all(|(_, now)| is_live(now)) }
        } else {
            Claim::Stored { records: number }
        }
    });
    claim.outcome().relying_on(model.input.subject, needed().map(|now| &*now.name))
}

/// Counts the records for a newcomer who does not know that term yet.
fn events_stored(events: u64) -> Outcome {
    let words = match events {
        0 => tr!("No events are stored").to_owned(),
        _ => trn!(events, "{events} event stored", "{events} events stored"),
    };
    let Outcome { claim, tells, .. } = Claim::Stored { records: events }.outcome();
    Outcome { claim, tells, ..Outcome::neutral(words) }.pinned()
}

/// A topic that is about to be created is no cause for a warning.
fn missing_topic(model: &Model<'_>) -> Outcome {
    let outcome = Claim::NoTopic.outcome();
    let mut soon = model.run.future.iter().take_while(|event| event.moment.time.0 < model.input.now.0 + RECENT);
    if model.input.shows_future && soon.any(|event| matches!(event.kind, engine::EventKind::TopicCreated { .. })) {
        let words = tr!("Creating topic {topic}", topic = model.topic().name);
        return Outcome { claim: outcome.claim, ..Outcome::neutral(words) };
    }
    outcome
}

fn healthy(model: &Model<'_>, logs: &[Log<'_>]) -> Outcome {
    if logs.is_empty() {
        return missing_topic(model);
    }
    let number: u64 = logs.iter().map(|log| model.record_count(log)).sum();
    let is_read = logs.iter().any(|log| model.readers_of(log).any(|reader| model.owner(log, reader).is_some()));
    let outcome = caught_up(model, number, is_read);
    let is_degraded = logs.iter().filter_map(|log| log.state).any(|state| state.isr.len() < state.replicas.len());
    if is_degraded { Outcome { severity: Severity::Warning, is_unworded: true, ..outcome } } else { outcome }
}
