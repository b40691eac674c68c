//! Answers that follow from hashing or arithmetic alone. Keys are `user-1` up to a count.

use engine::InputError;
use partitioner::{Client, SignRule};
use serde::Deserialize;
use sizelab::{BATCH_SIZE, BUFFER_MEMORY, Sizing};

use super::list;

/// A named calculation, tagged by `name`.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(tag = "name", rename_all = "snake_case", deny_unknown_fields)]
#[expect(missing_docs, reason = "the fields are named in the text of their variants")]
pub enum Calculation {
    /// The percentage of keys that Java moves at least once while a topic goes through these partition counts.
    KeysMoved { keys: u32, counts: Vec<u32> },
    /// The percentage of the others.
    KeysKept { keys: u32, counts: Vec<u32> },
    /// The remainders by the last count that give the same partition at every count.
    StableRemainders { counts: Vec<u32> },
    /// Keys that a client sends to the same partition as Java.
    Agreeing { client: String, keys: u32, partitions: u32 },
    /// The clients, of those listed, that agree with Java on every key.
    MatchingJava { clients: Vec<String>, keys: u32, partitions: u32 },
    /// Keys that murmur2 places elsewhere than Java if the hash is read as unsigned, or else made positive with `abs`.
    Misplaced { unsigned: bool, keys: u32, partitions: u32 },
    /// Where a client sends a record without a key.
    NullKey { client: String, partitions: u32 },
    /// The commit at which a producer gets a new producer id under transaction version 2.
    EpochExhaustion,
    /// The percentage of the default `buffer.memory` that this many batches take.
    PoolShare { batches: u64 },
    /// Batches that pile up while records arrive at a rate and none leave.
    Backlog { records_per_second: u64, seconds: u64, records_per_batch: u64 },
    /// The partitions that the sizing lab's example needs after growth, if a consumer processes this many MB/s.
    PartitionsNeeded { consume: String },
}

impl Calculation {
    pub(super) fn result(&self) -> Result<String, InputError> {
        let java = client("java")?;
        let kept = |count: u32, counts: &[u32]| {
            let stays =
                |key: &String| counts.windows(2).all(|pair| place(java, key, pair[0]) == place(java, key, pair[1]));
            keys(count).filter(stays).count() as u64
        };
        let agreeing = |other: &Client, count: u32, partitions: u32| {
            keys(count).filter(|key| place(java, key, partitions) == place(other, key, partitions)).count()
        };
        Ok(match self {
            Calculation::KeysMoved { keys, counts } => percent(u64::from(*keys) - kept(*keys, counts), (*keys).into()),
            Calculation::KeysKept { keys, counts } => percent(kept(*keys, counts), (*keys).into()),
            Calculation::StableRemainders { counts } => {
                let stays = |hash: &u32| counts.iter().all(|count| hash.checked_rem(*count) == Some(*hash));
                list((0..counts.last().copied().unwrap_or(0)).filter(stays))
            }
            Calculation::Agreeing { client: id, keys, partitions } => {
                agreeing(client(id)?, *keys, *partitions).to_string()
            }
            Calculation::MatchingJava { clients, keys, partitions } => {
                let clients = clients.iter().map(|id| client(id)).collect::<Result<Vec<_>, _>>()?;
                let matching =
                    clients.into_iter().filter(|other| agreeing(other, *keys, *partitions) == *keys as usize);
                list(matching.map(|client| client.id))
            }
            Calculation::Misplaced { unsigned, keys: count, partitions } => {
                let rule = if *unsigned { SignRule::Unsigned } else { SignRule::AbsFirst };
                let other =
                    |key: &String| rule.partition(partitioner::hash::murmur2::murmur2(key.as_bytes()), *partitions);
                list(keys(*count).filter(|key| other(key) != place(java, key, *partitions)))
            }
            Calculation::NullKey { client: id, partitions } => list(client(id)?.partition(None, *partitions)),
            // Commit n is made with epoch n - 1, and an epoch is exhausted one below the largest 16-bit number.
            Calculation::EpochExhaustion => i16::MAX.to_string(),
            Calculation::PoolShare { batches } => percent(batches * BATCH_SIZE, BUFFER_MEMORY),
            Calculation::Backlog { records_per_second, seconds, records_per_batch } => {
                (records_per_second * seconds).div_ceil((*records_per_batch).max(1)).to_string()
            }
            Calculation::PartitionsNeeded { consume } => {
                let mut sizing = Sizing::default();
                sizing.set("consume", consume)?;
                sizing.plan()?.need_whole.to_string()
            }
        })
    }
}

fn client(id: &str) -> Result<&'static Client, InputError> {
    partitioner::client(id).ok_or_else(|| InputError::new("practice.invalid", format!("There is no client \"{id}\".")))
}

fn keys(count: u32) -> impl Iterator<Item = String> {
    (1..=count).map(|number| format!("user-{number}"))
}

fn place(client: &Client, key: &str, partitions: u32) -> Option<u32> {
    client.partition(Some(key.as_bytes()), partitions)
}

/// With one decimal.
fn percent(part: u64, whole: u64) -> String {
    let tenths = (part * 1_000 + whole / 2) / whole.max(1);
    format!("{}.{}", tenths / 10, tenths % 10)
}
