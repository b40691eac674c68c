//! The calls that each producer's application has made, and what came of them.

use analysis::call::{Progress, call_into, call_of};
use engine::event::{Name, Record};
use engine::transaction::{Call, TransactionEvent};
use engine::{Event, EventKind, NodeId, Outcome};
use messages::tr;

/// More than the tallest list shows after its sends are merged.
const LINES_MAX: usize = 48;
/// In a longer listing, consecutive sends share a line.
const UNFOLDED_MAX: usize = 8;

/// One line of a producer's list of calls.
#[derive(Clone, Debug)]
pub struct Line<'a> {
    /// Identifies the line while others scroll past it.
    pub event: u64,
    pub call: Call,
    /// The key of the first record that it sent.
    pub key: Option<&'a str>,
    /// A workload's consecutive sends share a line.
    pub count: u64,
    pub progress: Progress<'a>,
    /// The epoch that the call obtained.
    pub epoch: Option<u16>,
    /// The offset that its record got.
    pub offset: Option<u64>,
    /// What happened to the process after it, such as "then froze".
    pub sequel: Option<&'static str>,
    /// The command that made the call. A workload has none.
    pub command: Option<u64>,
}

/// The calls of one producer with its crashes, folded so that several transactions fit.
pub fn listing<'a>(producer: &str, past: &'a [Event]) -> Vec<Line<'a>> {
    // Replay the producer's events. A crash is noted on the last call before it.
    let mut listing = Listing { lines: Vec::new() };
    for event in past {
        match &event.kind {
            EventKind::CommandFinished { outcome } => _ = listing.finish(outcome),
            _ if producer_of(event) != Some(producer) => {}
            EventKind::Transaction(TransactionEvent::ClientCrashed { .. }) => {
                listing.lines.last_mut().into_iter().for_each(|line| line.sequel = Some(tr!("then crashed")));
            }
            _ => listing.hear(event),
        }
    }

    // Shorten a long listing by merging consecutive successful sends.
    let mut lines = listing.lines;
    if lines.len() > UNFOLDED_MAX {
        lines.dedup_by(|next, line| {
            let is_sent = |line: &Line<'_>| line.call == Call::Send && line.progress == Progress::Returned;
            let joins = is_sent(line) && is_sent(next) && line.sequel.is_none();
            if joins {
                line.count += next.count;
                line.offset = None;
                line.sequel = next.sequel;
            }
            joins
        });
    }
    lines
}

/// The producer whose calls an event changes.
pub fn producer_of(event: &Event) -> Option<&str> {
    let name: &Name = match &event.kind {
        EventKind::CommandApplied { command, .. } => return call_of(command).map(|(producer, ..)| producer),
        EventKind::RecordPartitioned { producer, .. }
        | EventKind::SendFailed { producer, .. }
        | EventKind::ProducerStarted { producer, .. }
        | EventKind::Transaction(
            TransactionEvent::ClientStateChanged { producer, .. }
            | TransactionEvent::CallBlocked { producer, call: Call::SendOffsetsToTransaction, .. }
            | TransactionEvent::CallReturned { producer, .. }
            | TransactionEvent::ProducerIdAssigned { producer, .. }
            | TransactionEvent::ProducerEpochRaised { producer, .. }
            | TransactionEvent::ClientFrozen { client: NodeId::Producer { name: producer } }
            | TransactionEvent::ClientThawed { client: NodeId::Producer { name: producer } }
            | TransactionEvent::ClientCrashed { client: NodeId::Producer { name: producer } },
        ) => producer,
        _ => return None,
    };
    Some(name)
}

struct Listing<'a> {
    lines: Vec<Line<'a>>,
}

impl<'a> Listing<'a> {
    fn hear(&mut self, event: &'a Event) {
        match &event.kind {
            EventKind::CommandApplied { number, command } => {
                if let Some((_, call, key)) = call_of(command) {
                    self.push(Line { key, command: Some(*number), ..Line::new(event, call, Progress::Waiting) });
                }
            }
            EventKind::RecordPartitioned { record, .. } if record.command.is_none() => self.send(event, record),
            EventKind::SendFailed { records, error, .. } if records.iter().any(|record| record.command.is_none()) => {
                match self.lines.iter_mut().rfind(|line| line.call == Call::Send && line.command.is_none()) {
                    Some(line) => line.progress = Progress::Failed(error),
                    None => self.push(Line::new(event, Call::Send, Progress::Failed(error))),
                }
            }
            EventKind::Transaction(change) => self.hear_transaction(event, change),
            _ => {}
        }
    }

    fn hear_transaction(&mut self, event: &'a Event, change: &'a TransactionEvent) {
        match change {
            // A workload makes its calls without commands.
            TransactionEvent::ClientStateChanged { state, .. } => {
                if let Some(call) = call_into(*state).filter(|call| self.waiting(|other| other == *call).is_none()) {
                    let progress = if call == Call::BeginTransaction { Progress::Returned } else { Progress::Waiting };
                    self.push(Line::new(event, call, progress));
                }
            }
            // Sending offsets changes no state.
            TransactionEvent::CallBlocked { call, .. } if self.waiting(|other| other == *call).is_none() => {
                self.push(Line::new(event, *call, Progress::Waiting));
            }
            TransactionEvent::CallReturned { call, error, .. } => {
                if let Some(line) = self.waiting(|other| other == *call).filter(|line| line.command.is_none()) {
                    line.progress = error.as_deref().map_or(Progress::Returned, Progress::Failed);
                }
            }
            TransactionEvent::ProducerIdAssigned { epoch, .. }
            | TransactionEvent::ProducerEpochRaised { epoch, .. } => {
                if let Some(line) = self.waiting(|call| call != Call::Send) {
                    line.epoch = Some(*epoch);
                }
            }
            TransactionEvent::ClientFrozen { .. } => {
                self.lines.last_mut().into_iter().for_each(|line| line.sequel = Some(tr!("then froze")))
            }
            _ => {}
        }
    }

    fn send(&mut self, event: &Event, record: &'a Record) {
        match self.lines.last_mut().filter(|line| line.sequel.is_none()) {
            Some(line) if line.call == Call::Send && line.command.is_none() && line.progress == Progress::Returned => {
                line.count += 1
            }
            _ => {
                self.push(Line { key: record.key_text.as_deref(), ..Line::new(event, Call::Send, Progress::Returned) })
            }
        }
    }

    /// Returns whether the command was one of this producer's.
    fn finish(&mut self, outcome: &'a Outcome) -> bool {
        let Some(line) = self.lines.iter_mut().rfind(|line| line.command == Some(outcome.command)) else {
            return false;
        };
        line.progress = outcome.error.as_ref().map_or(Progress::Returned, Progress::Failed);
        line.offset = outcome.record.as_ref().and_then(|record| record.offset);
        true
    }

    fn waiting(&mut self, is_call: impl Fn(Call) -> bool) -> Option<&mut Line<'a>> {
        self.lines.iter_mut().find(|line| line.progress == Progress::Waiting && is_call(line.call))
    }

    fn push(&mut self, line: Line<'a>) {
        if self.lines.len() == LINES_MAX {
            self.lines.remove(0);
        }
        self.lines.push(line);
    }
}

impl<'a> Line<'a> {
    fn new(event: &Event, call: Call, progress: Progress<'a>) -> Line<'a> {
        Line {
            event: event.index,
            call,
            key: None,
            count: 1,
            progress,
            epoch: None,
            offset: None,
            sequel: None,
            command: None,
        }
    }

    /// The exception that the call threw, or the error code where a client has no exceptions.
    pub fn exception(&self) -> Option<&'a str> {
        let Progress::Failed(error) = self.progress else { return None };
        Some(viewkit::events::exception(error))
    }
}
