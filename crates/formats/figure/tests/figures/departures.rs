//! A figure's default is shown if Kafka's own would give another result.

const GROWN: &str = "1s app send orders-0 a\n5s orders grow 3\n10s app send orders-2 b";

fn shown(text: &str) -> String {
    let figure = figure::parse(text).expect(text);
    let departures = slices::at_once(figure.compile(&[]).expect(text).decisive_departures(figure.view()));
    Vec::from_iter(departures.iter().map(figure::Departure::text)).join("; ")
}

#[test]
fn a_default_that_decides_the_result_is_shown_with_the_real_one() {
    let cases = [
        (
            &*format!("topic\ntopic orders partitions=2\nproducer app client=librdkafka\n{GROWN}"),
            "topic.metadata.refresh.interval.ms=1000 (librdkafka's default: 300000)",
        ),
        ("group\ntopic t partitions=2\ngroup A,B\n10s t grow 4", "metadata.max.age.ms=1000 (Kafka's default: 300000)"),
        (
            "topic\ntopic t partitions=1\nproducer p client=sarama\np send t a\nt grow 4\np send t a,b,c,d",
            "metadata.max.age.ms=1000 (Sarama's default: 600000)",
        ),
        ("topic\np send t a\n5s A join", "auto.offset.reset=earliest (Kafka's default: latest)"),
        (
            "topic\ntopic t records=3\ngroup A client=java vs librdkafka",
            "auto.offset.reset=earliest (Kafka's default: latest)",
        ),
        ("topic\ngroup A reset=latest\n2s p send t a", "group.initial.rebalance.delay.ms=100 (Kafka's default: 3000)"),
        ("topic\nshare-group A\np send t a", "share.auto.offset.reset=earliest (Kafka's default: latest)"),
        (
            "topic\ntopic t partitions=1\nshare-group A,B processing=1s\n10s p send t a,b,c,d",
            "share.acquire.mode=record_limit (Kafka's default: batch_optimized); max.poll.records=1 (Kafka's default: 500)",
        ),
        (
            "pipeline\npipeline app from=in to=out reset=earliest\n2s p send in a,b,c\n3500ms app crash\n5s app restart",
            "group.instance.id=app (not set by default)",
        ),
        (
            "buffer until=5s\ncluster drain=300/s\nproducer p client=librdkafka\np send t rate=1000/s",
            "batch.size=16384 (librdkafka's default: 1000000); \
             max.in.flight.requests.per.connection=5 (librdkafka's default: 1000000)",
        ),
    ];
    assert_eq!(cases.map(|(text, _)| shown(text)), cases.map(|(_, expected)| expected));
}

#[test]
fn nothing_is_shown_if_the_author_chose_the_value_or_it_makes_no_difference() {
    let librdkafka =
        |option| format!("topic\ntopic orders partitions=2\nproducer app client=librdkafka {option}\n{GROWN}");
    let cases = [
        &*librdkafka("topic.metadata.refresh.interval.ms=1000"),
        &librdkafka("metadata.max.age.ms=1000"),
        &librdkafka("unset=topic.metadata.refresh.interval.ms"),
        // Java asks for metadata when it is told to use a partition that it does not know.
        &format!("topic\ntopic orders partitions=2\n{GROWN}"),
        "topic\np send t a\nt grow 4",
        "topic\np send t a\n5s A join reset=earliest",
        "overview\ntopic t records=3\ngroup A name=g reset=earliest\n9s B join g",
        "topic\ngroup A\n2s p send t a",
        "topic\ngroup A\np send t rate=2/s",
        "topic\ngroup A reset=latest\n8s p send t a",
        "topic\ntopic t records=8\nconsumer A offset=3",
        "topic\ntopic t records=8\ngroup A,B offset=3",
        "topic\ntopic t records=3\ngroup A client=franz-go",
        "group\ntopic t records=3\ngroup A,B\n10s C join",
        "pipeline\npipeline app from=in to=out\n2s p send in a,b,c",
    ];
    assert_eq!(cases.map(shown), cases.map(|_| ""));
}

#[test]
fn with_the_real_default_librdkafka_does_not_know_the_new_partition() {
    let producer = "producer app client=librdkafka unset=topic.metadata.refresh.interval.ms";
    let text = format!("topic\ntopic orders partitions=2\n{producer}\n{GROWN}\nexpect producer/app/failed=1");
    crate::assert_hold([text.as_str()]);
}
