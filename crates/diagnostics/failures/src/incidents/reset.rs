//! Incidents in which a running group reads a partition that has no committed offset.
//! An incident is a scenario that the failure search builds to test one consumer group.

use config_keys::{Configured, Key};
use engine::Duration;
use engine::scenario::ConsumerSpec;
use moves::variation;

use super::incident::{Group, Incident, RECORDS_AFTER_FAULT};
use crate::aim::{Action, Aim};
use crate::cue::Cue;
use crate::report::Kind;
use crate::timing::{SEND_INTERVAL, TIMEOUT_MAX};

/// The time until the producer discovers a new partition. The producer must discover it before the group does.
const PRODUCER_DELAY: Duration = Duration::from_millis(100);

pub fn incidents(group: &Group) -> Vec<Incident> {
    let Some(spec) = group.members.iter().find(|spec| !spec.runs_with(Key::Reset, "earliest")) else {
        return Vec::new();
    };
    let mut incidents = vec![crash_before_first_commit(group), added_partition(group, spec)];
    // An application with manual commits may commit as soon as it is assigned a partition. A crash before the first
    // commit is then unlikely, so the added partition is tested first.
    if variation::commit_order(spec) != "auto" {
        incidents.reverse();
    }
    incidents
}

fn crash_before_first_commit(group: &Group) -> Incident {
    let lasts = Duration(RECORDS_AFTER_FAULT * SEND_INTERVAL.0);
    let mut incident = group.incident(Aim::on(Cue::Positioned, Action::Crash, lasts), &[Kind::Skipped]);
    incident.stop_sending_soon_after(group.timing.warm_up);
    incident
}

fn added_partition(group: &Group, spec: &ConsumerSpec) -> Incident {
    let aim = Aim::after(group.timing.warm_up, Action::AddPartition, PRODUCER_DELAY);
    let mut incident = group.incident(aim, &[Kind::Skipped]);
    let refresh = spec.number(Key::MetadataRefresh);
    incident.aftermath.0 += Duration::from_millis(refresh.unwrap_or(0).min(TIMEOUT_MAX.millis())).0;
    incident
}
