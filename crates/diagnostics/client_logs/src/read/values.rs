//! Parses the lists and reasons inside log messages. A truncated list returns `None`, never a shorter list.

use std::collections::BTreeMap;

use super::template::{Fields, after, present};
use crate::observation::{Partition, Reason};

/// Maps phrases to reasons. The first entry whose phrase occurs in the text applies.
const REASONS: &[(&str, Reason)] = &[
    ("not provided", Reason::NotGiven),
    ("poll timeout has expired", Reason::PollTimeout),
    ("max.poll.interval.ms exceeded", Reason::PollTimeout),
    ("already rebalancing", Reason::AlreadyRebalancing),
    ("RebalanceInProgressException", Reason::AlreadyRebalancing),
    ("rebalance in progress", Reason::AlreadyRebalancing),
    ("roup is rebalancing", Reason::AlreadyRebalancing),
    ("with the given member-id", Reason::MemberIdRequired),
    ("MemberIdRequiredException", Reason::MemberIdRequired),
    ("needs a valid member ID", Reason::MemberIdRequired),
    ("need to revoke partitions", Reason::PartitionsRevoked),
    ("redistribute previously owned", Reason::PartitionsRevoked),
    ("subscription has changed", Reason::SubscriptionChanged),
    ("not match the current subscription", Reason::SubscriptionChanged),
    ("Subscription modified", Reason::SubscriptionChanged),
    ("Applying next subscription", Reason::SubscriptionChanged),
    ("is being closed", Reason::Closing),
    ("unsubscribe", Reason::Unsubscribed),
    ("pro-actively leaving", Reason::LeftGroup),
    ("UNKNOWN_MEMBER_ID", Reason::Evicted),
    ("ILLEGAL_GENERATION", Reason::Evicted),
    ("UnknownMemberIdException", Reason::Evicted),
    ("IllegalGenerationException", Reason::Evicted),
    ("Unknown member", Reason::Evicted),
    ("llegal generation", Reason::Evicted),
    ("resetting member-id", Reason::Evicted),
    ("member fenced", Reason::Evicted),
    ("NotCoordinatorException", Reason::NotCoordinator),
    ("CoordinatorLoadInProgressException", Reason::NotCoordinator),
    ("Broker: Not coordinator", Reason::NotCoordinator),
    ("Broker: Coordinator load", Reason::NotCoordinator),
    ("enforced by user", Reason::Enforced),
    ("followup rebalance", Reason::Enforced),
    ("removed by an admin", Reason::RemovedByAdmin),
];

pub fn reason(text: &str) -> Reason {
    if text.contains("metadata has changed") || text.contains("Metadata for subscribed topic(s) has changed") {
        let mut snapshots = text.split("(version").skip(1).map(partition_counts);
        let (before, after) = snapshots.next().flatten().zip(snapshots.next().flatten()).unwrap_or_default();
        return Reason::MetadataChanged { before, after };
    }
    REASONS.iter().find(|(phrase, _)| text.contains(phrase)).map_or(Reason::Other, |(_, reason)| reason.clone())
}

/// Parses the client's reason that is quoted in a broker's line.
pub fn client_reason(text: &str) -> Reason {
    after(text, "client reason: ").map_or(Reason::NotGiven, reason)
}

/// Reads `{orders=3}`, and the later form with the racks of each partition, `{orders=[NO_RACKS, racks=[a, b]]}`.
fn partition_counts(snapshot: &str) -> Option<BTreeMap<String, u32>> {
    let (topics, _) = after(snapshot, "{")?.split_once('}')?;
    let mut counts = BTreeMap::new();
    for entry in outer_items(topics) {
        let (topic, value) = entry.split_once('=')?;
        let count = match value.strip_prefix('[') {
            Some(racks) => u32::try_from(outer_items(racks.strip_suffix(']')?).count()).ok()?,
            None => value.parse().ok()?,
        };
        counts.insert(topic.to_owned(), count);
    }
    Some(counts)
}

/// Splits at the commas outside brackets.
fn outer_items(list: &str) -> impl Iterator<Item = &str> {
    let mut depth = 0;
    let is_separator = move |sign| {
        depth += i32::from(matches!(sign, '[' | '(')) - i32::from(matches!(sign, ']' | ')'));
        sign == ',' && depth == 0
    };
    list.split(is_separator).map(str::trim).filter(|item| !item.is_empty())
}

fn is_in_topic(sign: char) -> bool {
    sign.is_ascii_alphanumeric() || matches!(sign, '.' | '_' | '-')
}

/// Parses a topic list such as `a, b`, and ignores any text after it.
pub fn topics(list: &str) -> Vec<String> {
    let mut names = Vec::new();
    for item in list.split(',').map(str::trim_start) {
        let name = item.split(|sign| !is_in_topic(sign)).next().unwrap_or_default();
        names.extend(present(name).map(str::to_owned));
        if name.len() < item.len() {
            break;
        }
    }
    names
}

/// Reads `orders-0, orders-1`, with or without brackets.
pub fn partitions(text: &str) -> Option<Vec<Partition>> {
    let text = text.trim_start_matches([':', ' ', '\t']);
    let list = match text.strip_prefix('[') {
        Some(inside) => inside.split_once(']')?.0,
        None if text.starts_with('{') || text.trim_end().ends_with(',') => return None,
        None => text,
    };
    let mut partitions = Vec::new();
    for name in topics(list) {
        let (topic, index) = name.rsplit_once('-')?;
        partitions.push(partition(topic, index)?);
    }
    partitions.sort_unstable();
    Some(partitions)
}

pub fn partition(topic: &str, index: &str) -> Option<Partition> {
    let index = u32::try_from(index.parse::<i32>().ok()?).ok()?;
    (!topic.is_empty() && topic.chars().all(is_in_topic)).then(|| Partition { topic: topic.to_owned(), index })
}

/// Returns the partition that the placeholders `topic` and `index` captured.
pub fn named_partition(fields: &Fields<'_>) -> Option<Partition> {
    partition(fields.text("topic"), fields.text("index"))
}

/// Reads `{member=Assignment(partitions=[orders-0]), ...}`.
pub fn group_assignment(text: &str) -> Option<Vec<(String, Vec<Partition>)>> {
    let (entries, _) = text.strip_prefix('{')?.split_once(")}")?;
    let read = |entry: &str| {
        let (member, list) = entry.split_once("=Assignment(partitions=")?;
        Some((present(member)?.to_owned(), partitions(list)?))
    };
    outer_items(entries).map(read).collect()
}

/// Reads Java's `[a, b]` and Scala's `Set(a, b)`.
pub fn members(text: &str) -> Option<Vec<String>> {
    let (list, _) = text.split_once(['[', '('])?.1.split_once([']', ')'])?;
    Some(outer_items(list).filter_map(present).map(str::to_owned).collect())
}
