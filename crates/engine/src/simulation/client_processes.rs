//! Freezes, thaws and crashes client processes, and passes records between the clients of one process.
//!
//! Broker processes are in `processes.rs`. A crashed producer restarts as a new instance with the same name.

use std::rc::Rc;

use clients::producer::Outgoing;
use protocol::command::Command;
use protocol::error::InputError;
use protocol::event::{Event, EventKind};
use protocol::ids::{NodeId, Target};
use protocol::snapshot::{ClientProcess, ProducerState};
use protocol::transaction::TransactionEvent;
use runtime::outbox::Copied;
use runtime::queue::{Body, Entry, Timer};

use super::Simulation;
use super::resolve::{Act, known};

/// What happens to a client's process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum ProcessFault {
    Freeze,
    Thaw,
    Crash,
}

impl Simulation {
    /// Resolves the client, and checks that its process state allows the command.
    pub(super) fn resolve_client(&self, command: &Command) -> Result<Act, InputError> {
        let (name, fault) = match command {
            Command::Freeze { client } => (client, ProcessFault::Freeze),
            Command::Thaw { client } => (client, ProcessFault::Thaw),
            Command::Crash { client } => (client, ProcessFault::Crash),
            _ => unreachable!("the command is not for a client's process"),
        };
        let target = match (self.find_producer(name), self.find_consumer(name), self.find_share(name)) {
            (Some(producer), ..) => Target::Producer(producer),
            (None, _, Some(share)) => Target::Share(share),
            (None, Some(consumer), None) => Target::Consumer(consumer),
            (None, None, None) => {
                let producers = self.producers.iter().map(|producer| &*producer.plan.name);
                let names: Vec<&str> =
                    producers.chain(self.newest_consumers().map(|consumer| &*consumer.plan.name)).collect();
                let text = format!("There is no producer or consumer \"{name}\".");
                return Err(InputError::new("command.unknown_client", text).at("client").hint(known(&names)));
            }
        };
        let process = self.client_process(target);
        let is_closed = match target {
            Target::Producer(number) => self.producers[number as usize].state == ProducerState::Closed,
            _ => false,
        };
        let is_possible = match fault {
            ProcessFault::Freeze => process == ClientProcess::Running && !is_closed,
            ProcessFault::Thaw => process == ClientProcess::Frozen,
            ProcessFault::Crash => process != ClientProcess::Crashed && !is_closed,
        };
        if is_possible {
            return Ok(Act::Client(target, fault));
        }
        let (is, hint) = match process {
            ClientProcess::Crashed => ("has crashed", "Start it again first."),
            _ if is_closed => ("is closed", "Start it again first."),
            ClientProcess::Frozen => ("is frozen", "Thaw it first."),
            ClientProcess::Running => ("is running", "Freeze it first."),
        };
        Err(InputError::new("command.client_state", format!("\"{name}\" {is}.")).at("client").hint(hint))
    }

    pub(super) fn client_process(&self, target: Target) -> ClientProcess {
        match target {
            Target::Producer(number) => self.producers[number as usize].process,
            Target::Consumer(number) => self.consumers[number as usize].process,
            Target::Share(number) => self.shares[number as usize].process,
            _ => ClientProcess::Running,
        }
    }

    fn client_node(&self, target: Target) -> NodeId {
        match target {
            Target::Consumer(number) => self.consumers[number as usize].node(),
            Target::Share(number) => self.shares[number as usize].node(),
            Target::Producer(number) => self.producers[number as usize].node(),
            other => unreachable!("{other:?} is no client"),
        }
    }

    /// Sends the records that consumers have forwarded. They are dropped if the producer is missing, closed or crashed.
    pub(super) fn send_copies(&mut self, trace: &mut Vec<Event>) {
        for Copied { producer, topic, record, source } in std::mem::take(&mut self.runtime.copied) {
            let Some(number) = self.find_producer(&producer) else { continue };
            let producer = &mut self.producers[number as usize];
            if producer.state == ProducerState::Closed || producer.process == ClientProcess::Crashed {
                continue;
            }
            let cause = trace.last().map(|event| event.index);
            let mut outbox = self.runtime.open(self.moment, trace);
            outbox.cause = cause;
            producer.call_send(Outgoing::copy(&record, topic, source), &mut outbox);
            producer.run(&mut outbox);
        }
    }

    /// Holds entries for frozen clients, drops those for crashed clients, and returns all others.
    #[inline]
    pub(super) fn intercept_client(&mut self, entry: Entry, outbox_of: &mut Vec<Event>) -> Option<Entry> {
        match self.client_process(entry.target) {
            ClientProcess::Running => Some(entry),
            ClientProcess::Frozen => {
                self.frozen.push(entry);
                None
            }
            ClientProcess::Crashed => {
                if let Body::Message(view, ..) = &entry.body
                    && view.is_notable
                {
                    let mut outbox = self.runtime.open(self.moment, outbox_of);
                    outbox.emit_cause(EventKind::MessageLost { message: Rc::clone(view) });
                }
                None
            }
        }
    }

    /// SIGSTOP, SIGCONT or SIGKILL.
    pub(super) fn signal_client(&mut self, target: Target, fault: ProcessFault, trace: &mut Vec<Event>) {
        let client = self.client_node(target);
        let (process, event) = match fault {
            ProcessFault::Freeze => (ClientProcess::Frozen, TransactionEvent::ClientFrozen { client }),
            ProcessFault::Thaw => (ClientProcess::Running, TransactionEvent::ClientThawed { client }),
            ProcessFault::Crash => (ClientProcess::Crashed, TransactionEvent::ClientCrashed { client }),
        };
        let mut outbox = self.runtime.open(self.moment, trace);
        outbox.emit_cause(EventKind::Transaction(event));
        match target {
            Target::Consumer(number) => self.consumers[number as usize].set_process(process, &mut outbox),
            Target::Share(number) => self.shares[number as usize].set_process(process, &mut outbox),
            Target::Producer(number) if fault == ProcessFault::Crash => {
                self.producers[number as usize].crash(&mut outbox);
                outbox.hang_up(target, None);
            }
            Target::Producer(number) => self.producers[number as usize].process = process,
            other => unreachable!("{other:?} is no client"),
        }
        if fault == ProcessFault::Freeze {
            return;
        }
        // After a thaw the backlog is handled in order: messages, then timers, then deferred calls. After a crash it is
        // dropped.
        let now = self.moment.time;
        for entry in self.frozen.extract_if(.., |entry| entry.target == target).collect::<Vec<_>>() {
            if fault == ProcessFault::Thaw {
                self.runtime.queue.push_again(now, entry);
            }
        }
        if fault == ProcessFault::Thaw {
            self.runtime.queue.push_caused(now, target, Body::Timer(Timer::Wake), self.runtime.cause);
        }
    }
}
