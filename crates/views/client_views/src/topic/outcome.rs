//! The outcome line of the topic view: what keeps records from being written or read, or else what has harmed them.

use std::collections::BTreeMap;

use audit::{Availability, Harm};
use engine::EventKind;
use engine::event::TopicPartition;
use engine::group::GroupState;
use engine::share::RecordState;
use engine::snapshot::{ClientProcess, ConsumerSnapshot};
use moves::actions;
use moves::variation;
use picture::Tone;
use units::{agree, count};
use viewkit::logs::Log;
use viewkit::sample::error_name;
use viewkit::{Input, Outcome, harm};

use super::backlog::{self, unprocessed};
use super::model::{Model, ignores, is_share};
use super::spans::{Kind, Span};
use super::waits::Timer;
use super::{locks, producers};

/// An unread record counts as waiting after this many microseconds, so that a steady stream does not flicker.
const WAITING_AFTER: u64 = 1_000_000;
/// A switch is explained for this many microseconds.
const SWITCH_SHOWN: u64 = 3_000_000;

/// `is_out_of_order` is about the followed key.
pub fn of<'a>(model: &Model<'a>, is_out_of_order: bool) -> Outcome {
    let topics = model.topics.iter();
    let logs: Vec<Log<'a>> =
        topics.flat_map(|topic| (0..topic.partition_count() as u32).map(|number| topic.log(number))).collect();
    let outcome = unavailable(model)
        .or_else(|| failure(model))
        .or_else(|| stalled(model))
        .or_else(|| locked(model))
        .or_else(|| model.first_unused().and_then(|_| unnoticed(model)))
        .or_else(|| harmed(model))
        .or_else(|| is_out_of_order.then(out_of_order))
        .or_else(|| unnoticed(model))
        .or_else(|| passed_over(model))
        .or_else(|| deleted_unread(model, &logs))
        .or_else(|| unreplicated(model, &logs))
        .or_else(|| behind(model, &logs))
        .or_else(|| backlog(model, &logs))
        .or_else(|| missed(model, &logs))
        .or_else(|| split_key(model, &logs))
        .unwrap_or_else(|| healthy(model, &logs));
    match switched_commit(&model.input) {
        Some(sentence) if outcome.harms.is_empty() => Outcome { detail: vec![sentence.to_owned()], ..outcome },
        _ => outcome,
    }
}

/// What the commit switch means, just after it has changed. Its effect shows only when a consumer crashes.
pub fn switched_commit(input: &Input<'_>) -> Option<&'static str> {
    let baseline = input.baseline.filter(|it| it.snapshot.moment.time.0.abs_diff(input.now.0) < SWITCH_SHOWN)?;
    let [before, now] = [&baseline.scenario, input.run().scenario].map(|it| variation::current(it, "commit"));
    match now.as_deref().filter(|_| before.is_some() && now != before)? {
        "auto" => Some("Consumers now commit on a timer."),
        "before" => Some("Consumers now commit before they process."),
        "after" => Some("Consumers now commit after they process."),
        _ => None,
    }
}

fn unavailable(model: &Model<'_>) -> Option<Outcome> {
    let availability = Availability::of(model.run.snapshot);
    let shown = |all: &[TopicPartition]| {
        let number = all.iter().filter(|it| model.topics.iter().any(|topic| topic.name == &*it.topic)).count();
        (number > 0).then(|| count(number, "partition"))
    };
    if let Some(partitions) = shown(&availability.unreadable) {
        let outcome =
            Outcome::bad(format!("{partitions} cannot be read or written")).or(format!("{partitions} offline"));
        let cause = "The leader is down. Clients wait until it returns or an in-sync replica takes over.";
        return Some(outcome.because(cause).because("The leader is down."));
    }
    let partitions = shown(&availability.unwritable)?;
    let outcome = Outcome::bad(format!("{partitions} cannot take acks=all writes")).or("Writes are refused");
    Some(
        outcome
            .because("Fewer replicas are in sync than min.insync.replicas.")
            .because("Too few replicas are in sync."),
    )
}

fn failure(model: &Model<'_>) -> Option<Outcome> {
    let mut consumers = model.consumers.iter().filter_map(|it| Some((it.name, it.now?.error.as_ref()?)));
    // The header reports those that cannot join their group.
    if let Some((name, error)) = consumers.find(|(name, _)| model.run.audit.refusal_of(name).is_none()) {
        let outcome = Outcome::bad(format!("{} has stopped reading", model.input.subject.label(name)));
        return Some(
            outcome
                .or("A consumer failed")
                .because(format!("It failed with {}.", error_name(error)))
                .because(error_name(error)),
        );
    }
    model.producers.iter().find_map(|producer| producers::failed_sends(&model.input, producer.name))
}

/// A member keeps partitions that it does not read.
fn stalled(model: &Model<'_>) -> Option<Outcome> {
    model.consumers.iter().find_map(|consumer| {
        let (now, wait) = (consumer.now?, consumer.wait.as_ref()?);
        let membership = now.membership.as_ref().filter(|_| !is_share(now))?;
        let mut members = model.run.snapshot.groups.iter().flat_map(|group| &group.members);
        let held = members.find(|member| member.member == membership.member)?.assigned.len();
        let (state, end) = match (wait.timer, now.process) {
            (Timer::Metadata | Timer::Lock, _) => return None,
            (Timer::Poll, _) => ("is not polling", "max.poll.interval.ms"),
            (_, ClientProcess::Crashed) => ("has crashed", "its session"),
            (_, ClientProcess::Frozen) => ("is frozen", "its session"),
            (_, ClientProcess::Running) => ("has closed", "its session"),
        };
        let (name, partitions) = (model.input.subject.label(consumer.name), count(held, "partition"));
        let outcome = Outcome::warning(format!("{partitions} {} not being read", agree(held, "is", "are")))
            .or(format!("{partitions} stalled"))
            .because(format!("{name} {state}, and keeps its assignment until {end} expires."))
            .because(format!("{name} {state}."));
        (held > 0 && (wait.timer == Timer::Session || !now.is_paused || Model::lag(now, &model.topics) > 0))
            .then_some(outcome)
    })
}

/// A member of a share group has stopped while it holds records.
fn locked(model: &Model<'_>) -> Option<Outcome> {
    let stopped = model.consumers.iter().filter_map(|it| it.now).filter(|now| now.process != ClientProcess::Running);
    let (now, held) = stopped.map(|now| (now, locks::held(model, now).len())).find(|(_, held)| *held > 0)?;
    let outcome = Outcome::warning(format!("{} {} locked", count(held, "record"), agree(held, "is", "are")));
    let (name, them) = (model.input.subject.label(&now.name), agree(held, "it", "them"));
    Some(outcome.because(format!("{name} has stopped, and still holds {them}.")).because("The holder has stopped."))
}

fn harmed(model: &Model<'_>) -> Option<Outcome> {
    Harm::ALL.into_iter().find_map(|harm| {
        let [cause, brief] = match harm {
            Harm::Lost => ["The partition's leader does not have the data.", "The leader lacks the data."],
            Harm::Duplicated => ["The same data was written to the log again.", "The data was written again."],
            Harm::Skipped => ["The group's offset moved past unprocessed data.", "The offset passed unprocessed data."],
            Harm::Reordered => ["A later record with the same key came first.", "A later record came first."],
            Harm::Reprocessed if !model.run.last.share_consumers.is_empty() => {
                ["What is not acknowledged is delivered again.", "No acknowledgment came."]
            }
            Harm::Reprocessed => ["The work since the last commit was repeated.", "Uncommitted work was repeated."],
        };
        Some(harm::outcome(model.run.audit, harm)?.because(cause).because(brief))
    })
}

/// The audit does not judge records without a key, records of several producers, or consumers without a group.
fn out_of_order() -> Outcome {
    Outcome::bad("Records were read out of order")
        .because("Kafka keeps the order only within a partition.")
        .because("Order holds only within a partition.")
}

/// The topic has grown, and some clients have yet to refresh their metadata.
fn unnoticed(model: &Model<'_>) -> Option<Outcome> {
    let (topic, subject) = (model.topic(), model.input.subject);
    if let Some(first) = model.first_unused() {
        let headline = match topic.partition_count() - first as usize {
            1 => format!("Partition {first} is not used yet"),
            number => format!("{number} partitions are not used yet"),
        };
        let known = count(first, "partition");
        let cause = format!("Producers still see {known}. Each finds out at its next metadata refresh.");
        return Some(Outcome::warning(headline).because(cause).because("Producers must refresh their metadata."));
    }
    let (name, outcome) = match model.producers.iter().find(|producer| producer.wait.is_some()) {
        Some(producer) => (producer.name, Outcome::warning("A producer still uses the old partition count")),
        None => {
            let mut consumers = model.consumers.iter();
            let leader = consumers.find(|it| it.wait.as_ref().is_some_and(|wait| wait.timer == Timer::Metadata))?;
            (leader.name, Outcome::warning("New partitions have no consumer yet"))
        }
    };
    let cause = format!("{} finds out that the topic has grown at its next metadata refresh.", subject.label(name));
    Some(outcome.or("A client has old metadata").because(cause).because("It waits for a metadata refresh."))
}

/// A consumer began behind records that it has never read, or has run into an error.
fn passed_over(model: &Model<'_>) -> Option<Outcome> {
    let mut incidents = model.consumers.iter().filter_map(|consumer| model.incidents.get(consumer.name));
    if let Some(incident) = incidents.find(|incident| incident.tone != Tone::Ink) {
        let (name, [error, brief]) = (model.input.subject.label(incident.consumer), incident.wordings);
        return Some(Outcome::warning(brief).because(format!("{name}: {error}.")).because(error));
    }
    let spans = || model.spans.iter().filter(|span| span.kind == Kind::BeforeStart);
    let reader = spans().next()?.reader?;
    let records = count(spans().filter(|span| span.reader == Some(reader)).map(Span::count).sum::<u64>(), "record");
    let outcome = Outcome::warning(format!("{} will not read {records}", model.reader_title(reader)));
    Some(outcome.or(format!("{records} left unread")).because("Reading started at a later offset."))
}

/// The start of a log has moved past the position of a consumer that is not polling.
fn deleted_unread<'a>(model: &Model<'a>, logs: &[Log<'a>]) -> Option<Outcome> {
    (0..model.readers.len()).find_map(|reader| {
        let missed = |log: &Log<'a>| {
            let (place, position) = model.owner(log, reader)?;
            log.start.checked_sub(position).filter(|_| model.consumers[place].now.is_some_and(|now| now.is_paused))
        };
        let number: u64 = logs.iter().filter_map(missed).sum();
        (number > 0).then(|| {
            Outcome::warning(format!("{} deleted unread", count(number, "record")))
                .because(format!("{} is behind the start of the log.", model.reader_title(reader)))
                .because("The log starts after its position.")
        })
    })
}

/// A consumer has reset its position past records that were deleted before it read them.
fn missed(model: &Model<'_>, logs: &[Log<'_>]) -> Option<Outcome> {
    model.run.past.iter().enumerate().rev().find_map(|(place, event)| {
        let EventKind::PositionReset { consumer, partition, position, error: Some(_), .. } = &event.kind else {
            return None;
        };
        // The audit judges groups.
        model.consumers.iter().find(|it| it.name == &**consumer && it.group.is_none())?;
        let start = logs.iter().find(|log| log.is(partition))?.start;
        let ends = model.run.past[..place].iter().filter_map(|earlier| match &earlier.kind {
            EventKind::RecordsRead { consumer: reader, partition: from, first_offset, records } => {
                (reader == consumer && from == partition).then(|| first_offset + records.len() as u64)
            }
            _ => None,
        });
        let number = start.min(*position).checked_sub(ends.max()?).filter(|number| *number > 0)?;
        let (name, records) = (model.input.subject.label(consumer), count(number, "record"));
        let outcome = Outcome::warning(format!("{name} missed {records}")).or(format!("{records} missed"));
        Some(outcome.because("The start of the log passed its position."))
    })
}

/// Records are stuck above the high watermark.
fn unreplicated(model: &Model<'_>, logs: &[Log<'_>]) -> Option<Outcome> {
    let is_stuck = |log: &&Log<'_>| {
        log.records
            .iter()
            .any(|it| it.offset >= log.high_watermark && it.appended.time.0 + WAITING_AFTER <= model.input.now.0)
    };
    let number: u64 = logs.iter().filter(is_stuck).map(|log| log.end.saturating_sub(log.high_watermark)).sum();
    let outcome = Outcome::warning(format!("{} cannot be read yet", count(number, "record")));
    (number > 0).then(|| {
        outcome.because("The leader is waiting for an in-sync follower.").because("The leader waits for a follower.")
    })
}

/// How many records of a log a reader has left waiting, and who should read them.
fn unread<'a>(model: &Model<'a>, log: &Log<'a>, reader: usize) -> (u64, Option<&'a ConsumerSnapshot>) {
    let (name, owner) = (model.readers[reader].name, model.owner(log, reader));
    let mut shares = model.run.snapshot.share_partitions.iter();
    let share = shares.find(|share| log.is(&share.partition) && &*share.group == name);
    let delivered = share.iter().flat_map(|it| &it.in_flight).filter(|it| it.state != RecordState::Available).count();
    let shared = share.and_then(|it| it.start_offset);
    let position = shared.or(owner.map(|(_, position)| position)).or_else(|| model.committed(name, log));
    let position = position.unwrap_or(0).max(log.start);
    let lag = log.high_watermark.saturating_sub(position + delivered as u64);
    let next = log.records.iter().find(|entry| entry.offset == position);
    let is_fresh = lag < 3 && next.is_some_and(|entry| model.input.now.0 < entry.appended.time.0 + WAITING_AFTER);
    (
        if is_fresh { 0 } else { lag },
        owner.and_then(|(place, _)| model.consumers[place].now).filter(|now| !model.is_gone(now)),
    )
}

/// Whether a reader will find new partitions at its next metadata refresh.
fn has_stale_metadata(model: &Model<'_>, reader: usize) -> bool {
    model.members(reader).filter_map(|now| super::waits::of_consumer(model, now)).any(|it| it.timer == Timer::Metadata)
}

/// While consumers work through their polls, the sum of what the slowest reader's cards call "behind".
fn behind<'a>(model: &Model<'a>, logs: &[Log<'a>]) -> Option<Outcome> {
    let polled = |reader: usize| model.members(reader).map(|now| unprocessed(model, now));
    let total = |reader: usize| {
        let own = logs.iter().filter(|log| model.readers_of(log).any(|other| other == reader));
        let lags = own.map(|log| match model.owner(log, reader) {
            Some((_, position)) => log.high_watermark.saturating_sub(position.max(log.start)),
            None => unread(model, log, reader).0,
        });
        lags.chain(polled(reader)).sum::<u64>()
    };
    let readers = (0..model.readers.len()).filter(|it| model.is_diagram && !model.members(*it).any(is_share));
    let reader = readers.max_by_key(|reader| total(*reader))?;
    let (total, busy) = (total(reader), polled(reader).filter(|number| *number > 0).count() as u64);
    // A consumer that has only the record in its hands is keeping up.
    if busy == 0 || total == busy {
        return None;
    }
    let headline = match model.readers.len() {
        1 => format!("{} are not processed yet", count(total, "record")),
        _ => format!("{} is {} behind", model.reader_title(reader), count(total, "record")),
    };
    let cause = format!("This includes {} already polled.", count(polled(reader).sum::<u64>(), "record"));
    Some(Outcome::warning(headline).or(format!("{total} behind")).because(cause))
}

/// The records that some reader has yet to read, and why the reader that is furthest behind waits.
fn backlog<'a>(model: &Model<'a>, logs: &[Log<'a>]) -> Option<Outcome> {
    let mut lags = vec![(0, 0, None); model.readers.len()];
    let mut waiting = 0;
    for log in logs {
        let mut longest = 0;
        for reader in model.readers_of(log).filter(|it| model.members(*it).any(|now| !ignores(now, log.topic))) {
            let ((lag, owner), (sum, most, slowest)) = (unread(model, log, reader), &mut lags[reader]);
            *sum += lag;
            longest = lag.max(longest);
            if lag > *most {
                (*most, *slowest) = (lag, owner);
            }
        }
        waiting += longest;
    }
    let started = model.consumers.iter().filter(|consumer| consumer.now.is_some()).map(|consumer| consumer.reader);
    let reader = started.max_by_key(|reader| lags[*reader].0).filter(|reader| lags[*reader].0 > 0)?;
    let ((lag, _, slowest), title) = (lags[reader], model.reader_title(reader));
    let group = model.run.snapshot.groups.iter().find(|group| &*group.group == model.readers[reader].name);
    let is_open = model.run.snapshot.transactions.iter().any(|transaction| !transaction.partitions.is_empty());
    let cause = match slowest.map(|now| (now, model.input.subject.label(&now.name))) {
        _ if group.is_some_and(|it| !matches!(it.state, GroupState::Stable | GroupState::Empty | GroupState::Dead)) => {
            format!("{title} is rebalancing.")
        }
        Some((now, name)) if now.is_paused || now.process != ClientProcess::Running => {
            format!("{name} is not polling.")
        }
        Some((now, name)) if !backlog::paused(now).is_empty() => {
            format!("{name} has paused {}.", backlog::paused_words(now))
        }
        Some((now, name)) if now.is_read_committed && is_open => format!("{name} waits for an open transaction."),
        Some((now, _)) if is_share(now) => "Any member can take the next one.".to_owned(),
        Some((_, name)) if model.members(reader).count() == 1 => format!("{name} has not caught up."),
        Some((_, name)) => format!("{name} has the most left to read."),
        None if model.members(reader).all(|now| now.is_paused && !actions::has_ended(now)) => {
            format!("{title} is not polling.")
        }
        None if has_stale_metadata(model, reader) => format!("{title} has not noticed a new partition."),
        None if model.members(reader).any(|now| now.process == ClientProcess::Running && !model.is_gone(now)) => {
            format!("{title} is waiting for an assignment.")
        }
        None => format!("{title} has no consumer for {}.", agree(lag, "it", "them")),
    };
    let records = count(waiting, "record");
    let outcome = Outcome::warning(format!("{records} {} waiting to be read", agree(waiting, "is", "are")));
    Some(outcome.or(format!("{records} unread")).because(cause))
}

/// A key whose recent records are in two partitions of a topic that has grown.
fn split_key(model: &Model<'_>, logs: &[Log<'_>]) -> Option<Outcome> {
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
    let outcome = Outcome::warning(format!("{key} has records in P{first} and P{second}")).or("A key is split");
    Some(outcome.because("The topic has grown, and old records stay where they are.").because("The topic has grown."))
}

/// A consumer has gone back in a log. Only its application knows whether that does harm.
fn read_again(model: &Model<'_>) -> Option<Outcome> {
    let spans = || model.spans.iter().filter(|span| span.kind == Kind::Replayed);
    let reader = spans().next_back()?.reader?;
    let records = count(spans().filter(|span| span.reader == Some(reader)).map(Span::count).sum::<u64>(), "record");
    let outcome = Outcome::neutral(format!("{} has read {records} again", model.reader_title(reader)));
    Some(outcome.or(format!("{records} read again")))
}

/// Nothing waits to be read. That is good news only while the consumers are polling.
fn caught_up(model: &Model<'_>, number: u64, is_read: bool) -> Outcome {
    let is_live = |now: &ConsumerSnapshot| now.process == ClientProcess::Running && !actions::has_ended(now);
    let started = || model.consumers.iter().filter_map(|consumer| Some((consumer.reader, consumer.now?)));
    let is_replaced = |reader: usize, now: &ConsumerSnapshot| model.is_gone(now) && model.members(reader).any(is_live);
    let needed = || started().filter(|(reader, now)| !is_replaced(*reader, now)).map(|(_, now)| now);
    let is_polled = is_read && needed().all(|now| is_live(now) && !now.is_paused && backlog::paused(now).is_empty());
    let who = if started().all(|(_, now)| is_live(now)) { "consumers" } else { "the remaining consumers" };
    let stored = format!("{} stored", count(number, "record"));
    let outcome = read_again(model).unwrap_or_else(|| match number {
        0 => Outcome::neutral("No records are stored"),
        _ if is_polled => Outcome::good(format!("{stored}, and {who} are keeping up")).or(stored),
        _ => Outcome::neutral(stored),
    });
    outcome.relying_on(model.input.subject, needed().map(|now| &*now.name))
}

fn healthy(model: &Model<'_>, logs: &[Log<'_>]) -> Outcome {
    if logs.is_empty() {
        return Outcome::warning("The topic does not exist");
    }
    let number: u64 = logs.iter().map(|log| log.record_count.min(log.end.saturating_sub(log.start))).sum();
    let is_read = logs.iter().any(|log| model.readers_of(log).any(|reader| model.owner(log, reader).is_some()));
    let outcome = caught_up(model, number, is_read);
    let degraded = logs.iter().filter_map(|log| log.state).filter(|state| state.isr.len() < state.replicas.len());
    match degraded.count() {
        0 if model.input.subject.is_playground && is_read => outcome
            .because("Try crashing a consumer, killing a broker or adding a partition.")
            .because("Try crashing a consumer."),
        0 => outcome,
        number => {
            let cause =
                format!("{} {} a replica out of sync.", count(number, "partition"), agree(number, "has", "have"));
            Outcome { severity: viewkit::Severity::Warning, ..outcome.because(cause) }
        }
    }
}
