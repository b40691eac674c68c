//! Sarama, which has one config struct for all of its clients.

use super::commits::{COMMIT, ELSEWHERE, Methods, NO_METHODS, put_standalone, put_start};
use super::entries::{config, consumer, ignored, library, producer, topic};
use super::literals::name;
use super::settings::*;
use crate::language::Language;
use crate::reading::{Client, Role, Value};
use crate::table::{Library, Setting, Usage};

const FIELDS: &[Setting] = &[
    ACKS.called("Producer.RequiredAcks"),
    IDEMPOTENCE.called("Producer.Idempotent"),
    RETRIES.called("Producer.Retry.Max"),
    BACKOFF.called("Producer.Retry.Backoff"),
    IN_FLIGHT.called("Net.MaxOpenRequests"),
    REQUEST_TIMEOUT.called("Producer.Timeout"),
    LINGER.called("Producer.Flush.Frequency"),
    TRANSACTIONAL_ID.called("Producer.Transaction.ID"),
    TRANSACTION_TIMEOUT.called("Producer.Transaction.Timeout"),
    INSTANCE.called("Consumer.Group.InstanceId"),
    AUTO_COMMIT.called("Consumer.Offsets.AutoCommit.Enable"),
    COMMIT_INTERVAL.called("Consumer.Offsets.AutoCommit.Interval"),
    RESET.called("Consumer.Offsets.Initial"),
    POLL_INTERVAL.called("Consumer.Group.Rebalance.Timeout"),
    SESSION.called("Consumer.Group.Session.Timeout"),
    HEARTBEAT.called("Consumer.Group.Heartbeat.Interval"),
    ISOLATION.called("Consumer.IsolationLevel"),
    ASSIGNORS.called("Consumer.Group.Rebalance.GroupStrategies"),
    ASSIGNORS.called("Consumer.Group.Rebalance.Strategy"),
];

/// Sarama commits only marked offsets, so marking a record is treated as committing it.
const METHODS: Methods = Methods { polls: &["Messages"], commits: &["MarkMessage", "MarkOffset"], ..NO_METHODS };

fn finish_producer(client: &mut Client) {
    client.copy(BACKOFF, BACKOFF_MAX);
    let differs = |setting: Setting, needed: &str| match client.config(setting.name) {
        Some(config) => matches!(&config.value, Value::Known(value) if value != needed),
        None => client.omits(setting.name),
    };
    let is_refused = client.has_value(IDEMPOTENCE.name, "true") && (differs(ACKS, "all") || differs(IN_FLIGHT, "1"));
    if let Some(line) = client.config(IDEMPOTENCE.name).map(|config| config.line).filter(|_| is_refused) {
        let cause = "a config that Sarama refuses: idempotence needs WaitForAll and MaxOpenRequests = 1";
        client.put_unknown(IDEMPOTENCE.name, cause, line);
    }
}

/// Completes a partition consumer, which has no group and starts at the offset passed to `ConsumePartition`.
fn finish_partition_consumer(client: &mut Client, usage: &Usage) {
    client.configs.retain(|config| config.name == ISOLATION.name);
    put_standalone(client);
    let Some(call) = usage.calls.iter().find(|call| call.name == "ConsumePartition") else {
        return client.put_unknown(RESET.name, ELSEWHERE, client.line);
    };
    client.syntax.subscribe_line = Some(call.line);
    put_start(client, call, 2);
}

fn finish_group_member(client: &mut Client, usage: &Usage) {
    let find = |names: &[&str]| usage.calls.iter().find(|call| names.contains(&call.name));
    match usage.calls.iter().find(|call| call.name.starts_with("NewConsumerGroup") && call.line == client.line) {
        Some(call) => client.put_argument(GROUP, call, usize::from(call.name == "NewConsumerGroup")),
        None => client.put_unknown(GROUP.name, "an argument of NewConsumerGroup", client.line),
    }
    let consume = find(&["Consume"]);
    if let Some((_, Value::Known(topics))) = consume.and_then(|call| call.arguments.get(1)) {
        client.topics.extend(topics.split(',').filter_map(name));
    }
    METHODS.finish(client, usage);
    match (find(METHODS.polls), find(METHODS.commits), consume) {
        (None, None, Some(call)) => client.put_unknown(COMMIT, ELSEWHERE, call.line),
        (Some(poll), None, _) => {
            client.put_unknown(COMMIT, "no MarkMessage or MarkOffset call was found in this file", poll.line)
        }
        _ => {}
    }
}

fn finish(client: &mut Client, usage: &Usage) {
    client.drop_unset();
    match (client.role, client.syntax.constructor.as_str()) {
        (Role::Producer, _) => finish_producer(client),
        (_, "sarama.NewConsumer" | "NewConsumerFromClient") => finish_partition_consumer(client, usage),
        _ => finish_group_member(client, usage),
    }
}

pub(super) const SARAMA: Library = Library {
    imports: &["github.com/IBM/sarama", "github.com/Shopify/sarama", "gopkg.in/Shopify/sarama.v1"],
    marks: &["sarama"],
    constructors: &[
        config("sarama.NewConfig", None, &[]),
        config("sarama.NewClient", None, &[1]),
        producer("sarama.NewSyncProducer", &[1]),
        producer("sarama.NewAsyncProducer", &[1]),
        producer("NewSyncProducerFromClient", &[0]),
        producer("NewAsyncProducerFromClient", &[0]),
        consumer("sarama.NewConsumerGroup", &[2]),
        consumer("NewConsumerGroupFromClient", &[1]),
        consumer("sarama.NewConsumer", &[1]),
        consumer("NewConsumerFromClient", &[0]),
        topic("sarama.TopicDetail", &[]),
        ignored("NewClusterAdmin"),
        ignored("NewClusterAdminFromClient"),
    ],
    settings: &[FIELDS, TOPIC_FIELDS, TOPIC_CONFIGS],
    constants: &[
        ("NoResponse", "0"),
        ("WaitForLocal", "1"),
        ("WaitForAll", "all"),
        ("OffsetOldest", "earliest"),
        ("OffsetNewest", "latest"),
        ("ReadCommitted", "read_committed"),
        ("ReadUncommitted", "read_uncommitted"),
        ("NewBalanceStrategyRange", "RangeAssignor"),
        ("NewBalanceStrategyRoundRobin", "RoundRobinAssignor"),
        ("NewBalanceStrategySticky", "StickyAssignor"),
        ("NewBalanceStrategyCooperativeSticky", "CooperativeStickyAssignor"),
        ("BalanceStrategyRange", "RangeAssignor"),
        ("BalanceStrategyRoundRobin", "RoundRobinAssignor"),
        ("BalanceStrategySticky", "StickyAssignor"),
    ],
    topic_calls: &["SendMessage", "ConsumePartition", "CreateTopic"],
    finish,
    ..library("sarama", &[Language::Go])
};
