//! Tests a setup's values and their origins, and edits, links and storage.

use engine::client::libraries::LIBRARIES;
use setup_check::{Origin, Owner, Setup};

use crate::{BROKER, read, start, with};

const PYTHON: (&str, &str) = (
    "app.py",
    "import os\nfrom confluent_kafka import Producer\nsender = Producer({\n  'acks': os.environ['ACKS'],\n  \
     'message.send.max.retries': 0, 'sasl.password': 'PLACEHOLDER_PASSWORD',\n})",
);

fn shown(setup: &Setup, name: &str) -> String {
    let value = setup.values().iter().find(|it| it.name == name).expect("the table has it");
    let origin = match &value.origin {
        Origin::Read(Some(place)) | Origin::Unknown { place: Some(place), .. } => place.to_string(),
        Origin::Default(whose) => whose.clone(),
        other => format!("{other:?}"),
    };
    format!("{} ({origin})", value.value.as_deref().unwrap_or("?"))
}

#[test]
fn every_value_has_its_origin() {
    let setup = with(read(&[PYTHON, BROKER]), &[("retention.ms", "5000")]);
    for (name, expected) in [
        ("library", "confluent-kafka-python (app.py:2)"),
        ("library.version", "2.16.2 (Assumed)"),
        ("acks", "? (app.py:4)"),
        ("retries", "0 (app.py:5)"),
        ("enable.idempotence", "false (confluent-kafka-python)"),
        ("replication.factor", "3 (server.properties:1)"),
        ("min.insync.replicas", "2 (server.properties:2)"),
        ("unclean.leader.election.enable", "false (Kafka)"),
        ("simulator.storage", "persistent (Assumed)"),
        ("retention.ms", "5000 (Set)"),
    ] {
        assert_eq!(shown(&setup, name), expected, "{name}");
    }
}

#[test]
fn the_table_shows_what_runs() {
    let setup = read(&[("client.properties", "acks=${ACKS}\ngroup.id=g\nauto.offset.reset=none")]);
    assert_eq!(shown(&setup, "auto.offset.reset"), "earliest (Assumed)");
    assert!(shown(&setup, "enable.idempotence").contains("depends on acks"));
}

#[test]
fn a_host_and_a_version_bring_their_defaults() {
    let setup = with(Setup::blank(), &[("host", import::hosts::HOSTS[1].id), ("producer/library.version", "2.8.1")]);
    assert!(shown(&setup, "unclean.leader.election.enable").starts_with("true (Amazon MSK"));
    assert_eq!(shown(&setup, "acks"), "1 (Java)");
}

#[test]
fn a_refused_edit_changes_nothing() {
    let mut setup = with(Setup::blank(), &[("enable.idempotence", "true")]);
    let before = setup.clone();
    for (key, value, cause) in [
        ("acks", "1", "idempotent"),
        ("ack", "1", "\"ack\""),
        ("nobody/acks", "1", "nobody"),
        ("processing", "soon", "200 ms"),
        ("replication.factor", "0", "whole number"),
    ] {
        let error = setup.set_all(&[(key.into(), value.into())]).unwrap_err();
        assert!(error.message.contains(cause) && setup == before, "{key}: {}", error.message);
    }
    setup.unset(&Owner::Producer("producer".into()), "enable.idempotence");
    assert!(setup == Setup::blank());
}

#[test]
fn links_and_storage_keep_the_table() {
    let mut setups = vec![
        read(&[PYTHON, BROKER]),
        read(&[BROKER]),
        read(&[("application.properties", "mp.messaging.outgoing.a.topic=a\nmp.messaging.incoming.b.topic=a")]),
        with(Setup::blank(), &[("processing", "1250 ms"), ("consumer.away", "90 s"), ("replication.factor", "5")]),
    ];
    for (library, style) in LIBRARIES.iter().zip(["auto", "store", "after", "before"].iter().cycle()) {
        setups.push(with(Setup::blank(), &[("library", library.id), ("commit", style)]));
    }
    let table = |setup: &Setup| Vec::from_iter(setup.values().iter().map(|it| (it.name.clone(), it.value.clone())));
    for setup in setups {
        assert_eq!(table(&Setup::from_link(&setup.link().unwrap()).unwrap()), table(&setup));
        assert_eq!(Setup::from_stored(&setup.stored()).unwrap().values(), setup.values());
    }
}

#[test]
fn a_link_keeps_doubts_but_no_file_and_nothing_holds_a_secret() {
    let setup = read(&[PYTHON, BROKER, ("deploy.rb", "require 'kafka'\nKafka.new.producer(required_acks: 1)")]);
    let link = setup.link().unwrap();
    assert!(!Setup::from_link(&link).unwrap().origins().gaps.is_empty());
    let content = String::from_utf8(course::link::unpack(&link, 1).unwrap().1).unwrap();
    assert!(["app.py", "server.properties", "deploy", "ACKS"].iter().all(|name| !content.contains(name)), "{content}");
    for text in [content, setup.stored(), setup_check::json::report(&start(&setup)).to_string()] {
        assert!(!text.contains("PLACEHOLDER"), "{text}");
    }
    assert_eq!(Setup::from_link(&link[..link.len() - 4]).unwrap_err().code, "link.checksum");
}
