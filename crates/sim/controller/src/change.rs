//! Computes a partition's next state: its ISR, ELR, leader and epochs.
//!
//! Follows `PartitionChangeBuilder` and `PartitionReassignmentReplicas` of Kafka 4.3.1. The computation is pure: it
//! reads no cluster state and emits no events.

use ordering::Order;
use protocol::message::PartitionImage;

/// The leader election strategy.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Election {
    /// Keeps the current leader if it is still eligible, or else elects the first eligible replica.
    Online,
    /// Elects the preferred replica if it is eligible.
    Preferred,
    /// Like `Online`, but falls back to any live replica.
    Unclean,
}

/// The election rules that currently apply to a topic.
#[derive(Clone, Copy, Debug)]
pub(super) struct Rules {
    /// Whether eligible leader replicas (KIP-966) are on.
    pub elr: bool,
    /// `min.insync.replicas`, at most the number of replicas.
    pub min_isr: u32,
    pub election: Election,
}

/// A builder for a partition change. The public fields are the target state.
pub(super) struct Change<'a> {
    partition: &'a PartitionImage,
    rules: Rules,
    /// Registered, not fenced, not shutting down.
    is_acceptable: &'a dyn Fn(u32) -> bool,
    pub isr: Vec<u32>,
    pub replicas: Vec<u32>,
    pub adding: Vec<u32>,
    pub removing: Vec<u32>,
    pub is_recovering: bool,
    /// A broker that restarted without its clean-shutdown marker and must be removed from the ELR.
    pub unclean_shutdown: Option<u32>,
    elr: Vec<u32>,
}

/// The result of an election. An unclean election may lose records.
struct Elected {
    leader: Option<u32>,
    is_unclean: bool,
}

impl<'a> Change<'a> {
    pub fn new(partition: &'a PartitionImage, rules: Rules, is_acceptable: &'a dyn Fn(u32) -> bool) -> Change<'a> {
        Change {
            partition,
            rules,
            is_acceptable,
            isr: partition.isr.clone(),
            replicas: partition.replicas.clone(),
            adding: partition.adding.clone(),
            removing: partition.removing.clone(),
            is_recovering: partition.is_recovering,
            unclean_shutdown: None,
            elr: partition.elr.clone(),
        }
    }

    /// Elects only cleanly, whatever the topic allows, as the start of a reassignment does.
    pub fn forbid_unclean_election(&mut self) {
        self.rules.election = Election::Online;
    }

    /// Returns the new partition state with bumped epochs, or `None` if nothing changes.
    pub fn build(mut self) -> Option<PartitionImage> {
        self.complete_reassignment();
        self.find_eligible();
        let elected = self.elect();
        let before = self.partition;
        let mut after = before.clone();
        let mut bumps_leader_epoch = elected.leader != before.leader;
        if bumps_leader_epoch {
            after.leader = elected.leader;
            if let Some(leader) = elected.leader.filter(|leader| self.elr.contains(leader)) {
                self.isr = vec![leader];
                self.elr.retain(|replica| *replica != leader);
            }
        }
        after.is_recovering = self.is_recovering;
        if bumps_leader_epoch && elected.is_unclean {
            self.isr = elected.leader.into_iter().collect();
            self.elr.clear();
            after.is_recovering = true;
        }
        // Without ELR, the last replica stays in the ISR even when it is offline.
        if !self.isr.is_empty() || self.rules.elr {
            after.isr = self.isr;
        }
        after.elr = if self.rules.elr { self.elr } else { Vec::new() };
        bumps_leader_epoch |= before.replicas.iter().any(|replica| !self.replicas.contains(replica));
        after.last_known_elr = last_known(before, &after, bumps_leader_epoch, self.rules.elr);
        after.replicas = self.replicas;
        after.adding = self.adding;
        after.removing = self.removing;
        if after == *before && !bumps_leader_epoch {
            return None;
        }
        after.leader_epoch += u32::from(bumps_leader_epoch);
        after.partition_epoch += 1;
        Some(after)
    }

    /// Removes the old replicas once the new ones are in sync.
    fn complete_reassignment(&mut self) {
        if self.adding.is_empty() && self.removing.is_empty() {
            return;
        }
        let stays = |replica: &u32| !self.removing.contains(replica);
        let isr: Vec<u32> = self.isr.iter().copied().filter(stays).collect();
        let replicas: Vec<u32> = self.replicas.iter().copied().filter(stays).collect();
        let is_complete = !isr.is_empty()
            && self.adding.iter().all(|replica| isr.contains(replica))
            && (self.adding.len() >= self.removing.len() || replicas.iter().all(|replica| isr.contains(replica)));
        if is_complete {
            self.isr = isr;
            self.replicas = replicas;
            self.adding.clear();
            self.removing.clear();
        }
    }

    /// Updates the ELR. A replica that leaves an ISR below the minimum stays eligible, because it has all committed
    /// records.
    fn find_eligible(&mut self) {
        if !self.rules.elr {
            return;
        }
        // The minimum is from before this change. As in Kafka, a reassignment to fewer replicas than that leaves the
        // removed ones listed as eligible, though they can never be elected.
        if self.isr.len() >= self.rules.min_isr as usize {
            self.elr.clear();
            return;
        }
        self.elr.extend(&self.partition.isr);
        self.elr.retain(|replica| !self.isr.contains(replica) && self.unclean_shutdown != Some(*replica));
        self.elr.order();
        self.elr.dedup();
    }

    fn elect(&self) -> Elected {
        let clean = |leader| Elected { leader: Some(leader), is_unclean: false };
        let unclean = |leader| Elected { leader: Some(leader), is_unclean: true };
        let preferred = self.replicas.first().copied();
        if self.rules.election == Election::Preferred
            && let Some(preferred) = preferred.filter(|replica| self.may_lead(*replica))
        {
            return clean(preferred);
        }
        if let Some(leader) = self.partition.leader.filter(|leader| self.may_lead(*leader)) {
            return clean(leader);
        }
        if let Some(leader) = self.replicas.iter().find(|replica| self.may_lead(**replica)) {
            return clean(*leader);
        }
        if let Some(leader) = self.last_known_leader() {
            return unclean(leader);
        }
        if self.rules.election == Election::Unclean
            && let Some(leader) = self.replicas.iter().find(|replica| (self.is_acceptable)(**replica))
        {
            return unclean(*leader);
        }
        Elected { leader: None, is_unclean: false }
    }

    fn may_lead(&self, replica: u32) -> bool {
        let is_candidate = self.isr.contains(&replica) || (self.isr.is_empty() && self.elr.contains(&replica));
        is_candidate && (self.is_acceptable)(replica)
    }

    /// Balanced recovery: if no replica is eligible, elects the last known leader even though it may have lost records.
    fn last_known_leader(&self) -> Option<u32> {
        let is_allowed = self.rules.elr && self.isr.is_empty() && self.elr.is_empty();
        let [last] = self.partition.last_known_elr[..] else { return None };
        Some(last).filter(|last| is_allowed && (self.is_acceptable)(*last))
    }
}

/// The last known leader is recorded when the ISR becomes empty, and cleared when a leader is elected.
fn last_known(before: &PartitionImage, after: &PartitionImage, bumps_leader_epoch: bool, elr: bool) -> Vec<u32> {
    let noted = before.last_known_elr.clone();
    if !elr {
        return noted;
    }
    let becomes_empty = after.isr.is_empty() && !before.isr.is_empty();
    if becomes_empty && (noted.len() != 1 || noted.first().copied() != before.leader) {
        return before.leader.into_iter().collect();
    }
    let is_led = if bumps_leader_epoch { after.leader.is_some() } else { before.leader.is_some() };
    if is_led { Vec::new() } else { noted }
}

#[cfg(test)]
#[path = "change_tests.rs"]
mod tests;
