//! `conform PATH...`: runs recordings of real brokers and clients and counts what agrees.
//!
//! The runner is the `conform` package; this builds and starts it.

use std::path::PathBuf;
use std::process::ExitCode;

use anyhow::{Context, Result, ensure};

use crate::{command, workspace};

#[derive(clap::Args)]
pub struct Arguments {
    /// Recordings, or folders of them, such as tests/data/recordings
    #[arg(required = true, value_parser = existing_path)]
    paths: Vec<PathBuf>,
    /// Print the results as one JSON document
    #[arg(long)]
    json: bool,
    /// Replay each recording once, with its pinned draw if it has one, as the tests do
    #[arg(long, conflicts_with = "pin")]
    no_search: bool,
    /// Search again, and rewrite the pinned draws of group recordings
    #[arg(long)]
    pin: bool,
}

/// The exit status is the runner's: 1 when any case failed.
pub fn run(arguments: &Arguments) -> Result<ExitCode> {
    let here = std::env::current_dir().context("the current folder is gone")?;
    let mut runner = command::cargo();
    // Paths are the caller's: cargo finds the workspace by its manifest, the runner starts where the caller is.
    runner
        .current_dir(here)
        .args(["run", "--quiet", "--release", "--package", "conform", "--manifest-path"])
        .arg(workspace::root().join("Cargo.toml"))
        .arg("--")
        .args(arguments.json.then_some("--json"))
        .args(arguments.no_search.then_some("--no-search"))
        .args(arguments.pin.then_some("--pin"))
        .args(&arguments.paths);
    let status = command::status(&mut runner)?;
    Ok(if status.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Reports a wrong path at once, because the runner takes minutes to compile.
fn existing_path(text: &str) -> Result<PathBuf> {
    let path = PathBuf::from(text);
    ensure!(path.exists(), "there is no {text}: conform takes recordings, such as those in tests/data/recordings");
    Ok(path)
}

#[cfg(test)]
mod tests {
    use crate::Task;

    #[test]
    fn a_missing_path_is_named() {
        let error = Task::from_words(["conform", "tests/missing"]).err().unwrap().to_string();
        assert!(error.contains("there is no tests/missing"), "{error}");
    }
}
