//! The countdown of a replica: until its broker's session expires, or until the leader removes it from the ISR.

use engine::snapshot::{Owner, Timer, TimerKind};
use messages::tr;
use picture::ItemId;
use viewkit::Wait;

use super::model::{Model, Replica};

/// `None` while a prediction is open.
pub fn deadline(model: &Model<'_>, replica: &Replica<'_>) -> Option<Wait> {
    if !model.input.shows_future || replica.log.is_none() {
        return None;
    }
    let timers = model.session(replica.id).into_iter().chain(removal(model, replica));
    let first = timers.min_by_key(|timer| timer.until)?;
    let mut wait = Wait::on_owner(first, ItemId::Broker(replica.id).to_string());
    // A row is narrow, and a plain "Timeout" would not say which of the two timers it is.
    let short: &[&str] =
        if first.kind == TimerKind::ReplicaLag { &[tr!("Leaves ISR"), tr!("Out")] } else { &[tr!("Fenced")] };
    wait.what.splice(1.., short.iter().map(|wording| (*wording).to_owned()));
    Some(wait)
}

fn removal<'a>(model: &Model<'a>, replica: &Replica<'_>) -> Option<&'a Timer> {
    // The timer belongs to the broker, which may lag only in another partition.
    let lags = replica.is_in_sync && !replica.is_leader && (model.behind(replica) > 0 || model.is_unconfirmed(replica));
    // While a lesson steps through single fetches, its followers are not in trouble.
    let is_stepped = model.survey.has_single_fetches && model.input.subject.adjustable.is_some();
    if !lags || is_stepped || model.leader().is_none_or(|leader| model.is_stalled(leader)) {
        return None;
    }
    model.input.run().snapshot.timer(TimerKind::ReplicaLag, &Owner::Broker(replica.id))
}
