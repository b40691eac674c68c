//! Tests libraries and frameworks that commit before processing, or that resend records automatically.

use engine::Scenario;
use engine::spelling::Spelled;
use failures::Kind;

use crate::search::{finish, setup, start};

/// Returns the changes that fix a problem, or `None` if the problem is not found.
fn remedy(scenario: &Scenario, kind: Kind) -> Option<Vec<String>> {
    let mut search = start(scenario, 4);
    search.search_remedies_for(&[kind]);
    let remedy = finish(search).finding(kind)?.remedy.clone().expect("a change removes it");
    Some(remedy.changes.iter().map(|change| format!("{}={}", change.name, change.value)).collect())
}

fn consumer(client: &str, configs: &[(&str, &str)]) -> Scenario {
    let mut scenario = setup("auto-commit");
    scenario.consumers[0].client = Some(client.to_owned());
    scenario.consumers[0].configs.extend(configs.iter().map(|(name, value)| (name.to_string(), value.to_string())));
    scenario.consumers[0].read_spellings();
    scenario
}

#[test]
fn a_background_commit_skips_a_record_until_offsets_are_stored_after_the_work() {
    for config in
        [("group.protocol", "consumer"), ("auto.commit.interval.ms", "1000"), ("auto.commit.interval.ms", "7001")]
    {
        let changes = remedy(&consumer("librdkafka", &[config]), Kind::Skipped).expect(config.1);
        assert_eq!(changes, ["consumer.enable.auto.offset.store=false", "consumer.app.offset.store=after"]);
    }
    assert_eq!(remedy(&consumer("librdkafka", &[("enable.auto.offset.store", "false")]), Kind::Skipped), None);
}

#[test]
fn auto_commit_skips_a_record_if_a_framework_polls_ahead() {
    let changes = remedy(&consumer("java", &[("app.poll.ahead", "1000")]), Kind::Skipped);
    assert_eq!(changes.unwrap(), ["consumer.app.offset.store=after"]);
}

#[test]
fn a_resend_duplicates_a_record_despite_idempotence() {
    let mut scenario = setup("safe");
    scenario.producers[0].application.resend = Some(true);
    scenario.producers[0].configs.insert("retries".into(), "3".into());
    assert_eq!(remedy(&scenario, Kind::Duplicated).unwrap(), ["producer.retries=2147483647"]);
}
