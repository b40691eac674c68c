//! The partly supported libraries: how to recognize each one, and its messages about joins and errors.
//!
//! Messages that a library copies from the Java client are in the Java table.

use super::java::{already_rebalancing, needs_member_id, poll_timeout};
use super::librdkafka::partition_count;
use crate::observation::OtherLibrary::{self, Aiokafka, FranzGo, KafkaGo, KafkaJs, KafkaPython, Python, Sarama};
use crate::observation::{Fact, Reason};
use crate::read::statement::Pattern;
use crate::read::template::Fields;

/// Logger names and phrases that identify a library but report no event. They do not match inside a longer name.
pub const MARKS: &[(OtherLibrary, &[&str])] = &[
    (KafkaPython, &["kafka.coordinator", "kafka.coordinator.consumer", "kafka.coordinator.heartbeat", "kafka.conn"]),
    (KafkaPython, &["kafka.consumer.fetcher", "kafka.consumer.subscription_state", "kafka.producer.sender"]),
    (KafkaPython, &["kafka.errors.", "BrokerConnection node_id=", "BrokerConnection client_id="]),
    (Aiokafka, &["aiokafka", "aiokafka."]),
    (KafkaJs, &["kafkajs", "KafkaJS<_>Error", "[Connection] Response <_>(key: "]),
    (Sarama, &["sarama", "Sarama", "kafka server: ", "kafka: error while consuming ", "consumergroup/"]),
    (Sarama, &["client/metadata ", "client/brokers ", "client/coordinator ", "consumer/broker/", "producer/broker/"]),
    (FranzGo, &["franz-go", "heartbeat errored", "group manage loop errored", "metadata update triggered"]),
    (
        FranzGo,
        &[
            "beginning to manage the ",
            "new group session begun",
            "beginning heartbeat loop",
            "group; group: ",
            "synced; group: ",
        ],
    ),
    (KafkaGo, &["kafka-go", "kafka reader for partition ", "entering loop for consumer group, "]),
    (KafkaGo, &["started heartbeat for group, ", "stopped heartbeat for group ", "Leaving group <_>, member "]),
];

pub const CONSUMERS: &[(OtherLibrary, &[Pattern])] = &[
    (Python, PYTHON),
    (KafkaPython, KAFKA_PYTHON),
    (Aiokafka, AIOKAFKA),
    (KafkaJs, KAFKAJS),
    (Sarama, SARAMA),
    (FranzGo, FRANZ_GO),
    (KafkaGo, KAFKA_GO),
];

/// The messages that kafka-python and aiokafka share.
const PYTHON: &[Pattern] = &[
    ("Heartbeat failed for group <group> because it is rebalancing", already_rebalancing),
    ("Heartbeat failed for group <group>: generation id is not", evicted),
    ("local member_id was not recognized", evicted),
    ("Marking the coordinator dead (node <_>for group <group>: Heartbeat session expired", unanswered),
    ("Marking the coordinator dead (node <_>[Error 16] ", not_coordinator),
    ("Marking the coordinator dead (node ", |_| Some(Fact::CoordinatorUnreachable)),
    ("CommitFailedError: ", evicted),
    ("[Error 16] NotCoordinator", not_coordinator),
    ("[Error 25] UnknownMemberId", evicted),
    ("[Error 27] RebalanceInProgress", already_rebalancing),
    ("[Error 82] FencedInstanceId", fenced),
];

const KAFKA_PYTHON: &[Pattern] = &[
    ("Discovered coordinator coordinator-<address> for group <group>", coordinator_found),
    ("Received member id <member> for group <group>; will retry", needs_member_id),
    ("Successfully joined group <group> <_>Generation <generation> (member_id: <member>, protocol: <name>)", joined),
    ("Group <group> is rebalancing; rejoining", already_rebalancing),
    ("Group <group> lost membership; forcibly revoking", evicted),
    ("Heartbeat session expired, marking", unanswered),
    ("Heartbeat poll expired, leaving group", poll_timeout),
    ("Leaving consumer group (<group>)", leaving),
    ("Leaving consumer group <group> (member <member>)", leaving),
    ("due to fenced id error: <instance>", fenced),
];

const AIOKAFKA: &[Pattern] = &[
    ("Joined group '<group>' (generation <generation>) with member_id <member>", joined),
    ("Heartbeat session expired - marking", unanswered),
    ("LeaveGroup request succeeded", leaving),
    ("group.instance.id <instance> is now owned by another member", fenced),
];

const KAFKAJS: &[Pattern] = &[
    ("Consumer has joined the group", joined),
    ("The group is rebalancing, re-joining", already_rebalancing),
    ("The coordinator is not aware of this member, re-joining", evicted),
];

const SARAMA: &[Pattern] = &[
    ("client/coordinator coordinator for consumergroup <group> is #<address> ", coordinator_found),
    ("client/coordinator coordinator for <group> is #<address> ", coordinator_found),
    ("consumergroup/session/<member>/<generation> heartbeat loop stopped", already_rebalancing),
    ("consumergroup/<group> loop check <_>in topics [<topic>] changed from <before> to <count>", |it| {
        // The line lists all subscribed topics, and does not say which of them changed.
        if it.text("topic").contains(' ') { metadata_changed(it) } else { partition_count(it) }
    }),
    ("JoinGroup failed: group instance id <instance> has been fenced", fenced),
    ("The provided member is not known in the current generation", evicted),
    ("A rebalance for the group is in progress", already_rebalancing),
    ("Request was for a consumer group that is not coordinated by this broker", not_coordinator),
];

const FRANZ_GO: &[Pattern] = &[
    ("join returned MemberIDRequired", needs_member_id),
    ("join returned UnknownMemberID", evicted),
    ("joined, balancing group", joined),
    ("joined; group: ", joined),
    ("leaving group; group: ", |_| Some(Fact::Leaving(Reason::Closing))),
    ("noticed some topics have new partitions", metadata_changed),
    ("static instance is held by another member", |_| Some(Fact::InstanceRefused)),
];

const KAFKA_GO: &[Pattern] = &[
    ("joined group <group> as member <member> in generation <generation>", joined),
    ("Joined group <group> as member <member> in generation <generation>", joined),
    ("Partition changes found, rebalancing group: <group>", metadata_changed),
    ("Unable to establish connection to consumer group coordinator", |_| Some(Fact::CoordinatorUnreachable)),
    ("[16] Not Coordinator For Group", not_coordinator),
    ("[25] Unknown Member ID", evicted),
    ("[27] Rebalance In Progress", already_rebalancing),
    ("[82] Fenced Instance ID", fenced),
];

fn joined(fields: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::Joined { assignor: fields.name("name") })
}

fn coordinator_found(fields: &mut Fields<'_>) -> Option<Fact> {
    fields.name("address").map(Fact::CoordinatorFound)
}

fn metadata_changed(_: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::Rejoining(Reason::MetadataChanged { before: [].into(), after: [].into() }))
}

fn leaving(_: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::Leaving(Reason::NotGiven))
}

fn evicted(_: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::Evicted)
}

fn unanswered(_: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::HeartbeatsUnanswered)
}

fn not_coordinator(_: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::NotCoordinator)
}

fn fenced(_: &mut Fields<'_>) -> Option<Fact> {
    Some(Fact::InstanceFenced)
}
