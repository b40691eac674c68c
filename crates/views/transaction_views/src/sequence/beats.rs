//! Selects the events that the sequence view animates. The code calls each animation step a beat.

use engine::Event;
use viewkit::{Beat, Trace};

use super::digest::Digest;
use super::interests::Interests;
use super::participants::Participants;
use super::scope::{NEARBY, Scope, is_routine, message_of};
use super::{followers, notes};

pub fn of(trace: &Trace<'_>) -> Vec<Beat> {
    let Trace { scenario, last, subject, .. } = *trace;
    let scope = Scope::new(scenario, last, subject);
    let mut events: Vec<&Event> =
        followers::visible(trace.events, subject).filter(|event| scope.holds(event)).collect();
    let interests = Interests::new(scenario, last, subject, last.moment.time);
    // A long run would take too long to summarize.
    let digest = Digest::new(if events.len() <= 2 * NEARBY { &events } else { &[] }, trace.archive, interests);
    events.retain(|event| digest.shows(event));
    let participants = Participants::new(&events, digest, &scope, last, subject);
    let mut before = None;
    let beat = |event: &Event| {
        let millis = if message_of(event).is_some_and(|message| is_routine(message.api)) { 200 } else { 450 };
        let beat = Beat::at(event, millis).joined(before.replace(event.moment) == Some(event.moment));
        Beat { key_moment: notes::milestone(event), ..beat }
    };
    events.into_iter().filter(|event| participants.lane_of(event).is_some()).map(beat).collect()
}
