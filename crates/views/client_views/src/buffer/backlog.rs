//! The application's backlog: records that are overdue because the producer has not accepted them yet.

use engine::Time;
use engine::scenario::WhenFull;
use viewkit::sample::Level;

use super::model::{Model, State};

/// Returns how many records are overdue at `time`. Only a workload with a fixed interval (`every`) can fall behind,
/// because a `rate` workload skips the sends that it misses.
pub fn at(model: &Model<'_>, time: Time, level: &Level) -> u64 {
    let handled = || match model.when_full() {
        WhenFull::Retry | WhenFull::Spill if model.is_queue() => Model::entered(level),
        _ => level.sent,
    };
    let can_lag = level.was_full && !matches!(model.state, State::Stopped(_));
    if !can_lag {
        return 0;
    }
    due_before(model, time).map_or(0, |due| due.saturating_sub(handled()))
}

pub fn now(model: &Model<'_>) -> u64 {
    at(model, model.input.now, &model.level)
}

fn due_before(model: &Model<'_>, time: Time) -> Option<u64> {
    let (started, workload) = model.run.starts.first_workload(model.name, model.run.snapshot.moment)?;
    if workload.records_per_transaction.is_some() {
        return None;
    }
    let every = workload.every?;
    let first = started + workload.start.unwrap_or_default();
    let bursts = time.0.saturating_sub(first.0).div_ceil(every.0.max(1));
    let one_pass = Some(workload.keys.len() as u64).filter(|keys| *keys > 0);
    let total = workload.count.or(one_pass).unwrap_or(u64::MAX);
    Some(bursts.saturating_mul(workload.burst.unwrap_or(1).into()).min(total))
}
