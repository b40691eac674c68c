//! Records of `__consumer_offsets` and `__transaction_state` as the JSON that Kafka's formatters print.
//!
//! Field names and order are those of the record schemas of 4.3.1. Tagged fields appear only when they are set.
//! Simplified: OffsetsMessageFormatter always prints leader epoch -1 and no topic id, and GroupMetadataMessageFormatter
//! prints subscriptions without user data, generation or rack.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use engine::Time;
use engine::event::TopicPartition;
use engine::event::internal::{ClassicMemberValue, GroupRecord, InternalRecord, StateRecord};
use engine::transaction::TransactionState;
use serde_json::Value;

use crate::place::unix_millis;
use crate::process::Message;

/// The version of the consumer protocol in which members write subscriptions and assignments.
const PROTOCOL_VERSION: i16 = 3;

/// `OffsetsMessageFormatter`.
pub(super) fn offset(message: &Message) -> Option<String> {
    let (group, partition, offset) = match content(message)? {
        InternalRecord::Offset(commit) => (&commit.group, &commit.partition, Some(commit.offset)),
        InternalRecord::Group(GroupRecord::OffsetRemoved { group, partition }) => (group, partition, None),
        _ => return None,
    };
    let (group, topic, number) = (text(Some(group)), text(Some(&partition.topic)), partition.partition);
    let value = offset.map(|offset| {
        (4, format!(r#""offset":{offset},"leaderEpoch":-1,"metadata":"","commitTimestamp":{}"#, message.timestamp))
    });
    Some(record(1, &format!(r#""group":{group},"topic":{topic},"partition":{number}"#), value))
}

/// `GroupMetadataMessageFormatter`.
pub(super) fn classic_group(message: &Message) -> Option<String> {
    let InternalRecord::Group(GroupRecord::Classic { group, value }) = content(message)? else { return None };
    let value = value.as_ref().map(|value| {
        let members: Vec<String> = value.members.iter().map(member).collect();
        let fields = format!(
            r#""protocolType":{},"generation":{},"protocol":{},"leader":{},"currentStateTimestamp":{},"members":[{}]"#,
            text(Some(&value.protocol_type)),
            value.generation,
            text(value.protocol.as_deref()),
            text(value.leader.as_deref()),
            message.timestamp,
            members.join(",")
        );
        (3, fields)
    });
    Some(record(2, &format!(r#""group":{}"#, text(Some(group))), value))
}

/// `TransactionLogMessageFormatter`.
pub(super) fn transaction(message: &Message) -> Option<String> {
    let id = message.record.as_ref()?.key_text.as_deref()?;
    let value = match content(message) {
        Some(InternalRecord::State(state)) => Some((state.value_version, transaction_fields(state))),
        None if &*message.partition.topic == "__transaction_state" && message.value.is_none() => None,
        _ => return None,
    };
    Some(record(0, &format!(r#""transactionalId":{}"#, text(Some(id))), value))
}

fn content(message: &Message) -> Option<&InternalRecord> {
    message.record.as_ref()?.internal.as_deref()
}

fn text(text: Option<&str>) -> Value {
    text.map_or(Value::Null, Value::from)
}

/// `value` is the version and the fields; a tombstone has none.
fn record(kind: u16, key: &str, value: Option<(u16, String)>) -> String {
    let value =
        value.map_or("null".to_string(), |(version, data)| format!(r#"{{"version":{version},"data":{{{data}}}}}"#));
    format!(r#"{{"key":{{"type":{kind},"data":{{{key}}}}},"value":{value}}}"#)
}

/// The fields of a `TransactionLogValue`, without the braces around them.
pub(crate) fn transaction_fields(state: &StateRecord) -> String {
    let tagged =
        |name: &str, value: Option<u64>| value.map(|value| format!(r#","{name}":{value}"#)).unwrap_or_default();
    let millis = |time: Time| unix_millis(time.millis() as i64);
    let topic = |of: &[TopicPartition]| {
        let numbers: Vec<String> = of.iter().map(|partition| partition.partition.to_string()).collect();
        format!(r#"{{"topic":{},"partitionIds":[{}]}}"#, text(Some(&of[0].topic)), numbers.join(","))
    };
    let topics: Vec<String> = by_topic(&state.partitions).map(topic).collect();
    let status = match state.state {
        TransactionState::Empty => 0,
        TransactionState::Ongoing => 1,
        TransactionState::PrepareCommit => 2,
        TransactionState::PrepareAbort => 3,
        TransactionState::CompleteCommit => 4,
        TransactionState::CompleteAbort => 5,
        TransactionState::Dead => 6,
        TransactionState::PrepareEpochFence => 7,
    };
    [
        format!(r#""producerId":{}"#, state.producer_id),
        tagged("previousProducerId", state.previous_producer_id),
        tagged("nextProducerId", state.next_producer_id),
        format!(r#","producerEpoch":{},"transactionTimeoutMs":{}"#, state.epoch, state.timeout.millis()),
        format!(r#","transactionStatus":{status},"transactionPartitions":"#),
        if status == 0 { "null".to_string() } else { format!("[{}]", topics.join(",")) },
        format!(r#","transactionLastUpdateTimestampMs":{}"#, millis(state.updated)),
        format!(r#","transactionStartTimestampMs":{}"#, state.started.map_or(-1, millis)),
        tagged("clientTransactionVersion", Some(state.client_transaction_version.into()).filter(|it| *it > 0)),
    ]
    .concat()
}

fn by_topic(partitions: &[TopicPartition]) -> impl Iterator<Item = &[TopicPartition]> {
    partitions.chunk_by(|one, next| one.topic == next.topic)
}

fn member(member: &ClassicMemberValue) -> String {
    let (version, null) = (PROTOCOL_VERSION.to_be_bytes(), (-1_i32).to_be_bytes());
    let topics: Vec<u8> = member.topics.iter().flat_map(|topic| wire_text(topic)).collect();
    let count = (member.topics.len() as u32).to_be_bytes();
    // Topics, user data, owned partitions, generation, rack.
    let subscription = [&version[..], &count, &topics, &null, &wire_partitions(&member.owned), &null, &null[..2]];
    let assignment = [&version[..], &wire_partitions(&member.assigned), &null];
    [
        format!(
            r#"{{"memberId":{},"groupInstanceId":{}"#,
            text(Some(&member.member)),
            text(member.instance.as_deref())
        ),
        format!(r#""clientId":{},"clientHost":{}"#, text(Some(&member.client)), text(Some(&member.host))),
        format!(r#""rebalanceTimeout":{}"#, member.rebalance_timeout.millis()),
        format!(r#""sessionTimeout":{}"#, member.session_timeout.millis()),
        format!(r#""subscription":"{}""#, STANDARD.encode(subscription.concat())),
        format!(r#""assignment":"{}"}}"#, STANDARD.encode(assignment.concat())),
    ]
    .join(",")
}

fn wire_text(text: &str) -> Vec<u8> {
    [&(text.len() as u16).to_be_bytes(), text.as_bytes()].concat()
}

fn wire_partitions(partitions: &[TopicPartition]) -> Vec<u8> {
    let mut bytes = (by_topic(partitions).count() as u32).to_be_bytes().to_vec();
    for of_topic in by_topic(partitions) {
        bytes.extend(wire_text(&of_topic[0].topic));
        bytes.extend((of_topic.len() as u32).to_be_bytes());
        bytes.extend(of_topic.iter().flat_map(|partition| partition.partition.to_be_bytes()));
    }
    bytes
}
