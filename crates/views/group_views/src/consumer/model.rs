//! The group that the consumer view shows, with its consumers and the partitions that they read.

use std::collections::BTreeSet;

use engine::Snapshot;
use engine::event::TopicPartition;
use engine::group::GroupType;
use engine::snapshot::{ConsumerSnapshot, GroupSnapshot};
use picture::ItemId;
use viewkit::layout::Attention;
use viewkit::{Find, Input, Run, Subject};

use super::log::{Fate, Log, Stretch};
use super::member::Member;
use crate::folding::{self, UNRANKED, victims};

/// The maximum number of records that are listed by key. If there are more records, only their count is shown.
const NAMED_MAX: u64 = 3;

pub struct Model<'a> {
    pub input: Input<'a>,
    pub group: &'a str,
    pub groups: Vec<&'a str>,
    /// The group's consumers. The consumer that the view is asked to show comes first, followed by consumers with an
    /// injected fault.
    pub members: Vec<Member<'a>>,
    pub logs: Vec<Log>,
}

/// Returns a consumer's group. Share groups are excluded, because they have no positions or committed offsets.
pub fn group_of(consumer: &ConsumerSnapshot) -> Option<&str> {
    consumer.membership.as_ref().filter(|it| it.protocol != GroupType::Share).map(|it| &*it.group)
}

pub fn group_in_focus<'a>(last: &'a Snapshot, subject: &Subject) -> Option<&'a str> {
    let focus = subject.focus.as_deref().unwrap_or_default();
    let is_topic = |topic: &str| topic == focus || focus.rsplit_once('-').is_some_and(|(name, _)| name == topic);
    let all = || last.consumers.iter();
    let named = all().filter(|it| &*it.name == focus || group_of(it) == Some(focus));
    let reading = all().filter(|it| it.membership.iter().flat_map(|it| &it.topics).any(|topic| is_topic(topic)));
    named.chain(reading).chain(all()).find_map(group_of)
}

/// Returns the partitions that the members read, now or later in the simulation.
fn partitions(run: &Run<'_>, group: &str, members: &[Member<'_>]) -> Vec<TopicPartition> {
    let clients = run.snapshot.consumers.iter().chain(&run.last.consumers).filter(|it| group_of(it) == Some(group));
    let mut names: Vec<&str> =
        clients.flat_map(|it| &it.membership).flat_map(|it| &it.topics).map(|it| &**it).collect();
    let specs = members.iter().flat_map(|member| &member.spec);
    names.extend(specs.flat_map(|spec| spec.subscribe.iter().chain(&spec.assign)).map(String::as_str));
    let mut all: Vec<_> = members.iter().flat_map(|member| &member.positions).map(|it| it.0.clone()).collect();
    for topic in run.snapshot.topics.iter().chain(&run.last.topics).filter(|topic| !topic.is_internal) {
        let own =
            topic.partitions.iter().map(|it| TopicPartition { topic: topic.name.clone(), partition: it.partition });
        all.extend(own.filter(|it| names.contains(&&*topic.name) || names.contains(&it.to_string().as_str())));
    }
    all.sort();
    all.dedup();
    all
}

impl<'a> Model<'a> {
    pub fn new(input: Input<'a>, group: &'a str) -> Model<'a> {
        let run = input.run();
        let focus = input.subject.focus.as_deref().unwrap_or_default();
        let clients = run.last.consumers.iter().filter(|client| group_of(client) == Some(group));
        let mut members: Vec<_> = clients.map(|client| Member::new(&input, group, &client.name)).collect();
        members.sort_by_key(|it| (it.name != focus, victims(&input, "consumer:").all(|name| name != it.name)));
        let mut partitions = partitions(run, group, &members);
        let focused = members.iter().find(|member| member.name == focus);
        let is_owned = |partition: &TopicPartition| focused.is_some_and(|it| it.position(partition).is_some());
        partitions.sort_by_cached_key(|it| !(&*it.topic == focus || it.to_string() == focus || is_owned(it)));
        let logs = partitions.into_iter().map(|partition| Log::new(run, group, partition, &members)).collect();
        let groups = BTreeSet::from_iter(run.last.consumers.iter().filter_map(group_of)).into_iter().collect();
        Model { input, group, groups, members, logs }
    }

    /// Returns the group's state on the coordinator.
    pub fn coordinated(&self) -> Option<&'a GroupSnapshot> {
        self.input.run().snapshot.group(self.group)
    }

    /// Returns the logs and the members that are drawn if there is room for this many of each.
    pub fn kept(&self, lanes: usize, cards: usize) -> (Vec<&Log>, Vec<&Member<'a>>) {
        if lanes == self.logs.len() && cards == self.members.len() {
            return (self.logs.iter().collect(), self.members.iter().collect());
        }
        let attention = Attention::new(&self.input);
        let focus = self.input.subject.focus.as_deref();

        // The partition in focus is hidden last. Empty logs are hidden first, unless the focus has put them on top.
        let rank = |(index, log): (usize, &Log)| {
            let item = ItemId::partition_of(&log.partition.topic, log.partition.partition);
            let is_first = index == 0 && focus.is_some();
            match folding::rank(&attention, &item) {
                _ if is_first && focus == Some(&log.partition.to_string()) => 0,
                UNRANKED if log.extent.1 == 0 && !is_first => UNRANKED + 1,
                rank => rank,
            }
        };
        let logs = folding::lowest(&Vec::from_iter(self.logs.iter().enumerate().map(rank)), lanes);

        let names = Vec::from_iter(self.members.iter().map(|member| member.name));
        let members = folding::members(&self.input, &attention, &names, cards);
        (logs.iter().map(|log| &self.logs[*log]).collect(), members.iter().map(|card| &self.members[*card]).collect())
    }

    /// Counts the items that are not drawn, given the numbers of visible consumers and logs. Share consumers and
    /// consumers without a group are always hidden.
    pub fn hidden(&self, cards: usize, lanes: usize) -> [(usize, &'static str); 3] {
        let last = self.input.run().last;
        let outsiders = last.consumers.iter().filter(|client| group_of(client).is_none()).count();
        let written = last.user_topics().flat_map(|topic| &topic.partitions).filter(|log| log.high_watermark > 0);
        let unread = written.count().saturating_sub(self.logs.iter().filter(|log| log.extent.1 > 0).count());
        let partitions = self.logs.len() - lanes + unread;
        [
            (self.members.len() - cards + outsiders, "consumer"),
            (partitions, "partition"),
            (self.groups.len() - 1, "group"),
        ]
    }

    pub fn faulty_producer(&self) -> Option<&'a str> {
        victims(&self.input, "producer:").next()
    }

    pub fn stretches(&self) -> impl Iterator<Item = (&Log, Stretch)> {
        self.logs.iter().flat_map(|log| log.stretches.iter().map(move |stretch| (log, *stretch)))
    }

    pub fn count(&self, fates: &[Fate]) -> u64 {
        self.stretches().filter(|(_, it)| fates.contains(&it.fate)).map(|(_, it)| it.count()).sum()
    }

    pub fn record_count(&self) -> u64 {
        self.stretches().map(|(_, stretch)| stretch.count()).sum()
    }

    pub fn processed_count(&self) -> u64 {
        self.count(Fate::ONCE) + self.count(Fate::REPEATED)
    }

    pub fn key(&self, partition: &TopicPartition, offset: u64) -> Option<String> {
        let run = self.input.run();
        let record = run.audit.record_at(partition, offset, run.timeline().evidence())?;
        record.key_text.as_deref().filter(|key| !key.is_empty()).map(str::to_owned)
    }

    /// Lists the keys of the records in these states, for example "dan and eve". Returns `None` if there are too many
    /// keys or a key is repeated.
    pub fn keys(&self, fates: &[Fate]) -> Option<String> {
        if !(1..=NAMED_MAX).contains(&self.count(fates)) {
            return None;
        }
        let mut keys = Vec::new();
        for (log, stretch) in self.stretches().filter(|(_, it)| fates.contains(&it.fate)) {
            for offset in stretch.first..stretch.end {
                keys.push(self.key(&log.partition, offset).filter(|key| !keys.contains(key))?);
            }
        }
        Some(messages::list(keys))
    }
}
