//! Test cases that crash a consumer during a background commit or during slow processing.
//! An incident is a scenario that the failure search builds to test one consumer group.

use engine::Duration;

use super::incident::{Group, Incident, RECORDS_AFTER_FAULT};
use crate::aim::{Action, Aim, BRIEF};
use crate::commit_timer;
use crate::cue::Cue;
use crate::report::Kind;
use crate::setup::reads;
use crate::timing::{SEND_INTERVAL, TIMEOUT_MAX};

/// Builds an incident in which a member crashes after it commits a record that it is still processing.
pub fn during_background_commit(group: &Group) -> Option<Incident> {
    let spec = group.members.iter().find(|spec| commit_timer::runs_during_work(spec))?;
    let aim = Aim::on(Cue::CommittingDuringWork, Action::Crash, BRIEF);
    let mut incident = group.incident(aim, &[Kind::Skipped]);
    // Time the commit to happen during processing. A slow member does not need this, because it is always busy.
    if spec.processing < Some(SEND_INTERVAL)
        && let Some(meeting) = commit_timer::meeting(group.small, spec)
    {
        for member in incident.scenario.consumers.iter_mut().filter(|it| reads(it, group.topic)) {
            member.start = Some(meeting.start);
        }
        incident.aim = Some(Aim { wait: Duration(meeting.time.0.saturating_sub(SEND_INTERVAL.0)), ..aim });
        incident.stop_sending_soon_after(Duration(meeting.time.0));
    }
    Some(incident)
}

/// Builds incidents for a slow member. The member fails just before or just after it processes a record.
pub fn during_slow_work(group: &Group) -> Vec<Incident> {
    let processing = group.processing();
    if !(SEND_INTERVAL..=TIMEOUT_MAX).contains(&processing) {
        return Vec::new();
    }
    let (start, every) = (group.timing.warm_up, Duration(2 * processing.0));
    let fail = |cue, action, lasts| {
        // The fault comes after the first record, so that the group has committed an offset.
        let aim = Aim { wait: Duration(start.0 + every.0), ..Aim::on(cue, action, lasts) };
        let mut incident = group.incident(aim, &[Kind::Duplicated, Kind::Skipped, Kind::Reprocessed]);
        let workload = incident.workload();
        (workload.start, workload.every, workload.count) = (Some(start), Some(every), Some(RECORDS_AFTER_FAULT));
        (workload.partition, workload.partitions) = (Some(0), None);
        incident.patience.0 += every.0;
        incident.aftermath.0 += 2 * every.0;
        incident
    };
    vec![
        fail(Cue::Processed, Action::Crash, BRIEF),
        fail(Cue::Polled, Action::Crash, BRIEF),
        fail(Cue::Polled, Action::Freeze, group.timing.expiry),
    ]
}
