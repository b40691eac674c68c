//! What a producer's status says, and which actions it offers.

use analysis::errors::error_name;
use engine::snapshot::{ClientProcess, ProducerSnapshot, ProducerState};
use engine::transaction::ClientState;
use engine::{Command, Event, EventKind, Moment, NodeId, Time};
use messages::{tr, trn};
use moves::actions;
use moves::actions::Verb;
use parts::Status;
use picture::{ItemId, Tone};
use viewkit::{Find, Input, Kind, Offers, events, explain};

use crate::client_topics::writes;
use crate::model::{Model, recent_commands};
use crate::process::is_running;
use crate::words;

/// Returns a status such as "Sees 3 partitions" if the topic gains partitions. A stale count is a warning.
fn knowledge(model: &Model<'_>, producer: &ProducerSnapshot) -> Option<Status> {
    let topic = model.topic();
    let spec = model.run.scenario.topics.iter().find(|spec| spec.name == topic.name)?;
    let known = *producer.metadata.get(topic.name)? as usize;
    spec.partitions.filter(|first| (*first as usize) < topic.lane_count())?;
    if model.conceals(ItemId::producer(&producer.name)) {
        return None;
    }
    let tone = if known < topic.partition_count() { Tone::Warn } else { Tone::Dim };
    let status = Status::new(trn!(known, "Sees {known} partition", "Sees {known} partitions"), tone);
    Some(status.or(tr!("Sees {partitions}", partitions = known)))
}

/// Returns the producer that an event's lost response was addressed to.
pub fn missed_response(event: &Event) -> Option<&str> {
    let EventKind::MessageLost { message } = &event.kind else { return None };
    let NodeId::Producer { name } = &message.to else { return None };
    Some(name)
}

/// Returns the latest command if no record has been sent since.
///
/// The command's age is ignored, because playback skips idle periods.
fn command_without_traffic<'a>(input: &Input<'a>) -> Option<&'a Command> {
    use EventKind::{BatchAppended, RecordPartitioned, SendFailed};
    let is_traffic =
        |kind: &EventKind| matches!(kind, RecordPartitioned { .. } | BatchAppended { .. } | SendFailed { .. });
    let mut quiet = input.run().past.iter().rev().take_while(|event| !is_traffic(&event.kind));
    quiet.find_map(events::command)
}

/// Whether a producer has lost no response since the latest command to drop one.
fn is_drop_pending(input: &Input<'_>, producer: &str) -> bool {
    let past = input.run().past.iter().rev();
    let since_loss = past.take_while(|event| missed_response(event) != Some(producer));
    since_loss
        .filter_map(events::command)
        .any(|command| matches!(command, Command::DropResponse { producer: name } if name == producer))
}

/// A command that a producer's status confirms, because its effect may come much later.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Confirmation {
    Sending,
    Stopped,
    /// The `close()` call waits while the application is blocked in another call.
    WillClose,
    /// So do `commitTransaction()` and `abortTransaction()`.
    WillCommit,
    WillAbort,
    WillLoseAck,
}

fn confirmation(input: &Input<'_>, producer: &str) -> Option<Confirmation> {
    let is_blocked = || {
        let now = input.run().snapshot.producer(producer);
        now.is_some_and(|now| now.waiting_count > 0 && now.client_state == Some(ClientState::InTransaction))
    };
    recent_commands(input).chain(command_without_traffic(input)).find_map(|command| match command {
        Command::SetWorkload { producer: name, workload } if name == producer => {
            Some(if workload.is_some() { Confirmation::Sending } else { Confirmation::Stopped })
        }
        Command::ResumeWorkload { producer: name } if name == producer => Some(Confirmation::Sending),
        Command::Close { producer: name, .. } if name == producer => Some(Confirmation::WillClose),
        Command::CommitTransaction { producer: name, .. } if name == producer => {
            is_blocked().then_some(Confirmation::WillCommit)
        }
        Command::AbortTransaction { producer: name, .. } if name == producer => {
            is_blocked().then_some(Confirmation::WillAbort)
        }
        Command::DropResponse { producer: name } if name == producer => {
            is_drop_pending(input, producer).then_some(Confirmation::WillLoseAck)
        }
        _ => None,
    })
}

/// Only a running producer confirms a command, and only if the user can have given it.
fn shown_confirmation(input: &Input<'_>, producer: &ProducerSnapshot) -> Option<Confirmation> {
    let may_confirm = input.subject.may_adjust("commands") && is_running(producer);
    if may_confirm { confirmation(input, &producer.name) } else { None }
}

/// Returns the actions on a producer. `send` is the record that its Send button writes.
pub fn offers(input: &Input<'_>, producer: &str, send: Option<Command>) -> Offers {
    Offers::of(input, |state| {
        let mut offers = actions::producer(state, producer, send);
        // Drops do not add up, so a second one would change nothing.
        if confirmation(input, producer) == Some(Confirmation::WillLoseAck) {
            offers.retain(|offer| offer.verb != Verb::DropResponse);
        }
        offers
    })
}

/// Returns a producer's status, or `None` if it is running normally.
pub fn status(input: &Input<'_>, producer: &ProducerSnapshot) -> Option<Status> {
    let sent = producer.sent_count;
    let waiting = producer.waiting_count;
    let failed = producer.failed_count;

    // A command that the user has just given is confirmed before any other state is shown.
    if let Some(confirmation) = shown_confirmation(input, producer) {
        let word = match confirmation {
            Confirmation::Sending => tr!("Sending"),
            Confirmation::Stopped => tr!("Stopped"),
            Confirmation::WillClose => tr!("Will close"),
            Confirmation::WillCommit => tr!("Will commit"),
            Confirmation::WillAbort => tr!("Will abort"),
            Confirmation::WillLoseAck => tr!("Will lose an ack"),
        };
        // The confirmation takes the place of "In a transaction", so it keeps that status's color.
        let tone = if producer.client_state == Some(ClientState::InTransaction) { Tone::Warn } else { Tone::Accent };
        return Some(Status::new(format!("{word} · {}", words::sent(sent)), tone).or(word));
    }

    // The first case that applies wins, so a producer that has stopped does not report its records.
    Some(match (producer.process, producer.state, producer.client_state) {
        (ClientProcess::Crashed, ..) => Status::new(tr!("Crashed"), Tone::Bad),
        (ClientProcess::Frozen, ..) => Status::new(tr!("Frozen"), Tone::Warn),
        (_, ProducerState::Closed, _) => Status::new(tr!("Closed"), Tone::Dim),
        (_, ProducerState::Closing, _) => Status::new(tr!("Closing"), Tone::Warn),
        (.., Some(ClientState::FatalError)) => Status::new(tr!("Failed"), Tone::Bad),
        (.., Some(ClientState::AbortableError)) => Status::new(tr!("Must abort"), Tone::Bad),
        _ if waiting > 0 => {
            Status::new(trn!(count = waiting, "{records} waiting", "{records} waiting", records = waiting), Tone::Warn)
        }
        // The client learns of the timeout only from its next call.
        (.., Some(ClientState::InTransaction)) if has_timed_out(input, producer) => {
            Status::new(tr!("Transaction timed out"), Tone::Bad).or(tr!("Timed out"))
        }
        (.., Some(ClientState::InTransaction)) => {
            Status::new(tr!("In a transaction"), Tone::Warn).or(tr!("Open" as "transaction state"))
        }
        (.., Some(ClientState::CommittingTransaction)) => {
            Status::new(tr!("Committing"), Tone::Accent).or(tr!("Commit" as "end of a transaction"))
        }
        (.., Some(ClientState::AbortingTransaction)) => {
            Status::new(tr!("Aborting"), Tone::Accent).or(tr!("Abort" as "end of a transaction"))
        }
        _ if failed > 0 => {
            Status::new(trn!(count = failed, "{sends} failed", "{sends} failed", sends = failed), Tone::Bad)
        }
        _ if offers(input, &producer.name, None).action(Verb::ResumeSending).is_some() => {
            Status::new(tr!("Stopped"), Tone::Dim)
        }
        _ => return None,
    })
}

fn has_timed_out(input: &Input<'_>, producer: &ProducerSnapshot) -> bool {
    let own = explain::RunEntity::Producer(producer.name.clone());
    let explanations = input.explanations();
    let is_own_timeout = |it: &explain::Explanation| it.kind == Kind::TransactionTimedOut && it.subjects.contains(&own);
    !producer.transaction_partitions.is_empty() && explanations.iter().any(is_own_timeout)
}

pub fn library_name(id: &str) -> &str {
    partitioner::client(id).map_or(id, |client| client.name)
}

/// Returns the library in a name such as "librdkafka · murmur2_random".
pub fn family(name: &str) -> &str {
    name.split_once(" · ").map_or(name, |(library, _)| library)
}

/// Returns a status that shows the age of the open transaction, or the producer's last change of library.
fn history(model: &Model<'_>, now: &ProducerSnapshot) -> Option<Status> {
    let run = model.run;
    let seconds = |micros: u64| messages::short_duration(micros / 1_000_000 * 1_000_000);
    if now.client_state == Some(ClientState::InTransaction) {
        let own =
            run.snapshot.transactions.iter().find(|it| Some(&it.transactional_id) == now.transactional_id.as_ref())?;
        if own.partitions.is_empty() {
            return None;
        }
        let age = model.input.now.since(own.started?).0;
        let words = if age < 1_000_000 {
            tr!("Transaction open").to_owned()
        } else {
            tr!("Transaction open for {duration}", duration = seconds(age))
        };
        return Some(
            Status::new(words, Tone::Dim)
                .or(tr!("In a transaction"))
                .or(tr!("In transaction"))
                .or(tr!("Open" as "transaction state")),
        );
    }

    // Compare the library with the one that the producer used before its latest start.
    let is_start = |command: &Command| matches!(command, Command::Producer(spec) if *spec.name == *now.name);
    let start = run.past.iter().rfind(|event| events::command(event).is_some_and(is_start))?.moment;
    let before = run.starts.producer(&now.name, Moment { time: Time(start.time.0.checked_sub(1)?), ..start })?;
    let library = Some(library_name(&before.client)).filter(|library| *library != library_name(&now.client))?;
    if !model.may_command() {
        // There is no library selector here, so the status must show the current library.
        let present = library_name(&now.client);
        // Translators: The current and the previous client library of a producer.
        let status = Status::new(tr!("{present}, was {library}"), Tone::Dim).or(present);
        // The name may be "library · partitioner". Prefer the partitioner, which says more about the change.
        return Some(present.rsplit(" · ").fold(status, |status, part| status.or(part)));
    }
    if family(library) == family(library_name(&now.client)) {
        let dated = Status::new(tr!("Partitioner changed at {time}", time = seconds(start.time.0)), Tone::Dim);
        return Some(dated.or(tr!("Partitioner changed")).or(tr!("New partitioner")));
    }
    let dated = Status::new(tr!("Switched from {library} at {time}", time = seconds(start.time.0)), Tone::Dim);
    Some(dated.or(tr!("Switched from {library}")).or(tr!("Was {library}", library = family(library))))
}

/// Returns a producer's error. A narrow status says what the error means, because a truncated name says nothing.
fn notice(model: &Model<'_>, now: &ProducerSnapshot) -> Option<Status> {
    let error = Status::new(error_name(now.client_error.as_ref()?), Tone::Bad);
    let own = explain::RunEntity::Producer(now.name.clone());
    let is_fenced = model.input.explanations().iter().any(|it| it.kind == Kind::Fenced && it.waiters.contains(&own));
    Some(error.or(match now.client_state {
        _ if is_fenced => tr!("Fenced"),
        Some(ClientState::AbortableError) => tr!("Must abort"),
        _ => tr!("Failed"),
    }))
}

fn is_sending_in_transaction(now: &ProducerSnapshot) -> bool {
    is_running(now) && now.waiting_count == 0 && now.client_state == Some(ClientState::InTransaction)
}

/// The line under a producer's name. One that simply sends has none.
pub fn line(model: &Model<'_>, now: &ProducerSnapshot, names_library: bool) -> Option<Status> {
    if model.conceals(ItemId::producer(&now.name)) && status(&model.input, now).is_none() {
        return Some(Status::new(tr!("Select to examine"), Tone::Dim).or(tr!("Examine")).or("?"));
    }
    let state = match status(&model.input, now) {
        // The age of a transaction must not take the place of a confirmation.
        Some(state) if is_sending_in_transaction(now) && shown_confirmation(&model.input, now).is_some() => {
            Some(Status { tone: Tone::Accent, ..state })
        }
        // An open transaction is normal, so its age takes the place of a warning.
        Some(state) if state.tone == Tone::Warn && is_sending_in_transaction(now) => {
            history(model, now).or(Some(Status { tone: Tone::Dim, ..state }))
        }
        state => state,
    };

    // The record that the user has just sent is confirmed, however long it takes to leave.
    let is_send = |command: &Command| matches!(command, Command::Send { producer, .. } if **producer == *now.name);
    let has_sent = model.may_command() && is_running(now) && recent_commands(&model.input).next().is_some_and(is_send);
    let sent = has_sent.then(|| Status::new(words::sent(now.sent_count), Tone::Accent));
    let library = library_name(&now.client);
    let library = names_library.then(|| Status::new(library, Tone::Dim).or(family(library)));
    let elsewhere = || {
        let topic = model.elsewhere(&writes(model.run.scenario, now))?;
        Some(Status::new(tr!("Writes to {topic}"), Tone::Dim).or(tr!("Other topic")))
    };
    notice(model, now)
        .or(sent)
        .or(state)
        .or_else(elsewhere)
        .or_else(|| knowledge(model, now))
        .or_else(|| history(model, now))
        .or(library)
}
