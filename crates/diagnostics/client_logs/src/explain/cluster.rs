//! Detects the rebalance causes on the cluster side: coordinator moves and added partitions.

use std::collections::{BTreeMap, BTreeSet};

use super::finding::Verdict::{Certain, Open};
use super::finding::{Finding, Uncertainty, Verdict};
use super::ledger::{Ledger, REACTION_MS};
use super::line::Line;
use crate::incident::{Cause, Protocol, Topic};
use crate::observation::{Fact, Partition, Reason, Trigger};

/// Coordinator errors that are less than this far apart belong to the same outage.
const OUTAGE_GAP_MS: i64 = 60_000;
/// If a new member receives partitions within this time, they had no previous owner. A previous owner would have needed
/// a heartbeat interval to revoke them.
const FIRST_ASSIGNMENT_MS: i64 = 3_000;
/// The clients' default interval between metadata refreshes.
const METADATA_AGE_MS: i64 = 300_000;

#[derive(Default)]
pub struct Coordinator<'a> {
    /// The index of the finding for the latest outage.
    outage: Option<usize>,
    is_unloaded: bool,
    /// Whether the group has no members. An empty group is not affected by a coordinator outage.
    is_empty: bool,
    /// The latest coordinator address in each log.
    addresses: BTreeMap<usize, &'a str>,
    /// The member ids that clients abandoned during an outage. The coordinator expires them after it recovers.
    abandoned: BTreeSet<&'a str>,
}

impl<'a> Coordinator<'a> {
    /// Processes a line, and returns whether a coordinator outage explains it.
    pub fn observe(&mut self, line: &Line<'a>, ledger: &mut Ledger<'a>) -> bool {
        let ongoing = self
            .outage
            .filter(|&index| self.is_unloaded || !line.is_beyond(OUTAGE_GAP_MS, ledger.findings[index].ended_ms));
        self.is_unloaded &= line.reached().is_none() && *line.fact() != Fact::GroupLoaded;
        self.is_unloaded |= *line.fact() == Fact::GroupUnloaded;
        self.is_empty =
            *line.fact() == Fact::Stabilized { members: Some(0) } || (self.is_empty && line.reached().is_none());
        let moved = Certain(Cause::CoordinatorMoved);
        let unreachable = Open(Uncertainty::CoordinatorUnreachable);
        let verdict = match line.fact() {
            Fact::CoordinatorFound(address) => match self.addresses.insert(line.log, address) {
                Some(before) if before != address => moved,
                _ if ongoing.is_some() => unreachable,
                _ => return false,
            },
            Fact::GroupUnloaded | Fact::GroupLoaded => moved,
            _ if is_refusal(line) && !line.is_addition() => {
                // These errors also occur if the group never had a coordinator, or if a proxy misroutes requests. So
                // only report a move if the group existed and a connection was lost first.
                let follows_loss = ongoing.is_some_and(|index| !is_refusal(&ledger.findings[index].evidence[0]));
                if follows_loss && (ledger.generation.is_some() || line.is_broker()) { moved } else { unreachable }
            }
            Fact::CoordinatorUnreachable => unreachable,
            Fact::RebalanceStarted { trigger: Trigger::AssignmentNotStored, .. } => {
                Open(Uncertainty::AssignmentNotStored)
            }
            Fact::HeartbeatsUnanswered if ongoing.is_some_and(|index| ledger.findings[index].verdict == moved) => {
                self.abandoned.extend(line.id);
                moved
            }
            fact if line.is_expiry()
                || matches!(fact, Fact::Evicted | Fact::Lost(_) | Fact::LostAll | Fact::Rejoining(Reason::Evicted)) =>
            {
                let is_abandoned = ongoing.is_some() && line.id.is_some_and(|id| self.abandoned.contains(id));
                if is_abandoned {
                    ledger.expect_generation();
                }
                return is_abandoned;
            }
            _ => return false,
        };
        if line.starting || self.is_empty {
            return true;
        }
        // A broker that shuts down can send empty metadata first. Treat that change as part of the same outage.
        let is_prelude = |last: &Finding| {
            last.verdict == Open(Uncertainty::TopicsChanged) && line.is_within(REACTION_MS, last.time_ms)
        };
        let prelude = ledger.findings.last().is_some_and(is_prelude).then(|| ledger.findings.len() - 1);
        let index = ongoing.or(prelude).unwrap_or_else(|| ledger.add_harmless(verdict, None, line));
        ledger.findings[index].support(verdict, line);
        ledger.findings[index].ended_ms = line.time_ms;
        ledger.note_disturbance(index, line);
        self.outage = Some(index);
        true
    }

    pub fn was_just_away(&self, line: &Line, ledger: &Ledger) -> bool {
        self.outage.is_some_and(|index| line.is_within(REACTION_MS, ledger.findings[index].ended_ms))
    }
}

/// Whether a broker answered that it is not the group's coordinator.
fn is_refusal(line: &Line) -> bool {
    matches!(
        line.fact(),
        Fact::NotCoordinator
            | Fact::Rejoining(Reason::NotCoordinator)
            | Fact::RebalanceStarted { reason: Reason::NotCoordinator, .. }
    )
}

#[derive(Default)]
struct Size {
    partitions: u32,
    grew_from: Option<u32>,
    /// The generation at which the exact partition count became known. Before that, `partitions` is only a lower bound.
    exact_since: Option<i32>,
    /// The partition count after the last increase that was reported as a finding.
    reported: u32,
}

#[derive(Default)]
pub struct Topics<'a> {
    sizes: BTreeMap<&'a str, Size>,
    metadata_hash: Option<&'a str>,
    /// The index of the finding for the latest metadata change.
    change: Option<usize>,
    /// Whether the coordinator's last line was about a member. If so, that member caused the next epoch bump.
    follows_member: bool,
}

impl<'a> Topics<'a> {
    /// Detects topic changes in a log line. Just after a coordinator outage, only a higher partition count is treated
    /// as a topic change, because a broker restart changes the metadata too.
    pub fn observe(&mut self, line: &Line<'a>, after_outage: bool, ledger: &mut Ledger<'a>) {
        let mut uncertainty = None;
        match line.fact() {
            Fact::Subscribed(topics) => {
                for topic in topics {
                    self.sizes.entry(topic).or_default();
                }
            }
            Fact::PartitionCount { topic, before, count } => {
                let known = self.sizes.get(topic.as_str()).filter(|size| size.exact_since.is_some());
                self.count(topic, before.or(known.map(|size| size.partitions)), *count, line, ledger);
            }
            Fact::Rejoining(Reason::MetadataChanged { before, after })
            | Fact::RebalanceStarted { reason: Reason::MetadataChanged { before, after }, .. }
                if !line.starting && !line.is_addition() =>
            {
                for (topic, &count) in after {
                    self.count(topic, before.get(topic).copied(), count, line, ledger);
                }
                uncertainty = Some(if before.is_empty() && after.is_empty() {
                    Uncertainty::MetadataChanged
                } else {
                    Uncertainty::TopicsChanged
                });
            }
            Fact::EpochBumped { metadata_hash: Some(hash) } => {
                let has_changed = self.metadata_hash.replace(hash).is_some_and(|before| before != hash);
                uncertainty = (has_changed && !self.follows_member).then_some(Uncertainty::MetadataChanged);
            }
            Fact::MetadataComputed if !self.follows_member => uncertainty = Some(Uncertainty::MetadataChanged),
            Fact::GroupAssignment(members) => {
                // A cooperative assignment leaves out the partitions that are about to move.
                let is_whole = members.len() == 1 || ledger.protocol == Some(Protocol::Eager);
                for partition in members.iter().flat_map(|(_, partitions)| partitions) {
                    self.see(partition, is_whole, line, ledger);
                }
            }
            Fact::Assignment { assigned: partitions, .. }
            | Fact::Added(partitions)
            | Fact::Revoked(partitions)
            | Fact::Lost(partitions) => {
                // The first member of a KIP-848 group is assigned all partitions, at epoch 1 or 2 depending on the
                // broker version.
                let has_just_joined = matches!(&ledger.findings[..], [only] if only.verdict == Certain(Cause::Joined))
                    && line.is_within(FIRST_ASSIGNMENT_MS, ledger.findings[0].time_ms);
                let is_first = has_just_joined && matches!(ledger.generation, Some(1 | 2));
                let is_whole = is_first
                    && ledger.protocol == Some(Protocol::Consumer)
                    && partitions.iter().any(|it| it.index == 0);
                for partition in partitions {
                    self.see(partition, is_whole, line, ledger);
                }
            }
            _ => {}
        }
        match uncertainty {
            Some(uncertainty) if after_outage => ledger.note_symptom(uncertainty, line),
            Some(uncertainty) => self.report(Open(uncertainty), self.recent_change(line, ledger), line, ledger),
            None => {}
        }
        if line.is_broker() && *line.fact() != Fact::MetadataComputed {
            self.follows_member = line.id.is_some() || matches!(line.fact(), Fact::MembersLate(_));
        }
    }

    fn recent_change(&self, line: &Line, ledger: &Ledger) -> Option<usize> {
        let is_recent = |change: &Finding| {
            change.verdict.cause() != Cause::CoordinatorMoved && !line.is_beyond(REACTION_MS, change.ended_ms)
        };
        self.change.filter(|&index| is_recent(&ledger.findings[index]))
    }

    fn report(&mut self, verdict: Verdict, known: Option<usize>, line: &Line<'a>, ledger: &mut Ledger<'a>) {
        let index = known.unwrap_or_else(|| ledger.add_cause(verdict, None, line));
        ledger.findings[index].support(verdict, line);
        ledger.findings[index].ended_ms = line.time_ms;
        ledger.note_disturbance(index, line);
        self.change = Some(index);
    }

    /// Records a logged partition count. Several members may log the same increase, each at its next metadata refresh.
    fn count(&mut self, topic: &'a str, before: Option<u32>, count: u32, line: &Line<'a>, ledger: &mut Ledger<'a>) {
        let size = self.sizes.entry(topic).or_default();
        size.partitions = size.partitions.max(count).max(before.unwrap_or(0));
        if count > 0 {
            size.exact_since.get_or_insert(0);
        }
        if before.is_some_and(|before| 0 < before && before < count) {
            size.grew_from = size.grew_from.or(before);
            let is_repeat = std::mem::replace(&mut size.reported, count) == count;
            let awaits_count = |&index: &usize| {
                let finding = &ledger.findings[index];
                finding.verdict == Open(Uncertainty::MetadataChanged)
                    && line.is_within(METADATA_AGE_MS, finding.time_ms)
            };
            let known =
                self.change.filter(|index| is_repeat || awaits_count(index)).or(self.recent_change(line, ledger));
            self.report(Certain(Cause::PartitionsAdded), known, line, ledger);
        }
    }

    /// Records a logged partition. An index beyond the known partition count shows that partitions were added.
    fn see(&mut self, partition: &'a Partition, is_whole: bool, line: &Line<'a>, ledger: &mut Ledger<'a>) {
        let recent = self.recent_change(line, ledger);
        let size = self.sizes.entry(&partition.topic).or_default();
        let count = partition.index.saturating_add(1);
        if count > size.partitions && size.exact_since.is_some() && size.exact_since < ledger.generation {
            size.grew_from.get_or_insert(size.partitions);
            let verdict = Certain(Cause::PartitionsAdded);
            if let Some(index) = recent.or_else(|| ledger.explain_current(verdict, None, line)) {
                ledger.findings[index].support(verdict, line);
                ledger.findings[index].ended_ms = line.time_ms;
                (self.change, size.reported) = (Some(index), count);
            }
        }
        size.partitions = size.partitions.max(count);
        size.exact_since = size.exact_since.or(ledger.generation.filter(|_| is_whole));
    }

    pub fn finish(self) -> Vec<Topic> {
        let topic = |(name, size): (&str, Size)| Topic {
            name: name.into(),
            partitions: size.partitions,
            grew_from: size.grew_from,
        };
        self.sizes.into_iter().map(topic).collect()
    }
}
