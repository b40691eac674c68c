//! The `fuzz` command, which tests random commands, clusters, transactions, groups, source code and pictures.
//!
//! This module builds `tests/fuzz/runner` and forwards the options to it. Pictures are fuzzed by a test in the player
//! crate, so that the runner does not have to link the views.

use std::path::PathBuf;
use std::process::{Command, ExitCode};

use anyhow::Result;

use crate::command;

/// The number of seeds for fuzzing pictures. It is low because each seed draws a figure in every view.
const PICTURE_SEEDS: u64 = 200;

#[derive(clap::Args)]
pub struct Arguments {
    /// How many seeds to run [default: 2000, and 200 for pictures]
    #[arg(long, value_name = "N")]
    seeds: Option<u64>,
    /// The first seed
    #[arg(long, value_name = "SEED", default_value_t = 0)]
    from: u64,
    /// Run one fuzzer: commands, clusters, transactions, groups, code or pictures
    #[arg(long, value_name = "KIND")]
    only: Option<String>,
    /// How many processes to use [default: one for each core]
    #[arg(long, value_name = "N")]
    jobs: Option<u64>,
    /// Replay a saved case
    #[arg(long, value_name = "FILE", value_parser = |file: &str| std::path::absolute(file))]
    case: Option<PathBuf>,
}

/// Runs the fuzzers. Fails if any seed violates an invariant.
pub fn run(arguments: &Arguments) -> Result<ExitCode> {
    let runners = match (arguments.only.as_deref(), &arguments.case) {
        (Some("pictures"), _) => vec![pictures(arguments)],
        (None, None) => vec![simulations(arguments), pictures(arguments)],
        _ => vec![simulations(arguments)],
    };
    for mut runner in runners {
        if !command::status(&mut runner)?.success() {
            return Ok(ExitCode::FAILURE);
        }
    }
    Ok(ExitCode::SUCCESS)
}

fn simulations(arguments: &Arguments) -> Command {
    let mut runner = command::cargo();
    // The development profile is optimized enough, and unlike the release profile it panics on an overflow.
    runner.args(["run", "--quiet", "--package", "fuzz_runner", "--features", "invariants", "--"]);
    runner.arg(format!("--from={}", arguments.from));
    runner.args(arguments.seeds.map(|seeds| format!("--seeds={seeds}")));
    runner.args(arguments.only.as_ref().map(|kind| format!("--only={kind}")));
    runner.args(arguments.jobs.map(|jobs| format!("--jobs={jobs}")));
    if let Some(file) = &arguments.case {
        runner.arg("--case").arg(file);
    }
    runner
}

fn pictures(arguments: &Arguments) -> Command {
    let mut runner = command::cargo();
    runner.args(["test", "--quiet", "--workspace", "--test", "views", "--", "--nocapture"]);
    runner.env("SEEDS", arguments.seeds.unwrap_or(PICTURE_SEEDS).to_string());
    runner.env("FROM", arguments.from.to_string());
    if let Some(file) = &arguments.case {
        runner.env("CASES", file).arg("truth::saved_figures");
    } else {
        runner.arg("truth::");
    }
    runner
}
