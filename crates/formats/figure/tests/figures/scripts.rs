//! Tests declarations with a time, `infer=off`, the order of simultaneous actions, and exporting a run as text.

use engine::{Command, Scenario, Time, Timeline};
use figure::script::{Line, Writer, of_run, with_choices};
use run_stats::RunStats;

use crate::{assert_hold, check, compile};

fn scenario(text: &str) -> Scenario {
    compile(text, &[]).runs.swap_remove(0).scenario
}

fn run(scenario: Scenario, millis: u64) -> Timeline<RunStats> {
    let mut run = Timeline::new(scenario, RunStats::default()).expect("the scenario is valid");
    run.advance_to(Time::from_millis(millis));
    run
}

#[test]
fn a_declaration_with_a_time_creates_its_thing_then() {
    for view in ["overview", "topic", "cluster"] {
        let text = format!(
            "{view}\ntopic orders partitions=3\n8s topic refunds partitions=2\n9s producer p client=librdkafka\n\
            9s group A,B name=g topics=refunds\n10s p send refunds a,b\n11s topic orders partitions=5\n24s broker 4\n\
            30s orders-0 reassign 4,1\nexpect group/g/members=2 producer/p/acknowledged=2 partition/orders-0/isr=1,4"
        );
        assert_hold([text.as_str()]);
        let counts = [7_000, 25_000].map(|millis| {
            let run = run(scenario(&text), millis);
            let state = run.snapshot(0);
            (state.brokers.len(), run.partition_count(), state.producers.len() + state.consumers.len())
        });
        assert_eq!(counts, [(3, 3, 0), (4, 7, 3)], "{view}");
    }
}

#[test]
fn without_inference_neither_a_timed_line_nor_the_view_changes_the_start() {
    let opening = "topic orders\nconsumer A\ngroup B\np send orders a every=1s";
    let start = |text: String| Scenario { duration: None, script: Vec::new(), ..scenario(&text) };
    let plain = start(format!("overview\n{opening}"));
    for line in [
        "orders grow 6",
        "broker-4 crash",
        "orders compact",
        "p begin",
        "q send other-5 a",
        "A crash",
        "B join",
        "C crash",
        "p send orders a acks=1",
        "cluster set drain=5/s",
        "group B protocol=consumer",
    ] {
        assert_eq!(start(format!("overview\n{opening}\n9s {line}")), plain, "{line}");
    }
    for view in "keys producer topic transaction group timeline sequence replication storage buffer cluster pipeline sizing consumer".split(' ') {
        assert_eq!(start(format!("{view} infer=off\n{opening}")), plain, "{view}");
    }
}

#[test]
fn a_name_appears_at_its_first_mention() {
    assert_hold([
        "overview\ntopic orders\ngroup A name=g topics=orders\n2s app send orders a,b every=2s count=3\n\
        3s shop begin; send orders a; send payments b; commit\n22s B join\n\
        expect group/g/members=2 producer/shop/acknowledged=2 producer/app/acknowledged=3",
        "overview\n20s p crash\n5s p send t-4 a\nexpect producer/p/acknowledged=1",
    ]);
}

#[test]
fn switches_on_timed_lines_name_their_things() {
    let text =
        "overview\n0s topic t partitions=3 | 6\n1s p send t a client=java | sarama\n2s q send t a client=java | sarama";
    let figure = figure::parse(text).unwrap();
    let switches = Vec::from_iter(figure.switches().iter().map(|it| it.label.as_str()));
    assert_eq!(switches, ["Partitions", "Client (p)", "Client (q)"]);
}

#[test]
fn a_mistake_on_a_timed_line_is_named() {
    for (line, words) in [
        ("5s do explode", "unknown variant `explode`"),
        ("5s do kill_broker", "missing field `broker`"),
        ("5s do kill_broker 1", "name=value"),
        ("5s broker 4 rack=a", "from the start"),
        ("5s partition t-0 leader=2", "initial state"),
        ("5s+x broker-1 crash", "not a valid time"),
        ("group A", "no topic"),
        ("5s broker-1 cut-link", "missing its brokers"),
        ("5s cluster set drain=5/s producer=p", "No producer named p"),
        ("5s t reassign 1,2 rf=3", "3 replicas on 2 brokers"),
    ] {
        let errors = check(&format!("overview\n{line}")).expect_err(line);
        assert!(errors[0].message.contains(words) && errors[0].line == Some(2), "{line}: {errors:?}");
    }
}

#[test]
fn a_crash_can_fall_between_any_two_requests_of_an_instant() {
    const COMMIT: &str = "overview\ncluster delay=0s\ntopic t\np begin; send t a,b,c\n5s p commit";
    let before = run(scenario(COMMIT), 4_999);
    let mut positioned = 0;
    for entries in 1..8 {
        let mut live = before.clone();
        (0..entries).for_each(|_| _ = live.step_entry());
        live.submit(Command::KillBroker { broker: 1 }).unwrap();
        live.advance_to(Time::from_millis(6_000));
        let text = format!("{COMMIT}\n5s+{entries} broker-1 crash");
        assert_eq!(run(scenario(&text), 6_000).snapshot(9).topics, live.snapshot(9).topics, "{text}");
        positioned += usize::from(of_run(&live).unwrap().contains("s+"));
    }
    assert!(positioned > 0, "{positioned}");
}

#[test]
fn any_text_survives_as_a_key_a_value_or_a_header() {
    let mut live = run(scenario("overview\ntopic t\nproducer p"), 100);
    for text in [
        "",
        "null",
        "1",
        "1.5",
        "true",
        "a b",
        "a..z",
        "vs",
        "send",
        "#",
        "[1]",
        "{}",
        "\"x\" 'y' \\",
        "a\nb\u{200b}",
        "“é”;|=,",
    ] {
        for headers in [Vec::new(), vec![(text, text)]] {
            let send = serde_json::json!({ "do": "send", "producer": "p", "topic": "t", "key": text, "value": text, "headers": headers });
            live.act(serde_json::from_value(send).unwrap()).unwrap();
        }
    }
    live.advance_to(Time::from_millis(1_000));
    let written = scenario(&of_run(&live).unwrap()).script;
    assert!(written.iter().map(|entry| &entry.command).eq(live.commands().iter().map(|timed| &*timed.command)));
}

#[test]
fn a_stream_is_written_with_its_null_as_text_or_as_nothing() {
    for records in ["key=\"null\" value=\"null\"", "key=null value=null", "keys=a,\"null\""] {
        let first = scenario(&format!("overview\ntopic t\np send t {records} every=1s"));
        let written = of_run(&run(first.clone(), 100)).unwrap();
        assert_eq!(scenario(&written).producers, first.producers, "{written}");
        assert_eq!(written.contains("\"null\""), records.contains('"'), "{written}");
    }
}

#[test]
fn a_shipped_scenario_is_written_or_refused_with_the_field_at_fault() {
    let script = |name: &str| {
        let file = std::fs::read_to_string(format!("../../../static/scenarios/{name}.toml")).unwrap();
        of_run(&run(course::scenario_from_text(&file).unwrap(), 2_000))
            .map_err(|error| format!("{name}: {}", error.message))
    };
    let names = ["key-to-partition", "one-key-two-libraries", "log-not-queue", "compaction", "try-overview"];
    assert_eq!(Vec::from_iter(names.into_iter().filter_map(|name| script(name).err())), [""; 0]);
    assert!(script("fill-the-buffer-steady").unwrap_err().contains("cluster.batch_time"));
}

#[test]
fn an_option_is_replaced_however_it_is_spelled() {
    for (line, name, value, expected) in [
        ("topic t rf = 2 | 3 # x", "replicas", Some("1"), "topic t rf=1 # x"),
        ("group A static processing=5 s", "membership", None, "group A processing=5 s"),
        ("group A processing=5 s static", "processing", None, "group A static"),
        (
            "5 s p begin; send t \"a; b\"; commit",
            "client",
            Some("java"),
            "5 s p begin; send t \"a; b\" client=java; commit",
        ),
    ] {
        assert_eq!(Line::new(line).with_option(name, value), expected);
    }
}

#[test]
fn a_readers_choices_become_the_first_values() {
    let text = "topic\r\ntopic t partitions=3 | 6 | 12 # a | b\r\n\
        1s | 2.5 s p send t \"ä|ö\",b client=java | client=librdkafka acks=1\r\nexpect topic/t/partitions=3|6|12";
    for choices in [[0, 0, 0], [1, 0, 1], [2, 1, 1]] {
        let chosen = with_choices(text, &choices);
        assert_eq!(scenario(&chosen), compile(text, &choices).runs.swap_remove(0).scenario, "{chosen}");
    }
    let chosen = with_choices(text, &[2]);
    assert!(chosen.contains("=12 | 6 | 3 # a | b\n") && chosen.ends_with("=12|6|3"), "{chosen}");
}

#[test]
fn a_move_is_written_as_it_was_typed() {
    const START: &str = "overview\ntopic t\nproducer p\nconsumer A";
    let before = run(scenario(START), 1_500);
    for line in [
        "p cut-link broker-2",
        "p slow-link broker-1,broker-3 delay=500ms",
        "A heal-link broker-2",
        "A unsubscribe",
        "A assign t-0,t-2",
        "p send t a value=null rate=5/s spread=2",
    ] {
        let (writer, mut live) = (Writer::new(&before, START), before.clone());
        writer.commands(line).expect(line).into_iter().for_each(|command| _ = live.submit(command).expect(line));
        let written = writer.lines(live.commands(), None);
        assert_eq!(written[0].split_once(' ').map(|(_, phrase)| phrase), Some(line));
    }
}
