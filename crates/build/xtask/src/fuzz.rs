//! The `fuzz` command, which tests random commands, clusters, transactions, groups, source code and pictures.
//!
//! This module builds `tests/fuzz/runner` and forwards the options to it. Pictures are fuzzed by a test in the player
//! crate, so that the runner does not have to link the views.

use std::process::{Command, ExitCode};

use anyhow::Result;

use crate::command;

/// The number of seeds for fuzzing pictures. It is low because each seed draws a figure in every view.
const PICTURE_SEEDS: &str = "200";

/// Runs the fuzzers. Fails if any seed violates an invariant.
pub fn run(arguments: &[String]) -> Result<ExitCode> {
    let runners = match (option(arguments, "--only"), option(arguments, "--case")) {
        (Some("pictures"), _) => vec![pictures(arguments)?],
        (None, None) => vec![simulations(arguments), pictures(arguments)?],
        _ => vec![simulations(arguments)],
    };
    for mut runner in runners {
        if !command::status(&mut runner)?.success() {
            return Ok(ExitCode::FAILURE);
        }
    }
    Ok(ExitCode::SUCCESS)
}

fn option<'a>(arguments: &'a [String], name: &str) -> Option<&'a str> {
    arguments.iter().skip_while(|argument| *argument != name).nth(1).map(String::as_str)
}

fn simulations(arguments: &[String]) -> Command {
    let mut runner = command::cargo();
    // The development profile is optimized enough, and unlike the release profile it panics on an overflow.
    runner.args(["run", "--quiet", "--package", "fuzz_runner", "--features", "invariants", "--"]).args(arguments);
    runner
}

fn pictures(arguments: &[String]) -> Result<Command> {
    let mut runner = command::cargo();
    runner.args(["test", "--quiet", "--workspace", "--test", "views", "--", "--nocapture"]);
    runner.env("SEEDS", option(arguments, "--seeds").unwrap_or(PICTURE_SEEDS));
    runner.env("FROM", option(arguments, "--from").unwrap_or("0"));
    if let Some(file) = option(arguments, "--case") {
        runner.env("CASES", std::path::absolute(file)?).arg("truth::saved_figures");
    } else {
        runner.arg("truth::");
    }
    Ok(runner)
}
