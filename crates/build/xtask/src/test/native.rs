//! The `native` stage: the workspace's Rust tests.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::options::Options;
use super::packages;
use super::report::{self, Count};
use crate::{command, rustc_wrapper};

/// A compiled test program.
pub struct Program {
    package: String,
    folder: PathBuf,
    executable: PathBuf,
}

/// Runs the tests of every package, or of `options.packages`.
pub fn run(options: &Options) -> Result<Count> {
    let programs = compile()?;
    let Some(packages) = &options.packages else {
        let total = count(cargo_test().args(["--no-fail-fast", "--"]).args(options.runner_arguments()))?;
        ensure!(total != Count::default(), "no test matches {:?}", options.filters);
        return Ok(total);
    };
    // `cargo test --package` would select other features and compile the engine again, so the programs run directly.
    let mut total = Count::default();
    for program in programs.iter().filter(|program| packages.contains(&program.package)) {
        let mut test = command::new(&program.executable);
        test.envs(options.lesson.iter().map(|slug| ("LESSON", slug)));
        test.envs(options.views.iter().map(|ids| ("VIEW", ids)));
        total += count(test.current_dir(&program.folder).env("CARGO_MANIFEST_DIR", &program.folder))?;
    }
    if options.doc_tests {
        total += count(cargo_test().args(["--no-fail-fast", "--doc"]))?;
    }
    Ok(total)
}

/// Compiles every test, and with them the programs that the tests start.
pub fn compile() -> Result<Vec<Program>> {
    let output =
        command::watch(cargo_test().args(["--no-run", "--message-format=json-render-diagnostics"]), |_| false)?;
    ensure!(output.success, "the tests do not compile");
    let messages = output.text.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let is_test = |message: &Value| message["profile"]["test"] == true && message["executable"].is_string();
    messages.filter(is_test).map(|message| program(&message).context("cannot read cargo's list of tests")).collect()
}

fn program(artifact: &Value) -> Option<Program> {
    let folder = Path::new(artifact["manifest_path"].as_str()?).parent()?;
    let package = packages::in_folder(folder.file_name()?.to_str()?).to_owned();
    Some(Program { package, folder: folder.to_owned(), executable: artifact["executable"].as_str()?.into() })
}

fn cargo_test() -> Command {
    let mut cargo = command::cargo();
    cargo.arg("test").args(command::PACKAGES);
    rustc_wrapper::install(&mut cargo);
    cargo
}

/// Runs tests and counts them. Their output is shown if one fails.
fn count(tests: &mut Command) -> Result<Count> {
    let output = command::watch(tests, |_| false)?;
    let count = report::libtest(&output.text).with_exit(output.success);
    if count.failed > 0 {
        println!("{}", output.text);
    }
    Ok(count)
}
