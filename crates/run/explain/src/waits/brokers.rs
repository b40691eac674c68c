//! Explains partitions that cannot be read or written, and the replicas that a leader waits for.

mod leaders;
mod reassignments;

use analysis::health;
use analysis::replication::broker_list;
use engine::event::TopicPartition;
use engine::snapshot::{Owner, PartitionSnapshot, TimerKind};
use engine::{Event, EventKind, NodeId};
use messages::{tr, trn};
use ordering::Order;

use crate::explanation::{Color, Explanation, RunEntity, joined};
use crate::kind::Kind;
use crate::logs::records_between;
use crate::run::{NAMED_MAX, RunFacts};

/// The partitions that have the same trouble.
struct Troubled<'a> {
    kind: Kind,
    /// The brokers that the headline names. They are the same for all the partitions.
    brokers: Vec<u32>,
    partitions: Vec<TopicPartition>,
    states: Vec<&'a PartitionSnapshot>,
}

impl<'a> Troubled<'a> {
    fn one(kind: Kind, brokers: Vec<u32>, partition: TopicPartition, state: &'a PartitionSnapshot) -> Troubled<'a> {
        Troubled { kind, brokers, partitions: vec![partition], states: vec![state] }
    }

    /// The brokers that `select` returns for any of the partitions, in order.
    fn distinct(&self, select: &dyn Fn(&PartitionSnapshot) -> Vec<u32>) -> Vec<u32> {
        let mut brokers = Vec::from_iter(self.states.iter().flat_map(|state| select(state)));
        brokers.order();
        brokers.dedup();
        brokers
    }

    fn topic(&self) -> Option<RunEntity> {
        Some(RunEntity::Topic(self.partitions[0].topic.clone()))
    }
}

pub(super) fn add(run: &RunFacts<'_>, found: &mut Vec<Explanation>) {
    let mut all: Vec<Troubled<'_>> = Vec::new();
    for (partition, state) in run.partitions() {
        let Some((kind, brokers)) = trouble(run, &partition, state) else { continue };
        if !run.scope.draws(&RunEntity::Partition(partition.clone())) {
            continue;
        }
        match all.iter_mut().find(|own| own.kind == kind && own.brokers == brokers) {
            Some(own) => {
                own.partitions.push(partition);
                own.states.push(state);
            }
            None => all.push(Troubled::one(kind, brokers, partition, state)),
        }
    }
    // One failed broker often causes several of these, and a partition that cannot be used at all matters most.
    all.order_by_key(|troubled| !matches!(troubled.kind, Kind::Offline | Kind::LeaderDown | Kind::LeaderCutOff));
    found.extend(all.iter().map(|troubled| explain(run, troubled)));
    found.extend(leaders::no_controller(run));
}

/// Explains that a partition's new leader has not taken over yet.
pub(crate) fn changing(run: &RunFacts<'_>, partition: &TopicPartition, state: &PartitionSnapshot) -> Explanation {
    explain(run, &Troubled::one(Kind::LeaderChanging, Vec::from_iter(state.leader), partition.clone(), state))
}

/// Explains that records wait for followers, however short the wait has been. `None` if only markers wait.
pub(crate) fn awaiting(
    run: &RunFacts<'_>,
    partition: &TopicPartition,
    state: &PartitionSnapshot,
    followers: &[u32],
) -> Option<Explanation> {
    let troubled = Troubled::one(Kind::AwaitingFollower, followers.to_vec(), partition.clone(), state);
    (unreplicated(run, partition) > 0).then(|| explain(run, &troubled))
}

fn explain(run: &RunFacts<'_>, troubled: &Troubled<'_>) -> Explanation {
    let mut explanation = match troubled.kind {
        Kind::Offline => leaders::offline(run, troubled),
        Kind::LeaderDown | Kind::LeaderCutOff => leaders::failing(run, troubled),
        Kind::LeaderChanging => leaders::changing(run, troubled),
        Kind::BelowMinIsr => below_min_isr(run, troubled),
        Kind::AwaitingFollower => awaiting_follower(run, troubled),
        Kind::Reassigning => reassignments::reassigning(run, troubled),
        _ => under_replicated(run, troubled),
    };
    explanation.about_partitions(&troubled.partitions);
    if explanation.count == 0 {
        explanation.counting(troubled.partitions.len() as u64);
    }
    if !matches!(troubled.kind, Kind::Reassigning | Kind::UnderReplicated) {
        add_waiting_producers(run, &troubled.partitions, &mut explanation);
    }
    explanation
}

/// Returns a partition's worst trouble, with the brokers that its headline names.
fn trouble(run: &RunFacts<'_>, partition: &TopicPartition, state: &PartitionSnapshot) -> Option<(Kind, Vec<u32>)> {
    let Some(leader) = state.leader else { return Some((Kind::Offline, Vec::new())) };
    let has_no_session = run.snapshot.timer(TimerKind::BrokerSession, &Owner::Broker(leader)).is_some();
    let is_isolated = run.is_cut(&NodeId::Broker { id: leader }, &NodeId::Controller);
    let own_end = || state.logs.iter().find(|log| log.broker == leader).map(|log| log.log_end_offset);
    let kind = if !run.is_up(leader) || (has_no_session && !is_isolated) {
        if has_successor(run, state) { Kind::LeaderDown } else { Kind::Offline }
    } else if has_no_session {
        return Some((Kind::LeaderCutOff, vec![leader]));
    } else if health::is_changing_leader(state) && state.logs.iter().any(|log| Some(log.log_end_offset) > own_end()) {
        // Taking over is worth a headline only if it is about to discard records.
        return Some((Kind::LeaderChanging, vec![leader]));
    } else if health::is_under_min_isr(state) {
        Kind::BelowMinIsr
    } else if let Some(followers) = laggards(run, partition, state) {
        return Some((Kind::AwaitingFollower, followers));
    } else if !state.adding.is_empty() || !state.removing.is_empty() {
        Kind::Reassigning
    } else if state.isr.len() < state.replicas.len() {
        Kind::UnderReplicated
    } else {
        return None;
    };
    Some((kind, Vec::new()))
}

/// Whether another replica can be elected cleanly.
fn has_successor(run: &RunFacts<'_>, state: &PartitionSnapshot) -> bool {
    state.isr.iter().chain(&state.elr).any(|id| Some(*id) != state.leader && leaders::can_lead(run, *id))
}

/// The number of records above the high watermark.
fn unreplicated(run: &RunFacts<'_>, partition: &TopicPartition) -> u64 {
    run.log(partition).map_or(0, |log| records_between(log, log.high_watermark, log.log_end_offset))
}

/// The in-sync followers that have confirmed none of the records above the high watermark, if those have waited long.
fn laggards(run: &RunFacts<'_>, partition: &TopicPartition, state: &PartitionSnapshot) -> Option<Vec<u32>> {
    if state.high_watermark >= state.log_end_offset
        || !run.is_long_ago(run.appended(partition, state.high_watermark)?.time)
    {
        return None;
    }
    let confirmed = |id: u32| health::confirmed_end(run.timeline.evidence(), partition, id).unwrap_or(0);
    let is_behind = |id: &u32| Some(*id) != state.leader && confirmed(*id) <= state.high_watermark;
    let mut followers = Vec::from_iter(state.isr.iter().copied().filter(is_behind));
    followers.order();
    (!followers.is_empty() && unreplicated(run, partition) > 0).then_some(followers)
}

fn add_waiting_producers(run: &RunFacts<'_>, partitions: &[TopicPartition], explanation: &mut Explanation) {
    for (producer, partition, _) in run.audit.unacknowledged(run.timeline.evidence()) {
        if partitions.contains(&partition) {
            explanation.holding_up(RunEntity::Producer(producer));
        }
    }
}

/// An earlier outage from which a broker had not recovered when a fault struck it.
fn unhealed_before<'a>(run: &RunFacts<'a>, id: u32, fault: &Event) -> Option<&'a Event> {
    let then = run.before(fault);
    if let Some(cut) = then.cut(&NodeId::Broker { id }, &NodeId::Controller) {
        return Some(cut);
    }
    let earlier = then.broker_outage(id).filter(|event| !matches!(event.kind, EventKind::LinkChanged { .. }))?;
    let back =
        latest!(then, EventKind::BrokerStarted { broker } | EventKind::BrokerResumed { broker } if *broker == id);

    // A broker that has restarted cannot register until its old session has expired.
    let session = run.snapshot.timer(TimerKind::BrokerSession, &Owner::Broker(id));
    let has_old_session = session.is_some_and(|session| session.since <= earlier.moment.time);
    (has_old_session || back.is_none_or(|back| back.index < earlier.index)).then_some(earlier)
}

/// Adds brokers as blockers, each with its fault. Returns sentences that cover them all, or nothing if that is not possible.
fn add_faults(run: &RunFacts<'_>, faults: Vec<(u32, Option<&Event>)>, explanation: &mut Explanation) -> String {
    let mut sentences: Vec<String> = Vec::new();
    let mut is_complete = true;
    for (broker, fault) in &faults {
        let cause = run.cause(*fault);
        is_complete &= cause.is_some();
        let sentence = cause.as_ref().map(crate::Cause::sentence).filter(|sentence| !sentences.contains(sentence));
        sentences.extend(sentence);
        explanation.blocked_by(RunEntity::Broker(*broker)).caused_by(cause);
        explanation.caused_by(run.cause(fault.and_then(|fault| unhealed_before(run, *broker, fault))));
    }
    if sentences.len() > NAMED_MAX && faults.iter().all(|(broker, _)| !run.is_up(*broker)) {
        let down = faults.len();
        return crate::as_sentence(&trn!(down, "{down} broker is down", "{down} brokers are down"));
    }
    if !is_complete || sentences.len() > NAMED_MAX {
        return String::new();
    }
    sentences.iter().fold(String::new(), |text, sentence| joined(&text, sentence))
}

/// The replicas outside the ISR, without those that a reassignment is adding.
fn missing(state: &PartitionSnapshot) -> Vec<u32> {
    state.replicas.iter().copied().filter(|id| !state.isr.contains(id) && !state.adding.contains(id)).collect()
}

/// Adds the followers that `select` returns with their faults, and returns the faults as sentences.
fn add_followers(
    run: &RunFacts<'_>,
    troubled: &Troubled<'_>,
    select: &dyn Fn(&PartitionSnapshot) -> Vec<u32>,
    explanation: &mut Explanation,
) -> String {
    let mut faults = Vec::new();
    for broker in troubled.distinct(select) {
        if let Some(fault) = run.leader_fault(broker) {
            faults.push((broker, Some(fault)));
            // It may have stopped fetching before that.
            explanation.caused_by(run.cause(run.before(fault).fetch_fault(broker, &|_| false)));
            continue;
        }
        // A follower that runs can be behind each of its leaders for another reason.
        let leader = |state: &PartitionSnapshot| match select(state).contains(&broker) {
            true => vec![state.leader.unwrap_or(broker)],
            false => Vec::new(),
        };
        for leader in troubled.distinct(&leader) {
            faults.push((broker, run.follower_fault(broker, Some(leader))));
        }
    }
    add_faults(run, faults, explanation)
}

fn add_isr_change(run: &RunFacts<'_>, troubled: &Troubled<'_>, explanation: &mut Explanation) {
    let first = &troubled.partitions[0];
    let shrunk = latest!(
        run,
        EventKind::IsrChanged { partition, before, isr, .. }
            if partition == first && isr.len() < before.len()
    );
    explanation.caused_by(run.cause(shrunk));

    // The fault for which a replica was dropped can be over, while another keeps it out.
    if let Some(event @ Event { kind: EventKind::IsrChanged { before, isr, .. }, .. }) = shrunk {
        let dropped = before.iter().find(|broker| !isr.contains(broker));
        explanation.caused_by(run.cause(dropped.and_then(|broker| run.before(event).leader_fault(*broker))));
    }
}

fn below_min_isr(run: &RunFacts<'_>, troubled: &Troubled<'_>) -> Explanation {
    let partitions = run.partition_names(&troubled.partitions);
    let count = troubled.partitions.len();
    // Translators: {partitions} is the name of a partition, two names, or a label such as "3 partitions".
    let headline = trn!(count, "{partitions} refuses acks=all writes", "{partitions} refuse acks=all writes");
    let mut explanation = Explanation::new(Kind::BelowMinIsr, Color::Red, headline);
    let faults = add_followers(run, troubled, &missing, &mut explanation);
    add_isr_change(run, troubled, &mut explanation);

    // The numbers are given only if all the partitions have them.
    let minimum = troubled.states[0].min_isr;
    let in_sync = troubled.states[0].isr.len();
    let shortage = if troubled.states.iter().all(|state| state.min_isr == minimum && state.isr.len() == in_sync) {
        trn!(
            replicas = in_sync,
            "Only {replicas} replica is in sync, and min.insync.replicas is {minimum}.",
            "Only {replicas} replicas are in sync, and min.insync.replicas is {minimum}."
        )
    } else {
        tr!("Too few replicas are in sync.").to_owned()
    };

    let refused = run.recent().find_map(|event| match &event.kind {
        EventKind::BatchRetried { batch, error, .. }
            if error.error.starts_with(analysis::replication::TOO_FEW)
                && troubled.partitions.contains(&batch.partition) =>
        {
            Some((event, error))
        }
        _ => None,
    });
    explanation.error = refused.map(|(_, error)| error.error.clone());
    let refusal = run.cause(refused.map(|(event, _)| event));
    let sequel = refusal.as_ref().map_or(faults, crate::Cause::sentence);
    // Writes with acks=1 are still accepted, but stay above the high watermark.
    let records = unreplicated(run, &troubled.partitions[0]);
    if count == 1 && records > 0 && refusal.is_none() {
        let hidden = trn!(
            records,
            "Consumers cannot see {records} record above the high watermark.",
            "Consumers cannot see {records} records above the high watermark."
        );
        explanation.because(&joined(&joined(&shortage, &sequel), &hidden)).because(&joined(&shortage, &hidden));
    }
    explanation
        .or(tr!("Writes are refused"))
        .because_both(&shortage, &sequel)
        .because(tr!("Too few replicas are in sync."));

    let raised = latest!(
        run,
        EventKind::ConfigChanged { topic, name, .. }
            if **name == *"min.insync.replicas" && topic.as_ref().is_none_or(|topic| *topic == troubled.partitions[0].topic)
    );
    explanation.caused_by(run.cause(raised.filter(|event| event.moment.time.0 > 0))).caused_by(refusal);
    explanation.decided_by("min.insync.replicas", troubled.topic());
    explanation
}

fn awaiting_follower(run: &RunFacts<'_>, troubled: &Troubled<'_>) -> Explanation {
    let followers = &troubled.brokers;
    let broker = followers[0];
    let records: u64 = troubled.partitions.iter().map(|partition| unreplicated(run, partition)).sum();

    // A follower that has the records must still confirm them with another fetch.
    let lacks_all = |state: &&PartitionSnapshot| {
        state.logs.iter().any(|log| log.broker == broker && log.log_end_offset <= state.high_watermark)
    };
    let headline = if followers.len() == 1 && troubled.states.iter().all(lacks_all) {
        trn!(
            records,
            "{records} record is waiting to be replicated to broker {broker}",
            "{records} records are waiting to be replicated to broker {broker}"
        )
    } else {
        let brokers = broker_list(followers);
        trn!(records, "{records} record is waiting for {brokers}", "{records} records are waiting for {brokers}")
    };
    let mut explanation = Explanation::new(Kind::AwaitingFollower, Color::Amber, headline);
    explanation.or(&trn!(records, "{records} record cannot be read yet", "{records} records cannot be read yet"));

    let faults = add_followers(run, troubled, &|_| followers.clone(), &mut explanation);
    let rule = match followers.len() {
        1 => tr!("While that follower is in the ISR, it holds back the high watermark."),
        _ => tr!("Consumers and acks=all producers wait for every in-sync replica."),
    };
    explanation.because_both(&faults, rule).counting(records);
    let timer =
        run.snapshot.timers.iter().find(|timer| matches!(timer.owner, Owner::Broker(id) if followers.contains(&id)));
    run.ends_with(&mut explanation, timer);
    explanation
}

fn under_replicated(run: &RunFacts<'_>, troubled: &Troubled<'_>) -> Explanation {
    let partitions = run.partition_names(&troubled.partitions);
    let count = troubled.partitions.len();
    // Translators: {partitions} is the name of a partition, two names, or a label such as "3 partitions".
    let headline = trn!(count, "{partitions} is under-replicated", "{partitions} are under-replicated");
    let mut explanation = Explanation::new(Kind::UnderReplicated, Color::Amber, headline);
    let mut reason = add_followers(run, troubled, &missing, &mut explanation);
    let brokers = troubled.distinct(&missing);

    // Only a broker with a session was dropped for its lag. The controller removes the others.
    let has_session = |id: &u32| run.is_up(*id) && run.broker(*id).is_some_and(|broker| !broker.is_fenced);
    let began = explanation.causes.first().map(|cause| cause.moment);
    let fenced = latest!(run, EventKind::BrokerFenced { broker } if brokers.contains(broker));
    let was_fenced = fenced.is_some_and(|fenced| Some(fenced.moment) > began);
    // A follower that has never fetched a new partition is dropped whatever the limit is.
    let has_records = troubled.states.iter().any(|state| state.log_end_offset > 0);
    if !reason.is_empty() && !was_fenced && has_records && brokers.iter().all(has_session) {
        explanation.decided_by("replica.lag.time.max.ms", None);
    }
    if let [broker] = brokers[..]
        && reason.is_empty()
    {
        reason = tr!("Broker {broker} has not caught up.");
    }
    explanation.or(tr!("A replica is out of sync"));
    explanation.because_both(&reason, tr!("The replicas that are in sync still satisfy min.insync.replicas."));
    add_isr_change(run, troubled, &mut explanation);

    // If the same fault has just moved a leadership, that is the news.
    if run.recent().any(|event| matches!(event.kind, EventKind::LeaderElected { .. })) {
        explanation.causes.iter_mut().for_each(|cause| cause.is_news = false);
    }
    explanation
}
