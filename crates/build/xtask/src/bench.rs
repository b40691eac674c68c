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

use anyhow::{Context, Result};

use crate::effort::Effort;
use crate::wasm_target::Toolchain;
use crate::{command, files, node_suite, site, wasm_target, workspace};

#[derive(clap::Args, Default, PartialEq)]
#[command(
    after_help = "The default is --visits --smoothness --simulation: at most 20 minutes once both sites are built."
)]
pub struct Arguments {
    /// The time until each kind of page is interactive
    #[arg(long)]
    visits: bool,
    /// Long tasks and frame rates
    #[arg(long)]
    smoothness: bool,
    /// The speed and memory of the published engine
    #[arg(long)]
    simulation: bool,
    /// The engine's times, natively and in wasm
    #[arg(long)]
    engine_times: bool,
    /// The same, and the engine's targets for memory and scaling
    #[arg(long)]
    engine: bool,
    /// The partitioners, assignors and clients
    #[arg(long)]
    functions: bool,
    /// The JavaScript API
    #[arg(long)]
    api: bool,
    /// The time for a frame and for a click
    #[arg(long)]
    frames: bool,
    /// The example article
    #[arg(long)]
    article: bool,
    /// The key lab
    #[arg(long)]
    keys: bool,
    /// Every part, which takes a few hours
    #[arg(long)]
    all: bool,
}

impl Arguments {
    /// The chosen benchmarks of the published site, each as the name of its report and of its script in `tests/bench`.
    fn site_scripts(&self) -> Vec<(&'static str, &'static str)> {
        let is_default = *self == Self::default();
        let scripts = [
            (self.visits || is_default, "visits", "visits.mjs"),
            (self.smoothness || is_default, "smoothness", "smoothness.mjs"),
            (self.simulation || is_default, "simulation", "simulation.mjs"),
            (self.api, "failures", "failures.mjs"),
            (self.api, "workers", "workers.mjs"),
            (self.api, "identify", "identify.mjs"),
            (self.api, "logs", "logs.mjs"),
            (self.frames, "frames", "run.mjs"),
            (self.frames, "tasks", "tasks.mjs"),
            (self.frames, "clicks", "clicks.mjs"),
            (self.article, "article", "article.mjs"),
            (self.keys, "keys", "keys.mjs"),
        ];
        let chosen = scripts.into_iter().filter(|(is_chosen, ..)| *is_chosen || self.all);
        chosen.map(|(_, name, script)| (name, script)).collect()
    }
}

/// Runs the chosen benchmarks. Fails if a target is missed.
pub fn run(arguments: &Arguments) -> Result<ExitCode> {
    let toolchain = wasm_target::ensure()?;
    std::fs::create_dir_all(folder()).context("cannot create target/bench")?;
    let mut is_met = true;
    if arguments.all || arguments.engine || arguments.engine_times {
        is_met &= report(&mut programs::build_comparison(toolchain)?, "reference")?;
    }
    if arguments.all || arguments.engine {
        is_met &= targets::measure(&programs::build(toolchain)?)?;
    }
    if arguments.all || arguments.functions {
        is_met &= functions::measure(toolchain)?;
    }
    let scripts = arguments.site_scripts();
    if !scripts.is_empty() {
        is_met &= measure_site(toolchain, &scripts)?;
    }
    Ok(if is_met { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn measure_site(toolchain: Toolchain, scripts: &[(&str, &str)]) -> Result<bool> {
    println!("building the site of this checkout");
    site::assemble(toolchain, Effort::Publish, &workspace::dist())?;
    let reference = reference_build::site(toolchain)?;
    let mut is_met = true;
    for (name, script) in scripts {
        let mut node = node_suite::browser(&[&format!("tests/bench/{script}")], &workspace::dist())?;
        is_met &= report(node.env("LOGARIUM_REFERENCE", &reference), name)?;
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
    use crate::{Task, workspace};

    fn scripts(line: &str) -> Vec<&'static str> {
        let Task::Bench(arguments) = Task::from_words(line.split(' ')).unwrap() else { panic!("{line}") };
        arguments.site_scripts().into_iter().map(|(_, script)| script).collect()
    }

    #[test]
    fn options_replace_the_default_parts() {
        assert_eq!(scripts("bench"), ["visits.mjs", "smoothness.mjs", "simulation.mjs"]);
        assert_eq!(scripts("bench --keys --simulation"), ["simulation.mjs", "keys.mjs"]);
        assert_eq!(scripts("bench --engine-times"), [""; 0]);
    }

    #[test]
    fn every_part_has_its_script() {
        let all = scripts("bench --all");
        assert_eq!(all.len(), 12);
        for script in all {
            assert!(workspace::root().join("tests/bench").join(script).is_file(), "{script}");
        }
    }
}
