//! The next timeout that the run is waiting for, as a countdown below the lifeline of the waiting node.

use engine::NodeId;
use engine::event::Api;
use engine::snapshot::{Owner, ProducerCondition, Timer, TimerKind, TransactionSnapshot};
use viewkit::{Input, Wait};

use super::scope::Scope;

/// Returns the countdown, with the broker that it belongs to.
pub fn next(input: &Input<'_>, scope: &Scope) -> Option<(Wait, Option<u32>)> {
    if !input.shows_future {
        return None;
    }
    let mut running = input.run().snapshot.timers.iter().filter(|timer| timer.until > input.now);
    running.find_map(|timer| countdown(input, scope, timer))
}

fn countdown(input: &Input<'_>, scope: &Scope, timer: &Timer) -> Option<(Wait, Option<u32>)> {
    let state = input.run().snapshot;

    // A broker's session always gets a countdown. Other timers get one only if their transaction or group is shown.
    match (timer.kind, &timer.owner, scope) {
        (TimerKind::BrokerSession, Owner::Broker(id), _) => {
            Some((Wait::on_owner(timer, "failover".to_owned()), Some(*id)))
        }
        (TimerKind::Transaction, Owner::Transaction(id), Scope::Records(focus)) => {
            let open = state.transactions.iter().find(|known| known.transactional_id == *id)?;
            let is_drawn = focus.as_ref().is_none_or(|focus| focus == id);
            (is_drawn && is_abandoned(input, open))
                .then(|| (Wait::on_owner(timer, "transaction".to_owned()), open.coordinator))
        }
        (kind, Owner::Consumer(name), Scope::Group(group, members, _)) if members.contains(name) => {
            let id = match kind {
                TimerKind::Session | TimerKind::OldSession => "session".to_owned(),
                TimerKind::PollInterval | TimerKind::PollCheck => format!("poll:{name}"),
                _ => return None,
            };
            let wait = Wait::naming(timer, id, input.subject.label(name));
            Some((wait, state.groups.iter().find(|known| known.group == *group)?.coordinator))
        }
        _ => None,
    }
}

/// Whether no producer can end an open transaction, and no request to end it is on its way.
fn is_abandoned(input: &Input<'_>, open: &TransactionSnapshot) -> bool {
    let run = input.run();
    let producers = run.snapshot.producers.iter();
    let mut owners = producers.filter(|own| own.transactional_id.as_ref() == Some(&open.transactional_id));
    owners.all(|own| {
        let node = NodeId::Producer { name: own.name.clone() };
        let is_ending = run.snapshot.in_flight.iter().any(|request| request.api == Api::EndTxn && request.from == node);
        own.condition() != ProducerCondition::Running && !is_ending
    })
}
