//! The examples that the playground offers. Their scripts are the files in `examples/`.

use std::ops::Range;

use engine::Time;

/// An example system that the user can start from.
#[derive(Debug)]
pub struct Example {
    /// The name of the example's file, which is also the name of its scenario.
    pub id: &'static str,
    /// The title in the list of examples.
    pub title: &'static str,
    /// A suggestion of what to look at or try.
    pub text: &'static str,
    /// From where it opens, so that the first picture makes its point, to the end of the time bar.
    pub(crate) seconds: Range<u64>,
    pub(crate) source: &'static str,
}

macro_rules! example {
    ($id:literal, $seconds:expr, $title:literal, $text:literal) => {
        Example {
            id: $id,
            title: $title,
            text: $text,
            seconds: $seconds,
            source: include_str!(concat!("../examples/", $id, ".txt")),
        }
    };
}

/// The example that the playground opens on. It is as small as a system can be.
pub const DEFAULT: &Example = &EXAMPLES[0];

/// The examples in the order in which they are listed.
pub const EXAMPLES: &[Example] = &[
    example!("first-orders", 16..300, "A first system", "A shop sends orders, and a consumer reads them."),
    example!(
        "order-story",
        12..300,
        "The life of an order",
        "Orders are created, paid and shipped. One payment waits for your commit."
    ),
    // The site also ships a scenario with this name, for widgets to open.
    example!(
        "try-overview",
        12..180,
        "Orders and payments",
        "A transaction commits and a consumer joins. Then change a library."
    ),
    example!("shop", 16..180, "Online shop", "Click a broker, client, partition or link to act on it."),
    example!(
        "two-libraries",
        4..60,
        "Two client libraries",
        "Java and librdkafka send the same keys to different partitions."
    ),
    example!("growing-topic", 4..60, "A growing topic", "Add a partition and see which keys move."),
    example!(
        "no-keys",
        1..20,
        "Records without keys",
        "The producer fills a batch for one partition, then picks another."
    ),
    example!("hot-key", 8..60, "One hot key", "One shop sends 60% of all records. They all go to one partition."),
    example!("three-racks", 3..120, "Replicas in three racks", "Kill brokers until acks=all starts to fail."),
    example!(
        "cross-rack",
        6..120,
        "Traffic across racks",
        "Kill a broker, and see which brokers take over its traffic."
    ),
    example!(
        "transactions",
        1..10,
        "Transactions",
        "Click the producer to begin, commit or abort a transaction, or to crash it."
    ),
    example!(
        "billing-app",
        8..60,
        "Billing exactly once",
        "Crash the application and restart it. Then turn transactions on."
    ),
    // These two end before later invoices have pushed the repeated ones out of view.
    example!(
        "pipeline-at-least-once",
        1..12,
        "A pipeline without transactions",
        "A consumer crashes before it commits, so two invoices are written twice."
    ),
    example!(
        "pipeline-exactly-once",
        1..12,
        "A pipeline with transactions",
        "A consumer crashes, but its transaction is aborted, so no invoice is read twice."
    ),
    example!(
        "growing-group",
        11..60,
        "A rebalancing group",
        "Add, close or crash a consumer, and switch the protocol."
    ),
    example!(
        "share-group",
        12..60,
        "A share group",
        "Three share consumers divide the records of two partitions among themselves."
    ),
    example!(
        "full-buffer",
        1..10,
        "A full buffer",
        "The application sends faster than the brokers write, so send() blocks."
    ),
];

impl Example {
    /// Returns the example with this id.
    pub fn find(id: &str) -> Option<&'static Example> {
        EXAMPLES.iter().find(|example| example.id == id)
    }

    pub(crate) fn opening_time(&self) -> Time {
        Time::from_millis(self.seconds.start * 1_000)
    }
}
