//! The options of each kind of line, as structs. Times are in microseconds, and a list that is not given is empty.

use moves::variation::KafkaVersion;

use super::{Given, Options, Rate, SHARES_OFFSET};
use crate::syntax::Value;
use crate::text_size::TextSize;

/// The options of a figure's first line, including the options of its view.
#[derive(Default)]
pub struct FigureOptions<'a> {
    pub from: Option<Given<u64>>,
    pub at: Option<Given<u64>>,
    pub until: Option<Given<u64>>,
    pub layers: Option<&'a Value>,
    pub show: Option<&'a Value>,
    pub focus: Option<&'a Value>,
    pub select: Option<&'a str>,
    pub seed: Option<u64>,
    pub height: Option<u32>,
    pub text_size: Option<TextSize>,
    pub language: Option<&'a str>,
    pub headline: Option<&'a str>,
    pub lead: Option<&'a str>,
    pub keys: &'a [String],
    pub topic: Option<&'a str>,
    pub find: Option<u64>,
    pub infers: Option<bool>,
}

/// The options of the first line of a `sizing` figure.
#[derive(Default)]
pub struct SizingOptions {
    pub peak: Option<Rate>,
    pub growth: Option<u64>,
    pub produce: Option<Rate>,
    pub consume: Option<Rate>,
    pub second: Option<Rate>,
}

/// The options of a `cluster` line or a `cluster set` action.
#[derive(Default)]
pub struct ClusterOptions<'a> {
    pub racks: Option<Given<&'a Value>>,
    pub drain: Option<Rate>,
    /// The producer whose records the `drain` rate refers to.
    pub producer: Option<Given<&'a str>>,
    pub delay: Option<u64>,
    pub version: Option<KafkaVersion>,
}

/// The options of a `broker` line.
#[derive(Default)]
pub struct BrokerOptions<'a> {
    pub rack: Option<&'a str>,
    pub bandwidth: Option<Rate>,
    pub label: Option<&'a str>,
}

/// The options of a `topic` line. One number in `replicas` is a replication factor. Several numbers are broker ids.
#[derive(Default)]
pub struct TopicOptions<'a> {
    pub partitions: Option<u32>,
    pub replicas: &'a [u64],
    pub compact: Option<bool>,
    /// Whether the replicas are placed randomly, as in Kafka.
    pub is_placed_randomly: bool,
    pub offset: Option<u64>,
}

/// The options of a `partition` line.
#[derive(Default)]
pub struct PartitionOptions<'a> {
    pub offset: Option<u64>,
    pub leader: Option<Given<u64>>,
    pub replicas: &'a [u64],
    pub segments: &'a [u64],
    pub keys: &'a [String],
    pub values: &'a [String],
    pub every: Option<u64>,
}

/// The options that producers and consumers have in common.
#[derive(Default)]
pub struct ClientOptions<'a> {
    pub library: Option<Given<&'a str>>,
    pub transactions: Option<Given<bool>>,
    pub coordinator: Option<u32>,
    pub label: Option<&'a str>,
    pub icon: Option<&'a str>,
}

/// The options that apply only to producers.
#[derive(Default)]
pub struct ProducerOptions<'a> {
    pub id: Option<u64>,
    pub encoding: Option<Given<&'a str>>,
}

/// The options that apply only to consumers. A consumer with an `output` topic is a pipeline.
#[derive(Default)]
pub struct ConsumerOptions<'a> {
    pub group: Option<&'a str>,
    pub topics: &'a [String],
    pub assign: &'a [String],
    pub offset: Option<Given<&'a [u64]>>,
    pub committed: Option<Given<&'a [u64]>>,
    /// Whether those two are the committed offset of a group, which the consumer joins with others.
    pub shares_offset: bool,
    pub output: Option<&'a str>,
    pub protocol: Option<Given<&'a str>>,
    pub assignor: Option<Given<&'a str>>,
    pub membership: Option<Given<&'a str>>,
    pub commit: Option<&'a str>,
    pub fetches_from_rack: Option<Given<bool>>,
    pub processing: Option<u64>,
    pub reload: Option<u64>,
    pub is_share_consumer: bool,
    pub release_every: Option<u32>,
    pub reject_every: Option<u32>,
}

impl ConsumerOptions<'_> {
    pub fn has_offset(&self) -> bool {
        self.offset.or(self.committed).is_some()
    }

    /// Whether the consumer stays at a fixed offset instead of polling.
    pub fn rests(&self) -> bool {
        self.has_offset() && !self.shares_offset
    }
}

/// The options of the group itself. All other options on a `group` line apply to the members.
#[derive(Default)]
pub struct GroupOptions<'a> {
    pub name: Option<&'a str>,
    pub members: Option<u32>,
}

/// The options of a `send` or `tombstone` action.
#[derive(Default)]
pub struct SendOptions<'a> {
    pub topics: &'a [String],
    pub keys: Option<&'a Value>,
    pub values: Option<&'a Value>,
    pub rate: Option<Rate>,
    pub every: Option<u64>,
    pub count: Option<u64>,
    pub size: Option<u64>,
    pub skew_percent: Option<u32>,
    pub per_transaction: Option<u32>,
    pub burst: Option<u32>,
    /// The delay before a stream's first record.
    pub after: Option<u64>,
    pub partition: Option<u32>,
    /// The number of partitions that a stream writes to in turn.
    pub spread: Option<u32>,
}

/// The arguments of all actions other than `send` and `tombstone`.
#[derive(Default)]
pub struct ActionOptions<'a> {
    pub time: Option<u64>,
    pub topic: Option<&'a str>,
    pub offset: Option<u64>,
    pub before: Option<u64>,
    pub partitions: Option<u32>,
    pub replicas: &'a [u64],
    pub replication_factor: Option<Given<usize>>,
    pub throttle: Option<Rate>,
    /// The brokers at the other end of the affected network links.
    pub brokers: &'a [u64],
}

impl Options {
    pub fn of_figure(&self) -> FigureOptions<'_> {
        let mut figure = FigureOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "from" => figure.from = setting.given(setting.number()),
                "at" => figure.at = setting.given(setting.number()),
                "until" => figure.until = setting.given(setting.number()),
                "layers" => figure.layers = Some(&setting.value),
                "show" => figure.show = Some(&setting.value),
                "focus" => figure.focus = Some(&setting.value),
                "select" => figure.select = Some(setting.text()),
                "seed" => figure.seed = Some(setting.number()),
                "height" => figure.height = Some(setting.small_number()),
                "text" => figure.text_size = TextSize::from_name(setting.text()),
                "language" => figure.language = Some(setting.text()),
                "headline" => figure.headline = Some(setting.text()),
                "lead" => figure.lead = Some(setting.text()),
                "keys" => figure.keys = setting.items(),
                "topic" => figure.topic = Some(setting.text()),
                "infer" => figure.infers = Some(setting.is_on()),
                "find" => figure.find = Some(setting.number()),
                _ => {}
            }
        }
        figure
    }

    pub fn of_sizing(&self) -> SizingOptions {
        let mut sizing = SizingOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "peak" => sizing.peak = setting.rate,
                "growth" => sizing.growth = Some(setting.number()),
                "produce" => sizing.produce = setting.rate,
                "consume" => sizing.consume = setting.rate,
                "second" => sizing.second = setting.rate,
                _ => {}
            }
        }
        sizing
    }

    pub fn of_cluster(&self) -> ClusterOptions<'_> {
        let mut cluster = ClusterOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "racks" => cluster.racks = setting.given(&setting.value),
                "drain" => cluster.drain = setting.rate,
                "producer" => cluster.producer = setting.given(setting.text()),
                "delay" => cluster.delay = Some(setting.number()),
                "version" => cluster.version = KafkaVersion::from_text(setting.text()),
                _ => {}
            }
        }
        cluster
    }

    pub fn of_broker(&self) -> BrokerOptions<'_> {
        let mut broker = BrokerOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "rack" => broker.rack = Some(setting.text()),
                "label" => broker.label = Some(setting.text()),
                "bandwidth" => broker.bandwidth = setting.rate,
                _ => {}
            }
        }
        broker
    }

    pub fn of_topic(&self) -> TopicOptions<'_> {
        let mut topic = TopicOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "partitions" => topic.partitions = Some(setting.small_number()),
                "replicas" => topic.replicas = &setting.numbers,
                "placement" => topic.is_placed_randomly = setting.text() == "random",
                "compact" => topic.compact = Some(setting.is_on()),
                "offset" => topic.offset = Some(setting.number()),
                _ => {}
            }
        }
        topic
    }

    pub fn of_partition(&self) -> PartitionOptions<'_> {
        let mut partition = PartitionOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "offset" => partition.offset = Some(setting.number()),
                "leader" => partition.leader = setting.given(setting.number()),
                "replicas" => partition.replicas = &setting.numbers,
                "segments" => partition.segments = &setting.numbers,
                "keys" => partition.keys = setting.items(),
                "values" => partition.values = setting.items(),
                "every" => partition.every = Some(setting.number()),
                _ => {}
            }
        }
        partition
    }

    pub fn of_client(&self) -> ClientOptions<'_> {
        let mut client = ClientOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "client" => client.library = setting.given(setting.text()),
                "transactions" => client.transactions = setting.given(setting.is_on()),
                "coordinator" => client.coordinator = Some(setting.small_number()),
                "label" => client.label = Some(setting.text()),
                "icon" => client.icon = Some(setting.text()),
                _ => {}
            }
        }
        client
    }

    pub fn of_producer(&self) -> ProducerOptions<'_> {
        let mut producer = ProducerOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "id" => producer.id = Some(setting.number()),
                "encoding" => producer.encoding = setting.given(setting.text()),
                _ => {}
            }
        }
        producer
    }

    pub fn of_consumer(&self) -> ConsumerOptions<'_> {
        let mut consumer = ConsumerOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "group" => consumer.group = Some(setting.text()),
                "topics" => consumer.topics = setting.items(),
                "assign" => consumer.assign = setting.items(),
                "offset" => consumer.offset = setting.given(&setting.numbers[..]),
                "committed" => consumer.committed = setting.given(&setting.numbers[..]),
                SHARES_OFFSET => consumer.shares_offset = true,
                "to" => consumer.output = Some(setting.text()),
                "protocol" => consumer.protocol = setting.given(setting.text()),
                "assignor" => consumer.assignor = setting.given(setting.text()),
                "membership" => consumer.membership = setting.given(setting.text()),
                "commit" => consumer.commit = Some(setting.text()),
                "fetch_from" => consumer.fetches_from_rack = setting.given(setting.text() == "rack"),
                "processing" => consumer.processing = Some(setting.number()),
                "reload" => consumer.reload = Some(setting.number()),
                "share" => consumer.is_share_consumer = setting.is_on(),
                "release-every" => consumer.release_every = Some(setting.small_number()),
                "reject-every" => consumer.reject_every = Some(setting.small_number()),
                _ => {}
            }
        }
        consumer
    }

    pub fn of_group(&self) -> GroupOptions<'_> {
        let mut group = GroupOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "name" => group.name = Some(setting.text()),
                "members" => group.members = Some(setting.small_number()),
                _ => {}
            }
        }
        group
    }

    pub fn of_send(&self) -> SendOptions<'_> {
        let mut send = SendOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "topic" => send.topics = setting.items(),
                "keys" => send.keys = Some(&setting.value),
                "value" => send.values = Some(&setting.value),
                "rate" => send.rate = setting.rate,
                "every" => send.every = Some(setting.number()),
                "count" => send.count = Some(setting.number()),
                "size" => send.size = Some(setting.number()),
                "spread" => send.spread = Some(setting.small_number()),
                "burst" => send.burst = Some(setting.small_number()),
                "after" => send.after = Some(setting.number()),
                "skew" => send.skew_percent = Some(setting.small_number()),
                "per-transaction" => send.per_transaction = Some(setting.small_number()),
                "partition" => send.partition = Some(setting.small_number()),
                _ => {}
            }
        }
        send
    }

    pub fn of_action(&self) -> ActionOptions<'_> {
        let mut action = ActionOptions::default();
        for setting in &self.0 {
            match setting.name.as_str() {
                "time" => action.time = Some(setting.number()),
                "topic" => action.topic = Some(setting.text()),
                "offset" => action.offset = Some(setting.number()),
                "before" => action.before = Some(setting.number()),
                "partitions" => action.partitions = Some(setting.small_number()),
                "replicas" => action.replicas = &setting.numbers,
                "replication-factor" => action.replication_factor = setting.given(setting.number() as usize),
                "brokers" => action.brokers = &setting.numbers,
                "throttle" => action.throttle = setting.rate,
                _ => {}
            }
        }
        action
    }
}
