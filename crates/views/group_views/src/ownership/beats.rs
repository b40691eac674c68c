//! Turns what happened in a group into beats: what happens together moves together, but a lift precedes its landing.

use engine::event::TopicPartition;
use messages::trn;
use picture::Tone;
use viewkit::{Beat, Milestone, Trace};

use super::{Activity, Kind, Roster, TOGETHER, activities, changes, group_of};

/// More partitions than this always land together.
const TURNS_MAX: usize = 12;

/// How a view spends display time.
#[derive(Clone, Copy)]
pub struct Pace {
    /// Milliseconds for a motion in which partitions change hands.
    pub handover: u32,
    /// Milliseconds for a change of a member, such as a join or a revocation.
    pub change: u32,
    /// Milliseconds for any other motion.
    pub other: u32,
    /// Milliseconds for each partition, if they land one at a time. A phase counts those that have yet to land.
    pub turn: Option<u32>,
    /// What gets a dot on the time bar.
    pub is_key: fn(Kind) -> bool,
}

/// The beats of the group in focus.
pub fn beats(trace: &Trace<'_>, pace: Pace) -> Vec<Beat> {
    let Some(group) = group_of(trace.scenario, trace.last, trace.subject) else { return Vec::new() };
    let roster = Roster::new(group, [(trace.scenario, trace.last)], trace.subject);
    let activities = activities(trace.events.iter(), &roster, trace.scenario);
    let mut beats = Vec::new();
    let mut rest = &activities[..];
    while !rest.is_empty() {
        let (motion, later) = rest.split_at(motion_length(rest));
        // A tag that its member lets go stays in its place, and travels only when it has a new owner.
        let millis = match motion {
            _ if motion.iter().any(|activity| activity.kind == Kind::Gets) => pace.handover,
            _ if motion.iter().any(|activity| activity.kind != Kind::Other) => pace.change,
            _ => pace.other,
        };

        // Join the activities of one motion, so that they are animated together.
        let first = beats.len();
        let last = beats.len() + motion.len() - 1;
        beats.extend(motion.iter().map(|activity| Beat::at(activity.event, millis).joined(true)));
        beats[first].is_joined = false;
        beats[last].key_moment = key_moment(motion, &roster, pace);

        // If partitions land one at a time, add a beat for each partition after the first.
        let gets = motion.iter().filter(|activity| activity.kind == Kind::Gets);
        let count: usize = gets.map(|activity| activity.partitions.len()).sum();
        if (2..=TURNS_MAX).contains(&count)
            && let Some(millis) = pace.turn
        {
            let event = motion[motion.len() - 1].event;
            let waiting = count as u8 - 1;
            beats[last].cue.phase = waiting;
            beats.extend((0..waiting).rev().map(|phase| Beat::at(event, millis).phase(phase)));
        }
        rest = later;
    }
    beats
}

/// How many of the first activities make one motion.
fn motion_length(activities: &[Activity<'_>]) -> usize {
    let mut lifts = false;
    let mut lands = false;
    let mut joins = false;
    let ends = |activity: &Activity<'_>| {
        let turns = (activity.kind.lifts() && (lands || joins)) || (activity.kind == Kind::Gets && lifts);
        lifts |= activity.kind.lifts();
        lands |= activity.kind == Kind::Gets;
        joins |= activity.kind == Kind::Joins;
        turns || activity.time().since(activities[0].time()).0 > TOGETHER
    };
    activities.iter().position(ends).unwrap_or(activities.len())
}

/// The first thing in a motion that is worth a label.
fn key_moment(motion: &[Activity<'_>], roster: &Roster<'_>, pace: Pace) -> Option<Milestone> {
    let change = changes(motion, pace.is_key).into_iter().next()?;
    let alike = motion.iter().filter(|activity| activity.kind == change.kind);
    let partitions: Vec<&TopicPartition> = alike.flat_map(|activity| activity.partitions).collect();
    let partitions = match partitions.len() {
        ..=2 => messages::list(partitions),
        count => trn!(partitions = count, "{partitions} partition", "{partitions} partitions"),
    };
    let (consumers, tone) = match change.members[..] {
        [member] => (roster.title(member), roster.tone(member)),
        _ => (roster.list(&change.members), Tone::Accent),
    };
    let count = change.members.len();
    let sentence = change.kind.sentence_with(&consumers, count, &partitions);
    let names = roster.list(&change.members);
    Some(Milestone::new(sentence, tone).short(change.kind.sentence_with(&names, count, &partitions)))
}
