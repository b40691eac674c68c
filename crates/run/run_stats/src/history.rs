//! Keeps the few events that can be the cause of something, so that explaining a long run needs no replay.

use std::rc::Rc;

use audit::{Audit, Harm};
use engine::event::{Api, TopicPartition};
use engine::group::{Callback, ClientMemberState, GroupEvent, MemberState};
use engine::share::{AcknowledgeType, ShareEvent};
use engine::simulation::evidence::heap;
use engine::transaction::{ClientState, TransactionEvent};
use engine::{Command, Duration, Event, EventKind, NodeId, Time};

/// The number of events that are kept. Beyond it, the oldest are dropped.
const EVENTS_MAX: usize = 2_048;
/// How many events of one kind are kept about one broker, partition, client or member.
const REPEATS_MAX: usize = 3;
/// The same for the state changes of a group or a transactional id, of which one story takes several.
const STATES_MAX: usize = 10;
const COMMANDS_MAX: usize = 256;
/// Findings of a harm that are further apart than this can have different causes.
const EPISODE_GAP: Duration = Duration::from_secs(10);

/// The kept events up to some moment, oldest first. Clones share them.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Past(Rc<Vec<(Slot, Rc<Event>)>>);

/// A hash of an event's kind and subject. Events with the same slot replace each other.
type Slot = u64;

/// The latest stretch of time in which records suffered one harm.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Episode {
    /// What had happened when it began. Nothing later can be its cause.
    pub past: Past,
    pub since: Time,
    /// When the latest record was harmed.
    pub until: Time,
    /// How many records had suffered this harm in earlier episodes.
    pub earlier_count: u64,
    count: u64,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct History {
    pub past: Past,
    /// The slots of `past` in ascending order, which counts the events of a slot without a search through all events.
    /// That search would take a twentieth of the time when a broker with thousands of partitions fails.
    slots: Rc<Vec<Slot>>,
    /// By harm.
    episodes: [Episode; 5],
}

impl Past {
    /// The events, newest first.
    pub fn events(&self) -> impl Iterator<Item = &Event> + Clone {
        self.0.iter().rev().map(|(_, event)| &**event)
    }

    fn bytes_beyond(&self, earlier: &Past) -> u64 {
        if Rc::ptr_eq(&self.0, &earlier.0) {
            return 0;
        }
        let known = earlier.0.last().map(|(_, event)| event.index);
        let added = self.events().take_while(|event| Some(event.index) > known).count();
        heap::list::<(Slot, usize)>(self.0.len()) + added as u64 * heap::shared::<Event>(1)
    }
}

impl Episode {
    /// Takes the number of harmed records. More than before extend the episode, or start another after a gap.
    fn note(&mut self, count: u64, past: &Past, now: Time) {
        if count > self.count {
            if self.count == 0 || self.until + EPISODE_GAP < now {
                self.past = past.clone();
                self.since = now;
                self.earlier_count = self.count;
            }
            self.until = now;
        }
        self.count = count;
    }
}

impl History {
    /// The latest episode of a harm. `audit` may be ahead of the history, and its further findings then date from `now`.
    pub fn episode(&self, harm: Harm, audit: &Audit, now: Time) -> Episode {
        let mut episode = self.episodes[harm as usize].clone();
        episode.note(audit.count(harm), &self.past, now);
        episode
    }

    pub(crate) fn note(&mut self, event: &Event) {
        let Some((subject, kept_max)) = subject(&event.kind) else { return };
        let slot = hash(event.kind.name(), subject);
        let events = Rc::make_mut(&mut self.past.0);
        let slots = Rc::make_mut(&mut self.slots);

        // The oldest event of a full slot makes way, or else the oldest of all if the history is full.
        let first = slots.partition_point(|other| *other < slot);
        let is_slot_full = slots.get(first + kept_max - 1) == Some(&slot);
        slots.insert(first, slot);
        let surplus = if is_slot_full {
            let mut same = (0..events.len()).rev().filter(|place| events[*place].0 == slot);
            same.nth(kept_max - 1)
        } else {
            (events.len() == EVENTS_MAX).then_some(0)
        };
        if let Some(place) = surplus {
            let (dropped, _) = events.remove(place);
            slots.remove(slots.partition_point(|other| *other < dropped));
        }
        events.push((slot, Rc::new(event.clone())));
    }

    /// Starts or extends an episode for each harm that has more findings than before.
    pub(crate) fn note_harms(&mut self, audit: &Audit, now: Time) {
        for (harm, episode) in Harm::ALL.into_iter().zip(&mut self.episodes) {
            episode.note(audit.count(harm), &self.past, now);
        }
    }

    pub(crate) fn bytes_beyond(&self, earlier: &History) -> u64 {
        let episodes = self.episodes.iter().zip(&earlier.episodes);
        let of_episodes: u64 = episodes.map(|(own, before)| own.past.bytes_beyond(&before.past)).sum();
        let of_slots = if Rc::ptr_eq(&self.slots, &earlier.slots) { 0 } else { heap::list::<Slot>(self.slots.len()) };
        self.past.bytes_beyond(&earlier.past) + of_slots + of_episodes
    }
}

/// What an event is about: a name and a number, either of which may be unused.
type Subject<'a> = (&'a str, u32);

/// FNV-1a.
fn hash(kind: &str, (name, number): Subject<'_>) -> Slot {
    let bytes = kind.bytes().chain(name.bytes()).chain(number.to_le_bytes());
    bytes.fold(0xcbf2_9ce4_8422_2325, |hash, byte| (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3))
}

fn of_partition(partition: &TopicPartition) -> Option<Subject<'_>> {
    let is_internal = engine::topic_names::INTERNAL_TOPICS.contains(&&*partition.topic);
    (!is_internal).then_some((&partition.topic, partition.partition))
}

fn of_node(node: &NodeId) -> Subject<'_> {
    match node {
        NodeId::Producer { name } | NodeId::Consumer { name } => (name, 0),
        NodeId::Broker { id } => ("", *id),
        NodeId::Controller | NodeId::Admin => ("", u32::MAX),
    }
}

/// Returns the subject of an event that is kept, and how many such events are.
fn subject(event: &EventKind) -> Option<(Subject<'_>, usize)> {
    use EventKind as Kind;
    let subject = match event {
        Kind::CommandApplied { command, .. } => return (!is_routine(command)).then_some((("", 0), COMMANDS_MAX)),
        Kind::LinkChanged { .. } | Kind::ConfigChanged { .. } => return Some((("", 0), COMMANDS_MAX)),
        Kind::Group(GroupEvent::GroupStateChanged { group: name, .. })
        | Kind::Transaction(TransactionEvent::TransactionStateChanged { transactional_id: name, .. }) => {
            return Some(((name, 0), STATES_MAX));
        }
        Kind::CommandFinished { outcome } => {
            let has_failed = outcome.error.is_some() || outcome.partitions.iter().any(|it| it.error.is_some());
            has_failed.then_some(("", 0))?
        }
        Kind::ControllerElected { .. } => ("", 0),
        Kind::BrokerStarted { broker }
        | Kind::BrokerStopped { broker, .. }
        | Kind::BrokerPaused { broker }
        | Kind::BrokerResumed { broker }
        | Kind::BrokerFenced { broker } => ("", *broker),
        Kind::LeaderElected { partition, .. }
        | Kind::LeaderLost { partition }
        | Kind::IsrChanged { partition, .. }
        | Kind::LogTruncated { partition, .. }
        | Kind::LogStartMoved { partition, .. }
        | Kind::SegmentDeleted { partition, .. }
        | Kind::LogCleaned { partition, .. }
        | Kind::ReassignmentStarted { partition, .. }
        | Kind::ReassignmentCompleted { partition, .. }
        | Kind::ReassignmentCancelled { partition, .. } => of_partition(partition)?,
        Kind::TopicCreated { topic: name, .. }
        | Kind::TopicDeleted { topic: name }
        | Kind::PartitionsCreated { topic: name, .. }
        | Kind::ProducerStarted { producer: name, .. }
        | Kind::ProducerClosed { producer: name }
        | Kind::SendFailed { producer: name, .. }
        | Kind::ConsumerFailed { consumer: name, .. } => (&**name, 0),
        Kind::BatchRetried { producer, batch, .. } => (&**producer, batch.partition.partition),
        Kind::DuplicateIgnored { batch, .. } => of_partition(&batch.partition)?,
        Kind::PositionReset { consumer, partition, .. } => (&**consumer, partition.partition),
        Kind::MessageLost { message } if message.api == Api::Produce => {
            of_node(if message.is_response { &message.to } else { &message.from })
        }
        Kind::Group(event) => of_group_event(event)?,
        Kind::Transaction(event) => of_transaction_event(event)?,
        Kind::Share(
            ShareEvent::LocksExpired { range, .. }
            | ShareEvent::LocksReleased { range, .. }
            | ShareEvent::RecordsArchived { range, .. }
            | ShareEvent::RecordsAcknowledged { range, acknowledgement: AcknowledgeType::Release, .. },
        ) => (&*range.group, 0),
        _ => return None,
    };
    Some((subject, REPEATS_MAX))
}

fn of_group_event(event: &GroupEvent) -> Option<Subject<'_>> {
    match event {
        GroupEvent::MemberJoined { member: name, .. }
        | GroupEvent::MemberRemoved { member: name, .. }
        | GroupEvent::MemberIdAssigned { member: name, .. }
        | GroupEvent::MemberReconciled { member: name, state: MemberState::UnrevokedPartitions, .. }
        | GroupEvent::OffsetsRemoved { group: name, .. }
        | GroupEvent::ClientMemberStateChanged { consumer: name, state: ClientMemberState::Stale, .. }
        | GroupEvent::CallbackStarted { consumer: name, callback: Callback::Lost, .. }
        | GroupEvent::PollFailed { consumer: name, .. }
        | GroupEvent::CommitReturned { consumer: name, error: Some(_), .. }
        | GroupEvent::ConsumerClosed { consumer: name } => Some((name, 0)),
        GroupEvent::GroupsLoaded { partition, groups: 1.., .. } => Some(("", *partition)),
        _ => None,
    }
}

fn of_transaction_event(event: &TransactionEvent) -> Option<Subject<'_>> {
    use ClientState::{AbortableError, FatalError, Initializing};
    match event {
        TransactionEvent::ClientCrashed { client }
        | TransactionEvent::ClientFrozen { client }
        | TransactionEvent::ClientThawed { client } => Some(of_node(client)),
        TransactionEvent::ClientStateChanged { producer, state, .. } => {
            let is_kept =
                matches!(state, Initializing | AbortableError | FatalError | ClientState::AbortingTransaction);
            is_kept.then_some((producer, *state as u32))
        }
        TransactionEvent::CallReturned { producer: name, error: Some(_), .. }
        | TransactionEvent::TransactionTimedOut { transactional_id: name, .. }
        | TransactionEvent::TransactionalIdExpired { transactional_id: name, .. } => Some((name, 0)),
        TransactionEvent::CoordinatorLoaded { partition, transactional_ids: 1.., .. } => Some(("", *partition)),
        _ => None,
    }
}

/// Whether an application gives this command all the time, so that it would push out the faults.
fn is_routine(command: &Command) -> bool {
    matches!(
        command,
        Command::Send { .. }
            | Command::PartitionsFor { .. }
            | Command::Flush { .. }
            | Command::Poll { .. }
            | Command::BeginTransaction { .. }
            | Command::SendOffsetsToTransaction { .. }
            | Command::CommitSync { .. }
            | Command::CommitAsync { .. }
            | Command::SharePoll { .. }
            | Command::Acknowledge { .. }
            | Command::FetchOnce { .. }
    )
}

#[cfg(test)]
mod tests {
    use engine::Moment;

    use super::*;

    /// Notes a start of each of these brokers, and returns the indexes of the kept events, oldest first.
    fn kept(brokers: impl IntoIterator<Item = u32>) -> Vec<u64> {
        let mut history = History::default();
        for (index, broker) in (0..).zip(brokers) {
            let kind = EventKind::BrokerStarted { broker };
            history.note(&Event { index, moment: Moment::default(), cause: None, kind });
        }
        history.past.0.iter().map(|(_, event)| event.index).collect()
    }

    #[test]
    fn only_the_latest_events_about_one_subject_are_kept() {
        assert_eq!(kept([1, 2, 1, 1, 1, 2, 1]), [1, 3, 4, 5, 6]);
    }

    #[test]
    fn events_that_a_full_history_has_dropped_no_longer_count_for_their_subject() {
        let others = 1..=EVENTS_MAX as u32;
        let indexes = kept([0; REPEATS_MAX].into_iter().chain(others).chain([0]));
        let end = (REPEATS_MAX + EVENTS_MAX + 1) as u64;
        assert_eq!(indexes, Vec::from_iter(end - EVENTS_MAX as u64..end));
    }
}
