//! Spring Boot's `application.yml` and `application.properties`.

use super::configs::check;
use super::{file, read};

/// The commits of the listener container.
const COMMITS: &str = "app.commit=after enable.auto.commit=false";

#[test]
fn spring_configs_become_clients() {
    let expected = [
        "java: acks=all linger.ms=10 transactional.id=shop-0",
        "java: app.commit=after auto.offset.reset=earliest enable.auto.commit=false group.id=shop max.poll.records=50",
    ];
    let yaml = file("spring-application.yml");
    assert_eq!(check(&yaml, &expected).skipped(), [2]);
    check(&yaml.replace("  ", "\t").replace("8080", "@port@"), &expected);
    check(
        "spring.application.name=shop\nspring.kafka.consumer.groupId=${spring.application.name}\n\
         spring.kafka.consumer.fetch-max-wait=${WAIT:PT1M0.5S}\nspring.kafka.consumer.isolation-level=READ_COMMITTED\n\
         spring.kafka.consumer.max-poll-records=${RECORDS}\nSPRING_KAFKA_PRODUCER_BATCH_SIZE=32KB\n\
         spring.kafka.producer.batch-size=1\nspring.kafka.producer.acks=${ACKS:-1}\n\
         spring.kafka.producer.properties[retries]=4\nspring.kafka.producer.retries=3\n\
         spring.kafka.properties[sasl.jaas.config]=PLACEHOLDER",
        &[
            "java: acks=-1 batch.size=32768 retries=4",
            &format!("java: {COMMITS} fetch.max.wait.ms=60500 group.id=shop isolation.level=read_committed"),
        ],
    );
    check("spring.kafka.producer.transaction-id-prefix=${POD}-", &["java: transactional.id=POD-0"]).assert_note("POD");
    let member = format!("java: {COMMITS} group.id=g");
    check("kafka:\n  consumer:\n    group-id: g\n  listener:\n    concurrency: 2", &[&member, &member]);
}

#[test]
fn a_property_that_spring_does_not_have_is_ignored() {
    let built =
        check("spring.kafka.producer.linger-ms=50\nspring.kafka.producer.retries=2\nacks=0", &["java: retries=2"]);
    assert_eq!(built.skipped(), [1, 3]);
    assert!(read("spring:\n  application.name: a\nkafka:\n  acks: 1").scenario.unwrap_err().message.contains("Spring"));
}

#[test]
fn the_listener_container_commits_unless_auto_commit_is_on() {
    let consumer = |more: &str, commits: &str| {
        let text = format!("spring.kafka.consumer.group-id=g\nspring.kafka.{}", more.replace(' ', "\nspring.kafka."));
        check(&text, &[&format!("java: {commits} group.id=g")])
    };
    consumer("listener.type=batch", COMMITS).assert_note("after the records of each poll");
    consumer(
        "consumer.enable-auto-commit=false consumer.auto-commit-interval=1h",
        &COMMITS.replace(' ', " auto.commit.interval.ms=3600000 "),
    );
    consumer("properties.enable.auto.commit=false listener.ack-mode=MANUAL_IMMEDIATE", COMMITS)
        .assert_note("acknowledges");
    consumer("listener.ack-mode=time listener.ack-time=30s", COMMITS).assert_note("once ack-time has passed");
    consumer("consumer.enable-auto-commit=on", "enable.auto.commit=true");
    check("group.id=g\nenable.auto.commit=false", &["java: enable.auto.commit=false group.id=g"])
        .assert_note("commits only");
}

#[test]
fn scalars_are_those_of_yaml_1_1() {
    let producer = |properties: &str, expected: &str| {
        check(&format!("spring.kafka.producer:\n  properties: {{{properties}}}"), &[&format!("java: {expected}")]);
    };
    producer(
        "enable.idempotence: no, linger.ms: 1_000, transactional.id: ~",
        "enable.idempotence=false linger.ms=1000",
    );
    producer(
        "retries: 010, batch.size: 0x10, linger.ms: 1:30, client.id: null",
        "batch.size=16 linger.ms=90 retries=8",
    );
    producer("client.id: 'off'", "client.id=off");
    producer("client.id: !!str 010", "client.id=010");
}

#[test]
fn aliases_are_expanded_but_copy_no_secret() {
    let shared = "a: &a\n  retries: 1\nb: &b\n  retries: 2\n  acks: 1\nname: &name shop\n";
    check(
        &format!("{shared}spring.kafka.producer:\n  client-id: *name\n  <<: [*a, *b]"),
        &["java: acks=1 client.id=shop retries=1"],
    );
    check(
        "spring.kafka:\n  ssl.key-password: &p PLACEHOLDER\n  producer:\n    client-id: *p\n    retries: 1",
        &["java: retries=1"],
    );
    check("db.password=PLACEHOLDER\nspring.kafka.producer.client-id=${db.password}", &["java: client.id=db.password"]);
}

#[test]
fn only_documents_of_active_profiles_apply() {
    let cases = [
        ("", "test", false),
        ("", "!test", true),
        ("", "default", true),
        ("active=test", "!test", false),
        ("active=${PROFILE:live}", "dev, live", true),
        ("active=live,eu", "live & (eu | us)", true),
        ("active=live", "live & !(eu | us) & !test", true),
        ("active=live", "live & eu", false),
        ("active=live", "live | eu & us", false),
        ("active[0]=a\nspring.profiles.active[1]=b", "a & b", true),
        ("active=live\nspring.profiles.group.live=fast", "fast", true),
        ("active=${SPRING_PROFILES_ACTIVE:live}", "live", true),
        ("include=fast", "fast", true),
        ("default=local", "local", true),
    ];
    for (profiles, condition, applies) in cases {
        let expected = [if applies { "java: retries=2" } else { "java: retries=1" }];
        let text = format!(
            "spring.profiles.{}\nspring.kafka.producer.retries=1\n#---\n\
             spring.config.activate.on-profile={condition}\nspring.kafka.producer.retries=2",
            if profiles.is_empty() { "active=" } else { profiles }
        );
        check(&text, &expected);
        let quoted =
            |line: &str| line.split_once('=').map_or("---\n".into(), |(name, value)| format!("{name}: '{value}'\n"));
        check(&text.lines().map(quoted).collect::<String>(), &expected);
    }
}

#[test]
fn a_profile_is_assumed_only_if_the_file_names_none_and_needs_one() {
    let profile =
        |name: &str, retries: u32| format!("---\nspring:\n  profiles: {name}\n  kafka.producer.retries: {retries}\n");
    let profiles = profile("dev", 1) + &profile("live", 2);
    check(&profiles, &["java: retries=1"]).assert_note("dev is assumed");
    check(&format!("{profiles}---\nspring.profiles.active: live"), &["java: retries=2"]).assert_note("dev is not used");
    assert!(read(&format!("spring.profiles.active: other\n{profiles}")).scenario.is_err());
}

#[test]
fn a_listener_commits_a_record_at_once() {
    let mut built = super::build("spring.kafka.template.default-topic=t\nspring.kafka.consumer.group-id=g");
    let producer = super::build("acks=all").scenario.producers;
    let send = serde_json::json!({ "at": "15 s", "command": { "do": "send", "producer": "producer", "topic": "t", "value": "a" } });
    (built.scenario.producers, built.scenario.script) = (producer, vec![serde_json::from_value(send).unwrap()]);
    assert_eq!(built.at(15_500).group_offsets[0].committed.iter().map(|(_, offset)| offset).sum::<u64>(), 1);
}
