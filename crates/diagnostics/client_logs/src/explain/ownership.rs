//! Tracks the owner of each partition over time, including periods that the logs do not cover.

use std::collections::{BTreeMap, BTreeSet};

use super::ledger::{Ledger, REACTION_MS, SKEW_MS};
use super::line::Line;
use super::roster::Roster;
use crate::incident::Ownership::{NotCovered, Owned, Ownerless};
use crate::incident::{Lane, Ownership, Protocol, Span};
use crate::observation::{Fact, Partition, Reason};

#[derive(Default)]
struct History<'a> {
    changes: Vec<(i64, Ownership)>,
    /// The owner's member id.
    id: Option<&'a str>,
    /// The generation of the last change.
    generation: Option<i32>,
}

impl History<'_> {
    fn state(&self) -> Ownership {
        self.changes.last().map_or(NotCovered, |(_, state)| *state)
    }

    fn since_ms(&self) -> i64 {
        self.changes.last().map_or(i64::MIN, |(time, _)| *time)
    }

    /// Records a change of ownership. If `time_ms` is not after the previous change, that change is replaced.
    fn change(&mut self, time_ms: i64, state: Ownership) {
        let time_ms = time_ms.max(self.since_ms());
        self.changes.pop_if(|(since, _)| *since == time_ms);
        if self.state() != state {
            self.changes.push((time_ms, state));
        }
    }
}

/// A member's partitions and generation, as last seen in the logs.
#[derive(Clone, Default)]
struct Holding<'a> {
    partitions: BTreeSet<&'a Partition>,
    generation: Option<i32>,
    seen_ms: i64,
}

pub struct Owners<'a, 'r> {
    roster: &'r Roster<'a>,
    histories: BTreeMap<&'a Partition, History<'a>>,
    holdings: Vec<Holding<'a>>,
    now_ms: i64,
}

impl<'a, 'r> Owners<'a, 'r> {
    pub fn new(roster: &'r Roster<'a>) -> Self {
        Self { roster, histories: BTreeMap::new(), holdings: vec![Holding::default(); roster.members.len()], now_ms: 0 }
    }

    pub fn observe(&mut self, line: &Line<'a>, ledger: &mut Ledger<'a>) {
        self.now_ms = line.time_ms.unwrap_or(self.now_ms);
        match line.fact() {
            Fact::GroupAssignment(members) => {
                for (id, partitions) in members {
                    self.assign_exactly(partitions, &self.roster.about(line, id), ledger);
                }
            }
            Fact::MembersLate(ids) => {
                for id in ids {
                    self.release_all(&self.roster.about(line, id), ledger);
                }
            }
            Fact::Assignment { assigned, .. } if !line.interleaved || line.observation.member_id.is_some() => {
                self.assign_exactly(assigned, line, ledger);
            }
            Fact::Added(partitions) | Fact::Assignment { assigned: partitions, .. } => {
                for partition in partitions {
                    // If several pods write to one log, the leader's assignment is more reliable than this line.
                    if !(line.interleaved
                        && matches!(self.histories.get(partition).map(History::state), Some(Owned(_))))
                    {
                        self.assign(partition, line, ledger);
                    }
                }
            }
            Fact::Revoked(partitions) | Fact::Lost(partitions) => {
                for partition in partitions {
                    self.release(partition, line, ledger);
                }
            }
            Fact::PollTimeout { .. }
            | Fact::Closed
            | Fact::Started
            | Fact::LostAll
            | Fact::InstanceFenced
            | Fact::MemberReplaced { .. }
            | Fact::Rejoining(Reason::LeftGroup) => self.release_all(line, ledger),
            // Ignore the broker's line and rely on the member's own log. With clock skew, that log may already show a
            // rejoin.
            Fact::MemberLeft(_)
                if self.roster.get(line.member).and_then(|member| member.last_line).is_some()
                    && line.is_within(SKEW_MS, line.member.map(|member| self.holdings[member].seen_ms)) => {}
            _ if line.is_leave() || line.is_expiry() => self.release_all(line, ledger),
            _ => {}
        }
        if let Some(member) = line.member.filter(|_| !line.is_broker()) {
            self.holdings[member].seen_ms = self.now_ms;
            // A cooperative librdkafka member logs only assignment changes, so assume that it keeps its other
            // partitions.
            if matches!(line.fact(), Fact::Synced | Fact::Added(_)) {
                self.holdings[member].generation = ledger.generation;
            }
        }
    }

    fn assign_exactly(&mut self, partitions: &'a [Partition], line: &Line<'a>, ledger: &mut Ledger<'a>) {
        let Some(member) = line.member else { return };
        for partition in &self.holdings[member].partitions - &BTreeSet::from_iter(partitions) {
            self.release(partition, line, ledger);
        }
        for partition in partitions {
            self.assign(partition, line, ledger);
        }
    }

    fn assign(&mut self, partition: &'a Partition, line: &Line<'a>, ledger: &mut Ledger<'a>) {
        let Some(member) = line.member else { return };
        let history = self.histories.entry(partition).or_default();
        match history.state() {
            Owned(before) if before != member => {
                self.holdings[before].partitions.remove(partition);
                history.change(self.holdings[before].seen_ms, NotCovered);
                if let Some(last) = self.roster.members[before].last_line.filter(|last| last.time_ms < ledger.began_ms)
                {
                    ledger.suspect(before, &last);
                }
            }
            Ownerless => {
                // A member whose log is missing may have owned the partition in an intermediate generation.
                let steps = ledger.generation.zip(history.generation).map(|(now, then)| now - then);
                let is_long = self.now_ms - history.since_ms() > REACTION_MS;
                if steps.map_or(is_long, |steps| steps > 1) {
                    history.change(i64::MIN, NotCovered);
                }
            }
            NotCovered if ledger.generation == Some(1) => {
                history
                    .change(ledger.findings.first().and_then(|first| first.time_ms).unwrap_or(self.now_ms), Ownerless);
            }
            _ => {}
        }
        history.change(self.now_ms, Owned(member));
        history.id = line.id;
        let holding = &mut self.holdings[member];
        holding.partitions.insert(partition);
        (holding.generation, holding.seen_ms) = (ledger.generation, self.now_ms);
    }

    fn release_all(&mut self, line: &Line<'a>, ledger: &Ledger) {
        for partition in line.member.map(|member| self.holdings[member].partitions.clone()).unwrap_or_default() {
            self.release(partition, line, ledger);
        }
    }

    fn release(&mut self, partition: &'a Partition, line: &Line<'a>, ledger: &Ledger) {
        let Some(member) = line.member else { return };
        let history = self.histories.entry(partition).or_default();
        let is_other_stay = line.is_broker() && history.id.is_some() && history.id != line.id;
        let is_first_mention = history.changes.is_empty() && matches!(line.fact(), Fact::Revoked(_));
        if (history.state() != Owned(member) || is_other_stay) && !is_first_mention {
            return;
        }
        let holding = &mut self.holdings[member];
        holding.partitions.remove(partition);
        if line.is_expiry() || *line.fact() == Fact::Started {
            // A crash is not logged, so estimate its time from the client's session timeout. This is not possible with
            // KIP-848, where the broker sets the timeout.
            let is_timed = line.is_expiry() && ledger.protocol != Some(Protocol::Consumer);
            match self.roster.config_ms(line.member, "session.timeout.ms").filter(|_| is_timed) {
                Some(session_ms) => history.change(self.now_ms - session_ms, Ownerless),
                None => history.change(holding.seen_ms, NotCovered),
            }
        }
        history.change(self.now_ms, Ownerless);
        history.generation = ledger.generation;
    }

    /// Returns the ownership history of each partition between two times, and the final owners.
    pub fn finish(self, start_ms: i64, end_ms: i64, ledger: &Ledger) -> (Vec<Lane>, BTreeMap<String, String>) {
        let (mut lanes, mut owners) = (Vec::new(), BTreeMap::new());
        // A KIP-848 member logs nothing about an epoch that does not change its assignment.
        let is_classic = ledger.protocol != Some(Protocol::Consumer);
        for (partition, mut history) in self.histories {
            match history.state() {
                Owned(member) if is_classic && self.holdings[member].generation < ledger.generation => {
                    history.change(self.holdings[member].seen_ms, NotCovered);
                }
                Owned(member) => {
                    owners.extend(self.roster.members[member].client_id.map(|id| (partition.to_string(), id.into())))
                }
                _ => history.change(i64::MIN, NotCovered),
            }
            let mut spans = vec![Span { from_ms: start_ms, to_ms: end_ms, ownership: NotCovered }];
            for (time_ms, ownership) in history.changes {
                let from_ms = time_ms.clamp(start_ms, end_ms);
                spans.pop_if(|last| last.from_ms == from_ms);
                if let Some(last) = spans.last_mut() {
                    last.to_ms = from_ms;
                }
                spans.push(Span { from_ms, to_ms: end_ms, ownership });
            }
            lanes.push(Lane { topic: partition.topic.clone(), partition: partition.index, spans });
        }
        (lanes, owners)
    }
}
