//! Records how each real client library behaves in each test situation. See `libraries/README.md`.
//!
//! A recording contains the steps of a test and the results that real Kafka returned.

use std::path::Path;
use std::process::Command;

use anyhow::{Context, Result, ensure};
use serde_json::{Value, json};

use crate::kafka::{Kafka, Recorded};
use crate::kinds::libraries::KIND;
use crate::options::Options;
use crate::{difference, install};

const SOURCES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/libraries");
const RECORDINGS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../data/recordings/libraries");

/// Makes two recordings of each case whose id contains `filter`. Returns true if, for every case, both recordings match
/// each other and the simulator.
pub fn record(options: &Options, filter: &str) -> Result<bool> {
    let folder = install::shared_folder().join("libraries");
    let drivers = read_list("drivers.json")?;
    let mut batches = Vec::new();
    for situation in read_list("situations.json")? {
        let applies = |driver: &&Value| situation["only"].as_array().is_none_or(|ids| ids.contains(&driver["library"]));
        let cases = drivers.iter().filter(applies).map(|driver| case(&situation, driver, &folder));
        batches.push(cases.filter(|case| text(case, "id").contains(filter)).collect::<Vec<_>>());
    }
    ensure!(batches.iter().any(|cases| !cases.is_empty()), "no situation or library has {filter:?} in its name");
    build_drivers(&folder)?;
    let mut kafka = Kafka::new(options);
    let mut agrees = true;
    for cases in batches {
        let runs = kafka.record(&KIND, &cases)?.into_iter().zip(kafka.record(&KIND, &cases)?);
        for (case, runs) in cases.iter().zip(runs) {
            let id = text(case, "id");
            let failure = save_if_stable(id, runs)?;
            agrees &= failure.is_none();
            println!("{id}: {}", failure.as_deref().unwrap_or("The simulator agrees with the recording."));
        }
    }
    Ok(agrees)
}

/// Saves a recording if both runs agree, and replays it. Returns a description of the problem, if there is one.
fn save_if_stable(id: &str, runs: (Recorded, Recorded)) -> Result<Option<String>> {
    Ok(match runs {
        (Err(reason), _) | (_, Err(reason)) => Some(format!("It could not be recorded: {reason}")),
        (Ok(first), Ok(second)) if first != second => {
            Some(format!("The two runs differ, so neither is kept:\n  {first}\n  {second}"))
        }
        (Ok(recording), Ok(_)) => {
            let path = Path::new(RECORDINGS).join(format!("{id}.json"));
            difference::replay(&recording, &path)?.map(|found| format!("The simulator differs: {found}"))
        }
    })
}

fn case(situation: &Value, driver: &Value, folder: &Path) -> Value {
    json!({
        "id": format!("{}-{}", text(situation, "name"), text(driver, "library")),
        "title": situation["title"],
        "family": "libraries",
        "kafka": engine::version::KAFKA,
        "library": driver["library"],
        "version": driver["version"],
        "driver": { "command": driver["command"], "folder": folder },
        "brokers": 3,
        "configs": {
            "broker.heartbeat.interval.ms": "200",
            "broker.session.timeout.ms": "3000",
            "group.initial.rebalance.delay.ms": "0",
            "offsets.topic.num.partitions": "1",
            "replica.fetch.wait.max.ms": "500",
        },
        "steps": situation["steps"],
    })
}

fn build_drivers(folder: &Path) -> Result<()> {
    std::fs::create_dir_all(folder).with_context(|| format!("cannot create {}", folder.display()))?;
    let mut make = Command::new("make");
    make.args(["--silent", "--file"]).arg(Path::new(SOURCES).join("Makefile")).current_dir(folder);
    let failed = || format!("cannot build the drivers; {SOURCES}/README.md lists the tools that they need");
    ensure!(make.status().with_context(failed)?.success(), failed());
    Ok(())
}

fn read_list(name: &str) -> Result<Vec<Value>> {
    let path = Path::new(SOURCES).join(name);
    let json = std::fs::read_to_string(&path).with_context(|| format!("cannot read {}", path.display()))?;
    serde_json::from_str(&json).with_context(|| format!("{} is not a JSON list", path.display()))
}

fn text<'a>(object: &'a Value, field: &str) -> &'a str {
    object[field].as_str().unwrap_or_default()
}
