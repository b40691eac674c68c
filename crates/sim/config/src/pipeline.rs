//! The consume-transform-produce application: the names that it uses, and how to recognize it.
//!
//! Its loop is in `clients::pipeline`.

use protocol::record::Record;
use protocol::snapshot::ProducerSnapshot;

/// The header that names the group and the input record of an output record, as in `billing:orders-0@17`.
pub const SOURCE_HEADER: &str = "app.source";
/// What follows the consumer's name in the name of its producer.
pub const PRODUCER_SUFFIX: &str = "-out";

/// The name of the producer that this consumer's application creates.
pub fn producer_name(consumer: &str) -> String {
    format!("{consumer}{PRODUCER_SUFFIX}")
}

/// The topic that a producer writes to, if it belongs to an application.
pub fn output_topic(producer: &ProducerSnapshot) -> Option<&str> {
    Some(&producer.pipeline.as_ref()?.output_topic)
}

/// The consumer whose application owns this producer, if one does. Commands cannot call such a producer.
pub fn consumer_of(producer: &ProducerSnapshot) -> Option<&str> {
    Some(&producer.pipeline.as_ref()?.consumer)
}

/// The [`SOURCE_HEADER`] of an output record. Two records of a topic with the same source are duplicates.
pub fn source(record: &Record) -> Option<&str> {
    record.headers.as_ref()?.iter().find(|(name, _)| &**name == SOURCE_HEADER).map(|(_, value)| &**value)
}
