//! Runs random sequences against Kafka and the simulator, and shrinks those that differ.
//! See `docs/contributing/recordings.md`.

mod grammar;
mod kafka;
mod shrink;

use std::path::{Path, PathBuf};
use std::process::ExitCode;
use std::time::{SystemTime, UNIX_EPOCH};

use anyhow::{Context, Result, bail};
use conform::Verdict;
use serde_json::Value;

use kafka::Kafka;
use shrink::Difference;

const USAGE: &str = "usage: cargo xtask differential [--sequences N] [--seed N] [--no-shrink] [--record FILE]
  --sequences N  how many sequences to run (default 100)
  --seed N       the seed of the first sequence; the others count up from it (default: from the clock)
  --no-shrink    report differences without shrinking them
  --record FILE  run the steps in FILE instead, and write what Kafka did into it";

struct Options {
    sequences: u64,
    seed: u64,
    shrinks: bool,
    record: Option<PathBuf>,
}

fn main() -> Result<ExitCode> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    if arguments.iter().any(|argument| argument == "--help" || argument == "-h") {
        println!("{USAGE}");
        return Ok(ExitCode::SUCCESS);
    }
    let options = options(&arguments)?;
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).context("the workspace has moved")?;
    let folder = root.join("target/differential");
    for name in ["recordings", "shrunk"] {
        std::fs::create_dir_all(folder.join(name)).with_context(|| format!("cannot create {}", folder.display()))?;
    }
    if let Some(path) = options.record {
        return record_file(path, &folder);
    }
    let last = options.seed.checked_add(options.sequences - 1).context("--seed is too large")?;
    println!("starting Kafka {} for the seeds {} to {last}", engine::version::KAFKA, options.seed);
    let mut kafka = Kafka::start(&folder)?;
    let (mut differed, mut step_count) = (0, 0);
    for (done, seed) in (1..).zip(options.seed..=last) {
        let (id, steps) = (format!("seed-{seed}"), grammar::sequence(seed)?);
        step_count += steps.len();
        let path = folder.join(format!("recordings/{id}.json"));
        if let Some(difference) = replay(&kafka.record(&id, &steps)?, path)? {
            differed += 1;
            let place = difference.step.map_or_else(String::new, |step| format!("step {step} "));
            println!("{id} differs: {place}{}", difference.text);
            if options.shrinks {
                save_shrunk(&mut kafka, &id, &steps, &difference, &folder)?;
            }
        }
        if done % 25 == 0 {
            println!("{done} sequences done");
        }
    }
    println!("{} sequences agreed, {differed} differed ({step_count} steps)", options.sequences - differed);
    println!("The recordings are in {}", folder.display());
    Ok(if differed == 0 { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

fn record_file(path: PathBuf, folder: &Path) -> Result<ExitCode> {
    let text = std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
    let case = serde_json::from_str(&text).with_context(|| format!("{} is not JSON", path.display()))?;
    let Some(difference) = replay(&Kafka::record_case(folder, &case)?, path)? else {
        println!("The simulator agrees with the recording.");
        return Ok(ExitCode::SUCCESS);
    };
    let place = difference.step.map_or_else(String::new, |step| format!("step {step} "));
    println!("The simulator differs: {place}{}", difference.text);
    Ok(ExitCode::FAILURE)
}

fn options(arguments: &[String]) -> Result<Options> {
    // Runs that start a second apart share no seeds unless they have over 1,000 sequences.
    let seed = SystemTime::now().duration_since(UNIX_EPOCH)?.as_secs() * 1_000;
    let mut options = Options { sequences: 100, seed, shrinks: true, record: None };
    let mut rest = arguments.iter();
    while let Some(option) = rest.next() {
        let mut number = || {
            let number = rest.next().and_then(|value| value.parse().ok());
            number.with_context(|| format!("{option} needs a whole number\n{USAGE}"))
        };
        match option.as_str() {
            "--sequences" => options.sequences = number()?,
            "--seed" => options.seed = number()?,
            "--record" => options.record = Some(rest.next().context("--record needs a file")?.into()),
            "--no-shrink" => options.shrinks = false,
            _ => bail!("unknown option {option}\n{USAGE}"),
        }
    }
    if options.sequences == 0 {
        bail!("--sequences must be at least 1");
    }
    Ok(options)
}

/// Saves a recording and replays it against the simulator.
fn replay(recording: &Value, path: PathBuf) -> Result<Option<Difference>> {
    save(recording, &path)?;
    let report = conform::run(&[path]);
    Ok(report.cases().iter().find_map(|case| match &case.verdict {
        Verdict::Failed(verdict) => Some(Difference::parse(verdict)),
        _ => None,
    }))
}

fn save(recording: &Value, path: &Path) -> Result<()> {
    std::fs::write(path, format!("{recording:#}\n")).with_context(|| format!("cannot write {}", path.display()))
}

fn save_shrunk(kafka: &mut Kafka, id: &str, steps: &[Value], difference: &Difference, folder: &Path) -> Result<()> {
    let path = folder.join(format!("shrunk/{id}.json"));
    let shrunk = shrink::shrink(steps, difference, |fewer| {
        let recording = kafka.record(id, fewer)?;
        let is_same =
            replay(&recording, folder.join("candidate.json"))?.is_some_and(|found| found.text == difference.text);
        if is_same {
            save(&recording, &path)?;
        }
        Ok(is_same)
    })?;
    match shrunk {
        Some(steps) => println!("  shrunk to {} steps: {}", steps.len(), path.display()),
        None => println!("  Kafka did something else the second time, so this depends on timing or chance"),
    }
    Ok(())
}
