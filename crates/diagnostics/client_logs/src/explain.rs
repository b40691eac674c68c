//! Turns parsed log lines (observations) into incidents, which explain why a group rebalanced or a producer failed.
//!
//! `scope` splits the logs by group, `clock` aligns their timestamps, and `roster` matches them to members. `group` and
//! `producer` then find the causes in one pass, and `summary` picks the headline.

mod clock;
mod cluster;
mod finding;
mod generations;
mod group;
mod ledger;
mod line;
mod membership;
mod ownership;
mod producer;
mod roster;
mod scope;
mod summary;
mod tenure;
mod wording;

use std::cmp::Reverse;
use std::collections::BTreeSet;

use crate::incident::{Explanation, Incident};
use crate::observation::{Logs, Role};
use roster::Roster;
use scope::LogOwner;

const NO_KAFKA_LINES: &str = "No consumer group or transaction messages were recognized. Paste the consumers' logs from around the rebalance, \
     with org.apache.kafka at INFO or librdkafka's debug=cgrp. For any other library, paste the broker's \
     GroupCoordinator lines.";
const NO_EVENTS: &str = "No rebalance or failed transaction was recognized in these Kafka lines. Paste the logs from \
    around the incident, with org.apache.kafka at INFO or librdkafka's debug=cgrp, or the broker's GroupCoordinator \
    lines.";

/// Finds what happened to each group and transactional id.
pub fn explain(logs: &Logs) -> Explanation {
    let mut clock_notices = BTreeSet::new();
    let mut ranked = Vec::new();
    for (subject, scope) in scope::split(logs) {
        let mut lines = clock::merge(&scope, &logs.files, &mut clock_notices);
        tenure::trace(&mut lines, scope.len());
        let roster = Roster::identify(&mut lines);
        let (findings, incident) = match subject {
            LogOwner::Group(name) => {
                let (findings, incident) = group::diagnose(&lines, &roster);
                (findings, Incident { group: name.map(String::from), ..incident })
            }
            LogOwner::Producer(id) => {
                (producer::diagnose(&lines), Incident { transactional_id: id.map(String::from), ..Incident::default() })
            }
        };
        clock_notices.extend(clock::unaligned_notice(&findings, &logs.files));
        ranked.extend(summary::complete(incident, findings, &roster, &logs.files));
    }
    ranked.sort_by_key(|(severity, _)| Reverse(*severity));

    let mut notices = logs.notices.clone();
    notices.extend(clock_notices);
    let has_broker = !ranked.is_empty() && logs.sources.iter().any(|source| source.role == Role::Broker);
    notices.extend(logs.other_libraries.iter().map(|library| wording::partly_read(*library, has_broker)));
    if ranked.is_empty() && logs.other_libraries.is_empty() {
        notices.push(if logs.sources.is_empty() { NO_KAFKA_LINES } else { NO_EVENTS }.into());
    }
    Explanation { incidents: ranked.into_iter().map(|(_, incident)| incident).collect(), notices }
}
