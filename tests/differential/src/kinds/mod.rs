//! Defines the kinds of random test sequences that run on both Kafka and the simulator. Each kind can generate a
//! sequence, and can shrink (shorten) a sequence that fails.

mod faults;
pub mod libraries;
mod librdkafka_groups;
mod librdkafka_producer;
mod settled;
mod share;

use anyhow::{Context, Result};
use serde_json::Value;

use crate::difference::Difference;

pub const KINDS: &[&Kind] = &[
    &settled::KIND,
    &libraries::KIND,
    &faults::KIND,
    &share::KIND,
    &librdkafka_groups::KIND,
    &librdkafka_producer::KIND,
];

/// The number of consecutive seeds that generate the same kind of sequence. These sequences should have the same broker
/// faults, so that they can run concurrently on one cluster.
pub const SEEDS_PER_BLOCK: u64 = 10;

pub struct Kind {
    pub name: &'static str,
    /// The values of the `family` field that identify the recordings of this kind.
    pub families: &'static [&'static str],
    pub recorder: Recorder,
    /// Whether connections go through proxies. Proxies are required for all faults except a clean shutdown.
    pub has_relays: bool,
    /// How many test cases may share a cluster.
    pub at_once: usize,
    /// How to generate random sequences, or `None` if this kind has only fixed cases.
    pub sequences: Option<Sequences>,
}

#[derive(Clone, Copy)]
pub enum Recorder {
    /// A class in `java/` that implements `Family`.
    Java(&'static str),
    /// A program in `python/`.
    Python(&'static str),
}

pub struct Sequences {
    pub client: Client,
    /// Generates the test case for a seed, with the fields `family`, `brokers`, `configs` and `steps`.
    pub generate: fn(u64) -> Result<Value>,
    /// Returns whether the step at an index must be kept when shrinking, because other steps depend on it.
    pub is_needed: fn(&[Value], usize) -> bool,
    /// Returns the recorded value that a difference refers to, without the details that vary between runs.
    pub observed: fn(&Value, &Difference) -> Option<Value>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, clap::ValueEnum)]
pub enum Client {
    Java,
    Librdkafka,
    Share,
}

pub fn named(name: &str) -> Result<&'static Kind> {
    KINDS.iter().copied().find(|kind| kind.name == name).with_context(|| {
        let names: Vec<&str> = KINDS.iter().map(|kind| kind.name).collect();
        format!("unknown kind {name}; the kinds are {}", names.join(", "))
    })
}

/// Returns the kind that matches a case's `family`. The default kind runs command-line tools and Java producers.
pub fn of_case(case: &Value) -> &'static Kind {
    let records = |kind: &&Kind| kind.families.iter().any(|family| case["family"] == *family);
    KINDS.iter().copied().find(records).unwrap_or(&settled::KIND)
}

pub fn of_client(client: Client) -> Vec<&'static Kind> {
    KINDS.iter().copied().filter(|kind| kind.sequences.as_ref().is_some_and(|own| own.client == client)).collect()
}
