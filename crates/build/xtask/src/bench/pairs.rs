//! Compares the times of two cases that run at once on one core.
//!
//! A shared machine changes its speed by a factor of two within seconds, which hides a difference of 10% between two
//! runs in a row. Runs that take turns on a core are slowed alike.

use std::process::Command;

use anyhow::{Result, anyhow};

use super::programs::{Build, Programs, figures};
use crate::command;

/// A case, the case that it is compared with, and how often that one runs so that both take about as long.
pub type Pair = (&'static str, &'static str, u32);

/// How many times as long the first case takes. Without Linux and `taskset`, the two run one after the other.
pub fn ratio(programs: &Programs, build: Build, (case, reference, repeats): Pair) -> Result<f64> {
    let [mut one, mut other] = [case, reference].map(|case| programs.command(build, case));
    other.arg(repeats.to_string());
    let (one, other) = match first_core() {
        None => (total(&mut one, "ms"), total(&mut other, "ms")),
        Some(core) => std::thread::scope(|scope| {
            let (mut one, mut other) = (pinned(&one, &core), pinned(&other, &core));
            let thread = scope.spawn(move || total(&mut other, "cpu-ms"));
            (total(&mut one, "cpu-ms"), thread.join().unwrap_or_else(|_| Err(anyhow!("cannot time \"{reference}\""))))
        }),
    };
    Ok(one? / other? * f64::from(repeats))
}

fn total(command: &mut Command, wanted: &str) -> Result<f64> {
    Ok(figures(command)?.into_iter().filter(|(name, _)| name == wanted).map(|(_, value)| value).sum())
}

/// A core that this process may use, if programs can be pinned to it and read their CPU time.
fn first_core() -> Option<String> {
    std::fs::metadata("/proc/thread-self/schedstat").ok()?;
    let output = command::capture(command::new("taskset").arg("-cp").arg(std::process::id().to_string())).ok()?;
    let cores = output.text.split_whitespace().last().filter(|_| output.success)?;
    cores.split([',', '-']).next().map(str::to_owned)
}

fn pinned(program: &Command, core: &str) -> Command {
    let mut pinned = command::new("taskset");
    pinned.args(["-c", core]).arg(program.get_program()).args(program.get_args());
    pinned
}
