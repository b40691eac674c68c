//! The incidents that the tests use. An incident is what the logs show about one consumer group or transactional id.

use std::fs;
use std::path::{Path, PathBuf};

use client_logs::incident::{Cause, Event, Incident, Lane, Member, Ownership, Span, Timeline, Topic};

fn entries(folder: impl AsRef<Path>) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).expect("the folder exists");
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.expect("it can be listed").path()).collect();
    paths.sort();
    paths
}

fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}

pub fn read(folder: impl AsRef<Path>) -> Incident {
    let paths = entries(folder).into_iter().filter(|path| !path.ends_with("truth.json"));
    let files = Vec::from_iter(paths.map(|path| (name(&path), fs::read(&path).expect("it can be read"))));
    let logs = client_logs::read(files.iter().map(|(name, bytes)| (name.as_str(), &bytes[..])));
    client_logs::explain(&logs.expect("the logs are small")).incidents.remove(0)
}

fn folders() -> impl Iterator<Item = PathBuf> {
    entries("../../diagnostics/client_logs/tests/incidents").into_iter().filter(|path| path.is_dir())
}

/// Reads each recorded log separately, and returns the incidents found.
pub fn partial() -> Vec<(String, Incident)> {
    let alone = |path: PathBuf| {
        let logs = client_logs::read([("log", &fs::read(&path).expect("it can be read")[..])]);
        let incident = client_logs::explain(&logs.expect("the log is small")).incidents.pop()?;
        Some((format!("{}-{}", name(path.parent()?), name(&path)), incident))
    };
    folders().flat_map(entries).filter_map(alone).collect()
}

/// Returns the incidents that were recorded from real clients, with their names.
pub fn recorded() -> Vec<(String, Incident)> {
    let all = Vec::from_iter(folders().map(|folder| (name(&folder), read(folder))));
    assert!(all.len() >= 12);
    all
}

/// Builds an incident in which one of two members leaves or returns every 10 s. The first 10 s are not logged.
pub fn made_up(cause: Cause, partitions: u32, events: usize) -> Incident {
    let time = |index: usize| 1_800_000_000_000 + 10_000 * index as i64;
    let event = |index: usize| Event {
        cause: if index.is_multiple_of(2) { cause } else { Cause::Joined },
        member_index: Some(0),
        title: "Something happened".to_owned(),
        time_ms: Some(time(index + 1)),
        ownerless_ms: Some(2_000),
        ..Event::default()
    };
    let mut spans = vec![Span { from_ms: time(0), to_ms: time(1), ownership: Ownership::NotCovered }];
    for index in 1..=events {
        let assigned = time(index) + 2_000;
        spans.push(Span { from_ms: time(index), to_ms: assigned, ownership: Ownership::Ownerless });
        spans.push(Span { from_ms: assigned, to_ms: time(index + 1), ownership: Ownership::Owned(index % 2) });
    }
    let lanes =
        (0..partitions).map(|partition| Lane { topic: "orders".into(), partition, spans: spans.clone() }).collect();
    Incident {
        main: cause,
        certain: true,
        headline: "Something happened".to_owned(),
        events: (0..events).map(event).collect(),
        members: ["app-1", "app-2"].map(|name| Member { name: name.to_owned(), ..Member::default() }).into(),
        topics: vec![Topic { name: "orders".to_owned(), partitions, grew_from: None }],
        timeline: Some(Timeline { start_ms: time(0), end_ms: time(events + 1), lanes, ..Timeline::default() }),
        ..Incident::default()
    }
}
