//! A figure has Kafka's defaults.

use units::SECOND;

use crate::{assert_hold, compile};

const FIVE: &str = "topic\ntopic t partitions=1 records=5";

/// Returns the time of the last command, in whole seconds.
fn last_second(text: &str) -> u64 {
    compile(text, &[]).runs[0].scenario.script.last().expect(text).at.0 / SECOND
}

#[test]
fn no_config_is_set_unless_an_option_asks_for_it() {
    for view in ["topic", "overview", "transaction", "consumer", "replication", "cluster", "group"] {
        let text = format!("{view}\ngroup A,B\nproducer q client=librdkafka\np send t a\nt grow 4\nq send t b");
        let scenario = &compile(&text, &[]).runs[0].scenario;
        assert!(scenario.cluster.configs.is_empty(), "{view}");
        assert!(scenario.producers.iter().all(|producer| producer.configs.is_empty()), "{view}");
        assert!(scenario.consumers.iter().all(|consumer| consumer.configs.keys().eq(["group.id"])), "{view}");
    }
    let scenario = &compile("topic\nshare-group A processing=1s", &[]).runs[0].scenario;
    assert!(scenario.share_consumers[0].configs.keys().eq(["group.id"]));
}

#[test]
fn a_consumer_from_the_start_reads_every_record() {
    let declarations = [
        "consumer A",
        "consumer A client=kafka-python",
        "group A",
        "group A commit=manual",
        "group A protocol=consumer",
        "group A client=librdkafka",
        "group A client=kafkajs",
        "group A client=sarama",
    ];
    let figures = declarations.map(|line| format!("{FIVE}\n{line}\n1s p send t a,b\nexpect consumer/A/read_count=7"));
    assert_hold(figures.iter().map(String::as_str));
    assert_hold([
        "topic\ntopic t records=2\ngroup A,B,C name=g protocol=eager | cooperative | consumer client=librdkafka\n\
         p send t a,b,c,d,e,f every=2s count=8\nexpect group/g/lag=0 | 0 | 0 skipped=0 | 0 | 0",
        "topic\ntopic t partitions=1\nshare-group A\np send t a,b\nexpect consumer/A/read_count=2",
    ]);
}

#[test]
fn a_figure_ends_once_every_group_has_committed_what_it_has_read() {
    assert_hold([
        "overview\ngroup A name=one\np send t a,b\nexpect group/one/lag=0",
        "topic\ngroup A name=one\ngroup B,C name=two\np send t a,b\nexpect group/one/lag=0 group/two/lag=0",
    ]);
}

#[test]
fn its_group_misses_nothing_after_an_early_fault() {
    let faults = ["2s A crash\n4s A restart", "4s A crash\n6s A restart", "2s A crash\n2500ms B join", "1s B join"];
    let figure = |fault| format!("topic\ntopic t records=2\ngroup A name=g\n5s p send t a,b,c\n{fault}");
    for text in faults.map(figure) {
        let compiled = compile(&text, &[]);
        let mut simulation = engine::Simulation::new(&compiled.runs[0].scenario).unwrap();
        simulation.run_until(engine::Time(compiled.at.0), &mut Vec::new());
        let snapshot = simulation.snapshot(0);
        assert_eq!(snapshot.consumers.iter().map(|it| it.read_count).sum::<u64>(), 9, "{text}");
    }
}

#[test]
fn any_other_consumer_follows_its_library() {
    let cases = [
        ("2s A join", 0),
        ("group A\n2s A join", 0),
        ("2s consumer A", 0),
        ("2s group A client=librdkafka", 0),
        ("2s share-group A", 0),
        ("group A reset=latest", 0),
        ("consumer A unset=auto.offset.reset", 0),
        ("consumer A reset=default | none", 0),
        ("2s group A client=franz-go", 5),
        ("2s group A reset=earliest", 5),
        ("2s consumer A reset=earliest", 5),
    ];
    let figures = cases.map(|(lines, count)| format!("{FIVE}\n{lines}\nexpect consumer/A/read_count={count}"));
    assert_hold(figures.iter().map(String::as_str));
}

#[test]
fn a_group_below_a_step_is_new() {
    let scenario = &compile(&format!("{FIVE}\ngroup A\nstep \"Later\"\ngroup B\nC crash"), &[]).runs[0].scenario;
    let established = scenario.consumers.iter().map(|consumer| (&*consumer.name, consumer.established));
    assert_eq!(Vec::from_iter(established), [("A", true), ("B", false), ("C", true)]);
}

#[test]
fn a_consumer_from_the_start_later_resets_to_the_end() {
    assert_hold([
        // The application never commits, so its second instance has no offset.
        &*format!("{FIVE}\ngroup A commit=manual\n5s A leave\n6s p send t a\n8s A join\nexpect skipped=1"),
        &format!(
            "{FIVE}\ngroup A\n5s A stop-polling\n6s p send t a,b,c\n7s t delete-records 7\n9s A resume-polling\n\
                  expect consumer/A/read_count=5"
        ),
        "topic until=320s\ntopic t partitions=1\nconsumer A\n5s t grow 2\n8s p send t-1 a\nexpect consumer/A/read_count=0",
    ]);
}

#[test]
fn a_new_group_misses_what_is_sent_while_it_forms() {
    assert_hold(["topic\n1s A join\n3s p send t a\n5s p send t b\nexpect consumer/A/read_count=1"]);
}

#[test]
fn an_action_without_a_time_waits_for_the_groups_from_the_start() {
    assert_eq!(last_second("topic\ngroup A\np send t a"), 3);
    assert_eq!(last_second("topic\ngroup A\nA crash\n1s p send t a"), 3);
    assert_eq!(last_second("topic at=1s\ngroup A\np send t a"), 0);
    assert_eq!(last_second("topic\nconsumer A\np send t a"), 0);
}

#[test]
fn after_growth_only_an_action_without_a_time_waits_for_the_clients() {
    let grown = |lines: &str| format!("topic\ntopic t partitions=1\n1s p send t a\n5s t grow 4{lines}");
    assert_eq!(last_second(&grown("\np send t b")), 301);
    assert_eq!(last_second(&grown("\n6s p send t b\np send t c")), 301);
    assert_eq!(last_second(&grown("\np send t b\nproducer p metadata.max.age.ms=20s")), 21);
    assert_eq!(last_second(&grown("\n6s p send t b")), 6);
    assert_eq!(last_second(&grown("; wait 3s\np send t b")), 8);
    assert_eq!(last_second(&grown("\nq send t b\n2s p close")), 7);

    let readers = ["consumer A", "group A", "group A protocol=consumer", "group A client=librdkafka"];
    let figures = readers.map(|reader| grown(&format!("\n{reader}\np send t-3 b\nexpect consumer/A/read_count=2")));
    assert_hold(figures.iter().map(String::as_str));
}

#[test]
fn a_figure_that_ends_with_growth_shows_its_result() {
    assert_hold([
        "group\ntopic t partitions=1\ngroup A,B\nt grow 2\nexpect idle=0",
        "group at=60s\ntopic t partitions=1\ngroup A,B\nt grow 2\nexpect idle=1",
    ]);
}
