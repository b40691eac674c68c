//! Recreates the two failures of a transactional producer: fencing and a transaction timeout.

use super::draft::{Draft, Recreation};
use super::names::plain;
use crate::wording::length;

const TIMEOUT: &str = "transaction.timeout.ms";
/// The default of the broker's `transaction.max.timeout.ms`.
const TIMEOUT_MS_MAX: i64 = 900_000;
/// How long the transaction stays open after its timeout. The coordinator checks for expired transactions every 10 s.
const OVERRUN_MS: i64 = 15_000;
const BEGIN_MS: i64 = 1_000;

/// The producer that fails, with an open transaction.
struct Producer {
    name: String,
    library: &'static str,
    id: String,
    timeout_ms: i64,
}

impl Producer {
    fn begin(draft: &mut Draft<'_>, timeout_ms_min: i64) -> Producer {
        let incident = draft.incident;
        let member = draft.culprit().and_then(|index| incident.members.get(index));
        let name = draft.names.claim(member.map_or("first-instance", |member| &member.name));
        let topic = draft.names.claim(incident.topics.first().map_or("output", |topic| &topic.name));
        draft.assume(format!("The transaction contains one record, in a topic {topic} with one partition."));
        draft.act(BEGIN_MS, &format!("{name} begin; send {topic} record-1"));
        let id = plain(incident.transactional_id.as_deref().unwrap_or("transactional-id"));
        let timeout_ms = draft.config(TIMEOUT, 60_000, timeout_ms_min..=TIMEOUT_MS_MAX - 2 * OVERRUN_MS);
        Producer { name, library: draft.library(), id, timeout_ms }
    }
}

pub fn fenced(mut draft: Draft<'_>) -> Recreation {
    let Producer { name, library, id, timeout_ms } = Producer::begin(&mut draft, 10_000);
    let other = draft.incident.members.iter().enumerate().rfind(|(index, _)| Some(*index) != draft.culprit());
    let rival = draft.names.claim(other.map_or("second-instance", |(_, member)| &member.name));
    draft.assume(format!("{rival} starts while {name} has a transaction open."));
    draft.act(BEGIN_MS + 3_000, &format!("{rival} init"));
    draft.act(BEGIN_MS + 6_000, &format!("{name} commit"));
    let options = format!("client={library} {TIMEOUT}={timeout_ms} transactional.id=\"{id}\"");
    let head = [
        "transaction".to_owned(),
        format!("producer {name} {options}"),
        format!("producer {rival} {options} | \"{id}-2\""),
    ];
    draft.finish(&head, "Give each running instance its own transactional.id.")
}

pub fn timed_out(mut draft: Draft<'_>) -> Recreation {
    let Producer { name, library, id, timeout_ms } = Producer::begin(&mut draft, 1_000);
    let open_ms = timeout_ms + OVERRUN_MS;
    draft.assume(format!("The commit comes {} after the transaction begins.", length(open_ms)));
    draft.act(BEGIN_MS + open_ms, &format!("{name} commit"));
    let raised = (2 * open_ms).min(TIMEOUT_MS_MAX);
    let options = format!("client={library} transactional.id=\"{id}\" {TIMEOUT}={timeout_ms} | {raised}");
    let head = ["transaction".to_owned(), format!("producer {name} {options}")];
    draft.finish(&head, "Raise transaction.timeout.ms above the duration of your longest transaction.")
}
