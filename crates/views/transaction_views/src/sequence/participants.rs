//! Chooses the participants of the sequence diagram and their order. A lifeline is the vertical line of one
//! participant. A lane is the column of one lifeline.

use std::collections::BTreeMap;

use engine::event::{Api, MessageView, Name, TopicPartition};
use engine::transaction::TransactionEvent;
use engine::{Event, EventKind, NodeId, Snapshot};
use ordering::Order;
use viewkit::layout::Attention;
use viewkit::{Find, Subject};

use super::digest::{Digest, Service};
use super::notes::{self, Site};
use super::scope::{Scope, is_of_groups};
use super::{followers, interests};

/// The node for the "any broker" lifeline, which receives requests for metadata, a coordinator or a producer id.
pub const ANY_BROKER: NodeId = NodeId::Broker { id: u32::MAX };
/// The node for the lifeline of the `__transaction_state` log. It does not represent a particular broker.
pub const TRANSACTION_LOG: NodeId = NodeId::Broker { id: u32::MAX - 1 };
/// The minimum lane width for showing the transaction log. The second value applies if there is a `read_committed`
/// consumer, whose heading is longer.
const PITCH_WITH_LOG: (f32, f32) = (94.0, 110.0);
const CONFIGS_MAX: usize = 4;
/// If there are at least this many lanes, brokers that receive no requests are omitted.
const CROWD: usize = 5;

/// A participant's role. The variants are in drawing order, from left to right.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Role {
    AnyBroker,
    Admin,
    Producer,
    Coordinator,
    Leader,
    Follower,
    Broker,
    Controller,
    Consumer,
}

#[derive(Debug)]
pub struct Lane {
    pub node: NodeId,
    pub service: Service,
    pub role: Role,
    /// The partitions that this participant writes to. Each partition is paired with the key of its first record.
    pub partitions: Vec<(TopicPartition, Option<Name>)>,
    /// The index of the event at which a broker takes over as a coordinator.
    pub takeover: Option<u64>,
    /// The index of this participant among those with the same role.
    pub nth: usize,
}

#[derive(Debug)]
pub struct Participants {
    pub lanes: Vec<Lane>,
    /// The number of participants that do not fit.
    pub left_out: usize,

    pub digest: Digest,
    /// The leader history of each partition, as (event index, broker). The event is the broker's election or first
    /// write.
    leaders: BTreeMap<TopicPartition, Vec<(u64, u32)>>,
    pub is_group: bool,
    /// The event index of the latest leader election that happened before the partition's first write.
    unseen_election: u64,
}

impl Participants {
    /// Collects every node that sends or receives a message in these events.
    pub fn new(events: &[&Event], digest: Digest, scope: &Scope, last: &Snapshot, subject: &Subject) -> Participants {
        let is_group = matches!(scope, Scope::Group(..));
        let leaders = BTreeMap::new();
        let mut participants =
            Participants { lanes: Vec::new(), left_out: 0, digest, leaders, is_group, unseen_election: 0 };

        // Add the nodes that take part in the events, and the brokers that matter even without requests.
        events.iter().for_each(|event| participants.note(event, last));
        if followers::are_shown(subject) {
            participants.add_followers(last);
        }
        events.iter().for_each(|event| participants.add_failover(event));

        // With a transactional id in focus, keep only its producers, the brokers and the `read_committed` consumers.
        if let Scope::Records(Some(id)) = scope {
            // Add these consumers now, so that the lanes do not shift when they first receive records.
            for consumer in last.consumers.iter().filter(|it| it.is_read_committed) {
                participants.enter(&NodeId::Consumer { name: consumer.name.clone() });
            }
            participants.lanes.retain(|lane| match &lane.node {
                NodeId::Producer { name } => {
                    last.producers.iter().any(|it| it.name == *name && it.transactional_id.as_ref() == Some(id))
                }
                NodeId::Consumer { name } => last.consumers.iter().any(|it| it.name == *name && it.is_read_committed),
                NodeId::Broker { .. } => true,
                NodeId::Controller | NodeId::Admin => false,
            });
        }

        // Consumers keep the order in which they were started.
        let listed = |lane: &Lane| match &lane.node {
            NodeId::Consumer { name } => last.consumers.iter().position(|it| it.name == *name),
            _ => None,
        };
        participants.lanes.order_by_key(|lane| (lane.role, listed(lane)));
        for lanes in participants.lanes.chunk_by_mut(|one, other| one.role == other.role) {
            lanes.iter_mut().enumerate().for_each(|(nth, lane)| lane.nth = nth);
        }

        participants
    }

    /// Adds a lifeline for every follower, even if it never fetches, because `acks=all` waits for it.
    fn add_followers(&mut self, last: &Snapshot) {
        let user_partitions = self.leaders.keys().filter(|it| !it.topic.starts_with("__"));
        let snapshots = user_partitions.filter_map(|it| last.partition(&it.topic, it.partition));
        let brokers: Vec<u32> = snapshots.flat_map(|it| &it.replicas).copied().collect();
        for id in brokers {
            let lane = self.enter(&NodeId::Broker { id });
            lane.role = lane.role.min(Role::Follower);
        }
    }

    /// Adds lifelines for a stopped broker and its successor, even if they receive no requests.
    fn add_failover(&mut self, event: &Event) {
        let is_news =
            |partition| self.leaders.get(partition).and_then(|it| it.last()).is_some_and(|it| it.0 < event.index);
        match &event.kind {
            EventKind::LeaderElected { partition, leader, .. } if is_news(partition) => {
                self.write(event, *leader, partition, None);
            }
            _ if !(1..CROWD).contains(&self.lanes.len()) => {}
            EventKind::BrokerStopped { broker: id, .. } if self.place(&NodeId::Broker { id: *id }).is_none() => {
                self.enter(&NodeId::Broker { id: *id });
            }
            EventKind::LeaderElected { partition, leader, .. } if self.leaders.is_empty() => {
                self.unseen_election = event.index;
                self.write(event, *leader, partition, None);
            }
            _ => {}
        }
    }

    fn note(&mut self, event: &Event, last: &Snapshot) {
        match &event.kind {
            EventKind::MessageSent { message } => self.note_message(event, message, last),
            EventKind::Transaction(TransactionEvent::ClientCrashed { client }) => _ = self.enter(client),
            EventKind::Transaction(_) | EventKind::Group(_) if self.service_of(event) != Service::Main => {
                if let Some(Site::Node(node @ NodeId::Broker { .. })) = notes::site(event) {
                    self.enter_as(&node, self.service_of(event));
                }
            }
            EventKind::BatchAppended { broker, batch, .. } => {
                let key = batch.records.first().and_then(|record| record.key_text.clone());
                self.write(event, *broker, &batch.partition, key);
            }
            EventKind::LeaderElected { partition, leader, .. } if self.leaders.contains_key(partition) => {
                self.write(event, *leader, partition, None);
            }
            EventKind::LeaderElected { .. } => self.unseen_election = event.index,
            EventKind::Transaction(TransactionEvent::MarkerAppended { broker, partition, .. }) => {
                self.write(event, *broker, partition, None);
            }
            EventKind::Transaction(TransactionEvent::CoordinatorLoaded { broker, .. }) => {
                self.enter(&NodeId::Broker { id: *broker }).takeover.get_or_insert(event.index);
            }
            EventKind::Transaction(TransactionEvent::TransactionStateLogged { broker, .. }) => {
                let lane = self.enter(&NodeId::Broker { id: *broker });
                lane.role = if lane.takeover.is_none() { Role::Coordinator } else { lane.role };
            }
            _ => {}
        }
    }

    fn note_message(&mut self, event: &Event, message: &MessageView, last: &Snapshot) {
        let services = self.digest.services(message);
        self.enter_as(&message.from, services.0);
        let receiver = self.enter_as(&message.to, services.1);
        let is_coordinated = is_of_groups(message.api) || matches!(message.api, Api::EndTxn | Api::AddPartitionsToTxn);
        if is_coordinated && !message.is_response && receiver.takeover.is_none() {
            receiver.role = receiver.role.min(Role::Coordinator);
        }
        // Detect leaders from messages too, because a leader may refuse every write or serve only reads.
        let server = if message.is_response { &message.from } else { &message.to };
        let NodeId::Broker { id } = server else { return };
        let may_be_follower = message.is_response && last.consumers.iter().any(|it| it.rack.is_some());
        if may_be_follower {
            return;
        }
        for batch in &message.batches {
            if !self.leaders.contains_key(&batch.partition) && !batch.partition.topic.starts_with("__") {
                self.write(event, *id, &batch.partition, batch.records.first().and_then(|it| it.key_text.clone()));
            }
        }
    }

    /// Returns the broker role that an event belongs to.
    fn service_of(&self, event: &Event) -> Service {
        match &event.kind {
            _ if !self.digest.interests.roles => Service::Main,
            EventKind::Transaction(TransactionEvent::MarkerAppended { partition, .. })
                if partition.topic.starts_with("__") =>
            {
                Service::Groups
            }
            EventKind::Transaction(
                TransactionEvent::MarkerAppended { .. }
                | TransactionEvent::ProducerFenced { transactional_id: None, .. },
            ) => Service::Main,
            EventKind::Transaction(_) => Service::Transactions,
            EventKind::Group(_) => Service::Groups,
            _ => Service::Main,
        }
    }

    fn enter(&mut self, node: &NodeId) -> &mut Lane {
        self.enter_as(node, Service::Main)
    }

    fn enter_as(&mut self, node: &NodeId, service: Service) -> &mut Lane {
        let place = self.place_of(node, service).unwrap_or(self.lanes.len());
        if place == self.lanes.len() {
            let role = match node {
                _ if service == Service::Lookups => Role::AnyBroker,
                _ if service != Service::Main => Role::Coordinator,
                NodeId::Admin => Role::Admin,
                NodeId::Producer { .. } => Role::Producer,
                NodeId::Broker { .. } => Role::Broker,
                NodeId::Controller => Role::Controller,
                NodeId::Consumer { .. } => Role::Consumer,
            };
            let node = if service == Service::Lookups { ANY_BROKER } else { node.clone() };
            self.lanes.push(Lane { node, service, role, partitions: Vec::new(), takeover: None, nth: 0 });
        }
        &mut self.lanes[place]
    }

    fn write(&mut self, event: &Event, broker: u32, partition: &TopicPartition, key: Option<Name>) {
        let leaders = self.leaders.entry(partition.clone()).or_default();
        if leaders.last().is_none_or(|(_, leader)| *leader != broker) {
            leaders.push((if leaders.is_empty() { self.unseen_election } else { event.index }, broker));
        }
        let lane = self.enter(&NodeId::Broker { id: broker });
        lane.role = lane.role.min(Role::Leader);
        if lane.partitions.iter().all(|(other, _)| other != partition) {
            lane.partitions.push((partition.clone(), key));
        }
    }

    /// Reduces the number of lifelines to `most`. Producers, coordinators, the first leader and the participants that
    /// have attention are removed last.
    pub fn keep(&mut self, most: usize, attention: &Attention) {
        // Within each role, the participants that have attention come first.
        let attention_rank = |lane: &Lane| attention.rank(&super::controls::item_of(&lane.node)?);
        let keys = Vec::from_iter(self.lanes.iter().map(|it| (it.role, attention_rank(it).unwrap_or(u8::MAX), it.nth)));
        for (lane, key) in self.lanes.iter_mut().zip(&keys) {
            lane.nth = keys.iter().filter(|other| other.0 == key.0 && *other < key).count();
        }

        // Each role has a rank for its first lane and a step for each further lane, so that no role takes every place.
        let has_coordinator = self.lanes.iter().any(|lane| lane.role == Role::Coordinator);
        let rank = |lane: &Lane| {
            let (first, pitch) = match lane.role {
                Role::Coordinator => (0, 3),
                Role::Producer => (0, 5),
                Role::Consumer if self.is_group => (0, 1),
                Role::Leader => (1, 2),
                Role::Follower => (3, 2),
                Role::Consumer if has_coordinator => (6, 2),
                Role::Consumer | Role::Admin => (2, 3),
                Role::AnyBroker | Role::Broker | Role::Controller => (9, 2),
            };
            let place = if attention_rank(lane).is_some() { first.min(2) + lane.nth } else { first + pitch * lane.nth };
            (place, lane.role)
        };

        // Keep the lanes with the lowest ranks.
        let mut ranks: Vec<_> = self.lanes.iter().map(rank).collect();
        ranks.order();
        if let Some(limit) = ranks.get(most) {
            self.lanes.retain(|lane| rank(lane) < *limit);
        }
        self.left_out = ranks.len() - self.lanes.len();

        // Order the leaders by their first partition.
        if let Some(leaders) =
            self.lanes.chunk_by_mut(|one, other| one.role == other.role).find(|it| it[0].role == Role::Leader)
        {
            leaders.order_by_key(|lane| lane.partitions.first().map(|(partition, _)| partition.clone()));
        }

        // Place the coordinator after the first consumer, so that the arrows stay short.
        let brokers = self.lanes.iter().take_while(|lane| lane.role != Role::Consumer).count();
        if self.is_group && brokers < self.lanes.len() {
            self.lanes[..=brokers].order_by_key(|lane| lane.role == Role::Coordinator);
        }
    }

    /// Orders the lifelines of a read-process-write pipeline so that records flow from left to right. The input topic's
    /// producer, broker and consumer come first.
    pub fn follow_pipeline(&mut self, last: &Snapshot) {
        let Some(name) = last.producers.iter().find_map(engine::pipeline::consumer_of) else { return };
        let Some(consumer) = last.consumers.iter().find(|it| *it.name == *name && !self.is_group) else {
            return;
        };
        let is_source = |name: &Name| {
            last.producers.iter().any(|it| it.name == *name && engine::pipeline::consumer_of(it).is_none())
        };
        let is_input = |own: &TopicPartition| consumer.positions.iter().any(|it| it.topic == own.topic);
        let stage = |lane: &Lane| match &lane.node {
            NodeId::Producer { name } => is_source(name).then_some(0),
            NodeId::Consumer { name } => (*name == consumer.name).then_some(2),
            _ => lane.partitions.iter().any(|(own, _)| is_input(own)).then_some(1),
        };
        self.lanes.order_by_key(|lane| stage(lane).unwrap_or(3_u8));
    }

    /// Adds the transaction log beside the transaction coordinators, if another lane fits.
    pub fn add_transaction_log(&mut self, width: f32, last: &Snapshot) {
        let has_long_heading = last.consumers.iter().any(|it| it.is_read_committed);
        let most = (width / if has_long_heading { PITCH_WITH_LOG.1 } else { PITCH_WITH_LOG.0 }) as usize;
        let coordinator = self.lanes.iter().rposition(|lane| lane.service == Service::Transactions);
        if self.lanes.len() < most
            && let Some(coordinator) = coordinator
        {
            self.enter(&TRANSACTION_LOG);
            self.lanes[coordinator + 1..].rotate_right(1);
        }
    }

    /// Returns the configs shown below the headings, each with the first and last lane that it applies to.
    pub fn configs(&self, run: &viewkit::Run<'_>) -> Vec<(String, usize, usize)> {
        let mut all: Vec<(String, usize, usize)> = Vec::new();
        for (place, lane) in self.lanes.iter().enumerate() {
            for config in interests::configs(run, &lane.node, lane.partitions.first().map(|it| &*it.0.topic)) {
                match all.iter_mut().find(|it| it.0 == config) {
                    Some(known) => known.2 = place,
                    None => all.push((config, place, place)),
                }
            }
        }
        all.truncate(CONFIGS_MAX);
        all
    }

    /// Returns "New leader" or "Old leader" if the partition's leader has changed.
    pub fn change_of_leader(&self, partition: &TopicPartition, broker: u32) -> Option<&'static str> {
        let [_, .., (_, last)] = self.leaders.get(partition)?[..] else { return None };
        Some(if last == broker { "New leader" } else { "Old leader" })
    }

    pub fn leader_at(&self, partition: &TopicPartition, event: &Event) -> Option<u32> {
        // In an election, the ISR change is emitted just before the leader change.
        let index = event.index + u64::from(matches!(event.kind, EventKind::IsrChanged { .. }));
        Some(self.leaders.get(partition)?.iter().rfind(|(since, _)| *since <= index)?.1)
    }

    pub fn place(&self, node: &NodeId) -> Option<usize> {
        self.place_of(node, Service::Main).or_else(|| self.lanes.iter().position(|lane| lane.node == *node))
    }

    /// Returns the index of the lifeline that represents a broker in its role as transaction coordinator.
    pub fn coordinator(&self, node: &NodeId) -> Option<usize> {
        self.place_of(node, Service::Transactions).or_else(|| self.place(node))
    }

    fn place_of(&self, node: &NodeId, service: Service) -> Option<usize> {
        self.lanes
            .iter()
            .position(|lane| lane.service == service && (lane.node == *node || service == Service::Lookups))
    }

    /// Returns the lifeline indexes of a message's sender and receiver.
    pub fn ends(&self, message: &MessageView) -> Option<(usize, usize)> {
        let (from, to) = self.digest.services(message);
        self.place_of(&message.from, from).zip(self.place_of(&message.to, to))
    }

    /// Returns the index of the lifeline on which an event is drawn, or `None` if the event is not shown.
    pub fn lane_of(&self, event: &Event) -> Option<usize> {
        match &event.kind {
            EventKind::MessageSent { message } => {
                self.ends(message).filter(|(from, to)| from != to || !message.is_response).map(|(from, _)| from)
            }
            EventKind::MessageArrived { message } | EventKind::MessageLost { message } => {
                self.ends(message).filter(|(from, to)| from != to).map(|(_, to)| to)
            }
            _ => match notes::site(event)? {
                Site::Node(node @ NodeId::Broker { .. }) => self.place_of(&node, self.service_of(event)),
                Site::Node(node) | Site::Process(node) => self.place(&node),
                Site::Leader(partition) => self.place(&NodeId::Broker { id: self.leader_at(partition, event)? }),
            },
        }
    }
}

impl Lane {
    pub fn has_taken_over(&self, run: &viewkit::Run<'_>) -> bool {
        self.takeover.zip(run.past.last()).is_some_and(|(at, last)| at <= last.index)
    }

    /// Returns the id suffix for this lane's items.
    pub fn id(&self) -> String {
        if self.service == Service::Main {
            format!("{:?}", self.node)
        } else {
            format!("{:?}:{}", self.node, self.service as u8)
        }
    }

    /// Returns the partition to show in the heading, if this lane's broker leads exactly one partition.
    pub fn only_partition(&self) -> Option<&(TopicPartition, Option<Name>)> {
        if self.role == Role::Leader && self.partitions.len() == 1 { self.partitions.first() } else { None }
    }
}
