//! The events that the view keeps, and those that take display time.

use std::collections::BTreeSet;

use analysis::call::{call_into, call_of};
use analysis::transactions::{is_decision, marker_of, rejection_in};
use engine::event::{Api, MessageView, TopicPartition};
use engine::transaction::{Call, ClientState, TransactionEvent};
use engine::{Event, EventKind, NodeId, Time};
use flow::records::marker_tone;
use messages::tr;
use picture::Tone;
use viewkit::{Beat, Trace};

use super::calls;
use super::layers::Layers;
use super::model::{has_transactions, is_shown};
use analysis::transactions::id_of;
use flow::records::marker_word;
use viewkit::Find;

/// The display time of a change of a few words.
const WORDS_MILLIS: u32 = 200;

/// Things of one kind that land less than this many microseconds apart travel together.
const TOGETHER: u64 = 20_000;

/// Whether the view needs this event.
pub fn keeps(event: &Event) -> bool {
    is_about_transactions(event) || flow::keeps(event)
}

fn is_about_transactions(event: &Event) -> bool {
    match &event.kind {
        EventKind::MessageSent { message } | EventKind::MessageLost { message } => {
            let is_request = !message.is_response
                && (matches!(message.api, Api::Produce | Api::WriteTxnMarkers) || is_for_coordinator(message));
            is_request || rejection_in(message).is_some()
        }
        EventKind::CommandApplied { command, .. } => call_of(command).is_some(),
        EventKind::Transaction(_)
        | EventKind::CommandFinished { .. }
        | EventKind::ProducerStarted { .. }
        | EventKind::RecordPartitioned { .. }
        | EventKind::BatchAppended { .. }
        | EventKind::DuplicateIgnored { .. }
        | EventKind::BatchRetried { .. }
        | EventKind::LogCleaned { .. }
        | EventKind::SendFailed { .. }
        | EventKind::RecordsRead { .. }
        | EventKind::BrokerStopped { .. }
        | EventKind::BrokerStarted { .. }
        | EventKind::LeaderLost { .. } => true,
        _ => false,
    }
}

/// Whether it is a producer's request to its transaction coordinator.
fn is_for_coordinator(message: &MessageView) -> bool {
    let is_api =
        matches!(message.api, Api::InitProducerId | Api::AddPartitionsToTxn | Api::AddOffsetsToTxn | Api::EndTxn);
    is_api && !message.is_response && matches!(message.from, NodeId::Producer { .. })
}

/// What takes display time.
pub fn beats(trace: &Trace<'_>) -> Vec<Beat> {
    let mut picker = Picker { trace, commands: BTreeSet::new() };
    let has_protocol = Layers::of(trace.subject).has_protocol();
    let has_code = trace.subject.names_layer(crate::code::LAYER);
    let mut beats = Vec::new();
    let mut before: Option<&Event> = None;
    for event in trace.events {
        // Steps of the protocol that the picture does not show take no time.
        let Some(mut beat) = picker.beat(event) else { continue };
        let is_call = calls::producer_of(event).is_some() || matches!(event.kind, EventKind::CommandFinished { .. });
        if !has_protocol && !is_travel(event) {
            if beat.key_moment.is_none() && !(is_call && has_code) && !changes_status(event) {
                continue;
            }
            beat.millis = if is_call || changes_status(event) { WORDS_MILLIS } else { beat.millis.min(600) };
        }

        // Events of one queue entry share a state, and markers that land together fly together.
        let is_joined = before.is_some_and(|before| {
            let is_close = event.moment.time.0 < before.moment.time.0 + TOGETHER;
            before.moment == event.moment || (is_close && is_travel(event) && is_same_motion(before, event))
        });
        beats.push(beat.joined(is_joined));
        before = Some(event);
    }
    beats
}

/// Whether a record or a marker moves.
fn is_travel(event: &Event) -> bool {
    match &event.kind {
        EventKind::MessageSent { message } => message.is_response,
        EventKind::BatchAppended { .. } | EventKind::RecordsRead { .. } | EventKind::DuplicateIgnored { .. } => true,
        _ => is_marker(event),
    }
}

fn is_marker(event: &Event) -> bool {
    matches!(event.kind, EventKind::Transaction(TransactionEvent::MarkerAppended { .. }))
}

fn is_same_motion(one: &Event, other: &Event) -> bool {
    let is_read = |event: &Event| matches!(event.kind, EventKind::RecordsRead { .. });
    (is_marker(one) && is_marker(other)) || (is_read(one) && is_read(other))
}

/// Whether even the plain picture shows an event in a client's status or in a lane.
fn changes_status(event: &Event) -> bool {
    match &event.kind {
        EventKind::CommandFinished { outcome } => outcome.error.is_some(),
        EventKind::Transaction(TransactionEvent::ProducerIdAssigned { epoch, .. }) => *epoch > 0,
        EventKind::Transaction(TransactionEvent::ClientStateChanged { state, .. }) => {
            matches!(state, ClientState::CommittingTransaction | ClientState::AbortingTransaction)
        }
        other => {
            matches!(other, EventKind::SendFailed { .. } | EventKind::LogCleaned { .. } | EventKind::LeaderLost { .. })
        }
    }
}

struct Picker<'a> {
    trace: &'a Trace<'a>,
    /// The commands that are calls of a producer in the picture.
    commands: BTreeSet<u64>,
}

impl Picker<'_> {
    /// Whether the picture has a producer with this name or this transactional id.
    fn shows(&self, name: &str) -> bool {
        let Trace { last, subject, .. } = self.trace;
        let own = last.producer(name).or_else(|| last.producers.iter().find(|one| id_of(one) == Some(name)));
        own.is_some_and(|own| is_shown(last, subject.focus.as_deref(), own))
    }

    fn beat(&mut self, event: &Event) -> Option<Beat> {
        // A producer's event takes time only if the producer is in the picture.
        if let Some(producer) = calls::producer_of(event) {
            return if self.shows(producer) { self.producer_beat(event, producer) } else { None };
        }

        // Of the internal topics, only the offsets that a transaction commits are drawn.
        let shown = |at: &TopicPartition, millis: u32| {
            let state = self.trace.last.partition(&at.topic, at.partition);
            (!at.topic.starts_with("__") || state.is_some_and(has_transactions)).then(|| Beat::at(event, millis))
        };
        match &event.kind {
            EventKind::CommandFinished { outcome } => self
                .commands
                .contains(&outcome.command)
                .then(|| Beat::at(event, if outcome.error.is_some() { 500 } else { 250 })),
            EventKind::MessageSent { message } => self.message_beat(event, message),
            EventKind::BatchAppended { batch, .. } => shown(&batch.partition, Beat::TRIP),
            EventKind::DuplicateIgnored { batch, .. } => Some(
                shown(&batch.partition, 900)?
                    .key_moment(tr!("{partition} ignored a duplicate", partition = batch.partition), Tone::Good)
                    .short(tr!("Duplicate ignored")),
            ),
            EventKind::LogCleaned { partition, .. } => shown(partition, 500),
            EventKind::RecordsRead { partition, .. } => shown(partition, Beat::TRIPS),
            EventKind::LeaderLost { partition } => shown(partition, 400),
            EventKind::BrokerStopped { broker, .. } => {
                Some(Beat::at(event, 600).key_moment(tr!("Broker {broker} went down"), Tone::Warn))
            }
            EventKind::Transaction(TransactionEvent::LastStableOffsetAdvanced { partition, .. }) => {
                shown(partition, WORDS_MILLIS)
            }
            EventKind::Transaction(TransactionEvent::MarkerAppended { partition, marker, .. }) => {
                let sentence = tr!("The {marker} marker was written to {partition}", marker = marker_word(*marker));
                Some(shown(partition, 900)?.key_moment(sentence, marker_tone(*marker)).short(marker_word(*marker)))
            }
            EventKind::Transaction(TransactionEvent::MarkerSkipped { partition, .. }) => Some(
                shown(partition, 600)?
                    .key_moment(tr!("{partition} has no leader and got no marker"), Tone::Warn)
                    .short(tr!("No marker sent")),
            ),
            EventKind::Transaction(change) => self.coordinator_beat(event, change),
            _ => None,
        }
    }

    fn producer_beat(&mut self, event: &Event, name: &str) -> Option<Beat> {
        let producer = self.trace.subject.label(name);
        let moment = |sentence: String, tone: Tone| Some(Beat::at(event, 600).key_moment(sentence, tone));
        match &event.kind {
            EventKind::CommandApplied { number, command } => {
                // Remember the command, so that its completion takes display time too.
                self.commands.insert(*number);
                let beat = Beat::at(event, 350);
                Some(match call_of(command)? {
                    (_, Call::Send, Some(key)) => beat.key_moment(tr!("{producer} sent {key}"), Tone::Dim).short(key),
                    (_, Call::Send, None) => {
                        beat.key_moment(tr!("{producer} sent a record"), Tone::Dim).short("send()")
                    }
                    _ => beat,
                })
            }
            EventKind::ProducerStarted { .. } if event.moment.time > Time::ZERO => {
                moment(tr!("{producer} started"), Tone::Dim)
            }
            EventKind::SendFailed { .. } => Some(Beat::at(event, 500)),
            EventKind::Transaction(change) => match change {
                TransactionEvent::ClientStateChanged { state, .. } => call_into(*state).map(|_| Beat::at(event, 350)),
                TransactionEvent::CallReturned { call, .. } if *call != Call::Flush => Some(Beat::at(event, 350)),
                TransactionEvent::ProducerIdAssigned { epoch: 1.., .. } => Some(Beat::at(event, 350)),
                TransactionEvent::ClientFrozen { .. } => moment(tr!("{producer} froze"), Tone::Warn),
                TransactionEvent::ClientThawed { .. } => moment(tr!("{producer} woke up"), Tone::Warn),
                TransactionEvent::ClientCrashed { .. } => moment(tr!("{producer} crashed"), Tone::Bad),
                _ => None,
            },
            _ => None,
        }
    }

    fn message_beat(&self, event: &Event, message: &MessageView) -> Option<Beat> {
        let NodeId::Producer { name } = &message.to else { return None };
        let sentence = tr!("A write from {producer} was rejected", producer = self.trace.subject.label(name));
        self.shows(name).then(|| Beat::at(event, 900).key_moment(sentence, Tone::Bad).short(tr!("Write rejected")))
    }

    fn coordinator_beat(&self, event: &Event, change: &TransactionEvent) -> Option<Beat> {
        // Choose the beat, and find the transactional ID that the event is about.
        let (id, beat) = match change {
            TransactionEvent::TransactionStateLogged { transactional_id, .. } => {
                (transactional_id, Beat::at(event, 450))
            }
            TransactionEvent::TransactionStateChanged { transactional_id, state, .. } if is_decision(*state) => {
                let sentence = tr!("The coordinator wrote {state}", state = state.name());
                (
                    transactional_id,
                    Beat::at(event, 500).key_moment(sentence, marker_tone(marker_of(*state)?)).short(state.name()),
                )
            }
            TransactionEvent::TransactionTimedOut { transactional_id, .. } => (
                transactional_id,
                Beat::at(event, 1_200).key_moment(tr!("The transaction timed out"), Tone::Bad).short(tr!("Timeout")),
            ),
            TransactionEvent::ProducerFenced { transactional_id: Some(id), epoch, .. } => (
                id,
                Beat::at(event, 600)
                    .key_moment(tr!("The coordinator rejected epoch {epoch}"), Tone::Bad)
                    .short(tr!("Epoch {epoch} rejected")),
            ),
            TransactionEvent::CoordinatorLoaded { transactional_ids: 1.., .. } => return Some(Beat::at(event, 400)),
            _ => return None,
        };

        // Skip the transactional IDs that are not in the picture.
        self.shows(id).then_some(beat)
    }
}
