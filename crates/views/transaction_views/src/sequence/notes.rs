//! The events that are written on a lifeline, and their words.

use analysis::transactions::marker_of;
use engine::event::{BatchView, NodeId, TopicPartition};
use engine::group::{Callback, ClientMemberState, GroupEvent, GroupState, RemovalReason};
use engine::share::ShareEvent;
use engine::transaction::{Call, TransactionEvent, TransactionState};
use engine::{Command, Event, EventKind, KafkaError, Time};
use flow::records::marker_tone;
use picture::Tone;
use units::count;
use viewkit::KeyStyles;
use viewkit::Milestone;

use crate::badge::Badge;
use flow::records::marker_word;

/// On whose lifeline an event is written.
#[derive(Debug)]
pub enum Site<'a> {
    Node(NodeId),
    /// It starts, stops or halts this process.
    Process(NodeId),
    /// The leader of this partition, once it has been written to.
    Leader(&'a TopicPartition),
}

/// How a note looks, and what it means for the lifeline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A write to one of Kafka's own logs, or a marker: solid.
    Write,
    Plain,
    /// Plain, and folded where room is short, because the requests that follow the call say as much.
    Call,
    /// Plain, and the pause before it is explained as the wait for more members.
    InitialJoin,
    /// A line across the picture. The lifeline ends.
    Crash,
    Stop,
    Start,
}

#[derive(Debug)]
pub struct Note {
    /// From the longest to the shortest.
    pub wordings: Vec<String>,
    pub tone: Tone,
    pub kind: Kind,
    pub names: Vec<String>,
    /// The partition that it is about.
    pub partition: Option<TopicPartition>,
    pub badge: Option<Badge>,
    /// The lane from which an arrow leads to it.
    pub writer: Option<usize>,
}

/// The notes that explain what a participant does or notices, each with its site.
pub fn remark(event: &Event) -> Option<(Site<'_>, Note)> {
    let producer = |name: &str| Site::Node(NodeId::Producer { name: name.into() });
    let consumer = |name: &str| Site::Process(NodeId::Consumer { name: name.into() });
    let broker = |id: u32| Site::Node(NodeId::Broker { id });
    let on_range = |words: &str, range: &engine::share::RecordRange, tone| {
        let first = range.first_offset;
        let last = range.last_offset;
        let words = if first == last { format!("{words} {first}") } else { format!("{words} {first} to {last}") };
        (broker(range.broker), plain(words, tone))
    };
    Some(match &event.kind {
        EventKind::BatchAcknowledged { producer: name, base_offset: None, .. } => {
            (producer(name), plain("Treated as sent", Tone::Accent))
        }
        EventKind::RecordPartitioned { producer: name, record, .. } if record.command.is_some() => {
            // The call may have waited for metadata or memory.
            let end = if event.moment.time > record.timestamp { " joins a batch" } else { "" };
            let key = record.key_text.as_deref().unwrap_or_default();
            (producer(name), plain(format!("send({key}){end}"), Tone::Accent).kind(Kind::Call))
        }
        EventKind::BatchRetried { producer: name, error, .. } => match &*error.error {
            "REQUEST_TIMED_OUT" => (producer(name), plain("Request timed out", Tone::Warn)),
            "NETWORK_EXCEPTION" => (producer(name), plain("Connection lost", Tone::Warn)),
            _ => return None,
        },
        EventKind::Group(GroupEvent::ClientMemberStateChanged {
            consumer: name,
            state: ClientMemberState::Stale,
            before,
        }) => match before {
            // With KIP-848, Java checks the timer only when its network thread wakes up, as for a heartbeat.
            ClientMemberState::Leaving => {
                (consumer(name), plain("Notices the poll timeout", Tone::Bad).or("Sees timeout"))
            }
            _ => (consumer(name), plain("Poll timeout expired", Tone::Bad).or("Poll timeout")),
        },
        EventKind::Transaction(TransactionEvent::ClientStateChanged { producer: name, state, .. }) => {
            let method = analysis::call::call_into(*state)?.method();
            let verb = method.split('T').next().unwrap_or(method);
            (producer(name), plain(format!("{method}()"), Tone::Accent).or(verb).kind(Kind::Call))
        }
        EventKind::CommandApplied { command, .. } => match &**command {
            Command::StopPoll { consumer: name } => (consumer(name), plain("Stops polling", Tone::Warn)),
            Command::ResumePoll { consumer: name } => (consumer(name), plain("Polls again", Tone::Accent)),
            Command::Seek { consumer: name, offset, .. } => {
                (consumer(name), plain(format!("Seeks to {offset}"), Tone::Accent))
            }
            Command::HoldFetches { broker: id } => (broker(*id), plain("Stops fetching", Tone::Warn)),
            Command::ReleaseFetches { broker: id } => (broker(*id), plain("Fetches again", Tone::Accent)),
            _ => return None,
        },
        EventKind::Share(ShareEvent::RecordsAcquired { range, .. }) => on_range("Locks", range, Tone::Warn),
        EventKind::Share(ShareEvent::LocksExpired { range, .. }) => on_range("Lock expired:", range, Tone::Bad),
        EventKind::Share(ShareEvent::RecordsAcknowledged { range, acknowledgement, .. }) => {
            on_range(acknowledgement.name(), range, Tone::Accent)
        }
        _ => return None,
    })
}

pub fn site(event: &Event) -> Option<Site<'_>> {
    remark(event).map(|(site, _)| site).or_else(|| usual_site(event))
}

fn usual_site(event: &Event) -> Option<Site<'_>> {
    let at_broker = |id: &u32| Site::Node(NodeId::Broker { id: *id });
    let is_users = |partition: &TopicPartition| !partition.topic.starts_with("__");
    Some(match &event.kind {
        EventKind::BatchAppended { broker, batch, .. } | EventKind::DuplicateIgnored { broker, batch, .. } => {
            is_users(&batch.partition).then(|| at_broker(broker))?
        }
        EventKind::BatchReplicated { broker, partition, .. }
        | EventKind::FollowerHighWatermarkAdvanced { broker, partition, .. } => {
            is_users(partition).then(|| at_broker(broker))?
        }
        EventKind::HighWatermarkAdvanced { partition, .. }
        | EventKind::IsrChanged { partition, .. }
        | EventKind::LeaderElected { partition, leader_epoch: 1.., .. } => {
            is_users(partition).then_some(Site::Leader(partition))?
        }
        EventKind::RecordsRead { consumer, .. } | EventKind::ConsumerFailed { consumer, .. } => {
            Site::Node(NodeId::Consumer { name: consumer.clone() })
        }
        EventKind::CommandApplied { command, .. } => match &**command {
            engine::Command::DropResponse { producer } => {
                Site::Node(NodeId::Producer { name: producer.as_str().into() })
            }
            _ => return None,
        },
        EventKind::SendFailed { producer, .. } => Site::Node(NodeId::Producer { name: producer.clone() }),
        EventKind::BrokerStopped { broker, .. }
        | EventKind::BrokerStarted { broker }
        | EventKind::BrokerPaused { broker }
        | EventKind::BrokerResumed { broker }
        | EventKind::BrokerFenced { broker } => {
            (event.moment.time > Time::ZERO).then_some(Site::Process(NodeId::Broker { id: *broker }))?
        }
        EventKind::Transaction(event) => match event {
            TransactionEvent::TransactionStateLogged { broker, .. }
            | TransactionEvent::TransactionTimedOut { broker, .. }
            | TransactionEvent::ProducerFenced { broker, .. }
            | TransactionEvent::MarkerAppended { broker, .. }
            | TransactionEvent::CoordinatorLoaded { broker, transactional_ids: 1.., .. }
            | TransactionEvent::TransactionStateChanged {
                broker,
                state: TransactionState::PrepareCommit | TransactionState::PrepareAbort,
                ..
            } => at_broker(broker),
            TransactionEvent::LastStableOffsetAdvanced { partition, .. } => {
                is_users(partition).then_some(Site::Leader(partition))?
            }
            TransactionEvent::CallReturned { producer, call, error, .. } => {
                let is_told = matches!(call, Call::InitTransactions | Call::CommitTransaction | Call::AbortTransaction);
                (is_told || error.is_some()).then(|| Site::Node(NodeId::Producer { name: producer.clone() }))?
            }
            TransactionEvent::ClientCrashed { client }
            | TransactionEvent::ClientFrozen { client }
            | TransactionEvent::ClientThawed { client } => Site::Process(client.clone()),
            _ => return None,
        },
        EventKind::Group(event) => match event {
            GroupEvent::GroupStateChanged { broker, .. }
            | GroupEvent::MemberRemoved { broker, .. }
            | GroupEvent::GroupsLoaded { broker, groups: 1.., .. } => at_broker(broker),
            GroupEvent::CallbackStarted { partitions, .. } if partitions.is_empty() => return None,
            GroupEvent::CallbackStarted { consumer, .. }
            | GroupEvent::PollFailed { consumer, .. }
            | GroupEvent::CommitReturned { consumer, error: Some(_), .. }
            | GroupEvent::ConsumerClosed { consumer } => Site::Node(NodeId::Consumer { name: consumer.clone() }),
            _ => return None,
        },
        _ => return None,
    })
}

/// The color of an event that gets a dot on the time bar.
pub fn milestone(event: &Event) -> Option<Milestone> {
    let is_milestone = match &event.kind {
        EventKind::Transaction(event) => matches!(
            event,
            TransactionEvent::TransactionStateLogged { .. }
                | TransactionEvent::MarkerAppended { .. }
                | TransactionEvent::TransactionTimedOut { .. }
                | TransactionEvent::ClientCrashed { .. }
        ),
        EventKind::Group(event) => matches!(event, GroupEvent::GroupStateChanged { .. }),
        kind => matches!(kind, EventKind::BrokerStopped { .. } | EventKind::SendFailed { .. }),
    };
    let note = is_milestone.then(|| Note::of(event, &KeyStyles::default(), &TopicPartition::to_string))?;
    let short_label = note.wordings.last().cloned();
    Some(Milestone { sentence: event.description(), short_label, tone: note.tone })
}

pub fn plain(wording: impl Into<String>, tone: Tone) -> Note {
    let wordings = vec![wording.into()];
    Note { wordings, partition: None, tone, kind: Kind::Plain, names: Vec::new(), badge: None, writer: None }
}

fn failure(error: &KafkaError) -> Note {
    let name = error.exception.rsplit('.').next().filter(|name| !name.is_empty()).unwrap_or(&error.error);
    plain(name, Tone::Bad).or(name.trim_end_matches("Exception"))
}

type PartitionName<'a> = &'a dyn Fn(&TopicPartition) -> String;

impl Note {
    pub fn of(event: &Event, keys: &KeyStyles, name: PartitionName<'_>) -> Note {
        if let Some((_, note)) = remark(event) {
            return note;
        }
        match &event.kind {
            EventKind::BatchAppended { batch, base_offset, .. } => {
                let BatchView { partition, records, .. } = batch;
                let key = records.first().and_then(|record| record.key_text.as_deref());
                let what = match key {
                    Some(key) if records.len() == 1 && !key.is_empty() => key.to_owned(),
                    _ => count(records.len(), "record"),
                };
                let note = plain(format!("{what} at offset {base_offset}"), keys.of(key).tone).within(partition);
                note.or(format!("{what} at {base_offset}")).named(format!("record:{partition}@{base_offset}"))
            }
            EventKind::RecordsRead { records, .. } => {
                let tone = keys.of(records.first().and_then(|record| record.key_text.as_deref())).tone;
                let number = count(records.len(), "record");
                match records.first().and_then(|record| record.key_text.as_deref()) {
                    Some(key) if records.len() == 1 && !key.is_empty() => plain(format!("Reads {key}"), tone).or(key),
                    _ => plain(format!("Reads {number}"), tone).or(number),
                }
            }
            EventKind::HighWatermarkAdvanced { partition, high_watermark } => {
                let note = plain(format!("High watermark {high_watermark}"), Tone::Accent);
                note.or(format!("HW {high_watermark}")).within(partition).named("high-watermark")
            }
            EventKind::IsrChanged { partition, before, isr, .. } => {
                let tone = if isr.len() > before.len() { Tone::Good } else { Tone::Warn };
                let note = plain(format!("{} in sync", count(isr.len(), "replica")), tone);
                note.within(partition).named("isr")
            }
            EventKind::LeaderElected { partition, .. } => plain("Elected", Tone::Accent).within(partition),
            EventKind::CommandApplied { .. } => plain("Next ack will be lost", Tone::Warn).or("Drop a response"),
            EventKind::DuplicateIgnored { .. } => {
                plain("Duplicate ignored", Tone::Warn).or("Duplicate").named("duplicate")
            }
            EventKind::SendFailed { error, .. } | EventKind::ConsumerFailed { error, .. } => failure(error),
            EventKind::BrokerStopped { is_clean: false, .. } => plain("Crash", Tone::Bad).kind(Kind::Crash),
            EventKind::BrokerStopped { .. } => plain("Stopped", Tone::Dim).kind(Kind::Stop),
            EventKind::BrokerStarted { .. } => plain("Started", Tone::Accent).kind(Kind::Start),
            EventKind::BrokerPaused { .. } => plain("Paused", Tone::Warn),
            EventKind::BrokerResumed { .. } => plain("Resumed", Tone::Accent),
            EventKind::BrokerFenced { .. } => plain("Declared dead (fenced)", Tone::Warn).or("Declared dead"),
            EventKind::Transaction(inner) => Note::of_transaction(inner),
            EventKind::Group(inner) => Note::of_group(inner, name),
            other => plain(other.description(), Tone::Dim),
        }
    }

    fn of_transaction(event: &TransactionEvent) -> Note {
        let tone = |state: &TransactionState| marker_of(*state).map_or(Tone::Dim, marker_tone);
        match event {
            TransactionEvent::TransactionStateLogged { state, .. } => {
                let kind = if marker_of(*state).is_some() { Kind::Write } else { Kind::Plain };
                plain(state.name(), tone(state)).kind(kind).named(format!("state:{}", state.name()))
            }
            TransactionEvent::TransactionStateChanged { state, .. } => plain("Replicated", tone(state)),
            TransactionEvent::MarkerAppended { partition, marker, offset, .. } => {
                let word = marker_word(*marker);
                let note = plain(format!("{word} at {offset}"), marker_tone(*marker)).within(partition);
                note.kind(Kind::Write).named(format!("marker:{word}")).named(format!("marker:{partition}@{offset}"))
            }
            TransactionEvent::LastStableOffsetAdvanced { last_stable_offset: offset, .. } => {
                plain(format!("Last stable offset {offset}"), Tone::Accent).or(format!("LSO {offset}"))
            }
            TransactionEvent::TransactionTimedOut { .. } => {
                plain("Periodic check: timed out", Tone::Warn).or("Check: timed out").or("Timed out").named("timeout")
            }
            TransactionEvent::ProducerFenced { epoch, .. } => plain(format!("Rejects epoch {epoch}"), Tone::Bad),
            TransactionEvent::CoordinatorLoaded { .. } => takeover(),
            TransactionEvent::CallReturned { error: Some(error), .. } => failure(error),
            TransactionEvent::CallReturned { .. } => plain("Call returns", Tone::Accent),
            TransactionEvent::ClientCrashed { .. } => plain("Crash", Tone::Bad).kind(Kind::Crash),
            TransactionEvent::ClientFrozen { .. } => plain("Frozen", Tone::Warn),
            TransactionEvent::ClientThawed { .. } => plain("Resumed", Tone::Accent),
            other => plain(other.name(), Tone::Dim),
        }
    }

    fn of_group(event: &GroupEvent, name: PartitionName<'_>) -> Note {
        match event {
            GroupEvent::GroupStateChanged { state, .. } => {
                let tone = match state {
                    GroupState::Stable => Tone::Good,
                    GroupState::Empty | GroupState::Dead => Tone::Dim,
                    _ => Tone::Warn,
                };
                let note = plain(state.name(), tone).or(state.name().trim_end_matches("Rebalance"));
                // The arrows are the point, and a state in between should not outshine them.
                note.kind(if tone == Tone::Warn { Kind::Plain } else { Kind::Write })
                    .named(format!("state:{}", state.name()))
            }
            GroupEvent::MemberRemoved { reason: RemovalReason::Left, .. } => plain("Member left", Tone::Dim),
            GroupEvent::MemberRemoved { reason: RemovalReason::SessionExpired, .. } => {
                plain("Session expired", Tone::Bad).named("timeout")
            }
            GroupEvent::MemberRemoved { reason: RemovalReason::Replaced, .. } => plain("Member id replaced", Tone::Dim),
            GroupEvent::MemberRemoved { .. } => plain("Member removed", Tone::Bad),
            GroupEvent::GroupsLoaded { .. } => takeover(),
            GroupEvent::CallbackStarted { callback, partitions, .. } => {
                let (verb, tone) = match callback {
                    Callback::Assigned => ("Gets", Tone::Good),
                    Callback::Revoked => ("Revokes", Tone::Warn),
                    Callback::Lost => ("Loses", Tone::Bad),
                };
                let listed: Vec<String> = partitions.iter().take(16).map(name).collect();
                let number = partitions.len() as u64;
                let note = plain(format!("{verb} {}", listed.join(" ")), tone);
                note.or(format!("{verb} {}", count(number, "partition"))).or(format!("{verb} {number}"))
            }
            GroupEvent::PollFailed { error, .. } | GroupEvent::CommitReturned { error: Some(error), .. } => {
                failure(error)
            }
            GroupEvent::ConsumerClosed { .. } => plain("Closed", Tone::Dim).kind(Kind::Stop),
            other => plain(other.name(), Tone::Dim),
        }
    }

    /// A request that a broker sends to itself, which has no arrow.
    pub fn to_itself(api: engine::event::Api) -> Note {
        plain(format!("{api} to itself"), Tone::Dim).or(api.to_string()).named(format!("request:{api}"))
    }

    /// The room that the badge of its harm takes.
    pub fn badge_width(&self) -> f32 {
        self.badge.map_or(0.0, Badge::width)
    }

    pub fn or(mut self, shorter: impl Into<String>) -> Note {
        self.wordings.push(shorter.into());
        self
    }

    fn within(self, partition: &TopicPartition) -> Note {
        Note { partition: Some(partition.clone()), ..self }
    }

    fn kind(self, kind: Kind) -> Note {
        Note { kind, ..self }
    }

    fn named(mut self, name: impl Into<String>) -> Note {
        self.names.push(name.into());
        self
    }
}

fn takeover() -> Note {
    plain("Takes over as coordinator", Tone::Accent).or("Takes over").named("takeover")
}
