//! Lists the items affected by the user's latest actions, so that views can keep these items visible.

use crate::Find;
use engine::event::TopicPartition;
use engine::scenario::{ConsumerSpec, ProducerSpec, ShareConsumerSpec};
use engine::{Command, Snapshot};
use picture::ItemId;
use run_stats::UserAction;

const ITEMS_MAX: usize = 16;

/// Returns the affected items without duplicates, latest action first. A client precedes its group and topics, and a
/// topic precedes its partitions. Internal and deleted topics are omitted.
pub fn items(actions: &[UserAction], snapshot: &Snapshot) -> Vec<ItemId> {
    let mut list = List { snapshot, items: Vec::new() };
    for action in actions.iter().rev() {
        if list.items.len() < ITEMS_MAX {
            list.action(action);
            list.partitions(&action.partitions);
        }
    }
    list.items
}

struct List<'a> {
    snapshot: &'a Snapshot,
    items: Vec<ItemId>,
}

impl List<'_> {
    fn action(&mut self, action: &UserAction) {
        use Command as C;
        match &*action.command {
            C::CreateTopic { topic, .. }
            | C::CreatePartitions { topic, .. }
            | C::AlterTopicConfig { topic, .. }
            | C::AlterConfigs { topic: Some(topic), .. } => self.topic(topic),
            C::DeleteRecords { topic, partition, .. }
            | C::RollSegment { topic, partition }
            | C::CleanLog { topic, partition } => self.partition(topic, *partition),
            C::Reassign { partitions, .. } => partitions.iter().for_each(|it| self.partition(&it.topic, it.partition)),
            C::CancelReassignment { partitions } | C::ElectLeaders { partitions: Some(partitions), .. } => {
                partitions.iter().for_each(|it| self.partition(&it.topic, it.partition));
            }
            C::Send { producer, topic, .. } | C::PartitionsFor { producer, topic } => {
                self.add(ItemId::producer(producer));
                self.topic(topic);
            }
            C::Producer(ProducerSpec { name: producer, workload, .. }) | C::SetWorkload { producer, workload } => {
                self.add(ItemId::producer(producer));
                workload.iter().for_each(|workload| self.topic(&workload.topic));
                self.producer(producer);
            }
            C::CommitTransaction { producer, .. } | C::AbortTransaction { producer, .. } => {
                self.add(ItemId::producer(producer));
                // Until the coordinator receives the request, only the producer knows the transaction's partitions.
                let awaits_coordinator = action.is_pending && action.partitions.is_empty();
                if awaits_coordinator && let Some(client) = self.snapshot.producer(producer) {
                    self.partitions(&client.transaction_partitions);
                }
            }
            C::Flush { producer, .. }
            | C::Close { producer, .. }
            | C::InitTransactions { producer, .. }
            | C::BeginTransaction { producer }
            | C::SendOffsetsToTransaction { producer, .. }
            | C::Purge { producer, .. }
            | C::Poll { producer }
            | C::Disconnect { producer } => self.producer(producer),
            C::Freeze { client }
            | C::Thaw { client }
            | C::Crash { client }
            | C::StopPoll { consumer: client }
            | C::ResumePoll { consumer: client } => self.node(client),
            C::CutLink { from, to } | C::HealLink { from, to } | C::SlowLink { from, to, .. } => {
                self.node(from);
                self.node(to);
            }
            C::StartBroker { broker }
            | C::StopBroker { broker }
            | C::KillBroker { broker }
            | C::PauseBroker { broker }
            | C::ResumeBroker { broker }
            | C::SlowDisk { broker, .. }
            | C::HoldFetches { broker }
            | C::FetchOnce { broker }
            | C::ReleaseFetches { broker }
            | C::AlterConfigs { broker: Some(broker), .. } => self.add(ItemId::Broker(*broker)),
            command => self.consumer_command(command),
        }
    }

    /// Adds the items that a consumer or group command refers to.
    fn consumer_command(&mut self, command: &Command) {
        use Command as C;
        match command {
            C::Consumer(ConsumerSpec { name, subscribe, assign, .. }) => {
                self.consumer(name);
                subscribe.iter().chain(assign).for_each(|name| self.topic_or_partition(name));
            }
            C::ShareConsumer(ShareConsumerSpec { name: consumer, subscribe: names, .. })
            | C::Subscribe { consumer, topics: names, .. }
            | C::Assign { consumer, partitions: names }
            | C::SeekToBeginning { consumer, partitions: names }
            | C::SeekToEnd { consumer, partitions: names }
            | C::Pause { consumer, partitions: names }
            | C::Resume { consumer, partitions: names } => {
                self.consumer(consumer);
                names.iter().for_each(|name| self.topic_or_partition(name));
            }
            C::Seek { consumer, topic, partition, .. } | C::Acknowledge { consumer, topic, partition, .. } => {
                self.add(ItemId::consumer(consumer));
                self.partition(topic, *partition);
                self.consumer(consumer);
            }
            C::Unsubscribe { consumer }
            | C::CommitSync { consumer, .. }
            | C::CommitAsync { consumer, .. }
            | C::EnforceRebalance { consumer }
            | C::CloseConsumer { consumer, .. }
            | C::SlowCallback { consumer, .. }
            | C::SetProcessing { consumer, .. }
            | C::SharePoll { consumer, .. }
            | C::SetAcknowledging { consumer, .. } => self.consumer(consumer),
            C::AlterConsumerGroupOffsets { group, offsets } | C::AlterShareGroupOffsets { group, offsets } => {
                self.add(ItemId::group(group));
                offsets.keys().for_each(|name| self.topic_or_partition(name));
            }
            C::AlterGroupConfigs { group, .. }
            | C::DeleteConsumerGroupOffsets { group, .. }
            | C::DeleteShareGroupOffsets { group, .. }
            | C::RemoveMembers { group, .. } => self.add(ItemId::group(group)),
            // The other commands, such as deletions, refer to nothing that can still be drawn.
            _ => {}
        }
    }

    fn add(&mut self, item: ItemId) {
        if self.items.len() < ITEMS_MAX && !self.items.contains(&item) {
            self.items.push(item);
        }
    }

    fn partition_count(&self, topic: &str) -> usize {
        let found = self.snapshot.topics.iter().find(|it| &*it.name == topic && !it.is_internal);
        found.map_or(0, |it| it.partitions.len())
    }

    fn topic(&mut self, topic: &str) {
        if self.partition_count(topic) > 0 {
            self.add(ItemId::topic(topic));
        }
    }

    fn partition(&mut self, topic: &str, number: u32) {
        self.topic(topic);
        if (number as usize) < self.partition_count(topic) {
            self.add(ItemId::partition_of(topic, number));
        }
    }

    /// Adds partitions. Their topics are added first, so that the item limit drops partitions instead of topics.
    fn partitions(&mut self, partitions: &[TopicPartition]) {
        partitions.iter().for_each(|it| self.topic(&it.topic));
        partitions.iter().for_each(|it| self.partition(&it.topic, it.partition));
    }

    fn topic_or_partition(&mut self, name: &str) {
        match name.rsplit_once('-').map(|(topic, number)| (topic, number.parse::<u32>())) {
            Some((topic, Ok(number))) if self.partition_count(name) == 0 => self.partition(topic, number),
            _ => self.topic(name),
        }
    }

    fn producer(&mut self, name: &str) {
        let Some(producer) = self.snapshot.producer(name) else { return };
        self.add(ItemId::producer(name));
        producer.metadata.keys().for_each(|topic| self.topic(topic));
    }

    fn consumer(&mut self, name: &str) {
        let Some(consumer) = self.snapshot.consumer(name) else { return };
        self.add(ItemId::consumer(name));
        if let Some(membership) = &consumer.membership {
            self.add(ItemId::group(&membership.group));
            membership.topics.iter().for_each(|topic| self.topic(topic));
        }
        consumer.positions.chunk_by(|one, next| one.topic == next.topic).for_each(|it| self.topic(&it[0].topic));
    }

    /// Adds the client or broker with this name. Brokers have names such as `broker-1`.
    fn node(&mut self, name: &str) {
        if let Some(id) = name.strip_prefix("broker-").and_then(|id| id.parse::<u32>().ok()) {
            self.add(ItemId::Broker(id));
        }
        self.producer(name);
        self.consumer(name);
    }
}
