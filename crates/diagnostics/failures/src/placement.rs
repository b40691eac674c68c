//! Where a topic's replicas are after partitions have been added or reassigned.

use std::collections::BTreeMap;

use engine::command::Reassignment;
use engine::scenario::TopicSpec;
use engine::{Command, Scenario, Simulation, Time};

/// The topic after a script. Of partitions with different replication factors, those with the fewest replicas are kept.
/// `None` if the script does not change its partitions.
pub fn after(topic: &TopicSpec, base: &Scenario, script: &[Command]) -> Option<TopicSpec> {
    let is_deletion =
        |command: &Command| matches!(command, Command::DeleteTopic { topic: name } if *name == topic.name);
    let script = script.rsplit(is_deletion).next()?;
    let mut changed = topic.clone();
    for command in script {
        if let Command::CreatePartitions { topic: name, partitions, assignment } = command
            && *name == topic.name
        {
            changed = grown(&changed, base, *partitions, assignment.as_deref()).unwrap_or(changed);
        }
    }
    let is_move = |command: &Command| match command {
        Command::Reassign { partitions, .. } => partitions.iter().any(|it| it.topic == topic.name),
        _ => false,
    };
    if script.iter().any(is_move) {
        let mut assignment = moved(&changed, base, script)?;
        let fewest = assignment.iter().map(Vec::len).min()?;
        assignment.retain(|brokers| brokers.len() == fewest);
        changed = assigned(topic, assignment);
    }
    (changed != *topic).then_some(changed)
}

/// The brokers of each partition after the script's reassignments.
///
/// Whether a cancellation comes in time depends on the whole run. Of the placements that it may leave, the one with the
/// fewest replicas is taken.
fn moved(topic: &TopicSpec, base: &Scenario, script: &[Command]) -> Option<Vec<Vec<u32>>> {
    let mut histories: Vec<Vec<Vec<u32>>> = replicas(topic, base)?.into_iter().map(|first| vec![first]).collect();
    let mut accepted = BTreeMap::new();
    let is_accepted = |brokers: &&Vec<u32>| replicas(&assigned(topic, vec![brokers.to_vec()]), base).is_some();
    for command in script {
        match command {
            Command::Reassign { partitions, allow_replication_factor_change } => {
                for Reassignment { partition, replicas: brokers, .. } in
                    partitions.iter().filter(|it| it.topic == topic.name)
                {
                    if let Some(history) = histories.get_mut(*partition as usize)
                        && (*allow_replication_factor_change != Some(false) || history.last()?.len() == brokers.len())
                        && *accepted.entry(brokers).or_insert_with_key(is_accepted)
                    {
                        history.push(brokers.clone());
                    }
                }
            }
            Command::CancelReassignment { partitions } => {
                for cancelled in partitions.iter().filter(|it| it.topic == topic.name) {
                    if let Some(history) = histories.get_mut(cancelled.partition as usize) {
                        *history = vec![history.drain(..).min_by_key(Vec::len)?];
                    }
                }
            }
            _ => {}
        }
    }
    histories.iter_mut().map(Vec::pop).collect()
}

/// `None` if Kafka refuses the request.
fn grown(topic: &TopicSpec, base: &Scenario, count: i32, added: Option<&[Vec<u32>]>) -> Option<TopicSpec> {
    let old = replicas(topic, base)?;
    let count = usize::try_from(count).ok().filter(|count| *count > old.len())?;
    let new = match (added, &topic.assignment) {
        (None, None) => TopicSpec { partitions: Some(count as u32), ..topic.clone() },
        (Some(added), _) => assigned(topic, [&old, added].concat()),
        (None, Some(_)) => {
            let (partitions, replication_factor) = (Some((count - old.len()) as u32), Some(old.first()?.len() as u32));
            let added = TopicSpec { partitions, replication_factor, assignment: None, ..topic.clone() };
            assigned(topic, [old, replicas(&added, base)?].concat())
        }
    };
    (replicas(&new, base)?.len() == count).then_some(new)
}

fn assigned(topic: &TopicSpec, assignment: Vec<Vec<u32>>) -> TopicSpec {
    TopicSpec { partitions: None, replication_factor: None, assignment: Some(assignment), ..topic.clone() }
}

/// The brokers of each partition, as the controller places them; `None` if it refuses the topic.
fn replicas(topic: &TopicSpec, base: &Scenario) -> Option<Vec<Vec<u32>>> {
    let state = started(&Scenario { topics: vec![topic.clone()], ..base.clone() })?.snapshot(0);
    let placed = state.topics.iter().find(|placed| *placed.name == *topic.name)?;
    Some(placed.partitions.iter().map(|partition| partition.replicas.to_vec()).collect())
}

/// A simulation in which the topics have just been created.
pub fn started(scenario: &Scenario) -> Option<Simulation> {
    let mut run = Simulation::new(scenario).ok()?;
    while run.next_time() == Some(Time::ZERO) {
        run.step(&mut Vec::new());
    }
    Some(run)
}

/// The broker with ephemeral storage whose disk a partition would miss most.
pub fn weakest_disk(scenario: &Scenario) -> Option<u32> {
    let state = started(scenario)?.snapshot(0);
    let partitions = state.topics.iter().filter(|topic| !topic.is_internal).flat_map(|topic| &topic.partitions);
    let disks = partitions.filter_map(|it| {
        let rank = it.replicas.iter().position(|id| scenario.cluster.is_ephemeral(*id))?;
        Some(((it.replicas.len(), it.min_isr, rank), it.replicas[rank]))
    });
    disks.min_by_key(|(strength, _)| *strength).map(|(_, broker)| broker)
}
