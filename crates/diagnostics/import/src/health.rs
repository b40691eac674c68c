//! Scripts the commands that give a new, healthy cluster the leaders and ISRs of the pasted one.
//!
//! A broker that is in no ISR is taken to be down. A replica that is out of sync on a running broker is removed from
//! its partition, cut off from the leader and added again.

use std::collections::BTreeSet;

use engine::Command;
use engine::command::{ElectionKind, PartitionName, Reassignment};

use crate::draft::{Draft, Health, Partition};
use crate::layout::initial_replicas;
use crate::report::list;

/// What has to happen, in the order of the fields.
#[derive(Default)]
struct Steps {
    /// To the leader and the replicas that stay in sync with it.
    shrink: Vec<Reassignment>,
    elect: Vec<PartitionName>,
    /// Pairs of brokers, the lower id first.
    cut: BTreeSet<(u32, u32)>,
    /// Back to the pasted replicas.
    restore: Vec<Reassignment>,
    /// At time 0, repeating a reassignment ends it, although the added replicas have not caught up.
    repeat: Vec<Reassignment>,
}

/// The brokers that hold a replica, but neither lead a partition nor are in sync with a leader.
pub(crate) fn down_brokers(draft: &Draft) -> BTreeSet<u32> {
    let (mut down, mut running) = (BTreeSet::new(), draft.running.clone());
    for partition in draft.topics.iter().flat_map(|topic| topic.partitions.values()) {
        if let Some(health) = &partition.health {
            down.extend(&partition.replicas);
            running.extend(health.in_sync.iter().filter(|_| health.leader.is_some()));
        }
    }
    down.retain(|id| !running.contains(id));
    down
}

pub(crate) fn commands(draft: &mut Draft, down: &BTreeSet<u32>) -> Vec<Command> {
    let mut steps = Steps::default();
    let mut stopped_last = BTreeSet::new();
    let (mut offline, mut online, mut lagging, mut uneven) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    for topic in &draft.topics {
        for ((number, partition), initial) in topic.partitions.iter().zip(initial_replicas(topic)) {
            let name = format!("{}-{number}", topic.name);
            let is_down = partition.replicas.iter().any(|id| down.contains(id));
            match &partition.health {
                Some(Health { leader: None, in_sync }) if is_down => {
                    stopped_last.extend(in_sync.iter().copied());
                    offline.push(name);
                }
                Some(Health { leader: None, .. }) => online.push(name),
                Some(health) if partition.replicas.iter().any(|id| !health.in_sync.contains(id)) => lagging.push(name),
                _ => {}
            }
            if initial != partition.replicas && uneven.last() != Some(&topic.name) {
                uneven.push(topic.name.clone());
            }
            steps.add(PartitionName { topic: topic.name.clone(), partition: *number }, partition, &initial, down);
        }
    }
    let report = &mut draft.report;
    let ids: Vec<String> = down.iter().map(u32::to_string).collect();
    report.note_list(
        "These brokers are not in any ISR, so they are assumed to be down and are stopped at the start",
        &ids,
    );
    report.note_list("These partitions have no leader", &offline);
    report.note_list(
        "These partitions get a leader in the simulation, because all of their brokers are running",
        &online,
    );
    report.note_list("These partitions are under-replicated", &lagging);
    report.note_list(
        "These topics are reassigned at the start, because their partitions have different numbers of replicas",
        &uneven,
    );
    if !steps.cut.is_empty() {
        report.note(format!(
            "Some replicas are out of sync although their brokers are running. To reproduce this, the links between \
             these brokers are cut: {}. Other partitions that replicate over these links fall behind when they are \
             written to.",
            list(steps.cut.iter().map(|(one, other)| format!("{one} and {other}")))
        ));
    }
    // The replica that stops last is the one that may lead again.
    let (last, first): (Vec<u32>, Vec<u32>) = down.iter().partition(|id| stopped_last.contains(id));
    steps.commands([first, last].concat())
}

impl Steps {
    fn add(&mut self, name: PartitionName, partition: &Partition, initial: &[u32], down: &BTreeSet<u32>) {
        let Partition { replicas, health } = partition;
        let leader = health.as_ref().and_then(|health| health.leader);
        let stays = |id: &u32| match health {
            Some(Health { leader: Some(_), in_sync }) => down.contains(id) || in_sync.contains(id),
            Some(_) => down.contains(id) || !replicas.iter().any(|id| down.contains(id)),
            None => true,
        };
        let (mut kept, behind): (Vec<u32>, Vec<u32>) = replicas.iter().partition(|id| stays(id));
        if let Some(leader) = leader {
            self.cut.extend(behind.iter().map(|id| (leader.min(*id), leader.max(*id))));
            if kept.iter().find(|id| !down.contains(id)) != Some(&leader) {
                kept.retain(|id| *id != leader);
                kept.insert(0, leader);
                self.elect.push(name.clone());
            }
        }
        let to = |replicas: &[u32]| Reassignment {
            topic: name.topic.clone(),
            partition: name.partition,
            replicas: replicas.to_vec(),
        };
        self.shrink.extend((kept != initial).then(|| to(&kept)));
        self.restore.extend((kept != *replicas).then(|| to(replicas)));
        self.repeat.extend((!behind.is_empty()).then(|| to(replicas)));
    }

    fn commands(self, stops: Vec<u32>) -> Vec<Command> {
        let reassign = |partitions: Vec<Reassignment>| {
            (!partitions.is_empty()).then_some(Command::Reassign { partitions, allow_replication_factor_change: None })
        };
        let cut = |(one, other)| Command::CutLink { from: format!("broker-{one}"), to: format!("broker-{other}") };
        let mut commands = Vec::from_iter(reassign(self.shrink));
        if !self.elect.is_empty() {
            commands.push(Command::ElectLeaders { election: ElectionKind::Preferred, partitions: Some(self.elect) });
        }
        commands.extend(stops.into_iter().map(|broker| Command::StopBroker { broker }));
        commands.extend(self.cut.into_iter().map(cut));
        commands.extend(reassign(self.restore));
        commands.extend(reassign(self.repeat));
        commands
    }
}
