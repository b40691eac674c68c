//! Creates a puzzle in which the learner places a topic's replicas on brokers.

use engine::placement::{UsableBroker, place};
use engine::rng::JavaRandom;
use engine::snapshot::BrokerSnapshot;
use engine::{Scenario, Snapshot};
use moves::board::Board;

use crate::puzzle::{Answer, Bin, Puzzle, Tile, check_size, missing};

pub(crate) fn set_up(board: &Board, scenario: &Scenario, state: &Snapshot) -> Result<Puzzle, String> {
    let topic = state.topics.iter().find(|it| board.of.as_ref().map_or(!it.is_internal, |name| **name == *it.name));
    let topic = topic.ok_or_else(|| missing(board, "topic"))?;
    let factor = topic.partitions.first().map_or(0, |partition| partition.replicas.len());
    if topic.partitions.iter().any(|partition| partition.replicas.len() != factor) {
        return Err("All partitions on a board must have the same number of replicas.".to_owned());
    }
    check_size((topic.partitions.len() * factor, "replicas"), (state.brokers.len(), "brokers"))?;

    let mut brokers: Vec<UsableBroker> = state.brokers.iter().map(usable).collect();
    brokers.sort_by(|one, other| (&one.rack, one.id).cmp(&(&other.rack, other.id)));
    let bin_of = |id: &u32| brokers.iter().position(|broker| broker.id == *id);
    let mut tiles = Vec::new();
    for partition in &topic.partitions {
        tiles.extend(partition.replicas.iter().enumerate().map(|(place, id)| Tile {
            name: format!("{}-{}.{}", topic.name, partition.partition, place + 1),
            partition: partition.partition,
            home: bin_of(id),
            is_leader: place == 0,
            min_isr: partition.min_isr as usize,
            ..Tile::default()
        }));
    }
    let mut random = JavaRandom::new(scenario.cluster.placement.unwrap_or(scenario.seed));
    let lists = place(&brokers, topic.partitions.len() as u32, factor as u32, &mut random)?;
    let placement = lists.iter().flatten().map(bin_of).collect();
    Ok(Puzzle {
        board: board.clone(),
        topics: vec![topic.name.to_string()],
        tiles,
        bins: brokers.into_iter().map(bin).collect(),
        answers: vec![Answer { id: "kafka".to_owned(), title: "Kafka", placement }],
    })
}

fn usable(broker: &BrokerSnapshot) -> UsableBroker {
    UsableBroker { id: broker.id, rack: broker.rack.as_deref().map(str::to_owned), is_fenced: broker.is_fenced }
}

fn bin(UsableBroker { id, rack, .. }: UsableBroker) -> Bin {
    Bin { id: format!("broker:{id}"), name: id.to_string(), topics: vec![0], rack, ..Bin::default() }
}
