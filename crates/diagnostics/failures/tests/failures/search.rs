//! Running a search: its options, its progress and its report.

use engine::Scenario;
use failures::{Kind, Options, Phase, RUNS_MAX, Report, Search};

use crate::replay;

pub fn data(path: &str) -> String {
    std::fs::read_to_string(format!("{}/../../../tests/data/{path}", env!("CARGO_MANIFEST_DIR")))
        .expect("the file exists")
}

pub fn parse(text: &str) -> Scenario {
    course::scenario_from_text(text).unwrap_or_else(|error| panic!("{error}"))
}

pub fn setup(name: &str) -> Scenario {
    parse(&data(&format!("failures/{name}.toml")))
}

pub fn start(scenario: &Scenario, runs: u32) -> Search {
    Search::new(scenario, Options { runs, seed: 0, ..Options::default() }).expect("the scenario is valid")
}

/// Every finding is checked from its link.
pub fn finish(mut search: Search) -> Report {
    while search.step() {}
    let report = search.report();
    report.findings.iter().chain(&report.kafka_bugs).for_each(replay::check);
    report
}

/// Checks every kind that is found and its number of faults, as in `"lost 1, unavailable 2"`.
#[track_caller]
pub fn expect(scenario: &Scenario, runs: u32, expected: &str) -> Report {
    let report = finish(start(scenario, runs));
    let found = Vec::from_iter(report.findings.iter().map(|it| format!("{} {}", it.kind.name(), it.faults.len())));
    assert_eq!((report.runs, found.join(", ")), (runs, expected.to_owned()));
    report
}

#[test]
fn a_seed_decides_the_schedules() {
    let course = |seed| {
        let mut search = Search::new(&setup("acks-1"), Options { runs: 40, seed, ..Options::default() }).unwrap();
        let steps = Vec::from_iter(std::iter::from_fn(|| search.step().then(|| search.progress())));
        (steps, search.report())
    };
    let first = course(1);
    assert_eq!(first, course(1));
    assert_ne!(first.0, course(2).0);
}

#[test]
fn findings_come_while_the_search_goes_on() {
    let mut search = Search::new(&setup("acks-1"), Options::default()).unwrap();
    let mut before = search.progress();
    while search.report().finding(Kind::Lost).is_none() {
        before = search.progress();
        assert!(search.step());
    }
    let progress = search.progress();
    assert_eq!((progress.phase, progress.runs_max), (Phase::Searching, 1_000));
    assert!(progress.runs < 20 && progress.revision > before.revision);
}

#[test]
fn bad_input_is_refused() {
    for runs in [0, RUNS_MAX + 1] {
        assert_eq!(
            Search::new(&setup("safe"), Options { runs, seed: 0, ..Options::default() }).err().unwrap().code,
            "failures.runs"
        );
    }
    assert!(Search::new(&setup("safe"), Options { runs: 100_000, ..Options::default() }).is_ok());
    assert!(Search::new(&Scenario::empty(0), Options::default()).is_err());
}
