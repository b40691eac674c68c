//! Tests that a report shows each client library's defaults and suggests fixes that the library supports.

use engine::Scenario;
use failures::Kind;

use crate::search::{finish, setup, start};

fn with_defaults(client: &str) -> Scenario {
    let mut scenario = setup("safe");
    scenario.producers[0].client = client.to_owned();
    scenario.producers[0].configs.clear();
    scenario
}

#[test]
fn a_library_loses_records_only_if_its_acks_allow_it() {
    for (client, acks) in
        [("kafkajs", "all"), ("franz-go", "all"), ("java-2.4", "1"), ("kafka-go", "0"), ("pykafka", "1")]
    {
        let report = finish(start(&with_defaults(client), 25));
        assert_eq!(report.configs[0], format!("acks={acks}"), "{client}");
        assert_eq!(report.finding(Kind::Lost).is_none(), acks == "all", "{client}");
        assert_eq!(report.caveat.starts_with("Only the partitioner"), client == "pykafka");
    }
}

#[test]
fn a_remedy_has_all_that_the_library_requires_and_nothing_that_it_lacks() {
    let changes = |mut scenario: Scenario| {
        scenario.producers[0].configs.insert("acks".to_owned(), "all".to_owned());
        let mut search = start(&scenario, 25);
        search.search_remedies_for(&[Kind::Duplicated]);
        let remedy = finish(search).finding(Kind::Duplicated).unwrap().remedy.clone()?;
        Some(Vec::from_iter(remedy.changes.into_iter().map(|change| change.text)).join(" "))
    };
    let expected = "max.in.flight.requests.per.connection=1 enable.idempotence=true";
    assert_eq!(changes(with_defaults("sarama")).as_deref(), Some(expected));
    assert_eq!(changes(with_defaults("kafka-go")), None);
}
