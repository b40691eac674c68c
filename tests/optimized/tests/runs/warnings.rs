//! Warnings have a typed reason, whichever library words them.

use engine::event::WarningReason::{self, Config, PollTimeout};
use engine::{Event, EventKind};

use crate::replication::run::Run;

fn reason(event: &Event) -> Option<WarningReason> {
    match event.kind {
        EventKind::Warned { reason, .. } => Some(reason),
        _ => None,
    }
}

#[test]
fn a_poll_timeout_and_an_unknown_config_have_their_own_reasons() {
    for client in ["java", "librdkafka"] {
        let configs = r#"{ "group.id" = "g", "max.poll.interval.ms" = "10000", "session.timeout.ms" = "10000" }"#;
        let consumer = format!("name = 'c'\nclient = '{client}'\nsubscribe = ['p']\nconfigs = {configs}");
        let mut run = Run::new(&format!("[[topic]]\nname = 'p'\n[[consumer]]\n{consumer}"));
        run.until(10_000);
        run.act(r#"{ "do": "stop_poll", "consumer": "c" }"#);
        run.until(30_000);
        run.act(r#"{ "do": "producer", "name": "P", "configs": { "no.such.config": "1" } }"#);
        let warnings = run.events("warned");
        let reasons: Vec<_> = warnings.iter().map(reason).collect();
        assert_eq!(reasons, [Some(PollTimeout), Some(Config)], "{client}: {warnings:?}");
    }
}

#[test]
fn an_ignored_feature_or_broker_config_is_reported_once_without_its_value() {
    let cluster = r#"
        brokers = [{ id = 1, configs = { "num.io.threads" = "4", "delete.topic.enable" = "false" } }]
        features = { "streams.version" = 0, "group.version" = 0 }
        [cluster.configs]
        "num.io.threads" = "2"
        "offsets.topic.replication.factor" = "1"
        "simulator.network.jitter.ms" = "0"
        "#;
    let mut run = Run::on(cluster, "");
    run.act(r#"{ "do": "alter_configs", "set": { "max.connections": "9", "log.retention.ms": "1000" } }"#);
    run.act(r#"{ "do": "alter_configs", "delete": ["max.connections"] }"#);
    let subjects = [
        "feature streams.version",
        "broker config num.io.threads",
        "broker config delete.topic.enable",
        "broker config max.connections",
    ];
    let warnings = run.events("warned");
    assert_eq!(warnings.len(), subjects.len(), "{warnings:?}");
    for (event, subject) in warnings.iter().zip(subjects) {
        assert!(
            event.description().ends_with(&format!("The {subject} is not simulated, so it has no effect.")),
            "{event:?}"
        );
        assert_eq!(reason(event), Some(Config));
    }
}
