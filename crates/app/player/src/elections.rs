//! Delays the animation of a leader election until the brokers have learned about it.
//!
//! The controller's decision does not change any log. Records are lost only when the new leader takes over, one network
//! delay later.

use engine::{Duration, Event, EventKind, Moment};
use views::{Beat, Trace};

use crate::position::Position;

/// Postpones the animation steps (beats) of each election. Later beats are also postponed if that is needed to keep
/// their order. No beat is moved past a position in `stops`.
pub fn postpone(beats: &mut [(Moment, Beat)], trace: &Trace<'_>, stops: &[Position]) {
    let is_election = |event: &&Event| matches!(event.kind, EventKind::LeaderElected { leader_epoch: 1.., .. });
    let delay = trace.scenario.network.delay;
    for elected in ordering::set(trace.events.iter().filter(is_election).map(|event| event.moment)) {
        let first = beats.partition_point(|(moment, _)| *moment < elected);
        let mut heard = Position::after(elected.time + delay).moment(0);
        // Without a network delay, the following events have the same timestamp, but must still be shown one by one.
        if delay == Duration::ZERO {
            heard = beats[first..]
                .iter()
                .map(|(moment, _)| *moment)
                .find(|next| *next > elected)
                .map_or(heard, |next| next.min(heard));
        }
        if stops.iter().all(|stop| !(elected..heard).contains(&stop.moment(0))) {
            beats[first..].iter_mut().take_while(|(moment, _)| *moment < heard).for_each(|(moment, _)| *moment = heard);
        }
    }
}
