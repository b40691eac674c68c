//! Runs random sequences against Kafka and the simulator, and shrinks those that differ.
//! See `docs/contributing/recordings.md`.

mod difference;
mod grammar;
mod install;
mod kafka;
mod kinds;
mod libraries;
mod options;
mod round;
mod shrink;

use std::path::{Path, PathBuf};
use std::process::ExitCode;

use anyhow::{Context, Result, ensure};
use clap::Parser;
use serde_json::Value;

use kafka::Kafka;
use kinds::{KINDS, SEEDS_PER_BLOCK};
use options::Options;
use round::{Round, Tally};

fn main() -> Result<ExitCode> {
    let options = Options::parse();
    for folder in ["recordings", "reruns", "shrunk"].map(|name| options.folder.join(name)) {
        std::fs::create_dir_all(&folder).with_context(|| format!("cannot create {}", folder.display()))?;
    }
    let agrees = match options.record.as_slice() {
        [] => match &options.libraries {
            Some(filter) => libraries::record(&options, filter)?,
            None => run_sequences(&options)?,
        },
        [only] if only == Path::new("-") => record_from_input(&options)?,
        paths => record_files(&options, &mut Kafka::new(&options), paths)?,
    };
    Ok(if agrees { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn run_sequences(options: &Options) -> Result<bool> {
    let kinds = options.kind.map_or_else(|| kinds::of_client(options.client), |kind| vec![kind]);
    let last = options.seed.checked_add(options.sequences - 1).context("--seed is too large")?;
    println!("starting Kafka {} for the seeds {} to {last}", engine::version::KAFKA, options.seed);
    let mut tally = Tally::default();
    for (turn, kind) in (0..).zip(&kinds) {
        let sequences = kind.sequences.as_ref().with_context(|| format!("{} works only with --record", kind.name))?;
        let seeds = (options.seed..=last).filter(|seed| seed / SEEDS_PER_BLOCK % kinds.len() as u64 == turn);
        Round { options, kind, sequences }.run(&seeds.collect::<Vec<_>>(), &mut tally)?;
    }
    println!("{tally}\nThe recordings are in {}", options.folder.display());
    Ok(tally.is_success())
}

fn record_from_input(options: &Options) -> Result<bool> {
    let mut kafka = Kafka::new(options);
    let mut agrees = true;
    for line in std::io::stdin().lines() {
        let paths: Vec<PathBuf> = line?.split_whitespace().map(PathBuf::from).collect();
        agrees &= record_files(options, &mut kafka, &paths).unwrap_or_else(|error| {
            eprintln!("{error:#}");
            false
        });
    }
    Ok(agrees)
}

fn record_files(options: &Options, kafka: &mut Kafka<'_>, paths: &[PathBuf]) -> Result<bool> {
    let cases = paths.iter().map(|path| read_case(path)).collect::<Result<Vec<_>>>()?;
    let mut agrees = true;
    for kind in KINDS {
        let is_own = |case: &Value| options.kind.unwrap_or_else(|| kinds::of_case(case)).name == kind.name;
        let (paths, cases): (Vec<_>, Vec<_>) = paths.iter().zip(cases.clone()).filter(|(_, case)| is_own(case)).unzip();
        for (path, recorded) in paths.into_iter().zip(kafka.record(kind, &cases)?) {
            let failure = match recorded {
                Ok(recording) => {
                    difference::replay(&recording, path)?.map(|found| format!("The simulator differs: {found}"))
                }
                Err(reason) => Some(format!("It could not be recorded: {reason}")),
            };
            agrees &= failure.is_none();
            let verdict = failure.as_deref().unwrap_or("The simulator agrees with the recording.");
            println!("{}: {verdict}", path.display());
        }
    }
    Ok(agrees)
}

fn read_case(path: &Path) -> Result<Value> {
    let text = std::fs::read_to_string(path).with_context(|| format!("cannot read {}", path.display()))?;
    let case: Value = serde_json::from_str(&text).with_context(|| format!("{} is not JSON", path.display()))?;
    ensure!(case.is_object(), "{} must hold one JSON object", path.display());
    Ok(case)
}
