//! The `bench` command, which benchmarks the engine, the partitioners, the assignors and the published site.
//!
//! The benchmarks are in `tests/bench/`. Each part prints its targets and writes its measurements to `target/bench/`.
//! Timing targets are ratios between two measurements from the same run, never absolute times.

mod functions;
mod pairs;
mod programs;
mod reference_build;
mod targets;

use std::path::PathBuf;
use std::process::{Command, ExitCode};

use anyhow::{Context, Result, bail};

use crate::effort::Effort;
use crate::wasm_target::Toolchain;
use crate::{command, files, node_suite, site, wasm_target, workspace};

/// The parts that run without an option: what users feel, and the engine's speed and memory. They need only the two
/// sites, and must together finish in 20 minutes.
const DEFAULT_PARTS: [&str; 3] = ["--visits", "--smoothness", "--simulation"];

/// The option that runs every part, which takes hours.
const ALL_PARTS: &str = "--all";

/// The options that benchmark only the engine, and so do not need a build of the site.
const ON_ENGINE: [&str; 2] = ["--engine", "--engine-times"];

/// The option that benchmarks only the partitioners, the assignors and the simulated clients.
const ON_FUNCTIONS: &str = "--functions";

/// The benchmarks of the published site. Each entry contains a command-line option, a report name and a script.
const ON_SITE: [(&str, &str, &str); 12] = [
    ("--visits", "visits", "tests/bench/visits.mjs"),
    ("--smoothness", "smoothness", "tests/bench/smoothness.mjs"),
    ("--simulation", "simulation", "tests/bench/simulation.mjs"),
    ("--api", "failures", "tests/bench/failures.mjs"),
    ("--api", "workers", "tests/bench/workers.mjs"),
    ("--api", "identify", "tests/bench/identify.mjs"),
    ("--api", "logs", "tests/bench/logs.mjs"),
    ("--frames", "frames", "tests/bench/run.mjs"),
    ("--frames", "tasks", "tests/bench/tasks.mjs"),
    ("--frames", "clicks", "tests/bench/clicks.mjs"),
    ("--article", "article", "tests/bench/article.mjs"),
    ("--keys", "keys", "tests/bench/keys.mjs"),
];

/// Runs the benchmarks. `cargo xtask help` describes the options.
pub fn run(arguments: &[String]) -> Result<ExitCode> {
    let parts = chosen_parts(arguments)?;
    let is_wanted = |option: &str| parts.contains(&option);
    let toolchain = wasm_target::ensure()?;
    std::fs::create_dir_all(folder()).context("cannot create target/bench")?;
    let mut is_met = true;
    if ON_ENGINE.into_iter().any(is_wanted) {
        is_met &= report(&mut programs::build_comparison(toolchain)?, "reference")?;
    }
    if is_wanted("--engine") {
        is_met &= targets::measure(&programs::build(toolchain)?)?;
    }
    if is_wanted(ON_FUNCTIONS) {
        is_met &= functions::measure(toolchain)?;
    }
    if ON_SITE.iter().any(|(option, ..)| is_wanted(option)) {
        is_met &= measure_site(toolchain, is_wanted)?;
    }
    Ok(if is_met { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Returns the options of the parts to run.
fn chosen_parts(arguments: &[String]) -> Result<Vec<&str>> {
    let mut all = [&ON_ENGINE[..], &[ON_FUNCTIONS], &ON_SITE.map(|(option, ..)| option)].concat();
    all.dedup();
    match arguments {
        [] => Ok(DEFAULT_PARTS.into()),
        [option] if option == ALL_PARTS => Ok(all),
        [option] if all.contains(&option.as_str()) => Ok(vec![option]),
        _ => bail!("bench takes one of {ALL_PARTS}, {}; got {arguments:?}", all.join(", ")),
    }
}

fn measure_site(toolchain: Toolchain, is_wanted: impl Fn(&str) -> bool) -> Result<bool> {
    println!("building the site of this checkout");
    site::assemble(toolchain, Effort::Publish, &workspace::dist())?;
    let reference = reference_build::site(toolchain)?;
    let mut is_met = true;
    for (_, name, script) in ON_SITE.into_iter().filter(|(option, ..)| is_wanted(option)) {
        let mut node = node_suite::browser(&[script], &workspace::dist())?;
        node.env("LOGARIUM_REFERENCE", &reference);
        is_met &= report(&mut node, name)?;
    }
    Ok(is_met)
}

/// Returns the folder for the exported reference, benchmark programs and reports.
fn folder() -> PathBuf {
    workspace::root().join("target").join("bench")
}

/// Runs a benchmark script and saves its output. Returns whether all benchmark targets are met.
fn report(script: &mut Command, name: &str) -> Result<bool> {
    println!("measuring {name}; the results are written to target/bench/{name}.txt");
    let output = command::watch(script, |_| true)?;
    files::write(&folder().join(format!("{name}.txt")), output.text.as_bytes())?;
    Ok(output.success)
}

#[cfg(test)]
mod tests {
    use super::{ON_SITE, chosen_parts};

    fn parts(line: &str) -> anyhow::Result<String> {
        let arguments = Vec::from_iter(line.split_whitespace().map(String::from));
        Ok(chosen_parts(&arguments)?.join(" "))
    }

    #[test]
    fn the_plain_benchmark_needs_only_the_sites() {
        for part in parts("").unwrap().split(' ') {
            assert!(ON_SITE.iter().any(|(option, ..)| *option == part), "{part}");
        }
    }

    #[test]
    fn each_part_runs_alone_and_with_all_the_others() {
        let all = parts("--all").unwrap();
        let expected = "--engine --engine-times --functions --visits --smoothness --simulation --api --frames \
                        --article --keys";
        assert_eq!(all, expected);
        for part in all.split(' ') {
            assert_eq!(parts(part).unwrap(), part);
        }
        assert!(parts("--frame").unwrap_err().to_string().contains("--frames"));
    }
}
