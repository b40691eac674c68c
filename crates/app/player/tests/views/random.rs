//! Every view can be read on random scenarios at random sizes.

use std::fmt::Write;

use engine::{Scenario, Time};
use player::Player;

use crate::sampling::{self, Dice};

const SEEDS: u64 = 24;
const NAMES: [&str; 6] =
    ["orders", "a", "payments.settlement.eu-west-1.retry.dead-letter.v2", "WWWWWWWWWWWWWWWW", "fares", "x_1"];
const KEYS: [&str; 8] =
    ["alice", "bob", "", "<b>&'", "注文-東京-0001", "Zoë 🚚", "7", "3f2b8c1e-9d4a-4f6b-8c7d-0e1f2a3b4c5d"];
const CLIENTS: [&str; 5] = ["java", "librdkafka", "sarama", "kafkajs", "librdkafka-random"];
const PROTOCOLS: [&str; 3] =
    ["", r#", "partition.assignment.strategy" = "CooperativeStickyAssignor""#, r#", "group.protocol" = "consumer""#];

fn producers(dice: &mut Dice, topics: &[&str], text: &mut String, script: &mut String) {
    for number in 0..dice.pick(&[0, 1, 1, 2, 3, 7]) {
        let (name, topic) = (format!("{}-writer-{number}", dice.pick(&NAMES)), dice.pick(topics));
        let is_transactional = dice.below(3) == 0;
        let client = if is_transactional { "java" } else { dice.pick(&CLIENTS) };
        let listed: Vec<&str> = (0..=dice.below(8)).map(|_| dice.pick(&KEYS)).collect();
        let keys = match dice.below(5) {
            0 => String::new(),
            1 => format!("key_pattern = {{ prefix = \"user-\", count = {} }},", dice.pick(&[20, 500])),
            _ => format!("keys = {listed:?},"),
        };
        let (every, burst) = (dice.pick(&[300, 700, 2_000]), dice.pick(&[1, 1, 1, 40]));
        let mut workload = format!(
            "topic = \"{topic}\", {keys} value = \"v=1\", every = \"{every} ms\", burst = {burst}, count = 120"
        );
        let _ = writeln!(text, "[[producer]]\nname = \"{name}\"\nclient = \"{client}\"");
        if is_transactional {
            let _ = writeln!(text, "configs = {{ \"transactional.id\" = \"{}\" }}", dice.pick(&NAMES[..3]));
            let _ = write!(workload, ", records_per_transaction = {}", dice.pick(&[1, 3, 40]));
        }
        let _ = writeln!(text, "workload = {{ {workload} }}");
        if dice.below(5) == 0 {
            let _ = writeln!(script, "[[script]]\nat = \"6 s\"\ncommand = {{ do = \"crash\", client = \"{name}\" }}");
        } else if number == 1 && !is_transactional {
            // Another library splits its keys.
            let command =
                format!("do = \"producer\", name = \"{name}\", client = \"sarama\", workload = {{ {workload} }}");
            let _ = writeln!(script, "[[script]]\nat = \"3 s\"\ncommand = {{ {command} }}");
        }
    }
}

fn consumers(dice: &mut Dice, topics: &[&str], is_large: bool, text: &mut String, script: &mut String) {
    for group in 0..dice.pick(&[0, 1, 1, 2]).max(u64::from(is_large)) {
        let (id, prefix) = (format!("{}-{group}", dice.pick(&NAMES)), dice.pick(&NAMES));
        let is_shared = dice.below(4) == 0 && !is_large;
        let (table, protocol) = if is_shared { ("share_consumer", "") } else { ("consumer", dice.pick(&PROTOCOLS)) };
        let subscribed = &topics[..=dice.below(topics.len() as u64) as usize];
        for member in 0..if is_large && group == 0 { 200 } else { dice.pick(&[1, 2, 3, 5, 9, 24]) } {
            let (name, start) = (format!("{prefix}-{group}-{member}"), dice.pick(&[0, 0, 0, 0, 7]));
            let _ = writeln!(text, "[[{table}]]\nname = \"{name}\"\nstart = \"{start} s\"\nsubscribe = {subscribed:?}");
            let _ = writeln!(text, "configs = {{ \"group.id\" = \"{id}\"{protocol} }}");
            if member == 1 && dice.below(2) == 0 {
                let _ =
                    writeln!(script, "[[script]]\nat = \"9 s\"\ncommand = {{ do = \"crash\", client = \"{name}\" }}");
            }
        }
    }
    for number in 0..dice.pick(&[0, 0, 1, 2, 5]) {
        let (topic, level) = (dice.pick(topics), dice.pick(&["read_committed", "read_uncommitted"]));
        let _ = writeln!(text, "[[consumer]]\nname = \"audit {number}\"\nassign = [\"{topic}\"]");
        let _ = writeln!(text, "configs = {{ \"isolation.level\" = \"{level}\" }}");
    }
}

fn scenario(seed: u64, dice: &mut Dice) -> Scenario {
    let is_large = seed % SEEDS == 1;
    let brokers = dice.pick(&[1, 3, 3, 8]);
    let first = dice.below(3) as usize;
    let topics = &NAMES[first..first + if seed.is_multiple_of(SEEDS) { 0 } else { dice.pick(&[1, 1, 2, 4]) }];
    let mut text = format!("name = \"random\"\nseed = {seed}\nduration = \"14 s\"\n[cluster]\nbrokers = {brokers}\n");
    // With the default replication factors, a single broker cannot host any coordinator.
    if brokers == 1 && !seed.is_multiple_of(4) {
        text += "[cluster.configs]\n\"offsets.topic.replication.factor\" = \"1\"\n";
        text += "\"transaction.state.log.replication.factor\" = \"1\"\n\"transaction.state.log.min.isr\" = \"1\"\n";
    }
    let mut script = String::new();
    for (index, topic) in topics.iter().enumerate() {
        let partitions = if is_large && index == 0 { 200 } else { dice.pick(&[1, 2, 3, 4, 6, 6, 12, 17, 50]) };
        let replicas = if is_large { 1 } else { dice.pick(&[1, 2]).min(brokers) };
        let _ =
            writeln!(text, "[[topic]]\nname = \"{topic}\"\npartitions = {partitions}\nreplication_factor = {replicas}");
        if dice.below(4) == 0 && !is_large {
            let command = format!("do = \"create_partitions\", topic = \"{topic}\", partitions = {}", partitions + 2);
            let _ = writeln!(script, "[[script]]\nat = \"5 s\"\ncommand = {{ {command} }}");
        }
    }
    if !topics.is_empty() {
        producers(dice, topics, &mut text, &mut script);
        consumers(dice, topics, is_large, &mut text, &mut script);
    }
    course::scenario_from_text(&format!("{text}{script}")).unwrap_or_else(|error| panic!("{error}\n{text}{script}"))
}

#[test]
fn every_view_is_legible_on_random_scenarios_and_sizes() {
    let mut found = Vec::new();
    for seed in seeds::up_to(SEEDS) {
        let scenario = scenario(seed, &mut Dice::new(seed, "scenario", "views"));
        let others =
            (1..if seed % 5 == 4 { 3 } else { 1 }).map(|side| Scenario { seed: seed + side, ..scenario.clone() });
        let sides = std::iter::once(scenario.clone()).chain(others).map(|scenario| (scenario, Vec::new()));
        let mut player = Player::new(sides.collect()).unwrap_or_else(|error| panic!("seed {seed}: {error}"));
        let times = |dice: &mut Dice| [0, 4_000 + dice.below(4_000), 9_000 + dice.below(4_000)].map(Time::from_millis);
        found.extend(sampling::flaws("random", seed, &mut player, &times));
    }
    sampling::assert_none(&found);
}
