//! Errors, warnings and limits.

use course::Severity;

use crate::check;

#[test]
fn all_errors_come_at_once_with_a_place_and_a_suggestion() {
    let text = "grup\n  topc orders\ntopic a partitons=3 replicas=x\nproducer p client=java | sarma lingr.ms=5 acks=7\n\
                p sned a k\n5 broker-2 crash\np send a “é” fare=18.40\np send a \"oops\ngroup A retention.ms=1";
    let expected = [
        (1, 1, "\"group\""),
        (2, 3, "\"topic\""),
        (3, 9, "\"partitions\""),
        (3, 30, "0 to 2,147,483,647"),
        (4, 26, "\"sarama\""),
        (4, 32, "\"linger.ms\""),
        (4, 48, "Kafka accepts"),
        (5, 3, "\"send\""),
        (6, 1, "5s"),
        (7, 14, "quotes"),
        (8, 10, "closing quote"),
        (9, 9, "topic line"),
    ];
    let errors = check(text).unwrap_err();
    assert_eq!(errors.len(), expected.len(), "{errors:#?}");
    for (error, (line, column, hint)) in errors.iter().zip(expected) {
        assert_eq!((error.severity, error.line, error.column), (Severity::Error, Some(line), Some(column)), "{error}");
        assert!(error.hint.as_ref().unwrap().contains(hint), "{error}");
    }
}

#[test]
fn contradictions_and_excess_are_refused_at_their_line() {
    let (long, busy) = ("keys a ".repeat(3_000), format!("topic\np send t{}", "; flush".repeat(500)));
    let cases = [
        ("# nothing", "empty"),
        (&long, "20,000 bytes"),
        (&busy, "500 actions"),
        ("keys user-1..999999999", "10,000"),
        ("keys a1..6000,b1..6000", "10,000"),
        ("keys a0..99999999999999999999999", "10,000"),
        ("keys a partitions=1 vs 2 vs 3", "two values"),
        ("keys a5..1", "not a range"),
        ("group\ngroup c1..101", "at most 100 consumers"),
        ("topic\ntopic t1..101", "at most 100 topics"),
        ("topic\nproducer p1..101", "at most 100 producers"),
        ("group\ngroup A\n2h A leave", "at most 1 h"),
        ("buffer\np send t rate=1000000/s", "2,000,000"),
        ("topic\ntopic a partitions=1 vs 2\ntopic b partitions=1 vs 2", "only one \"vs\""),
        ("topic\ntopic a partitions=1 vs 2 vs 3 vs 4", "at most 3"),
        ("topic\ntopic a partitions=1 | 2 vs 3", "both"),
        ("topic\ntopic a partitions= replicas=2", "no value"),
        ("topic\ntopic a partitions=2\np send a-2", "does not exist"),
        ("topic\ncluster brokers=2\nbroker-3 crash", "needs 3 brokers"),
        ("topic\nproducer p transactional acks=1", "idempotence"),
        ("topic layers=offsts", "\"offsets\""),
        ("topic focus=evnts", "\"events\""),
        ("group\nA join\nA join", "already running"),
        ("keys cust-1..6 partitions=6 vs 8\nexpect moved=4", "it is 5"),
        ("keys a\nexpect movd=4", "\"moved\""),
        ("topic\ntopic t partitions=1|2\nexpect topic/t/partitions=1|3", "it is 2"),
        ("topic\ntopic t partitions=1 vs 2\nexpect topic/t/partitions<2", "in \"2 partitions\""),
        ("topic\nexpect lost=0 vs 1", "no vs"),
    ];
    for (text, expected) in cases {
        let errors = check(text).expect_err(text);
        assert!(
            matches!(&errors[..], [it] if it.line == Some(text.lines().count()) && it.to_string().contains(expected)),
            "{text}\n{errors:?}"
        );
    }
}

#[test]
fn likely_mistakes_get_a_warning() {
    let cases = [
        ("topic\ntopic orders\np send ordres a", "Did you mean \"orders\""),
        ("topic\ntopic orders\npartition Orders-1", "Did you mean \"orders\""),
        ("group\ngroup worker-1..2\n9s wroker-1 leave", "Did you mean \"worker-1\""),
        ("topic\n5s brokr-1 crash", "broker-2"),
        ("topic\n5s broker-1 start", "no effect"),
        ("topic\np send t; crash\np send t", "has crashed"),
        ("topic\nt grow 1", "Kafka refuses"),
        ("topic until=2s\n5s p send t", "ends before"),
        ("group\ngroup members=2\nB leave", "one extra member"),
        ("group\ngroup A protocol=consumer session.timeout.ms=6s", "the broker controls"),
        ("group", "no consumer group"),
        ("topic\nbroker 1 bandwidth=100Mb/s", "bytes, not bits"),
        ("topic\ncluster num.io.threads=4", "is not simulated"),
        ("topic\nbroker 1 delete.topic.enable=false", "is not simulated"),
    ];
    for (text, expected) in cases {
        let warnings = check(text).expect(text);
        assert!(warnings.iter().all(|it| it.severity == Severity::Warning), "{warnings:?}");
        assert!(
            matches!(&warnings[..], [it] if it.line == Some(text.lines().count()) && it.to_string().contains(expected)),
            "{text}\n{warnings:?}"
        );
    }
    crate::assert_hold(["group\ntopic ev3\ngroup worker-1,A\nworker-12 join\nB join\np send ev4"]);
}

#[test]
fn a_failed_expectation_keeps_the_warnings() {
    let problems = check("replication until=3s\nproducer p client=pykafka\np send t a\nexpect lost=1").unwrap_err();
    let found: Vec<_> = problems.iter().map(|it| (it.severity, it.line)).collect();
    assert_eq!(found, [(Severity::Error, Some(4)), (Severity::Warning, Some(2))]);
    assert!(problems[1].message.starts_with("Only the partitioner of pykafka"), "{problems:?}");
}

#[test]
fn short_names_and_east_asian_words_are_not_typos() {
    let warning_count = |(name, declared): (&str, &str)| {
        let figure = figure::parse(&format!("group\ngroup {declared}\n10s {name} join")).unwrap();
        figure.warnings().len()
    };
    let different = [("丙", "甲"), ("Б", "А"), ("γ1", "α1"), ("ÄB", "ÖB"), ("消费者丙", "消费者甲")];
    assert_eq!(different.map(warning_count), [0; 5]);
    let misspelled = [("anne", "anna"), ("Jürg", "Jörg"), ("订单-servce", "订单-service")];
    assert_eq!(misspelled.map(warning_count), [1; 3]);
}
