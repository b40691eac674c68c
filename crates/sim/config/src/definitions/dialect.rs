//! Which client library a catalogue entry sends through.

use partitioner::Client;

use super::ConfigLibrary;
use super::libraries::Library;

/// How a client library behaves between `send` and the wire.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dialect {
    /// The Java client: `send` blocks for metadata, one request carries batches of many partitions.
    Java,
    /// librdkafka and its bindings: nothing blocks, one request for each partition.
    Librdkafka,
    /// Every other library.
    /// Simplified: libraries other than the Java client and librdkafka batch like the Java client, but have no buffer
    /// limit. Their `send` does not wait for the acknowledgement, as a synchronous producer's would.
    Other,
}

impl Dialect {
    /// The dialect of a catalogue entry.
    pub fn of(client: &Client) -> Dialect {
        Library::of(client.id).dialect
    }

    /// The library whose configuration names apply.
    pub fn configs(self) -> ConfigLibrary {
        match self {
            Dialect::Java => ConfigLibrary::Java,
            Dialect::Librdkafka => ConfigLibrary::Librdkafka,
            Dialect::Other => ConfigLibrary::Other,
        }
    }
}
