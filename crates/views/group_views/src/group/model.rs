//! What the group view shows, before it has a size: the members, and where each partition is, was and will be.

use std::cell::OnceCell;

use audit::Availability;
use engine::Time;
use engine::group::{Callback, GroupState, GroupType};
use engine::snapshot::GroupSnapshot;
use messages::Language;
use viewkit::layout::Attention;
use viewkit::{Explanation, Find, Input};

use super::compared::Compared;
use super::member::{self, Member};
use crate::ownership::{
    Activity, Axis, Backlog, FUTURE, Kind, LATEST_CHANGE, Ledger, Roster, Row, Span, TOGETHER, TWO_CHANGES, activities,
    backlogs, start_of_latest,
};
use crate::{folding, situation};

/// Members beyond this many get no card.
const CARDS_MAX: usize = 240;
/// Of the members that commands have added, this many keep their card after they have departed.
const DEPARTED_MAX: usize = 2;
/// A partition that is being read shows its count of unread records from this many on.
const PILE_MIN: u64 = 4;

/// The members that a run starts with have joined by then. What they hand to each other is not marked as moved.
const FORMED: Time = Time(1_000_000);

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
    /// Who is due to get it, as far as the picture may say.
    pub destination: Option<usize>,
}

/// One group at the moment of the picture.
pub struct Model<'a> {
    pub input: &'a Input<'a>,
    pub roster: &'a Roster<'a>,
    pub ledger: Ledger,
    pub axis: Axis,
    /// The change of membership at which the axis starts, if a lesson asks for only the latest changes.
    pub shown_change: Option<Time>,
    /// Totals count from here: the start of the time bar, or of an outage that is going on then.
    pub counted_from: Time,
    /// The past and the look-ahead.
    pub activities: Vec<Activity<'a>>,
    /// `None` before the first member joins, and while there is no coordinator.
    pub group: Option<&'a GroupSnapshot>,
    /// Those that take part at some time on the axis, in the order of their cards.
    pub members: Vec<Member<'a>>,
    /// Members that take part but have no card.
    pub hidden_count: usize,
    /// By row of the ledger.
    pub partitions: Vec<Ownership>,
    /// By row too. Empty in a run without records.
    pub backlogs: Vec<Backlog<'a>>,
    /// How the owners differ from those in another run. Only the group view asks for it.
    pub compared: Option<Compared<'a>>,
    /// Measuring a picture does not need it.
    problem: OnceCell<Option<Explanation>>,
    /// A translated picture also needs the problem in English, for its facts.
    english_problem: OnceCell<Option<Explanation>>,
}

impl Ownership {
    /// Whether no member has it.
    pub fn is_in_transit(&self) -> bool {
        self.owners.is_empty() && self.loader.or(self.keeper).is_none()
    }
}

impl<'a> Model<'a> {
    pub fn new(input: &'a Input<'a>, roster: &'a Roster<'a>) -> Model<'a> {
        // Start with what the events say about the whole run.
        let run = input.run();
        let activities = activities(run.events(), roster, run.scenario);
        let ledger = Ledger::new(run, roster, &activities);
        let past_count = activities.partition_point(|activity| activity.event.moment <= run.snapshot.moment);
        let narrowing = [LATEST_CHANGE, TWO_CHANGES].iter().position(|layer| input.subject.names_layer(layer));
        let shown_change = narrowing.and_then(|earlier| start_of_latest(earlier + 1, &activities[..past_count]));
        let axis = Axis::new(input, roster.group).since(shown_change.unwrap_or(Time::ZERO));
        let mut model = Model {
            input,
            roster,
            backlogs: backlogs(run, roster, &ledger, input.now),
            counted_from: ledger.outage_start(axis.start),
            ledger,
            axis,
            shown_change,
            activities,
            group: run.snapshot.group(roster.group),
            members: Vec::new(),
            hidden_count: 0,
            partitions: Vec::new(),
            compared: None,
            problem: OnceCell::new(),
            english_problem: OnceCell::new(),
        };

        // Work out where each partition is now, and who is reading it.
        let mut members = member::all(&model);
        model.partitions = model.ledger.rows.iter().map(|row| model.locate(row, &members)).collect();
        model.distribute(&mut members);
        model.hold_back(&mut members);
        model.find_readers(&members);

        // Keep the members that are active on the axis, are still present, or last owned a partition that is now
        // unowned.
        let mut takes_part = vec![false; members.len()];
        let on_axis = model.activities.iter().filter(|activity| model.axis.holds(activity.time()));
        on_axis.filter_map(|activity| activity.member).for_each(|member| takes_part[member] = true);
        model.partitions.iter().filter_map(|place| place.origin).for_each(|member| takes_part[member] = true);
        members.retain(|member| {
            takes_part[member.place] || member.record.is_some() || (member.has_started && !member.client.has_ended())
        });

        // Limit the number of cards.
        model.drop_departed(&mut members);
        model.hidden_count = members.len().saturating_sub(CARDS_MAX);
        model.members = members;
        if model.hidden_count > 0 {
            let kept = Vec::from_iter(model.kept_members(CARDS_MAX).iter().map(|member| member.place));
            model.members.retain(|member| kept.binary_search(&member.place).is_ok());
        }
        model
    }

    /// The members that are drawn if there is room for only `count`, in the order of their cards.
    pub fn kept_members(&self, count: usize) -> Vec<&Member<'a>> {
        if count >= self.members.len() {
            return self.members.iter().collect();
        }
        let names = Vec::from_iter(self.members.iter().map(|member| self.roster.names[member.place]));
        let kept = folding::members(self.input, &Attention::new(self.input), &names, count);
        kept.into_iter().map(|card| &self.members[card]).collect()
    }

    /// While tiles land one at a time, the last of those just assigned are still in transit.
    fn hold_back(&mut self, members: &mut [Member<'_>]) {
        let Some(cue) = self.input.cue.filter(|cue| cue.phase > 0) else { return };
        let start = Time(self.input.now.0.saturating_sub(TOGETHER));
        let gets = self.past().iter().filter(|activity| activity.kind == Kind::Gets && activity.time() >= start);
        let assigned = gets.flat_map(|activity| activity.partitions);
        let mut rows: Vec<usize> = assigned.filter_map(|partition| self.ledger.place(partition)).collect();
        rows.sort();
        for row in rows.into_iter().rev().take(cue.phase.into()) {
            let gap = self.ledger.rows[row].within(start, self.input.now).iter().find(|span| span.owner.is_none());
            self.partitions[row] = Ownership { unowned_since: gap.map(|gap| gap.from), ..Ownership::default() };
            members.iter_mut().for_each(|member| member.held.retain(|held| *held != row));
        }
    }

    fn drop_departed(&self, members: &mut Vec<Member<'_>>) {
        let is_added = |member: &usize| !self.input.run().starts.is_scripted(self.roster.names[*member]);
        let departed = members.iter().filter(|member| member.has_departed()).map(|member| member.place);
        let ended = |member: usize| (self.latest(member, &[Kind::Leaves, Kind::ShutsDown, Kind::IsRemoved]), member);
        let mut dropped: Vec<_> = departed.filter(is_added).map(ended).collect();
        dropped.sort();
        dropped.truncate(dropped.len().saturating_sub(DEPARTED_MAX));
        members.retain(|member| dropped.iter().all(|(_, other)| *other != member.place));
    }

    fn find_readers(&mut self, members: &[Member<'_>]) {
        for partition in Availability::of(self.input.run().snapshot).unreadable {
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
        let now = self.input.now;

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

        // In a gap, the neighboring spans give the previous and the next owner.
        let before = index.checked_sub(1).map(|before| &row.spans[before]);
        let may_look_ahead = self.input.shows_future && self.protocol() != GroupType::Classic;
        let next = row.spans.get(index + 1).filter(|next| may_look_ahead && next.from <= self.axis.to);
        Ownership {
            since: before.map_or(now, |before| before.from),
            unowned_since: Some(span.from),
            origin: before.and_then(|before| before.owner),
            destination: next.and_then(|next| next.owner),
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
                member.target.sort();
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

    /// See [`situation::problem`].
    pub fn problem(&self) -> Option<&Explanation> {
        let cache = if Language::current().is_english() { &self.english_problem } else { &self.problem };
        cache.get_or_init(|| situation::problem(self.input, self.roster.group)).as_ref()
    }

    /// The problem, unless the learner has to find it in an incident.
    pub fn shown_problem(&self) -> Option<&Explanation> {
        if self.input.subject.symptom.is_some() { None } else { self.problem() }
    }

    pub fn state(&self) -> GroupState {
        self.group.map_or(GroupState::Empty, |group| group.state)
    }

    /// The protocol of the group, or the one that its first member will ask for.
    pub fn protocol(&self) -> GroupType {
        let mut own = self.input.run().last.consumers.iter().filter_map(|consumer| consumer.membership.as_ref());
        match self.group.filter(|group| !group.members.is_empty()) {
            Some(group) => group.group_type,
            None if self.ledger.is_shared => GroupType::Share,
            None => own.find(|own| &*own.group == self.roster.group).map_or(GroupType::Classic, |own| own.protocol),
        }
    }

    /// Whether a classic group is holding its members back until all have rejoined and have an assignment.
    pub fn is_at_barrier(&self) -> bool {
        matches!(self.state(), GroupState::PreparingRebalance | GroupState::CompletingRebalance)
    }

    /// The members that the barrier is waiting for.
    pub fn awaited(&self) -> Vec<usize> {
        let is_preparing = self.state() == GroupState::PreparingRebalance;
        let is_late = |member: &&Member<'_>| {
            is_preparing && member.old_record.or(member.record).is_some_and(|record| !record.is_joining)
        };
        self.members.iter().filter(is_late).map(|member| member.place).collect()
    }

    /// The rows of the partitions that exist and that nobody is consuming.
    pub fn unowned(&self) -> Vec<usize> {
        let is_unowned = |row: &usize| self.ledger.rows[*row].exists && self.partitions[*row].owners.is_empty();
        (0..self.partitions.len()).filter(is_unowned).collect()
    }

    /// The rows of the partitions that exist and are not being read, with or without an owner.
    pub fn unread(&self) -> Vec<usize> {
        (0..self.partitions.len())
            .filter(|&row| self.ledger.rows[row].exists && !self.partitions[row].is_read)
            .collect()
    }

    /// A partition's unread records, if they are more than those that are just passing through.
    pub fn pile(&self, row: usize) -> Option<u64> {
        let least = if self.partitions[row].is_read { PILE_MIN } else { 1 };
        Some(self.backlogs.get(row)?.unread()).filter(|count| *count >= least)
    }

    pub fn shows(&self, layer: &str) -> bool {
        self.input.subject.shows(layer)
    }

    /// The activities up to the moment of the picture.
    pub fn past(&self) -> &[Activity<'a>] {
        let moment = self.input.run().snapshot.moment;
        &self.activities[..self.activities.partition_point(|activity| activity.event.moment <= moment)]
    }

    /// When one of these things last happened to a member.
    pub fn latest(&self, member: usize, kinds: &[Kind]) -> Option<Time> {
        let is_wanted = |activity: &&Activity<'_>| activity.member == Some(member) && kinds.contains(&activity.kind);
        self.past().iter().rfind(is_wanted).map(Activity::time)
    }

    pub fn owned_count(&self) -> usize {
        self.partitions.iter().filter(|place| !place.owners.is_empty()).count()
    }

    /// When the set of members last changed.
    pub fn latest_membership_change(&self) -> Time {
        let is_past_change = |activity: &&Activity<'_>| activity.kind.is_change() && activity.time() <= self.input.now;
        self.activities.iter().rfind(is_past_change).map_or(Time::ZERO, Activity::time)
    }

    /// When the members last changed, or later the topics or subscriptions, if that has moved a partition.
    pub fn latest_change(&self) -> Time {
        // New partitions often move none, and the group may learn of them only minutes later.
        let has_moved_some = |time: &Time| self.ledger.cost(*time, Time::MAX, self.input.now).moved > 0;
        let recent = self.past().iter().rev().take_while(|activity| !activity.kind.is_change());
        let mut requests = recent.filter(|activity| activity.asks_for_rebalance(&self.ledger)).map(Activity::time);
        requests.find(has_moved_some).unwrap_or(Time::ZERO).max(self.latest_membership_change())
    }

    /// What leads to a rebalance after the group has formed, the look-ahead included.
    pub fn later_changes(&self) -> impl Iterator<Item = &Activity<'a>> {
        let later = self.activities.iter().filter(|activity| activity.time() >= FORMED);
        later.filter(|activity| activity.kind.is_change() || activity.asks_for_rebalance(&self.ledger))
    }

    /// Whether a partition has another owner now than it had before `since`. Moves before the time bar do not count.
    pub fn has_moved(&self, row: usize, since: Time) -> bool {
        let before = self.ledger.rows[row].owner_before(since.max(self.counted_from));
        let owners = &self.partitions[row].owners;
        since >= FORMED && before.is_some_and(|before| !owners.is_empty() && !owners.contains(&before))
    }

    /// Whether a partition has another owner than the partition with the same number in the first topic that has one.
    pub fn is_separated(&self, row: usize) -> bool {
        let number = self.ledger.rows[row].partition.partition;
        let first = self.ledger.first_row_numbered(number).unwrap_or(row);
        self.partitions[first].owners.first() != self.partitions[row].owners.first()
    }

    pub fn separated_count(&self) -> usize {
        (0..self.partitions.len()).filter(|&row| self.is_separated(row)).count()
    }

    /// What every view calls the partition in a row.
    pub fn partition_name(&self, row: usize) -> String {
        let partition = &self.ledger.rows[row].partition;
        self.input.run().partition_name(&partition.topic, partition.partition)
    }

    /// The members that the coordinator counts.
    pub fn joined(&self) -> impl Iterator<Item = &Member<'a>> + Clone {
        self.members.iter().filter(|member| member.record.is_some())
    }

    /// How many partitions each member has: "4 and 2".
    pub fn split(&self) -> String {
        messages::list(self.joined().map(|member| member.held.len().to_string()))
    }

    /// The most tiles on one card at the end of the axis.
    pub fn final_capacity(&self) -> usize {
        let mut counts = vec![0; self.roster.names.len()];
        for row in &self.ledger.rows {
            let last = row.spans.iter().rfind(|span| span.owner.is_some() && span.from <= self.axis.to);
            last.into_iter().flat_map(|span| span.owners()).for_each(|member| counts[member] += 1);
        }
        counts.into_iter().fold(1, usize::max)
    }

    /// The number of a member's card.
    pub fn card_of(&self, member: usize) -> Option<usize> {
        self.members.binary_search_by_key(&member, |member| member.place).ok()
    }

    /// The most slots that one card needs anywhere on the axis. A slot stays reserved until its tile lands elsewhere.
    /// Without the future, it is the most that a card needs now.
    pub fn capacity(&self) -> usize {
        // Count the slots that each card needs now.
        let mut counts = vec![0; self.roster.names.len()];
        for place in &self.partitions {
            let origin = if self.shows(FUTURE) { None } else { place.origin };
            let holder = place.loader.or(place.keeper).or(origin);
            let due = place.destination.filter(|due| !self.shows(FUTURE) && Some(*due) != holder);
            place.owners.iter().copied().chain(holder).chain(due).for_each(|member| counts[member] += 1);
        }
        let now = counts.into_iter().fold(1, usize::max);
        if !self.shows(FUTURE) {
            return now.max(self.ledger.count().div_ceil(self.members.len().max(1)));
        }

        // List when each member gains and frees a slot. A slot stays reserved during the gap after its span.
        let mut steps: Vec<(usize, Time, i32)> = Vec::new();
        for row in &self.ledger.rows {
            let mut spans = row.within(self.axis.from, self.axis.to).iter().peekable();
            while let Some(span) = spans.next() {
                let gap = spans.next_if(|next: &&Span| next.owner.is_none());
                let to = gap.map_or(span.to, |gap| gap.to);
                steps.extend(span.owners().flat_map(|member| [(member, span.from, 1), (member, to, -1)]));
            }
        }

        // The steps of each member add up to zero, so one running sum finds the peak of all cards.
        steps.sort();
        let levels = steps.iter().scan(0, |level, step| {
            *level += step.2;
            Some((*level).max(0) as usize)
        });
        levels.fold(now, usize::max)
    }
}
