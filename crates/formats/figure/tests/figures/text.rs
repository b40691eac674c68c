//! Text as people type it, and secrets in it.

use crate::{check, compile};

#[test]
fn spelling_and_layout_change_nothing() {
    let plain = "topic\ntopic a.b partitions=2\nproducer p acks=1 vs all\n5s p send a.b k1,k2 \"it's #1; ok\"\n6s broker-2 pause-fetching";
    let edits = [
        ("\n", "\r\n\r\n\t  "),
        ("\n", "\r"),
        ("\n", " # it's \"a\" note | vs\n"),
        ("=", " = "),
        (",", " , "),
        ("topic", "\u{feff}TOPIC"),
        ("send", "Sends to"),
        ("vs all", "VS ACKS=All"),
        ("partitions", "Partitions"),
        ("5s", "5 s"),
        ("5s", "at 5.0 Seconds"),
        ("5s", "5,000ms:"),
        ("5s", "5,0 s"),
        ("5s", "5000 millis"),
        ("5s ", "5\u{a0}S\u{a0}"),
        ("\"it's #1; ok\"", "“it's #1; ok”"),
        ("\"it's #1; ok\"", "value=‘it's #1; ok’"),
        ("k1,k2", "k1..2"),
        ("k1,k2", "key=k1..k2"),
        ("broker-2 pause-fetching", "Broker 2 pause fetching"),
        ("broker-2 pause-fetching", "pause_fetching broker2"),
    ];
    let scenarios = |text: &str| Vec::from_iter(compile(text, &[]).runs.into_iter().map(|run| run.scenario));
    let expected = scenarios(plain);
    assert!(format!("{expected:?}").contains("Some(\"it's #1; ok\")"));
    for text in edits.map(|(from, to)| plain.replace(from, to)) {
        assert!(figure::is_figure(&text), "{text}");
        assert_eq!(scenarios(&text), expected, "{text}");
    }
}

#[test]
fn a_figure_and_a_scenario_read_a_time_alike() {
    let valid = [("2hrs", 7_200_000), ("2 hrs", 7_200_000), ("1,000 ms", 1_000), ("1,5 s", 1_500), ("0,500s", 500)];
    let unclear = ["1, 5 s", "1,2,3s", "1.000,5 s", "1,5"].map(|time| (time, None));
    for (time, millis) in valid.map(|(time, millis)| (time, Some(millis))).into_iter().chain(unclear) {
        let figure = figure::parse(&format!("topic until={time}")).and_then(|figure| figure.compile(&[]));
        assert_eq!(figure.ok().map(|compiled| compiled.until.millis()), millis, "{time}");
        let scenario = course::scenario_from_text(&format!("name = 'x'\nduration = '{time}'"));
        assert_eq!(scenario.ok().map(|scenario| scenario.duration.unwrap().millis()), millis, "{time}");
    }
}

#[test]
fn a_value_may_look_like_a_unit() {
    let runs = |words: &str| compile(&format!("topic until=1s\np send t {words}"), &[]).runs;
    assert_eq!(runs("1 tb"), runs("key=1 value=tb"));
    assert_eq!(runs("count=2 millis every=5 millis"), runs("key=millis count=2 every=5ms"));
}

#[test]
fn names_may_look_like_keywords() {
    for name in ["producer", "consumer", "app", "orders", "orders-1", "writes", "s", "brokers-app", "größe", "pipeline"]
    {
        let text = format!("topic\ntopic orders\n1s {name} send orders a\n{name} send orders commit; flush");
        let script = compile(&text, &[]).runs.remove(0).scenario.script;
        assert_eq!(script[2].command, engine::Command::Flush { producer: name.to_owned(), timeout_ms: None });
    }
    let topics =
        compile("topic\ntopic logs-1\np send logs-1,events-2024,linger.ms", &[]).runs.remove(0).scenario.topics;
    assert_eq!(Vec::from_iter(topics.iter().map(|topic| &topic.name)), ["logs-1", "events-2024", "linger.ms"]);
}

#[test]
fn a_caption_stays_text() {
    let text = "<b>Range</b> vs. sticky; a|b, {x}=1..3";
    for line in [format!("\ncaption {text} # note"), format!("\nCaption: “{text}”"), format!(" caption='{text}'")] {
        assert_eq!(figure::parse(&format!("keys a{line}")).unwrap().caption(), Some(text));
    }
}

#[test]
fn figures_are_told_from_other_files() {
    for text in ["# note\n Keys a", "grup\ntopic t", "rebalance\ngroup A,B", "p send t"] {
        assert!(figure::is_figure(text), "{text}");
    }
    for text in
        ["", "topic = []", "cluster.brokers = 3", "[cluster]", "{ \"name\": \"a\" }", "title = 'group a'", "hello"]
    {
        assert!(!figure::is_figure(text), "{text}");
    }
}

#[test]
fn secrets_reach_neither_scenarios_nor_messages() {
    let secrets = [
        "ssl.key.password=hunter2",
        "SSL.KEY.PASSWORD = a;hunter2=,",
        "password=“a hunter2” | hunter2",
        "sasl.jaas.config=org.PlainLoginModule required username=\"hunter2\" password=\"hunter2\";",
        "sasl.jaas.config=\"org.PlainLoginModule required username=\"a\" password=\"hunter2\";\"",
        "bootstrap.servers=me:hunter2@host:9092",
        "\np send t k \"https://me:hunter2@example.org\"",
    ];
    for secret in secrets {
        let text = format!("topic\nproducer p acks=1 {secret}\np send t a");
        let all = format!("{:?} {:?} {:?}", figure::parse(&text), compile(&text, &[]), check(&format!("{text} x y z")));
        assert!(!all.contains("hunter2") && all.contains("was dropped") && all.contains("\"acks\": \"1\""), "{all}");
    }
}
