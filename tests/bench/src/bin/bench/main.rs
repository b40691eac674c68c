//! `bench [REPORT]`: partitioners, assignors, producers and rebalances, natively, in wasm and beside their originals.
//!
//! Everything that is compared is measured in one run on one machine. It prints a line for each target, and writes
//! every figure to the file `REPORT`.

mod measure;
mod peers;
mod targets;

use std::process::ExitCode;

use bench::{assign, rebalance};
use measure::{Figures, Rounds, best_ns, keep_best};

const LENGTHS: [usize; 4] = [8, 16, 32, 64];
/// How often a side goes through all its cases. A shared machine runs at half its speed for seconds on end, so
/// the rounds of one figure have to lie far apart.
const PASSES: usize = 20;
/// The same for the simulations, whose median counts.
const ROUNDS: usize = 15;

fn main() -> ExitCode {
    let mut figures = native();
    figures.extend(peers::wasm());
    figures.extend(peers::java());
    figures.extend(peers::librdkafka());
    let is_met = targets::judge(&figures);
    if let Some(report) = std::env::args().nth(1) {
        let lines: Vec<String> = figures.iter().map(|(name, value)| format!("{name:<60} {value:>16.4}\n")).collect();
        if let Err(error) = std::fs::write(&report, lines.concat()) {
            eprintln!("cannot write {report}: {error}");
            return ExitCode::FAILURE;
        }
        println!("Every figure: {report}");
    }
    if is_met { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// One round of a simulated minute of 10,000 records a second, from `send` to the log.
fn minutes(rounds: &mut Rounds) {
    for (name, scenario) in [("fill-the-buffer", bench::fill_the_buffer()), ("keep-up", bench::keep_up())] {
        let (records, seconds, _) = measure::timed(|| {
            let timeline = bench::run(scenario, bench::FILL_SECONDS);
            (bench::records(&timeline), timeline)
        });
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
        let mut timeline = rebalance::settled(kind);
        let (_, seconds, ()) = measure::timed(|| (rebalance::join(kind, &mut timeline), ()));
        rounds.add(format!("native/rebalance-ms/{name}"), seconds * 1_000.0);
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
