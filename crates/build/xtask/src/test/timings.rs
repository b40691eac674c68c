//! Parses test durations from the output of each test runner, and lists the slowest tests.

use std::cmp::Reverse;
use std::path::Path;
use std::process::{Command, ExitCode};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::{command, files, workspace};

/// The internal command through which cargo starts each test program.
pub const RUNNER: &str = "run-timed";
const SLOWEST_SHOWN: usize = 20;

/// The wall time of one test.
#[derive(Debug, PartialEq)]
pub struct Timing {
    test: String,
    time: Duration,
}

static RECORDED: Mutex<Vec<Timing>> = Mutex::new(Vec::new());

/// Stores the timings of one stage of the test run for [`print_slowest`].
pub fn record(stage: &str, timings: Vec<Timing>) {
    let named = timings.into_iter().map(|Timing { test, time }| Timing { test: format!("{stage}: {test}"), time });
    RECORDED.lock().unwrap_or_else(PoisonError::into_inner).extend(named);
}

/// Prints the slowest tests, and writes all timings to a file.
pub fn print_slowest() -> Result<()> {
    let mut timings = RECORDED.lock().unwrap_or_else(PoisonError::into_inner);
    if timings.is_empty() {
        return Ok(());
    }
    timings.sort_by_key(|timing| Reverse(timing.time));
    let lines: Vec<String> =
        timings.iter().map(|it| format!("{:>7.1} s  {}\n", it.time.as_secs_f64(), it.test)).collect();
    let file = "target/test-times.txt";
    print!(
        "\nThe slowest tests, in wall time (see {file} for all tests):\n{}",
        lines[..lines.len().min(SLOWEST_SHOWN)].concat()
    );
    files::write(&workspace::root().join(file), lines.concat().as_bytes())
}

/// Makes a Rust test program print each test's time.
pub fn ask_libtest(program: &mut Command) -> &mut Command {
    // The unstable `--report-time` option requires `RUSTC_BOOTSTRAP`. Set it only for the test program, because setting
    // it for Cargo would cause a rebuild.
    program.env("RUSTC_BOOTSTRAP", "1").args(["-Zunstable-options", "--report-time", "--format=pretty"])
}

/// Runs the program that cargo passes to [`RUNNER`].
pub fn run_program(arguments: &[String]) -> Result<ExitCode> {
    let (path, arguments) = arguments.split_first().context("the test program is missing")?;
    let mut program = Command::new(path);
    // Doctests also use this runner. They are in a temporary folder and accept no options.
    if Path::new(path).parent().is_some_and(|folder| folder.ends_with("deps")) {
        ask_libtest(&mut program);
    } else {
        // Rustdoc does not set this variable when a runner is used. Without it, all doctests would share a process.
        program.env("RUSTDOC_DOCTEST_BIN_PATH", path);
    }
    let status = command::status(program.args(arguments))?;
    Ok(if status.success() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Parses the timings from lines such as `test links::open ... ok <1.250s>`.
pub fn libtest(text: &str) -> Vec<Timing> {
    let parse = |line: &str| {
        let (test, result) = line.strip_prefix("test ")?.split_once(" ... ")?;
        let (_, seconds) = result.strip_suffix("s>")?.rsplit_once('<')?;
        Some(Timing { test: test.to_owned(), time: Duration::from_secs_f64(seconds.parse().ok()?) })
    };
    text.lines().filter_map(parse).collect()
}

/// Parses the timings in the TAP of `node:test`, where each result has a block that starts with its `duration_ms`.
pub fn tap(text: &str) -> Vec<Timing> {
    let parse = |lines: &[&str]| {
        let (_, test) = lines[0].trim_start_matches("not ").strip_prefix("ok ")?.split_once(" - ")?;
        let millis: f64 = lines[2].strip_prefix("  duration_ms: ")?.parse().ok()?;
        Some(Timing { test: test.to_owned(), time: Duration::from_millis(millis as u64) })
    };
    Vec::from_iter(text.lines()).windows(3).filter_map(parse).collect()
}

/// Parses lines such as `2b72a79 links: 40 checks, 3 s`. The compatibility tests report one time per section.
pub fn sections(text: &str) -> Vec<Timing> {
    let parse = |line: &str| {
        let (section, seconds) = line.strip_suffix(" s")?.rsplit_once(", ")?;
        Some(Timing { test: section.to_owned(), time: Duration::from_secs(seconds.parse().ok()?) })
    };
    text.lines().filter_map(parse).collect()
}

/// Reads Playwright's JSON report, or one of its nested suites.
pub fn playwright(suite: &Value) -> Vec<Timing> {
    let parse = |spec: &Value| {
        let test = format!("{}: {}", spec["file"].as_str()?, spec["title"].as_str()?);
        Some(Timing { test, time: Duration::from_millis(spec["tests"][0]["results"][0]["duration"].as_u64()?) })
    };
    let list = |name: &str| suite[name].as_array().into_iter().flatten();
    list("specs").filter_map(parse).chain(list("suites").flat_map(playwright)).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::{Duration, Timing, libtest, playwright, sections, tap};

    #[test]
    fn the_times_of_every_runner_are_read() {
        let only = |test: &str, millis| [Timing { test: test.to_owned(), time: Duration::from_millis(millis) }];
        assert_eq!(libtest("test a::b ... FAILED <1.250s>\ntest result: ok. 2 passed"), only("a::b", 1_250));
        assert_eq!(tap("not ok 1 - a - b\n  ---\n  duration_ms: 7.25\n  ...\n1..1"), only("a - b", 7));
        assert_eq!(sections("links: 4 checks, 3 s\n4 passed, 0 failed"), only("links: 4 checks", 3_000));
        let spec = json!({ "file": "a.mjs", "title": "b", "tests": [{ "results": [{ "duration": 9 }] }] });
        assert_eq!(playwright(&json!({ "suites": [{ "suites": [{ "specs": [spec] }] }] })), only("a.mjs: b", 9));
    }
}
