//! Tries every client, encoding and partition count on a few samples, and keeps the mappings worth a closer look.

use std::borrow::Cow;
use std::ops::RangeInclusive;

use keymap::Mapping;
use partitioner::encoding::Encoding;
use partitioner::{Client, HashInput, HashValue, KeyRule};
use slices::pause;

use super::fit::{encode, mixes_poorly, surprise};
use super::prior::{Prior, SCHEMA_IDS, is_common};
use crate::samples::Sample;

/// Enough for a writer of a quarter of the keys to stand out, even with two partitions.
const SCREENED_MAX: usize = 512;
/// Fewer samples are screened if their keys are longer than this on average.
const KEY_BYTES: usize = 128;
const SCREENED_MIN: usize = 24;
/// Samples and partition counts that each schema id is tried with.
const SCHEMA_SCREENED_MAX: usize = 64;
const SCHEMA_COUNTS: u32 = 4;
const BORDERLINE_BITS: f64 = 2.0;
const KEPT_MAX: usize = 12;
/// Each mapping that is kept hashes all keys, so fewer are kept if that would exceed this many bytes.
const KEPT_BYTES_MAX: usize = 3 << 20;
const KEPT_MIN: usize = 3;

/// Encoded keys with their partitions, lowest partition first.
type Encoded<'a> = Vec<(Cow<'a, [u8]>, u32)>;

/// The mappings that fit best, and the common ones.
pub async fn shortlist(samples: &[Sample<'_>], prior: &Prior) -> Vec<Mapping> {
    let screened = spread(samples, SCREENED_MAX);
    let mut found = Vec::new();
    let mut tried: Vec<Encoded<'_>> = Vec::new();
    for encoding in Encoding::ALL {
        let keys = encoded(&screened, encoding);
        if keys.len() * 4 < screened.len() || tried.contains(&keys) {
            continue;
        }
        for client in &prior.clients {
            let hashes = Hashes::of(client, encoding, &keys, screened.len());
            found.extend(hashes.best(1..=prior.counts.start() - 1, prior));
            found.extend(hashes.best(prior.counts.clone(), prior));
            pause().await;
        }
        tried.push(keys);
    }
    // A closer look at many samples takes time, and is wasted on what looks like chance in hundreds of them.
    found.retain(|(score, _)| *score > -BORDERLINE_BITS || samples.len() <= 2 * SCREENED_MAX);
    // Screening overrates poor hashes, which must not crowd out the others.
    let (poor, good) = found.into_iter().partition(|(_, mapping)| mixes_poorly(*mapping));
    let bytes: usize = samples.iter().map(|sample| sample.key.len()).sum();
    let count = (KEPT_BYTES_MAX / bytes.max(1)).clamp(KEPT_MIN, KEPT_MAX);
    let mut kept = [top(good, count), top(poor, count)].concat();
    kept.extend(schemas(samples, prior).await);
    let common = prior.clients.iter().filter(|client| is_common(client));
    kept.extend(common.map(|client| Mapping { client, partitions: prior.count(), encoding: Encoding::Utf8 }));
    kept
}

/// A schema id is part of the key's bytes, but tools do not print it.
async fn schemas(samples: &[Sample<'_>], prior: &Prior) -> Vec<Mapping> {
    let short: Vec<Sample<'_>> = samples.iter().copied().filter(|sample| sample.key.len() <= KEY_BYTES).collect();
    let screened = spread(&short, SCHEMA_SCREENED_MAX);
    let mut keys = encoded(&screened, Encoding::AvroString { schema_id: 1 });
    let mut found = Vec::new();
    for schema_id in SCHEMA_IDS.into_iter().flatten() {
        keys.iter_mut().for_each(|(key, _)| key.to_mut()[1..5].copy_from_slice(&schema_id.to_be_bytes()));
        let encoding = Encoding::AvroString { schema_id };
        let counts = match prior.beside {
            Some(other) if other.encoding == encoding => 1..=*prior.counts.end(),
            _ => prior.count()..=(prior.count() + SCHEMA_COUNTS - 1).min(*prior.counts.end()),
        };
        for client in prior.clients.iter().filter(|client| is_common(client)) {
            let best = Hashes::of(client, encoding, &keys, screened.len()).best(counts.clone(), prior);
            found.extend(best.filter(|(score, _)| *score > 0.0));
        }
        pause().await;
    }
    top(found, KEPT_MAX / 4)
}

fn top(mut found: Vec<(f64, Mapping)>, count: usize) -> Vec<Mapping> {
    found.sort_by(|one, other| other.0.total_cmp(&one.0));
    found.into_iter().take(count).map(|(_, mapping)| mapping).collect()
}

/// One sample from each of several equal ranges, at an irregular position, so that alternating writers are all seen.
fn spread<'a>(samples: &[Sample<'a>], count_max: usize) -> Vec<Sample<'a>> {
    let length = samples.iter().map(|sample| sample.key.len()).sum::<usize>() / samples.len().max(1);
    let count = (count_max * KEY_BYTES / length.max(KEY_BYTES)).max(SCREENED_MIN).min(samples.len());
    let pick = |index: usize| {
        let stretch = &samples[index * samples.len() / count..(index + 1) * samples.len() / count];
        stretch[partitioner::hash::xxh32::xxh32(&(index as u32).to_le_bytes()) as usize % stretch.len()]
    };
    let mut picked: Vec<Sample<'a>> = (0..count).map(pick).collect();
    picked.sort_by_key(|sample| sample.partition);
    picked
}

fn encoded<'a>(samples: &[Sample<'a>], encoding: Encoding) -> Encoded<'a> {
    let keyed = samples.iter().filter(|sample| !sample.key.is_empty());
    keyed.filter_map(|sample| Some((encode(sample.key, encoding)?, sample.partition))).collect()
}

/// The hashes of some keys under one client. A count matches a sample if it divides the hash minus the partition.
struct Hashes {
    client: &'static Client,
    encoding: Encoding,
    total: usize,
    /// Ascending, and parallel to whichever of the next two is in use.
    partitions: Vec<u32>,
    differences: Vec<u32>,
    digests: Vec<[u8; 20]>,
}

impl Hashes {
    fn of(client: &'static Client, encoding: Encoding, keys: &Encoded<'_>, total: usize) -> Self {
        let partitions = keys.iter().map(|(_, partition)| *partition).collect();
        let (mut differences, mut digests) = (Vec::with_capacity(keys.len()), Vec::new());
        if let KeyRule::Hash { function, sign, input } = client.key_rule {
            for (key, partition) in keys {
                let length = match input {
                    HashInput::CharacterCount => String::from_utf8_lossy(key).chars().count(),
                    HashInput::Bytes | HashInput::AsciiOnly => key.len(),
                };
                match function.hash(&key[..length]) {
                    HashValue::Digest(digest) => digests.push(digest),
                    HashValue::Word(hash) => {
                        let dividend = sign.magnitude(hash).map_or_else(|| sign.dividend(hash), i64::from);
                        differences.push(dividend.abs_diff(i64::from(*partition)) as u32);
                    }
                }
            }
        }
        Self { client, encoding, total, partitions, differences, digests }
    }

    /// The best of these counts, with its score.
    fn best(&self, counts: RangeInclusive<u32>, prior: &Prior) -> Option<(f64, Mapping)> {
        let scored = counts.filter_map(|partitions| {
            let possible = self.partitions.partition_point(|partition| *partition < partitions);
            let (matched, expected) =
                (self.matches(partitions, possible) as f64, possible as f64 / f64::from(partitions));
            let mapping = Mapping { client: self.client, partitions, encoding: self.encoding };
            // A poor hash is only believed if it explains nearly everything, alone or as the larger of two.
            let is_enough = matched >= 0.4 * self.total as f64 || !mixes_poorly(mapping);
            (matched > expected && is_enough)
                .then(|| (surprise(matched, expected, self.total as f64) - prior.cost(mapping), mapping))
        });
        scored.max_by(|one, other| one.0.total_cmp(&other.0))
    }

    /// How many of the first samples a count matches.
    fn matches(&self, count: u32, samples: usize) -> usize {
        let count = u64::from(count);
        if self.digests.is_empty() {
            // Lemire's test for divisibility takes one multiplication.
            let limit = u64::MAX / count;
            let is_multiple = |it: &&u32| u64::from(**it).wrapping_mul(limit.wrapping_add(1)) <= limit;
            return self.differences[..samples].iter().filter(is_multiple).count();
        }
        let mut weights = [1; 5];
        (0..4).rev().for_each(|word| weights[word] = (weights[word + 1] << 32) % count);
        let is_match = |(digest, partition): &(&[u8; 20], &u32)| {
            let words = digest.as_chunks::<4>().0.iter().map(|word| u64::from(u32::from_be_bytes(*word)));
            words.zip(&weights).map(|(word, weight)| word * weight).sum::<u64>() % count == u64::from(**partition)
        };
        self.digests[..samples].iter().zip(&self.partitions).filter(is_match).count()
    }
}
