//! Turns what happened in a group into beats: what happens together moves together, but a lift precedes its landing.

use engine::event::TopicPartition;
use picture::Tone;

use super::{Happening, Kind, Roster, TOGETHER, changes, group_of, happenings};
use crate::{Beat, Trace};

/// How a view spends display time.
#[derive(Clone, Copy)]
pub struct Pace {
    /// Milliseconds for a motion in which partitions change hands.
    pub handover: u32,
    /// Milliseconds for any other motion.
    pub other: u32,
    /// What gets a dot on the time bar.
    pub is_key: fn(Kind) -> bool,
}

/// The beats of the group in focus.
pub fn beats(trace: &Trace<'_>, pace: Pace) -> Vec<Beat> {
    let Some(group) = group_of(trace.scenario, trace.last, trace.subject) else { return Vec::new() };
    let roster = Roster::new(group, [(trace.scenario, trace.last)], trace.subject);
    let happenings = happenings(trace.events.iter(), &roster);
    let mut beats = Vec::new();
    let mut rest = &happenings[..];
    while !rest.is_empty() {
        let (motion, later) = rest.split_at(motion_length(rest));
        let hands_over = motion.iter().any(|happening| happening.kind.lifts() || happening.kind == Kind::Gets);
        let millis = if hands_over { pace.handover } else { pace.other };
        let (first, last) = (beats.len(), beats.len() + motion.len() - 1);
        beats.extend(motion.iter().map(|happening| Beat::at(happening.event, millis).joined(true)));
        beats[first].is_joined = false;
        beats[last].key_moment = key_moment(motion, &roster, pace);
        rest = later;
    }
    beats
}

/// How many of the first happenings make one motion.
fn motion_length(happenings: &[Happening<'_>]) -> usize {
    let (mut lifts, mut lands, mut joins) = (false, false, false);
    let ends = |happening: &Happening<'_>| {
        let turns = (happening.kind.lifts() && (lands || joins)) || (happening.kind == Kind::Gets && lifts);
        lifts |= happening.kind.lifts();
        lands |= happening.kind == Kind::Gets;
        joins |= happening.kind == Kind::Joins;
        turns || happening.time().since(happenings[0].time()).0 > TOGETHER
    };
    happenings.iter().position(ends).unwrap_or(happenings.len())
}

/// The first thing in a motion that is worth a label.
fn key_moment(motion: &[Happening<'_>], roster: &Roster<'_>, pace: Pace) -> Option<(String, Tone)> {
    let change = changes(motion, pace.is_key).into_iter().next()?;
    let alike = motion.iter().filter(|happening| happening.kind == change.kind);
    let partitions: Vec<&TopicPartition> = alike.flat_map(|happening| happening.partitions).collect();
    let object = match partitions.len() {
        0 => String::new(),
        1..=2 => format!(" {}", units::list(partitions.iter().map(ToString::to_string))),
        count => format!(" {count} partitions"),
    };
    Some(match change.members[..] {
        [member] => (format!("{} {}{object}", roster.title(member), change.kind.verb(false)), roster.tone(member)),
        _ => (change.sentence(roster) + &object, if change.kind.lifts() { Tone::Bad } else { Tone::Accent }),
    })
}
