//! Text that was stored with the former defaults of figures keeps its result.

use figure::script::with_former_defaults;

use crate::assert_hold;

#[test]
fn the_former_values_are_written_where_they_apply() {
    let cases = [
        ("keys a,b # no clients", "keys a,b # no clients"),
        ("sketch\nrow A, B", "sketch\nrow A, B"),
        ("group\ngroup A,B # two\n10s C join\n", "group\ngroup A,B reset=earliest # two\n10s C join\n"),
        ("group\r\ngroup members=1 | 3", "group\ngroup members=1 | 3 reset=earliest"),
        ("group\ngroup A reset=latest", "group\ngroup A reset=latest"),
        ("group\nnever vs 5s A join; crash", "group\nnever vs 5s A join reset=earliest; crash"),
        ("topic\nconsumer A\n", "topic\nconsumer A reset=earliest\n"),
        ("topic\nconsumer A unset=auto.offset.reset", "topic\nconsumer A reset=earliest"),
        ("topic\ngroup A\n", "topic\ngroup A reset=earliest\ncluster group.initial.rebalance.delay.ms=100\n"),
        (
            "topic\nconsumer A reset=none\nconsumer A,B",
            "topic\nconsumer A reset=none\nconsumer A,B\nconsumer B reset=earliest",
        ),
        (
            "topic\nshare-group A processing=1s max.poll.records=2",
            "topic\nshare-group A processing=1s max.poll.records=2 reset=earliest share.acquire.mode=record_limit",
        ),
        (
            "topic\nproducer q client=librdkafka\np send t a\nt grow 4",
            "topic\nproducer q client=librdkafka topic.metadata.refresh.interval.ms=1s\np send t a\nt grow 4\n\
             producer p metadata.max.age.ms=1s",
        ),
        (
            "overview\ntopic t\n2s A join\n3s B join\n4s C join group=other\n5s t grow\np send t a",
            "overview\ntopic t\n2s A join reset=earliest\n3s B join\n4s C join group=other reset=earliest\n\
             5s t grow; wait 1900ms\np send t a",
        ),
        ("group\ngroup A\n5s A explode", "group\ngroup A reset=earliest\n5s A explode"),
    ];
    for (stored, upgraded) in cases {
        assert_eq!(with_former_defaults(stored), upgraded);
    }
}

/// The expectations are the results of the last release with the former defaults.
#[test]
fn stored_figures_keep_their_results() {
    let stored = [
        "topic\ntopic t partitions=1 records=5\n2s A join\nexpect consumer/A/read_count=5",
        "topic at=1500ms\ngroup A\n1s p send t a\nexpect consumer/A/read_count=1",
        "topic\ntopic t partitions=2\nproducer p client=java | librdkafka\n1s p send t-0 a\n5s t grow 3\n\
         10s p send t-2 b\nexpect producer/p/acknowledged=2 | 2",
        "topic\ntopic t partitions=1\nproducer p metadata.max.age.ms=1min\np send t a\nt grow 4\np send t a,b,c,d\n\
         expect partition/t-0/offsets=0,1,2,3,4",
        "topic\ntopic t partitions=1\nshare-group A,B processing=1s\n10s p send t a,b,c,d\n\
         expect consumer/A/read_count=2",
        "pipeline\npipeline billing from=orders to=invoices transactions=off vs on\nshop send orders order-1..4\n\
         3s billing crash; restart\nexpect duplicated=2 vs 0",
    ];
    let upgraded = stored.map(with_former_defaults);
    assert_hold(upgraded.iter().map(String::as_str));
}
