//! `bench [REPORT]`: partitioners, assignors, producers and rebalances, natively, in wasm and beside their originals.
//!
//! Everything that is compared is measured in one run on one machine. It prints a line for each target, and writes
//! every figure to the file `REPORT`.
//!
//! `bench --time CASE` prints the milliseconds of one simulation, which `clients.mjs` compares with the reference's.
//!
//! It does not use clap, because it is also compiled in the reference build's workspace, which lacks that crate.

mod measure;
mod peers;
mod targets;

use std::process::ExitCode;

use bench::{assign, rebalance};
use engine::Scenario;
use measure::{Figures, Rounds, best_ns, keep_best};

const LENGTHS: [usize; 4] = [8, 16, 32, 64];
/// How often a side goes through all its cases. A shared machine runs at half its speed for seconds on end, so
/// the rounds of one figure have to lie far apart.
const PASSES: usize = 20;
/// The same for the simulations, whose median counts.
const ROUNDS: usize = 15;

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    match &arguments[..] {
        [option, case] if option == "--time" => print_time(case),
        _ => measure_all(arguments.first()),
    }
}

fn print_time(case: &str) -> ExitCode {
    let seconds = if let Some(kind) = rebalance::KINDS.iter().position(|(name, ..)| *name == case) {
        join_seconds(kind)
    } else if let Some((_, scenario)) = busy_producers().into_iter().find(|(name, _)| *name == case) {
        let (_, seconds) = run_minute(scenario);
        seconds
    } else {
        eprintln!("There is no case \"{case}\". Try \"keep-up\" or \"eager\".");
        return ExitCode::FAILURE;
    };
    println!("{}", seconds * 1_000.0);
    ExitCode::SUCCESS
}

fn measure_all(report: Option<&String>) -> ExitCode {
    let mut figures = native();
    figures.extend(peers::wasm());
    figures.extend(peers::java());
    figures.extend(peers::librdkafka());
    let is_met = targets::judge(&figures);
    if let Some(report) = report {
        let lines: Vec<String> = figures.iter().map(|(name, value)| format!("{name:<60} {value:>16.4}\n")).collect();
        if let Err(error) = std::fs::write(report, lines.concat()) {
            eprintln!("cannot write {report}: {error}");
            return ExitCode::FAILURE;
        }
        println!("Every figure: {report}");
    }
    if is_met { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

fn busy_producers() -> [(&'static str, Scenario); 2] {
    [("fill-the-buffer", bench::fill_the_buffer()), ("keep-up", bench::keep_up())]
}

/// The records that reach the logs, and the seconds that it takes.
fn run_minute(scenario: Scenario) -> (u64, f64) {
    let (records, seconds, _) = measure::timed(|| {
        let timeline = bench::run(scenario, bench::FILL_SECONDS);
        (bench::records(&timeline), timeline)
    });
    (records, seconds)
}

fn join_seconds(kind: usize) -> f64 {
    let mut timeline = rebalance::settled(kind);
    let (_, seconds, ()) = measure::timed(|| (rebalance::join(kind, &mut timeline), ()));
    seconds
}

/// One round of a simulated minute of 10,000 records a second, from `send` to the log.
fn minutes(rounds: &mut Rounds) {
    for (name, scenario) in busy_producers() {
        let (records, seconds) = run_minute(scenario);
        rounds.add(format!("native/{name}-minute-seconds"), seconds);
        rounds.add(format!("native/{name}-records-per-second"), records as f64 / seconds);
    }
}

/// One pass over the assignments, in milliseconds.
fn assignments(figures: &mut Figures) {
    for (number, case, size) in assign::rows() {
        let group = assign::Group::new(size, case, number);
        let name = format!("native/{}", assign::figure(number, case, size));
        keep_best(figures, name, measure::best_ms(|| group.run(number)));
    }
}

/// One round of a member joining a large group, in milliseconds.
fn rebalances(rounds: &mut Rounds) {
    for (kind, (name, ..)) in rebalance::KINDS.iter().enumerate() {
        rounds.add(format!("native/rebalance-ms/{name}"), join_seconds(kind) * 1_000.0);
    }
}

/// One pass over the hashes, in nanoseconds.
fn hashes(key_sets: &[Vec<Vec<u8>>], figures: &mut Figures) {
    for (length, keys) in LENGTHS.iter().zip(key_sets) {
        let mut out = Vec::with_capacity(bench::KEYS);
        for (function, client) in [("murmur2", "java"), ("crc32", "librdkafka")] {
            let one = best_ns(bench::KEYS, || bench::place_one_by_one(client, keys));
            let many = best_ns(bench::KEYS, || bench::place_many(client, keys, &mut out));
            keep_best(figures, format!("native/{function}-one/{length}"), one);
            keep_best(figures, format!("native/{function}-many/{length}"), many);
        }
    }
}

fn native() -> Figures {
    let mut figures = Figures::new();
    // The keys are made first, so that they lie in order in the heap, as Java's do.
    let key_sets = LENGTHS.map(bench::keys);
    for _ in 0..PASSES {
        hashes(&key_sets, &mut figures);
        assignments(&mut figures);
    }
    let mut rounds = Rounds::default();
    for _ in 0..ROUNDS {
        rebalances(&mut rounds);
        minutes(&mut rounds);
    }
    figures.extend(rounds.medians());
    figures
}
