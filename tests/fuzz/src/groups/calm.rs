//! One more member joins a group at rest: what stands still then, and for whom a slow member matters.
//!
//! Eager: everything stands. Cooperative and consumer protocol: only what moves. Consumer protocol: nobody waits for
//! a slow member, but for the partitions that it has. Deliberately not here: groups with faults (`watch.rs`).

use engine::event::TopicPartition;
use engine::group::{Callback, GroupState, GroupType};
use engine::rng::Stream;
use engine::scenario::ConsumerSpec;
use engine::snapshot::Snapshot;
use engine::{Command, Duration};

use super::Run;
use super::rest::{self, Member};
use super::setup::{self, Kind, Way};

/// The consumer that joins.
const NEWCOMER: &str = "newcomer";
/// Long enough for a slow join, however long heartbeats are apart.
const JOINED: Duration = Duration::from_secs(90);
/// How long the slow member's callback takes, and when everybody else is done.
const SLOW: Duration = Duration::from_secs(25);
const OTHERS_DONE: Duration = Duration::from_secs(20);

pub(super) fn check(dice: &mut Stream, run: &mut Run) -> Result<(), String> {
    for (place, (group, kind)) in run.plans.clone().into_iter().enumerate() {
        let way = match kind {
            Kind::Classic("CooperativeSticky") => Way::Cooperative,
            Kind::Classic(_) | Kind::Default => Way::Eager,
            Kind::Consumer => Way::Consumer,
            Kind::Rolling | Kind::Mixed => continue,
        };
        let name = format!("{NEWCOMER}-{place}");
        let mut spec = setup::member(dice, &name, &(group.clone(), kind));
        spec.configs.remove("group.instance.id");
        // A topic that it made would be a second change.
        spec.configs.insert("allow.auto.create.topics".to_string(), "false".to_string());
        join(run, &group, way, spec)?;
    }
    Ok(())
}

fn join(run: &mut Run, group: &str, way: Way, spec: ConsumerSpec) -> Result<(), String> {
    let before = run.simulation.snapshot(0);
    if rest::members(&before, group).is_empty() {
        return Ok(());
    }
    let owned: usize = rest::members(&before, group).iter().map(|member| member.membership.owned.len()).sum();
    run.standstill.restart(run.simulation.now());
    let removed = run.watch.removed();
    let slow = if way == Way::Consumer { slow_member(run, &before, group) } else { None };
    run.act(Command::Consumer(spec));
    if let Some(slow) = &slow {
        run.pass(OTHERS_DONE)?;
        // The coordinator may resolve the newcomer's regex late, and the others cannot start before its assignment.
        let done = run.watch.assigned_at(group) + OTHERS_DONE;
        run.pass(done.since(run.simulation.now()))?;
        // A member that was removed for a slow callback no longer holds its partitions.
        if run.watch.removed() == removed {
            nobody_waits(&run.simulation.snapshot(0), group, slow)?;
        }
    }
    run.pass(JOINED)?;
    rest::check(run)?;
    // A callback that was made slow before may have put its member out: then more stands than has to.
    let after = run.simulation.snapshot(0);
    let found = after.groups.iter().find(|found| *found.group == *group);
    if run.watch.removed() > removed || rest::is_misled(run, found) {
        return Ok(());
    }
    // A static leader that comes back keeps the old assignment, with partitions that were deleted meanwhile. Those do not
    // count as standing still.
    let exists = |owned: &TopicPartition| {
        before.topics.iter().any(|topic| topic.name == owned.topic && topic.partitions.len() > owned.partition as usize)
    };
    if !rest::members(&before, group).iter().all(|member| member.membership.owned.iter().all(exists)) {
        return Ok(());
    }
    let stood = run.standstill.of(group, run.simulation.now());
    let is_right = match way {
        Way::Eager => stood.stopped as usize == owned,
        // The sticky assignor may give a partition back that it took away in the round before.
        Way::Cooperative => stood.stopped == stood.moved || (stood.stopped == stood.given && stood.moved > 0),
        Way::Consumer => stood.stopped == stood.moved,
    };
    if is_right { Ok(()) } else { Err(format!("{way:?}: of {owned} owned partitions in {group}: {stood:?}")) }
}

/// Makes one member slow to give up what it has, if that does not make it so slow that it is fenced.
fn slow_member(run: &mut Run, snapshot: &Snapshot, group: &str) -> Option<String> {
    let members = rest::members(snapshot, group);
    let is_patient = |member: &&Member<'_>| {
        let configs = run.specs.get(&*member.consumer.name).map(|spec| &spec.configs);
        let interval = configs.and_then(|configs| configs.get("max.poll.interval.ms")?.parse().ok());
        interval.is_some_and(|interval| Duration::from_millis(interval) > SLOW)
    };
    let most = members.iter().filter(is_patient).max_by_key(|member| member.membership.owned.len())?;
    let name = most.consumer.name.to_string();
    let time = SLOW;
    run.act(Command::SlowCallback { consumer: name.clone(), callback: Callback::Revoked, time }).then_some(name)
}

/// Everybody but the slow ones has its target, but for what the slow ones still have. A callback that was made slow
/// before may make another member slow besides.
fn nobody_waits(snapshot: &Snapshot, group: &str, slow: &str) -> Result<(), String> {
    let found = snapshot.groups.iter().find(|found| *found.group == *group);
    let Some(found) = found.filter(|found| found.group_type == GroupType::Consumer) else { return Ok(()) };
    if found.state == GroupState::Assigning {
        return Err(format!("{group} is {:?} still", found.state));
    }
    let members = rest::members(snapshot, group);
    let is_slow = |member: &&Member<'_>| *member.consumer.name == *slow || member.membership.callback.is_some();
    let held: Vec<_> = members.iter().filter(is_slow).flat_map(|member| &member.membership.owned).collect();
    for Member { consumer, membership } in members.iter().filter(|member| !is_slow(member)) {
        let target = found.members.iter().find(|told| told.member == membership.member).map(|told| &told.target);
        let expected: Vec<_> =
            target.into_iter().flatten().filter(|partition| !held.contains(partition)).cloned().collect();
        if membership.owned != expected {
            return Err(format!(
                "{} owns {:?} and waits for {slow}, not for {expected:?}",
                consumer.name, membership.owned
            ));
        }
    }
    Ok(())
}
