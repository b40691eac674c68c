//! What a client does with a key, an empty key and a missing key, as data.
//!
//! The rules are stateless. [`crate::Keyless`] holds the state for records whose key is missing or ignored.

use crate::{HashFunction, SignRule};

/// What a client does with a key of at least one byte.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyRule {
    /// The partition is a function of the key.
    Hash {
        /// The hash function.
        function: HashFunction,
        /// How the sign bit is handled before the modulo.
        sign: SignRule,
        /// Which bytes of the key are hashed.
        input: HashInput,
    },
    /// The key is written, but the keyless rule chooses the partition. The string describes how.
    Ignored(&'static str),
    /// The key determines the partition in a way that cannot be computed outside the client; the text says why.
    NotReproducible(&'static str),
}

/// Which bytes of a key reach the hash function.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HashInput {
    /// All bytes.
    Bytes,
    /// As many bytes as the text has characters: rdkafka-ruby passes `size` where `bytesize` was meant.
    CharacterCount,
    /// All bytes, if the key is ASCII. Other keys are not hashed.
    AsciiOnly,
}

/// What a client does with a key of 0 bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EmptyRule {
    /// The empty key is hashed like any other.
    Hashed,
    /// The empty key is treated as a missing key.
    Keyless,
}

/// What a client does with a record without a key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NullRule {
    /// The keyless rule chooses the partition.
    Keyless,
    /// The missing key is hashed as an empty key, so all such records share one partition.
    HashedAsEmpty,
    /// The client rejects the record.
    Refused,
}

/// How a client partitions records whose key is missing or ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeylessRule {
    /// Java since 3.3 (KIP-794): stay until `batch.size` bytes were produced, then draw with adaptive weights.
    StickyBytes,
    /// Java 2.4 to 3.2 (KIP-480): stay until an append would open a new batch, then draw a different partition.
    StickyBatch,
    /// franz-go's `StickyKeyPartitioner`: as `StickyBatch`, but a repeated draw takes the next partition.
    StickyBatchOrNext,
    /// franz-go's `UniformBytesPartitioner`: stay for the given number of bytes of records.
    UniformBytes {
        /// Bytes of records after which another partition is drawn.
        threshold_bytes: u32,
    },
    /// librdkafka: draw at most once in `sticky.partitioning.linger.ms`; 0 draws for every record.
    StickyTime,
    /// The Scala producer: one random partition until the metadata of the topic is refreshed.
    StickyMetadata,
    /// Cycles through the partitions.
    RoundRobin {
        /// Where the counter starts.
        start: Start,
        /// The partitions to cycle through.
        over: Over,
        /// Whether the partitioner is called twice, skipping a partition, when a record starts a batch (KAFKA-9965).
        doubled: bool,
    },
    /// A random partition for every record.
    Random {
        /// Which partitions are drawn from.
        over: Over,
    },
    /// librdkafka's `random`: any partition; drawn once more if the first one has no leader.
    RandomTwice,
    /// kafka-go's `LeastBytes`: the partition that was given the fewest bytes.
    LeastBytes,
    /// Always the first partition.
    First,
    /// A partition supplied by the caller, modulo the count: Flink's subtask index or MirrorMaker's source partition.
    Given,
}

/// The first value of a round robin counter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Start {
    /// The counter starts at 0.
    Zero,
    /// The counter starts at a random number.
    Random,
}

/// The partitions that a rule chooses among.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Over {
    /// All partitions of the topic.
    All,
    /// The partitions that have a leader, or all partitions if none has one.
    Available,
}
