//! Explains a rebalance that is under way or stuck, and partitions that a stable group has not assigned.

use engine::event::{Name, TopicPartition};
use engine::group::{GroupEvent, GroupState, GroupType};
use engine::snapshot::{ConsumerSnapshot, ConsumerState, GroupMemberSnapshot, GroupSnapshot, Owner, TimerKind};
use engine::{Command, EventKind};
use messages::{tr, trn};
use ordering::Order;

use super::holdup::Holdup;
use crate::explanation::{Color, Explanation, RunEntity};
use crate::kind::{Kind, Source};
use crate::rebalance;
use crate::run::RunFacts;
use analysis::Find;

/// The epoch of a static member that has left for the time being.
const STATIC_LEAVE_EPOCH: i32 = -2;

pub(super) fn add(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    for group in run.snapshot.groups.iter().filter(|group| run.scope.draws(&RunEntity::group(&group.group))) {
        found.extend(match group.state {
            GroupState::Empty | GroupState::Dead => None,
            GroupState::Stable if group.group_type == GroupType::Share => unassigned_share(run, group),
            GroupState::Stable if rebalance::is_between_rounds(run, group) => Some(rebalancing(run, group)),
            GroupState::Stable => unassigned(run, group),
            _ if awaits_only_static_members(group) => None,
            _ => Some(rebalancing(run, group)),
        });
    }
}

/// Whether a KIP-848 group is not stable only because static members are away. No partition moves then.
fn awaits_only_static_members(group: &GroupSnapshot) -> bool {
    let is_away = |member: &GroupMemberSnapshot| member.epoch == STATIC_LEAVE_EPOCH;
    let is_settled = |member: &GroupMemberSnapshot| {
        let has_target = member.revoking.is_empty() && member.assigned.len() == member.target.len();
        has_target && (is_away(member) || member.epoch == group.epoch)
    };
    group.state == GroupState::Reconciling && group.members.iter().any(is_away) && group.members.iter().all(is_settled)
}

/// Whether a rebalance cannot finish until this member acts.
fn is_awaited(group: &GroupSnapshot, member: &GroupMemberSnapshot) -> bool {
    match group.state {
        GroupState::PreparingRebalance => !member.is_joining,
        GroupState::CompletingRebalance => group.leader.as_ref() == Some(&member.member),
        GroupState::Stable => false,
        _ => !member.revoking.is_empty() || member.assigned.iter().any(|own| !member.target.contains(own)),
    }
}

/// Finds a member of a KIP-848 group that is due to get partitions, but sends no heartbeat that could fetch them.
fn silent_recipient<'a, 'b>(
    run: &RunFacts<'a>,
    group: &'b GroupSnapshot,
) -> Option<(&'b GroupMemberSnapshot, Holdup<'a>)> {
    let timed = |member: &&GroupMemberSnapshot| {
        member.target.len() > member.assigned.len()
            && member.consumer.as_ref().is_some_and(|name| run.snapshot.timers_of_consumer(name).next().is_some())
    };
    let mut holdups =
        group.members.iter().filter(timed).filter_map(|it| Some((it, Holdup::of_member(run, group, it)?)));
    holdups.find(|(_, holdup)| holdup.is_silent)
}

fn rebalancing(run: &RunFacts<'_>, state: &GroupSnapshot) -> Explanation {
    let group = &state.group;
    let awaited = state.members.iter().filter(|member| is_awaited(state, member));
    let holdup = awaited.clone().find_map(|member| Some((member, Holdup::of_member(run, state, member)?)));
    let holdup = holdup.or_else(|| silent_recipient(run, state));
    let latest = rebalance::latest(run, group);
    let is_first = latest.as_ref().is_some_and(|latest| latest.is_first);

    let headline = if is_first { tr!("{group} is starting") } else { tr!("{group} is rebalancing") };
    let mut explanation = Explanation::new(Kind::Rebalancing, Color::Amber, headline);
    explanation.or(tr!("A rebalance is under way")).about(RunEntity::group(group));
    let trigger = latest.as_ref().map(|latest| latest.add_trigger(run, &mut explanation)).unwrap_or_default();
    if let Some((member, holdup)) = holdup {
        stuck(run, state, member, &holdup, &mut explanation);
        return explanation;
    }

    explanation.lesson = rebalance::lesson(state);
    let names: Vec<&Name> = awaited.filter_map(|member| member.consumer.as_ref()).collect();
    let consumers = run.labels(&names);
    let delay = run.snapshot.timer(TimerKind::InitialDelay, &Owner::Group(group.clone()));
    let progress = match state.state {
        _ if delay.is_some() => tr!("The coordinator waits for more members before the first assignment.").to_owned(),
        GroupState::PreparingRebalance if !names.is_empty() => {
            tr!("The rebalance is waiting for {consumers} to rejoin.")
        }
        GroupState::PreparingRebalance | GroupState::CompletingRebalance => {
            tr!("The members are waiting for the new assignment.").to_owned()
        }
        GroupState::Stable => tr!("A second round will assign the revoked partitions.").to_owned(),
        _ if !names.is_empty() => tr!("{consumers} must revoke partitions first."),
        _ => tr!("The members get their assignments at their next heartbeats.").to_owned(),
    };
    if is_first && explanation.causes.len() <= 1 {
        // Nobody asked for the start of a scenario's own group, and nothing is wrong with it.
        explanation.color = Color::Neutral;
        explanation.source = Source::Routine;
    }
    let change = latest.and_then(|latest| latest.add_later_changes(run, &mut explanation)).unwrap_or(trigger);
    explanation.because_both(if explanation.source == Source::Routine { "" } else { &change }, &progress);
    run.ends_with(&mut explanation, delay);
    explanation
}

/// Turns the explanation of a rebalance into that of one which a member holds up.
fn stuck(
    run: &RunFacts<'_>,
    group: &GroupSnapshot,
    member: &GroupMemberSnapshot,
    holdup: &Holdup<'_>,
    explanation: &mut Explanation,
) {
    let name = &holdup.consumer.name;
    let consumer = run.title(name);
    let headline = match holdup.consumer.state {
        _ if holdup.is_old_session => tr!("The rebalance is waiting for the old session of {consumer}"),
        ConsumerState::NotPolling => tr!("The rebalance is stuck because {consumer} stopped polling"),
        ConsumerState::Crashed => tr!("The rebalance is stuck because {consumer} crashed"),
        ConsumerState::Frozen => tr!("The rebalance is stuck because {consumer} is frozen"),
        _ => tr!("The rebalance is waiting for {consumer}"),
    };
    explanation.kind = Kind::RebalanceStuck;
    explanation.lesson = explanation.kind.lesson();
    explanation.headline = vec![headline, tr!("{consumer} blocks the rebalance", consumer = run.label(name))];
    explanation.or(tr!("The rebalance is stuck")).blocked_by(RunEntity::consumer(name));

    // A classic group has no assignment yet, so everybody waits. With KIP-848, only the next owners do.
    let is_classic = group.group_type == GroupType::Classic;
    let held: Vec<TopicPartition> = member.described().into_iter().filter(|own| !member.target.contains(own)).collect();
    let members = run.consumers_of(&group.group);
    let waits = |consumer: &&ConsumerSnapshot| match is_classic {
        true => consumer.state == ConsumerState::Rebalancing,
        false => group.members.iter().any(|other| {
            other.target.iter().any(|own| held.contains(own))
                && run.consumer_with_id(&other.member) == Some(&consumer.name)
        }),
    };
    let waiters: Vec<&Name> = members.into_iter().filter(waits).map(|consumer| &consumer.name).collect();
    let consumers = run.labels(&waiters);
    let count = waiters.len();
    let waiting = match count {
        0 => String::new(),
        _ if is_classic => {
            trn!(count, "{consumers} is waiting for an assignment.", "{consumers} are waiting for an assignment.")
        }
        _ => trn!(
            count,
            "{consumers} is waiting for {partitions}.",
            "{consumers} are waiting for {partitions}.",
            partitions = run.partition_names(&held)
        ),
    };
    explanation.because_both(&waiting, &holdup.obstacle(run));
    if waiting.is_empty() {
        // A narrow picture needs a shorter wording than that sentence.
        explanation.because(&run.cause(holdup.fault).map(|cause| cause.sentence()).unwrap_or_default());
    }
    waiters.iter().for_each(|name| _ = explanation.holding_up(RunEntity::consumer(name)));
    if !is_classic {
        let asked =
            latest!(run, EventKind::Group(GroupEvent::MemberReconciled { member: id, .. }) if *id == member.member);
        let mut request = if member.revoking.is_empty() { None } else { run.cause(asked) };
        if let Some(request) = &mut request {
            let partitions = run.partition_names(&held);
            request.title = tr!("{consumer} was asked to revoke {partitions}", consumer = run.label(name));
        }
        explanation.about_partitions(&held).caused_by(request);
    }
    explanation.caused_by(run.cause(holdup.fault));

    let barrier = run.snapshot.timer(TimerKind::RebalanceTimeout, &Owner::Group(group.group.clone()));
    // A member that is only busy will rejoin long before the rebalance times out.
    let barrier = barrier.filter(|_| holdup.timer.is_some() || holdup.reads_nothing());
    explanation.configs.clear();
    let has_batch = holdup.consumer.unprocessed_count() > 1 && !holdup.consumer.is_librdkafka;
    if has_batch && holdup.timer.is_none() && !holdup.reads_nothing() {
        explanation.decided_by("max.poll.records", Some(RunEntity::consumer(name)));
    }
    holdup.predict(run, explanation, holdup.timer.into_iter().chain(barrier).min_by_key(|timer| timer.until));
}

/// Explains partitions that the members subscribe to, but that the group's assignment lacks.
fn unassigned(run: &RunFacts<'_>, state: &GroupSnapshot) -> Option<Explanation> {
    let group = &state.group;
    let mut members = run.consumers_of(group);
    members.retain(|member| member.is_subscribed && !member.is_share() && member.state == ConsumerState::Running);
    let mut assigned: Vec<&TopicPartition> =
        state.members.iter().flat_map(|own| own.assigned.iter().chain(&own.target)).collect();
    assigned.order();
    let mut partitions = Vec::new();
    for topic in run.snapshot.user_topics().filter(|topic| members.iter().any(|member| member.reads(&topic.name))) {
        let all =
            (0..topic.partitions.len() as u32).map(|partition| TopicPartition { topic: topic.name.clone(), partition });
        partitions.extend(all.filter(|partition| assigned.binary_search(&partition).is_err()));
    }
    let topic = &partitions.first()?.topic;
    let is_whole_topic = assigned.iter().all(|partition| partition.topic != *topic);
    let is_one_topic = partitions.iter().all(|partition| partition.topic == *topic);

    let names = if is_whole_topic && is_one_topic { topic.to_string() } else { run.partition_names(&partitions) };
    // Translators: {partitions} is the name of a topic or a partition, two names, or a label such as "3 partitions".
    let headline = tr!("Nobody in {group} reads {partitions}", partitions = names);
    let mut explanation = Explanation::new(Kind::Unassigned, Color::Amber, headline);
    explanation.or(tr!("Some partitions have no owner")).counting(partitions.len() as u64);
    explanation.about(RunEntity::group(group)).about_partitions(&partitions);

    let refresh = members.iter().find_map(|member| {
        run.snapshot.timers_of_consumer(&member.name).find(|timer| timer.kind == TimerKind::Metadata)
    });
    let last_start = rebalance::latest(run, group).map_or(0, |latest| latest.start.index);
    let is_static_restart = |command: &Command| {
        matches!(
            command,
            Command::Consumer(spec)
                if spec.configs.contains_key("group.instance.id")
                    && members.iter().any(|own| *own.name == *spec.name && own.reads(topic))
        )
    };
    let restart = run.latest_command(&is_static_restart).filter(|restart| restart.index > last_start);
    let grown = latest!(
        run,
        EventKind::PartitionsCreated { topic: own, .. } | EventKind::TopicCreated { topic: own, .. }
            if own == topic
    );
    if refresh.is_some() {
        explanation
            .because_of(run.cause(grown), tr!("The group's leader notices that only at its next metadata refresh."));
        run.ends_with(&mut explanation, refresh);
    } else if restart.is_some() && is_whole_topic && state.group_type == GroupType::Classic {
        explanation
            .because(tr!("A static member's restart starts no rebalance, so its new subscription is never assigned."));
        explanation.because(tr!("A static restart starts no rebalance.")).caused_by(run.cause(restart));
        let owner = restart.and_then(|restart| run.account(restart)?.news?.1);
        explanation.decided_by("group.instance.id", owner);
    } else {
        let grown = run.cause(grown.filter(|grown| grown.index > last_start));
        let leader = state.members.iter().find(|own| Some(&own.member) == state.leader.as_ref());
        let is_foreign = grown.is_none() && is_whole_topic && leader.is_some_and(|own| !own.topics.contains(topic));
        let is_wanted = state.members.iter().any(|own| own.topics.contains(topic));
        if is_foreign && is_wanted {
            let rule = tr!("The group's leader has assigned only its own topics.");
            explanation.because_both(tr!("The members subscribe to different topics."), rule);
        } else {
            explanation.because_of(grown, tr!("The current assignment does not cover every partition."));
        }
    }
    Some(explanation)
}

/// Explains a new share group, whose members get partitions only once the state of those has been initialized.
fn unassigned_share(run: &RunFacts<'_>, state: &GroupSnapshot) -> Option<Explanation> {
    let group = &state.group;
    let mut members = run.consumers_of(group);
    members.retain(|own| {
        own.state.sends_heartbeats() && own.topics.iter().any(|(topic, _)| run.snapshot.topic(topic).is_some())
    });
    let count = members.len();
    if count == 0 || state.members.iter().any(|member| !member.assigned.is_empty()) {
        return None;
    }
    let consumers = run.labels(&members.iter().map(|member| &member.name).collect::<Vec<_>>());
    let mut explanation = Explanation::new(Kind::Rebalancing, Color::Neutral, tr!("{group} is starting"));
    explanation.lesson = None;
    explanation.about(RunEntity::group(group));
    explanation.because(&trn!(
        count,
        "{consumers} is waiting for an assignment.",
        "{consumers} are waiting for an assignment."
    ));
    Some(explanation)
}
