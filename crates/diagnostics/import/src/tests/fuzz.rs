//! Seeded random input: damaged pastes, and clusters in random states of health.

use engine::rng::Stream;
use engine::{Simulation, Time};

use super::topics::{PLANS, partitions};
use super::{FOLDER, build, read};

const PIECES: [&str; 19] = [
    "\t",
    "\n",
    ":",
    ",",
    "=",
    "{",
    "[",
    "\"",
    "-",
    " ",
    "\\",
    "é",
    "İ",
    "\u{2003}",
    "💥",
    "${",
    "4294967295",
    "99999999999999999999",
    "\n---\n",
];

fn below(random: &mut Stream, bound: usize) -> usize {
    random.below(bound as u64) as usize
}

#[test]
fn a_damaged_paste_gives_an_error_or_a_scenario_that_runs() {
    let files = std::fs::read_dir(FOLDER).expect("the folder exists").flatten();
    let mut samples: Vec<String> = files.filter_map(|file| std::fs::read_to_string(file.path()).ok()).collect();
    samples.push(PLANS.to_string());
    samples.sort();
    let mut random = Stream::new(7, "paste", "damage");
    let mut built = 0;
    for round in 0..600 {
        let mut text = samples[round % samples.len()].clone();
        for _ in 0..=below(&mut random, 4) {
            let at = text.floor_char_boundary(below(&mut random, text.len() + 1));
            match below(&mut random, 6) {
                0 => text.truncate(at),
                1 => text.insert_str(at, &samples[below(&mut random, samples.len())]),
                2 => drop(text.drain(at..text.floor_char_boundary(at + below(&mut random, 12)))),
                _ => text.insert_str(at, PIECES[below(&mut random, PIECES.len())]),
            }
        }
        match read(&text).scenario {
            Ok(scenario) => {
                let mut simulation = Simulation::new(&scenario).expect(&text);
                let is_small =
                    scenario.topics.iter().all(|topic| topic.assignment.as_ref().is_none_or(|it| it.len() < 50));
                if is_small && round % 10 == 0 {
                    simulation.run_until(Time::from_millis(5_000), &mut Vec::new());
                }
                built += 1;
            }
            Err(error) => assert!(error.code.starts_with("import."), "{error}\n{text}"),
        }
    }
    assert!(built > 300, "{built}");
}

#[test]
fn any_leaders_and_isrs_are_reproduced() {
    let mut random = Stream::new(7, "paste", "health");
    let join = |ids: &[usize]| ids.iter().map(ToString::to_string).collect::<Vec<_>>().join(",");
    for _ in 0..60 {
        let (mut text, mut expected) = (String::new(), Vec::new());
        let down = below(&mut random, 6);
        for partition in 0..4 {
            let mut brokers = vec![0, 1, 2, 3];
            let draw = |drawn: usize| brokers.remove(below(&mut random, 4 - drawn));
            let mut replicas: Vec<usize> = (0..3).map(draw).collect();
            replicas.truncate(2 + below(&mut random, 2));
            let isr: Vec<usize> = replicas.iter().copied().filter(|id| *id != down && random.below(5) > 0).collect();
            let leader = match isr.len() {
                0 if replicas.contains(&down) => "none".to_string(),
                0 => break,
                count => isr[below(&mut random, count)].to_string(),
            };
            let (replicas, isr) = (join(&replicas), join(&isr));
            text += &format!("Topic: t Partition: {partition} Leader: {leader} Replicas: {replicas} Isr: {isr}\n");
            expected.push(format!("{leader} {replicas} {isr}"));
        }
        if !expected.is_empty() {
            assert_eq!(partitions(&build(&text), 40_000), expected, "{text}");
        }
    }
}

#[test]
fn a_multi_byte_character_at_any_position_causes_no_panic() {
    for sample in include_str!("non_ascii.txt").trim().split("\n\n") {
        inputs::non_ascii::sweep(sample, |text| drop(read(text)));
    }
}
