//! Tests a search that distributes its tasks among several runners.

use engine::rng::Stream;
use failures::{Outcome, Phase, Report, Runner, Search, Task};
use serde::Serialize;
use serde::de::DeserializeOwned;

use crate::search::{setup, start};

/// Serializes and deserializes a value, as sending it to a worker would.
fn sent<T: Serialize + DeserializeOwned>(value: &T) -> T {
    serde_json::from_str(&serde_json::to_string(value).expect("it is plain data")).expect("it can be read back")
}

fn in_steps(mut search: Search) -> Report {
    while search.step() {}
    search.report()
}

/// Runs up to `width` tasks at once and finishes them in random order. Returns the report and the task count.
fn shuffled(mut search: Search, width: usize, mut run: impl FnMut(usize, &Task) -> Outcome) -> (Report, usize) {
    let (mut random, mut under_way, mut count) = (Stream::new(0, "order", ""), Vec::new(), 0);
    while search.progress().phase != Phase::Done {
        let room = width - under_way.len();
        under_way.extend(std::iter::from_fn(|| search.next_task()).take(room));
        let index = random.below(under_way.len() as u64) as usize;
        search.finish(sent(&run(index, &sent(&under_way.swap_remove(index)))));
        count += 1;
    }
    (search.report(), count)
}

#[test]
fn findings_and_remedies_depend_neither_on_the_runners_nor_on_the_order() {
    for (name, runs) in [("acks-1", 25), ("pipeline", 10)] {
        let search = || {
            let mut search = start(&setup(name), runs);
            search.search_remedies();
            search
        };
        let expected = in_steps(search());
        assert!(expected.findings.iter().any(|it| it.remedy.is_some()), "{name}");
        for width in [2, 16] {
            let mut runners = Vec::from_iter((0..width).map(|_| Runner::default()));
            assert_eq!(shuffled(search(), width, |index, task| runners[index].run(task)).0, expected, "{name}");
        }
    }
}

#[test]
fn what_a_runner_keeps_changes_no_outcome_and_more_runners_need_no_more_tasks() {
    let mut runner = Runner::default();
    let alone = shuffled(start(&setup("acks-1"), 80), 1, |_, task| {
        let outcomes = [runner.run(task), Runner::default().run(task)];
        let [warm, cold] = outcomes.each_ref().map(|it| serde_json::to_string(it).unwrap());
        assert_eq!(warm, cold);
        outcomes[0].clone()
    });
    // When all plans run at once, a task cannot know which schedules were already tried.
    assert_eq!(shuffled(start(&setup("acks-1"), 80), 100, |_, task| runner.run(task)), alone);
}

#[test]
fn steps_take_over_from_lost_workers_and_late_outcomes_are_ignored() {
    let mut search = start(&setup("acks-1"), 12);
    let tasks = Vec::from_iter(std::iter::from_fn(|| search.next_task()));
    let mut runner = Runner::default();
    tasks.iter().skip(1).step_by(2).for_each(|task| search.finish(runner.run(task)));
    while search.step() {}
    tasks.iter().for_each(|task| search.finish(runner.run(task)));
    assert_eq!(search.report(), in_steps(start(&setup("acks-1"), 12)));
}

#[test]
fn a_step_adds_at_most_one_run() {
    let mut search = start(&setup("acks-1"), 12);
    let mut runs = vec![0];
    while search.progress().phase != Phase::Done {
        search.step();
        runs.push(search.progress().runs);
    }
    runs.dedup();
    assert_eq!(runs, Vec::from_iter(0..=12));
}
