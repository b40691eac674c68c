//! What each client is doing, and which timers will end a wait.
//!
//! Snapshots cannot gain fields, so these types complement them. Get them from
//! [`Simulation::inspect`](crate::Simulation::inspect).

pub use clients::inspection::{
    CommitTiming, ConsumerInspection, ConsumerState, PollDeadline, ProducerCondition, ProducerInspection,
};
use protocol::ids::Name;
use protocol::time::Time;

/// The clients and the timers of a simulation at one moment.
#[derive(Clone, Debug, Default)]
pub struct Inspection {
    /// The latest instance of each consumer, and then of each share consumer, in the order of the snapshot.
    pub consumers: Vec<ConsumerInspection>,
    /// The latest instance of each producer, in the order of the snapshot.
    pub producers: Vec<ProducerInspection>,
    /// The members that the coordinators know, with the consumers behind them.
    pub members: Vec<Member>,
    /// The timers that will expire unless something intervenes, the earliest first. A session that heartbeats keep
    /// alive is not among them, and neither is a poll interval that the application will meet.
    pub timers: Vec<Timer>,
}

/// A member of a group, as its coordinator knows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Member {
    /// The member id.
    pub id: Name,
    /// The name of the consumer that joined with this id.
    pub consumer: Name,
    /// False if that consumer has restarted or has joined again under another id.
    pub is_current: bool,
}

/// A running timer that somebody waits for.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Timer {
    /// What happens when it expires.
    pub kind: TimerKind,
    /// Whose timer it is.
    pub owner: Owner,
    /// When it started.
    pub since: Time,
    /// When it expires.
    pub until: Time,
    /// The config that sets its length.
    pub config: &'static str,
}

/// What happens when a [`Timer`] expires.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TimerKind {
    /// A consumer exceeds `max.poll.interval.ms`.
    PollInterval,
    /// A consumer notices that it has exceeded `max.poll.interval.ms`.
    PollCheck,
    /// The coordinator removes a member whose heartbeats have stopped.
    Session,
    /// The coordinator removes the member that a consumer was before it restarted or rejoined.
    OldSession,
    /// The coordinator stops waiting for more members of a new classic group.
    InitialDelay,
    /// The coordinator stops waiting for the members of a classic group to rejoin.
    RebalanceTimeout,
    /// The records that a stopped share consumer has acquired become available again.
    RecordLock,
    /// A client whose metadata lacks partitions refreshes it.
    Metadata,
    /// The coordinator aborts an open transaction.
    Transaction,
    /// A blocked producer call throws.
    BlockedCall,
    /// The controller fences a broker whose heartbeats have stopped.
    BrokerSession,
    /// A leader removes a follower that has stopped fetching from the ISR.
    ReplicaLag,
}

/// What a [`Timer`] belongs to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Owner {
    /// A consumer or a share consumer, by name.
    Consumer(Name),
    /// A producer, by name.
    Producer(Name),
    /// A group, by id.
    Group(Name),
    /// A transaction, by its transactional id.
    Transaction(Name),
    /// A broker, by id.
    Broker(u32),
}

impl Inspection {
    /// The consumer or share consumer with this name.
    pub fn consumer(&self, name: &str) -> Option<&ConsumerInspection> {
        self.consumers.iter().find(|consumer| *consumer.name == *name)
    }

    /// The producer with this name.
    pub fn producer(&self, name: &str) -> Option<&ProducerInspection> {
        self.producers.iter().find(|producer| *producer.name == *name)
    }

    /// The member with this member id.
    pub fn member(&self, id: &str) -> Option<&Member> {
        self.members.iter().find(|member| *member.id == *id)
    }

    /// The timers of a consumer, the earliest first.
    pub fn timers_of_consumer<'a>(&'a self, name: &str) -> impl Iterator<Item = &'a Timer> {
        self.timers.iter().filter(move |timer| matches!(&timer.owner, Owner::Consumer(own) if **own == *name))
    }

    /// The earliest timer of a kind that belongs to an owner.
    pub fn timer(&self, kind: TimerKind, owner: &Owner) -> Option<&Timer> {
        self.timers.iter().find(|timer| timer.kind == kind && timer.owner == *owner)
    }
}
