//! `shots`: draws lesson steps on a contact sheet. The `shots` example of the `player` crate does the work.

use std::process::ExitCode;

use anyhow::Result;

use crate::{command, workspace};

/// Runs the example with `arguments`.
pub fn run(arguments: &[String]) -> Result<ExitCode> {
    let mut cargo = command::cargo();
    command::run(cargo.arg("build").args(command::PACKAGES).args(["--example", "shots"]))?;
    let mut shots = command::new(workspace::program("examples/shots")?);
    Ok(if command::status(shots.args(arguments))?.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
