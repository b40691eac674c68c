//! Where a topic's replicas are after partitions have been added or reassigned.

use engine::command::Reassignment;
use engine::scenario::TopicSpec;
use engine::{Command, Scenario, Simulation, Time};

/// The topic after a script. Of partitions with different replication factors, those with the fewest replicas are kept.
/// `None` if the script does not change its partitions.
pub fn after(topic: &TopicSpec, base: &Scenario, script: &[Command]) -> Option<TopicSpec> {
    let is_deletion =
        |command: &Command| matches!(command, Command::DeleteTopic { topic: name } if *name == topic.name);
    let (mut changed, mut moves) = (topic.clone(), Vec::<&Reassignment>::new());
    for command in script.rsplit(is_deletion).next()? {
        match command {
            Command::CreatePartitions { topic: name, partitions, assignment } if *name == topic.name => {
                changed = grown(&changed, base, *partitions, assignment.as_deref()).unwrap_or(changed);
            }
            Command::Reassign { partitions, .. } => moves.extend(partitions.iter().filter(|it| it.topic == topic.name)),
            _ => {}
        }
    }
    if !moves.is_empty() {
        let mut assignment = replicas(&changed, base)?;
        for Reassignment { partition, replicas: brokers, .. } in moves {
            if let Some(old) = assignment.get_mut(*partition as usize)
                && replicas(&assigned(topic, vec![brokers.clone()]), base).is_some()
            {
                old.clone_from(brokers);
            }
        }
        let fewest = assignment.iter().map(Vec::len).min()?;
        assignment.retain(|brokers| brokers.len() == fewest);
        changed = assigned(topic, assignment);
    }
    (changed != *topic).then_some(changed)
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
    let mut run = Simulation::new(&Scenario { topics: vec![topic.clone()], ..base.clone() }).ok()?;
    while run.next_time() == Some(Time::ZERO) {
        run.step(&mut Vec::new());
    }
    let state = run.snapshot(0);
    let placed = state.topics.iter().find(|placed| *placed.name == *topic.name)?;
    Some(placed.partitions.iter().map(|partition| partition.replicas.to_vec()).collect())
}
