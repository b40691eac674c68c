//! Reads and writes reassignment JSON with the tool's checks and format.
//!
//! Whether the topics and brokers exist is checked later.

use engine::command::PartitionName;
use serde::Serialize;
use serde_json::Value;

use crate::describe::partition_name;
use crate::exception::Exception;
use crate::java_order::{duplicates, partition_hash, string_hash};
use crate::json;
use crate::place::log_dir;
use crate::stop::Stop;

/// A partition with its target replicas.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Target {
    pub(super) partition: PartitionName,
    /// As listed in the file, repeated and unknown ones included.
    pub(super) replicas: Vec<i32>,
    /// A directory for each replica; none for "any".
    pub(super) directories: Vec<Option<String>>,
}

impl Target {
    /// The replicas as broker ids; those that cannot be one are left out.
    pub(super) fn brokers(&self) -> Vec<u32> {
        self.replicas.iter().filter_map(|id| u32::try_from(*id).ok()).collect()
    }

    /// Replicas for which a directory is named.
    pub(super) fn placed(&self) -> impl Iterator<Item = (u32, &str)> {
        let pairs = self.replicas.iter().zip(&self.directories);
        pairs.filter_map(|(id, directory)| Some((u32::try_from(*id).ok()?, directory.as_deref()?)))
    }
}

/// What `parsePartitionReassignmentData` reads.
pub(super) fn targets(text: &str) -> Result<Vec<Target>, Stop> {
    let root = json::parse(text)
        .map_err(|cause| Exception::of_tools("AdminOperationException", cause.text()).caused_by(cause))?;
    listed(&root, "partitions")?.iter().map(target).collect()
}

fn target(entry: &Value) -> Result<Target, Stop> {
    let partition = json::partition(entry)?;
    let replicas = json::list(json::field(entry, "replicas")?)?.iter().map(json::int).collect::<Result<Vec<_>, _>>()?;
    let names = match json::optional(entry, "log_dirs")? {
        Some(names) => json::list(names)?.iter().map(json::string).collect::<Result<_, _>>()?,
        None => vec!["any"; replicas.len()],
    };
    if names.len() != replicas.len() {
        let text = format!(
            "Size of replicas list [{}] is different from size of log dirs list [{}] for partition {}",
            replicas.iter().map(i32::to_string).collect::<Vec<_>>().join(", "),
            names.join(", "),
            partition_name(&partition)
        );
        return Err(Stop::of_tools("AdminCommandFailedException", text));
    }
    let directories = names.into_iter().map(|name| (name != "any").then(|| name.to_string())).collect();
    Ok(Target { partition, replicas, directories })
}

/// The checks that `--execute` adds. The order is the tool's.
pub(super) fn check_to_execute(targets: &[Target]) -> Result<(), Stop> {
    let failed = |text: String| Err(Stop::of_tools("AdminCommandFailedException", text));
    if targets.is_empty() {
        return failed("Partition reassignment list cannot be empty".to_string());
    }
    if targets.iter().any(|target| target.replicas.is_empty()) {
        return failed("Partition replica list cannot be empty".to_string());
    }
    let names: Vec<PartitionName> = targets.iter().map(|target| target.partition.clone()).collect();
    let twice: Vec<String> = duplicates(&names, partition_hash).iter().map(partition_name).collect();
    if !twice.is_empty() {
        return failed(format!("Partition reassignment contains duplicate topic partitions: {}", twice.join(",")));
    }
    let twice: Vec<String> = targets
        .iter()
        .filter_map(|target| {
            let ids: Vec<String> = duplicates(&target.replicas, |id| *id).iter().map(i32::to_string).collect();
            let name = partition_name(&target.partition);
            (!ids.is_empty()).then(|| format!("{name} contains multiple entries for {}", ids.join(",")))
        })
        .collect();
    if !twice.is_empty() {
        return failed(format!("Partition replica lists may not contain duplicate entries: {}", twice.join(". ")));
    }
    Ok(())
}

/// Topics of `{"topics":[{"topic":"a"}],"version":1}`.
pub(super) fn topics(text: &str) -> Result<Vec<String>, Stop> {
    let root = json::parse_tersely(text)?;
    let topic = |entry| Ok(json::string(json::field(entry, "topic")?)?.to_string());
    let topics = listed(&root, "topics")?.iter().map(topic).collect::<Result<Vec<String>, Exception>>()?;
    let twice = duplicates(&topics, |name| string_hash(name));
    if !twice.is_empty() {
        let text = format!("List of topics to reassign contains duplicate entries: [{}]", twice.join(", "));
        return Err(Stop::of_tools("AdminCommandFailedException", text));
    }
    Ok(topics)
}

/// The entries of a file, which may leave the list out.
fn listed<'a>(root: &'a Value, field: &str) -> Result<&'a [Value], Exception> {
    json::check_version(root)?;
    json::optional(root, field)?.map_or(Ok(&[]), json::entries)
}

#[derive(Serialize)]
struct Written<'a> {
    version: u32,
    partitions: Vec<WrittenPartition<'a>>,
}

#[derive(Serialize)]
struct WrittenPartition<'a> {
    topic: &'a str,
    partition: u32,
    replicas: &'a [u32],
    log_dirs: Vec<String>,
}

/// Partitions with their replicas in the tool's form. The directories of the brokers in `placed` are named; for the
/// others any will do.
pub(super) fn to_json(partitions: &[(PartitionName, Vec<u32>)], placed: &[u32]) -> String {
    let mut sorted: Vec<&(PartitionName, Vec<u32>)> = partitions.iter().collect();
    sorted.sort();
    let directory = |broker: &u32| if placed.contains(broker) { log_dir(*broker) } else { "any".to_string() };
    let written = sorted.into_iter().map(|(name, replicas)| WrittenPartition {
        topic: &name.topic,
        partition: name.partition,
        replicas,
        log_dirs: replicas.iter().map(directory).collect(),
    });
    serde_json::to_string(&Written { version: 1, partitions: written.collect() }).expect("plain values")
}
