//! The countdown of a replica: until its broker's session expires, or until the leader removes it from the ISR.

use engine::{Duration, Event, EventKind};

use super::model::{Model, Replica};
use crate::timers::{Schedule, Wait};

#[derive(Clone, Copy)]
pub struct Deadline {
    pub wait: Wait,
    /// What will happen, the longest wording first.
    pub what: &'static [&'static str],
}

/// `None` while a prediction is open.
pub fn deadline(model: &Model<'_>, replica: &Replica<'_>) -> Option<Deadline> {
    let expiry = model.session(replica.id).map(|wait| Deadline { wait, what: &["Session expires", "Fenced"] });
    let removal = removal(model, replica).map(|wait| Deadline { wait, what: &["Leaves the ISR", "Leaves ISR", "Out"] });
    let first = expiry.into_iter().chain(removal).min_by_key(|deadline| deadline.wait.until);
    first.filter(|_| model.input.shows_future && replica.log.is_some())
}

/// The leader looks for lagging followers twice in each `replica.lag.time.max.ms`. One that has every record stays.
fn removal(model: &Model<'_>, replica: &Replica<'_>) -> Option<Wait> {
    let lags = replica.is_in_sync && !replica.is_leader && (model.behind(replica) > 0 || model.is_unconfirmed(replica));
    let leader = model.leader().filter(|leader| lags && !model.is_stalled(leader))?;
    let (since, now) = (model.last_sign(replica), model.input.now);
    let outcome = |event: &&Event| match &event.kind {
        EventKind::IsrChanged { isr, .. } if !isr.contains(&replica.id) => Some(Some(event.moment.time)),
        EventKind::BatchReplicated { broker, .. } if *broker == replica.id => Some(None),
        EventKind::BrokerStopped { .. } => Some(None),
        _ => None,
    };
    if let Some(until) = model.future.iter().find_map(outcome).flatten() {
        return Some(Wait { since, until });
    }
    // While a lesson steps through single fetches, its followers are not in trouble.
    if !model.is_stalled(replica) || (model.survey.has_single_fetches && !model.input.subject.options.offers_all_moves)
    {
        return None;
    }
    let election = model.past.iter().rfind(|event| matches!(event.kind, EventKind::LeaderElected { .. }));
    let since = election.map_or(since, |event| since.max(event.moment.time));
    let schedule = Schedule::new(model.input.run(), leader.id, now);
    let lag_max = schedule.duration("replica.lag.time.max.ms");
    Some(Wait { since, ..schedule.around((since + lag_max).max(now), Duration::ZERO, Duration(lag_max.0 / 2)) })
}
