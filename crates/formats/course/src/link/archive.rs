//! Scenarios that no lesson has any more. A link holds only a built-in scenario's name, so stored links still need them.

use super::LinkScenario;

macro_rules! archive {
    ($($name:literal),* $(,)?) => { &[$(($name, include_str!(concat!("archive/", $name, ".toml")))),*] };
}

/// The name and the TOML text of each scenario.
const ARCHIVE: &[(&str, &str)] = archive![
    "blocked-send-handlers",
    "blocked-send-outage",
    "commit-in-two-phases-markers",
    "fill-the-buffer-small",
    "first-offset-two-groups",
    "id-names-a-shard-regions",
    "key-bytes",
    "key-to-partition-names",
    "order-per-key-numbered",
    "protocol-race-state",
    "range-vs-round-robin-both",
    "replication-factor-copies",
    "replication-factor-failover",
    "revoked-or-lost-poll",
    "share-the-work-joining",
];

/// Replaces the name of an archived scenario by the scenario.
pub(super) fn restore(scenario: &mut LinkScenario) {
    let LinkScenario::Name(wanted) = scenario else { return };
    let Some((_, text)) = ARCHIVE.iter().find(|(name, _)| name == wanted) else { return };
    let archived = crate::scenario_from_text(text).expect("a test reads every archived scenario");
    *scenario = LinkScenario::Full(Box::new(archived));
}
