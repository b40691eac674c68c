//! How a library's consumer assigns, watches its topics and fetches, where no config decides that.

use super::Assignor;

/// The consumer's columns of the table.
#[derive(Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ConsumerBehavior {
    /// The protocol name of its round-robin assignor.
    pub round_robin_name: &'static str,
    pub assignor_variant: AssignorVariant,
    /// Whether its assignors take `client.rack` into account (KIP-881).
    pub assigns_by_rack: bool,
    pub new_partitions: NewPartitions,
    pub missing_topic: MissingTopic,
    pub prefetch: Prefetch,
    /// Whether it waits for the log to reach a position that is past its end, instead of resetting the position.
    pub waits_past_end: bool,
}

/// How a group leader's assignors differ from Java's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum AssignorVariant {
    Java,
    /// Static members are sorted by member id, like the others.
    ByMemberId,
    /// The same, and round-robin sorts partitions as text, so `orders-10` comes before `orders-2`.
    PartitionsAsText,
    /// Range rounds each boundary down, which favors later members. Round-robin starts anew for each topic.
    Proportional,
    /// The leader's own topics go to all members, who ignore those that they do not subscribe to.
    LeaderTopics,
}

/// When the leader of a classic group notices that a topic has grown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum NewPartitions {
    /// At a metadata refresh, which then starts a rebalance.
    AtRefresh,
    /// It also requests metadata for every assignment.
    AtRefreshOrRebalance,
    /// Only when something else starts a rebalance.
    AtRebalance,
}

/// What a new member does if a subscribed topic does not exist, even if its own request then creates the topic.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum MissingTopic {
    Wait,
    /// `subscribe` fails.
    Fail,
    /// Only the group leader asks for the topic. It then assigns no partitions at all.
    AssignNothing,
}

/// What a consumer fetches while its application takes no records.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Prefetch {
    /// Only a poll sends a fetch.
    Nothing,
    /// It fetches from each broker until a response has records.
    OneResponse,
    /// It fetches until it has queued this many records.
    Records(u32),
    /// It fetches up to `queued.min.messages` or `queued.max.messages.kbytes`.
    Configured,
}

impl ConsumerBehavior {
    /// An assignor's name in JoinGroup. The coordinator refuses a member that shares no name with its group.
    pub fn protocol_name(&self, assignor: Assignor) -> &'static str {
        if assignor == Assignor::RoundRobin { self.round_robin_name } else { assignor.name() }
    }

    /// The assignor that it runs for a group's protocol.
    pub fn assignor(&self, protocol: &str) -> Option<Assignor> {
        Assignor::ALL.into_iter().find(|assignor| self.protocol_name(*assignor) == protocol)
    }
}

pub(super) const JAVA: ConsumerBehavior = ConsumerBehavior {
    round_robin_name: Assignor::RoundRobin.name(),
    assignor_variant: AssignorVariant::Java,
    assigns_by_rack: true,
    new_partitions: NewPartitions::AtRefresh,
    missing_topic: MissingTopic::Wait,
    prefetch: Prefetch::Nothing,
    waits_past_end: false,
};

pub(super) const JAVA_2: ConsumerBehavior = ConsumerBehavior { assigns_by_rack: false, ..JAVA };

/// From `rdkafka_cgrp.c` and `rdkafka_fetcher.c`.
pub(super) const LIBRDKAFKA: ConsumerBehavior = ConsumerBehavior {
    assignor_variant: AssignorVariant::ByMemberId,
    new_partitions: NewPartitions::AtRefreshOrRebalance,
    prefetch: Prefetch::Configured,
    ..JAVA
};

/// From `consumerGroup.js` and `roundRobinAssigner`.
pub(super) const KAFKAJS: ConsumerBehavior = ConsumerBehavior {
    round_robin_name: "RoundRobinAssigner",
    assignor_variant: AssignorVariant::LeaderTopics,
    new_partitions: NewPartitions::AtRefreshOrRebalance,
    missing_topic: MissingTopic::Fail,
    prefetch: Prefetch::OneResponse,
    ..JAVA_2
};

/// From `coordinator/consumer.py` and `coordinator/assignors`.
pub(super) const KAFKA_PYTHON: ConsumerBehavior =
    ConsumerBehavior { new_partitions: NewPartitions::AtRefreshOrRebalance, ..JAVA_2 };

/// From `consumer/fetcher.py` and `coordinator/assignors`.
pub(super) const AIOKAFKA: ConsumerBehavior =
    ConsumerBehavior { assignor_variant: AssignorVariant::ByMemberId, prefetch: Prefetch::OneResponse, ..JAVA_2 };

/// From `balance_strategy.go`, `consumer_group.go` and `ChannelBufferSize`.
pub(super) const SARAMA: ConsumerBehavior = ConsumerBehavior {
    assignor_variant: AssignorVariant::PartitionsAsText,
    new_partitions: NewPartitions::AtRefreshOrRebalance,
    prefetch: Prefetch::Records(256),
    ..JAVA_2
};

/// From `group_balancer.go`.
pub(super) const FRANZ_GO: ConsumerBehavior = ConsumerBehavior { prefetch: Prefetch::OneResponse, ..JAVA_2 };

/// From `groupbalancer.go`, `consumergroup.go` and `QueueCapacity`. `WatchPartitionChanges` is off by default.
pub(super) const KAFKA_GO: ConsumerBehavior = ConsumerBehavior {
    assignor_variant: AssignorVariant::Proportional,
    new_partitions: NewPartitions::AtRebalance,
    missing_topic: MissingTopic::AssignNothing,
    prefetch: Prefetch::Records(100),
    waits_past_end: true,
    ..JAVA_2
};
