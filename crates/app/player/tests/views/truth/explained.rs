//! Checks explanations and countdowns against what the simulation then does, on random figures.

mod agreement;
mod countdowns;
mod removal;

use engine::rng::Stream;
use engine::{Duration, Scenario, Time, Timeline};
use player::figures::FigureRun;
use run_stats::RunStats;

use super::screen::Breach;
use super::{DRAFTS_MAX, cases, faults, generate};

const SEEDS: u64 = 60;
/// The views whose figures have the faults, groups and transactions that explanations are about.
const STORIES: [&str; 5] = ["overview", "group", "transaction", "replication", "pipeline"];
/// When a run is looked at, in milliseconds after each scripted command.
const DELAYS: [u64; 3] = [50, 1_500, 12_000];

pub struct Case {
    pub text: String,
    pub scenario: Scenario,
    pub times: Vec<Time>,
}

impl Case {
    fn new(text: &str) -> Option<Case> {
        let run = FigureRun::new(&figure::parse_with_configs(text).ok()?, &[]).ok()?;
        let scenario = slices::at_once(run.open()).timeline(0).scenario().clone();
        let commands =
            scenario.script.iter().filter(|scripted| !matches!(scripted.command, engine::Command::Send { .. }));
        let starts = commands.map(|scripted| Time::ZERO + scripted.at).chain([run.end()]);
        let mut times =
            Vec::from_iter(starts.flat_map(|start| DELAYS.map(|delay| start + Duration::from_millis(delay))));
        times.sort();
        times.dedup();
        Some(Case { text: text.to_owned(), scenario, times })
    }
}

pub fn run_until(scenario: &Scenario, time: Time) -> Option<Timeline<RunStats>> {
    let mut timeline = Timeline::new(scenario.clone(), RunStats::default()).ok()?;
    timeline.seek(time);
    Some(timeline)
}

/// Checks what holds for every list: it is never empty, its chains are in order, and no cause lies in the future.
fn well_formed(case: &Case) -> Vec<Breach> {
    let mut timeline = run_until(&case.scenario, Time::ZERO).expect("the case runs");
    let mut breaches = Vec::new();
    for time in &case.times {
        timeline.seek(*time);
        let all = explain::explain_all(&timeline);
        breaches.extend(all.is_empty().then(|| ("nothing is explained", format!("at {time}"))));
        for explanation in &all {
            let times = Vec::from_iter(explanation.causes.iter().map(|cause| cause.moment.time));
            let rules = [
                ("causes out of order", !times.is_sorted() || times.last() > Some(time) || times.len() > 4),
                ("deadline in the past", explanation.until().is_some_and(|until| until < *time)),
                ("empty wording", explanation.headline.iter().chain(&explanation.detail).any(String::is_empty)),
                (
                    "green beside a problem",
                    explanation.color == explain::Color::Green && all.iter().any(|it| it.color > explain::Color::Green),
                ),
            ];
            let broken = rules.into_iter().filter(|(_, is_broken)| *is_broken);
            breaches.extend(broken.map(|(rule, _)| (rule, format!("at {time}: {}", explanation.headline[0]))));
        }
    }
    breaches
}

fn breaches(case: &Case) -> Vec<Breach> {
    [well_formed(case), countdowns::check(case), removal::check(case), agreement::check(case)].concat()
}

#[test]
fn random_figures_are_explained_truthfully() {
    let mut failures = Vec::new();
    for seed in seeds::up_to(SEEDS) {
        for view in STORIES {
            let mut dice = Stream::new(seed, "explained", view);
            let case = (0..DRAFTS_MAX).find_map(|_| Case::new(&generate::figure(view, &mut dice))).unwrap();
            for (rule, _) in breaches(&case) {
                // One small case for each rule is enough.
                if failures.iter().all(|(known, _)| *known != rule) {
                    let example = |text: &str| breaches(&Case::new(text)?).into_iter().find(|breach| breach.0 == rule);
                    let small = faults::shrink(&case.text, |text| text.starts_with(view) && example(text).is_some());
                    println!("# {rule} (SEED={seed}) {}\n{small}\n", example(&small).unwrap().1);
                }
                failures.push((rule, seed));
            }
        }
    }
    failures.dedup();
    assert!(failures.is_empty(), "rules and seeds: {failures:?}");
}

#[test]
fn saved_figures_are_explained_truthfully() {
    let file = std::fs::read_to_string("tests/views/truth/explained/cases.txt").unwrap();
    for (title, text) in cases(&file) {
        let case = Case::new(text).unwrap_or_else(|| panic!("{title}: the case cannot be played"));
        assert_eq!(breaches(&case), [], "{title}");
    }
    assert!(cases(&file).next().is_some(), "the file has no case");
}
