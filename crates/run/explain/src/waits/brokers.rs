//! Explains partitions that cannot be read or written, and the replicas that a leader waits for.

use engine::event::TopicPartition;
use engine::snapshot::{Owner, PartitionSnapshot, TimerKind};
use engine::{Event, EventKind, NodeId};
use messages::{tr, trn};

use crate::explanation::{Color, Explanation, RunEntity};
use crate::kind::Kind;
use crate::run::RunFacts;

/// The partitions that have the same trouble.
struct Troubled<'a> {
    kind: Kind,
    partitions: Vec<TopicPartition>,
    /// The state of the first, which stands for all of them.
    state: &'a PartitionSnapshot,
}

pub(super) fn add(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    let mut all: Vec<Troubled<'_>> = Vec::new();
    for (partition, state) in run.partitions() {
        let Some(kind) = trouble(run, &partition, state) else { continue };
        if !run.scope.draws(&RunEntity::Partition(partition.clone())) {
            continue;
        }
        match all.iter_mut().find(|own| own.kind == kind) {
            Some(own) => own.partitions.push(partition),
            None => all.push(Troubled { kind, partitions: vec![partition], state }),
        }
    }
    // One failed broker often causes several of these, and a partition that cannot be used at all matters most.
    all.sort_by_cached_key(|troubled| !matches!(troubled.kind, Kind::Offline | Kind::LeaderDown | Kind::LeaderCutOff));
    for troubled in &all {
        let mut explanation = match troubled.kind {
            Kind::Offline => offline(run, troubled),
            Kind::LeaderDown | Kind::LeaderCutOff => failing_leader(run, troubled),
            Kind::BelowMinIsr => below_min_isr(run, troubled),
            Kind::AwaitingFollower => awaiting_follower(run, troubled),
            Kind::Reassigning => reassigning(run, troubled),
            _ => under_replicated(run, troubled),
        };
        explanation.about_partitions(&troubled.partitions);
        if explanation.count == 0 {
            explanation.counting(troubled.partitions.len() as u64);
        }
        if !matches!(troubled.kind, Kind::Reassigning | Kind::UnderReplicated) {
            add_waiting_producers(run, &troubled.partitions, &mut explanation);
        }
        found.push(explanation);
    }
    found.extend(no_controller(run));
}

fn trouble(run: &RunFacts<'_>, partition: &TopicPartition, state: &PartitionSnapshot) -> Option<Kind> {
    let Some(leader) = state.leader else { return Some(Kind::Offline) };
    let has_no_session = run.snapshot.timer(TimerKind::BrokerSession, &Owner::Broker(leader)).is_some();
    let is_isolated = run.is_cut(&NodeId::Broker { id: leader }, &NodeId::Controller);
    let is_held_up = || run.appended(partition, state.high_watermark).is_some_and(|at| run.is_long_ago(at.time));
    Some(if !run.is_up(leader) || (has_no_session && !is_isolated) {
        let has_successor = state.isr.iter().chain(&state.elr).any(|id| *id != leader && run.is_up(*id));
        if has_successor { Kind::LeaderDown } else { Kind::Offline }
    } else if has_no_session {
        Kind::LeaderCutOff
    } else if state.isr.len() < state.replicas.len().min(state.min_isr as usize) {
        Kind::BelowMinIsr
    } else if state.high_watermark < state.log_end_offset && laggard(state).is_some() && is_held_up() {
        Kind::AwaitingFollower
    } else if !state.adding.is_empty() || !state.removing.is_empty() {
        Kind::Reassigning
    } else if state.isr.len() < state.replicas.len() {
        Kind::UnderReplicated
    } else {
        return None;
    })
}

/// The in-sync follower that has the fewest records, if it lacks any.
fn laggard(state: &PartitionSnapshot) -> Option<u32> {
    let behind = state.logs.iter().filter(|log| log.is_in_sync && log.log_end_offset < state.log_end_offset);
    behind.min_by_key(|log| log.log_end_offset).map(|log| log.broker)
}

fn topic_of(troubled: &Troubled<'_>) -> Option<RunEntity> {
    Some(RunEntity::Topic(troubled.partitions[0].topic.clone()))
}

fn add_waiting_producers(run: &RunFacts<'_>, partitions: &[TopicPartition], explanation: &mut Explanation) {
    for (producer, partition, _) in run.audit.unacknowledged(run.timeline.evidence()) {
        if partitions.contains(&partition) {
            explanation.holding_up(RunEntity::Producer(producer));
        }
    }
}

fn unavailable(run: &RunFacts<'_>, troubled: &Troubled<'_>, color: Color) -> Explanation {
    let count = troubled.partitions.len();
    let partitions = run.partition_names(&troubled.partitions);
    // Translators: {partitions} is the name of a partition, two names, or a label such as "3 partitions".
    let headline = trn!(count, "{partitions} cannot be read or written", "{partitions} cannot be read or written");
    let mut explanation = Explanation::new(troubled.kind, color, headline);
    explanation.or(&trn!(
        partitions = count,
        "{partitions} partition unavailable",
        "{partitions} partitions unavailable"
    ));
    explanation
}

fn failing_leader(run: &RunFacts<'_>, troubled: &Troubled<'_>) -> Explanation {
    let broker = troubled.state.leader.unwrap_or_default();
    let mut explanation = unavailable(run, troubled, Color::Amber);
    let mut consequence = tr!("The controller elects a new leader only when that broker's session expires.");
    if troubled.kind == Kind::LeaderCutOff {
        let partitions = run.partition_names(&troubled.partitions);
        explanation.headline = vec![tr!("Broker {broker} still leads {partitions}, but cannot reach the controller")];
        explanation.or(tr!("A leader is cut off"));
    } else if run.snapshot.controller.is_none() {
        consequence = tr!("No new leader can be elected without an active controller.");
    }
    explanation.because_of(run.cause(run.broker_fault(broker)), consequence).blocked_by(RunEntity::Broker(broker));
    run.ends_with(&mut explanation, run.snapshot.timer(TimerKind::BrokerSession, &Owner::Broker(broker)));
    explanation
}

fn offline(run: &RunFacts<'_>, troubled: &Troubled<'_>) -> Explanation {
    let state = troubled.state;
    let mut explanation = unavailable(run, troubled, Color::Red);
    let last = state.leader.iter().chain(&state.isr).chain(&state.elr).chain(&state.last_known_elr);
    let last = last.chain(&state.replicas).copied().find(|id| run.broker_fault(*id).is_some());
    let fault = run.cause(last.and_then(|id| run.broker_fault(id)));
    let survivor = state.replicas.iter().find(|id| Some(**id) != last && run.is_up(**id));

    match survivor {
        _ if state.replicas.len() == 1 => {
            explanation.because_of(fault, tr!("It has the only replica, so no other broker can take over."));
            explanation.decided_by("replication.factor", topic_of(troubled));
        }
        Some(broker) => {
            let rule = tr!(
                "Broker {broker} is running but out of sync, so only an unclean election could make it the leader."
            );
            explanation.because_of(fault, &rule).decided_by("unclean.leader.election.enable", topic_of(troubled));
            add_missing_replicas(run, troubled, &mut explanation);
        }
        None => {
            explanation.because_of(fault, tr!("Every replica is down, so no broker can take over."));
            add_missing_replicas(run, troubled, &mut explanation);
        }
    }
    let first = &troubled.partitions[0];
    if state.leader.is_none() {
        explanation.caused_by(run.cause(latest!(run, EventKind::LeaderLost { partition } if partition == first)));
    }
    if let Some(last) = last {
        explanation.blocked_by(RunEntity::Broker(last));
    }
    explanation
}

/// Adds the replicas outside the ISR and their faults.
fn add_missing_replicas(run: &RunFacts<'_>, troubled: &Troubled<'_>, explanation: &mut Explanation) {
    let state = troubled.state;
    for broker in state.replicas.iter().filter(|id| !state.isr.contains(id)) {
        let leader_fault = || run.fetch_fault(state.leader?);
        explanation
            .blocked_by(RunEntity::Broker(*broker))
            .caused_by(run.cause(run.broker_fault(*broker).or_else(leader_fault)));
    }
}

fn add_isr_change(run: &RunFacts<'_>, troubled: &Troubled<'_>, explanation: &mut Explanation) {
    let first = &troubled.partitions[0];
    let shrunk = latest!(
        run,
        EventKind::IsrChanged { partition, before, isr, .. }
            if partition == first && isr.len() < before.len()
    );
    explanation.caused_by(run.cause(shrunk));
}

fn below_min_isr(run: &RunFacts<'_>, troubled: &Troubled<'_>) -> Explanation {
    let partitions = run.partition_names(&troubled.partitions);
    let count = troubled.partitions.len();
    // Translators: {partitions} is the name of a partition, two names, or a label such as "3 partitions".
    let headline = trn!(count, "{partitions} refuses acks=all writes", "{partitions} refuse acks=all writes");
    let mut explanation = Explanation::new(Kind::BelowMinIsr, Color::Red, headline);
    let minimum = troubled.state.min_isr;
    let shortage = trn!(
        replicas = troubled.state.isr.len(),
        "Only {replicas} replica is in sync, and min.insync.replicas is {minimum}.",
        "Only {replicas} replicas are in sync, and min.insync.replicas is {minimum}."
    );
    add_missing_replicas(run, troubled, &mut explanation);
    let fault = explanation.causes.last().cloned();
    add_isr_change(run, troubled, &mut explanation);

    let raised = latest!(run, EventKind::ConfigChanged { name, .. } if **name == *"min.insync.replicas");
    let retried = run.recent().find(|event| {
        matches!(&event.kind, EventKind::BatchRetried { batch, .. } if troubled.partitions.contains(&batch.partition))
    });
    let refusal = run.cause(retried);
    if let Some(EventKind::BatchRetried { error, .. }) = retried.map(|event| &event.kind) {
        explanation.error = Some(error.error.clone());
    }
    let sequel = refusal.as_ref().or(fault.as_ref()).map(crate::Cause::sentence).unwrap_or_default();
    explanation
        .or(tr!("Writes are refused"))
        .because_both(&shortage, &sequel)
        .because(tr!("Too few replicas are in sync."));
    explanation.caused_by(run.cause(raised.filter(|event| event.moment.time.0 > 0))).caused_by(refusal);
    explanation.decided_by("min.insync.replicas", topic_of(troubled));
    explanation
}

fn awaiting_follower(run: &RunFacts<'_>, troubled: &Troubled<'_>) -> Explanation {
    let broker = laggard(troubled.state).unwrap_or_default();
    let states = troubled.partitions.iter().filter_map(|partition| run.state_of(partition));
    let records: u64 = states.map(|state| state.log_end_offset - state.high_watermark).sum();
    let headline = trn!(
        records,
        "{records} record is waiting to be replicated to broker {broker}",
        "{records} records are waiting to be replicated to broker {broker}"
    );
    let mut explanation = Explanation::new(Kind::AwaitingFollower, Color::Amber, headline);
    explanation.or(&trn!(records, "{records} record cannot be read yet", "{records} records cannot be read yet"));
    let fault = run.broker_fault(broker).or_else(|| run.fetch_fault(troubled.state.leader?));
    explanation
        .because_of(run.cause(fault), tr!("While that follower is in the ISR, it holds back the high watermark."));
    explanation.counting(records).blocked_by(RunEntity::Broker(broker));
    let timer = run.snapshot.timers.iter().find(|timer| timer.owner == Owner::Broker(broker));
    run.ends_with(&mut explanation, timer);
    explanation.decided_by("replica.lag.time.max.ms", None);
    explanation
}

fn reassigning(run: &RunFacts<'_>, troubled: &Troubled<'_>) -> Explanation {
    let partitions = run.partition_names(&troubled.partitions);
    let count = troubled.partitions.len();
    // Translators: {partitions} is the name of a partition, two names, or a label such as "3 partitions".
    let headline = trn!(count, "{partitions} is being reassigned", "{partitions} are being reassigned");
    let mut explanation = Explanation::new(Kind::Reassigning, Color::Neutral, headline);

    // A replica that cannot catch up matters more than one that is still copying.
    let awaited = Vec::from_iter(troubled.partitions.iter().flat_map(|partition| awaited_replicas(run, partition)));
    let replica = awaited.iter().find(|replica| replica.fault.is_some()).or(awaited.first());
    let moved = replica.map_or(&troubled.partitions[0], |replica| replica.partition);
    explanation
        .caused_by(run.cause(latest!(run, EventKind::ReassignmentStarted { partition, .. } if partition == moved)));
    let Some(&AwaitedReplica { broker, is_new, fault, .. }) = replica else { return explanation };

    let is_throttled =
        is_new && run.timeline.evidence().replica(broker, moved).is_some_and(|replica| replica.follower_throttled);
    let progress = if fault.is_some() || !is_new {
        let partition = run.partition_name(moved);
        tr!("The reassignment of {partition} cannot finish until broker {broker} is in sync.")
    } else if is_throttled {
        tr!("Broker {broker} must copy the whole log first, and its replication is throttled.")
    } else {
        tr!("Broker {broker} must copy the whole log first.")
    };
    if fault.is_some() {
        explanation.color = Color::Amber;
    }
    explanation.because_of(run.cause(fault), &progress).blocked_by(RunEntity::Broker(broker));
    if is_throttled {
        explanation.decided_by("follower.replication.throttled.rate", None);
    }
    explanation
}

/// A replica that must join the ISR before a reassignment can finish.
struct AwaitedReplica<'a> {
    partition: &'a TopicPartition,
    broker: u32,
    /// Whether the reassignment adds it.
    is_new: bool,
    /// What keeps it from joining the ISR.
    fault: Option<&'a Event>,
}

/// A reassignment waits for its new replicas. If it lowers the replication factor, it also waits for those that stay.
fn awaited_replicas<'a>(run: &RunFacts<'a>, partition: &'a TopicPartition) -> Vec<AwaitedReplica<'a>> {
    let Some(state) = run.state_of(partition) else { return Vec::new() };
    let is_shrinking = state.adding.len() < state.removing.len();
    let is_needed = |id: &u32| state.adding.contains(id) || (is_shrinking && !state.removing.contains(id));
    let missing = state.replicas.iter().copied().filter(|id| is_needed(id) && !state.isr.contains(id));
    let awaited = |broker| AwaitedReplica {
        partition,
        broker,
        is_new: state.adding.contains(&broker),
        fault: catch_up_fault(run, state, broker),
    };
    missing.map(awaited).collect()
}

/// The fault that keeps a follower out of the ISR. A slow link does not, and neither does a cut to another follower.
fn catch_up_fault<'a>(run: &RunFacts<'a>, state: &PartitionSnapshot, broker: u32) -> Option<&'a Event> {
    let fault = run.broker_fault(broker)?;
    let follower = NodeId::Broker { id: broker };
    let leader = NodeId::Broker { id: state.leader? };
    let is_cut_off = run.is_cut(&follower, &leader) || run.is_cut(&follower, &NodeId::Controller);
    let is_of_link = matches!(fault.kind, EventKind::LinkChanged { .. });
    (!is_of_link || is_cut_off || !run.is_up(broker)).then_some(fault)
}

fn under_replicated(run: &RunFacts<'_>, troubled: &Troubled<'_>) -> Explanation {
    let partitions = run.partition_names(&troubled.partitions);
    let count = troubled.partitions.len();
    // Translators: {partitions} is the name of a partition, two names, or a label such as "3 partitions".
    let headline = trn!(count, "{partitions} is under-replicated", "{partitions} are under-replicated");
    let mut explanation = Explanation::new(Kind::UnderReplicated, Color::Amber, headline);
    add_missing_replicas(run, troubled, &mut explanation);
    let state = troubled.state;
    let broker = state.replicas.iter().find(|id| !state.isr.contains(id)).copied().unwrap_or_default();
    let fault = explanation.causes.first().map(crate::Cause::sentence);
    let reason = fault.unwrap_or_else(|| tr!("Broker {broker} has not caught up."));
    explanation.or(tr!("A replica is out of sync"));
    explanation.because_both(&reason, tr!("Reads and writes go on with the replicas that are in sync."));
    add_isr_change(run, troubled, &mut explanation);
    // If the same fault has just moved a leadership, that is the news.
    if run.recent().any(|event| matches!(event.kind, EventKind::LeaderElected { .. })) {
        explanation.causes.iter_mut().for_each(|cause| cause.is_news = false);
    }
    if run.broker(broker).is_some_and(|broker| !broker.is_fenced) {
        explanation.decided_by("replica.lag.time.max.ms", None);
    }
    explanation
}

fn no_controller(run: &RunFacts<'_>) -> Option<Explanation> {
    if run.snapshot.controller.is_some() || run.now.0 == 0 {
        return None;
    }
    let mut explanation =
        Explanation::new(Kind::NoController, Color::Amber, tr!("The cluster has no active controller"));
    let fault = latest!(run, EventKind::BrokerStopped { .. } | EventKind::BrokerPaused { .. });
    explanation.or(tr!("No controller"));
    explanation.because_of(run.cause(fault), tr!("No new leader can be elected without an active controller."));
    Some(explanation)
}
