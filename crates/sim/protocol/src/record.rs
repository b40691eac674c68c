//! Records, and the decisions that assign them to partitions.

pub mod internal;

use std::fmt;
use std::rc::Rc;

use partitioner::Explanation;
use serde::Serialize;

use crate::ids::Name;
use crate::record::internal::InternalRecord;
use crate::time::Time;

/// A record, in flight or in a log. It is shared rather than copied.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema), schemars(rename = "KafkaRecord"))]
pub struct Record {
    /// Unique within a run.
    pub id: RecordId,
    /// The name of the producer that sent the record.
    pub producer: Name,
    /// The key's bytes, serialized as hex. Null if the record has no key.
    #[serde(serialize_with = "hex_option")]
    #[cfg_attr(feature = "schema", schemars(with = "Option<String>"))]
    pub key: Option<Rc<[u8]>>,
    /// The key for display: as text if it is valid UTF-8, otherwise as hex prefixed with `0x`.
    pub key_text: Option<Name>,
    /// The value as text, truncated to 1,024 bytes. Null for a tombstone.
    pub value: Option<Name>,
    /// The size of the untruncated value, in bytes.
    pub value_size: u32,
    /// When the application called `send`, in milliseconds of simulated time.
    pub timestamp: Time,
    /// The Kafka timestamp (`CreateTime`), in milliseconds after the start of the run. It may be negative.
    pub create_time: i64,
    /// The headers in order, as pairs of name and value.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub headers: Option<Rc<[(Name, Name)]>>,
    /// The number of the `send` command that created the record, if any.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub command: Option<u64>,
    /// The decoded content of a record in an internal topic.
    #[serde(skip)]
    pub internal: Option<Rc<InternalRecord>>,
}

impl fmt::Display for Record {
    /// The key, or "a record without a key".
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.key_text {
            Some(key) if key.is_empty() => write!(out, "an empty key"),
            Some(key) => write!(out, "{key}"),
            None => write!(out, "a record without a key"),
        }
    }
}

/// Identifies a record within a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
pub struct RecordId {
    /// The index of the producer instance, in order of creation.
    pub producer: u32,
    /// The record's index among that producer's records, starting at 0.
    pub number: u64,
}

/// How the record's partition was chosen.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(tag = "rule", rename_all = "snake_case")]
pub enum Decision {
    /// The application specified the partition.
    Explicit,
    /// The partition was computed from the key.
    Hashed {
        /// The calculation. It is serialized as a summary: hash function, raw hash, sign rule, partition and sentence.
        #[serde(serialize_with = "in_short")]
        #[cfg_attr(feature = "schema", schemars(schema_with = "crate::schema::anything"))]
        explanation: Rc<Explanation>,
    },
    /// The client used its strategy for records whose key is missing or ignored.
    Keyless {
        /// The number of partitions to choose from.
        partitions: u32,
        /// The bytes sent to this partition since the last switch, if the strategy counts bytes.
        produced_bytes: u32,
        /// The byte count at which the producer may switch partitions, or 0 if the strategy does not count bytes.
        threshold_bytes: u32,
    },
}

fn hex_option<S: serde::Serializer>(bytes: &Option<Rc<[u8]>>, serializer: S) -> Result<S::Ok, S::Error> {
    match bytes {
        Some(bytes) => serializer.collect_str(&Hex(bytes)),
        None => serializer.serialize_none(),
    }
}

struct Hex<'a>(&'a [u8]);

impl fmt::Display for Hex<'_> {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.iter().try_for_each(|byte| write!(out, "{byte:02x}"))
    }
}

fn in_short<S: serde::Serializer>(explanation: &Rc<Explanation>, serializer: S) -> Result<S::Ok, S::Error> {
    use serde::ser::SerializeStruct;
    let mut fields = serializer.serialize_struct("Explanation", 6)?;
    fields.serialize_field("partitions", &explanation.partitions)?;
    if let partitioner::Decision::Hashed(hashed) = &explanation.decision {
        fields.serialize_field("function", hashed.function.name())?;
        fields.serialize_field("raw_hash", &hashed.raw)?;
        fields.serialize_field("sign", hashed.sign.words())?;
        fields.serialize_field("partition", &hashed.partition)?;
    }
    fields.serialize_field("sentence", &explanation.sentence())?;
    fields.end()
}
