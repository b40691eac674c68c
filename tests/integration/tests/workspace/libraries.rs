//! Uses the `LIBRARIES` table to generate the tables of the documentation that compare client libraries.
//!
//! `UPDATE=1` rewrites the pages. Otherwise the test fails if a page is out of date.

use std::collections::BTreeMap;

use engine::client::libraries::{
    AssignorVariant, Feature, LIBRARIES, Library, MissingTopic, NewPartitions, Prefetch, RemovedPartition, StraySend,
    TopicLookup, UNLIMITED,
};

use crate::sources::{read, root};

/// The heading at which the generated part of a page starts.
const START: &str = "## Producers\n";

#[test]
fn the_page_of_libraries_matches_the_table() {
    assert_generated("docs/reference/libraries.md", &defaults());
}

#[test]
fn the_page_of_corner_cases_matches_the_table() {
    assert_generated("docs/contributing/client-behavior.md", &corner_cases());
}

fn assert_generated(page: &str, blocks: &[String]) {
    let written = read(page);
    let (introduction, _) = written.split_once(START).expect("the page has the heading");
    let note = "These tables list a librdkafka binding only if it behaves differently from librdkafka.";
    let expected = format!("{introduction}{START}\n{note}\n\n{}\n", blocks.join("\n\n"));
    if written != expected {
        assert!(std::env::var_os("UPDATE").is_some(), "{page} differs from the table: UPDATE=1 writes it");
        std::fs::write(root().join(page), expected).expect("docs can be written");
    }
}

/// The tables that users need to choose and configure a library.
fn defaults() -> Vec<String> {
    let assignors = |library: &Library| {
        Vec::from_iter(library.assignors.iter().map(|it| library.consumer.protocol_name(*it))).join(", ")
    };
    let mut blocks = vec![
        table("acks | Idempotent", &|it| [it.delivery(&BTreeMap::new()).values()[0].clone(), yes(it.is_idempotent)]),
        table("Retries | Requests in flight", &|it| [limit(it.retries), in_flight(it)]),
        "Transaction protocol 2 (KIP-890) raises the producer's epoch with every transaction, if the cluster supports \
         it. A producer notices new partitions when it refreshes its metadata."
            .to_owned(),
        table("Transaction protocol | Refreshes metadata (ms)", &|it| [transaction_protocol(it), refresh_interval(it)]),
        "## Consumers".to_owned(),
        table("What is auto-committed, and when | Can commit unprocessed records", &|it| {
            [it.commit.summary().to_owned(), yes(it.commit.can_skip())]
        }),
        table("Offset reset | Isolation level", &|it| {
            [default(it, "auto.offset.reset"), default(it, "isolation.level").replace('_', " ")]
        }),
        "Assignors are listed by their names in JoinGroup. A member without any assignor in common is rejected with \
         `INCONSISTENT_GROUP_PROTOCOL`. `RoundRobinAssigner` does not match `roundrobin`, so KafkaJS cannot share a \
         classic group with another library. The group leader's library computes the assignment."
            .to_owned(),
        table("Assignors | Session timeout (ms)", &|it| [assignors(it), default(it, "session.timeout.ms")]),
        "## Versions and sources".to_owned(),
        "[Client behavior](../contributing/client-behavior.md#sources) names the source of each library's defaults."
            .to_owned(),
    ];
    blocks.extend(LIBRARIES.iter().map(details));
    blocks.push("## Library ids".to_owned());
    blocks.push(
        "Each id selects a library, and for some libraries a version or a partitioner. You can use any of them as the \
         `client` of a producer. The site's page `#/model` has the versions and the partitioning rule of each id."
            .to_owned(),
    );
    blocks.push(ids());
    blocks
}

fn corner_cases() -> Vec<String> {
    let sources = Vec::from_iter(LIBRARIES.iter().map(|it| format!("- {}: {}", it.title(), it.source)));
    vec![
        "The first send to another topic may refresh the partition counts of the topics that a producer already uses. \
         Its keys then move to any added partitions."
            .to_owned(),
        table("Metadata requested for a new topic | Known topics are refreshed", &|it| {
            [topic_lookup(it).to_owned(), yes(it.producer.topic_lookup == TopicLookup::AllUsedTopics)]
        }),
        "A transactional producer can send by mistake while no transaction is open. Its epoch becomes old if its \
         transaction times out. No library recovers after another producer has taken over its `transactional.id`."
            .to_owned(),
        table("Send outside a transaction | Recovers from an old epoch", &|it| {
            [stray_send(it).to_owned(), old_epoch(it).to_owned()]
        }),
        "For a library that these tables do not list, this behavior is not known. The simulation refreshes all of its \
         topics, unless it wraps the Java client or librdkafka."
            .to_owned(),
        "A topic is created only if the broker allows it too. A partition can disappear if its topic is deleted and \
         created again with fewer partitions."
            .to_owned(),
        table("Producer creates a missing topic | Record for a removed partition", &|it| {
            [yes(it.producer_creates_topics), removed_partition(it).to_owned()]
        }),
        "## Consumers".to_owned(),
        table("Difference from Java's range and round-robin | Assigns by rack", &|it| {
            [assignor_variant(it).to_owned(), yes(it.consumer.assigns_by_rack)]
        }),
        table("Consumer creates a missing topic | If a topic is missing at the start", &|it| {
            [yes(default(it, "allow.auto.create.topics") == "true"), missing_topic(it).to_owned()]
        }),
        table("Notices new partitions | Background fetching", &|it| [new_partitions(it), prefetch(it)]),
        "## Sources".to_owned(),
        sources.join("\n"),
    ]
}

fn yes(is_so: bool) -> String {
    if is_so { "yes" } else { "no" }.to_owned()
}

fn default(library: &Library, name: &str) -> String {
    library.consumer_default(name).expect("it has the config")
}

fn limit(count: u32) -> String {
    if count == UNLIMITED { "no limit".to_owned() } else { count.to_string() }
}

fn in_flight(library: &Library) -> String {
    let count = limit(library.delivery(&BTreeMap::new()).in_flight);
    if library.mutes_partitions { format!("{count}, one per partition") } else { count }
}

fn transaction_protocol(library: &Library) -> String {
    if library.has(Feature::Transactions) { library.transaction_version.to_string() } else { "none".to_owned() }
}

fn refresh_interval(library: &Library) -> String {
    let name = if library.is_librdkafka() { "topic.metadata.refresh.interval.ms" } else { "metadata.max.age.ms" };
    library.producer_value(&BTreeMap::new(), name).expect("it has the config")
}

fn topic_lookup(library: &Library) -> &'static str {
    match library.producer.topic_lookup {
        TopicLookup::NewTopic => "only that topic",
        TopicLookup::AllUsedTopics => "all topics in use",
        TopicLookup::Cached => "none, if the last refresh of the whole cluster included it",
    }
}

fn stray_send(library: &Library) -> &'static str {
    match library.producer.stray_send {
        _ if !library.has(Feature::Transactions) => "no transactions",
        StraySend::FailsButStays => "fails, but the next transaction can commit the record",
        StraySend::Fails => "fails",
        StraySend::Written => "is written without a transaction",
    }
}

fn old_epoch(library: &Library) -> &'static str {
    match library.transaction_version {
        _ if !library.has(Feature::Transactions) => "no transactions",
        _ if library.producer.renews_epoch => "yes, by itself after a failed send",
        1 => "no",
        _ => "yes, by an abort with transaction protocol 2",
    }
}

fn removed_partition(library: &Library) -> &'static str {
    match library.removed_partition {
        RemovedPartition::Wait => "expires",
        RemovedPartition::Fail => "fails",
        RemovedPartition::Repartition => "is partitioned again",
    }
}

fn assignor_variant(library: &Library) -> &'static str {
    match library.consumer.assignor_variant {
        AssignorVariant::Java => "none",
        AssignorVariant::ByMemberId => "ignores instance ids",
        AssignorVariant::PartitionsAsText => "ignores instance ids; round-robin puts partition 10 before 2",
        AssignorVariant::StaticPairs => "does not put static members first",
        AssignorVariant::LastRuns => "can leave out members if static and dynamic members are mixed",
        AssignorVariant::Proportional => "range favors later members; round-robin restarts for each topic",
        AssignorVariant::LeaderTopics => "assigns only the leader's topics, to all members",
    }
}

fn missing_topic(library: &Library) -> &'static str {
    match library.consumer.missing_topic {
        MissingTopic::Wait => "waits for it",
        MissingTopic::Fail => "fails",
        MissingTopic::AssignNothing => "reads nothing until a rebalance",
    }
}

fn new_partitions(library: &Library) -> String {
    let name = if library.is_librdkafka() { "topic.metadata.refresh.interval.ms" } else { "metadata.max.age.ms" };
    let interval = library.consumer_default(name).expect("it has the config");
    match library.consumer.new_partitions {
        NewPartitions::AtRefresh => format!("every {interval} ms"),
        NewPartitions::AtRefreshOrRebalance => format!("every {interval} ms, and at a rebalance"),
        NewPartitions::AtRebalance => "only at a rebalance".to_owned(),
    }
}

fn prefetch(library: &Library) -> String {
    let count = match library.consumer.prefetch {
        Prefetch::Nothing => return "no".to_owned(),
        Prefetch::OneResponse => return "one response per broker".to_owned(),
        Prefetch::Records(count) => count.to_string(),
        Prefetch::Configured => library.consumer_default("queued.min.messages").expect("it has the config"),
    };
    format!("up to {count} records")
}

/// Builds a Markdown table of the libraries. It has only three columns, so that it fits on a phone.
fn table(headings: &str, cells: &dyn Fn(&Library) -> [String; 2]) -> String {
    let base = Library::of("librdkafka");
    let listed = LIBRARIES.iter().filter(|it| *it == base || !it.is_librdkafka() || cells(it) != cells(base));
    let rows = Vec::from_iter(listed.map(|it| format!("| {} | {} |", it.title(), cells(it).join(" | "))));
    format!("| Library | {headings} |\n|---|---|---|\n{}", rows.join("\n"))
}

/// Lists the ids of the whole catalogue by language.
fn ids() -> String {
    let mut languages = BTreeMap::<&str, Vec<String>>::new();
    for client in partitioner::clients() {
        languages.entry(client.language).or_default().push(format!("`{}`", client.id));
    }
    let lines = languages.iter().map(|(language, ids)| format!("- {language}: {}", ids.join(", ")));
    Vec::from_iter(lines).join("\n")
}

fn details(library: &Library) -> String {
    let configs = |pairs: &[(&str, &str)]| Vec::from_iter(pairs.iter().map(|it| format!("`{}={}`", it.0, it.1)));
    let lists = [
        ("Library id", vec![format!("`{}`", library.id)]),
        ("Producer", configs(library.producer_defaults)),
        ("Consumer", configs(library.consumer_defaults)),
        ("Not supported", library.lacks.iter().map(|feature| feature.name().to_owned()).collect()),
    ];
    let lines =
        lists.iter().filter(|it| !it.1.is_empty()).map(|(what, items)| format!("- {what}: {}", items.join(", ")));
    format!("### {}\n\n{}", library.title(), Vec::from_iter(lines).join("\n"))
}
