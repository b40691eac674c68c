//! Groups the logs by the consumer group or transactional id that they are about.

use std::collections::{BTreeMap, BTreeSet};

use super::line::{SEARCH_MAX, stem};
use crate::observation::{Fact, Logs, Observation, Role, Source};

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum LogOwner<'a> {
    Group(Option<&'a str>),
    Producer(Option<&'a str>),
}

/// The log of one client or broker, including the stack traces that its application logged.
pub struct Log<'a> {
    pub source: &'a Source,
    pub observations: Vec<&'a Observation>,
}

pub fn split(logs: &Logs) -> BTreeMap<LogOwner<'_>, Vec<Log<'_>>> {
    let directory = Directory::new(&logs.sources);
    let mut scopes: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for log in adopt_stack_traces(&logs.sources).into_iter().filter(|log| !log.observations.is_empty()) {
        if let Some(subject) = named_subject(log.source).or_else(|| directory.subject_of(log.source)) {
            scopes.entry(subject).or_default().push(log);
        }
    }
    scopes
}

fn named_subject(source: &Source) -> Option<LogOwner<'_>> {
    let group = source.group.as_deref().filter(|_| source.role != Role::Producer);
    let producer = source.transactional_id.as_deref().map(|id| LogOwner::Producer(Some(id)));
    group.map(|name| LogOwner::Group(Some(name))).or(producer)
}

/// Assigns lines without a client id, such as stack traces, to the client that wrote the rest of the file. If there is
/// not exactly one such client, the lines are kept only if they add information.
fn adopt_stack_traces(sources: &[Source]) -> Vec<Log<'_>> {
    let mut logs: Vec<_> =
        sources.iter().map(|source| Log { source, observations: source.observations.iter().collect() }).collect();
    let mut places: BTreeMap<_, (BTreeSet<usize>, BTreeSet<&Fact>)> = BTreeMap::new();
    for (index, source) in sources.iter().enumerate().filter(|(_, source)| source.client_id.is_some()) {
        for observation in &source.observations {
            let (clients, facts) = places.entry((observation.file, &source.pod, source.role)).or_default();
            clients.insert(index);
            facts.insert(&observation.fact);
        }
    }
    let known = BTreeSet::from_iter(places.values().flat_map(|(_, facts)| facts.iter().copied()));
    for (index, source) in sources.iter().enumerate() {
        if source.client_id.is_some() || source.other_library.is_some() || source.role == Role::Broker {
            continue;
        }
        for observation in std::mem::take(&mut logs[index].observations) {
            let host = match places.get(&(observation.file, &source.pod, source.role)) {
                Some((clients, _)) if clients.len() == 1 && named_subject(source).is_none() => clients.first().copied(),
                Some((_, facts)) if facts.contains(&observation.fact) => None,
                None if observation.time_ms.is_none()
                    && named_subject(source).is_none()
                    && known.contains(&observation.fact) =>
                {
                    None
                }
                _ => Some(index),
            };
            if let Some(host) = host {
                logs[host].observations.push(observation);
            }
        }
    }
    for log in logs.iter_mut().filter(|log| log.observations.len() > log.source.observations.len()) {
        if log.observations.iter().all(|observation| observation.time_ms.is_some()) {
            log.observations.sort_by_key(|observation| observation.time_ms);
        } else {
            log.observations.sort_by_key(|observation| (observation.file, observation.line));
        }
    }
    logs
}

/// Finds the group or transactional id of a log that does not mention one, such as librdkafka's default log.
#[derive(Default)]
struct Directory<'a> {
    groups_by_client: BTreeMap<&'a str, BTreeSet<LogOwner<'a>>>,
    /// The groups whose member ids do not contain the client ids.
    opaque_groups: BTreeSet<LogOwner<'a>>,
    groups: BTreeSet<LogOwner<'a>>,
    producers: BTreeSet<LogOwner<'a>>,
    /// The times at which members left, each with the group.
    leaves: BTreeSet<(i64, LogOwner<'a>)>,
}

impl<'a> Directory<'a> {
    fn new(sources: &'a [Source]) -> Self {
        let mut directory = Self::default();
        for source in sources {
            match named_subject(source) {
                Some(group @ LogOwner::Group(_)) => directory.add_group(group, source),
                producer => directory.producers.extend(producer),
            }
        }
        directory
    }

    fn add_group(&mut self, group: LogOwner<'a>, source: &'a Source) {
        self.groups.insert(group);
        let ids = source.observations.iter().filter_map(|observation| observation.member_id.as_deref());
        let clients = BTreeSet::from_iter(ids.filter_map(stem).chain(source.client_id.as_deref()));
        if clients.is_empty() || source.observations.iter().any(|observation| observation.instance_id.is_some()) {
            self.opaque_groups.insert(group);
        }
        for client in clients {
            self.groups_by_client.entry(client).or_default().insert(group);
        }
        let leaves = source.observations.iter().filter(|observation| matches!(observation.fact, Fact::MemberLeft(_)));
        self.leaves.extend(leaves.filter_map(|leave| Some((leave.time_ms?, group))));
    }

    fn subject_of(&self, source: &Source) -> Option<LogOwner<'a>> {
        let only = |subjects: &BTreeSet<LogOwner<'a>>| subjects.first().copied().filter(|_| subjects.len() == 1);
        match source.role {
            Role::Broker => None,
            Role::Producer => {
                let failed = source.observations.iter().any(|seen| matches!(seen.fact, Fact::ProducerFailed(_)));
                failed.then(|| only(&self.producers).unwrap_or(LogOwner::Producer(None)))
            }
            Role::Consumer => {
                let named = source.client_id.as_deref().and_then(|client| self.groups_by_client.get(client));
                let groups =
                    named.unwrap_or(if source.other_library.is_some() { &self.groups } else { &self.opaque_groups });
                Some(
                    only(groups)
                        .or_else(|| only(&(&self.groups_left_by(source) & groups)))
                        .unwrap_or(LogOwner::Group(None)),
                )
            }
        }
    }

    /// Returns the groups that lost a member at the same time as this client's poll timeout.
    fn groups_left_by(&self, source: &Source) -> BTreeSet<LogOwner<'a>> {
        const TOLERANCE_MS: i64 = 1_000;
        let timeouts = source.observations.iter().filter(|seen| matches!(seen.fact, Fact::PollTimeout { .. }));
        let bound = |time| (time, LogOwner::Group(None));
        let around = |time| self.leaves.range(bound(time - TOLERANCE_MS)..bound(time + TOLERANCE_MS)).take(SEARCH_MAX);
        BTreeSet::from_iter(timeouts.filter_map(|timeout| timeout.time_ms).flat_map(around).map(|(_, group)| *group))
    }
}
