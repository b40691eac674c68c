//! `differential [OPTION...]`: builds and starts the `differential` package, which compares the simulator with Kafka.

use std::process::ExitCode;

use anyhow::Result;

use crate::command;

/// The exit status is the runner's: 1 when a sequence differed.
pub fn run(arguments: &[String]) -> Result<ExitCode> {
    let mut runner = command::cargo();
    // Nearly all of the time is Kafka's, so a release build would not pay off.
    runner.args(["run", "--quiet", "--package", "differential", "--"]).args(arguments);
    let status = command::status(&mut runner)?;
    Ok(if status.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
