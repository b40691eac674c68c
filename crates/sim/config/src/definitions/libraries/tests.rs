//! Tests of the table of libraries.

use super::*;
use crate::definitions::{consumer_definition, definition, librdkafka_consumer_definitions, validate};

fn configs(text: &str) -> Configs {
    text.split(' ').filter_map(|pair| pair.split_once('=')).map(|(name, value)| (name.into(), value.into())).collect()
}

#[test]
fn every_row_is_in_the_catalogue_with_a_source_and_valid_defaults() {
    for library in LIBRARIES {
        assert!(partitioner::client(library.id).is_some(), "{}", library.id);
        assert!(!library.version.is_empty() && !library.source.is_empty(), "{}", library.id);
        assert_eq!((Library::of(library.id), caveat(library.id)), (library, None));
        for (name, value) in library.producer_defaults {
            validate(library.dialect.configs(), name, value).unwrap();
        }
    }
}

#[test]
fn the_definitions_agree_with_the_rows_of_their_libraries() {
    for library in ["java", "librdkafka", "pykafka"].map(Library::of) {
        let defined = |name| definition(library.dialect.configs(), name).unwrap().default.replace("-1", "all");
        assert_eq!(library.delivery(&Configs::new()).values(), DELIVERY_CONFIGS.map(defined));
    }
    for name in ["auto.offset.reset", "isolation.level", "partition.assignment.strategy"] {
        let java = consumer_definition(name).unwrap().default.replace("class org.apache.kafka.clients.consumer.", "");
        assert_eq!(Library::of("java").consumer_default(name), Some(java));
        let librdkafka = librdkafka_consumer_definitions().find(|known| known.name == name).unwrap().default;
        assert_eq!(Library::of("librdkafka").consumer_default(name), Some(librdkafka.replace("largest", "latest")));
    }
}

#[test]
fn defaults_depend_on_the_given_configs() {
    for (client, given, values, warning) in [
        ("kafkajs", "", "all false 5 2147483647", ""),
        ("java-2.4", "acks=1", "1 false 2147483647 5", ""),
        ("java-2.4", "transactional.id=a", "all true 2147483647 5", ""),
        ("java-3", "max.in.flight.requests.per.connection=6", "all false 2147483647 6", "will be disabled"),
        ("librdkafka", "enable.idempotence=1 message.send.max.retries=2", "all true 2 5", ""),
        ("librdkafka", "topic.request.required.acks=0", "0 false 2147483647 1000000", ""),
        ("franz-go", "acks=1", "1 false 2147483647 1", "will be disabled"),
        ("sarama-crc32", "enable.idempotence=true", "all true 3 1", ""),
        ("sarama", "enable.idempotence=true acks=1", "1 true 3 1", "does not work with acks=1"),
        ("kafka-go", "enable.idempotence=true", "0 false 9 1", "kafka-go 0.4.51 does not support idempotence"),
        ("pykafka", "transactional.id=a", "1 false 2147483647 5", "Only the partitioner"),
    ] {
        let (library, given) = (Library::of(client), configs(given));
        assert_eq!(library.delivery(&given).values().join(" "), values, "{client} {given:?}");
        let said: String = library.check_producer(&given).unwrap().into_iter().map(|it| it.text).collect();
        assert!(said.contains(warning) && said.is_empty() == warning.is_empty(), "{client} {given:?}: {said}");
    }
}

#[test]
fn a_client_without_a_row_names_what_stands_in_for_it() {
    for (client, stand_in) in
        [("flink-fixed", "Java 4"), ("java-0.9", "Java 2"), ("vector", "librdkafka"), ("brod-hash", "acks=1")]
    {
        assert!(caveat(client).unwrap().contains(stand_in), "{client}");
    }
}
