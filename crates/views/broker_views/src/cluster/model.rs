//! What the cluster view shows, independent of its size: racks, brokers, replicas and clients.

use engine::snapshot::ReplicaSnapshot;
use parts::tag;
use std::collections::BTreeMap;

use engine::event::TopicPartition;
use engine::snapshot::{
    BrokerSnapshot, BrokerState, ConsumerSnapshot, PartitionSnapshot, ProducerSnapshot, Timer, TopicSnapshot,
};
use engine::{EventKind, Snapshot};
use ordering::Order;
use picture::ItemId;
use viewkit::layout::Attention;
use viewkit::{Font, Input, Run, Subject, logs};

use crate::timers;
use analysis::health;

/// On a narrower tag, too little is left of a long name.
const SHORTENED_MIN: f32 = 72.0;
/// The least height that has room for the boxes of groups.
const GROUP_BOXES_FROM: f32 = 240.0;

/// The most partitions that keep a tile on cards that show only counts.
const ATTENDED_MAX: usize = 24;

/// An index into [`Model::topics`] and a partition number.
pub type PartitionKey = (usize, u32);

pub struct Model<'a> {
    pub input: &'a Input<'a>,
    pub run: &'a Run<'a>,
    /// Includes topics that the look-ahead creates.
    pub topics: Vec<logs::Topic<'a>>,
    /// Ordered by rack, then by id.
    pub brokers: Vec<Broker<'a>>,
    /// Each rack with its number of brokers. Brokers without a rack come last, under `None`.
    pub racks: Vec<(Option<&'a str>, usize)>,
    /// Producers, then consumers. Includes those that the look-ahead starts.
    pub clients: Vec<Client<'a>>,
    /// If so, the members of a group are next to each other.
    pub has_group_boxes: bool,
    /// Every partition that has a slot, in order.
    pub keys: Vec<PartitionKey>,
    /// The longest title of a partition.
    pub widest_title: String,
    pub attention: Attention,
    topic_indexes: BTreeMap<&'a str, usize>,
}

pub struct Broker<'a> {
    pub state: &'a BrokerSnapshot,
    pub rack: Option<&'a str>,
    /// The partitions that it has a replica of at any time, in order, so that each tile keeps its place.
    pub slots: Vec<PartitionKey>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Role {
    Leader,
    Follower,
    OutOfSync,
    Adding,
    Offline,
}

#[derive(Clone, Copy)]
pub struct Replica<'a> {
    pub key: PartitionKey,
    pub partition: &'a PartitionSnapshot,
    pub broker: u32,
    pub role: Role,
    pub is_stale: bool,
}

pub struct Client<'a> {
    pub id: String,
    pub name: &'a str,
    pub rack: Option<&'a str>,
    pub state: ClientState<'a>,
    /// False if only the look-ahead has it.
    pub exists: bool,
}

#[derive(Clone, Copy)]
pub enum ClientState<'a> {
    Producer(&'a ProducerSnapshot),
    Consumer(&'a ConsumerSnapshot),
}

/// The only topic to show, if the focus names one.
pub fn focused_topic<'a>(last: &'a Snapshot, subject: &Subject) -> Option<&'a str> {
    Some(logs::focused_topic(last, subject.focus.as_deref()?)?.0)
}

impl<'a> Model<'a> {
    pub fn new(input: &'a Input<'a>) -> Model<'a> {
        let run = input.run();
        let focus = focused_topic(run.last, input.subject);
        let is_shown = |topic: &&TopicSnapshot| focus.map_or(!topic.is_internal, |name| *name == *topic.name);

        // Reserve a slot for every replica that exists now or at the end of the look-ahead.
        let mut topics = Vec::new();
        let mut topic_indexes = BTreeMap::new();
        let mut slots: BTreeMap<u32, Vec<PartitionKey>> = BTreeMap::new();
        let mut reserve = |key, brokers: &[u32]| brokers.iter().for_each(|id| slots.entry(*id).or_default().push(key));
        for topic in run.snapshot.topics.iter().chain(&run.last.topics).filter(is_shown) {
            let index = *topic_indexes.entry(&*topic.name).or_insert_with(|| {
                topics.push(logs::Topic::new(run, &topic.name));
                topics.len() - 1
            });
            topic.partitions.iter().for_each(|state| reserve((index, state.partition), &state.replicas));
        }

        // A reassignment can involve brokers that appear in neither snapshot's replica list.
        for event in run.events() {
            if let EventKind::ReassignmentStarted { partition, adding, removing, .. } = &event.kind
                && let Some(index) = topic_indexes.get(&*partition.topic)
            {
                reserve((*index, partition.partition), adding);
                reserve((*index, partition.partition), removing);
            }
        }

        // Sorting the brokers by rack makes each rack a contiguous range.
        let broker = |state: &'a BrokerSnapshot| {
            let mut slots = slots.remove(&state.id).unwrap_or_default();
            slots.order();
            slots.dedup();
            Broker { state, rack: analysis::cluster::rack(state, &input.subject.viewpoint()), slots }
        };
        let mut brokers: Vec<_> = run.snapshot.brokers.iter().map(broker).collect();
        brokers.order_by_key(|broker| (broker.rack.is_none(), broker.rack, broker.state.id));
        let racks =
            brokers.chunk_by(|one, next| one.rack == next.rack).map(|rack| (rack[0].rack, rack.len())).collect();

        // The members of a group must be adjacent to share a box.
        let mut clients = clients(run);
        let has_group_boxes = (input.subject.shows_extra("groups") || input.subject.shows("coordinators"))
            && input.size.height >= GROUP_BOXES_FROM
            && clients.iter().any(|client| client.group().is_some());
        if has_group_boxes {
            let groups: Vec<_> = clients.iter().map(Client::group).collect();
            clients.order_by_key(|client| groups.iter().position(|group| *group == client.group()));
        }
        let keys = Vec::from_iter(ordering::set(brokers.iter().flat_map(|broker| broker.slots.iter().copied())));
        let last = keys.chunk_by(|one, next| one.0 == next.0).map(|keys| keys[keys.len() - 1]);
        let titles = last.map(|(topic, number)| run.partition_name(topics[topic].name, number));
        let widest_title = titles.max_by_key(|title| Font::SMALL_BOLD.width(title) as u32).unwrap_or_default();
        let attention = Attention::new(input);
        Model {
            input,
            run,
            topics,
            brokers,
            racks,
            clients,
            has_group_boxes,
            keys,
            widest_title,
            attention,
            topic_indexes,
        }
    }

    /// The partitions that keep their tiles when the cards show only counts, the most important first.
    pub fn attended_keys(&self) -> Vec<PartitionKey> {
        // A replica's name is not an item id, so the attention does not know of its partition.
        let subject = self.input.subject;
        let key_of_replica = |id: &String| {
            let (topic, number) = TopicPartition::split(id.strip_prefix("replica:")?.split('@').next()?)?;
            self.key(topic, number)
        };
        let names = subject.selection.iter().chain(&subject.named);
        let of_replicas = Vec::from_iter(names.filter_map(key_of_replica));

        let rank = |key: &PartitionKey| {
            if of_replicas.contains(key) { Some(0) } else { self.attention.rank(&ItemId::Partition(self.name(*key))) }
        };
        let mut ranked = Vec::from_iter(self.keys.iter().filter_map(|key| Some((rank(key)?, *key))));
        ranked.order();
        ranked.into_iter().take(ATTENDED_MAX).map(|(_, key)| key).collect()
    }

    pub fn shows(&self, layer: &str) -> bool {
        self.input.subject.shows(layer)
    }

    /// A producer without its layer is drawn only if it gets a ring. If it came and went with the headline, the
    /// brokers would move during play.
    pub fn shows_client(&self, client: &Client<'_>) -> bool {
        let subject = self.input.subject;
        !client.is_producer()
            || self.shows("producers")
            || self.run.last.consumers.is_empty()
            || subject.selection.as_ref() == Some(&client.id)
    }

    pub fn session(&self, broker: u32) -> Option<&'a Timer> {
        timers::session(self.run, broker)
    }

    pub fn has_producers(&self) -> bool {
        self.clients.iter().any(|client| client.is_producer() && self.shows_client(client))
    }

    /// Whether a partition is on more than one broker in the course of the run.
    pub fn is_replicated(&self) -> bool {
        self.slot_count() > self.keys.len()
    }

    /// Whether an ISR or a list of replicas changes in the course of the run.
    pub fn has_changes(&self) -> bool {
        let mut kinds = self.run.events().map(|event| &event.kind);
        kinds.any(|kind| matches!(kind, EventKind::IsrChanged { .. } | EventKind::ReassignmentStarted { .. }))
    }

    /// The replicas that the scenario gives a partition, if it lists them.
    pub fn first_replicas(&self, (topic, number): PartitionKey) -> &'a [u32] {
        let spec = self.run.scenario.topics.iter().find(|spec| spec.name == self.topics[topic].name);
        spec.and_then(|spec| spec.assignment.as_ref()?.get(number as usize)).map_or(&[][..], Vec::as_slice)
    }

    /// Whether a replica has taken over from another leader.
    pub fn has_taken_over(&self, replica: Replica<'_>) -> bool {
        let elected = self.run.past.iter().filter_map(|event| match &event.kind {
            EventKind::LeaderElected { partition, leader, .. } if self.key_of(partition)? == replica.key => {
                Some(leader)
            }
            _ => None,
        });
        let mut leaders = self.first_replicas(replica.key).iter().take(1).chain(elected);
        replica.role == Role::Leader && replica.partition.leader_epoch > 0 && leaders.any(|id| *id != replica.broker)
    }

    /// Whether a producer is only there to stand for an application, and never sends.
    pub fn is_placeholder(&self, client: &Client<'_>) -> bool {
        self.run.last.producers.iter().all(|it| &*it.name != client.name || it.sent_count == 0)
    }

    /// Whether coordinators get tabs. Beside the boxes of groups they need their layer, unless the scenario places one.
    pub fn has_tabs(&self) -> bool {
        let has_groups = !self.run.last.groups.is_empty() && !self.shows("groups");
        self.shows("coordinators") || has_groups || !self.run.scenario.cluster.coordinators.is_empty()
    }

    pub fn broker(&self, id: u32) -> Option<&'a BrokerSnapshot> {
        self.run.snapshot.brokers.iter().find(|broker| broker.id == id)
    }

    pub fn rack_count(&self) -> usize {
        self.racks.iter().filter(|(name, _)| name.is_some()).count()
    }

    pub fn broker_index(&self, id: u32) -> Option<usize> {
        self.brokers.iter().position(|broker| broker.state.id == id)
    }

    /// `None` for a topic that is not shown.
    pub fn key(&self, topic: &str, partition: u32) -> Option<PartitionKey> {
        Some((*self.topic_indexes.get(topic)?, partition))
    }

    pub fn key_of(&self, partition: &TopicPartition) -> Option<PartitionKey> {
        self.key(&partition.topic, partition.partition)
    }

    pub fn partition(&self, (topic, number): PartitionKey) -> Option<&'a PartitionSnapshot> {
        self.topics[topic].now?.partitions.get(number as usize)
    }

    pub fn partitions(&self) -> impl Iterator<Item = &'a PartitionSnapshot> {
        self.topics.iter().filter_map(|topic| topic.now).flat_map(|topic| &topic.partitions)
    }

    /// The replicas that a broker has now.
    pub fn replicas(&self, broker: &Broker<'_>) -> Vec<Replica<'a>> {
        let id = broker.state.id;
        let replica = |key: &PartitionKey| {
            let partition = self.partition(*key).filter(|partition| partition.replicas.contains(&id))?;
            let role = if broker.state.state == BrokerState::Stopped {
                Role::Offline
            } else if partition.leader == Some(id) {
                Role::Leader
            } else if partition.isr.contains(&id) {
                Role::Follower
            } else if partition.adding.contains(&id) {
                Role::Adding
            } else {
                Role::OutOfSync
            };
            let is_stale = health::is_stale_leader(partition, broker.state);
            Some(Replica { key: *key, partition, broker: id, role, is_stale })
        };
        broker.slots.iter().filter_map(replica).collect()
    }

    /// "orders-2".
    pub fn name(&self, (topic, number): PartitionKey) -> String {
        format!("{}-{number}", self.topics[topic].name)
    }

    /// What the picture calls a partition.
    pub fn title(&self, (topic, number): PartitionKey) -> String {
        self.run.partition_name(self.topics[topic].name, number)
    }

    /// The width of a low tag with the longest title of a partition.
    pub fn name_width(&self) -> f32 {
        tag::width(&self.widest_title, 20.0)
    }

    /// Whether tags of this width tell the topics apart, although their names may have to be shortened.
    pub fn has_distinct_names(&self, width: f32) -> bool {
        let shortened = |topic: usize| Font::SMALL_BOLD.choose(&[self.title((topic, 0))], width - 20.0);
        let is_distinct = ordering::set((0..self.topics.len()).map(shortened)).len() == self.topics.len();
        self.name_width() <= width || (width >= SHORTENED_MIN && is_distinct)
    }

    /// The number of replicas at any time.
    pub fn slot_count(&self) -> usize {
        self.brokers.iter().map(|broker| broker.slots.len()).sum()
    }

    /// The width of a low tag with the longest partition number.
    pub fn number_width(&self) -> f32 {
        tag::width(&self.keys.iter().map(|key| key.1).fold(1, u32::max).to_string(), 16.0)
    }
}

impl<'a> Replica<'a> {
    pub fn log(&self) -> Option<&'a ReplicaSnapshot> {
        self.partition.logs.iter().find(|log| log.broker == self.broker)
    }

    /// Its log end offset.
    pub fn end(&self) -> u64 {
        self.log().map_or(0, |log| log.log_end_offset)
    }

    /// Whether it carries the partition's id: the leader does, or the first replica while there is none.
    pub fn stands_for_partition(&self) -> bool {
        self.partition.leader.or(self.partition.replicas.first().copied()) == Some(self.broker)
    }
}

impl<'a> Client<'a> {
    pub fn group(&self) -> Option<&'a str> {
        match self.state {
            ClientState::Consumer(state) => state.membership.as_ref().map(|member| &*member.group),
            ClientState::Producer(_) => None,
        }
    }

    pub fn item(&self) -> ItemId {
        if self.is_producer() { ItemId::producer(self.name) } else { ItemId::consumer(self.name) }
    }

    pub fn is_producer(&self) -> bool {
        matches!(self.state, ClientState::Producer(_))
    }
}

/// The newest instance of each client.
fn clients<'a>(run: &Run<'a>) -> Vec<Client<'a>> {
    let mut clients = Vec::new();
    let mut indexes = BTreeMap::new();
    for (snapshot, exists) in [(run.last, false), (run.snapshot, true)] {
        let producers = snapshot
            .producers
            .iter()
            .map(|state| ("producer", &*state.name, state.configs.get("client.rack"), ClientState::Producer(state)));
        let consumers = snapshot.consumers.iter();
        let consumers =
            consumers.map(|state| ("consumer", &*state.name, state.rack.as_ref(), ClientState::Consumer(state)));
        for (kind, name, rack, state) in producers.chain(consumers) {
            let rack = rack.map(|rack| &**rack).filter(|rack| !rack.is_empty());
            let client = Client { id: format!("{kind}:{name}"), name, rack, state, exists };
            let index = *indexes.entry(client.id.clone()).or_insert(clients.len());
            match clients.get_mut(index) {
                Some(earlier) => *earlier = client,
                None => clients.push(client),
            }
        }
    }
    clients
}
