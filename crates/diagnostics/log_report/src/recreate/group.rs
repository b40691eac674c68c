//! The members, topics and configs of a recreated group.
//! Figure text is the small language in which an author describes a simulation and its picture.

use std::collections::BTreeMap;

use client_logs::incident::{Cause, Event, Incident, Library, Protocol};
use config_keys::names::POLL_RECORDS;

use super::draft::{Draft, POLL_INTERVAL, Recreation};

/// The time of the action that triggers the rebalance. The group has formed by then.
pub const TRIGGER_MS: i64 = 20_000;
/// The longest timeout or downtime to simulate. A figure with consumers is limited to one hour.
pub const WAIT_MS_MAX: i64 = 900_000;
const MEMBERS_MAX: usize = 40;
const TOPICS_MAX: usize = 10;
/// The maximum number of partitions, summed over all topics.
const PARTITIONS_MAX: u32 = 600;
/// The default of the broker's `group.consumer.heartbeat.interval.ms`.
const CONSUMER_HEARTBEAT_MS: i64 = 5_000;

pub struct Topic {
    pub name: String,
    pub partitions: u32,
    pub grew_from: Option<u32>,
}

pub struct Group<'a> {
    pub draft: Draft<'a>,
    /// Member names, keyed by the member's index in the incident. Members that are not in the logs have higher indexes.
    pub members: BTreeMap<usize, String>,
    /// The index of the member that triggers the rebalance.
    pub culprit: usize,
    /// The topics that the group reads. This is never empty.
    pub topics: Vec<Topic>,
    pub protocol: Protocol,
    pub is_static: bool,
    pub session_ms: i64,
    pub poll_interval_ms: i64,
    pub heartbeat_ms: i64,
    /// The options of the `group` line and of the `cluster` line.
    pub options: BTreeMap<&'static str, String>,
    pub cluster: BTreeMap<&'static str, String>,
}

impl<'a> Group<'a> {
    pub fn new(mut draft: Draft<'a>) -> Group<'a> {
        let incident = draft.incident;
        let culprit = draft.culprit().unwrap_or(incident.members.len());
        let members = members(&mut draft, culprit);
        let topics = topics(&mut draft, members.len());
        if incident.protocol.is_none() {
            draft.assume("The group uses the eager protocol.");
        }
        let protocol = incident.protocol.unwrap_or(Protocol::Eager);
        let poll_interval_ms = draft.config(POLL_INTERVAL, 300_000, 6_000..=WAIT_MS_MAX);
        // librdkafka rejects a session timeout that is longer than the poll interval.
        let session_ms_max = if incident.library == Some(Library::Librdkafka) { poll_interval_ms } else { WAIT_MS_MAX };
        let (session_ms, heartbeat_ms) = if protocol == Protocol::Consumer {
            (draft.config("group.consumer.session.timeout.ms", 45_000, 10_000..=WAIT_MS_MAX), CONSUMER_HEARTBEAT_MS)
        } else {
            let session_ms = draft.config("session.timeout.ms", 45_000, 6_000..=session_ms_max);
            (session_ms, draft.config("heartbeat.interval.ms", 3_000, 100..=(session_ms - 1).min(30_000)))
        };
        let is_static = incident.members.iter().any(|member| member.instance_id.is_some());
        let (options, cluster) = Default::default();
        let mut group = Group {
            draft,
            members,
            culprit,
            topics,
            protocol,
            is_static,
            session_ms,
            poll_interval_ms,
            heartbeat_ms,
            options,
            cluster,
        };
        group.set_logged_options();
        group
    }

    fn set_logged_options(&mut self) {
        let (incident, library) = (self.draft.incident, self.draft.library());
        let name = self.draft.names.claim(incident.group.as_deref().unwrap_or("my-group"));
        self.set("name", name);
        self.set("client", library);
        self.set(POLL_INTERVAL, self.poll_interval_ms);
        self.set_session(&[self.session_ms]);
        let (protocol, assignors): (&str, &[&str]) = match self.protocol {
            Protocol::Eager if library == "java" => ("eager", &["range", "roundrobin", "sticky"]),
            Protocol::Eager => ("eager", &["range", "roundrobin"]),
            Protocol::Cooperative => ("cooperative", &["cooperative-sticky"]),
            Protocol::Consumer => ("consumer", &["uniform", "range"]),
        };
        self.set("protocol", protocol);
        match incident.assignor.as_deref().filter(|assignor| assignors.contains(assignor)) {
            Some(assignor) if assignor == assignors[0] => {}
            Some(assignor) => self.set("assignor", assignor),
            None => self.draft.assume(format!("The assignor is {}.", assignors[0])),
        }
        if self.protocol != Protocol::Consumer {
            self.set("heartbeat.interval.ms", self.heartbeat_ms);
        }
        if self.is_static {
            self.set("membership", "static");
        }
        let records = self.draft.logged(POLL_RECORDS).and_then(|count| i32::try_from(count).ok());
        if let Some(records) = records.filter(|count| *count > 0 && library == "java") {
            self.set(POLL_RECORDS, records);
        }
    }

    pub fn set(&mut self, option: &'static str, value: impl ToString) {
        self.options.insert(option, value.to_string());
    }

    /// Sets the session timeout on the client or the broker, depending on the protocol. If two values are passed, the
    /// figure lets the reader switch between them.
    pub fn set_session(&mut self, values_ms: &[i64]) {
        let values = Vec::from_iter(values_ms.iter().map(i64::to_string)).join(" | ");
        let shortest = values_ms.iter().copied().fold(45_000, i64::min);
        let longest = values_ms.iter().copied().fold(0, i64::max);
        if self.protocol == Protocol::Consumer {
            self.cluster.insert("group.consumer.session.timeout.ms", values);
            self.cluster.insert("group.consumer.min.session.timeout.ms", shortest.to_string());
            self.cluster.insert("group.consumer.max.session.timeout.ms", longest.max(60_000).to_string());
            return;
        }
        self.set("session.timeout.ms", values);
        if self.draft.incident.library == Some(Library::Librdkafka) && longest > self.poll_interval_ms {
            self.draft.assume(format!(
                "{POLL_INTERVAL} is {longest}, because librdkafka requires it to be at least the session timeout."
            ));
            self.set(POLL_INTERVAL, longest);
        }
    }

    /// Returns a member's name. If the logs do not contain the member, it is added to the group.
    pub fn member(&mut self, index: usize) -> String {
        let assumed = || {
            let number = index.saturating_sub(self.draft.incident.members.len()) + 1;
            let name = self.draft.names.claim(&format!("unknown-{number}"));
            self.draft.assume(format!("The simulation adds a member {name}, which does not appear in the logs."));
            name
        };
        self.members.entry(index).or_insert_with(assumed).clone()
    }

    /// Returns a duration that is long enough for a rebalance with two rounds.
    pub fn settling_ms(&self) -> i64 {
        5_000 + 3 * self.heartbeat_ms
    }

    /// Builds the recreation in the given view. The figure ends after the rebalance that starts at `last_ms`.
    pub fn finish(mut self, view: &str, last_ms: i64, fix: &'static str) -> Recreation {
        while self.members.len() < 2 {
            self.member(self.draft.incident.members.len() + self.members.len());
        }
        self.draft.assume(
            "All members have the same configs and topics. No records are sent. Other events in the logs are not \
                 simulated.",
        );
        let written = |options: &BTreeMap<&str, String>| {
            Vec::from_iter(options.iter().map(|(name, value)| format!("{name}={value}"))).join(" ")
        };
        let mut head = vec![format!("{view} from={}ms until={}ms", TRIGGER_MS - 3_000, last_ms + self.settling_ms())];
        head.extend((!self.cluster.is_empty()).then(|| format!("cluster {}", written(&self.cluster))));
        head.extend(self.topics.iter().map(|topic| format!("topic {} partitions={}", topic.name, topic.partitions)));
        head.push(format!("group {} {}", Vec::from_iter(self.members.into_values()).join(","), written(&self.options)));
        self.draft.finish(&head, fix)
    }
}

/// Whether a member left permanently before the main event, or first joined after the main event.
fn is_absent(incident: &Incident, member: usize) -> bool {
    let (before, after) = incident.events.split_at(incident.main_event.min(incident.events.len()));
    let is_own = |event: &&Event| event.member_index == Some(member);
    let (last, next) = (before.iter().rfind(is_own), after.iter().find(is_own));
    matches!(
        (last.map(|event| event.cause), next.map(|event| event.cause)),
        (Some(Cause::Left | Cause::SessionTimeout), None) | (None, Some(Cause::Joined))
    )
}

fn members(draft: &mut Draft<'_>, culprit: usize) -> BTreeMap<usize, String> {
    let incident = draft.incident;
    let others = (0..incident.members.len()).filter(|index| *index != culprit && !is_absent(incident, *index));
    let own = (culprit < incident.members.len()).then_some(culprit);
    let mut indexes: Vec<usize> = own.into_iter().chain(others).take(MEMBERS_MAX + 1).collect();
    if indexes.len() > MEMBERS_MAX {
        indexes.truncate(MEMBERS_MAX);
        draft.assume(format!("Only {MEMBERS_MAX} of the members are simulated."));
    }
    indexes.into_iter().map(|index| (index, draft.names.claim(&incident.members[index].name))).collect()
}

fn topics(draft: &mut Draft<'_>, member_count: usize) -> Vec<Topic> {
    let usual = 2 * member_count.max(2) as u32;
    let mut logged = Vec::from_iter(&draft.incident.topics);
    if logged.is_empty() {
        draft.assume(format!("The group reads one topic with {usual} partitions. The logs do not mention any topic."));
        return vec![Topic { name: draft.names.claim("events"), partitions: usual, grew_from: None }];
    }
    logged.sort_by_key(|topic| topic.grew_from.is_none());
    if logged.len() > TOPICS_MAX {
        logged.truncate(TOPICS_MAX);
        draft.assume(format!("The group reads only {TOPICS_MAX} of its topics."));
    }
    draft.assume("The group has only the members and partitions that the figure shows.");
    let (share, mut topics) = (PARTITIONS_MAX / logged.len() as u32, Vec::new());
    for topic in logged {
        let name = draft.names.claim(&topic.name);
        let partitions = if topic.partitions == 0 { usual } else { topic.partitions }.min(share);
        if partitions != topic.partitions {
            draft.assume(format!("The topic {name} has {partitions} partitions."));
        }
        topics.push(Topic { name, partitions, grew_from: topic.grew_from });
    }
    topics
}
