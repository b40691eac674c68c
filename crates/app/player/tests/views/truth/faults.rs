//! Applies every rule to a test case, and shrinks a failing case to a minimal example.

use std::collections::BTreeMap;
use std::panic::catch_unwind;

use super::names::Names;
use super::play::{self, Stop};
use super::screen::{Breach, Screen};
use super::{
    blocking, cut_text, durations, marks, outcome, ownership, polling, repeats, room, split_keys, subject, word_count,
    written,
};

type Check = fn(&Screen<'_>) -> Vec<Breach>;

const CHECKS: [Check; 10] = [
    legibility,
    durations::check,
    outcome::check,
    subject::check,
    marks::check,
    polling::check,
    ownership::check,
    repeats::check,
    blocking::check,
    split_keys::check,
];

/// The first example for each rule that is broken.
pub type Faults = BTreeMap<&'static str, String>;

/// Returns the rules that a case breaks, or `None` if the case cannot be played.
pub fn of(case: &str) -> Option<Faults> {
    let Ok(stops) = catch_unwind(|| play::stops(case)) else { return Some([("panic", String::new())].into()) };
    let stops = stops?;
    let (names, mut faults) = (Names::of(case, &stops), Faults::from_iter(written::check(case, &stops[0])));
    for stop in &stops {
        for (rule, example) in &stop.misfits {
            faults.entry(rule).or_insert_with(|| example.clone());
        }
        for picture in &stop.pictures {
            let screens = Screen::all(stop, picture);
            let breaches = screens.iter().flat_map(|it| {
                CHECKS.map(|check| check(it)).into_iter().chain([names.check(it), word_count::check(case, it)])
            });
            let cut = screens.iter().filter(|_| stop.is_result).flat_map(cut_text::check);
            let of_room = [room::check_folding(stop, picture), room::check_buttons(stop, picture)].concat();
            for (rule, example) in breaches.flatten().chain(cut).chain(of_room).chain(changed_headline(stop, picture)) {
                faults.entry(rule).or_insert_with(|| format!("at {}, {:?}: {example}", stop.time, picture.size));
            }
        }
    }
    Some(faults)
}

/// Reports illegible items. This also detects a picture that is too tall, because such a picture is scaled down.
fn legibility(screen: &Screen<'_>) -> Vec<Breach> {
    picture::check::flaws(screen.picture, &[]).iter().map(|flaw| ("illegible", flaw.to_string())).collect()
}

fn changed_headline(stop: &Stop, picture: &picture::Picture) -> Option<Breach> {
    let [widest, own] = [&*stop.pictures[0], picture].map(|it| it.headline.as_ref().map(|headline| headline.kind));
    // Compared runs that do not fit side by side are shown one at a time.
    let differs = own != widest && stop.states.len() == 1;
    differs.then(|| ("headline depends on the size", format!("{own:?}, not {widest:?}")))
}

/// Minimizes a failing case. It keeps removing lines, actions, options and names while the case still fails.
pub fn shrink(case: &str, fails: impl Fn(&str) -> bool) -> String {
    let mut lines: Vec<String> = case.lines().map(str::to_owned).collect();
    loop {
        let before = lines.clone();
        for index in (0..lines.len()).rev() {
            let with = |line: &String| [&lines[..index], std::slice::from_ref(line), &lines[index + 1..]].concat();
            if let Some(smaller) = shorter(&lines[index]).iter().map(with).find(|lines| fails(&lines.join("\n"))) {
                lines = smaller;
            }
        }
        lines.retain(|line| !line.is_empty());
        if lines == before {
            return lines.join("\n");
        }
    }
}

fn shorter(line: &str) -> Vec<String> {
    let parts = super::screen::pattern!(r";[^;]+| [\w.]+=[^ ;]+( vs \w+)?|,[\w-]+|\.\.\d+").find_iter(line);
    let cuts = parts.map(|part| [&line[..part.start()], &line[part.end()..]].concat());
    std::iter::once(String::new()).chain(cuts).collect()
}

#[test]
fn shrinking_keeps_only_what_the_failure_needs() {
    let case = "topic layers=all\ngroup A,B commit=before vs after\np send orders k1..9\nA crash; restart";
    let fails = |case: &str| ["topic", "group A", "crash"].iter().all(|part| case.contains(part));
    assert_eq!(shrink(case, fails), "topic\ngroup A\nA crash");
}
