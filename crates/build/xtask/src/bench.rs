//! `bench`: the engine against its baseline, then partitioners and assignors, then the published site.
//!
//! What is measured is in `tests/bench/`. Each part prints a few lines, and writes all its figures to `target/bench/`.

mod baseline_site;
mod pairs;
mod programs;
mod targets;

use std::fs::File;
use std::path::PathBuf;
use std::process::{Command, ExitCode};

use anyhow::{Context, Result, bail};

use crate::effort::Effort;
use crate::wasm;
use crate::{command, files, node_suite, site, wasm_target, workspace};

/// The measurements of the published site: the option that selects each, the name of its report, and its script.
const ON_SITE: [(&str, &str, &str); 6] = [
    ("--api", "shipped", "tests/bench/shipped.mjs"),
    ("--api", "failures", "tests/bench/failures.mjs"),
    ("--api", "identify", "tests/bench/identify.mjs"),
    ("--frames", "frames", "tests/bench/run.mjs"),
    ("--frames", "tasks", "tests/bench/tasks.mjs"),
    ("--keys", "keys", "tests/bench/keys.mjs"),
];

/// `--engine` measures only the engine's targets, `--api` only the JavaScript API, `--frames` only frames and long
/// tasks, and `--keys` only the key lab.
pub fn run(arguments: &[String]) -> Result<ExitCode> {
    let only = match arguments {
        [] => None,
        [option] if option == "--engine" || ON_SITE.iter().any(|(known, ..)| known == option) => Some(option.as_str()),
        _ => bail!("bench takes one of --engine, --api, --frames and --keys, or no option; got {arguments:?}"),
    };
    let is_wanted = |option: &str| only.is_none_or(|only| only == option);
    let toolchain = wasm_target::ensure()?;
    std::fs::create_dir_all(folder()).context("cannot create target/bench")?;
    let mut is_met = true;
    if is_wanted("--engine") {
        is_met &= targets::measure(&programs::build(toolchain)?)?;
    }
    if only.is_none() {
        let module = wasm::bench_module(toolchain)?;
        let mut native = command::cargo();
        native.args(["run", "--quiet", "--release", "--package", "bench", "--target-dir"]).arg(folder().join("cpu"));
        // A Java machine compiles for the processor that it runs on; so does this.
        native.env("LOGARIUM_BENCH_WASM", module).env("RUSTFLAGS", "-C target-cpu=native");
        is_met &= command::status(native.arg("--").arg(folder().join("functions.txt")))?.success();
    }
    if only != Some("--engine") {
        println!("building the site (about 11 min from nothing)");
        site::assemble(toolchain, Effort::Publish, &workspace::dist())?;
    }
    for (_, name, script) in ON_SITE.into_iter().filter(|(option, ..)| is_wanted(option)) {
        let mut node = node_suite::browser(script, &workspace::dist())?;
        if name == "shipped" {
            node.env("LOGARIUM_BASELINE", baseline_site::build(toolchain)?);
        }
        is_met &= if only.is_some() { command::status(&mut node)?.success() } else { summarize(&mut node, name)? };
    }
    Ok(if is_met { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Where the baseline, the programs and the reports are.
fn folder() -> PathBuf {
    workspace::root().join("target").join("bench")
}

/// Runs a script that prints a line for each target, and prints only those that were missed.
fn summarize(script: &mut Command, name: &str) -> Result<bool> {
    let report = folder().join(format!("{name}.txt"));
    let is_met = command::status(script.stdout(File::create(&report).context("cannot write a report")?))?.success();
    let text = files::read_text(&report)?;
    text.lines().filter(|line| line.starts_with("MISSED")).for_each(|line| println!("{line}"));
    let met = text.lines().filter(|line| line.starts_with("met")).count();
    println!("{name}: {met} targets met; see target/bench/{name}.txt");
    Ok(is_met)
}
