//! Where one mapping puts every key, and how much evidence its matches are.

use std::borrow::Cow;

use keymap::Mapping;
use partitioner::encoding::Encoding;
use partitioner::{Client, HashFunction, HashInput, KeyRule};
use slices::pause;

use super::{Writer, prior::Prior, rotation};
use crate::samples::{Sample, by_key};

/// Keys that are hashed between two pauses.
const PIECE_KEYS: usize = 128;

pub struct Fit {
    pub mapping: Mapping,
    /// By key number.
    partitions: Vec<Option<u32>>,
}

impl Fit {
    /// `samples` are all samples. The other methods take any selection of them.
    pub async fn of(mapping: Mapping, samples: &[Sample<'_>]) -> Self {
        let mut partitions = Vec::new();
        for key in by_key(samples) {
            partitions.push(place(mapping, key[0].key));
            if partitions.len().is_multiple_of(PIECE_KEYS) {
                pause().await;
            }
        }
        Self { mapping, partitions }
    }

    fn matches(&self, sample: &Sample<'_>) -> bool {
        self.partitions[sample.key_number] == Some(sample.partition)
    }

    /// Some clients send an empty key to any partition, so it is no evidence for or against them.
    fn ignores(&self, sample: &Sample<'_>) -> bool {
        sample.key.is_empty() && self.partitions[sample.key_number].is_none()
    }

    pub fn matched(&self, samples: &[Sample<'_>]) -> u64 {
        samples.iter().filter(|sample| self.matches(sample)).map(|sample| sample.records).sum()
    }

    pub fn unexplained<'a>(&self, samples: &[Sample<'a>]) -> Vec<Sample<'a>> {
        samples.iter().copied().filter(|sample| !self.matches(sample) && !self.ignores(sample)).collect()
    }

    /// The evidence in bits, less the mapping's cost. By chance, some mapping reaches `s` in at most 1 of 2^`s` inputs.
    ///
    /// Each key is one trial, however many records it has. The more partitions it is in, the easier it is to match.
    pub fn score(&self, samples: &[Sample<'_>], prior: &Prior) -> f64 {
        let count = self.mapping.partitions;
        let (mut keys, mut matched, mut possible) = (0.0, 0.0, 0.0);
        for key in by_key(samples).filter(|key| !self.ignores(&key[0])) {
            keys += 1.0;
            matched += f64::from(key.iter().any(|sample| self.matches(sample)));
            possible += key.iter().filter(|sample| sample.partition < count).count() as f64;
        }
        // A variant of a weak hash may always avoid the partition that is already known to be wrong.
        let is_variant = |other: Mapping| other.partitions == count && function(other) == function(self.mapping);
        let is_related = self.mixing() != Mixing::Good && prior.beside.is_some_and(is_variant);
        let mut expected = possible / f64::from((count - u32::from(is_related)).max(1));
        if self.mixing() == Mixing::Poor {
            expected = expected.max(self.shuffled_matches(samples));
        }
        surprise(matched, expected, keys) - prior.cost(self.mapping)
    }

    /// The matches to expect if keys swapped their hashes. A hash that gives all keys one partition loses none.
    fn shuffled_matches(&self, samples: &[Sample<'_>]) -> f64 {
        let mut sizes = vec![0.0; self.mapping.partitions as usize];
        samples.iter().filter_map(|it| self.partitions[it.key_number]).for_each(|it| sizes[it as usize] += 1.0);
        samples.iter().filter_map(|it| sizes.get(it.partition as usize)).sum::<f64>() / samples.len().max(1) as f64
    }

    /// A score assumes that hashes are as good as random. Where they are not, a pattern in the keys can line up with one
    /// in the partitions, so the explanation must also miss few of the samples, and fewer than a rotation does.
    pub fn is_credible(&self, samples: &[Sample<'_>], missed: usize) -> bool {
        let by_chance = samples.len() as f64 * (1.0 - 1.0 / f64::from(self.mapping.partitions));
        let share = if missed == 0 { 1.0 } else { 1.0 - missed as f64 / by_chance };
        let beats_rotation = || rotation::misses(samples).is_none_or(|misses| missed * 2 + 2 <= misses);
        let is_usual = self.mapping.encoding == Encoding::Utf8 || !self.mapping.partitions.is_power_of_two();
        match self.mixing() {
            Mixing::Good => share >= 0.1,
            Mixing::WeakLowBits if is_usual => share >= 0.4 && beats_rotation(),
            Mixing::WeakLowBits | Mixing::Poor => share >= 0.85 && beats_rotation(),
        }
    }

    fn mixing(&self) -> Mixing {
        use HashFunction::{Crc32, Fnv1a, KafkaJsLegacy};
        match (function(self.mapping), self.mapping.partitions) {
            _ if mixes_poorly(self.mapping) => Mixing::Poor,
            (Some(Crc32 | Fnv1a), 2) if self.partitions.iter().all(|it| *it == self.partitions[0]) => Mixing::Poor,
            (Some(Crc32 | Fnv1a | KafkaJsLegacy), _) => Mixing::WeakLowBits,
            _ => Mixing::Good,
        }
    }

    /// With every client that puts each of these samples in the same partition.
    pub async fn writer(&self, samples: &[Sample<'_>]) -> Writer {
        let mut checked: Vec<(&'static Client, bool)> = Vec::new();
        for client in partitioner::clients().iter().filter(|client| matches!(client.key_rule, KeyRule::Hash { .. })) {
            let alike =
                checked.iter().find(|(it, _)| (it.key_rule, it.empty_rule) == (client.key_rule, client.empty_rule));
            let agrees = match alike {
                Some((_, agrees)) => *agrees,
                None if client.id == self.mapping.client.id => true,
                None => self.agrees_with(Mapping { client, ..self.mapping }, samples).await,
            };
            checked.push((client, agrees));
        }
        let clients = checked.into_iter().filter_map(|(client, agrees)| agrees.then_some(client)).collect();
        Writer { clients, mapping: self.mapping, matched: self.matched(samples) }
    }

    async fn agrees_with(&self, other: Mapping, samples: &[Sample<'_>]) -> bool {
        for piece in samples.chunks(PIECE_KEYS) {
            if piece.iter().any(|sample| place(other, sample.key) != self.partitions[sample.key_number]) {
                return false;
            }
            pause().await;
        }
        true
    }
}

/// How well a hash scatters similar keys.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Mixing {
    Good,
    WeakLowBits,
    /// `String.hashCode` of `1`, `2`, `3` and so on, modulo 3, is exactly a round robin.
    Poor,
}

/// Whether it can send thousands of similar keys to the same partition.
pub fn mixes_poorly(mapping: Mapping) -> bool {
    matches!(
        function(mapping),
        None | Some(HashFunction::JavaString | HashFunction::JavaBytes | HashFunction::KafkaNode)
    )
}

/// The hash function, if it gets the whole key.
fn function(mapping: Mapping) -> Option<HashFunction> {
    match mapping.client.key_rule {
        KeyRule::Hash { function, input: HashInput::Bytes | HashInput::AsciiOnly, .. } => Some(function),
        _ => None,
    }
}

pub fn place(mapping: Mapping, key: &[u8]) -> Option<u32> {
    mapping.client.partition(Some(&encode(key, mapping.encoding)?), mapping.partitions)
}

/// The bytes that a producer hashed, if a tool printed them as `key`.
pub fn encode(key: &[u8], encoding: Encoding) -> Option<Cow<'_, [u8]>> {
    match encoding {
        Encoding::Utf8 => Some(key.into()),
        _ => encoding.encode(std::str::from_utf8(key).ok()?).ok().map(Cow::from),
    }
}

/// How improbable it is that at least so many independent trials match, in bits, by the Chernoff-Hoeffding bound.
pub fn surprise(matched: f64, expected: f64, trials: f64) -> f64 {
    let term = |seen: f64, expected: f64| if seen > 0.0 { seen * (seen / expected).log2() } else { 0.0 };
    if matched > expected { term(matched, expected) + term(trials - matched, trials - expected) } else { 0.0 }
}
