//! Presses random controls and menu entries in every view. `VIEW=id` and `SEED=N` narrow it, and `SEEDS=N` runs more.
//!
//! A failure is reported as a short case with pictures. After fixing the bug, add that case to `presses/cases.txt`.

pub mod case;
pub mod offers;
pub mod session;

use std::{env, fs};

use picture::{Size, Theme};
use views::View;

use crate::sampling::Dice;
use crate::support::is_chosen;
use case::{Case, Press, Setup};
use session::{Flaw, Session};

/// Each seed starts afresh, with another size and scenario.
const SEEDS: u64 = 24;
/// How many of them run unless `SEEDS` is set. The cases of fixed bugs cover more for the same time.
const SEEDS_USUAL: usize = 2;
const PRESSES: usize = 40;
const SIZES: [(f32, f32); 5] = [(1_284.0, 450.0), (351.0, 470.0), (638.0, 400.0), (1_012.0, 480.0), (375.0, 392.0)];
const WAITS_MS: [u64; 5] = [0, 50, 400, 400, 2_500];

/// Shipped scenarios, or else the playground's examples.
fn scenarios(view: View) -> &'static [&'static str] {
    match view.id() {
        "keys" => &["growing-topic", "two-libraries"],
        "producer" => &["two-libraries", "no-keys"],
        "topic" => &["shop", "shop", "pipeline-at-least-once", "share-group"],
        "overview" => &["shop", "transactions", "pipeline-exactly-once", "share-group", "two-libraries"],
        "transaction" => &["try-transactions", "try-transactions", "transactions"],
        "group" | "timeline" => &["try-rebalances", "try-rebalances", "growing-group"],
        "sequence" => &["transactions", "three-racks"],
        "pipeline" => &["billing-app", "billing-app", "pipeline-at-least-once", "pipeline-exactly-once"],
        "buffer" => &["full-buffer", "three-racks", "three-racks"],
        "cluster" => &["cross-rack", "three-racks"],
        "consumer" => &["committing-offsets", "poll-timeout", "shop", "billing-app"],
        "sizing" => &["size-a-topic", "shop"],
        _ => &["three-racks", "growing-topic"],
    }
}

pub fn setup(view: View, seed: u64) -> Setup {
    let scenario = scenarios(view)[seed as usize % scenarios(view).len()];
    let (width, height) = SIZES[seed as usize % SIZES.len()];
    Setup { view, scenario: scenario.to_owned(), size: Size::new(width, height), is_bare: seed % 5 < 3 }
}

/// Presses at random, and returns a report of the first flaw of each kind.
fn flaws(view: View, seed: u64) -> Vec<String> {
    let mut dice = Dice::new(seed, "presses", view.id());
    let mut case = Case { setup: setup(view, seed), presses: Vec::new() };
    let mut session = Session::open(&case.setup);
    let mut kinds = Vec::new();
    let mut reports = Vec::new();
    for number in 0..PRESSES {
        let Some(offer) = offers::choose(session.picture(), &mut dice) else {
            reports.push(format!("# Seed {seed}: nothing can be pressed.\n{case}"));
            break;
        };
        let wait_ms = dice.pick(&WAITS_MS);
        case.presses.push(Press { name: offer.name, wait_ms });
        for flaw in session.press(&offer.action, wait_ms) {
            if !kinds.contains(&flaw.kind) {
                kinds.push(flaw.kind);
                let (shortest, flaw) = case.shortened(flaw);
                reports.push(report(&format!("{}-{seed}-{number}", view.id()), &shortest, &flaw));
            }
        }
    }
    reports
}

/// Describes a flaw in the format of `cases.txt`, and saves the pictures from before and after the last press.
fn report(name: &str, case: &Case, flaw: &Flaw) -> String {
    let stem = format!("{}/presses-{name}", env!("CARGO_TARGET_TMPDIR"));
    for (moment, picture) in [("before", &flaw.before), ("after", &flaw.after)] {
        fs::write(format!("{stem}-{moment}.svg"), picture::svg(picture, Theme::Light)).expect("the folder exists");
    }
    format!("# {}\n# {stem}-*.svg\n{case}", flaw.message)
}

macro_rules! views {
    ($($id:ident)*) => {
        const _: () = assert!([$(stringify!($id)),*].len() == View::ALL.len(), "every view has a test");
        $(
            #[test]
            fn $id() {
                check_presses(stringify!($id));
            }
        )*
    };
}

/// Every press has a visible effect or a reason, and leaves a true and legible picture.
fn check_presses(id: &str) {
    let view = View::from_id(id).expect("there is such a view");
    let count_max = if env::var_os("SEEDS").is_some() { usize::MAX } else { SEEDS_USUAL };
    let seeds = seeds::up_to(SEEDS).take(count_max);
    let found: Vec<String> = seeds.filter(|_| is_chosen(id)).flat_map(|seed| flaws(view, seed)).collect();
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn the_cases_of_fixed_bugs_pass() {
    let text = fs::read_to_string("tests/views/presses/cases.txt").expect("the file exists");
    let cases = text.split("\n\n").map(Case::parse);
    let mut reports = Vec::new();
    for (number, case) in cases.enumerate().filter(|(_, case)| is_chosen(case.setup.view.id())) {
        match case.play() {
            Ok(flaws) => reports.extend(flaws.iter().map(|flaw| report(&format!("case-{number}"), &case, flaw))),
            Err(line) => reports.push(format!("# What the picture offers contradicts {line:?}.\n{case}")),
        }
    }
    assert!(reports.is_empty(), "{}", reports.join("\n"));
}

#[test]
fn a_receipt_begins_the_detail_line_of_a_problem_for_a_moment() {
    let case = Case::parse(
        "topic share-group 638x400 bare\nbroker:1/kill +2500ms\nbroker:1 > Start +400ms\nbroker:3/kill +50ms\n\
         broker:2/kill +2500ms\ntopic:tasks > Add a producer +2500ms",
    );
    let mut session = Session::open(&case.setup);
    let mut press = |name: &str, wait_ms: u64| {
        let offer = offers::find(session.picture(), name).expect("it is offered");
        session.press(&offer.action, wait_ms);
        session.picture().item("outcome").and_then(|item| item.label.clone()).expect("there is a headline")
    };
    for step in &case.presses {
        press(&step.name, step.wait_ms);
    }
    let receipt = "producer-2 was given a record to send.";
    let lines = [0, 0, 2_500].map(|wait_ms| press("producer:producer-2/send", wait_ms));
    assert!(lines[0].contains(receipt) && !lines[0].starts_with(receipt), "{lines:?}");
    assert!(lines[1].contains(&format!("{receipt} (2×)")) && !lines[2].contains(receipt), "{lines:?}");
}

views! {
    keys producer topic transaction group timeline sequence replication storage buffer cluster pipeline sizing consumer
    overview
}
