//! The examples that the playground offers. Their scenarios are the files in `examples/`.

use views::View;

/// A running system to start from.
#[derive(Debug)]
pub struct Example {
    /// Its file's name, and its scenario's.
    pub id: &'static str,
    /// What the list calls it.
    pub title: &'static str,
    /// What to look at or try.
    pub text: &'static str,
    pub(crate) view: View,
    pub(crate) focus: Option<&'static str>,
    /// Where it opens, so that the first picture makes its point.
    pub(crate) seconds: u64,
    pub(crate) source: &'static str,
}

macro_rules! example {
    ($id:literal, $view:ident, $focus:expr, $seconds:literal, $title:literal, $text:literal) => {
        Example {
            id: $id,
            title: $title,
            text: $text,
            view: View::$view,
            focus: $focus,
            seconds: $seconds,
            source: include_str!(concat!("../examples/", $id, ".toml")),
        }
    };
}

/// The first is the default. Its scenario ships with the site, because a widget opens it too.
pub const EXAMPLES: &[Example] = &[
    Example {
        id: "try-overview",
        title: "Orders and payments",
        text: "Switch a library, commit the transaction or add a partition.",
        view: View::Overview,
        focus: None,
        seconds: 12,
        source: include_str!("../../../../static/scenarios/try-overview.toml"),
    },
    example!("shop", Topic, None, 16, "Online shop", "Click a broker, client, partition or link to act on it."),
    example!(
        "two-libraries",
        Keys,
        None,
        4,
        "Two client libraries",
        "Java and librdkafka send the same keys to different partitions."
    ),
    example!("growing-topic", Keys, None, 4, "A growing topic", "Add a partition and see which keys move."),
    example!(
        "no-keys",
        Producer,
        None,
        1,
        "Records without keys",
        "The producer fills a batch for one partition, then moves on."
    ),
    example!(
        "hot-key",
        Topic,
        Some("orders:whole"),
        8,
        "One hot key",
        "One shop sends 60% of all records, and one partition gets them all."
    ),
    example!(
        "three-racks",
        Replication,
        None,
        3,
        "Replicas in three racks",
        "Kill brokers until acks=all starts to fail."
    ),
    example!(
        "cross-rack",
        Cluster,
        None,
        6,
        "Traffic across racks",
        "Kill a broker, and see where its leaders and their traffic go."
    ),
    example!(
        "transactions",
        Transaction,
        None,
        1,
        "Transactions",
        "Click the producer to begin, commit or abort. Crash it in between."
    ),
    example!(
        "billing-app",
        Pipeline,
        None,
        8,
        "Billing exactly once",
        "Crash the application and restart it. Then turn transactions on."
    ),
    example!(
        "pipeline-at-least-once",
        Topic,
        Some("billing"),
        1,
        "A pipeline without transactions",
        "A consumer crashes before it commits, so two invoices are written twice."
    ),
    example!(
        "pipeline-exactly-once",
        Topic,
        Some("billing"),
        1,
        "A pipeline with transactions",
        "The same crash, but the unfinished invoices are aborted and none is read twice."
    ),
    example!(
        "growing-group",
        Group,
        None,
        11,
        "A rebalancing group",
        "Add, close or crash a consumer, and switch the protocol."
    ),
    example!("share-group", Topic, None, 12, "A share group", "Three workers share two partitions, record by record."),
    example!(
        "full-buffer",
        Buffer,
        None,
        1,
        "A full buffer",
        "The application sends faster than the brokers write, so send() blocks."
    ),
];

/// Examples that are not listed, but that links still open. Their consumers start and process in no time.
const UNLISTED: &[Example] = &[
    example!("online-shop", Topic, None, 16, "Online shop", "Click a broker, client, partition or link to act on it."),
    example!(
        "rebalancing",
        Group,
        None,
        7,
        "A rebalancing group",
        "Add, close or crash a consumer, and switch the protocol."
    ),
];

impl Example {
    /// The example with this id.
    pub fn find(id: &str) -> Option<&'static Example> {
        EXAMPLES.iter().chain(UNLISTED).find(|example| example.id == id)
    }
}
