//! The timeouts that an instance waits for, or that others wait for because it is gone.

use engine::group::{GroupEvent, GroupState};
use engine::snapshot::{ClientProcess, GroupSnapshot};
use engine::sorting::Order;
use engine::transaction::TransactionState;
use engine::{Event, EventKind};
use moves::actions;

use super::application::Instance;
use super::beats::RUNNING_OUT;
use super::instances::producer;
use super::model::Model;
use crate::halt;

type Wait = viewkit::Countdown<'static>;

/// The one that ends first comes first.
pub fn of(model: &Model<'_>, instance: &Instance) -> Vec<Wait> {
    let Some(consumer) = model.consumer(instance) else { return Vec::new() };
    let is_running = consumer.process == ClientProcess::Running && !actions::has_ended(consumer);
    let member = consumer.membership.as_ref().filter(|_| is_running).map(|membership| &*membership.member);
    let group = model.run.snapshot.groups.iter().find(|it| Some(&*it.group) == model.application.group.as_deref());
    let session = group.and_then(|group| session(model, instance, group, member));
    let other =
        if is_running { group.and_then(|group| first_join(model, group)) } else { transaction(model, instance) };
    let mut waits: Vec<Wait> = session.into_iter().chain(other).filter(|it| it.until >= model.input.now).collect();
    waits.order_by_key(|wait| wait.until);
    waits
}

/// The timeout whose countdown reaches zero in this beat. The snapshot no longer has its deadline.
fn running_out<'a>(model: &Model<'a>) -> Option<&'a Event> {
    let cue = model.input.cue.filter(|cue| cue.phase == RUNNING_OUT)?;
    model.run.past.iter().rfind(|event| event.index == cue.event && event.moment.time == model.input.now)
}

/// The session of a member that sends no more heartbeats. `running` is the member id of the running process.
fn session(model: &Model<'_>, instance: &Instance, group: &GroupSnapshot, running: Option<&str>) -> Option<Wait> {
    let shares_id = |other: &Instance| other.name != instance.name && other.client_id == instance.client_id;
    let others = model.application.instances.iter().filter(|other| shares_id(other));
    let others: Vec<&str> = others.filter_map(|it| Some(&*model.consumer(it)?.membership.as_ref()?.member)).collect();
    let own = group.members.iter().filter(|it| *it.client == *instance.client_id && !others.contains(&&*it.member));
    let silent = own.filter(|member| Some(&*member.member) != running && !member.is_joining);
    let expired = running_out(model).filter(|event| {
        let EventKind::Group(GroupEvent::MemberRemoved { member: removed, .. }) = &event.kind else { return false };
        model.run.past.iter().any(|earlier| {
            matches!(&earlier.kind, EventKind::Group(GroupEvent::MemberJoined { member, client, .. })
                if member == removed && **client == *instance.client_id)
        })
    });
    let until = silent.filter_map(|member| member.session_ends).chain(expired.map(|it| it.moment.time)).min()?;
    let is_own = |kind: &EventKind| halt::of_consumer(kind).is_some_and(|(name, _)| name == instance.name);
    let since = halt::latest(model.input, &is_own).unwrap_or(model.input.now);
    let what: &[&str] = &["Old session expires", "Old session ends", "Session expires", "Session ends", "Expires"];
    Some(Wait { id: "session", what: if running.is_some() { what } else { &what[2..] }, since, until })
}

/// `group.initial.rebalance.delay.ms`: every member has joined, and the coordinator still waits.
fn first_join(model: &Model<'_>, group: &GroupSnapshot) -> Option<Wait> {
    let is_delayed = group.state == GroupState::PreparingRebalance && group.members.iter().all(|it| it.is_joining);
    let until = group.due.filter(|_| is_delayed)?;
    let is_join = |kind: &EventKind| matches!(kind, EventKind::Group(GroupEvent::MemberJoined { group: it, .. }) if *it == group.group);
    let since = halt::latest(model.input, &is_join).unwrap_or(model.input.now);
    Some(Wait { id: "join", what: &["The group starts", "Starts"], since, until })
}

fn transaction(model: &Model<'_>, instance: &Instance) -> Option<Wait> {
    let id = producer(model, instance)?.transactional_id.as_ref()?;
    let known = model.run.snapshot.transactions.iter().find(|known| known.transactional_id == *id)?;
    let since = known.started.filter(|_| known.state == TransactionState::Ongoing)?;
    let (until, _) = crate::deadline::of(model.input, known)?;
    Some(Wait { id: "transaction", what: &["Transaction times out", "Transaction aborts", "Aborts"], since, until })
}
