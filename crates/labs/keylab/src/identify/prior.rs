//! Which mappings are tried, and how plausible each is before any key is hashed.
//!
//! The probabilities of all mappings add up to about 1. So charging each its improbability, in bits, corrects for trying
//! a few hundred thousand of them, and a common setup needs fewer keys than an exotic one.

use std::ops::RangeInclusive;

use keymap::Mapping;
use partitioner::encoding::Encoding;
use partitioner::{Client, HashFunction, HashInput, KeyRule, SignRule};

use crate::limits::{COUNTS_TRIED, PARTITIONS_MAX};
use crate::samples::{Sample, least_count};

/// The first ids of a self-hosted Schema Registry and of Confluent Cloud's. Id 1 is tried like any other encoding.
pub const SCHEMA_IDS: [RangeInclusive<u32>; 2] = [2..=1_000, 100_001..=101_000];

#[derive(Clone)]
pub struct Prior {
    /// One client for each way to hash these keys.
    pub clients: Vec<&'static Client>,
    /// The topic's possible counts. Lower ones may have been its count earlier.
    pub counts: RangeInclusive<u32>,
    /// The mapping that explains the other samples.
    pub beside: Option<Mapping>,
}

impl Prior {
    pub fn new(samples: &[Sample<'_>], partitions: Option<u32>) -> Self {
        let has_empty_key = samples.iter().any(|sample| sample.key.is_empty());
        let mut clients: Vec<&Client> = Vec::new();
        for client in partitioner::clients().iter().filter(|client| matches!(client.key_rule, KeyRule::Hash { .. })) {
            let is_same =
                |it: &&Client| it.key_rule == client.key_rule && (!has_empty_key || it.empty_rule == client.empty_rule);
            if !clients.iter().any(is_same) {
                clients.push(client);
            }
        }
        let least = least_count(samples);
        let most = (least + least / 4).clamp(COUNTS_TRIED, PARTITIONS_MAX);
        Self { clients, counts: partitions.map_or(least..=most, |count| count..=count), beside: None }
    }

    pub fn beside(&self, mapping: Mapping) -> Self {
        Self { beside: Some(mapping), ..self.clone() }
    }

    /// The likeliest count.
    pub fn count(&self) -> u32 {
        self.beside.map_or(0, |other| other.partitions).max(*self.counts.start())
    }

    /// How much evidence it takes to make up for having tried this mapping, in bits.
    pub fn cost(&self, mapping: Mapping) -> f64 {
        let is_resized = self
            .beside
            .is_some_and(|it| it.client.key_rule == mapping.client.key_rule && it.encoding == mapping.encoding);
        let encoding = match mapping.encoding {
            Encoding::Utf8 => 0.7,
            Encoding::Int32 | Encoding::Int64 => 0.06,
            Encoding::AvroString { schema_id: 2.. } => 0.000_01,
            _ => 0.02,
        };
        let writer = if is_resized { 0.5 } else { share(mapping.client) * encoding };
        let count = match mapping.partitions.checked_sub(self.count()).map(f64::from) {
            None => (if is_resized { 0.5 } else { 0.1 }) / f64::from(self.count()),
            // A small sample often misses the highest partitions, and one of a single partition says little at all.
            Some(unseen) => {
                0.7 / ((unseen + 1.0) * (unseen + 2.0)) + 0.2 / f64::from(self.counts.end() - self.counts.start() + 1)
            }
        };
        -(writer * count).log2()
    }
}

/// Whether it hashes like the default partitioner of Java, librdkafka or Sarama.
pub fn is_common(client: &Client) -> bool {
    share(client) > RARE
}

const RARE: f64 = 0.01;

fn share(client: &Client) -> f64 {
    let KeyRule::Hash { function, sign, input: HashInput::Bytes } = client.key_rule else { return RARE };
    match (function, sign) {
        (HashFunction::Murmur2, SignRule::Mask) => 0.4,
        (HashFunction::Crc32, SignRule::Unsigned) => 0.3,
        (HashFunction::Fnv1a, SignRule::SignedNegate) => 0.13,
        _ => RARE,
    }
}
