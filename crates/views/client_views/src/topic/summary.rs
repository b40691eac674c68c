//! Describes the topic view for screen readers.

use analysis::{bundles, spans, topics};
use messages::{list, tr, trn};
use viewkit::logs::{self, Topic};

use flow::client_topics::{assigned, is_share};
use flow::model::Model;
use flow::words::{self, Noun};

/// Consumers that the summary names one by one.
const NAMED_MAX: usize = 3;

/// Describes the first topic and its consumers, followed by any problems.
pub fn describe(model: &Model<'_>) -> String {
    let topic = model.topic();
    let mut sentences = Vec::from_iter(model.layers.all_topics.then(|| inventory(model)));
    sentences.push(of_topic(model, topic));
    let count = |name| spans::count(&model.spans, topic.name, name) + spans::count(&model.emptied, topic.name, name);
    if let records @ 1.. = count("skipped") {
        sentences.push(tr!("Records skipped: {records}."));
    }
    if let records @ 1.. = count("duplicates") {
        sentences.push(tr!("Records processed twice: {records}."));
    }
    for topic in model.topics.iter().map(|topic| topic.name) {
        let Some(count) = topics::duplicates_written(model.run.present(), topic) else { continue };
        sentences.push(tr!("Duplicates written to {topic}: {count}."));
    }
    messages::paragraph(&sentences)
}

/// Says what a topic contains, and how far its consumers have read.
fn of_topic(model: &Model<'_>, topic: &Topic<'_>) -> String {
    let input = &model.input;
    let run = input.run();
    let records: u64 = topic.logs().map(|log| model.record_count(&log)).sum();
    let in_flight = bundles::in_flight(&logs::bundles(input), topic.name);

    let mut readers = Vec::new();
    let mut total_lag = 0;
    for consumer in &run.snapshot.consumers {
        let lag = topics::lag(run.snapshot, consumer, topic.name);
        let name = input.subject.label(&consumer.name);
        readers.extend(topics::position(consumer, topic.name).map(|position| match topic.partition_count() {
            1 => tr!("{consumer} is at offset {offset}", consumer = name, offset = position),
            _ => tr!("{consumer} has a lag of {lag}", consumer = name),
        }));
        let shares = is_share(consumer) && assigned(consumer).any(|(other, ..)| other == topic.name);
        readers.extend(shares.then(|| {
            trn!(
                records = consumer.read_count,
                "{consumer} has read {records} record",
                "{consumer} has read {records} records",
                consumer = name
            )
        }));
        total_lag += lag;
    }
    messages::sentences(&contents(topic, records, in_flight), &reading(&readers, total_lag))
}

/// Says how many records a topic contains, and how many are on their way to it.
fn contents(topic: &Topic<'_>, records: u64, in_flight: u64) -> String {
    let exists = topic.now.is_some();
    let partitions = words::partitions(topic.logs().count());
    let topic = topic.name;
    match (exists, in_flight) {
        // Translators: {partitions} is a label such as "2 partitions".
        (true, 0) => trn!(
            records,
            "Topic {topic} contains {records} record in {partitions}.",
            "Topic {topic} contains {records} records in {partitions}."
        ),
        (true, _) => trn!(
            records,
            "Topic {topic} contains {records} record in {partitions}, with {in_flight} more on the way.",
            "Topic {topic} contains {records} records in {partitions}, with {in_flight} more on the way."
        ),
        (false, 0) => tr!("Topic {topic} does not exist."),
        (false, _) => tr!("Topic {topic} does not exist, with {in_flight} more on the way."),
    }
}

/// Says who reads a topic. `readers` contains a clause about each consumer.
fn reading(readers: &[String], lag: u64) -> String {
    match readers.len() {
        // Translators: "It" is a topic.
        0 => tr!("No consumer is reading it.").to_owned(),
        // Translators: Makes a sentence from a list such as "A has a lag of 0 and B has a lag of 2".
        1..=NAMED_MAX => tr!("{clauses}.", clauses = list(readers)),
        // Translators: "It" is a topic.
        count if lag == 0 => trn!(count, "{count} consumer reads it.", "{count} consumers read it."),
        count => trn!(
            count,
            "{count} consumer reads it, with a total lag of {lag}.",
            "{count} consumers read it, with a total lag of {lag}."
        ),
    }
}

/// How many things of each kind there are.
fn inventory(model: &Model<'_>) -> String {
    let state = model.run.snapshot;
    let counts = [
        (state.producers.len(), Noun::Producer),
        (model.choices.len(), Noun::Topic),
        (state.consumers.len(), Noun::Consumer),
        (state.brokers.len(), Noun::Broker),
    ];
    // Translators: The value is a list such as "1 producer, 1 topic, 2 consumers and 3 brokers".
    tr!("The system has {counts}.", counts = list(counts.map(|(number, noun)| noun.count(number))))
}
