//! Chooses the transaction view's headline. It reports incomplete or duplicate writes if there are any. Otherwise, it
//! describes the latest transaction.
//!
//! The headline is the sentence above the picture.

use audit::UnevenWrite;
use engine::snapshot::{ClientProcess, ProducerCondition, ProducerSnapshot, TransactionSnapshot};
use engine::transaction::{ClientState, MarkerKind, TransactionEvent, TransactionState};
use engine::{Event, EventKind, NodeId};
use messages::tr;
use picture::ItemId;
use viewkit::{Claim as _, Find, Outcome, as_sentence, switches};

use super::claim::{Claim, Gap, Halt};
use super::explained::explained;
use super::model::Model;
use super::participants::id_of;
use super::partition::{Partition, fate};
use super::state_log::{is_decision, marker_of};

/// The maximum length of a key that is shown in a headline.
const KEY_MAX: usize = 16;

pub fn outcome(model: &Model<'_>) -> Outcome {
    if let Some(claim) = received_twice(model) {
        return explained(model, &claim, None);
    }
    let steady = model.rates.as_ref().filter(|rates| rates.is_steady);
    let outcome = steady.map_or_else(|| of_the_data(model), |rates| explained(model, &rates.claim(), None));

    // Right after the user switches transactions on or off, explain that the actions were replayed.
    let detail = match switches::just_switched(model.input, "transactions").as_deref() {
        Some("off") => [
            tr!("The same actions were replayed without transactions, so nothing can be aborted."),
            tr!("Replayed without transactions."),
        ],
        Some(_) => [
            tr!(
                "The same actions were replayed with transactions, which hide uncommitted records from read_committed."
            ),
            tr!("Replayed with transactions."),
        ],
        None => return outcome,
    };
    Outcome { detail: detail.map(str::to_owned).into(), ..outcome }.pinned()
}

/// Returns a headline if all consumers use `read_uncommitted` and received both an aborted record and its retry.
/// Returns `None` if the log has incomplete or duplicate writes, because those are more important.
fn received_twice<'a>(model: &'a Model<'_>) -> Option<Claim<'a>> {
    let [consumers] = &model.consumer_sets[..] else { return None };
    let repeat = consumers.receipts.iter().rfind(|receipt| consumers.repeats_aborted(receipt))?;
    let key = repeat.record.record.key_text.as_deref()?;
    let topic = &model.partitions[repeat.lane].at.topic;
    let consumer = if let [name] = consumers.names[..] { Some(model.input.subject.label(name)) } else { None };
    model.uneven.latest_harm().is_none().then_some(Claim::ReceivedTwice { consumer, key, topic })
}

fn of_the_data(model: &Model<'_>) -> Outcome {
    // Describe the transaction that the user is working with, or else the oldest open one, or else the latest.
    let is_open = |known: &&TransactionSnapshot| known.state == TransactionState::Ongoing;
    let oldest = model.log.transactions.iter().copied().filter(is_open).min_by_key(|known| known.started);
    let known = followed(model).or(oldest).or(model.log.latest());
    let claim = match known {
        _ if model.participants.ids.is_empty() => without_transactions(model),
        Some(known) => fenced(model, known).unwrap_or_else(|| latest_transaction(model, known)),
        None => idle(model),
    };

    // An unfinished write replaces a headline that reports no problem.
    let claim = match model.uneven.unfinished() {
        Some(write) if claim.words().severity.is_fine() => uneven(model, write),
        _ => claim,
    };
    let mut present = explained(model, &claim, known);

    // An explanation could reveal the answer while the learner is making a prediction.
    if !model.input.shows_future {
        present.detail.clear();
    }

    // Keep an incomplete or duplicate write in the headline, and describe the latest transaction below it.
    let Some(write) = model.uneven.latest_harm() else { return present };
    let mut harm = explained(model, &uneven(model, write), None);
    let has_news = !model.participants.ids.is_empty() || model.uneven.unfinished().is_some();
    if has_news && claim.key() != Some(&write.key) {
        harm.mentions.extend(present.claim);
        harm.detail = present.headline.iter().map(|headline| as_sentence(headline)).collect();
    }
    harm
}

/// Returns the transaction of the most recently used producer, unless an open transaction is blocking records.
fn followed<'a>(model: &Model<'a>) -> Option<&'a TransactionSnapshot> {
    // Where the page limits the controls, the author has chosen the actions, and they are all part of one story.
    if model.input.subject.adjustable.is_some() {
        return None;
    }
    let place = |item: &ItemId| if let ItemId::Producer(name) = item { model.participants.place(name) } else { None };
    let id = id_of(model.participants.producers[model.input.run().touched.iter().find_map(place)?])?;
    let known = model.log.transactions.iter().copied().find(|known| &*known.transactional_id == id)?;
    let is_blocked = model.consumer_sets.iter().any(|consumers| consumers.held() > 0);
    (known.state != TransactionState::Empty && !is_blocked).then_some(known)
}

fn uneven<'a>(model: &Model<'_>, write: &'a UnevenWrite) -> Claim<'a> {
    let key = &*write.key;
    let is_committed = model.has_transactions();
    if let Some((topic, copies)) = write.copies.iter().find(|(_, copies)| *copies > 1) {
        return Claim::WrittenTwice { key, topic, copies: u64::from(*copies), is_committed };
    }
    let topic = |is_there: bool| write.copies.iter().find(|it| (it.1 > 0) == is_there).map_or("", |it| &*it.0);
    let is_restarted = model.has_buttons && model.input.run().snapshot.producers.iter().all(|it| it.sent_count == 0);
    let cause = match (is_committed, write.is_abandoned) {
        (true, true) => Gap::CommittedAlone,
        (true, false) => Gap::CommittedEarly,
        (false, true) if is_restarted => Gap::Restarted,
        (false, true) => Gap::Abandoned,
        (false, false) => Gap::NotSentYet,
    };
    Claim::HalfWritten { key, present: topic(true), missing: topic(false), cause }
}

fn without_transactions<'a>(model: &'a Model<'_>) -> Claim<'a> {
    let has_records = model.partitions.iter().any(|partition| partition.end_offset() > partition.first_offset);
    let unfinished = model.uneven.unfinished().map(|write| uneven(model, write));
    let news = unfinished.or_else(|| model.partitions.iter().find_map(|partition| doubled(model, partition)));
    news.unwrap_or(Claim::NoTransactions { has_records })
}

/// Whether the producer `new` started while the producer `old` was frozen.
fn has_replaced(model: &Model<'_>, new: &str, old: &str) -> bool {
    let is_start =
        |event: &Event| matches!(&event.kind, EventKind::ProducerStarted { producer, .. } if &**producer == new);
    let is_old = |client: &NodeId| matches!(client, NodeId::Producer { name } if &**name == old);
    let mut earlier = model.input.run().past.iter().rev().skip_while(|event| !is_start(event));
    let was_frozen = earlier.find_map(|event| match &event.kind {
        EventKind::Transaction(TransactionEvent::ClientFrozen { client }) if is_old(client) => Some(true),
        EventKind::Transaction(TransactionEvent::ClientThawed { client }) if is_old(client) => Some(false),
        _ => None,
    });
    was_frozen.unwrap_or(false)
}

/// Returns a headline if a producer and its replacement alternately write identical records. The `audit` crate does not
/// count these as duplicates, because workloads repeat records by design.
fn doubled<'a>(model: &'a Model<'_>, partition: &Partition<'a>) -> Option<Claim<'a>> {
    let mut records = partition.log().iter().rev().map(|entry| &entry.record);
    let last = records.next().filter(|last| last.key.is_some() && last.value.is_some())?;
    let mut equal = records.filter(|it| it.key == last.key && it.value == last.value);
    let other = equal.next().filter(|it| it.producer != last.producer)?;
    let [old, new] = if other.id.producer < last.id.producer { [other, last] } else { [last, other] };
    (equal.any(|it| it.producer == last.producer) && has_replaced(model, &new.producer, &old.producer))
        .then(|| Claim::SameRecords { old: model.title(&old.producer), new: model.title(&new.producer) })
}

fn idle<'a>(model: &Model<'a>) -> Claim<'a> {
    let exception = model.calls.iter().find_map(|lines| lines.last()?.exception());

    // A second `beginTransaction` throws too, but leaves the first one in force.
    let mut producers = model.participants.producers.iter().filter_map(|one| model.producer(&one.name));
    let has_begun = producers.any(|producer| producer.client_state == Some(ClientState::InTransaction));
    match exception {
        Some(exception) if !has_begun => Claim::NotBegun { exception },
        _ => Claim::Idle,
    }
}

/// Returns the headline that says a producer is fenced. It is shown after a new producer takes over, until the next
/// transaction begins. It is shown again after each call by the old producer.
fn fenced<'a>(model: &'a Model<'_>, known: &TransactionSnapshot) -> Option<Claim<'a>> {
    let all = model.participants.producers.iter().zip(&model.is_superseded);
    let superseded = all.filter(|(_, is_superseded)| **is_superseded);
    let zombies = superseded.filter_map(|(one, _)| model.producer(&one.name));
    let zombies: Vec<_> = zombies.filter(|one| one.process != ClientProcess::Crashed).collect();
    let latest = model.log.written().next_back()?.moment;
    let since = model.past.iter().find(|event| event.moment > latest).map_or(u64::MAX, |event| event.index);
    let has_tried = |one: &&&ProducerSnapshot| {
        let mut lines = model.participants.place(&one.name).into_iter().flat_map(|place| &model.calls[place]);
        lines.any(|line| line.event >= since && line.exception().is_some())
    };
    let is_news = known.state == TransactionState::Empty;
    if zombies.len() > 1 && (is_news || is_crowded(model)) {
        return Some(Claim::ManyFenced { fenced: zombies.len(), producers: model.started() });
    }
    let just_fenced = if is_news { zombies.last() } else { None };
    let zombie = zombies.iter().find(has_tried).or(just_fenced)?;
    Some(Claim::Fenced { producer: model.title(&zombie.name) })
}

/// Whether there are too many producers to speak of each. Unlike their tiles, this does not depend on the stage.
fn is_crowded(model: &Model<'_>) -> bool {
    model.participants.producers.len() > super::fleet::CARDS_MAX || model.is_fleet()
}

/// Returns the headline for the latest transaction of one transactional ID.
fn latest_transaction<'a>(model: &'a Model<'a>, known: &'a TransactionSnapshot) -> Claim<'a> {
    // Find the topic and key of each record that the transaction wrote.
    let started = known.log.iter().rev().find_map(|entry| entry.started).unwrap_or_default();
    let keys = |partition: &'a Partition<'a>| {
        let records = partition.log().iter().filter(move |record| {
            let is_own = record.origin.is_some_and(|origin| origin.producer_id == known.producer_id);
            is_own && fate(record).is_some() && record.appended.time >= started && record.record.internal.is_none()
        });
        records.map(|record| (&partition.at.topic, record.record.key_text.as_deref()))
    };
    let mut keys = model.partitions.iter().flat_map(keys);

    // A key names the transaction if it is short and its record is the only one in the first topic.
    let first = keys.next();
    let only = first.filter(|first| keys.all(|other| other.0 != first.0)).and_then(|(_, key)| key);
    let key = only.filter(|key| (1..=KEY_MAX).contains(&key.len()));

    // The events since the start show whether an abort came from a timeout, a new producer or the producer itself.
    let explain_abort = |event: &&Event| match &event.kind {
        _ if event.moment.time <= started => None,
        EventKind::Transaction(TransactionEvent::TransactionTimedOut { transactional_id, limit, .. }) => {
            (*transactional_id == known.transactional_id).then_some(Claim::TimedOut { key, limit_micros: limit.0 })
        }
        EventKind::Transaction(TransactionEvent::ClientStateChanged { producer, state, .. }) => {
            let is_own = id_of(model.producer(producer)?) == Some(&known.transactional_id);
            is_own.then_some(Claim::Aborted { key, is_taken_over: *state == ClientState::Initializing })
        }
        _ => None,
    };

    // Unless the transaction is still open, the latest decision in the log determines the headline.
    match known.log.iter().rev().find_map(|entry| marker_of(entry.state?)) {
        _ if known.state == TransactionState::Ongoing => open(model, &known.transactional_id, key, first.is_some()),
        Some(kind) if is_decision(known.state) => Claim::Decided { key, commits: kind == MarkerKind::Commit },
        Some(MarkerKind::Commit) => Claim::Committed { key },
        Some(_) => model.history.iter().find_map(explain_abort).unwrap_or(Claim::Aborted { key, is_taken_over: false }),
        None => idle(model),
    }
}

/// Whether the user can commit, abort and crash. A lesson's step may keep only some of these buttons.
fn offers_every_ending(model: &Model<'_>) -> bool {
    let kept = model.input.subject.options.buttons.as_ref();
    let is_kept = |verb: &str| kept.is_none_or(|kept| kept.iter().any(|button| button == verb));
    model.has_buttons && ["commit", "abort", "crash"].into_iter().all(is_kept)
}

fn open<'a>(model: &Model<'_>, id: &str, key: Option<&'a str>, has_records: bool) -> Claim<'a> {
    let producers = model.participants.producers.iter().filter_map(|one| model.producer(&one.name));
    let owner = producers.filter(|one| id_of(one) == Some(id)).max_by_key(|one| one.producer_epoch);
    let halt = owner.and_then(|owner| match model.input.run().snapshot.producer(&owner.name)?.condition() {
        ProducerCondition::Crashed => Some(Halt::Crashed),
        ProducerCondition::Frozen => Some(Halt::Frozen),
        ProducerCondition::Closed => Some(Halt::Closed),
        _ => owner.producer_epoch.is_none().then_some(Halt::Restarting),
    });
    let holds_back = model.consumer_sets.iter().any(|consumers| consumers.held() > 0);
    let is_manual = owner.is_some_and(|owner| engine::pipeline::consumer_of(owner).is_none());
    let awaits_user = is_manual && model.layers.starts_basic && offers_every_ending(model) && !is_crowded(model);
    halt.map_or(Claim::Open { key, has_records, holds_back, awaits_user }, |cause| Claim::Stuck { key, cause })
}
