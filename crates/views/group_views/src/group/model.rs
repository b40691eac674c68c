//! What the group view shows, before it has a size: the members, and where each partition is, was and will be.

use engine::event::TopicPartition;
use std::cell::OnceCell;
use std::ops::Deref;

use analysis::Viewpoint;
use analysis::groups::{Group, Member, Outlook, Ownership};
use engine::Time;
use engine::group::GroupType;
use ordering::Order;
use viewkit::layout::Attention;
use viewkit::{Explanation, Input};

use super::compared::Compared;
use crate::ownership::{Axis, Kind, Roster, Span, TOGETHER};
use crate::{folding, situation};

/// Of the members that commands have added, this many stay in the picture after they have departed.
const DEPARTED_MAX: usize = 2;
/// A partition that is being read shows its count of unread records from this many on.
const PILE_MIN: u64 = 4;

/// A [`Group`] with what only a picture needs. Its members are those that take part at some time on the axis.
pub struct Model<'a> {
    group_now: Group<'a>,
    pub input: &'a Input<'a>,
    pub roster: &'a Roster<'a>,
    pub axis: Axis,
    /// How the owners differ from those in another run. Only the group view asks for it.
    pub compared: Option<Compared<'a>>,
    /// Measuring a picture does not need it.
    problem: OnceCell<Option<Explanation>>,
}

impl<'a> Deref for Model<'a> {
    type Target = Group<'a>;

    fn deref(&self) -> &Group<'a> {
        &self.group_now
    }
}

impl<'a> Model<'a> {
    pub fn new(input: &'a Input<'a>, roster: &'a Roster<'a>) -> Model<'a> {
        let run = input.run();
        let outlook = Outlook { present: run.present(), future: run.future, last: run.last, ownership: run.ownership };
        let viewpoint = Viewpoint { since: input.window.0, ..input.subject.viewpoint() };
        let mut group_now = Group::new(outlook, roster, &viewpoint);
        let mut members = std::mem::take(&mut group_now.members);
        let axis = Axis::new(input, roster.group).since(group_now.shown_change.unwrap_or(Time::ZERO));
        let mut model = Model { group_now, input, roster, axis, compared: None, problem: OnceCell::new() };
        model.foresee_destinations();
        model.hold_back(&mut members);

        // Keep the members that are active on the axis, are still present, or last owned a partition that is now
        // unowned.
        let mut takes_part = vec![false; members.len()];
        let on_axis = model.activities.iter().filter(|activity| model.axis.holds(activity.time()));
        on_axis.filter_map(|activity| activity.member).for_each(|member| takes_part[member] = true);
        model.partitions.iter().filter_map(|place| place.origin).for_each(|member| takes_part[member] = true);
        members.retain(|member| {
            takes_part[member.place] || member.record.is_some() || (member.has_started && !member.client.has_ended())
        });

        model.drop_departed(&mut members);
        model.group_now.members = members;
        model
    }

    /// The members that are drawn if there is room for only `count`, in their usual order.
    pub fn kept_members(&self, count: usize) -> Vec<&Member<'a>> {
        if count >= self.members.len() {
            return self.members.iter().collect();
        }
        let names = Vec::from_iter(self.members.iter().map(|member| self.roster.names[member.place]));
        let kept = folding::members(self.input, &Attention::new(self.input), &names, count);
        kept.into_iter().map(|seat| &self.members[seat]).collect()
    }

    /// Takes the next owner of an unowned partition from the look-ahead. A classic group has not chosen it yet.
    fn foresee_destinations(&mut self) {
        if !self.input.shows_future || self.protocol() == GroupType::Classic {
            return;
        }
        let Group { ledger, partitions, .. } = &mut self.group_now;
        for (row, place) in ledger.rows.iter().zip(partitions) {
            let (Some(since), None) = (place.unowned_since, place.destination) else { continue };
            let gap = row.spans.iter().rposition(|span| span.owner.is_none() && span.from == since);
            let next = gap.and_then(|gap| row.spans.get(gap + 1)).filter(|next| next.from <= self.axis.to);
            place.destination = next.and_then(|next| next.owner);
        }
    }

    /// Whether a member takes longer for each record than when it started.
    pub fn is_slow(&self, member: &Member<'_>) -> bool {
        let run = self.input.run();
        let (usual, current) = run.starts.processing(self.roster.names[member.place], run.snapshot.moment);
        current > usual
    }

    /// While tags land one at a time, the last of those just assigned are still in transit.
    fn hold_back(&mut self, members: &mut [Member<'_>]) {
        let Some(cue) = self.input.cue.filter(|cue| cue.phase > 0) else { return };
        let start = Time(self.input.now.0.saturating_sub(TOGETHER));
        let gets = self.past().iter().filter(|activity| activity.kind == Kind::Gets && activity.time() >= start);
        let assigned = gets.flat_map(|activity| activity.partitions);
        let mut rows: Vec<usize> = assigned.filter_map(|partition| self.ledger.place(partition)).collect();
        rows.order();
        for row in rows.into_iter().rev().take(cue.phase.into()) {
            let gap = self.ledger.rows[row].within(start, self.input.now).iter().find(|span| span.owner.is_none());
            let unowned_since = gap.map(|gap| gap.from);
            self.group_now.partitions[row] = Ownership { unowned_since, ..Ownership::default() };
            members.iter_mut().for_each(|member| member.held.retain(|held| *held != row));
        }
    }

    fn drop_departed(&self, members: &mut Vec<Member<'_>>) {
        let is_added = |member: &usize| !self.input.run().starts.is_scripted(self.roster.names[*member]);
        let departed = members.iter().filter(|member| member.has_departed()).map(|member| member.place);
        let ended = |member: usize| (self.latest(member, &[Kind::Leaves, Kind::ShutsDown, Kind::IsRemoved]), member);
        let mut dropped: Vec<_> = departed.filter(is_added).map(ended).collect();
        dropped.order();
        dropped.truncate(dropped.len().saturating_sub(DEPARTED_MAX));
        members.retain(|member| dropped.iter().all(|(_, other)| *other != member.place));
    }

    /// See [`situation::problem`].
    pub fn problem(&self) -> Option<&Explanation> {
        self.problem.get_or_init(|| situation::problem(self.input, self.roster.group)).as_ref()
    }

    /// The problem, unless the learner has to find it in an incident.
    pub fn shown_problem(&self) -> Option<&Explanation> {
        if self.input.subject.symptom.is_some() { None } else { self.problem() }
    }

    /// A partition's unread records, if they are more than those that are just passing through.
    pub fn pile(&self, row: usize) -> Option<u64> {
        let least = if self.partitions[row].is_read { PILE_MIN } else { 1 };
        Some(self.backlogs.get(row)?.unread()).filter(|count| *count >= least)
    }

    pub fn shows(&self, layer: &str) -> bool {
        self.input.subject.shows(layer)
    }

    /// What every view calls the partition in a row.
    pub fn partition_name(&self, row: usize) -> String {
        let partition = &self.ledger.rows[row].partition;
        self.input.run().partition_name(&partition.topic, partition.partition)
    }

    /// The place of a member among those that take part.
    pub fn seat_of(&self, member: usize) -> Option<usize> {
        self.members.binary_search_by_key(&member, |member| member.place).ok()
    }

    /// The most of these partitions that one member has anywhere on the axis. A partition stays with its last owner
    /// until it has a new one.
    pub fn capacity(&self, is_counted: impl Fn(&TopicPartition) -> bool) -> usize {
        let mut steps: Vec<(usize, Time, i32)> = Vec::new();
        let mut counts = vec![0; self.roster.names.len()];
        for (row, place) in self.ledger.rows.iter().zip(&self.partitions).filter(|(row, _)| is_counted(&row.partition))
        {
            let holder = place.loader.or(place.keeper).or(place.origin);
            place.owners.iter().copied().chain(holder).for_each(|member| counts[member] += 1);
            let mut spans = row.within(self.axis.start, self.axis.to).iter().peekable();
            while let Some(span) = spans.next() {
                let gap = spans.next_if(|next: &&Span| next.owner.is_none());
                let to = gap.map_or(span.to, |gap| gap.to);
                steps.extend(span.owners().flat_map(|member| [(member, span.from, 1), (member, to, -1)]));
            }
        }

        // The steps of each member add up to zero, so one running sum finds the peak of all members.
        steps.order();
        let levels = steps.iter().scan(0, |level, step| {
            *level += step.2;
            Some((*level).max(0) as usize)
        });
        levels.chain(counts).fold(1, usize::max)
    }
}
