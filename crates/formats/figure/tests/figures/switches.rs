//! The words for a switch and its values.

/// Returns the label with the bold name in brackets, the values, and the names of their runs.
fn words(text: &str) -> String {
    let figure = figure::parse(text).expect(text);
    let switch = &figure.switches()[0];
    let [before, name, after] = switch.shown_label();
    let each = |word: &dyn Fn(usize) -> String| Vec::from_iter((0..switch.values.len()).map(word)).join(" | ");
    format!("{before}[{name}]{after}: {}: {}", each(&|it| switch.shown_value(it)), each(&|it| switch.phrase(it)))
}

#[test]
fn a_switch_names_its_owner_and_its_runs() {
    for (text, expected) in [
        ("topic\nproducer shop client=java | SARAMA", "Library of producer [shop]: Java | Sarama: Java | Sarama"),
        (
            "overview\n2s shop send t a library=kafkajs | java",
            "Library of producer [shop]: KafkaJS | Java: KafkaJS | Java",
        ),
        ("topic\ntopic orders partitions=1 | 4", "Partitions of topic [orders]: 1 | 4: 1 partition | 4 partitions"),
        ("overview\n2s topic a,b partitions=2 | 4", "Partitions of topics [a, b]: 2 | 4: 2 partitions | 4 partitions"),
        ("topic\ntopic t\n5s t grow 4 | 6", "Partitions of topic [t]: 4 | 6: 4 partitions | 6 partitions"),
        (
            "group\ngroup A,B name=billing assignor=RangeAssignor | roundrobin",
            "Assignor of group [billing]: Range | Round-robin: range | round-robin",
        ),
        (
            "group\ngroup A..E\nA..E restart protocol=classic | consumer",
            "Protocol of consumers [A … E]: classic | consumer: eager rebalancing | KIP-848",
        ),
        ("topic\nproducer p acks=1 | all", "acks of producer [p]: 1 | all: acks=1 | acks=all"),
        ("topic\np send t key=null | \"null\"", "Key of producer [p]: null | \"null\": key=null | key=\"null\""),
        ("keys a,b partitions=3 | 4", "Partitions[]: 3 | 4: 3 partitions | 4 partitions"),
        ("group\ngroup A,B\nA leave | crash", "Action[]: leave | crash: leave | crash"),
    ] {
        assert_eq!(words(text), expected);
    }
}

#[test]
fn programs_still_get_the_label_and_the_values_as_written() {
    let figure = figure::parse("topic\nproducer shop client=java | sarama").unwrap();
    assert_eq!(figure.switches()[0].label, "Client");
    assert_eq!(figure.switches()[0].values, ["java", "sarama"]);
}

#[test]
fn a_compared_run_has_the_usual_name_however_it_is_spelled() {
    for (option, title) in
        [("assignor=range vs RoundRobinAssignor", "Round-robin"), ("library=java vs sarama", "Sarama")]
    {
        let titles = figure::parse(&format!("group\ngroup A,B {option}")).unwrap().words(None).titles;
        assert_eq!(titles.of(1).unwrap(), title);
    }
}
