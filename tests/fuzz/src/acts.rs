//! Random commands for a cluster, both valid and invalid. The checks are in `model.rs`, `logs.rs` and `recovery.rs`.

use std::collections::BTreeMap;

use engine::command::{ElectionKind, PartitionName, Reassignment};
use engine::rng::Stream;
use engine::{Command, Duration};

use super::clusters::{TOPICS, producer, workload};

/// A random command. Some of its names and numbers refer to things that do not exist.
pub(super) fn command(random: &mut Stream) -> Command {
    match random.below(10) {
        0..=4 => fault(random),
        5 | 6 => admin(random),
        7 => storage(random),
        _ => client(random),
    }
}

fn topic(random: &mut Stream) -> String {
    format!("topic-{}", random.below(TOPICS + 1))
}

fn partition(random: &mut Stream) -> u32 {
    random.below(6) as u32
}

fn broker(random: &mut Stream) -> u32 {
    random.below(4) as u32 + 1
}

fn node(random: &mut Stream) -> String {
    match random.below(6) {
        0 => "controller".to_string(),
        1 => format!("producer-{}", random.below(4)),
        2 => format!("reader-{}", random.below(3)),
        _ => format!("broker-{}", broker(random)),
    }
}

fn fault(random: &mut Stream) -> Command {
    let broker = broker(random);
    match random.below(14) {
        0 | 1 => Command::KillBroker { broker },
        2 => Command::StopBroker { broker },
        3 | 4 => Command::StartBroker { broker },
        5 | 6 => Command::PauseBroker { broker },
        7 | 8 => Command::ResumeBroker { broker },
        9 => Command::CutLink { from: node(random), to: node(random) },
        10 => Command::HealLink { from: node(random), to: node(random) },
        11 => Command::SlowLink { from: node(random), to: node(random), delay: Duration(random.below(400_000)) },
        12 => Command::SlowDisk { broker, time: Duration(random.below(3) * random.below(40_000)) },
        _ => match random.below(4) {
            0 | 1 => Command::HoldFetches { broker },
            2 => Command::FetchOnce { broker },
            _ => Command::ReleaseFetches { broker },
        },
    }
}

fn admin(random: &mut Stream) -> Command {
    let topic = topic(random);
    match random.below(9) {
        0 => Command::CreateTopic {
            topic,
            partitions: Some(random.below(6) as i32 - 1),
            replication_factor: Some(random.below(4) as i32 - 1),
            assignment: None,
            configs: BTreeMap::new(),
        },
        1 | 2 => Command::CreatePartitions { topic, partitions: random.below(14) as i32 - 1, assignment: None },
        3 if random.below(3) == 0 => Command::DeleteTopic { topic },
        3 | 4 => {
            let replicas = (0..random.below(3) + 1).map(|_| broker(random)).collect();
            let partitions = vec![Reassignment { topic, partition: partition(random), replicas }];
            Command::Reassign { partitions, allow_replication_factor_change: None }
        }
        5 => {
            let partitions = vec![PartitionName { topic, partition: partition(random) }];
            Command::CancelReassignment { partitions }
        }
        6 | 7 => {
            let is_rare = random.below(6) == 0;
            let election = if is_rare { ElectionKind::Unclean } else { ElectionKind::Preferred };
            let one = random.below(2) == 0;
            let partition = PartitionName { topic, partition: partition(random) };
            Command::ElectLeaders { election, partitions: one.then(|| vec![partition]) }
        }
        _ => config(random, topic),
    }
}

fn config(random: &mut Stream, topic: String) -> Command {
    let (name, value) = match random.below(5) {
        0 => ("min.insync.replicas", Some((random.below(4)).to_string())),
        1 => ("unclean.leader.election.enable", Some("true".to_string())),
        2 => ("retention.ms", Some("1000".to_string())),
        3 => ("segment.ms", Some((random.below(3_000)).to_string())),
        _ => ("retention.ms", None),
    };
    match (random.below(4), value) {
        (0, Some(value)) => Command::AlterConfigs {
            topic: None,
            broker: (random.below(2) == 0).then(|| broker(random)),
            set: BTreeMap::from([(name.to_string(), value)]),
            delete: Vec::new(),
        },
        (_, value) => Command::AlterTopicConfig { topic, name: name.to_string(), value },
    }
}

fn storage(random: &mut Stream) -> Command {
    let (topic, partition) = (topic(random), partition(random));
    match random.below(4) {
        0 => Command::DeleteRecords { topic, partition, before_offset: random.below(40) as i64 - 1 },
        1 => Command::RollSegment { topic, partition },
        2 => Command::CleanLog { topic, partition },
        _ => Command::Seek {
            consumer: format!("reader-{}", random.below(3)),
            topic,
            partition,
            offset: random.below(60),
        },
    }
}

fn client(random: &mut Stream) -> Command {
    let producer_name = format!("producer-{}", random.below(4));
    match random.below(8) {
        0 => Command::Producer(producer(random, producer_name)),
        1 | 2 => Command::Send {
            producer: producer_name,
            topic: topic(random),
            key: (random.below(3) > 0).then(|| format!("user-{}", random.below(9))),
            key_encoding: None,
            value_encoding: None,
            value: Some("x".to_string()),
            value_bytes: None,
            partition: (random.below(4) == 0).then(|| random.below(10) as i32 - 1),
            timestamp_ms: None,
            headers: Vec::new(),
        },
        3 | 4 => {
            let workload = (random.below(2) == 0).then(|| workload(random));
            Command::SetWorkload { producer: producer_name, workload }
        }
        5 => Command::Disconnect { producer: producer_name },
        6 if random.below(2) == 0 => Command::StopPoll { consumer: format!("reader-{}", random.below(3)) },
        6 => Command::ResumePoll { consumer: format!("reader-{}", random.below(3)) },
        _ if random.below(2) == 0 => Command::Flush { producer: producer_name, timeout_ms: None },
        _ => Command::Close {
            producer: producer_name,
            timeout_ms: (random.below(2) == 0).then(|| random.below(3_000) as u32),
        },
    }
}
