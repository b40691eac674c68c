//! The start of a run as the user sees it: everything that exists at time 0 is there, and no client has done anything.
//!
//! Where a run starts for the engine is its very first moment, at which there is not even a cluster.

use engine::event::{Event, EventKind};
use engine::{Moment, Time, Timeline};
use run_stats::RunStats;
use slices::{at_once, pause_at_entry};

use super::Runs;

/// Events of one entry that are looked at, at most.
const EVENTS_MAX: usize = 400;

impl Runs {
    pub(crate) fn go_to_start(&mut self) {
        at_once(self.go_to_start_in_slices());
    }

    pub(crate) async fn go_to_start_in_slices(&mut self) {
        for run in &mut self.timelines {
            seek_start(run).await;
        }
        self.settle(Time::ZERO);
    }
}

/// Goes to the start of a run.
async fn seek_start(timeline: &mut Timeline<RunStats>) {
    timeline.seek_moment(Moment::default());
    while timeline.peek().is_some_and(|next| next.time == Time::ZERO) {
        pause_at_entry(timeline.moment().sequence).await;
        let here = timeline.moment();
        let before = timeline.observer().event_count();
        timeline.step_entry();
        if !timeline.recent_from(before, EVENTS_MAX, &|_| true).iter().all(is_setting_up) {
            timeline.seek_moment(here);
            return;
        }
    }
}

fn is_setting_up(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::BrokerRegistered { .. }
            | EventKind::TopicCreated { .. }
            | EventKind::LeaderElected { .. }
            | EventKind::ProducerStarted { .. }
            | EventKind::Warned { .. }
    )
}
