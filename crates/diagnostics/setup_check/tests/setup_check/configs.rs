//! Tests the table of configs, and which invalid configs prevent a client from starting.

use config_keys::{Configured, Key, rows};
use engine::scenario::ConsumerSpec;
use engine::spelling::Spelled;
use failures::Kind::Skipped;
use setup_check::Setup;

use crate::{judge, read};

/// Builds a setup with a confluent-kafka consumer that never skips records. `configs` is added to its configs.
fn python_consumer(configs: &str) -> Setup {
    let code = format!(
        "import os
from confluent_kafka import Consumer
c = Consumer({{'group.id': 'g', 'auto.offset.reset': 'earliest', 'enable.auto.commit': False, {configs}}})
c.subscribe(['orders'])
while True:
    message = c.poll(1.0)
    process(message)
    c.commit(message)"
    );
    read(&[("app.py", &code)])
}

fn can_start(setup: &Setup) -> bool {
    setup.origins().gaps.iter().all(|gap| gap.cannot_start.is_none())
}

#[test]
fn a_refused_consumer_is_not_judged_however_the_error_is_worded() {
    for conflict in ["'max.poll.interval.ms': 10000", "'group.protocol': 'consumer'"] {
        let summary = judge(&python_consumer(&format!("'session.timeout.ms': 30000, {conflict}")), Skipped).summary;
        assert!(summary.starts_with("Not judged") && summary.contains("cannot start"), "{conflict}: {summary}");
    }
}

#[test]
fn only_what_the_real_client_refuses_keeps_it_from_starting() {
    for (configs, expected) in [
        ("'partition.assignment.strategy': 'range,cooperative-sticky'", false),
        ("'group.protocol': 'consumer', 'partition.assignment.strategy': 'range'", false),
        ("'heartbeat.interval.ms': 0", false),
        ("'max.poll.interval.ms': 10000, 'isolation.level': os.environ['A']", false),
        ("'max.poll.interval.ms': 10000, 'session.timeout.ms': os.environ['A']", true),
    ] {
        assert_eq!(can_start(&python_consumer(configs)), expected, "{configs}");
    }
    for (configs, expected) in [
        ("message.timeout.ms=9000\ntransactional.id=a\nenable.idempotence=false", false),
        ("message.timeout.ms=9000\nqueue.buffering.max.ms=5\nmax.block.ms=1", false),
        ("group.id=g\nmax.poll.records=0", false),
        ("group.id=g\nmax.poll.records=BATCH", true),
        ("group.id=g\npartition.assignment.strategy=org.apache.kafka.clients.consumer.OwnAssignor", false),
        ("group.id=g\npartition.assignment.strategy=com.shop.ExceptionalAssignor", true),
    ] {
        assert_eq!(can_start(&read(&[("client.properties", configs)])), expected, "{configs}");
    }
}

#[test]
fn an_effective_value_follows_the_library_and_its_spellings() {
    for (client, configs, key, expected) in [
        ("java", None, Key::PollRecords, "500"),
        ("franz-go", None, Key::PollRecords, "2147483647"),
        ("librdkafka", Some(("max.poll.records", "9")), Key::PollRecords, "1"),
        ("librdkafka", Some(("fetch.wait.max.ms", "9")), Key::FetchWait, "9"),
        ("librdkafka", Some(("auto.offset.reset", "Smallest")), Key::Reset, "earliest"),
        ("java", Some(("app.commit", "after")), Key::AutoCommit, "false"),
    ] {
        let configs = configs.into_iter().map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        let mut spec = ConsumerSpec { client: Some(client.to_owned()), configs, ..ConsumerSpec::default() };
        spec.read_spellings();
        assert_eq!(spec.effective(key).as_deref(), Some(expected), "{client}: {key:?}");
    }
}

#[test]
fn the_engine_defines_every_config_that_only_views_read() {
    for row in rows::ALL.iter().filter(|row| row.listed == rows::Listed::Never) {
        let is_defined = row.default_value().is_some() || engine::client::configs::is_librdkafka_config(row.name);
        assert!(is_defined, "{}", row.name);
    }
}
