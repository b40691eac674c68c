//! Defines an incident: a scenario with at most one fault, built to test one consumer group.

use engine::event::Name;
use engine::scenario::{ConsumerSpec, Workload};
use engine::{Duration, Scenario};
use serde::{Deserialize, Serialize};

use crate::aim::Aim;
use crate::report::Kind;
use crate::setup::reads;
use crate::timing::{SEND_INTERVAL, Timing};

/// The number of records sent after the fault. It is small, so that the affected record stays visible.
pub const RECORDS_AFTER_FAULT: u64 = 3;
const ERRORS_TOLERATED: u32 = 100;

#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub struct Incident {
    pub scenario: Scenario,
    pub topic: Name,
    /// The fault and its trigger, with a delay counted from time 0. `None` if the workload alone causes the problem.
    pub aim: Option<Aim>,
    /// How long to wait for the event that triggers the fault.
    pub patience: Duration,
    /// The minimum time to simulate after the fault ends, or after time 0 if there is no fault.
    pub aftermath: Duration,
    /// The kinds of problem to report. Other kinds are expected here: for example, adding a partition always moves
    /// keys.
    pub kinds: Vec<Kind>,
}

impl Incident {
    pub(super) fn workload(&mut self) -> &mut Workload {
        self.scenario.producers[0].workload.get_or_insert_default()
    }

    pub(super) fn stop_sending_soon_after(&mut self, time: Duration) {
        self.workload().count = Some(time.0 / SEND_INTERVAL.0 + 1 + RECORDS_AFTER_FAULT);
    }
}

/// The consumers of one topic in a scaled-down scenario.
pub struct Group<'a> {
    pub small: &'a Scenario,
    pub timing: Timing,
    pub topic: &'a str,
    /// The group's members. This is never empty.
    pub members: Vec<&'a ConsumerSpec>,
}

impl Group<'_> {
    pub fn all(small: &Scenario) -> Vec<Group<'_>> {
        let groups = small.topics.iter().map(|topic| {
            let members = small.consumers.iter().filter(|spec| reads(spec, &topic.name)).collect();
            Group { small, timing: Timing::of(small), topic: &topic.name, members }
        });
        groups.filter(|group| !group.members.is_empty()).collect()
    }

    /// Returns the processing time per record of the slowest member.
    pub fn processing(&self) -> Duration {
        self.members.iter().filter_map(|spec| spec.processing).max().unwrap_or_default()
    }

    /// Creates an incident from a copy of the scaled-down scenario.
    pub fn incident(&self, aim: impl Into<Option<Aim>>, kinds: &[Kind]) -> Incident {
        let mut scenario = self.small.clone();
        // Keep consuming after errors, because a real application would be restarted and read the records again.
        scenario.consumers.iter_mut().for_each(|spec| spec.keep_on_error = Some(ERRORS_TOLERATED));
        let (patience, aftermath) = (self.timing.warm_up, self.timing.expiry);
        Incident { scenario, topic: self.topic.into(), aim: aim.into(), patience, aftermath, kinds: kinds.to_vec() }
    }
}
