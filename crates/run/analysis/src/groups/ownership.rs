//! Works out where each partition of a group is now, and who is reading it.

use audit::Availability;
use engine::Time;
use engine::group::{Callback, GroupState, GroupType};
use ordering::Order;

use super::{Group, Kind, Member, Row};

/// Where a partition is. Members are given by their place in the roster.
#[derive(Clone, Default)]
pub struct Ownership {
    /// One at most, except in a share group.
    pub owners: Vec<usize>,
    /// The member whose `onPartitionsAssigned` is running for it.
    pub loader: Option<usize>,
    /// The member for which the coordinator keeps it, although that member's process is gone.
    pub keeper: Option<usize>,
    /// It has no running leader.
    pub is_offline: bool,
    /// Some owner is running and polls it.
    pub is_read: bool,
    /// Since when it has had its owner, or the owner that it had last.
    pub since: Time,
    /// Since when somebody has been waiting for it. A partition that was never assigned is not waited for.
    pub unowned_since: Option<Time>,
    /// Who had it last, while it has no owner.
    pub origin: Option<usize>,
    /// Who is due to get it, as far as the coordinator has decided.
    pub destination: Option<usize>,
}

impl Ownership {
    /// Whether no member has it.
    pub fn is_in_transit(&self) -> bool {
        self.owners.is_empty() && self.loader.or(self.keeper).is_none()
    }
}

impl<'a> Group<'a> {
    /// Fills in `partitions`, and `members` with what each of them has.
    pub(super) fn place_partitions(&mut self, mut members: Vec<Member<'a>>) {
        self.partitions = self.ledger.rows.iter().map(|row| self.locate(row, &members)).collect();
        self.distribute(&mut members);
        self.find_readers(&members);
        self.members = members;
    }

    fn find_readers(&mut self, members: &[Member<'_>]) {
        for partition in Availability::of(self.run.present.snapshot).unreadable {
            self.ledger.place(&partition).into_iter().for_each(|row| self.partitions[row].is_offline = true);
        }
        for member in members {
            let client = &member.client;
            if client.is_running() && !client.is_paused {
                for &row in &member.held {
                    let place = &mut self.partitions[row];
                    place.is_read |= !place.is_offline && !client.paused.contains(&self.ledger.rows[row].partition);
                }
            }

            // The coordinator keeps the partitions of a stopped member until its session expires.
            if !member.is_expected_back() {
                continue;
            }
            let kept = member.record.iter().flat_map(|record| record.described());
            for row in kept.filter_map(|partition| self.ledger.place(&partition)) {
                if self.partitions[row].is_in_transit() && !self.had_revoked(member, row) {
                    self.partitions[row].keeper = Some(member.place);
                }
            }
        }
    }

    /// Whether a member gave a partition up before its process ended. Until a classic rebalance is over, the
    /// coordinator still lists the assignment of the previous generation.
    fn had_revoked(&self, member: &Member<'_>, row: usize) -> bool {
        let ended = || self.latest(member.place, &[Kind::Crashes, Kind::ShutsDown]);
        self.is_at_barrier() && self.partitions[row].unowned_since < ended()
    }

    /// Spans only know times. Where several meet at this instant, the members' own state says which one is current.
    fn locate(&self, row: &Row, members: &[Member<'_>]) -> Ownership {
        let now = self.now();

        // Find the current span.
        let first = row.spans.partition_point(|span| span.to < now);
        let touching = row.within(now, now);
        let is_claimed = |member: usize| members[member].client.consumes(&row.partition);
        let current = match touching {
            [] => None,
            [only] if only.from < now && now < only.to => Some(0),
            spans => (spans.iter().rposition(|span| span.owner.is_some() && span.owners().all(is_claimed)))
                .or_else(|| spans.iter().position(|span| span.owner.is_none())),
        };
        let Some(index) = current.map(|offset| first + offset) else { return Ownership::default() };
        let span = &row.spans[index];

        // An owned span counts only until the coordinator removes its owner.
        if let Some(owner) = span.owner {
            let removal = row.owned_until(span);
            if removal < span.to && removal <= now && members[owner].record.is_none() {
                // The wait began when the member stopped reading.
                let stall = row.stalls.iter().find(|stall| stall.to == removal);
                let since = span.from;
                let unowned_since = Some(stall.map_or(removal, |stall| stall.from));
                return Ownership { since, unowned_since, origin: span.owner, ..Ownership::default() };
            }
            return Ownership { owners: span.owners().collect(), since: span.from, ..Ownership::default() };
        }

        // In a gap, the span before gives the previous owner.
        let before = index.checked_sub(1).map(|before| &row.spans[before]);
        Ownership {
            since: before.map_or(now, |before| before.from),
            unowned_since: Some(span.from),
            origin: before.and_then(|before| before.owner),
            ..Ownership::default()
        }
    }

    /// Tells each member its partitions, and each partition who is loading it and who is due to get it.
    fn distribute(&mut self, members: &mut [Member<'_>]) {
        for (row, place) in self.partitions.iter().enumerate() {
            place.owners.iter().for_each(|&owner| members[owner].held.push(row));
        }

        // A classic group has no target assignment until it is stable.
        let is_classic = self.protocol() == GroupType::Classic;
        let is_decided = !is_classic || self.state() == GroupState::Stable;
        for member in members {
            if is_decided && let Some(record) = member.record {
                let target = if is_classic { &record.assigned } else { &record.target };
                member.target = target.iter().filter_map(|partition| self.ledger.place(partition)).collect();
                member.target.order();
            }

            // Only a member whose process still exists can receive or load a partition.
            if member.client.has_ended() {
                continue;
            }
            for &row in &member.target {
                if !self.partitions[row].owners.contains(&member.place) {
                    self.partitions[row].destination = Some(member.place);
                }
            }

            // A partition is being loaded while `onPartitionsAssigned` is running for it.
            let Some((Callback::Assigned, given)) = member.client.callback else { continue };
            for row in given.iter().filter_map(|partition| self.ledger.place(partition)) {
                if self.partitions[row].is_in_transit() {
                    self.partitions[row].loader = Some(member.place);
                    member.loading.push(row);
                }
            }
        }
    }
}
