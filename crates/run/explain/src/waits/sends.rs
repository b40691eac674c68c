//! Explains the errors that producers have reported to their applications.

use std::rc::Rc;

use analysis::Find;
use analysis::buffer::is_expiry;
use analysis::transactions::REJECTIONS;
use engine::event::{Name, Record};
use engine::snapshot::{Owner, ProducerCondition, ProducerSnapshot, TimerKind};
use engine::transaction::{Call, ClientState, TransactionEvent};
use engine::{Event, EventKind, KafkaError};
use messages::{tr, trn};

use super::producers::add_obstacle;
use crate::events::transactions::steps;
use crate::explanation::{Color, Explanation, RunEntity};
use crate::kind::{Kind, Source};
use crate::run::{HARM_FRESH, RunFacts, error_name, error_sentence};

pub(super) fn add(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    for producer in &run.snapshot.producers {
        let subject = RunEntity::producer(&producer.name);
        let is_fenced = found.iter().any(|own| own.kind == Kind::Fenced && own.waiters.contains(&subject));
        if is_fenced || producer.condition() == ProducerCondition::Crashed {
            continue;
        }
        let explanation = if are_all_retried(run, &producer.name) {
            queue_full(run, producer, found)
        } else {
            sends_failed(run, producer, found).or_else(|| call_failed(run, producer, found))
        };
        found.extend(explanation);
    }
}

/// The error in an event of this producer.
fn error_of<'a>(event: &'a Event, name: &str) -> Option<(Call, &'a KafkaError)> {
    match &event.kind {
        EventKind::SendFailed { producer, error, .. } if **producer == *name => Some((Call::Send, error)),
        EventKind::Transaction(TransactionEvent::CallReturned { producer, call, error: Some(error), .. })
            if **producer == *name =>
        {
            Some((*call, error))
        }
        _ => None,
    }
}

fn sends_failed(run: &RunFacts<'_>, state: &ProducerSnapshot, found: &[Explanation]) -> Option<Explanation> {
    let sends = Some(state.failed_count).filter(|count| *count > 0)?;
    let (event, error) = run.events().find_map(|event| match error_of(event, &state.name)? {
        (Call::Send, error) => Some((event, error)),
        _ => None,
    })?;
    let producer = run.label(&state.name);
    let headline = trn!(sends, "{sends} send of {producer} failed", "{sends} sends of {producer} failed");
    let mut explanation = Explanation::new(Kind::SendsFailed, Color::Red, "");
    explanation.headline = vec![tr!("{label}: {value}", label = headline, value = error_name(error)), headline];
    explanation.or(&trn!(sends, "{sends} send failed", "{sends} sends failed")).counting(sends);
    add_error(run, state, event, error, found, &mut explanation);
    if run.audit.failed_sends().iter().any(|failed| failed.producer == state.name && failed.last_error_count < sends) {
        // The error and its cause are only those of the latest failures.
        explanation.headline.remove(0);
        explanation.detail.iter_mut().for_each(|cause| *cause = tr!("Most recently: {cause}"));
    }
    // The records are gone for good, but whatever is stuck now matters more.
    if event.moment.time + HARM_FRESH < run.now {
        explanation.source = Source::Fact;
    }
    Some(explanation)
}

/// Explains refusals that only slow the application down, for as long as they go on.
fn queue_full(run: &RunFacts<'_>, state: &ProducerSnapshot, found: &[Explanation]) -> Option<Explanation> {
    let (event, (_, error)) = run.recent().find_map(|event| Some((event, error_of(event, &state.name)?)))?;
    let headline = tr!("{producer} is retrying records that its full queue refused", producer = run.label(&state.name));
    let mut explanation = Explanation::new(Kind::SendsFailed, Color::Amber, headline);
    explanation.or(tr!("The queue is full")).counting(state.failed_count);
    add_error(run, state, event, error, found, &mut explanation);
    Some(explanation)
}

/// Whether all that has failed are records which a full queue refused, and which the application sends again.
fn are_all_retried(run: &RunFacts<'_>, name: &str) -> bool {
    let retries = run.snapshot.producer(name).is_some_and(|producer| producer.retries_when_full);
    retries && run.audit.failed_sends().iter().any(|it| *it.producer == *name && it.count == it.queue_full_count)
}

/// Explains a call other than `send` that has just thrown, or that has left the producer in an error state.
fn call_failed(run: &RunFacts<'_>, state: &ProducerSnapshot, found: &[Explanation]) -> Option<Explanation> {
    let is_in_error = matches!(state.client_state, Some(ClientState::AbortableError | ClientState::FatalError));
    let (event, (call, error)) = run.events().find_map(|event| Some((event, error_of(event, &state.name)?)))?;
    if !is_in_error && event.moment.time + HARM_FRESH < run.now {
        return None;
    }
    let headline = tr!("{call}() of {producer} failed", call = call.method(), producer = run.label(&state.name));
    let mut explanation = Explanation::new(
        Kind::ProducerError,
        Color::Amber,
        tr!("{label}: {value}", label = headline, value = error_name(error)),
    );
    explanation.or(&headline).or(tr!("A call failed"));
    if state.transactional_id.is_some() {
        explanation.aspects = crate::Aspects::TRANSACTIONS.and(crate::Aspects::PRODUCERS);
    }
    add_error(run, state, event, error, found, &mut explanation);
    Some(explanation)
}

/// Says what an error means, and which config decides it.
fn add_error(
    run: &RunFacts<'_>,
    state: &ProducerSnapshot,
    event: &Event,
    error: &KafkaError,
    found: &[Explanation],
    explanation: &mut Explanation,
) {
    let subject = RunEntity::producer(&state.name);
    let owner = || Some(subject.clone());
    let name = error_name(error);
    let refresh = run.snapshot.timer(TimerKind::Metadata, &Owner::Producer(state.name.clone()));
    let records: &[Rc<Record>] = if let EventKind::SendFailed { records, .. } = &event.kind { records } else { &[] };
    explanation.about(subject.clone()).error = Some(name.to_owned());

    // Only what had happened by then can be the cause. A producer in an error state refuses every later call.
    let then = &run.before(event);
    let root = state.client_error.as_ref().filter(|_| name == "_FATAL").unwrap_or(root_cause(error));
    let timeout = transaction_timeout(then, state).filter(|_| is_about_epoch(root));

    match name {
        _ if timeout.is_some() => {
            explanation.because_of(run.cause(timeout), tr!("The coordinator had already aborted it."));
            explanation.decided_by("transaction.timeout.ms", owner());
        }
        "_UNKNOWN_PARTITION" if refresh.is_some() => {
            let grown = latest!(run, EventKind::PartitionsCreated { topic, .. } if state.metadata.contains_key(topic));
            explanation
                .because(tr!("Its metadata is from before the topic grew, so it does not know that partition yet."));
            explanation.because(tr!("Its metadata is out of date.")).caused_by(run.cause(grown));
            run.ends_with(explanation, refresh);
        }
        _ if is_timeout_too_long(root) => add_timeout_too_long(&state.name, explanation),
        "BufferExhaustedException" | "_QUEUE_FULL" => {
            let obstacle = add_obstacle(then, &state.name, found, explanation);
            explanation.because_both(tr!("Its buffer is full of unacknowledged records."), &obstacle);
            let size = records.first().map_or(0, |record| u64::from(record.value_size));
            match state.buffer.messages {
                Some((most @ 1.., _)) if most.saturating_mul(size) <= state.buffer.total_bytes => {
                    explanation.decided_by("queue.buffering.max.messages", owner())
                }
                Some(_) => explanation.decided_by("queue.buffering.max.kbytes", owner()),
                None => explanation.decided_by("buffer.memory", owner()).decided_by("max.block.ms", owner()),
            };
        }
        _ if is_expiry(error) => {
            let obstacle = add_obstacle(then, &state.name, found, explanation);
            explanation.because_both(tr!("No acknowledgment arrived within delivery.timeout.ms."), &obstacle);
            explanation.decided_by("delivery.timeout.ms", owner());
            if state.is_librdkafka {
                explanation.decided_by("message.timeout.ms", owner());
            }
        }
        _ if matches!(error.error.as_str(), "MESSAGE_TOO_LARGE" | "MSG_SIZE_TOO_LARGE") && !records.is_empty() => {
            add_size_limit(run, state, event, records, explanation);
        }
        _ if root.error == "INVALID_RECORD" && records.iter().any(|record| record.key.is_none()) => {
            explanation.because(tr!("A compacted topic refuses records without a key."));
            explanation.decided_by("cleanup.policy", only_topic(state).cloned().map(RunEntity::Topic));
        }
        _ => {
            explanation.because(&error_sentence(root));
            if root.exception == "RecordTooLargeException" && root.error.is_empty() {
                explanation.because(tr!("It exceeds the producer's own limit."));
            }
            if name == "TimeoutException" || error.error.starts_with("NOT_ENOUGH_REPLICAS") {
                add_obstacle(then, &state.name, found, explanation);
            }
            if let Some((config, owner)) = config_of(run, root, state) {
                explanation.decided_by(config, owner);
            }
        }
    }
    explanation.because(name).caused_by(run.cause(Some(event)));
}

/// The error that Java has wrapped in one or more `KafkaException`s.
fn root_cause(error: &KafkaError) -> &KafkaError {
    error.cause.as_deref().filter(|_| error.exception == "KafkaException").map_or(error, root_cause)
}

/// The timeout of a producer's latest transaction, if it has had one.
pub(super) fn transaction_timeout<'a>(run: &RunFacts<'a>, state: &ProducerSnapshot) -> Option<&'a Event> {
    let id = state.transactional_id.as_ref()?;
    let timeout = latest!(
        run,
        EventKind::Transaction(TransactionEvent::TransactionTimedOut { transactional_id, .. }) if transactional_id == id
    )?;
    steps(run, id).opened.is_none_or(|opened| opened.index < timeout.index).then_some(timeout)
}

/// Whether a producer can get this error because the coordinator has ended its transaction.
fn is_about_epoch(error: &KafkaError) -> bool {
    const EXCEPTIONS: [&str; 4] = [
        "InvalidProducerEpochException",
        "ProducerFencedException",
        "InvalidTxnStateException",
        "TransactionAbortedException",
    ];
    let code = error.error.as_str();
    REJECTIONS.contains(&code)
        || ["_FENCED", "_STATE"].contains(&code)
        || EXCEPTIONS.contains(&error.exception.as_str())
}

/// The Java client has no code for this error, but Kafka's message quotes the config.
pub(super) fn is_timeout_too_long(error: &KafkaError) -> bool {
    error.error == "INVALID_TRANSACTION_TIMEOUT" || root_cause(error).message.contains("transaction.max.timeout.ms")
}

pub(super) fn add_timeout_too_long(producer: &str, explanation: &mut Explanation) {
    explanation.because(tr!("Its transaction.timeout.ms exceeds the brokers' transaction.max.timeout.ms."));
    explanation.because(tr!("Its timeout is too long."));
    explanation.decided_by("transaction.timeout.ms", Some(RunEntity::producer(producer)));
}

/// The topic of a producer's failed records, if it writes to only one.
fn only_topic(state: &ProducerSnapshot) -> Option<&Name> {
    state.metadata.keys().next().filter(|_| state.metadata.len() == 1)
}

/// Says whose size limit the records have exceeded. librdkafka reports its own limit with the broker's error.
fn add_size_limit(
    run: &RunFacts<'_>,
    state: &ProducerSnapshot,
    event: &Event,
    records: &[Rc<Record>],
    explanation: &mut Explanation,
) {
    // The library refuses a record in the call itself, while a broker's refusal takes a round trip.
    let owner = Some(RunEntity::producer(&state.name));
    if state.is_librdkafka && matches!(records, [record] if record.timestamp.millis() == event.moment.time.millis()) {
        explanation.because(tr!("The record exceeds the producer's own message.max.bytes, so it was never sent."));
        explanation.because(tr!("It exceeds the producer's own limit.")).decided_by("message.max.bytes", owner);
        return;
    }
    explanation.decided_by("max.message.bytes", only_topic(state).cloned().map(RunEntity::Topic));
    if records.len() == 1 {
        explanation.because(tr!("The record exceeds the topic's max.message.bytes."));
        return;
    }
    let count = records.len();
    explanation.because(&trn!(
        count,
        "The batch of {count} record exceeds the topic's max.message.bytes, which limits whole batches.",
        "The batch of {count} records exceeds the topic's max.message.bytes, which limits whole batches."
    ));
    explanation.because(tr!("The batch is too large."));

    // Smaller batches help only if each record fits by itself.
    let limit = only_topic(state).and_then(|topic| run.topic_number(topic, "max.message.bytes"));
    if limit.is_some_and(|limit| records.iter().all(|record| u64::from(record.value_size) < limit)) {
        explanation.decided_by("batch.size", owner);
    }
}

/// The config behind an error, and its owner.
fn config_of(
    run: &RunFacts<'_>,
    error: &KafkaError,
    state: &ProducerSnapshot,
) -> Option<(&'static str, Option<RunEntity>)> {
    let producer = Some(RunEntity::producer(&state.name));
    let topic = only_topic(state).cloned().map(RunEntity::Topic);
    // Java reports a missing topic as the cause of a timeout.
    let code = if error.error.is_empty() { &error.cause.as_deref().unwrap_or(error).error } else { &error.error };
    Some(match code.as_str() {
        "NOT_ENOUGH_REPLICAS" | "NOT_ENOUGH_REPLICAS_AFTER_APPEND" => ("min.insync.replicas", topic),
        "UNKNOWN_TOPIC_OR_PARTITION" | "UNKNOWN_TOPIC_OR_PART" | "_UNKNOWN_TOPIC" => {
            // A broker with old metadata also answers that it does not know a topic which exists.
            if only_topic(state).is_some_and(|topic| run.snapshot.topic(topic).is_some()) {
                return None;
            }
            ("auto.create.topics.enable", None)
        }
        "MESSAGE_TOO_LARGE" | "MSG_SIZE_TOO_LARGE" => ("max.message.bytes", topic),
        "RECORD_LIST_TOO_LARGE" => ("segment.bytes", topic),
        // The Java client quotes the config that it has checked itself.
        _ if error.exception == "RecordTooLargeException" => {
            (["max.request.size", "buffer.memory"].into_iter().find(|config| error.message.contains(config))?, producer)
        }
        // A longer wait brings no partition that the topic lacks.
        _ if error.exception == "TimeoutException" && !error.message.contains("with partition count") => {
            ("max.block.ms", producer)
        }
        _ => return None,
    })
}
