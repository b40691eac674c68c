//! Tests the option `cluster version=3.9`.

use crate::{check, compile};

const OFF: &str = "eligible.leader.replicas.version=0 group.version=0 share.version=0 transaction.version=0";

/// Returns the feature levels of each compared run.
fn features(text: &str, choices: &[usize]) -> Vec<String> {
    let levels = |run: &figure::CompiledSide| {
        Vec::from_iter(run.scenario.cluster.features.iter().map(|(name, level)| format!("{name}={level}"))).join(" ")
    };
    compile(text, choices).runs.iter().map(levels).collect()
}

#[test]
fn only_3_9_turns_features_off() {
    assert_eq!(features("cluster version=3.9\ntopic t", &[]), [OFF]);
    assert_eq!(features("cluster\ntopic t", &[]), [""]);
    let switch = "topic\ncluster version=4.3 | 3.9\ntopic t";
    assert_eq!([features(switch, &[0]), features(switch, &[1])], [[""], [OFF]]);
}

#[test]
fn compared_versions_are_titled() {
    let text = "transaction\ncluster version=3.9 vs 4.3\nproducer p transactional\np begin; send t a; commit";
    assert_eq!(features(text, &[]), [OFF, ""]);
    assert_eq!(Vec::from_iter(compile(text, &[]).runs.into_iter().map(|run| run.title)), ["Kafka 3.9", "Kafka 4.3"]);
}

#[test]
fn another_version_is_refused_with_the_choices() {
    for version in ["3.8", "4", "3.9.2", "latest"] {
        let errors = check(&format!("topic\ncluster version={version}\ntopic t")).unwrap_err();
        let expected = format!("Line 2, column 17: \"{version}\" is not a valid value for version. Use 3.9 or 4.3,");
        assert!(errors[0].to_string().starts_with(&expected), "{errors:?}");
    }
}

#[test]
fn only_3_9_accepts_a_small_segment() {
    let text = |version: &str| format!("storage\ncluster version={version}\ntopic t segment.bytes=16384\np send t a");
    assert_eq!(features(&text("3.9"), &[]), [OFF]);
    assert!(check(&text("4.3")).unwrap_err()[0].to_string().contains("Value must be at least 1048576"));
}
