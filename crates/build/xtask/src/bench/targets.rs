//! Measures the engine's cases, and judges the medians of their rounds against the targets.
//!
//! No absolute time has a target. `tests/bench/engine.mjs` compares times with those of the reference release.

use std::collections::BTreeMap;

use anyhow::Result;

use super::pairs::{self, Pair};
use super::programs::{self, Build, Programs};
use super::releases::BASELINE;
use crate::files;

const MIB: f64 = 1_048_576.0;

/// The cases of `tests/bench/workloads`.
const LOADED: &str = "loaded 50";
const LOADED_AUDITED: &str = "audited loaded 50";
const CONSUMED: &str = "consumed 25";
const CONSUMED_AUDITED: &str = "audited consumed 25";
const LOADED_SHORT: &str = "loaded 5";
const FRAMES: &str = "frames 10";
const SEEK: &str = "seek";
const FEW: &str = "partitions 6 400 400";
const MANY: &str = "partitions 6 4000 400";
const MANY_BUSY: &str = "partitions 6 4000 4000";
const LARGEST: &str = "partitions 64 4096 400";
const ENDLESS: &str = "endless";

const ROUNDS_MAX: usize = 9;

/// Each case with its rounds, and whether the baseline runs it too.
const CASES: [(&str, usize, bool); 12] = [
    (CONSUMED_AUDITED, 1, false),
    (CONSUMED, 1, false),
    (LOADED_AUDITED, 1, false),
    (LOADED, ROUNDS_MAX, true),
    (LOADED_SHORT, 1, false),
    (FRAMES, 3, true),
    (SEEK, 1, false),
    (FEW, 5, false),
    (MANY, 3, false),
    (MANY_BUSY, 5, false),
    (LARGEST, 1, false),
    (ENDLESS, 1, false),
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
    AtLeast(f64),
    AtMost(f64),
    None,
}

/// A line of the table: what it shows, its decimals, its target, and its value in a build of this engine.
type Row<'a> = (&'a str, usize, Target, &'a dyn Fn(Build) -> f64);

/// Runs every case and prints the table. Returns whether all targets are met.
pub fn measure(programs: &Programs) -> Result<bool> {
    println!("measuring the engine (12 to 25 min)");
    let mut figures = Figures::default();
    // Rounds of one case lie far apart, so that a slow phase of the machine spoils only one of them.
    for round in 0..ROUNDS_MAX {
        println!("  round {} of {ROUNDS_MAX}", round + 1);
        for (case, _, has_baseline) in CASES.into_iter().filter(|(_, rounds, _)| round < *rounds) {
            for (is_wasm, is_baseline) in [(false, false), (false, true), (true, false), (true, true)] {
                if has_baseline || !is_baseline {
                    let build = Build { is_baseline, is_wasm };
                    figures.add(case, build, programs::figures(&mut programs.command(build, case))?);
                }
            }
        }
        for pair in PAIRS.into_iter().filter(|_| round % 3 == 0) {
            for build in [false, true].map(|is_wasm| Build { is_baseline: false, is_wasm }) {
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
        median(self.rounds(case, build, name).collect())
    }

    fn rounds(&self, case: &'static str, build: Build, name: &str) -> impl Iterator<Item = f64> {
        self.0.get(&(case, build, name.to_owned())).into_iter().flatten().copied()
    }

    /// The baseline runs right after this engine in each round, so the machine's speed is most alike within a round.
    fn speedup(&self, case: &'static str, build: Build) -> f64 {
        let baseline = self.rounds(case, Build { is_baseline: true, ..build }, "ms");
        median(baseline.zip(self.rounds(case, build, "ms")).map(|(baseline, own)| baseline / own).collect())
    }

    fn table(&self) -> (String, bool) {
        let baseline = |build| Build { is_baseline: true, ..build };
        let per_record = |build| self.median(LOADED, build, "bytes") / self.median(LOADED, build, "records");
        let growth = |large, small, name, build| self.median(large, build, name) / self.median(small, build, name);
        let limit = self.median(ENDLESS, Build { is_baseline: false, is_wasm: true }, "limit-bytes") / MIB;
        let (linear, slight, none) = (Target::AtMost(11.0), Target::AtMost(1.1), Target::None);
        let rows: [Row; 20] = [
            ("Loaded cluster: seconds for a million records", 2, none, &|it| self.median(LOADED, it, "ms") / 1e3),
            ("  times as fast as the baseline", 2, Target::AtLeast(2.0), &|it| self.speedup(LOADED, it)),
            ("  the same in steps of 16 ms, as when it plays", 2, none, &|it| self.speedup(FRAMES, it)),
            ("Bytes per record", 0, Target::AtMost(400.0), &per_record),
            ("  in the baseline", 0, none, &|it| per_record(baseline(it))),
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
        let mut table =
            format!("{:<58}{:>8}{:>8}  target\n", format!("The engine (baseline: {BASELINE})"), "native", "wasm");
        let mut is_met = true;
        for (what, decimals, target, value) in rows {
            let [native, wasm] = [false, true].map(|is_wasm| value(Build { is_baseline: false, is_wasm }));
            let judged = match target {
                Target::AtLeast(least) => Some((format!("at least {least}"), native >= least && wasm >= least)),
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
            let (engine, platform) =
                (if build.is_baseline { BASELINE } else { "current" }, if build.is_wasm { "wasm" } else { "native" });
            format!("{case:<24}{engine:<9}{platform:<8}{name:<18}{rounds:.2?}\n")
        };
        self.0.iter().map(line).collect()
    }
}

fn median(mut values: Vec<f64>) -> f64 {
    values.sort_by(f64::total_cmp);
    values.get(values.len() / 2).copied().unwrap_or(f64::NAN)
}
