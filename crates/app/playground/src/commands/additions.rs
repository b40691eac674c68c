//! The Add menu: the forms that create a topic or start a client.

use super::{Entry, SECTIONS};

/// Each has a title, a description, a command, and a field that only its own form of that command has.
const ADDITIONS: [[&str; 4]; 6] = [
    ["Topic", "Stores records in partitions", "create_topic", "topic"],
    ["Producer", "Writes records to a topic", "producer", "workload.topic"],
    ["Consumer", "Reads on its own, without a group", "consumer", "assign"],
    ["Group member", "Splits partitions with the rest of its group", "consumer", "configs.group.protocol"],
    ["Share consumer", "Takes single records, as from a queue", "share_consumer", "name"],
    ["Pipeline", "Reads one topic and writes to another", "consumer", "configs.app.output.topic"],
];

/// A kind of thing that can be added to a running cluster.
#[derive(Clone, Copy, Debug)]
pub struct Addition {
    pub title: &'static str,
    pub description: &'static str,
    /// The form that adds it.
    pub entry: &'static Entry,
}

pub fn additions() -> impl Iterator<Item = Addition> {
    ADDITIONS.into_iter().filter_map(|[title, description, command, field]| {
        let mut entries = SECTIONS.iter().flat_map(|(_, entries)| entries.iter());
        let entry =
            entries.find(|entry| entry.command == command && entry.fields.iter().any(|own| own.path == field))?;
        Some(Addition { title, description, entry })
    })
}
