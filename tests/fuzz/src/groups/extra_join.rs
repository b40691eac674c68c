//! Adds one member to a stable group, and checks which partitions are paused and who waits for a slow member.
//!
//! An eager rebalance pauses all partitions. The cooperative and consumer protocols pause only those that move. Under
//! the consumer protocol, a slow member delays only the partitions that it owns.

use engine::event::TopicPartition;
use engine::group::{Callback, GroupState, GroupType};
use engine::rng::Stream;
use engine::scenario::ConsumerSpec;
use engine::snapshot::Snapshot;
use engine::{Command, Duration};

use super::Run;
use super::settled::{self, Member};
use super::setup::{self, Kind, RebalanceProtocol};

/// The consumer that joins.
const NEWCOMER: &str = "newcomer";
/// Long enough for a slow join, with any heartbeat interval.
const JOINED: Duration = Duration::from_secs(90);
/// How long the slow member's callback takes, and when the other members must be done.
const SLOW: Duration = Duration::from_secs(25);
const OTHERS_DONE: Duration = Duration::from_secs(20);

pub(super) fn check(random: &mut Stream, run: &mut Run) -> Result<(), String> {
    for (place, (group, kind)) in run.plans.clone().into_iter().enumerate() {
        let protocol = match kind {
            Kind::Classic("CooperativeSticky") => RebalanceProtocol::Cooperative,
            Kind::Classic(_) | Kind::Default => RebalanceProtocol::Eager,
            Kind::Consumer => RebalanceProtocol::Consumer,
            Kind::Rolling | Kind::Mixed => continue,
        };
        let name = format!("{NEWCOMER}-{place}");
        let mut spec = setup::member(random, &name, &(group.clone(), kind));
        spec.configs.remove("group.instance.id");
        // Auto-creating a topic would be a second change.
        spec.configs.insert("allow.auto.create.topics".to_string(), "false".to_string());
        join(run, &group, protocol, spec)?;
    }
    Ok(())
}

fn join(run: &mut Run, group: &str, protocol: RebalanceProtocol, spec: ConsumerSpec) -> Result<(), String> {
    let before = run.simulation.snapshot(0);
    if settled::members(&before, group).is_empty() {
        return Ok(());
    }
    let owned: usize = settled::members(&before, group).iter().map(|member| member.membership.owned.len()).sum();
    run.downtime.restart(run.simulation.now());
    let removed = run.watch.removed();
    let slow = if protocol == RebalanceProtocol::Consumer { slow_member(run, &before, group) } else { None };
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
    settled::check(run)?;
    // An earlier slow callback may have caused its member's removal, which pauses more partitions.
    let after = run.simulation.snapshot(0);
    let found = after.groups.iter().find(|found| *found.group == *group);
    if run.watch.removed() > removed || settled::may_have_stale_partitions(run, found) {
        return Ok(());
    }
    // A static leader that rejoins keeps the old assignment, including partitions that have since been deleted. Those
    // do not count as paused.
    let exists = |owned: &TopicPartition| {
        before.topics.iter().any(|topic| topic.name == owned.topic && topic.partitions.len() > owned.partition as usize)
    };
    if !settled::members(&before, group).iter().all(|member| member.membership.owned.iter().all(exists)) {
        return Ok(());
    }
    let paused = run.downtime.of(group, run.simulation.now());
    let is_right = match protocol {
        RebalanceProtocol::Eager => paused.stopped as usize == owned,
        // The sticky assignor may assign a partition back to the member that revoked it in the previous round.
        RebalanceProtocol::Cooperative => {
            paused.stopped == paused.moved || (paused.stopped == paused.given && paused.moved > 0)
        }
        RebalanceProtocol::Consumer => paused.stopped == paused.moved,
    };
    if is_right { Ok(()) } else { Err(format!("{protocol:?}: of {owned} owned partitions in {group}: {paused:?}")) }
}

/// Slows down one member's revocation callback, unless that would get the member fenced.
fn slow_member(run: &mut Run, snapshot: &Snapshot, group: &str) -> Option<String> {
    let members = settled::members(snapshot, group);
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

/// Every member that is not slow has its target assignment, except for partitions that slow members still own. An
/// earlier action may have slowed down another member too.
fn nobody_waits(snapshot: &Snapshot, group: &str, slow: &str) -> Result<(), String> {
    let found = snapshot.groups.iter().find(|found| *found.group == *group);
    let Some(found) = found.filter(|found| found.group_type == GroupType::Consumer) else { return Ok(()) };
    if found.state == GroupState::Assigning {
        return Err(format!("{group} is {:?} still", found.state));
    }
    let members = settled::members(snapshot, group);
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
