//! Runs many seeds on all cores, prints each failure, and ends with `N passed, N failed`.

mod code;
mod worker;

use std::collections::BTreeSet;
use std::ops::Range;
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use clap::Parser;
use fuzz::commands;
use serde_json::{Value, json};
use worker::{ENDLESS, KINDS, Worker};

/// A seed takes a fraction of a second, so one that takes this long is in a loop.
const TIMEOUT: Duration = Duration::from_secs(30);
/// The same while such a case is shrunk, which needs many tries.
const SHRINKING_TIMEOUT: Duration = Duration::from_secs(2);

/// The options of `cargo xtask fuzz`, which describes them.
#[derive(Parser)]
#[command(bin_name = "cargo xtask fuzz")]
struct Options {
    #[arg(long, default_value_t = 2_000)]
    seeds: u64,
    #[arg(long, default_value_t = 0)]
    from: u64,
    #[arg(long, value_parser = KINDS.map(|(kind, _)| kind))]
    only: Option<String>,
    #[arg(long, default_value_t = std::thread::available_parallelism().map_or(1, usize::from))]
    jobs: usize,
    #[arg(long)]
    case: Option<String>,
    /// Run jobs for a parent process.
    #[arg(long, hide = true)]
    worker: bool,
}

impl Options {
    fn seed_range(&self) -> Range<u64> {
        self.from..self.from.saturating_add(self.seeds)
    }
}

fn main() -> ExitCode {
    let options = Options::parse();
    if options.worker {
        worker::serve();
        return ExitCode::SUCCESS;
    }
    let counts = match &options.case {
        Some(path) => run_case(path).map(|failed| (1, failed)),
        None => Ok((options.seed_range().end - options.from, run_seeds(&options))),
    };
    match counts {
        Ok((total, failed)) => {
            println!("{} passed, {failed} failed", total - failed);
            ExitCode::from(u8::from(failed > 0))
        }
        Err(error) => {
            eprintln!("{error}");
            ExitCode::from(2)
        }
    }
}

/// Returns how many cases failed: 0 or 1.
fn run_case(path: &str) -> Result<u64, String> {
    let text = std::fs::read_to_string(path).map_err(|error| format!("{path}: {error}"))?;
    let case: Value = serde_json::from_str(&text).map_err(|error| format!("{path}: {error}"))?;
    Ok(Worker::default().run(&case, TIMEOUT).map_err(|failure| println!("{path}: {failure}")).map_or(1, |()| 0))
}

/// Returns how many seeds failed.
fn run_seeds(options: &Options) -> u64 {
    let (seeds, failed) = (Mutex::new(options.seed_range()), AtomicU64::new(0));
    let shrunk = Mutex::new(BTreeSet::new());
    let next = || seeds.lock().ok()?.next();
    let work = || {
        let mut worker = Worker::default();
        while let Some(seed) = next() {
            let mut has_failed = false;
            for (kind, _) in KINDS.iter().filter(|(kind, _)| options.only.as_ref().is_none_or(|only| only == kind)) {
                let Err(failure) = worker.run(&json!([kind, seed]), TIMEOUT) else { continue };
                has_failed = true;
                println!("--only {kind} --from {seed} --seeds 1: {failure}");
                // One small case for each cause is enough.
                if *kind == "commands" && shrunk.lock().is_ok_and(|mut seen| seen.insert(cause(&failure).to_string())) {
                    println!("seed {seed}, shrunk:\n{}", commands::pretty(&shrink(seed, &failure, &mut worker)));
                }
            }
            failed.fetch_add(u64::from(has_failed), Ordering::Relaxed);
            if seed % 500 == 499 {
                println!("up to seed {seed}");
            }
        }
    };
    std::thread::scope(|scope| {
        for _ in 0..options.jobs.max(1) {
            scope.spawn(work);
        }
    });
    failed.into_inner()
}

/// Where a job panicked, with the clue in brackets if its message starts with one.
fn cause(failure: &str) -> &str {
    let end = if failure.contains(": [") { "]" } else { ": " };
    failure.split(end).next().unwrap_or(failure)
}

fn shrink(seed: u64, failure: &str, worker: &mut Worker) -> Value {
    let timeout = if failure == ENDLESS { SHRINKING_TIMEOUT } else { TIMEOUT };
    let mut fails = |case: &Value| worker.run(case, timeout).is_err_and(|other| cause(&other) == cause(failure));
    commands::shrink(commands::generate(seed), &mut fails)
}
