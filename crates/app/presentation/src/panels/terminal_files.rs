//! Provides the file name and the initial text for a reassignment plan in the terminal's editor.

use engine::Snapshot;
use serde::Serialize;
use shell::Files;

/// Creates an empty file, and returns its name.
pub fn create(files: &mut Files) -> Result<String, String> {
    let mut names = std::iter::once("plan.json".to_owned()).chain((2..).map(|number| format!("plan-{number}.json")));
    let name = names.find(|name| files.get(name).is_none()).unwrap_or_default();
    files.write(&name, "").map(|()| name)
}

#[derive(Serialize)]
struct Line<'a> {
    topic: &'a str,
    partition: u32,
    replicas: &'a [u32],
}

/// Formats the current replica assignment as a reassignment plan. Each partition is on its own line, for easy editing.
pub fn plan(snapshot: &Snapshot) -> String {
    let partitions = snapshot.topics.iter().flat_map(|topic| {
        let line = |partition: &'_ engine::snapshot::PartitionSnapshot| {
            let line = Line { topic: &topic.name, partition: partition.partition, replicas: &partition.replicas };
            serde_json::to_string(&line).expect("a plan is made of text and numbers")
        };
        topic.partitions.iter().map(line).collect::<Vec<_>>()
    });
    let lines = partitions.map(|line| format!("  {line}")).collect::<Vec<_>>().join(",\n");
    format!("{{\"version\":1,\"partitions\":[\n{lines}\n]}}\n")
}
