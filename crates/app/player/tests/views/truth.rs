//! Property tests that check every view for false or missing information, using random figures and actions.
//!
//! `SEEDS=N` sets the number of seeds, `FROM=N` sets the first seed, and `SEED=N` runs a single seed. `VIEW=id` selects
//! one view. `CASES=FILE` checks a file in the format of `truth/cases.txt`.

mod blocking;
mod claims;
mod cut_text;
mod durations;
mod explained;
mod faults;
mod generate;
mod goals;
mod marks;
mod names;
mod outcome;
mod ownership;
mod play;
mod polling;
mod repeats;
mod room;
mod screen;
mod split_keys;
mod state;
mod subject;
mod word_count;
mod written;

use std::collections::BTreeMap;
use std::env;

use engine::rng::Stream;
use views::View;

const SEEDS: u64 = 7;
/// The maximum number of attempts to generate a valid figure from one seed.
const DRAFTS_MAX: usize = 50;

/// Splits a file at blank lines, and returns the heading comment and the text of each case.
fn cases(file: &str) -> impl Iterator<Item = (&str, &str)> {
    file.split("\n\n").filter_map(|block| block.trim().strip_prefix("# ")?.split_once('\n'))
}

fn random_case(view: &str, seed: u64) -> (String, faults::Faults) {
    let mut dice = Stream::new(seed, "truth", view);
    let played = (0..DRAFTS_MAX).find_map(|_| {
        let case = play::with_presses(&generate::figure(view, &mut dice), &mut dice)?;
        faults::of(&case).map(|faults| (case, faults))
    });
    played.unwrap_or_else(|| panic!("no figure of {view} compiles with seed {seed}"))
}

#[test]
fn random_figures_and_moves_are_drawn_truthfully() {
    let from: u64 = env::var("FROM").map_or(0, |seed| seed.parse().expect("FROM is a number"));
    let is_chosen = |view: &&str| env::var("VIEW").map_or(true, |ids| ids.split(',').any(|id| id == *view));
    let mut failures = BTreeMap::new();
    for seed in seeds::up_to(SEEDS).map(|seed| from + seed) {
        for view in View::ALL.map(View::id).into_iter().filter(is_chosen) {
            let (case, faults) = random_case(view, seed);
            for rule in faults.into_keys() {
                let seeds: &mut Vec<u64> = failures.entry((view, rule)).or_default();
                // One small case for each view and rule is enough.
                if seeds.is_empty() {
                    let example = |case: &str| faults::of(case)?.remove(rule);
                    // Keep the clients while shrinking, because a figure without them would fail for a different
                    // reason.
                    let clients = |case: &str| ["\ngroup", "\nshare-group", "begin"].iter().any(|it| case.contains(it));
                    let is_alike = |small: &str| small.starts_with(view) && clients(small) == clients(&case);
                    let small = faults::shrink(&case, |case| is_alike(case) && example(case).is_some());
                    println!("# {rule} (VIEW={view} SEED={seed}) {}\n{small}\n", example(&small).unwrap_or_default());
                }
                seeds.push(seed);
            }
        }
    }
    assert!(failures.is_empty(), "seeds by view and rule: {failures:?}");
}

#[test]
fn saved_figures_are_drawn_truthfully() {
    let path = env::var("CASES").unwrap_or_else(|_| "tests/views/truth/cases.txt".to_owned());
    let file = std::fs::read_to_string(path).expect("the file of cases exists");
    let mut failures = Vec::new();
    for (title, case) in
        cases(&file).filter(|(_, case)| case.split_whitespace().next().is_some_and(crate::support::is_chosen))
    {
        let faults = faults::of(case).unwrap_or_else(|| panic!("{title}: the case cannot be played"));
        failures.extend(faults.iter().map(|(rule, example)| format!("{title}: {rule} {example}")));
    }
    assert!(cases(&file).next().is_some(), "the file has no case");
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
