//! Which client wrote this? Finds the partitioners, key encodings and partition counts that explain some samples.
//!
//! `screen` tries every mapping on a few hundred samples. `fit` weighs the best ones on all samples, against the `prior`
//! and against a `rotation`. `search` repeats both on what is left, to find a second writer or an earlier count.
//! `verdict`, `remedy` and `diagnosis` put the result into words and a picture.

mod diagnosis;
mod fit;
mod prior;
mod remedy;
mod rotation;
mod screen;
mod search;
mod verdict;

use keymap::Mapping;
use partitioner::Client;
use serde::{Serialize, Serializer, ser::SerializeMap};

pub use self::diagnosis::{Diagnosis, Example};
pub use self::remedy::{ConfigLine, Remedy};
pub use self::verdict::Verdict;
use crate::{SampleError, Samples};

/// One explanation of the samples. It serializes as the JavaScript API returns it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Candidate {
    /// Of two writers, the one with the higher partition count, or else with more records.
    #[serde(flatten)]
    pub writer: Writer,
    /// False if chance, or a writer that ignores keys, could explain this many matches.
    pub certain: bool,
    /// What explains the other samples. Only those count as its matches.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rest: Option<Writer>,
}

/// Clients that the samples cannot tell apart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Writer {
    /// In the order of the catalogue.
    pub clients: Vec<&'static Client>,
    /// The likeliest of them, with the key encoding and the partition count.
    pub mapping: Mapping,
    /// Records that are where these clients put them.
    pub matched: u64,
}

impl Serialize for Writer {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let mut map = serializer.serialize_map(None)?;
        map.serialize_entry("clients", &self.clients.iter().map(|client| client.id).collect::<Vec<_>>())?;
        map.serialize_entry("encoding", &self.mapping.encoding.id())?;
        map.serialize_entry("partitions", &self.mapping.partitions)?;
        map.serialize_entry("matched", &self.matched)?;
        map.end()
    }
}

/// The explanations of the samples, best first. `partitions` is the topic's current count, if it is known.
///
/// # Errors
/// If `partitions` is out of range, or too low for a sample.
pub fn identify(samples: &Samples, partitions: Option<u32>) -> Result<Vec<Candidate>, SampleError> {
    slices::at_once(search::run(&samples.list(), partitions))
}
