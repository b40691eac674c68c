//! Random actions on groups: members join, leave, freeze and crash, applications make calls, and brokers and links
//! fail. The checks are in `watch.rs`, `settled.rs` and `extra_join.rs`.

use std::collections::BTreeMap;

use engine::group::Callback;
use engine::rng::Stream;
use engine::{Command, Duration};

use super::Run;
use super::setup::{self, CONSUMERS, PATTERNS, TOPICS};
use crate::faults;

/// Performs one random action.
pub(super) fn act(random: &mut Stream, run: &mut Run) {
    let consumer = CONSUMERS[random.below(CONSUMERS.len() as u64) as usize].to_string();
    match random.below(20) {
        0..=6 => process(random, run, consumer),
        7..=12 => {
            let call = call(random, consumer);
            run.act(call);
        }
        13..=15 => {
            let asked = admin(random, run);
            run.act(asked);
        }
        _ => {
            let fault = faults::fault(random, &CONSUMERS);
            run.act(fault);
        }
    }
}

/// A process starts, freezes, resumes, closes or crashes.
fn process(random: &mut Stream, run: &mut Run, consumer: String) {
    let client = consumer.clone();
    match random.below(12) {
        0 => run.act(Command::Freeze { client }),
        1 | 2 => run.act(Command::Thaw { client }),
        3 => run.act(Command::Crash { client }),
        4 => run.act(Command::StopPoll { consumer }),
        5 | 6 => run.act(Command::ResumePoll { consumer }),
        7 => {
            let operation = [None, Some("LEAVE_GROUP"), Some("REMAIN_IN_GROUP")][random.below(3) as usize];
            run.act(Command::CloseConsumer { consumer, operation: operation.map(str::to_string) })
        }
        _ => {
            if random.below(3) == 0 {
                run.act(Command::Crash { client });
            }
            let spec = setup::member(random, &consumer, setup::plan_of(&run.plans, &consumer));
            run.act(Command::Consumer(spec))
        }
    };
}

fn partition(random: &mut Stream) -> String {
    format!("{}-{}", TOPICS[random.below(3) as usize], random.below(6))
}

fn offsets(random: &mut Stream) -> BTreeMap<String, u64> {
    BTreeMap::from([(partition(random), random.below(60))])
}

/// An application's call, which may be invalid in the current state.
fn call(random: &mut Stream, consumer: String) -> Command {
    match random.below(17) {
        0 | 1 => Command::CommitSync { consumer, offsets: None },
        2 | 3 => Command::CommitAsync { consumer, offsets: None },
        4 if random.below(4) == 0 => Command::CommitSync { consumer, offsets: Some(offsets(random)) },
        4 if random.below(3) == 0 => Command::CommitAsync { consumer, offsets: Some(offsets(random)) },
        4 | 5 => Command::EnforceRebalance { consumer },
        6 => Command::Unsubscribe { consumer },
        7 if random.below(3) == 0 => {
            let name = partition(random);
            let (topic, number) = name.rsplit_once('-').expect("it has a number");
            let (topic, partition) = (topic.to_string(), number.parse().expect("it has a number"));
            Command::Seek { consumer, topic, partition, offset: random.below(60) }
        }
        7 if random.below(2) == 0 => Command::SeekToBeginning { consumer, partitions: Vec::new() },
        7 => Command::SeekToEnd { consumer, partitions: Vec::new() },
        8 => Command::Pause { consumer, partitions: vec![partition(random)] },
        9 => Command::Resume { consumer, partitions: vec![partition(random)] },
        10 => Command::SetProcessing { consumer, time: Duration(random.below(2) * random.below(50_000)) },
        11..=13 => {
            let callback = [Callback::Revoked, Callback::Lost, Callback::Assigned][random.below(3) as usize];
            let most = if random.below(3) == 0 { 40_000_000 } else { 3_000_000 };
            Command::SlowCallback { consumer, callback, time: Duration(random.below(most)) }
        }
        _ => subscribe(random, consumer),
    }
}

fn subscribe(random: &mut Stream, consumer: String) -> Command {
    let (mut topics, mut pattern, mut re2j) = (Vec::new(), None, None);
    match random.below(6) {
        0 => pattern = Some(PATTERNS[random.below(3) as usize].0.to_string()),
        1 => re2j = Some(PATTERNS[random.below(3) as usize].0.to_string()),
        2 => topics.push(TOPICS[random.below(4) as usize].to_string()),
        _ => topics.extend([TOPICS[0].to_string(), TOPICS[random.below(3) as usize + 1].to_string()]),
    }
    Command::Subscribe { consumer, topics, pattern, re2j }
}

fn admin(random: &mut Stream, run: &Run) -> Command {
    let group = run.plans[random.below(run.plans.len() as u64) as usize].0.clone();
    let topic = TOPICS[random.below(4) as usize].to_string();
    match random.below(12) {
        0..=2 => Command::CreatePartitions { topic, partitions: random.below(9) as i32 + 1, assignment: None },
        3 | 4 => Command::CreateTopic {
            topic,
            partitions: Some(random.below(5) as i32 + 1),
            replication_factor: Some(3),
            assignment: None,
            configs: BTreeMap::new(),
        },
        5 if random.below(3) == 0 => Command::DeleteTopic { topic },
        5 | 6 => Command::AlterConsumerGroupOffsets { group, offsets: offsets(random) },
        7 => Command::DeleteConsumerGroupOffsets { group, partitions: vec![partition(random)] },
        8 => Command::DeleteConsumerGroup { group },
        9 => {
            let name = CONSUMERS[random.below(CONSUMERS.len() as u64) as usize];
            let instances = if random.below(4) == 0 { Vec::new() } else { vec![format!("i-{name}")] };
            Command::RemoveMembers { group, instances }
        }
        _ => Command::AlterGroupConfigs {
            group,
            set: BTreeMap::from([(
                "consumer.session.timeout.ms".to_string(),
                (45_000 + random.below(2_000)).to_string(),
            )]),
            delete: Vec::new(),
        },
    }
}
