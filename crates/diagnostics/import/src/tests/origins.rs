//! Tests the origins of values, and that an unread value is never reported as a default.
//! The origin of a value says where the value comes from, such as a line in a file or a default.

use crate::file::read_with;
use crate::origins::{Origin, Owner, Side, Syntax};
use crate::{Options, Pasted};

const BROKER: &str = "services:;  k:;    image: confluentinc/cp-kafka;    environment:;      KAFKA_NODE_ID: 1";
const APP: &str = "services:;  app:;    image: shop;    environment:;      SPRING_PROFILES_ACTIVE: eu";
const KAFKA: &str = "kind: Kafka;metadata:;  name: c;spec:;  kafka:;    replicas: 3";
const TOPIC: &str = "resource \"kafka_topic\" \"t\" {;name = \"t\"";
const MSK: &str = "resource \"aws_msk_cluster\" \"c\" {;number_of_broker_nodes = 3";

/// Imports a compact test input, in which `;` ends a line, `«NAME»` starts a file, and `~` means `spring.kafka.`.
fn read(text: &str, profiles: &[&str]) -> Pasted {
    let text = text.replace('«', "==> ").replace('»', " <==;").replace(';', "\n").replace('~', "spring.kafka.");
    let options = Options { profiles: profiles.iter().map(ToString::to_string).collect() };
    read_with(&text, &options)
}

/// Describes the origin of `OWNER/NAME`. An unknown origin starts with `?`.
fn origin(pasted: &Pasted, path: &str) -> String {
    let (origins, (owner, name)) = (&pasted.report.origins, path.split_once('/').expect(path));
    let entry = origins.entries.iter().rfind(|it| it.owner.name() == owner && it.name == name);
    let unseen = origins.declarations.iter().find(|it| it.owner.name() == owner).and_then(|it| it.unseen.as_ref());
    match (&pasted.scenario, entry.map(|it| &it.origin).or(unseen)) {
        (Err(error), _) => error.message.clone(),
        (_, Some(Origin::Read(Some(place)))) => place.to_string(),
        (_, Some(Origin::Unknown { cause, .. })) => format!("? {cause}"),
        (_, Some(Origin::Default(whose))) => whose.clone(),
        (_, Some(other)) => format!("{other:?}"),
        (_, None) => "none".to_string(),
    }
}

/// Runs one test case per line. A case consists of an input, a value and the start of the expected origin.
#[track_caller]
fn check(cases: &str) {
    let mut wrong = Vec::new();
    for case in cases.lines().map(str::trim).filter(|case| !case.is_empty()) {
        let parts = [("BROKER", BROKER), ("APP", APP), ("KAFKA", KAFKA), ("TOPIC", TOPIC), ("MSK", MSK)];
        let whole = parts.iter().fold(case.to_string(), |text, (name, part)| text.replace(&format!("&{name}"), part));
        let [text, path, expected] = whole.split(" | ").collect::<Vec<_>>()[..] else { panic!("{case}") };
        let found = origin(&read(text, &[]), path);
        wrong.extend((!found.starts_with(expected)).then(|| format!("{case}, but it is {found}")));
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_value_has_its_line_or_says_whose_default_it_is() {
    check(
        r#"
        «a.properties»num.partitions=2;«p.properties»retries=1;acks=1 | producer/acks | p.properties:2
        «a.properties»~template.default-topic=t;«t.properties»retention.ms=5 | t/retention.ms | t.properties:1
        acks = 1,;retries = 0, | producer/acks | line 1
        acks=1 | producer/library | Assumed
        acks=1;message.timeout.ms=9000 | producer/library | line 2
        acks=1;replication.factor=1 | events/replication.factor | line 2
        acks=1;min.insync.replicas=2 | events/replication.factor | none
        acks=1;node.id=1;process.roles=broker | events/replication.factor | Kafka
        ~producer.acks=${ACKS:1} | producer/acks | Assumed
        ~consumer.group-id=${GROUP} | consumer/group.id | Assumed
        ~consumer.group-id=g | consumer/app.commit | Spring
        ~producer.acks=1;~template.default-topic=t | producer/topic | line 2
        ~producer.acks=1;~template.default-topic=${T} | producer/topic | Assumed
        mp.messaging.outgoing.a.topic=t | a/acks | SmallRye
        spring.cloud.stream.bindings.output.destination=t | output/acks | Spring Cloud Stream
        ;Topic: t PartitionCount: 1 ReplicationFactor: 2 | t/replication.factor | line 2
        «c.properties»process.roles=controller;min.insync.replicas=1;«b.properties»node.id=1;min.insync.replicas=2 | cluster/min.insync.replicas | c.properties:2
        «c.properties»process.roles=controller;«b.properties»node.id=1;min.insync.replicas=2 | cluster/min.insync.replicas | none
        «c.yml»&BROKER;    env_file: ./k.env;«k.env»KAFKA_MIN_INSYNC_REPLICAS=2 | cluster/min.insync.replicas | k.env:1
        &BROKER;    tmpfs: /var/lib/kafka | cluster/simulator.storage | line 6
        &BROKER;    tmpfs: /run | cluster/simulator.storage | none
        &KAFKA;    storage:;      type: jbod;      volumes:;      - type: ephemeral | cluster/simulator.storage | line 10
        &TOPIC;replication_factor = 2;} | t/replication.factor | line 3
        &TOPIC;config = {;"retention.ms" = 5;};} | t/retention.ms | line 4
        resource "aws_msk_configuration" "c" {;server_properties = <<E;num.partitions=1;min.insync.replicas=1;E;} | cluster/min.insync.replicas | line 4
        &MSK;} | cluster/unclean.leader.election.enable | Amazon MSK
        «s.toml»name = "s";[cluster];brokers = 1;[[producer]];name = "p";configs = { acks = "1" } | p/acks | s.toml:6
        "#,
    );
}

#[test]
fn a_placeholder_or_an_invalid_value_is_unknown_in_every_format() {
    let cases = r#"
        acks=VALUE | producer/acks | ?
        acks=all;acks=VALUE | producer/acks | ?
        acks: VALUE;retries: 3 | producer/acks | ?
        KAFKA_PRODUCER_ACKS=VALUE | producer/acks | ?
        request.required.acks=VALUE | producer/request.required.acks | ?
        auto.offset.reset=VALUE | consumer/auto.offset.reset | ?
        retention.ms=VALUE | pasted/retention.ms | ?
        node.id=1;min.insync.replicas=VALUE | cluster/min.insync.replicas | ?
        ~producer.acks=VALUE | producer/acks | ?
        ~producer.acks=all;~producer.properties.acks=VALUE | producer/acks | ?
        ~consumer.enable-auto-commit=VALUE | consumer/enable.auto.commit | ?
        spring:;  kafka:;    producer:;      acks: VALUE | producer/acks | ?
        spring.cloud.stream.kafka.binder.required-acks=VALUE | output/acks | ?
        spring.cloud.stream.kafka.binder.replication-factor=VALUE | output/replication.factor | ?
        mp.messaging.outgoing.a.acks=VALUE | a/acks | ?
        mp.messaging.incoming.a.commit-strategy=VALUE | a/app.commit | ?
        &APP;      SPRING_KAFKA_PRODUCER_ACKS: VALUE | producer/acks | ?
        «c.yml»&APP;      ACKS: VALUE;«application.properties»~producer.acks=${ACKS:all} | producer/acks | ?
        &BROKER;      KAFKA_DEFAULT_REPLICATION_FACTOR: VALUE | cluster/default.replication.factor | ?
        &KAFKA;    config:;      min.insync.replicas: VALUE | cluster/min.insync.replicas | ?
        &KAFKA;    storage:;      type: VALUE | cluster/simulator.storage | ?
        kind: KafkaTopic;metadata:;  name: t;spec:;  replicas: VALUE | t/replication.factor | ?
        &TOPIC;replication_factor = "VALUE";} | t/replication.factor | ?
        &TOPIC;config = { "min.insync.replicas" = "VALUE" };} | t/min.insync.replicas | ?
        Topic: t PartitionCount: 1 ReplicationFactor: 3 Configs: retention.ms=VALUE | t/retention.ms | ?
        «c.properties»process.roles=controller;min.insync.replicas=VALUE;«b.properties»node.id=1 | cluster/min.insync.replicas | ?
    "#;
    check(&["${X}", "$X", "{{ x }}", "<x>", "@x@", "CHANGEME"].map(|value| cases.replace("VALUE", value)).concat());
}

#[test]
fn what_a_missing_file_or_a_damaged_line_may_set_is_unknown() {
    check(
        r#"
        min.insync.replicas=${ISR} | cluster/min.insync.replicas | ? ${ISR}
        &BROKER;      KAFKA_MIN_INSYNC_REPLICAS: | cluster/min.insync.replicas | ? ${KAFKA_MIN_INSYNC_REPLICAS}
        &BROKER;    env_file: k.env | cluster/default.replication.factor | ? may come from k.env
        &BROKER;    volumes: ["./a.properties:/etc/server.properties"] | cluster/min.insync.replicas | ?
        &BROKER;    volumes: ["./a.properties:/etc/log4j.properties"] | cluster/min.insync.replicas | none
        «c.yml»&APP;    env_file: .env;«application.properties»~producer.acks=${A:all} | producer/acks | ? may come from .env
        ~producer.acks=all;spring.config.import=configserver: | producer/acks | ?
        ~producer.acks=1;spring.config.import=configserver: | producer/acks | line 1
        ~producer.acks=1;spring.config.import=configserver: | producer/retries | ?
        ~producer.acks=all;spring.config.import=optional:file:.env[.properties] | producer/acks | line 1
        ~producer.retries=3;app.kafka.acks=0 | producer/acks | ?
        ~producer.acks=all;http.retries=0 | producer/retries | none
        retries=3;"acks" -> 0 | producer/acks | ?
        retries=3;We use acks=1 here | producer/acks | ?
        retries=3;app.stacks=1 | producer/acks | none
        mp.messaging.outgoing.a.kafka-configuration=own | a/acks | ? a config map that is defined in code
        acks=all;replication factor: 1 | events/replication.factor | ?
        ~producer.acks=all;~topic.replication-factor=1 | events/replication.factor | ?
        bootstrap.servers=a;unclean.leader.election.enable=true | events/unclean.leader.election.enable | ?
        bootstrap.servers=a;min.insync.replicas=2 | events/min.insync.replicas | none
        «a.properties»acks=all;replication.factor=1;«b.properties»node.id=1;default.replication.factor=3 | events/replication.factor | ?
        ProducerConfig values:;  retries = 3 | producer/acks | ? the log is cut off
        node.id=1;min.insync.replicas=2;;node.id=2 | cluster/min.insync.replicas | ? the brokers have different values
        &TOPIC;config = var.configs;} | t/min.insync.replicas | ? var.configs
        &MSK;configuration_info {;arn = var.arn;};} | cluster/min.insync.replicas | ? an MSK configuration
        resource "aiven_kafka_topic" "t" {;replication = 3;} | cluster/min.insync.replicas | ? the managed service's
        "#,
    );
}

#[test]
fn profiles_that_disagree_do_not_pass_as_safe() {
    check(
        r"
        «application.yml»~producer.acks: all;«application-prod.yml»~producer.acks: 1 | producer/acks | application-prod.yml:1
        «application.yml»~producer.acks: 1;«application-prod.yml»~producer.acks: all | producer/acks | ? the profiles prod and default
        «application.yml»~producer.retries: 3;«application-eu.yml»~producer.acks: 1 | producer/acks | ? the profiles default and eu
        «application.yml»~producer.retries: 3;«application-eu.yml»~producer.acks: -1 | producer/acks | none
        «application.yml»~producer.acks: all;«application-test.yml»~producer.acks: 1 | producer/acks | application.yml:1
        «application.yml»~producer.acks: ${a:all};«application-eu.yml»a: 1 | producer/acks | ? the profiles
        «application.yml»~producer.acks: all;spring.profiles.active: us;«application-eu.yml»~producer.acks: 1 | producer/acks | application.yml:1
        «application.yml»~producer.acks: all;spring.profiles.active: ${P:us};«application-eu.yml»~producer.acks: 1 | producer/acks | ?
        mp.messaging.outgoing.a.acks=all;%dev.mp.messaging.outgoing.a.acks=0 | a/acks | line 1
        mp.messaging.outgoing.a.acks=all;%eu.mp.messaging.outgoing.a.acks=0 | a/acks | ? the profiles prod and eu
        ",
    );
}

#[test]
fn the_user_chooses_a_profile() {
    for text in [
        "«application.yml»~producer.acks: all;spring.profiles.active: us;«application-eu.yml»~producer.acks: 0",
        "«application-ap.yml»~producer.acks: all;«application-eu.yml»~producer.acks: 0",
        "mp.messaging.outgoing.producer.acks=all;%eu.mp.messaging.outgoing.producer.acks=0",
    ] {
        let pasted = read(text, &["eu"]);
        assert!(!origin(&pasted, "producer/acks").starts_with('?'), "{text}");
        assert_eq!(pasted.scenario.expect(text).producers[0].configs["acks"], "0");
        assert_eq!(read(text, &["moon"]).scenario.expect_err(text).code, "import.profile");
    }
}

#[test]
fn a_client_that_cannot_start_leaves_a_gap_and_its_values() {
    for text in [
        "acks=1;enable.idempotence=true",
        "acks=1;enable.idempotence=true;message.timeout.ms=9000",
        "mp.messaging.outgoing.a.enable.idempotence=true",
        "spring.cloud.stream.kafka.binder.transaction.transaction-id-prefix=t",
        "group.id=g;session.timeout.ms=6000;heartbeat.interval.ms=7000",
    ] {
        let origins = read(text, &[]).report.origins;
        let owner = origins.gaps.iter().find_map(|gap| gap.cannot_start.as_ref()).expect(text);
        assert!(origins.entries.iter().any(|it| it.owner == *owner && it.value.is_some()), "{text}");
    }
}

#[test]
fn a_part_that_is_left_out_leaves_a_gap() {
    for (text, side) in [
        ("acks=1;module \"topics\" {;}".to_string(), Side::Cluster),
        (format!("acks=1;{TOPIC};for_each = var.topics;}}"), Side::Cluster),
        ("~producer.properties=${ALL}".to_string(), Side::Producer),
        ("acks=1;Topic: t PartitionCount: 1 ReplicationFactor: x".to_string(), Side::Cluster),
        (format!("{BROKER};  app:;    image: shop;    environment:;      KAFKA_ACKS: 0"), Side::Producer),
    ] {
        assert!(read(&text, &[]).report.origins.gaps.iter().any(|gap| gap.sides.contains(&side)), "{text}");
    }
}

#[test]
fn unknown_addresses_and_ids_block_nothing() {
    let text = "~bootstrap-servers=${A};~producer.key-serializer=${B};~producer.transaction-id-prefix=${C};\
                ~properties.sasl.jaas.config=${D};~consumer.group-id=<group>";
    let Pasted { scenario, report } = read(text, &[]);
    assert!(scenario.expect(text).producers[0].configs.contains_key("transactional.id"));
    assert!(report.origins.gaps.is_empty() && !report.origins.entries.iter().any(|it| it.origin.is_unknown()));
    let declaration = report.origins.declaration(&Owner::Consumer("consumer".to_string())).expect(text);
    assert_eq!((declaration.place.line, &declaration.syntax), (5, &Syntax::keys("spring.kafka.consumer.properties.")));
}
