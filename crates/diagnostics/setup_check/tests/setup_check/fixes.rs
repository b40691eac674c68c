//! Tests that a fix is written in the user's syntax, and that applying it removes the problem.

use failures::Kind::{self, Duplicated, Lost, Skipped, Unavailable};
use import::fix::{Line, Mark};
use setup_check::Judgment;

use crate::{BROKER, finish, judge, read, start};

const CASES: &[(&str, &str, Kind, &[&str])] = &[
    ("producer.properties", "linger.ms=5\nacks = 1", Lost, &["2 -acks = 1", "2 +acks = all"]),
    (
        "application.yml",
        "spring:\n  kafka:\n    producer:\n      acks: \"1\"",
        Lost,
        &["4 -acks: \"1\"", "4 +acks: \"all\""],
    ),
    ("application.properties", "mp.messaging.outgoing.a.topic=a", Lost, &["1 +mp.messaging.outgoing.a.acks=all"]),
    (
        "send.py",
        "from confluent_kafka import Producer\np = Producer({'acks': 'all'})",
        Duplicated,
        &["2 +'enable.idempotence': True,"],
    ),
    (
        "dock.go",
        "dock := kafka.NewReader(kafka.ReaderConfig{GroupID: \"g\"})\nfor { stow(dock.ReadMessage(ctx)) }",
        Skipped,
        &[
            "2 -msg, err := dock.ReadMessage(ctx)",
            "2 +msg, err := dock.FetchMessage(ctx)",
            "2 +dock.CommitMessages(ctx, msg) // after the record is processed",
        ],
    ),
    // Two causes: the background commit, and the reset policy.
    (
        "billing.py",
        "from confluent_kafka import Consumer\nc = Consumer({\"group.id\": \"g\"})\nwhile True:\n  msg = c.poll(1)\n  charge(msg)",
        Skipped,
        &[
            "2 +\"enable.auto.offset.store\": False,",
            "2 +\"auto.offset.reset\": \"earliest\",",
            "4 +c.store_offsets(msg)  # after the record is processed",
        ],
    ),
];

fn shown(Line { place, mark, text }: &Line, file: &str) -> String {
    let place = place.as_ref().filter(|it| it.file.as_deref() == Some(file)).map_or(0, |it| it.line);
    let sign = match mark {
        Mark::Context => ' ',
        Mark::Removed => '-',
        Mark::Added => '+',
    };
    format!("{place} {sign}{text}")
}

#[test]
fn a_fix_has_the_syntax_and_the_line_of_its_file() {
    for &(file, text, kind, expected) in CASES {
        let mut setup = read(&[BROKER, (file, text)]);
        let mut check = start(&setup);
        check.search_remedies();
        let finding = finish(check).search.finding(kind).expect(file).clone();
        assert_eq!(Vec::from_iter(setup.fix(&finding).iter().map(|line| shown(line, file))), expected, "{file}");
        setup.try_remedy(&finding).unwrap();
        assert_eq!(judge(&setup, kind).result, Judgment::NotFound, "{file}");
    }
}

#[test]
fn a_harm_names_its_certain_clients_and_asks_about_the_others() {
    let unknown = ("c/application.properties", "spring.kafka.producer.acks=${ACKS}");
    let setup = read(&[BROKER, ("a/producer.properties", "acks=0"), ("b/producer.properties", "\nacks=0"), unknown]);
    let report = finish(start(&setup));
    let lost = report.causes.iter().filter(|cause| cause.kind == Lost).flat_map(|cause| &cause.clients);
    let places = Vec::from_iter(lost.map(|(_, place)| place.as_ref().unwrap().to_string()));
    assert_eq!(places, ["a/producer.properties:1", "b/producer.properties:2"]);
    assert!(report.questions.iter().any(|it| it.harms.contains(&Lost) && it.text.contains(unknown.0)));
}

#[test]
fn an_outage_is_normal_only_if_it_takes_several_brokers() {
    for (minimum, is_normal) in [(2, true), (3, false)] {
        let broker = format!("default.replication.factor=3\nmin.insync.replicas={minimum}");
        let report = finish(start(&read(&[("server.properties", &broker), ("producer.properties", "acks=all")])));
        let cause = report.causes.iter().find(|cause| cause.kind == Unavailable).unwrap();
        assert_eq!((cause.is_normal, cause.cure.is_none()), (is_normal, is_normal));
        assert_eq!(cause.places[0].to_string(), "server.properties:2");
    }
}
