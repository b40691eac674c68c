//! The group that the consumer view shows, with its consumers and the partitions that they read.

use analysis::processing::{self, Fate, Log, group_of};
use engine::event::TopicPartition;
use engine::snapshot::GroupSnapshot;
use ordering::Order;
use viewkit::layout::Attention;
use viewkit::{Find, Input, Run};

use super::member::Member;
use crate::folding::{self, victims};

pub struct Model<'a> {
    pub input: Input<'a>,
    pub group: &'a str,
    pub groups: Vec<&'a str>,
    /// The group's consumers. The consumer that the view is asked to show comes first, followed by consumers with an
    /// injected fault.
    pub members: Vec<Member<'a>>,
    pub logs: Vec<Log>,
}

/// Returns the partitions that the members read, now or later in the simulation.
fn partitions(run: &Run<'_>, group: &str, members: &[Member<'_>]) -> Vec<TopicPartition> {
    let specs = members.iter().flat_map(|member| &member.spec);
    let mut names =
        Vec::from_iter(specs.flat_map(|spec| spec.subscribe.iter().chain(&spec.assign)).map(String::as_str));
    let later = processing::members(run.last, group).into_iter().flat_map(|client| &client.membership);
    names.extend(later.flat_map(|membership| &membership.topics).map(|topic| &**topic));
    let mut all = processing::partitions(run.snapshot, group);
    for topic in run.snapshot.topics.iter().chain(&run.last.topics).filter(|topic| !topic.is_internal) {
        let own =
            topic.partitions.iter().map(|it| TopicPartition { topic: topic.name.clone(), partition: it.partition });
        all.extend(own.filter(|it| names.contains(&&*topic.name) || names.contains(&it.to_string().as_str())));
    }
    all.order();
    all.dedup();
    all
}

impl<'a> Model<'a> {
    pub fn new(input: Input<'a>, group: &'a str) -> Model<'a> {
        let run = input.run();
        let focus = input.subject.focus.as_deref().unwrap_or_default();
        let clients = run.last.consumers.iter().filter(|client| group_of(client) == Some(group));
        let mut members: Vec<_> = clients.map(|client| Member::new(&input, &client.name)).collect();
        members.order_by_key(|it| (it.name != focus, victims(&input, "consumer:").all(|name| name != it.name)));
        let mut partitions = partitions(run, group, &members);
        let focused = members.iter().find(|member| member.name == focus);
        let is_owned = |partition: &TopicPartition| focused.is_some_and(|it| it.position(partition).is_some());
        partitions.order_by_key(|it| !(&*it.topic == focus || it.to_string() == focus || is_owned(it)));
        let mut logs = processing::logs(run.snapshot, run.audit, group, partitions);

        // Reserve room for the records that are still to come.
        for log in &mut logs {
            let last = run.last.partition(&log.partition.topic, log.partition.partition);
            log.extent.1 = log.extent.1.max(last.map_or(0, |last| last.high_watermark));
        }
        let groups = ordering::set(run.last.consumers.iter().filter_map(group_of)).into_iter().collect();
        Model { input, group, groups, members, logs }
    }

    /// Returns the group's state on the coordinator.
    pub fn coordinated(&self) -> Option<&'a GroupSnapshot> {
        self.input.run().snapshot.group(self.group)
    }

    /// The members that are drawn if there is room for so many.
    pub fn kept(&self, count: usize) -> Vec<&Member<'a>> {
        let names = Vec::from_iter(self.members.iter().map(|member| member.name));
        let places = folding::members(&self.input, &Attention::new(&self.input), &names, count);
        places.iter().map(|place| &self.members[*place]).collect()
    }

    /// What the group has done with the records of a log, if it reads that log.
    pub fn log(&self, log: &viewkit::logs::Log<'_>) -> Option<&Log> {
        self.logs.iter().find(|own| log.is(&own.partition))
    }

    /// Counts the items that are not drawn, given the number of visible consumers. Share consumers and
    /// consumers without a group are always hidden.
    pub fn hidden(&self, shown: usize) -> [(usize, &'static str); 3] {
        let last = self.input.run().last;
        let outsiders = last.consumers.iter().filter(|client| group_of(client).is_none()).count();
        let written = last.user_topics().flat_map(|topic| &topic.partitions).filter(|log| log.high_watermark > 0);
        let unread = written.count().saturating_sub(self.logs.iter().filter(|log| log.extent.1 > 0).count());
        [(self.members.len() - shown + outsiders, "consumer"), (unread, "partition"), (self.groups.len() - 1, "group")]
    }

    pub fn faulty_producer(&self) -> Option<&'a str> {
        victims(&self.input, "producer:").next()
    }

    pub fn count(&self, fates: &[Fate]) -> u64 {
        processing::count(&self.logs, fates)
    }

    pub fn record_count(&self) -> u64 {
        processing::record_count(&self.logs)
    }

    pub fn processed_count(&self) -> u64 {
        self.count(Fate::PROCESSED)
    }
}
