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
    // The first wording is part of the name of the "Skip ahead" button, so it stays as it was released.
    let worded = |id: &str, released: &str| {
        let mut wait = Wait::on_owner(timer, id.to_owned());
        wait.what.insert(0, released.to_owned());
        wait.alias = released.to_owned();
        wait
    };

    // A broker's session always gets a countdown. Other timers get one only if their transaction or group is shown.
    match (timer.kind, &timer.owner, scope) {
        (TimerKind::BrokerSession, Owner::Broker(id), _) => {
            Some((worded("failover", "The broker's session expires"), Some(*id)))
        }
        (TimerKind::Transaction, Owner::Transaction(id), Scope::Records(focus)) => {
            let open = state.transactions.iter().find(|known| known.transactional_id == *id)?;
            let is_drawn = focus.as_ref().is_none_or(|focus| focus == id);
            (is_drawn && is_abandoned(input, open))
                .then(|| (worded("transaction", "The transaction times out"), open.coordinator))
        }
        (kind, Owner::Consumer(name), Scope::Group(group, members, _)) if members.contains(name) => {
            let wait = match kind {
                TimerKind::Session | TimerKind::OldSession => worded("session", "A member's session expires"),
                TimerKind::PollInterval | TimerKind::PollCheck => {
                    Wait::naming(timer, format!("poll:{name}"), input.subject.label(name))
                }
                _ => return None,
            };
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
