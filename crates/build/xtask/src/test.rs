//! `test`: runs the chosen stages, even after one has failed, and ends with the total.
//!
//! A stage starts as soon as the stages that it follows have ended, so several run at once and no core is idle.

mod areas;
mod hosts;
mod lints;
mod native;
mod options;
mod packages;
mod quick;
mod report;
mod scripts;
pub mod smoke;
mod stages;
pub mod timings;
mod trunk;
mod views;
#[cfg(test)]
mod workflows;

use std::fmt;
use std::process::ExitCode;
use std::sync::OnceLock;
use std::thread;
use std::time::{Duration, Instant};

use anyhow::Result;

use crate::snapshot::Snapshot;
use crate::wasm_target::Toolchain;
use crate::{compiler, cpu_time, node, progress, reference};
pub use options::Arguments;
use options::Options;
use report::Count;
use stages::TestStage;

/// A stage and what it is asked to do.
pub struct Job {
    stage: &'static TestStage,
    options: Options,
}

/// How a job ended.
struct Outcome {
    name: &'static str,
    count: Count,
    wall: Duration,
    cpu: Duration,
}

impl fmt::Display for Outcome {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        let Count { passed, failed } = self.count;
        let verdict = if failed == 0 { "ok" } else { "FAILED" };
        write!(out, "{:<10} {verdict:<7} {passed:>5} passed {failed:>4} failed ", self.name)?;
        write!(out, "{:>5} s wall {:>5} s CPU", self.wall.as_secs(), self.cpu.as_secs())
    }
}

/// Runs `test`.
pub fn run(arguments: Arguments) -> Result<ExitCode> {
    let options = Options::new(arguments)?;
    // Taken before the tests run, so that an edit made meanwhile still counts as untested.
    let snapshot = (options.stages.is_empty() && !options.dev).then(Snapshot::take).transpose()?;
    let is_full_test = snapshot.is_some() && !options.quick;
    if is_full_test {
        compiler::skip_incremental_cache()?;
    }
    let jobs = match &snapshot {
        Some(snapshot) if options.quick => quick::jobs(&snapshot.untested_files())?,
        _ => chosen_jobs(&options),
    };
    if jobs.iter().any(|job| !["format", "lints", "web lints", "docs"].contains(&job.stage.name)) {
        // Now, so that nobody learns of a missing Node after half an hour of compiling.
        progress::during("the installation of Node", node::ensure)?;
    }
    if !reference::is(Toolchain::Own)? {
        let (own, reference) = (Toolchain::Own.version()?, reference::version()?);
        println!(
            "This is {own}. Size budgets, lints and formatting are warnings here, and errors on Rust {reference}."
        );
    }
    let start = Instant::now();
    let outcomes = run_jobs(&jobs);
    timings::print_slowest()?;
    let mut total = Count::default();
    println!("{}", report::kept_failures());
    for outcome in &outcomes {
        println!("{outcome}");
        total += outcome.count;
    }
    let cpu = outcomes.iter().map(|outcome| outcome.cpu).sum();
    println!("{}", Outcome { name: "all", count: total, wall: start.elapsed(), cpu });
    if let Some(snapshot) = snapshot.filter(|_| total.failed == 0) {
        snapshot.save_as_tested()?;
    }
    if options.quick {
        println!("{}", quick::LEFT_OUT);
    }
    println!("{} passed, {} failed", total.passed, total.failed);
    Ok(if total.failed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn chosen_jobs(options: &Options) -> Vec<Job> {
    let tests_the_site = options.stages.iter().any(|name| stages::ON_THE_SITE.contains(&name.as_str()));
    let is_chosen = |stage: &&TestStage| match stage.name {
        // The development build is brought up to date before it is tested. Trunk is compared with `dist/` only.
        "site" if options.dev && tests_the_site => true,
        "trunk" if options.dev => false,
        // It installs other projects' tools, so it runs only when it is named.
        "hosts" if options.stages.is_empty() => false,
        name => options.stages.is_empty() || options.stages.iter().any(|chosen| chosen == name),
    };
    stages::ALL.iter().filter(is_chosen).map(|stage| Job { stage, options: options.clone() }).collect()
}

/// Runs each job on a thread of its own. The outcomes are in the order of the jobs.
fn run_jobs(jobs: &[Job]) -> Vec<Outcome> {
    let outcomes: Vec<OnceLock<Outcome>> = jobs.iter().map(|_| OnceLock::new()).collect();
    let starts: Vec<OnceLock<Instant>> = jobs.iter().map(|_| OnceLock::new()).collect();
    let all = || jobs.iter().zip(&starts).zip(&outcomes);
    let running = || {
        let unfinished = all().filter(|(_, outcome)| outcome.get().is_none());
        unfinished.filter_map(|((job, start), _)| Some((job.stage.name, *start.get()?))).collect()
    };
    progress::during_all(running, || {
        thread::scope(|scope| {
            for ((job, start), outcome) in all() {
                let earlier = all().filter(|((other, _), _)| job.stage.after.contains(&other.stage.name));
                scope.spawn(move || {
                    for (_, outcome) in earlier {
                        outcome.wait();
                    }
                    outcome.get_or_init(|| run_job(job, *start.get_or_init(Instant::now)));
                });
            }
        });
    });
    outcomes.into_iter().filter_map(OnceLock::into_inner).collect()
}

/// A stage that cannot run, or that panics, counts as one failure.
fn run_job(Job { stage, options }: &Job, start: Instant) -> Outcome {
    println!("== {}: {}", stage.name, stage.about);
    let result = std::panic::catch_unwind(|| (stage.run)(options));
    let count = result.unwrap_or(Ok(Count::one(false))).unwrap_or_else(|error| {
        eprintln!("error in stage {}: {error:#}", stage.name);
        Count::one(false)
    });
    let outcome = Outcome { name: stage.name, count, wall: start.elapsed(), cpu: cpu_time::used() };
    println!("{outcome}");
    outcome
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicBool, Ordering};

    use super::{Count, Job, Options, TestStage, chosen_jobs, run_jobs};

    #[test]
    fn a_stage_waits_for_the_one_it_follows_and_runs_even_if_that_failed() {
        static HAS_RUN: AtomicBool = AtomicBool::new(false);
        static STAGES: [TestStage; 2] = [
            TestStage {
                name: "second",
                after: &["first", "not chosen"],
                about: "",
                run: |_| Ok(Count::one(HAS_RUN.load(Ordering::SeqCst))),
            },
            TestStage {
                name: "first",
                after: &[],
                about: "",
                run: |_| {
                    HAS_RUN.store(true, Ordering::SeqCst);
                    anyhow::bail!("this stage fails on purpose")
                },
            },
        ];
        let jobs: Vec<Job> = STAGES.iter().map(|stage| Job { stage, options: Options::default() }).collect();
        let counts: Vec<Count> = run_jobs(&jobs).iter().map(|outcome| outcome.count).collect();
        assert_eq!(counts, [Count::one(true), Count::one(false)]);
    }

    #[test]
    fn the_full_test_runs_firefox_and_webkit_but_not_the_hosts() {
        let names: Vec<&str> = chosen_jobs(&Options::default()).iter().map(|job| job.stage.name).collect();
        assert!(names.contains(&"firefox") && names.contains(&"webkit") && !names.contains(&"hosts"), "{names:?}");
    }

    #[test]
    fn the_development_build_is_made_before_it_is_tested() {
        let names = |dev| {
            let options = Options { stages: vec!["browser".into()], dev, ..Options::default() };
            chosen_jobs(&options).iter().map(|job| job.stage.name).collect::<Vec<_>>()
        };
        assert_eq!(names(true), ["site", "browser"]);
        assert_eq!(names(false), ["browser"]);
    }
}
