//! The outcome line: what has become of the latest transaction, unless records were written partly or twice.

use audit::UnevenWrite;
use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState, TransactionSnapshot};
use engine::transaction::{ClientState, MarkerKind, TransactionEvent, TransactionState};
use engine::{Event, EventKind, NodeId, Time};
use viewkit::{Outcome, Severity, switches};

use super::chips::{capitalized, marker_word};
use super::model::Model;
use super::participants::id_of;
use super::partition::{Partition, fate};
use super::rates::Rates;
use super::state_log::{is_decision, marker_of};
use crate::noun::noun;

/// A longer key does not fit in a headline.
const KEY_MAX: usize = 16;

pub fn outcome(model: &Model<'_>) -> Outcome {
    if let Some(outcome) = received_twice(model) {
        return outcome;
    }
    let steady = model.rates.as_ref().filter(|rates| rates.is_steady);
    let outcome = steady.map_or_else(|| of_the_data(model), Rates::outcome);
    let detail = match switches::just_switched(model.input, "transactions").as_deref() {
        Some("off") => [
            "The same actions, replayed without transactions: nothing can be aborted.",
            "Replayed: nothing can be aborted now.",
        ],
        Some(_) => [
            "The same actions, replayed with transactions: read_committed gets only what is committed.",
            "Replayed with transactions.",
        ],
        None => return outcome,
    };
    Outcome { detail: detail.map(str::to_owned).into(), ..outcome }
}

/// Transactions protect nobody if every consumer also reads aborted records. Harm in the log itself comes first.
fn received_twice(model: &Model<'_>) -> Option<Outcome> {
    let [consumers] = &model.consumer_sets[..] else { return None };
    let repeat = consumers.receipts.iter().rfind(|receipt| consumers.repeats_aborted(receipt))?;
    let (key, what) = (repeat.record.record.key_text.as_deref()?, noun(&model.partitions[repeat.lane].at.topic));
    let who = if let [name] = consumers.names[..] { model.input.subject.label(name) } else { "Consumers" };
    let outcome = Outcome::bad(format!("{who} received the {what} of {key} twice"))
        .or("A record was received twice")
        .because("The first attempt was aborted, but read_uncommitted delivers it too.")
        .because("read_uncommitted gets aborted records.");
    model.uneven.latest_harm().is_none().then_some(outcome)
}

fn of_the_data(model: &Model<'_>) -> Outcome {
    let is_open = |known: &&TransactionSnapshot| known.state == TransactionState::Ongoing;
    let oldest = model.log.transactions.iter().copied().filter(is_open).min_by_key(|known| known.started);
    let mut present = match followed(model).or(oldest).or(model.log.latest()) {
        _ if model.participants.ids.is_empty() => without_transactions(model),
        Some(known) => fenced(model, known).unwrap_or_else(|| Transaction::new(model, known).outcome()),
        None => idle(model),
    };
    if let Some(write) = model.uneven.unfinished().filter(|_| present.severity.is_fine()) {
        present = Outcome { severity: Severity::Warning, ..uneven(model, write) };
    }
    // An explanation could answer an open prediction.
    if !model.input.shows_future {
        present.detail.clear();
    }
    let Some(write) = model.uneven.latest_harm() else { return present };
    let mut harm = uneven(model, write);
    // The harm stays in the headline while later transactions come and go.
    let has_news = !model.participants.ids.is_empty() || model.uneven.unfinished().is_some();
    if has_news && !present.headline[0].starts_with(&subject(&write.key)) {
        harm.detail = present.headline.iter().map(|headline| format!("{headline}.")).collect();
    }
    harm
}

/// The transaction of the producer that the user acted on last, unless an open one holds back records.
fn followed<'a>(model: &Model<'a>) -> Option<&'a TransactionSnapshot> {
    let id = id_of(model.participants.producers[model.followed_producer()?])?;
    let known = model.log.transactions.iter().copied().find(|known| &*known.transactional_id == id)?;
    let is_blocked = model.consumer_sets.iter().any(|consumers| consumers.held() > 0);
    (known.state != TransactionState::Empty && !is_blocked).then_some(known)
}

/// A key at the start of a sentence. Only a phrase, such as "trip 3", is capitalized.
fn subject(key: &str) -> String {
    if key.contains(' ') { capitalized(key) } else { key.to_owned() }
}

fn half_written(write: &UnevenWrite) -> [String; 2] {
    let [present, missing] = [true, false].map(|is_there| {
        write
            .copies
            .iter()
            .find(|(_, copies)| (*copies > 0) == is_there)
            .map_or(String::new(), |(topic, _)| noun(topic))
    });
    let (key, article) = (subject(&write.key), if present.starts_with(['a', 'e', 'i', 'o']) { "an" } else { "a" });
    [format!("{key} has {article} {present} but no {missing}"), format!("{key} has no {missing}")]
}

fn uneven(model: &Model<'_>, write: &UnevenWrite) -> Outcome {
    let repeated = write.copies.iter().find(|(_, copies)| *copies > 1);
    let [long, short] = repeated.map_or_else(
        || half_written(write),
        |(topic, copies)| {
            let times = if *copies == 2 { "twice".to_owned() } else { format!("{copies} times") };
            let long = format!("The {} of {} was written {times}", noun(topic), write.key);
            [long, format!("{} written {times}", subject(&write.key))]
        },
    );
    let is_restarted = model.input.subject.may_adjust("commands")
        && model.input.run().snapshot.producers.iter().all(|producer| producer.sent_count == 0);
    let [cause, brief] = match (repeated.is_some(), model.participants.ids.is_empty()) {
        (true, true) => [
            "The new process started over, and nothing takes back the first attempt.",
            "Nothing takes back the first attempt.",
        ],
        (true, false) => [
            "Both attempts were committed. Kafka cannot tell that they are the same work.",
            "Both attempts were committed.",
        ],
        (false, true) if is_restarted => [
            "The new process starts this work over. Send its first record again.",
            "It starts over: send the first record again.",
        ],
        (false, true) => [
            "Without a transaction, each record is final on its own, even if the rest never follows.",
            "Without a transaction, each record is final.",
        ],
        (false, false) => {
            ["The transaction was committed with only one of the two records.", "Only one of the two was committed."]
        }
    };
    Outcome::bad(long).or(short).because(cause).because(brief)
}

fn without_transactions(model: &Model<'_>) -> Outcome {
    if let Some([long, short]) = model.uneven.unfinished().map(half_written) {
        return Outcome::warning(long + " yet").or(short + " yet").because("A crash now would leave it half written.");
    }
    if let Some(outcome) = model.partitions.iter().find_map(|partition| doubled(model, partition)) {
        return outcome;
    }
    let outcome = match model.partitions.iter().any(|partition| partition.end_offset() > partition.first_offset) {
        true => Outcome::neutral("Each record is written on its own").or("Records are written singly"),
        false => Outcome::neutral("Nothing is written yet"),
    };
    outcome
        .because("Without a transaction, consumers get each record at once.")
        .because("Consumers get each record at once.")
}

/// Whether a producer started while another one was frozen.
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

/// A producer and its replacement take turns writing equal records. Workloads repeat by design, so equal records alone
/// prove nothing, and the audit finds no duplicates.
fn doubled(model: &Model<'_>, partition: &Partition<'_>) -> Option<Outcome> {
    let mut records = partition.log().iter().rev().map(|entry| &entry.record);
    let last = records.next().filter(|last| last.key.is_some() && last.value.is_some())?;
    let mut equal = records.filter(|it| it.key == last.key && it.value == last.value);
    let other = equal.next().filter(|it| it.producer != last.producer)?;
    let [old, new] = if other.id.producer < last.id.producer { [other, last] } else { [last, other] };
    (equal.any(|it| it.producer == last.producer) && has_replaced(model, &new.producer, &old.producer)).then(|| {
        let names = [old, new].map(|it| model.title(&it.producer));
        Outcome::warning(format!("{} write the same records", units::list(names)))
            .or("Two producers, same records")
            .because("Without a transactional ID, neither is fenced.")
    })
}

fn idle(model: &Model<'_>) -> Outcome {
    match model.calls.iter().find_map(|lines| lines.last()?.exception()) {
        Some(exception) => Outcome::warning("No transaction has begun").because(format!("A call threw {exception}.")),
        None => Outcome::neutral("No transaction is open").because("One opens with the first record that is sent."),
    }
}

/// Fencing is the news from a takeover until the next transaction, and again whenever the old producer tries something.
fn fenced(model: &Model<'_>, known: &TransactionSnapshot) -> Option<Outcome> {
    let all = model.participants.producers.iter().zip(&model.is_superseded);
    let zombies = all.filter_map(|(one, is_superseded)| model.producer(&one.name).filter(|_| *is_superseded));
    let zombies: Vec<_> = zombies.filter(|one| one.process != ClientProcess::Crashed).collect();
    let latest = model.log.written().next_back()?.moment;
    let since = model.past.iter().find(|event| event.moment > latest).map_or(u64::MAX, |event| event.index);
    let has_tried = |one: &&&ProducerSnapshot| {
        let mut lines = model.participants.place(&one.name).into_iter().flat_map(|place| &model.calls[place]);
        lines.any(|line| line.event >= since && line.exception().is_some())
    };
    let is_news = known.state == TransactionState::Empty;
    if zombies.len() > 1 && (is_news || model.is_fleet()) {
        let share = format!("{} of {}", zombies.len(), model.started());
        let outcome = Outcome::bad(format!("{share} producers are fenced")).or(format!("{share} are fenced"));
        return Some(outcome.because("Only the newest producer of an ID can write."));
    }
    let zombie = zombies.iter().find(has_tried).or(zombies.last().filter(|_| is_news))?;
    let outcome = Outcome::neutral(format!("{} is fenced", model.title(&zombie.name)))
        .because("A newer producer has its transactional ID, so it can no longer commit anything.");
    Some(outcome.because("A newer producer has its transactional ID."))
}

/// The latest transaction of one id.
struct Transaction<'a> {
    model: &'a Model<'a>,
    known: &'a TransactionSnapshot,
    started: Time,
    /// What the headline calls it: its key, if it has only one.
    name: String,
    has_records: bool,
}

impl<'a> Transaction<'a> {
    fn new(model: &'a Model<'a>, known: &'a TransactionSnapshot) -> Transaction<'a> {
        let started = known.log.iter().rev().find_map(|entry| entry.started).unwrap_or_default();
        let keys = |partition: &'a Partition<'a>| {
            let records = partition.log().iter().filter(move |record| {
                let is_own = record.origin.is_some_and(|origin| origin.producer_id == known.producer_id);
                is_own && fate(record).is_some() && record.appended.time >= started && record.record.internal.is_none()
            });
            records.map(|record| (&partition.at.topic, record.record.key_text.as_deref()))
        };
        let mut keys = model.partitions.iter().flat_map(keys);
        let first = keys.next();
        let only = first.filter(|first| keys.all(|other| other.0 != first.0)).and_then(|(_, key)| key);
        let name = only.filter(|key| (1..=KEY_MAX).contains(&key.len()));
        let name = name.map_or_else(|| "The transaction".to_owned(), subject);
        Transaction { model, known, started, name, has_records: first.is_some() }
    }

    fn outcome(&self) -> Outcome {
        let (name, state) = (&self.name, self.known.state);
        let ending = self.known.log.iter().rev().find_map(|entry| marker_of(entry.state?));
        match ending {
            _ if state == TransactionState::Ongoing => self.open(),
            Some(kind) if is_decision(state) => {
                let verb = if kind == MarkerKind::Commit { "committing" } else { "aborting" };
                Outcome::warning(format!("{name} is {verb}"))
                    .because(format!(
                        "The coordinator has decided, and each partition gets its {} marker.",
                        marker_word(kind)
                    ))
                    .because("Each partition gets a marker.")
            }
            Some(MarkerKind::Commit) => Outcome::good(format!("{name} is committed"))
                .or("Committed")
                .because("The COMMIT markers release its records to read_committed consumers.")
                .because("read_committed can now read it."),
            Some(MarkerKind::Abort) => self.aborted(),
            None => idle(self.model),
        }
    }

    fn has_id(&self, producer: &ProducerSnapshot) -> bool {
        id_of(producer) == Some(&self.known.transactional_id)
    }

    fn open(&self) -> Outcome {
        let (model, name) = (self.model, &self.name);
        let producers = model.participants.producers.iter().filter_map(|one| model.producer(&one.name));
        let owner = producers.filter(|one| self.has_id(one)).max_by_key(|one| one.producer_epoch);
        let fault = owner.and_then(|owner| match owner.process {
            ClientProcess::Crashed => Some("crashed"),
            ClientProcess::Frozen => Some("is frozen"),
            ClientProcess::Running if owner.producer_epoch.is_none() => Some("is restarting"),
            ClientProcess::Running => (owner.state == ProducerState::Closed).then_some("has closed"),
        });
        if let Some(fault) = fault {
            let place = if name.ends_with("transaction") { "" } else { " in an open transaction" };
            return Outcome::warning(format!("{name} is stuck{place}"))
                .or(format!("{name} is stuck"))
                .because(format!(
                    "Its producer {fault}. read_committed waits until a restart or the timeout aborts it."
                ))
                .because(format!("Its producer {fault}, so read_committed waits."));
        }
        let state = if self.has_records { "written but not committed" } else { "open" };
        let outcome = Outcome::warning(format!("{name} is {state}")).or(format!("{name} is open"));
        if model.consumer_sets.iter().any(|consumers| consumers.held() > 0) {
            let outcome = outcome.because("Until it ends, read_committed also waits for the records behind it.");
            return outcome.because("It also holds back the records behind it.");
        }
        let is_manual = owner.is_some_and(|owner| engine::pipeline::consumer_of(owner).is_none());
        if is_manual && model.is_flow() && model.input.subject.may_adjust("commands") {
            let outcome = outcome.because("Commit, abort or crash, and watch what each consumer receives.");
            return outcome.because("Commit, abort or crash, and see who gets it.");
        }
        outcome.because("read_committed waits for it to end.")
    }

    fn aborted(&self) -> Outcome {
        let (model, name) = (self.model, &self.name);
        let aborted = || Outcome::neutral(format!("{name} was aborted")).or("Aborted");
        let mut since = model.history.iter().filter(|event| event.moment.time > self.started);
        let explained = since.find_map(|event| match &event.kind {
            EventKind::Transaction(TransactionEvent::TransactionTimedOut { transactional_id, limit, .. })
                if *transactional_id == self.known.transactional_id =>
            {
                let cause = format!("Nobody committed it within {}", units::short_duration(limit.0));
                let outcome =
                    Outcome::warning(format!("{name} timed out and was aborted")).or(format!("{name} timed out"));
                Some(outcome.because(format!("{cause}. read_committed skips it and moves on.")).because(cause + "."))
            }
            EventKind::Transaction(TransactionEvent::ClientStateChanged { producer, state, .. })
                if model.producer(producer).is_some_and(|one| self.has_id(one)) =>
            {
                match state {
                    ClientState::Initializing => Some(
                        aborted()
                            .because("A new process took over, so the coordinator aborted what the old one left open.")
                            .because("A new process took over, and can retry it."),
                    ),
                    _ => Some(aborted()),
                }
            }
            _ => None,
        });
        explained
            .unwrap_or_else(aborted)
            .because("It stays in the log. read_committed skips it, but read_uncommitted does not.")
            .because("Only read_committed skips it.")
    }
}
