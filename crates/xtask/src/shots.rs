//! `shots`: draws lesson steps on a contact sheet. The `shots` example of the `player` crate does the work.

use std::process::ExitCode;

use anyhow::Result;

use crate::command;

/// Runs the example with `arguments`.
pub fn run(arguments: &[String]) -> Result<ExitCode> {
    let mut cargo = command::cargo();
    cargo.args(["run", "--quiet", "--package", "player", "--example", "shots", "--"]).args(arguments);
    Ok(if command::status(&mut cargo)?.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}
