//! Detects members joining and leaving. Each period of membership produces at most one join and one departure.

use std::collections::{BTreeMap, BTreeSet};

use super::finding::Verdict::{Certain, Open, Unlisted};
use super::finding::{Uncertainty, Verdict};
use super::ledger::{Ledger, REACTION_MS};
use super::line::Line;
use super::roster::Roster;
use crate::incident::Cause;
use crate::observation::{Fact, Partition, Reason, Trigger};

/// Log lines about the same request are at most this far apart in time.
const SAME_MOMENT_MS: i64 = 1_000;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum StayKey<'a> {
    Id(&'a str),
    Unnamed { log: usize, stay: usize },
}

/// One period of group membership. `arrival` and `departure` are indexes of findings.
#[derive(Default)]
struct Stay {
    arrival: Option<usize>,
    departure: Option<usize>,
    is_closed: bool,
    /// Whether the client's own log covers this membership. If so, that log would also show a poll timeout.
    is_logged: bool,
}

pub struct Membership<'a, 'r> {
    roster: &'r Roster<'a>,
    stays: BTreeMap<StayKey<'a>, Stay>,
    /// For each `group.instance.id`, the latest line about the member that uses it.
    holders: BTreeMap<&'a str, Line<'a>>,
    /// The instance ids that the coordinator has just transferred to a new member.
    passed_on: BTreeSet<&'a str>,
    /// For each member that has left and not returned, the index of its finding.
    absent: BTreeMap<usize, usize>,
    /// The generation and member ids of the leader's last assignment.
    assigned: Option<(i32, BTreeSet<&'a str>)>,
}

impl<'a, 'r> Membership<'a, 'r> {
    pub fn new(roster: &'r Roster<'a>) -> Self {
        let (stays, holders, passed_on, absent) = Default::default();
        Self { roster, stays, holders, passed_on, absent, assigned: None }
    }

    pub fn observe(&mut self, line: &Line<'a>, ledger: &mut Ledger<'a>) {
        self.note_return(line, ledger);
        match line.fact() {
            Fact::Rejoining(Reason::MemberIdRequired) if line.id.is_some() => {
                self.arrive(Certain(Cause::Joined), line, ledger)
            }
            _ if line.is_addition() => self.arrive(Certain(Cause::Joined), line, ledger),
            _ if line.is_admission() => {
                self.admit(line, ledger);
                self.stay(line).is_logged = true;
            }
            Fact::GroupAssignment(members) => self.compare(members, line, ledger),
            Fact::MemberReplaced { .. } => {
                self.passed_on.extend(line.instance_id());
                self.replace(line, ledger);
            }
            Fact::MembersLate(ids) => {
                for id in ids {
                    self.depart(Open(Uncertainty::Late), &self.roster.about(line, id), ledger);
                }
            }
            Fact::Closed if !line.interleaved => self.close(line, ledger),
            _ => match self.departure_in(line) {
                Some(verdict) if verdict.cause() == Cause::Left && self.keeps_its_place(line) => {
                    self.stay(line).is_closed = true;
                }
                Some(verdict) => self.depart(verdict, line, ledger),
                None => {}
            },
        }
    }

    fn stay(&mut self, line: &Line<'a>) -> &mut Stay {
        // Without a member id, two broker lines cannot be linked to each other.
        let stay = if line.is_broker() { line.observation.line as usize } else { line.stay };
        self.stays.entry(line.id.map_or(StayKey::Unnamed { log: line.log, stay }, StayKey::Id)).or_default()
    }

    fn instance(&self, line: &Line) -> Option<&'a str> {
        self.roster.get(line.member)?.instance_id
    }

    /// Whether the member stays in the group after closing. A static member stays until its session expires.
    fn keeps_its_place(&self, line: &Line) -> bool {
        *line.fact() == Fact::MemberAway || (!line.is_broker() && self.instance(line).is_some())
    }

    fn departure_in(&mut self, line: &Line<'a>) -> Option<Verdict> {
        Some(match line.fact() {
            _ if line.is_expiry() => self.expiry(line),
            Fact::PollTimeout { .. } => Certain(Cause::PollTimeout),
            Fact::InstanceFenced | Fact::InstanceRefused => Certain(Cause::InstanceFenced),
            _ if line.id.is_none() && (line.interleaved || line.starting) => return None,
            Fact::HeartbeatsUnanswered => Open(Uncertainty::HeartbeatsUnanswered),
            Fact::Evicted | Fact::Rejoining(Reason::Evicted) | Fact::Lost(_) | Fact::LostAll => {
                Open(Uncertainty::Evicted)
            }
            Fact::MemberAway => Open(Uncertainty::LeftWithoutReason),
            Fact::RebalanceStarted { trigger: Trigger::SyncExpired, .. } => Open(Uncertainty::Late),
            Fact::Leaving(reason)
            | Fact::MemberLeft(reason)
            | Fact::RebalanceStarted { trigger: Trigger::LeaveGroup, reason }
            | Fact::Rejoining(
                reason @ (Reason::PollTimeout | Reason::LeftGroup | Reason::Unsubscribed | Reason::Closing),
            ) => match reason {
                Reason::PollTimeout => Certain(Cause::PollTimeout),
                Reason::Closing | Reason::Unsubscribed => Certain(Cause::Left),
                Reason::RemovedByAdmin => Unlisted("was removed by an administrator"),
                _ if self.stay(line).is_closed => Certain(Cause::Left),
                _ => Open(Uncertainty::LeftWithoutReason),
            },
            Fact::Transitioned { from, to } => match (from.as_str(), to.as_str()) {
                (_, "STALE") => Certain(Cause::PollTimeout),
                ("LEAVING", "UNSUBSCRIBED") => Certain(Cause::Left),
                (_, "PREPARE_LEAVING" | "LEAVING") => Open(Uncertainty::LeftWithoutReason),
                (_, "FENCED") => Open(Uncertainty::Evicted),
                _ => return None,
            },
            _ => return None,
        })
    }

    /// Returns the verdict for an expired session. After a late poll, a static member or a KIP-848 librdkafka member
    /// may just stop sending heartbeats. For such members, only their own log can rule out a late poll.
    fn expiry(&self, line: &Line) -> Verdict {
        let is_open = self.roster.get(line.member).is_none_or(|member| {
            let has_full_log = member.last_line.is_some_and(|last| last.source.other_library.is_none());
            (member.client_id.is_none() || member.may_be_static) && !has_full_log
        });
        if is_open { Open(Uncertainty::UnwitnessedExpiry) } else { Certain(Cause::SessionTimeout) }
    }

    fn arrive(&mut self, verdict: Verdict, line: &Line<'a>, ledger: &mut Ledger<'a>) {
        self.holders.extend(self.instance(line).map(|instance| (instance, *line)));
        let stay = self.stay(line);
        // A KIP-848 member keeps its id when it joins again.
        if stay.departure.is_some() && matches!(line.fact(), Fact::MemberJoined | Fact::Transitioned { .. }) {
            *stay = Stay::default();
        }
        match stay.arrival {
            Some(index) => ledger.findings[index].support(verdict, line),
            None => stay.arrival = Some(ledger.add_cause(verdict, line.member, line)),
        }
    }

    /// Handles a join in a client's own log. A static member logs the same lines whether it is new or replaces a
    /// member.
    fn admit(&mut self, line: &Line<'a>, ledger: &mut Ledger<'a>) {
        let is_new = line.starting || matches!(line.fact(), Fact::Transitioned { .. });
        let Some(instance) = self.instance(line) else {
            if is_new {
                self.arrive(Certain(Cause::Joined), line, ledger);
            } else {
                self.stay(line).departure = None;
            }
            return;
        };
        let holder = self.holders.insert(instance, *line);
        if self.passed_on.remove(instance) || !is_new {
            // The member may have kept its member id. Clear its last departure, so that the next one is reported too.
            self.stay(line).departure = None;
            return;
        }
        let is_next = ledger.generation.is_some() && line.reached() > ledger.generation;
        match holder {
            Some(holder) if !is_next && holder.id != line.id && holder.reached() == line.reached() => {
                self.replace(&Line { id: holder.id, member: holder.member, ..*line }, ledger);
            }
            _ => {
                let began_now = ledger.previous.is_some() && line.is_within(SAME_MOMENT_MS, ledger.began_ms);
                let is_certain = began_now || line.reached() == Some(1);
                self.arrive(
                    if is_certain { Certain(Cause::Joined) } else { Open(Uncertainty::StaticJoin) },
                    line,
                    ledger,
                );
            }
        }
    }

    /// Handles another consumer taking over a member's instance id. This is not reported if the member had already
    /// stopped.
    fn replace(&mut self, line: &Line<'a>, ledger: &mut Ledger<'a>) {
        let last_line = self.roster.get(line.member).and_then(|member| member.last_line);
        let has_restarted = last_line.is_some_and(|last| last.id.is_some() && last.id != line.id);
        let stay = self.stay(line);
        match stay.departure {
            Some(index) => ledger.findings[index].cite(line),
            None if stay.is_closed || has_restarted => {}
            None => stay.departure = Some(ledger.add_harmless(Open(Uncertainty::Replaced), line.member, line)),
        }
    }

    fn depart(&mut self, verdict: Verdict, line: &Line<'a>, ledger: &mut Ledger<'a>) {
        let is_summary = line.id.is_none() && matches!(line.fact(), Fact::RebalanceStarted { .. });
        if is_summary && ledger.findings.last().is_some_and(|last| line.is_within(SAME_MOMENT_MS, last.time_ms)) {
            return;
        }
        if let Some(index) = self.stay(line).departure {
            let finding = &mut ledger.findings[index];
            // If a client closes after it was evicted, the close is not the cause of the eviction.
            if verdict.cause() != Cause::Left || line.is_broker() || finding.verdict.cause() == Cause::Left {
                finding.support(verdict, line);
            }
            if line.is_expiry() {
                ledger.expect_generation();
            }
            return;
        }
        // A KIP-848 member rejoins right after it logs a late poll, so even a small clock skew can swap the two events.
        let arrived_ms = self.stay(line).arrival.and_then(|index| ledger.findings[index].time_ms);
        let may_be_earlier = verdict.uncertainty().is_some() || verdict == Certain(Cause::PollTimeout);
        if !line.is_broker() && may_be_earlier && line.is_within(SAME_MOMENT_MS, arrived_ms) {
            return;
        }
        let index = if verdict == Certain(Cause::InstanceFenced) {
            ledger.add_harmless(verdict, line.member, line)
        } else {
            ledger.add_cause(verdict, line.member, line)
        };
        self.stay(line).departure = Some(index);
        self.absent.extend(line.member.map(|member| (member, index)));
    }

    fn close(&mut self, line: &Line<'a>, ledger: &mut Ledger<'a>) {
        let stay = self.stay(line);
        stay.is_closed = true;

        if let Some(finding) = stay.departure.map(|index| &mut ledger.findings[index])
            && stay.is_logged
            && finding.verdict == Open(Uncertainty::LeftWithoutReason)
            && line.is_within(REACTION_MS, finding.time_ms)
        {
            finding.support(Certain(Cause::Left), line);
        }
    }

    fn note_return(&mut self, line: &Line, ledger: &mut Ledger) {
        let is_back = match line.fact() {
            Fact::Transitioned { to, .. } => to == "JOINING",
            Fact::Joining | Fact::Rejoining(Reason::MemberIdRequired) | Fact::MemberReplaced { .. } => true,
            _ => line.is_addition(),
        };
        if let Some(index) = line.member.filter(|_| is_back).and_then(|member| self.absent.remove(&member)) {
            ledger.findings[index].ended_ms = line.time_ms;
        }
    }

    /// Compares the leader's assignments in two consecutive generations to find the members that joined or left.
    fn compare(&mut self, members: &'a [(String, Vec<Partition>)], line: &Line<'a>, ledger: &mut Ledger<'a>) {
        let Some(generation) = line.reached() else { return };
        let now = BTreeSet::from_iter(members.iter().map(|(id, _)| id.as_str()));
        let roster = self.roster;
        if let Some((_, before)) = self.assigned.take().filter(|(earlier, _)| *earlier == generation - 1) {
            // A restarted static member has a new member id, but it has not joined or left.
            let seat =
                |id: &&'a str| roster.get(roster.about(line, id).member).and_then(|it| it.instance_id).unwrap_or(id);
            let [seats_before, seats_now] = [&before, &now].map(|ids| BTreeSet::from_iter(ids.iter().map(seat)));
            for id in before.iter().filter(|id| !seats_now.contains(seat(id))) {
                let holder = self.holders.get(seat(id)).and_then(|holder| holder.id);
                let gone = roster.about(line, holder.unwrap_or(id));
                let has_log = roster.get(gone.member).is_some_and(|member| member.last_line.is_some());
                let is_replaced = self.passed_on.contains(seat(id));
                if self.stay(&gone).departure.is_none() && !is_replaced {
                    self.depart(
                        Open(if has_log { Uncertainty::LogEnded } else { Uncertainty::Vanished }),
                        &gone,
                        ledger,
                    );
                }
            }
            for id in now.iter().filter(|id| !seats_before.contains(seat(id))) {
                self.arrive(Certain(Cause::Joined), &roster.about(line, id), ledger);
            }
        }
        self.assigned = Some((generation, now));
    }
}
