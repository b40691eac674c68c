//! Tests importing Spring Cloud Stream bindings.

use super::{Built, build, pairs};

/// Imports a compact test input, in which a space ends a line and `@` means `spring.cloud.stream.`.
fn stream(text: &str) -> Built {
    build(&text.replace(' ', "\n").replace('@', "spring.cloud.stream."))
}

#[test]
fn bindings_get_the_binders_defaults_and_create_their_topics() {
    let built = stream(
        "@bindings.shipIt-out-0.destination=parcels @bindings.shipIt-out-0.producer.partitionCount=4 \
         @bindings.a-in-0.destination=parcels @bindings.a-in-0.group=g @bindings.b-in-0.destination=parcels \
         @kafka.binder.replicationFactor=3 @kafka.default.producer.topic.properties.min.insync.replicas=2 \
         @kafka.bindings.a-in-0.consumer.enableDlq=true @kafka.binder.configuration.sasl.jaas.config=PLACEHOLDER",
    );
    assert_eq!(built.topics(), ["parcels 4x3 min.insync.replicas=2"]);
    assert_eq!(pairs(&built.scenario.producers[0].configs), "acks=1 linger.ms=0");
    let resets: Vec<_> = built.scenario.consumers.iter().map(|it| &it.configs["auto.offset.reset"]).collect();
    assert_eq!(resets, ["earliest", "latest"]);
    assert_eq!(built.skipped(), [8]);
    built.assert_note("default acks=1");
    built.assert_note("b-in-0 has no group");
}

#[test]
fn a_topic_gets_a_partition_for_each_consumer_if_the_binder_may_add_them() {
    let consumer = "@instanceCount=2 @bindings.a-in-0.destination=t @bindings.a-in-0.consumer.concurrency=3";
    assert_eq!(stream(consumer).topics(), ["t 6x1"]);
    let both = format!("{consumer} @bindings.b-out-0.destination=t");
    stream(&both).assert_note("asks for 6 partitions, but t is assumed to exist already with a partition count of 1");
    assert_eq!(stream(&format!("{both} @kafka.binder.autoAddPartitions=true")).topics(), ["t 6x1"]);
}

#[test]
fn a_function_shows_the_direction_of_its_binding() {
    let built = stream("@bindings.opt-out-in-0.group=g @function.bindings.f-in-0=jobs @bindings.jobs.destination=t");
    assert_eq!((built.scenario.producers.len(), built.scenario.consumers.len()), (0, 2));
}

#[test]
fn each_level_overrides_the_one_before() {
    let levels = [
        "@kafka.binder.requiredAcks",
        "spring.kafka.properties.acks",
        "spring.kafka.producer.acks",
        "spring.kafka.producer.properties.acks",
        "@kafka.binder.configuration.acks",
        "@kafka.binder.producer-properties[acks]",
        "@binders.k.environment.@kafka.binder.producerProperties.acks",
        "@kafka.default.producer.configuration.acks",
        "@kafka.bindings.a-out-0.producer.configuration.acks",
        "SPRING_CLOUD_STREAM_KAFKA_BINDINGS_A_OUT_0_PRODUCER_CONFIGURATION_ACKS",
    ];
    for pair in levels.windows(2) {
        let text = format!("@binders.k.type=kafka @bindings.a-out-0.destination=t {}=0 {}=all", pair[1], pair[0]);
        let producers = stream(&text).scenario.producers;
        assert_eq!(producers.iter().map(|it| &it.configs["acks"]).collect::<Vec<_>>(), ["0"], "{text}");
    }
}

#[test]
fn what_is_guessed_or_left_out_has_a_note() {
    let built = stream("@bindings.a.destination=t @bindings.b-in-0.binder=rabbit");
    assert_eq!((built.scenario.producers.len(), built.scenario.consumers.len()), (1, 0));
    ["binding a is an input or", "binder rabbit", "not specify a binder"]
        .into_iter()
        .for_each(|it| built.assert_note(it));
    let built = stream("@kafka.binder.required-acks=0");
    assert_eq!(built.scenario.producers[0].configs["acks"], "0");
    built.assert_note("does not define a binding");
    let built = stream("@binders.a.type=kafka @binders.b.type=kafka @bindings.f-in-0.destination=t,u");
    built.assert_note("several Kafka binders");
    built.assert_note("consumers for each topic");
    stream("@kafka.binder.transaction.transaction-id-prefix=tx-").assert_note("cannot start");
}
