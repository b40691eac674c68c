//! The final check: once all faults are repaired, every partition recovers by itself.

use engine::command::{ElectionKind, PartitionName};
use engine::snapshot::{BrokerState, PartitionSnapshot, Snapshot, TopicSnapshot};
use engine::{Command, Duration};

use crate::model::Watched;

/// How much simulated time recovery may take: session timeouts, retry backoffs and catching up.
const RECOVERY_TIMEOUT: Duration = Duration::from_secs(120);

/// Repairs every fault, then waits until all replicas of all partitions are in sync.
pub(super) fn check(seed: u64, timeline: &mut Watched) {
    let deadline = timeline.now() + RECOVERY_TIMEOUT;
    loop {
        // A broker that was shutting down is started again when it has stopped.
        for command in repairs(&timeline.snapshot(0), timeline.observer().were_elrs_cleared()) {
            let repaired = timeline.act(command);
            assert!(repaired.is_ok(), "seed {seed}: a fault cannot be repaired: {repaired:?}");
        }
        let unhealthy = unhealthy(&timeline.snapshot(0));
        let Some(first) = unhealthy.first() else { return };
        assert!(timeline.now() < deadline, "seed {seed}: {first} does not recover");
        let next = timeline.now() + Duration::from_secs(1);
        timeline.advance_to(next);
    }
}

/// The commands that repair the faults in a snapshot.
pub(super) fn repairs(snapshot: &Snapshot, were_elrs_cleared: bool) -> Vec<Command> {
    let mut repairs = Vec::new();
    repairs.extend(unclean_elections(snapshot, were_elrs_cleared));
    for link in &snapshot.links {
        repairs.push(Command::HealLink { from: link.from.in_commands(), to: link.to.in_commands() });
    }
    for found in &snapshot.brokers {
        let broker = found.id;
        match found.state {
            BrokerState::Paused => repairs.push(Command::ResumeBroker { broker }),
            BrokerState::Stopped => repairs.push(Command::StartBroker { broker }),
            BrokerState::Running | BrokerState::ShuttingDown => {}
        }
        if found.fetches_held {
            repairs.push(Command::ReleaseFetches { broker });
        }
        if found.produce_time != Duration::ZERO {
            repairs.push(Command::SlowDisk { broker, time: Duration::ZERO });
        }
    }
    repairs
}

/// A change of `min.insync.replicas` clears the ELR and the last known leader. A partition that had no leader
/// then gets one from an unclean election only. So does one whose ELR has only brokers that a reassignment removed.
fn unclean_elections(snapshot: &Snapshot, were_elrs_cleared: bool) -> Option<Command> {
    let nobody_may_lead = |partition: &&PartitionSnapshot| {
        let PartitionSnapshot { leader, replicas, isr, elr, last_known_elr, .. } = partition;
        let is_cleared = were_elrs_cleared && elr.is_empty() && last_known_elr.is_empty();
        let is_stale = !elr.is_empty() && elr.iter().all(|broker| !replicas.contains(broker));
        leader.is_none() && isr.is_empty() && (is_cleared || is_stale)
    };
    let hopeless = snapshot.topics.iter().flat_map(|topic| {
        let partitions = topic.partitions.iter().filter(nobody_may_lead);
        partitions.map(|found| PartitionName { topic: topic.name.to_string(), partition: found.partition })
    });
    let partitions: Vec<PartitionName> = hopeless.collect();
    let elect = |partitions| Command::ElectLeaders { election: ElectionKind::Unclean, partitions: Some(partitions) };
    (!partitions.is_empty()).then(|| elect(partitions))
}

/// Describes the partitions and brokers that have not recovered.
fn unhealthy(snapshot: &Snapshot) -> Vec<String> {
    let mut unhealthy = Vec::new();
    for broker in snapshot.brokers.iter().filter(|broker| broker.is_fenced) {
        unhealthy.push(format!("broker {} ({:?}, fenced)", broker.id, broker.state));
    }
    for topic in &snapshot.topics {
        for partition in &topic.partitions {
            let is_full = partition.replicas.iter().all(|broker| partition.isr.contains(broker));
            let is_moving = !partition.adding.is_empty() || !partition.removing.is_empty();
            if partition.leader.is_none() || !is_full || is_moving {
                unhealthy.push(describe(topic, partition));
            }
        }
    }
    unhealthy
}

fn describe(topic: &TopicSnapshot, partition: &PartitionSnapshot) -> String {
    let PartitionSnapshot { leader, replicas, isr, elr, last_known_elr, adding, removing, .. } = partition;
    let ends: Vec<(u32, u64, u64)> =
        partition.logs.iter().map(|log| (log.broker, log.high_watermark, log.log_end_offset)).collect();
    format!(
        "{}-{} (leader {leader:?}, replicas {replicas:?}, ISR {isr:?}, ELR {elr:?}, last known {last_known_elr:?}, \
         adding {adding:?}, removing {removing:?}, broker, high watermark and end {ends:?})",
        topic.name, partition.partition
    )
}
