//! Decides which logs and member ids belong to the same group member. File names are ignored.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use super::line::{Line, SEARCH_MAX, stem};
use crate::incident::Member;
use crate::observation::{Fact, Reason, Source};

const UNNAMED: &str = "(unnamed)";

#[derive(Clone, Default)]
pub struct Identity<'a> {
    label: &'a str,
    pub client_id: Option<&'a str>,
    pub instance_id: Option<&'a str>,
    /// True if `client_id` was extracted from a member id, and could actually be an instance id.
    pub may_be_static: bool,
    /// The last line of the member's own log.
    pub last_line: Option<Line<'a>>,
    /// The range of line indexes during which the member is known to have been in the group.
    busy: Option<Range<usize>>,
}

#[derive(Default)]
pub struct Roster<'a> {
    pub members: Vec<Identity<'a>>,
    by_id: BTreeMap<&'a str, usize>,
    by_label: BTreeMap<(&'a str, Option<&'a str>), Vec<usize>>,
}

/// Identifies a member by its log, or by its member id if its log is missing.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Trace<'a> {
    Log(usize),
    Id(&'a str),
}

impl<'a> Roster<'a> {
    /// Identifies the group's members, and sets the `member` field of each line.
    pub fn identify(lines: &mut [Line<'a>]) -> Self {
        let own = lines.iter().filter(|line| !line.is_broker() && !line.interleaved);
        let writers = BTreeMap::from_iter(own.filter_map(|line| Some((line.id?, line.log))));
        let trace_of_id = |id| writers.get(id).map_or(Trace::Id(id), |&log| Trace::Log(log));
        let trace_of = |line: &Line<'a>| {
            if line.is_broker() || line.interleaved { line.id.map(trace_of_id) } else { Some(Trace::Log(line.log)) }
        };
        let names = Names::collect(lines);
        // A log without a client id is identified by its member id, which may appear only in later lines.
        let ids = BTreeMap::from_iter(writers.iter().map(|(id, log)| (*log, *id)));
        let naming_id =
            |line: &Line<'a>| line.id.or(ids.get(&line.log).copied().filter(|_| line.source.client_id.is_none()));
        let mut traces: BTreeMap<Trace, (usize, Identity)> = BTreeMap::new();
        for (position, line) in lines.iter().enumerate() {
            if let Some(trace) = trace_of(line) {
                let (_, identity) = traces.entry(trace).or_insert_with(|| (position, names.identity(naming_id(line))));
                identity.learn(line, position);
            }
            for id in listed_ids(line) {
                let (_, identity) =
                    traces.entry(trace_of_id(id)).or_insert_with(|| (position, names.identity(Some(id))));
                identity.busy.get_or_insert(position..position).end = position + 1;
            }
        }
        let mut traces: Vec<_> = traces.into_iter().collect();
        traces.sort_by_key(|(_, (first, _))| *first);

        let mut roster = Self::default();
        let seats =
            BTreeMap::from_iter(traces.into_iter().map(|(trace, (_, identity))| (trace, roster.seat(identity))));
        for line in lines {
            line.member = trace_of(line).map(|trace| seats[&trace]);
            roster.by_id.extend(listed_ids(line).into_iter().map(|id| (id, seats[&trace_of_id(id)])));
            roster.by_id.extend(line.id.zip(line.member));
        }
        roster
    }

    /// Adds a member and returns its index. An earlier member with the same client id and instance id is reused, unless
    /// both were in the group at the same time.
    fn seat(&mut self, identity: Identity<'a>) -> usize {
        let namesakes = self.by_label.entry((identity.label, identity.instance_id)).or_default();
        let is_free = |earlier: &Identity| match (&earlier.busy, &identity.busy) {
            (Some(earlier), Some(later)) => earlier.end <= later.start,
            _ => earlier.last_line.is_none() || identity.last_line.is_none(),
        };
        if let Some(&index) = namesakes.iter().rev().take(SEARCH_MAX).find(|&&index| is_free(&self.members[index])) {
            let member = &mut self.members[index];
            member.busy = identity.busy.or(member.busy.take());
            member.last_line = identity.last_line.or(member.last_line);
            return index;
        }
        namesakes.push(self.members.len());
        self.members.push(identity);
        self.members.len() - 1
    }

    /// Returns a copy of `line` that refers to the member `id`.
    pub fn about(&self, line: &Line<'a>, id: &'a str) -> Line<'a> {
        Line { id: Some(id), member: self.by_id.get(id).copied(), ..*line }
    }

    pub fn get(&self, member: Option<usize>) -> Option<&Identity<'a>> {
        self.members.get(member?)
    }

    /// Returns the member's own log. If that log is missing, returns the log of another member.
    pub fn source_like(&self, member: Option<usize>) -> Option<&'a Source> {
        let members = self.get(member).into_iter().chain(self.members.iter().take(SEARCH_MAX));
        members.filter_map(|member| member.last_line).map(|line| line.source).next()
    }

    /// Returns the value of a duration config that the member logged at startup.
    pub fn config_ms(&self, member: Option<usize>, name: &str) -> Option<i64> {
        self.get(member)?.last_line?.source.configs.get(name)?.value.parse::<u32>().ok().map(i64::from)
    }

    pub fn published(&self) -> Vec<Member> {
        let mut uses: BTreeMap<&str, usize> = BTreeMap::new();
        let publish = |identity: &Identity<'a>| {
            let label = identity.label;
            let number = *uses.entry(label).and_modify(|uses| *uses += 1).or_insert(1);
            Member {
                name: if number == 1 { label.into() } else { format!("{label} ({number})") },
                client_id: identity.client_id.map(String::from),
                instance_id: identity.instance_id.map(String::from),
            }
        };
        self.members.iter().map(publish).collect()
    }
}

impl<'a> Identity<'a> {
    fn learn(&mut self, line: &Line<'a>, position: usize) {
        // librdkafka shows its instance id only in its member id.
        let in_member_id =
            line.id.and_then(stem).filter(|stem| line.source.client_id.as_deref().is_some_and(|id| id != *stem));
        self.instance_id = line.instance_id().or(self.instance_id).or(in_member_id);
        if !line.is_broker() {
            self.last_line = Some(*line);
        }
        if let Some(client_id) = line.source.client_id.as_deref() {
            (self.label, self.client_id, self.may_be_static) = (client_id, Some(client_id), false);
        } else if self.client_id.is_none() {
            self.label = self.instance_id.unwrap_or(self.label);
        }
        // The log of a partly supported library may not show when the client stopped using a member id.
        if line.id.is_some() && (line.source.other_library.is_none() || line.observation.member_id.is_some()) {
            // Assume that a member stays until a line shows otherwise, because a healthy member may not appear in any
            // log.
            let busy = self.busy.get_or_insert(position..position);
            let is_gone =
                line.is_broker() || line.is_leave() || matches!(line.fact(), Fact::Closed | Fact::InstanceFenced);
            let may_be_quiet =
                line.id.and_then(stem).is_none() && !is_gone && (line.is_admission() || busy.end == usize::MAX);
            busy.end = if line.is_addition() || may_be_quiet { usize::MAX } else { position };
        }
    }
}

/// Returns the member's name, or `None` if the logs contain no id for the member.
pub fn known_name(member: &Member) -> Option<&str> {
    Some(member.name.as_str()).filter(|name| !name.starts_with(UNNAMED))
}

fn listed_ids<'a>(line: &Line<'a>) -> Vec<&'a str> {
    match line.fact() {
        Fact::GroupAssignment(members) => members.iter().map(|(id, _)| id.as_str()).collect(),
        Fact::MembersLate(ids) => ids.iter().map(String::as_str).collect(),
        _ => Vec::new(),
    }
}

/// Records which member id prefixes are instance ids and which are client ids.
#[derive(Default)]
struct Names<'a> {
    instances: BTreeSet<&'a str>,
    clients: BTreeSet<&'a str>,
}

impl<'a> Names<'a> {
    fn collect(lines: &[Line<'a>]) -> Self {
        let mut names = Self::default();
        for line in lines {
            names.instances.extend(line.instance_id());
            let Some(stem) = line.id.and_then(stem).filter(|_| line.instance_id().is_none()) else { continue };
            // Only a dynamic member sends LeaveGroup itself.
            let left = matches!(line.fact(), Fact::MemberLeft(reason) if *reason != Reason::RemovedByAdmin);
            let after_prefix = stem.strip_prefix("consumer-").zip(line.source.group.as_deref());
            let is_default = stem == "rdkafka" || after_prefix.is_some_and(|(rest, group)| rest.starts_with(group));
            match line.source.client_id.as_deref() {
                Some(client_id) if client_id != stem => names.instances.insert(stem),
                None if !(line.is_addition() || left || is_default) => continue,
                _ => names.clients.insert(stem),
            };
        }
        names
    }

    /// Derives a member's identity from the prefix of its member id. An unknown prefix is treated as an instance id if
    /// the group has static members, and otherwise as a client id.
    fn identity(&self, id: Option<&'a str>) -> Identity<'a> {
        let Some(label) = id.and_then(stem) else {
            return Identity { label: id.unwrap_or(UNNAMED), ..Identity::default() };
        };
        if self.instances.contains(label) || !(self.instances.is_empty() || self.clients.contains(label)) {
            Identity { label, instance_id: Some(label), ..Identity::default() }
        } else {
            Identity { label, client_id: Some(label), may_be_static: self.clients.is_empty(), ..Identity::default() }
        }
    }
}
