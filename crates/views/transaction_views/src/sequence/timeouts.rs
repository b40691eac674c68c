//! The next timeout that the run is waiting for, as a countdown below the lifeline of the waiting node.

use engine::snapshot::{BrokerState, ClientProcess};
use engine::transaction::TransactionState;
use engine::{EventKind, NodeId};
use moves::actions;
use viewkit::{Countdown, Input};

use super::scope::Scope;
use crate::deadline;
use crate::halt::{self, latest};

/// With the broker that it belongs to.
type Timeout = (Countdown<'static>, Option<u32>);

pub fn next(input: &Input<'_>, scope: &Scope) -> Option<Timeout> {
    let own = match scope {
        Scope::Group(group, ..) => session(input, group),
        Scope::Records(id) => transaction(input, id.as_deref()),
    };
    let all = own.into_iter().chain(failover(input)).filter(|(it, _)| input.shows_future && it.until > input.now);
    all.min_by_key(|(countdown, _)| countdown.until)
}

/// An open transaction that no running producer can end.
fn transaction(input: &Input<'_>, focus: Option<&str>) -> Option<Timeout> {
    let state = input.run().snapshot;
    let open =
        state.transactions.iter().filter(|it| it.state == TransactionState::Ongoing && it.pending_state.is_none());
    open.filter(|it| focus.is_none_or(|id| *id == *it.transactional_id)).find_map(|open| {
        let owners =
            || state.producers.iter().filter(|it| it.transactional_id.as_ref() == Some(&open.transactional_id));
        let is_own = |node: &NodeId| matches!(node, NodeId::Producer { name } if owners().any(|it| it.name == *name));
        let is_ending = state.in_flight.iter().any(|it| it.api == engine::event::Api::EndTxn && is_own(&it.from));
        if is_ending || owners().any(|it| it.process == ClientProcess::Running) {
            return None;
        }
        let (since, until) = (open.started?, deadline::of(input, open)?.0);
        let what = &["The transaction times out", "Times out"];
        Some((Countdown { id: "transaction", what, since, until }, open.coordinator))
    })
}

/// A member that sends no more heartbeats.
fn session(input: &Input<'_>, group: &str) -> Option<Timeout> {
    let state = input.run().snapshot;
    let group = state.groups.iter().find(|it| *it.group == *group)?;
    let running = state.consumers.iter().filter(|it| it.process == ClientProcess::Running && !actions::has_ended(it));
    let running: Vec<&str> = running.filter_map(|it| Some(&*it.membership.as_ref()?.member)).collect();
    let silent = group.members.iter().filter(|it| !it.is_joining && !running.contains(&&*it.member));
    let until = silent.filter_map(|member| member.session_ends).min()?;
    let since = latest(input, &|kind| halt::of_consumer(kind).is_some())?;
    let what = &["A member's session expires", "Session expires"];
    Some((Countdown { id: "session", what, since, until }, group.coordinator))
}

/// A broker that is gone keeps its partitions until the controller fences it.
fn failover(input: &Input<'_>) -> Option<Timeout> {
    let run = input.run();
    let mut gone = run.snapshot.brokers.iter().filter(|it| it.state != BrokerState::Running && !it.is_fenced);
    gone.find_map(|gone| {
        let fenced = run.future.iter().find(|it| matches!(it.kind, EventKind::BrokerFenced { broker } if broker == gone.id))?;
        let since = latest(input, &|kind| {
            matches!(kind, EventKind::BrokerStopped { broker, .. } | EventKind::BrokerPaused { broker } if *broker == gone.id)
        })?;
        let what = &["The broker's session expires", "Failover"];
        Some((Countdown { id: "failover", what, since, until: fenced.moment.time }, Some(gone.id)))
    })
}
