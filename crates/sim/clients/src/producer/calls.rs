//! The application thread's calls: one runs at a time, and later ones are queued.
//!
//! This only tracks the current call and what it is blocked on. `application.rs` runs the calls.

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::error::KafkaError;
use protocol::event::EventKind;
use protocol::ids::{Name, TopicPartition};
use protocol::snapshot::CallSnapshot;
use protocol::time::{Duration, Time};
use protocol::transaction::{Call, TransactionEvent, WaitReason};
use runtime::outbox::Outbox;

use super::Outgoing;
use super::metrics::Metrics;

/// A call with its arguments.
#[derive(Clone, Debug)]
pub enum Calling {
    Send(Outgoing),
    PartitionsFor(Name),
    Flush,
    /// With an optional timeout.
    Close(Option<Duration>),
    InitTransactions,
    BeginTransaction,
    SendOffsets(OffsetsToSend),
    CommitTransaction,
    AbortTransaction,
}

/// The arguments of `sendOffsetsToTransaction`.
#[derive(Clone, Debug)]
pub struct OffsetsToSend {
    pub group: Name,
    pub offsets: Vec<(TopicPartition, u64)>,
    /// The generation and member id, if the application passes its group metadata.
    pub member: Option<(i32, Name)>,
}

impl Calling {
    pub fn call(&self) -> Call {
        match self {
            Calling::Send(_) => Call::Send,
            Calling::PartitionsFor(_) => Call::PartitionsFor,
            Calling::Flush => Call::Flush,
            Calling::Close(_) => Call::Close,
            Calling::InitTransactions => Call::InitTransactions,
            Calling::BeginTransaction => Call::BeginTransaction,
            Calling::SendOffsets(_) => Call::SendOffsetsToTransaction,
            Calling::CommitTransaction => Call::CommitTransaction,
            Calling::AbortTransaction => Call::AbortTransaction,
        }
    }
}

/// What a call is blocked on, and its deadline.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Wait {
    pub reason: WaitReason,
    pub deadline: Option<Time>,
}

/// Whether a call has returned.
#[derive(Clone, Debug)]
pub(crate) enum Progress {
    /// `send` returns `Ok` even if its future has failed.
    Returned(Result<(), KafkaError>),
    Waits(Wait),
}

/// The call in progress.
#[derive(Clone, Copy, Debug)]
struct Current {
    call: Call,
    command: Option<u64>,
    since: Time,
    /// `None` until the call blocks.
    wait: Option<Wait>,
}

/// A call that waits for the application's thread.
#[derive(Clone, Debug)]
pub struct Queued {
    pub calling: Calling,
    pub command: Option<u64>,
    /// The timeout argument of a librdkafka function.
    pub timeout_ms: Option<u32>,
}

/// The calls of one application thread.
#[derive(Clone, Debug, Default)]
pub struct Calls {
    current: Option<Current>,
    queue: VecDeque<Queued>,
    /// The exception of the last call that had no command, such as a workload's call.
    error: Option<KafkaError>,
    /// When `close` stops waiting and closes the producer forcefully.
    pub(super) close_deadline: Option<Time>,
}

impl Calls {
    /// Whether a call is in progress or queued.
    pub fn is_busy(&self) -> bool {
        self.current.is_some() || !self.queue.is_empty()
    }

    /// The call in progress.
    pub fn current(&self) -> Option<Call> {
        self.current.map(|current| current.call)
    }

    pub fn take_error(&mut self) -> Option<KafkaError> {
        self.error.take()
    }

    /// When the current call times out.
    pub fn deadline(&self) -> Option<Time> {
        self.current?.wait?.deadline
    }

    /// The number of queued `send` calls.
    pub fn sends_ahead(&self) -> u64 {
        self.queue.iter().filter(|queued| matches!(queued.calling, Calling::Send(_))).count() as u64
    }

    /// The blocked call, if any.
    pub fn snapshot(&self) -> Vec<CallSnapshot> {
        let waiting = self.current.and_then(|current| Some((current, current.wait?)));
        let view = |(current, wait): (Current, Wait)| CallSnapshot {
            call: current.call,
            reason: wait.reason,
            since: current.since,
            deadline: wait.deadline,
        };
        waiting.map(view).into_iter().collect()
    }

    /// Rough size in bytes.
    pub fn own_bytes(&self) -> usize {
        self.queue.len() * 160
    }

    /// Takes the oldest queued call.
    pub fn pop(&mut self) -> Option<Queued> {
        self.queue.pop_front()
    }

    /// Drops all calls and returns their commands.
    pub fn abandon(&mut self) -> Vec<u64> {
        let current = self.current.take().filter(|current| current.call != Call::Send);
        let current = current.and_then(|current| current.command);
        current.into_iter().chain(self.queue.drain(..).filter_map(|queued| queued.command)).collect()
    }

    /// Queues a call until the thread is free.
    pub fn push(&mut self, queued: Queued) {
        self.queue.push_back(queued);
    }

    pub fn begin(&mut self, call: Call, command: Option<u64>, now: Time) {
        self.current = Some(Current { call, command, since: now, wait: None });
    }

    /// Blocks the current call. Emits an event if the reason has changed.
    pub(super) fn block(&mut self, wait: Wait, producer: &Name, outbox: &mut Outbox) {
        let Some(current) = &mut self.current else { return };
        let is_new = current.wait.is_none_or(|before| before.reason != wait.reason);
        current.wait = Some(wait);
        if is_new {
            let (call, Wait { reason, deadline }) = (current.call, wait);
            let producer = Rc::clone(producer);
            outbox.emit(EventKind::Transaction(TransactionEvent::CallBlocked { producer, call, reason, deadline }));
        }
    }

    /// Ends the current call and reports its result.
    pub fn finish(
        &mut self,
        result: Result<(), KafkaError>,
        producer: &Name,
        metrics: &mut Metrics,
        outbox: &mut Outbox,
    ) {
        let Some(current) = self.current.take() else { return };
        if current.call == Call::Flush {
            metrics.flushed(outbox.now().since(current.since));
        }
        if current.wait.is_some() {
            outbox.emit(EventKind::Transaction(TransactionEvent::CallReturned {
                producer: Rc::clone(producer),
                call: current.call,
                waited: outbox.now().since(current.since),
                error: result.as_ref().err().cloned().map(Box::new),
            }));
        }
        if current.command.is_none()
            && let Err(error) = &result
        {
            self.error = Some(error.clone());
        }
        // A send command finishes when its record's future completes.
        if let Some(command) = current.command.filter(|_| current.call != Call::Send) {
            match result {
                Ok(()) => outbox.finish(command, Ok(None)),
                Err(error) => outbox.throw(command, error),
            }
        }
    }
}
