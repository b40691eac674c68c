//! Test helpers that load the recorded incidents and compare parsed logs.

use std::fs;
use std::io::Write;
use std::path::Path;

use client_logs::observation::{Logs, Observation, Source};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/incidents");

/// The name of each incident, with the name and text of each of its logs.
pub fn all() -> Vec<(String, Vec<(String, String)>)> {
    let logs = |incident: &str| {
        let files = names(&Path::new(FOLDER).join(incident)).into_iter().filter(|name| name.ends_with(".log"));
        files.map(|name| (name.clone(), log(&format!("{incident}/{name}")))).collect()
    };
    let folders = names(Path::new(FOLDER)).into_iter().filter(|name| !name.contains('.'));
    folders.map(|name| (name.clone(), logs(&name))).collect()
}

fn names(folder: &Path) -> Vec<String> {
    let entries = fs::read_dir(folder).expect("the folder exists").flatten();
    let mut names: Vec<String> = entries.map(|entry| entry.file_name().to_string_lossy().into()).collect();
    names.sort();
    names
}

pub fn log(path: &str) -> String {
    fs::read_to_string(Path::new(FOLDER).join(path)).expect("the log exists")
}

/// Returns one sample log for each log format, protocol and role.
pub fn samples() -> [String; 6] {
    [
        "partitions-added-java43-cooperative/reporting-2.log",
        "duplicate-instance-java39-eager/discounts-2.log",
        "kill-java43-consumer/shipping-2.log",
        "kill-librdkafka-debug/alerting-2.log",
        "producer-fenced-java43/ledger-writer-1.log",
        "static-restart-java43-eager/broker.log",
    ]
    .map(log)
}

pub fn read(files: &[impl AsRef<[u8]>]) -> Logs {
    client_logs::read(files.iter().map(|bytes| ("app.log", bytes.as_ref()))).expect("the logs are within the limits")
}

pub fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut encoder = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
    encoder.write_all(bytes).and_then(|()| encoder.finish()).expect("a vector takes all bytes")
}

/// Returns the parsed content of the logs, without file names and line numbers.
pub fn meaning(logs: &Logs) -> Vec<String> {
    let mut lines = Vec::new();
    for Source { client_id, group, instance_id, transactional_id, version, configs, observations, .. } in &logs.sources
    {
        let configs: Vec<_> = configs.iter().map(|(name, config)| (name, &config.value)).collect();
        lines.push(format!("{:?}", (client_id, group, instance_id, transactional_id, version, configs)));
        for Observation { time_ms, generation, member_id, fact, .. } in observations {
            lines.push(format!("{:?}", (time_ms, generation, member_id, fact)));
        }
    }
    lines
}

#[track_caller]
pub fn assert_same(found: &Logs, expected: &Logs, case: &str) {
    let (found, expected) = (meaning(found), meaning(expected));
    assert!(expected.len() > 1, "{case}: nothing was read");
    for index in 0..found.len().max(expected.len()) {
        assert_eq!(found.get(index), expected.get(index), "{case}, at {index}");
    }
}
