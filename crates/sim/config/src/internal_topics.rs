//! The partitions, replicas and configs of Kafka's internal topics.

use protocol::ids::Name;
use protocol::message::NewTopic;
use protocol::scenario::{Brokers, Cluster};
use protocol::topic_names::{SHARE_GROUP_STATE, TRANSACTION_STATE};

use crate::view::{ConfigView, broker_definition};

/// The broker configs for the partition count and the replication factor of an internal topic.
fn size_configs(topic: &str) -> (&'static str, &'static str) {
    match topic {
        TRANSACTION_STATE => ("transaction.state.log.num.partitions", "transaction.state.log.replication.factor"),
        SHARE_GROUP_STATE => {
            ("share.coordinator.state.topic.num.partitions", "share.coordinator.state.topic.replication.factor")
        }
        _ => ("offsets.topic.num.partitions", "offsets.topic.replication.factor"),
    }
}

/// The name of the broker config that sets the replication factor of an internal topic.
pub fn replication_config(topic: &str) -> &'static str {
    size_configs(topic).1
}

/// How many brokers a cluster needs before it can create an internal topic, and so have its coordinators.
///
/// That is the topic's replication factor, or the lowest one if the brokers' configs differ. Its minimum ISR needs no
/// further broker, because it is capped at the number of replicas.
pub fn brokers_needed(topic: &str, cluster: &Cluster) -> u32 {
    let name = replication_config(topic);
    let factor = |own: Option<&String>| {
        let given = own.or(cluster.configs.get(name)).map(String::as_str);
        given.or(broker_definition(name).map(|definition| definition.default))?.trim().parse().ok()
    };
    let lowest = match &cluster.brokers {
        Brokers::Count(_) => factor(None),
        Brokers::List(brokers) => brokers.iter().filter_map(|broker| factor(broker.configs.get(name))).min(),
    };
    // A value that is not a number is rejected when the scenario is validated.
    lowest.unwrap_or(1)
}

/// The request with which a broker creates an internal topic (`AutoTopicCreationManager.creatableTopic`).
pub fn internal_topic(topic: &str, view: &ConfigView) -> NewTopic {
    let (partitions, factor) = size_configs(topic);
    let number = |name| i32::try_from(view.broker_number(name)).unwrap_or(i32::MAX);
    NewTopic {
        name: topic.into(),
        partitions: number(partitions),
        replication_factor: number(factor),
        assignment: None,
        topic_id: None,
        configs: ordering::map(internal_configs(topic, view).into_iter().map(|(name, value)| (name.into(), value))),
    }
}

/// The configs of an internal topic.
fn internal_configs(topic: &str, view: &ConfigView) -> Vec<(&'static str, Name)> {
    if topic == SHARE_GROUP_STATE {
        vec![
            ("cleanup.policy", "delete".into()),
            ("compression.type", "producer".into()),
            ("min.insync.replicas", view.broker("share.coordinator.state.topic.min.isr").into()),
            ("retention.ms", "-1".into()),
            ("segment.bytes", view.broker("share.coordinator.state.topic.segment.bytes").into()),
        ]
    } else if topic == TRANSACTION_STATE {
        vec![
            ("cleanup.policy", "compact".into()),
            ("compression.type", "uncompressed".into()),
            ("min.insync.replicas", view.broker("transaction.state.log.min.isr").into()),
            ("segment.bytes", view.broker("transaction.state.log.segment.bytes").into()),
            ("unclean.leader.election.enable", "false".into()),
        ]
    } else {
        vec![
            ("cleanup.policy", "compact".into()),
            ("compression.type", "producer".into()),
            ("segment.bytes", view.broker("offsets.topic.segment.bytes").into()),
        ]
    }
}
