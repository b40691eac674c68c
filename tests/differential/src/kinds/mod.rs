//! The kinds of sequences: how each is generated, recorded and shrunk.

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

/// Seeds with the same quotient have the same kind, and should have the same broker faults so that they can run at once.
pub const SEEDS_PER_BLOCK: u64 = 10;

pub struct Kind {
    pub name: &'static str,
    /// The families of recordings that its recorder makes.
    pub families: &'static [&'static str],
    pub recorder: Recorder,
    /// Whether connections go through relays, which every fault but a clean shutdown needs.
    pub has_relays: bool,
    /// How many cases may share a cluster.
    pub at_once: usize,
    /// None if all cases are written by hand.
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
    /// The case with this seed: `family`, `brokers`, `configs` and `steps`.
    pub generate: fn(u64) -> Result<Value>,
    /// Whether the other steps cannot run without the one at this index.
    pub is_needed: fn(&[Value], usize) -> bool,
    /// A recording's value at the place of a difference, without what varies in every run.
    pub observed: fn(&Value, &Difference) -> Option<Value>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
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

/// The kind that records a case. Cases of other families are steps of tools and Java producers.
pub fn of_case(case: &Value) -> &'static Kind {
    let records = |kind: &&Kind| kind.families.iter().any(|family| case["family"] == *family);
    KINDS.iter().copied().find(records).unwrap_or(&settled::KIND)
}

pub fn of_client(client: Client) -> Vec<&'static Kind> {
    KINDS.iter().copied().filter(|kind| kind.sequences.as_ref().is_some_and(|own| own.client == client)).collect()
}
