//! The public paths, types and functions that commit 8eb71eb added. Never edit this to make it compile.

use std::collections::BTreeMap;

use engine::client::configs::ConfigRefusal;
use engine::client::libraries::{
    Assignor, AssignorVariant, ConsumerBehavior, Library, MissingTopic, NewPartitions, Prefetch, RemovedPartition,
};
use engine::scenario::{Cluster, ConsumerSpec, ProducerSpec, Scripted};
use engine::timeline::TimedCommand;
use engine::{Command, Duration, InputError, Observer, Simulation, Timeline};

const _: fn(&ConsumerSpec) -> Result<(), ConfigRefusal> = engine::client::check_consumer;
const _: fn(&ProducerSpec) -> Result<(), ConfigRefusal> = engine::client::check_producer;

const _: &str = engine::ignored::HINT;
const _: fn(&str, &str) -> Option<String> = engine::ignored::broker_config;
const _: fn(&Cluster) -> Vec<InputError> = engine::ignored::in_cluster;

const _: fn(Duration, Option<u64>, Command) -> Scripted = Scripted::new;
const _: fn(&Scripted) -> Option<u64> = Scripted::position;

const _: fn(&Library, &BTreeMap<String, String>) -> bool = Library::creates_topics;
const _: fn(&ConsumerBehavior, Assignor) -> &'static str = ConsumerBehavior::protocol_name;
const _: fn(&ConsumerBehavior, &str) -> Option<Assignor> = ConsumerBehavior::assignor;

fn _timeline_methods<O: Observer>() {
    let _: fn(&Timeline<O>) -> &Simulation = Timeline::simulation;
    let _: fn(&Timeline<O>) -> &[TimedCommand] = Timeline::applied_commands;
    let _: fn(&Timeline<O>) -> &[TimedCommand] = Timeline::later_commands;
    let _: fn(&mut Timeline<O>, &[TimedCommand]) = Timeline::continue_with;
}

// The types below may gain fields and variants, but must keep those that were released.

const _: fn(&Library) = |library| {
    let _: bool = library.has_fixed_backoff;
    let _: u16 = library.transaction_version;
    let _: bool = library.flushes_before_abort;
    let _: bool = library.producer_creates_topics;
    let _: Option<Duration> = library.missing_topic_wait;
    let _: RemovedPartition = library.removed_partition;
    let _: bool = library.falls_back_to_classic;
    let _: &ConsumerBehavior = &library.consumer;
};

const _: fn(&ConsumerBehavior) = |behavior| {
    let _: &'static str = behavior.round_robin_name;
    let _: AssignorVariant = behavior.assignor_variant;
    let _: bool = behavior.assigns_by_rack;
    let _: NewPartitions = behavior.new_partitions;
    let _: MissingTopic = behavior.missing_topic;
    let _: Prefetch = behavior.prefetch;
    let _: bool = behavior.waits_past_end;
};

const _: &[AssignorVariant] = &[
    AssignorVariant::Java,
    AssignorVariant::ByMemberId,
    AssignorVariant::PartitionsAsText,
    AssignorVariant::Proportional,
    AssignorVariant::LeaderTopics,
];
const _: &[NewPartitions] =
    &[NewPartitions::AtRefresh, NewPartitions::AtRefreshOrRebalance, NewPartitions::AtRebalance];
const _: &[MissingTopic] = &[MissingTopic::Wait, MissingTopic::Fail, MissingTopic::AssignNothing];
const _: &[Prefetch] = &[Prefetch::Nothing, Prefetch::OneResponse, Prefetch::Records(1_u32), Prefetch::Configured];
const _: &[RemovedPartition] = &[RemovedPartition::Wait, RemovedPartition::Fail, RemovedPartition::Repartition];
