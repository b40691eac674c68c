//! The `native` stage of `cargo xtask test`, which runs the workspace's Rust tests.

use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::Value;

use super::options::Options;
use super::packages::Packages;
use super::report::{self, Count};
use super::timings;
use crate::{command, cpu_time, workspace};

/// The test program that checks the workspace's conventions. It reads every file, so it always runs.
const RULES: &str = "workspace";

/// Environment variables that reduce test coverage. A full test run ignores them, in case they are set by accident.
const NARROWING: [&str; 6] = ["SEED", "SEEDS", "LESSON", "LESSONS_PER_CHAPTER", "VIEW", "UPDATE"];

/// A compiled test program.
pub struct Program {
    name: String,
    folder: PathBuf,
    executable: PathBuf,
}

/// Runs all Rust tests, or only the tests of `options.packages` if it is set.
pub fn run(options: &Options) -> Result<Count> {
    let programs = compile()?;
    println!("  the Rust tests are compiled, after {} s of CPU time", cpu_time::used().as_secs());
    let Some(chosen) = &options.packages else { return run_all(options) };
    let packages = Packages::read()?;
    let is_chosen = |program: &&Program| {
        let package = packages.owner(&program.folder).map(|(name, _)| name.to_owned());
        program.name == RULES || package.is_some_and(|name| chosen.contains(&name))
    };
    // Run the test programs directly. `cargo test --package` would select other features and recompile the engine.
    let mut total = Count::default();
    for program in programs.iter().filter(is_chosen) {
        let mut test = command::new(&program.executable);
        test.envs(options.lesson.iter().map(|slug| ("LESSON", slug)));
        test.envs(options.views.iter().map(|ids| ("VIEW", ids)));
        test.envs(options.samples_lessons.then_some(("LESSONS_PER_CHAPTER", "1")));
        test.current_dir(&program.folder).env("CARGO_MANIFEST_DIR", &program.folder);
        total += count(timings::ask_libtest(&mut test))?;
    }
    Ok(total)
}

/// Returns a `cargo test` command with the environment variables that select test cases and seeds.
fn cargo_test(options: &Options) -> Command {
    let mut cargo = command::cargo_test();
    let is_full_test = options.stages.is_empty();
    if is_full_test {
        for name in NARROWING {
            cargo.env_remove(name);
        }
    }
    cargo.env("FIXED_CASES", "all").envs(options.all_seeds.then_some(("SEEDS", "all")));
    cargo
}

fn run_all(options: &Options) -> Result<Count> {
    let runner = serde_json::json!([workspace::program("xtask")?, timings::RUNNER]);
    let mut total = Count::default();
    for mut cargo in [cargo_test(options), deferred_doctests()?] {
        cargo.args(["--config", &format!("target.'cfg(all())'.runner = {runner}")]);
        total += count(cargo.args(["--no-fail-fast", "--"]).args(options.runner_arguments()))?;
    }
    ensure!(total != Count::default(), "no test matches {:?}", options.filters);
    Ok(total)
}

/// Returns a command for the doctests that `cargo test` leaves out.
fn deferred_doctests() -> Result<Command> {
    let mut cargo = command::cargo();
    // With `--workspace`, Cargo would compile every library, including Yew. `features` enables the same features.
    cargo.args(["test", "--quiet", "--doc", "--package", "features"]);
    for name in workspace::deferred_doctests()? {
        cargo.args(["--package", &name]);
    }
    Ok(cargo)
}

/// Compiles all tests and the programs that they start.
pub fn compile() -> Result<Vec<Program>> {
    let output =
        command::watch(command::cargo_test().args(["--no-run", "--message-format=json-render-diagnostics"]), |_| {
            false
        })?;
    ensure!(output.success, "the tests do not compile");
    let messages = output.text.lines().filter_map(|line| serde_json::from_str::<Value>(line).ok());
    let is_test = |message: &Value| message["profile"]["test"] == true && message["executable"].is_string();
    messages.filter(is_test).map(|message| program(&message).context("cannot read cargo's list of tests")).collect()
}

fn program(artifact: &Value) -> Option<Program> {
    let folder = Path::new(artifact["manifest_path"].as_str()?).parent()?;
    let name = artifact["target"]["name"].as_str()?.to_owned();
    Some(Program { name, folder: folder.to_owned(), executable: artifact["executable"].as_str()?.into() })
}

/// Runs tests and counts them. The output is shown only if a test fails.
fn count(tests: &mut Command) -> Result<Count> {
    let output = command::watch(tests, |_| false)?;
    let count = report::libtest(&output.text).with_exit(output.success);
    timings::record("native", timings::libtest(&output.text));
    if count.failed > 0 {
        let is_routine =
            |line: &&str| line.is_empty() || line.contains(" ... ok") || line.starts_with("test result: ok");
        output.text.lines().filter(|line| !is_routine(line)).for_each(|line| println!("{line}"));
    }
    Ok(count)
}

#[cfg(test)]
mod tests {
    use super::{Options, cargo_test};

    #[test]
    fn every_fixed_case_always_runs_and_every_seed_on_request() {
        let set_to_all = |line: &str| {
            let cargo = cargo_test(&Options::parse(line.split_whitespace()).unwrap());
            let variables = cargo.get_envs().filter(|(_, value)| value.is_some_and(|value| value == "all"));
            Vec::from_iter(variables.map(|(name, _)| name.to_owned()))
        };
        assert_eq!(set_to_all(""), ["FIXED_CASES"]);
        assert_eq!(set_to_all("native --all-seeds"), ["FIXED_CASES", "SEEDS"]);
    }
}
