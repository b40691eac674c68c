//! Secrets in pasted text are dropped, and the report names them without their values.

use inputs::SECRET_PROPERTIES;

use super::read;

#[track_caller]
fn assert_clean(text: &str) {
    assert!(!text.contains("hunter2"), "{text}");
}

#[test]
fn pasted_properties_lose_their_secrets() {
    for text in [SECRET_PROPERTIES.to_string(), SECRET_PROPERTIES.replace('\n', "\r\n")] {
        let pasted = read(&text);
        assert_clean(&format!("{pasted:?}"));
        let (configs, report) = (pasted.scenario.expect("a broker's file").cluster.configs, pasted.report);
        assert_eq!(configs.keys().collect::<Vec<_>>(), ["num.partitions", "ssl.keystore.location"]);
        assert_eq!((report.dropped.names().count(), report.skipped.len()), (5, 0));
        assert!(report.notes[0].contains("ssl.keystore.password"), "{:?}", report.notes);
    }
}

#[test]
fn secrets_among_other_pasted_text_are_not_echoed() {
    let describe = "Topic: a\tPartitionCount: 1\tReplicationFactor: 1\tConfigs: retention.ms=5,sasl.password=hunter2\n";
    let texts = [
        format!("{describe}{SECRET_PROPERTIES}"),
        "{\n  \"acks\": \"all\",\n  \"sasl.password\": \"hunter2\"\n}".to_string(),
        "export KAFKA_SSL_KEY_PASSWORD=hunter2\nprops.put(\"sasl.password\", \"hunter2\");".to_string(),
    ];
    for text in &texts {
        assert_clean(&format!("{:?}", read(text)));
    }
    let pasted = read(describe);
    let topics = pasted.scenario.expect("a topic").topics;
    assert_eq!((topics[0].configs.len(), pasted.report.dropped.names().count()), (1, 1));
}
