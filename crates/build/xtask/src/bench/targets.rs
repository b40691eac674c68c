//! Measures the engine's cases, and judges the medians of their rounds against the targets.
//!
//! No absolute time has a target. `tests/bench/engine.mjs` compares times with those of the reference release.

use std::collections::BTreeMap;

use anyhow::Result;

use super::pairs::{self, Pair};
use super::programs::{self, Build, Programs};
use crate::files;

const MIB: f64 = 1_048_576.0;

/// The cases of `tests/bench/workloads`.
const LOADED: &str = "loaded 50";
const LOADED_AUDITED: &str = "audited loaded 50";
const CONSUMED: &str = "consumed 25";
const CONSUMED_AUDITED: &str = "audited consumed 25";
const LOADED_SHORT: &str = "loaded 5";
const SEEK: &str = "seek";
const FEW: &str = "partitions 6 400 400";
const MANY: &str = "partitions 6 4000 400";
const MANY_BUSY: &str = "partitions 6 4000 4000";
const LARGEST: &str = "partitions 64 4096 400";
const ENDLESS: &str = "endless";

const ROUNDS_MAX: usize = 9;

/// Each case with its rounds.
const CASES: [(&str, usize); 11] = [
    (CONSUMED_AUDITED, 1),
    (CONSUMED, 1),
    (LOADED_AUDITED, 1),
    (LOADED, ROUNDS_MAX),
    (LOADED_SHORT, 1),
    (SEEK, 1),
    (FEW, 5),
    (MANY, 3),
    (MANY_BUSY, 5),
    (LARGEST, 1),
    (ENDLESS, 1),
];

/// The comparisons of time that are too close to their targets for runs in a row. They run in every third round.
const PAIRS: [Pair; 4] =
    [(LOADED_AUDITED, LOADED, 1), (CONSUMED_AUDITED, CONSUMED, 1), (LOADED, LOADED_SHORT, 10), (MANY_BUSY, FEW, 10)];
const PAIRED: &str = "paired-ratio";

/// The values of each figure's rounds, by case, build and name.
#[derive(Default)]
struct Figures(BTreeMap<(&'static str, Build, String), Vec<f64>>);

/// A bound on a figure.
#[derive(Clone, Copy)]
enum Target {
    AtMost(f64),
    None,
}

/// A line of the table: what it shows, its decimals, its target, and its value in a build of this engine.
type Row<'a> = (&'a str, usize, Target, &'a dyn Fn(Build) -> f64);

/// Runs every case and prints the table. Returns whether all targets are met.
pub fn measure(programs: &Programs) -> Result<bool> {
    println!("measuring the engine (up to 25 min)");
    let mut figures = Figures::default();
    // Rounds of one case lie far apart, so that a slow phase of the machine spoils only one of them.
    for round in 0..ROUNDS_MAX {
        println!("  round {} of {ROUNDS_MAX}", round + 1);
        for (case, _) in CASES.into_iter().filter(|(_, rounds)| round < *rounds) {
            for build in Build::ALL {
                figures.add(case, build, programs::figures(&mut programs.command(build, case))?);
            }
        }
        for pair in PAIRS.into_iter().filter(|_| round % 3 == 0) {
            for build in Build::ALL {
                figures.add(pair.0, build, [(PAIRED.to_owned(), pairs::ratio(programs, build, pair)?)]);
            }
        }
    }
    let (table, is_met) = figures.table();
    files::write(&super::folder().join("engine.txt"), format!("{table}\n{}", figures.details()).as_bytes())?;
    println!("{table}Every figure and round: target/bench/engine.txt");
    Ok(is_met)
}

impl Figures {
    fn add(&mut self, case: &'static str, build: Build, round: impl IntoIterator<Item = (String, f64)>) {
        for (name, value) in round {
            self.0.entry((case, build, name)).or_default().push(value);
        }
    }

    /// Not a number if it was not measured, which misses any target.
    fn median(&self, case: &'static str, build: Build, name: &str) -> f64 {
        median(self.0.get(&(case, build, name.to_owned())).cloned().unwrap_or_default())
    }

    fn table(&self) -> (String, bool) {
        let per_record = |build| self.median(LOADED, build, "bytes") / self.median(LOADED, build, "records");
        let growth = |large, small, name, build| self.median(large, build, name) / self.median(small, build, name);
        let limit = self.median(ENDLESS, Build::Wasm, "limit-bytes") / MIB;
        let (linear, slight, none) = (Target::AtMost(11.0), Target::AtMost(1.1), Target::None);
        let rows: [Row; 17] = [
            ("Loaded cluster: seconds for a million records", 2, none, &|it| self.median(LOADED, it, "ms") / 1e3),
            ("Bytes per record", 0, Target::AtMost(400.0), &per_record),
            ("With the audit: times the time", 2, slight, &|it| self.median(LOADED_AUDITED, it, PAIRED)),
            ("  times the memory", 2, slight, &|it| growth(LOADED_AUDITED, LOADED, "bytes", it)),
            ("The same with a group: times the time", 2, slight, &|it| self.median(CONSUMED_AUDITED, it, PAIRED)),
            ("  times the memory", 2, slight, &|it| growth(CONSUMED_AUDITED, CONSUMED, "bytes", it)),
            ("Seek in a one-hour run: p95 in ms", 1, none, &|it| self.median(SEEK, it, "seek-p95-ms")),
            ("Ten times the duration: times the time", 1, linear, &|it| self.median(LOADED, it, PAIRED)),
            ("  times the memory", 1, linear, &|it| growth(LOADED, LOADED_SHORT, "bytes", it)),
            ("Ten times the partitions: times the time", 1, linear, &|it| growth(MANY, FEW, "ms", it)),
            ("  times the memory", 1, linear, &|it| growth(MANY, FEW, "bytes", it)),
            ("Ten times the partitions and the records: times the time", 1, Target::AtMost(13.0), &|it| {
                self.median(MANY_BUSY, it, PAIRED)
            }),
            ("  the same from runs in a row", 1, none, &|it| growth(MANY_BUSY, FEW, "ms", it)),
            ("  times the memory", 1, none, &|it| growth(MANY_BUSY, FEW, "bytes", it)),
            ("4,096 partitions on 64 brokers: seconds for 30 s", 2, none, &|it| self.median(LARGEST, it, "ms") / 1e3),
            ("Run until it stops: MiB", 0, Target::AtMost(limit), &|it| self.median(ENDLESS, it, "bytes") / MIB),
            ("  millions of records", 1, none, &|it| self.median(ENDLESS, it, "records") / 1e6),
        ];
        let mut table = format!("{:<58}{:>8}{:>8}  target\n", "The engine", "native", "wasm");
        let mut is_met = true;
        for (what, decimals, target, value) in rows {
            let [native, wasm] = Build::ALL.map(value);
            let judged = match target {
                Target::AtMost(most) => Some((format!("at most {most}"), native <= most && wasm <= most)),
                Target::None => None,
            };
            is_met &= judged.as_ref().is_none_or(|(_, is_met)| *is_met);
            let verdict = judged.map(|(bound, is_met)| format!("  {bound}: {}", if is_met { "met" } else { "MISSED" }));
            table += &format!("{what:<58}{native:>8.decimals$}{wasm:>8.decimals$}{}\n", verdict.unwrap_or_default());
        }
        (table, is_met)
    }

    fn details(&self) -> String {
        let line = |((case, build, name), rounds): (&(&str, Build, String), &Vec<f64>)| {
            let platform = if *build == Build::Wasm { "wasm" } else { "native" };
            format!("{case:<24}{platform:<8}{name:<18}{rounds:.2?}\n")
        };
        self.0.iter().map(line).collect()
    }
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or(f64::NAN)
}
