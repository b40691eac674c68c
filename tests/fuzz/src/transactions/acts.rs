//! Random actions: transactions, calls in any order, second instances, crashes and faults. The checks are in
//! `rules.rs`.

use std::collections::BTreeMap;

use engine::Command;
use engine::rng::Stream;

use super::Run;
use super::setup::{self, PRODUCERS, TOPIC, UNREPLICATED};
use crate::faults;

/// Performs one random action, or a whole transaction.
pub(super) fn act(random: &mut Stream, run: &mut Run) {
    let many = run.scenario.producers.len() as u64;
    let name = PRODUCERS[random.below(many) as usize].to_string();
    match random.below(20) {
        0..=8 => whole(random, run, name),
        9..=12 => {
            let call = call(random, run, name);
            run.act(call);
        }
        13 | 14 => process(random, run, name),
        _ => {
            let fault = faults::fault(random, &PRODUCERS[..many as usize]);
            run.act(fault);
        }
    }
}

fn is_transactional(run: &Run, name: &str) -> bool {
    run.specs.get(name).is_some_and(|spec| spec.configs.contains_key("transactional.id"))
}

/// A well-formed transaction, or only its records if the producer is not transactional.
fn whole(random: &mut Stream, run: &mut Run, name: String) {
    let producer = || name.clone();
    let is_transactional = is_transactional(run, &name);
    if is_transactional {
        if random.below(4) == 0 || run.next < 12 {
            run.act(Command::InitTransactions { producer: producer(), timeout_ms: timeout(random) });
        }
        run.act(Command::BeginTransaction { producer: producer() });
    }
    for _ in 0..random.below(5) + u64::from(!is_transactional) {
        let send = send(random, run, producer());
        run.act(send);
    }
    if random.below(3) == 0 {
        run.act(Command::Flush { producer: producer(), timeout_ms: None });
    }
    if is_transactional && random.below(6) > 0 {
        if random.below(5) == 0 {
            run.act(offsets(random, producer()));
        }
        let end = end(random, producer());
        run.act(end);
    }
}

fn timeout(random: &mut Stream) -> Option<u32> {
    Some(random.below(20_000) as u32 + 500)
}

fn end(random: &mut Stream, producer: String) -> Command {
    let timeout_ms = timeout(random);
    match random.below(3) {
        0 => Command::AbortTransaction { producer, timeout_ms },
        _ => Command::CommitTransaction { producer, timeout_ms },
    }
}

fn offsets(random: &mut Stream, producer: String) -> Command {
    let offsets = BTreeMap::from([(format!("in-{}", random.below(2)), random.below(100))]);
    let timeout_ms = timeout(random);
    Command::SendOffsetsToTransaction {
        producer,
        group: format!("g-{}", random.below(2)),
        offsets,
        generation: None,
        member: None,
        timeout_ms,
    }
}

fn send(random: &mut Stream, run: &Run, producer: String) -> Command {
    let is_unreplicated = run.scenario.topics.len() > 1 && random.below(3) == 0;
    let topic = run.scenario.topics.iter().find(|topic| topic.name == TOPIC);
    let partitions = topic.and_then(|topic| topic.partitions).unwrap_or(1);
    let partition = if is_unreplicated { 0 } else { random.below(u64::from(partitions)) as i32 };
    Command::Send {
        producer,
        topic: if is_unreplicated { UNREPLICATED } else { TOPIC }.to_string(),
        key: None,
        key_encoding: None,
        value_encoding: None,
        value: None,
        value_bytes: Some(random.below(300) as u32),
        partition: Some(partition),
        timestamp_ms: None,
        headers: Vec::new(),
    }
}

/// One call, which may be invalid in the current state.
fn call(random: &mut Stream, run: &Run, producer: String) -> Command {
    match random.below(12) {
        0 | 1 => Command::InitTransactions { producer, timeout_ms: timeout(random) },
        2 => Command::BeginTransaction { producer },
        3 => Command::Flush { producer, timeout_ms: None },
        4 => Command::Purge { producer, in_flight: Some(random.below(2) == 0) },
        5 | 6 => end(random, producer),
        7 => offsets(random, producer),
        8 => Command::Disconnect { producer },
        9 if random.below(3) == 0 => Command::StopPoll { consumer: producer },
        9 => Command::ResumePoll { consumer: producer },
        _ => send(random, run, producer),
    }
}

/// A process freezes, resumes, crashes or restarts.
fn process(random: &mut Stream, run: &mut Run, name: String) {
    match random.below(7) {
        0 => drop(run.act(Command::Freeze { client: name })),
        1 | 2 => drop(run.act(Command::Thaw { client: name })),
        3 => drop(run.act(Command::Crash { client: name })),
        4 => drop(run.act(Command::Close { producer: name, timeout_ms: timeout(random) })),
        _ => {
            if random.below(2) == 0 {
                run.act(Command::Crash { client: name.clone() });
            }
            let spec = setup::producer(random, &name);
            if run.act(Command::Producer(spec.clone())).is_some() {
                run.specs.insert(name.clone(), spec);
                run.act(Command::InitTransactions { producer: name, timeout_ms: timeout(random) });
            }
        }
    }
}
