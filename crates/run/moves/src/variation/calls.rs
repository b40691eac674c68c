//! Adds the transactional calls that a producer's commands lack, because they were given without transactions.
//!
//! A send outside a transaction begins one. That is committed once it has written to each of the producer's topics, or
//! before it writes to one of them again. A crash between two related sends therefore still falls between them.

use engine::Command;
use engine::scenario::ProducerSpec;

use crate::variation::configs::TRANSACTIONAL_ID;
use crate::variation::configs::has_id;

#[derive(Clone, Debug, PartialEq)]
enum Phase {
    /// It is not running, skips transactional calls, or leaves them to its workload.
    Unmanaged,
    /// It has no `transactional.id`, so a transactional call would throw.
    Plain,
    Uninitialized,
    Ready,
    /// In a transaction that a command began.
    Open,
    /// In an added transaction, which has written to these topics.
    Added(Vec<String>),
}

/// The commands of one producer so far.
pub struct Program {
    pub name: String,
    topic_count: usize,
    phase: Phase,
}

impl Program {
    /// `commands` are all those of the run.
    pub fn new(name: &str, commands: &mut dyn Iterator<Item = &Command>) -> Program {
        let mut topics = Vec::new();
        for command in commands {
            if let Command::Send { producer, topic, .. } = command
                && producer == name
                && !topics.contains(&topic)
            {
                topics.push(topic);
            }
        }
        Program { name: name.to_owned(), topic_count: topics.len(), phase: Phase::Unmanaged }
    }

    /// Follows a command that runs as it is.
    pub fn follow(&mut self, command: &Command) {
        self.phase = match command {
            _ if producer_of(command) != Some(&self.name) => return,
            Command::Producer(spec) if !has_id(spec) => Phase::Plain,
            Command::Producer(spec) => {
                let is_automatic = spec.workload.as_ref().is_some_and(|it| it.records_per_transaction.is_some());
                if spec.configs.contains_key(TRANSACTIONAL_ID) && !is_automatic {
                    Phase::Uninitialized
                } else {
                    Phase::Unmanaged
                }
            }
            _ if matches!(self.phase, Phase::Unmanaged | Phase::Plain) => return,
            Command::Crash { .. } | Command::Close { .. } => Phase::Unmanaged,
            Command::BeginTransaction { .. } => Phase::Open,
            Command::InitTransactions { .. } | Command::CommitTransaction { .. } | Command::AbortTransaction { .. } => {
                Phase::Ready
            }
            _ => return,
        };
    }

    /// A command with the calls that it needs. A call that would only throw is left out.
    pub fn complete(&mut self, mut command: Command) -> Vec<Command> {
        if producer_of(&command) != Some(&self.name) {
            return vec![command];
        }
        let is_open = matches!(self.phase, Phase::Open | Phase::Added(_));
        let applies = match (&mut command, &self.phase) {
            (Command::SetWorkload { workload: Some(workload), .. }, phase) => {
                let size = workload.records_per_transaction.or(workload.burst).unwrap_or(1);
                workload.records_per_transaction = (*phase != Phase::Plain).then_some(size);
                true
            }
            (_, Phase::Unmanaged) => true,
            (Command::Send { topic, .. }, Phase::Uninitialized | Phase::Ready | Phase::Added(_)) => {
                let topic = topic.clone();
                return self.send(topic, command);
            }
            (Command::InitTransactions { .. }, phase) => *phase == Phase::Uninitialized,
            (Command::BeginTransaction { .. }, phase) => *phase == Phase::Ready,
            (Command::CommitTransaction { .. } | Command::AbortTransaction { .. }, _) => is_open,
            _ => true,
        };
        if !applies {
            return Vec::new();
        }
        let ends = matches!((&command, &self.phase), (Command::Close { .. }, Phase::Added(_)));
        self.follow(&command);
        let init = if matches!(command, Command::Producer(_)) { self.initialize() } else { None };
        ends.then(|| self.commit()).into_iter().chain([command]).chain(init).collect()
    }

    fn send(&mut self, topic: String, send: Command) -> Vec<Command> {
        let mut calls = Vec::from_iter(self.initialize());
        let mut written = match std::mem::replace(&mut self.phase, Phase::Ready) {
            Phase::Added(written) => written,
            _ => Vec::new(),
        };
        if written.contains(&topic) {
            calls.push(self.commit());
            written.clear();
        }
        if written.is_empty() {
            calls.push(Command::BeginTransaction { producer: self.name.clone() });
        }
        calls.push(send);
        written.push(topic);
        if written.len() < self.topic_count {
            self.phase = Phase::Added(written);
        } else {
            calls.push(self.commit());
        }
        calls
    }

    fn initialize(&mut self) -> Option<Command> {
        (self.phase == Phase::Uninitialized).then(|| {
            self.phase = Phase::Ready;
            Command::InitTransactions { producer: self.name.clone(), timeout_ms: None }
        })
    }

    fn commit(&self) -> Command {
        Command::CommitTransaction { producer: self.name.clone(), timeout_ms: None }
    }
}

/// The client of a command that can affect a producer's transactions.
pub fn producer_of(command: &Command) -> Option<&String> {
    match command {
        Command::Producer(ProducerSpec { name: producer, .. })
        | Command::Crash { client: producer }
        | Command::Send { producer, .. }
        | Command::SetWorkload { producer, .. }
        | Command::ResumeWorkload { producer }
        | Command::Close { producer, .. }
        | Command::InitTransactions { producer, .. }
        | Command::BeginTransaction { producer }
        | Command::CommitTransaction { producer, .. }
        | Command::AbortTransaction { producer, .. } => Some(producer),
        _ => None,
    }
}
