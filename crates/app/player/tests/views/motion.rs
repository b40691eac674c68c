//! Films every view while it plays and while random controls are pressed, and checks the frames in mid-animation.
//!
//! `VIEW=id` and `SEED=N` narrow it, and `SEEDS=N` runs more. A failure is reported as a short case. After fixing the
//! bug, add that case to `motion/cases.txt`. `CASES=FILE` checks another file, and `FRAMES=FOLDER` saves every frame of
//! its cases as SVG.

mod film;
mod journeys;
mod pace;
mod rules;
mod scenes;
mod trips;

use std::collections::BTreeSet;
use std::{env, fs};

use picture::Theme;
use views::View;

use crate::presses::case::{Case, Press};
use crate::presses::{self, offers};
use crate::sampling::Dice;
use crate::support::is_chosen;
use film::Film;
use rules::Breach;

const SEEDS: u64 = 10;
/// How many of them run unless `SEEDS` is set.
const SEEDS_USUAL: usize = 1;
const PRESSES: usize = 6;
/// The real time between two presses. Most presses interrupt an animation.
const WAITS_MS: [u64; 5] = [200, 400, 700, 1_100, 2_400];

fn random_case(view: View, seed: u64) -> (Case, Film) {
    let mut dice = Dice::new(seed, "motion", view.id());
    let mut case = Case { setup: presses::setup(view, seed), presses: Vec::new() };
    let mut film = Film::open(&case.setup);
    for _ in 0..PRESSES {
        let name = offers::choose(film.picture(), &mut dice).map_or(film::PLAY.to_owned(), |offer| offer.name);
        let press = Press { name, wait_ms: dice.pick(&WAITS_MS) };
        film.press(&press).expect("it is offered");
        case.presses.push(press);
    }
    (case, film)
}

/// Removes the presses that are not needed to break a rule.
fn shortened(mut case: Case, mut breach: Breach) -> (Case, Breach) {
    for index in (0..case.presses.len()).rev() {
        let mut shorter = case.clone();
        shorter.presses.remove(index);
        let breaches = Film::of(&shorter).map(|film| rules::check(&film)).unwrap_or_default();
        if let Some(found) = breaches.into_iter().find(|found| found.rule == breach.rule) {
            case = shorter;
            breach = found;
        }
    }
    (case, breach)
}

#[test]
fn random_presses_move_things_by_the_rules() {
    let count_max = if env::var_os("SEEDS").is_some() { usize::MAX } else { SEEDS_USUAL };
    let mut reports = Vec::new();
    for view in View::ALL.into_iter().filter(|view| is_chosen(view.id())) {
        // One small case for each view and rule is enough.
        let mut reported = BTreeSet::new();
        for seed in seeds::up_to(SEEDS).take(count_max) {
            let (case, film) = random_case(view, seed);
            for breach in rules::check(&film).into_iter().filter(|breach| reported.insert(breach.rule)) {
                let (case, breach) = shortened(case.clone(), breach);
                reports.push(format!("# Seed {seed}: {breach}\n{case}"));
            }
        }
    }
    assert!(reports.is_empty(), "{}", reports.join("\n"));
}

#[test]
fn saved_cases_move_things_by_the_rules() {
    let path = env::var("CASES").unwrap_or_else(|_| "tests/views/motion/cases.txt".to_owned());
    let text = fs::read_to_string(path).expect("the file of cases exists");
    let mut reports = Vec::new();
    for (number, case) in text.split("\n\n").map(Case::parse).enumerate() {
        if !is_chosen(case.setup.view.id()) {
            continue;
        }
        let film = Film::of(&case).unwrap_or_else(|name| panic!("{name} is not offered in\n{case}"));
        if let Ok(folder) = env::var("FRAMES") {
            save(&film, &format!("{folder}/{number}"));
        }
        let breaches = Vec::from_iter(rules::check(&film).iter().map(|breach| format!("# {breach}\n")));
        if !breaches.is_empty() {
            reports.push(format!("{}{case}", breaches.concat()));
        }
    }
    assert!(reports.is_empty(), "{}", reports.join("\n"));
}

fn save(film: &Film, stem: &str) {
    for (index, frame) in film.frames.iter().enumerate() {
        for (name, theme) in [("light", Theme::Light), ("dark", Theme::Dark)] {
            fs::write(format!("{stem}-{name}-{index}.svg"), picture::svg(frame, theme)).expect("the folder exists");
        }
    }
}
