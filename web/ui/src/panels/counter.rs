//! Record counts by outcome, and the offsets used by records and markers.
//!
//! All counts come from the snapshot.

use engine::snapshot::{PartitionSnapshot, ProducerSnapshot, TopicSnapshot};
use units::count;
use yew::{Html, Properties, component, html};

use crate::session::{Rate, Session, use_session};

/// The maximum number of partitions listed. Empty ones are skipped.
const PARTITIONS_MAX: usize = 24;

#[derive(Clone, Debug, PartialEq, Properties)]
pub struct CounterProps {
    pub session: Session,
}

/// Producers, then partitions.
#[component]
pub fn Counter(props: &CounterProps) -> Html {
    let session = &props.session;
    use_session(session, Rate::Table);
    let snapshot = session.snapshot(0);
    let acknowledged: u64 = snapshot.producers.iter().map(|producer| producer.acknowledged_count).sum();
    let logs: Vec<(&TopicSnapshot, &PartitionSnapshot)> = snapshot
        .topics
        .iter()
        .filter(|topic| !topic.is_internal)
        .flat_map(|topic| topic.partitions.iter().map(move |partition| (topic, partition)))
        .filter(|(_, partition)| partition.log_end_offset > 0)
        .collect();
    let offsets: u64 = logs.iter().map(|(_, partition)| partition.log_end_offset).sum();
    html! {
        <section class="panel counter" aria-label="Counter">
            <h2>{ "Records and offsets" }</h2>
            <p>{ format!("Brokers have acknowledged {}, and the logs have used {}.", count(acknowledged, "record"), count(offsets, "offset")) }</p>
            <div class="table-frame" tabindex="0" role="region" aria-label="Records of each producer">
                <table class="table">
                    <thead><tr>{ heads(&["Producer", "Sent", "Acknowledged", "Failed", "Pending"]) }</tr></thead>
                    <tbody>{ for snapshot.producers.iter().map(producer) }</tbody>
                </table>
            </div>
            if !logs.is_empty() {
                <div class="table-frame" tabindex="0" role="region" aria-label="Offsets of each partition">
                    <table class="table">
                        <thead><tr>{ heads(&["Partition", "Log end offset", "Last stable offset", "Committed", "Aborted", "Open", "Markers"]) }</tr></thead>
                        <tbody>{ for logs.iter().take(PARTITIONS_MAX).map(|(topic, log)| partition(topic, log)) }</tbody>
                    </table>
                </div>
                <p class="hint">{ "The last four columns count only recent records. Each commit or abort marker uses one offset." }</p>
            }
        </section>
    }
}

/// The header of a table with one label column followed by numeric columns.
fn heads(names: &[&'static str]) -> Html {
    let head = |(place, name): (usize, &&'static str)| {
        html! { <th key={*name} scope="col" class={(place > 0).then_some("number")}>{ *name }</th> }
    };
    names.iter().enumerate().map(head).collect()
}

fn producer(producer: &ProducerSnapshot) -> Html {
    let ended = producer.acknowledged_count + producer.failed_count;
    html! {
        <tr key={producer.name.to_string()}>
            <th scope="row">{ producer.name.to_string() }</th>
            <td class="number">{ producer.sent_count }</td><td class="number">{ producer.acknowledged_count }</td>
            <td class="number">{ producer.failed_count }</td><td class="number">{ producer.sent_count.saturating_sub(ended) }</td>
        </tr>
    }
}

fn partition(topic: &TopicSnapshot, log: &PartitionSnapshot) -> Html {
    let counts = RecordCounts::of(log);
    let name = format!("{}-{}", topic.name, log.partition);
    html! {
        <tr key={name.clone()}>
            <th scope="row" class="mono">{ name.clone() }</th>
            { for [log.log_end_offset, log.last_stable_offset, counts.committed, counts.aborted, counts.open, counts.markers].into_iter().enumerate()
                .map(|(index, value)| html! { <td key={index} class="number">{ value }</td> }) }
        </tr>
    }
}

/// A log's record counts by transaction outcome. Non-transactional records count as committed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct RecordCounts {
    committed: u64,
    aborted: u64,
    open: u64,
    markers: u64,
}

impl RecordCounts {
    fn of(log: &PartitionSnapshot) -> RecordCounts {
        use engine::snapshot::Fate;
        let mut totals = RecordCounts::default();
        for record in &log.records {
            let origin = record.origin.as_ref();
            let place = match (origin.and_then(|origin| origin.marker), origin.and_then(|origin| origin.fate)) {
                (Some(_), _) => &mut totals.markers,
                (None, Some(Fate::Open)) => &mut totals.open,
                (None, Some(Fate::Aborted)) => &mut totals.aborted,
                (None, Some(Fate::Committed) | None) => &mut totals.committed,
            };
            *place += 1;
        }
        totals
    }
}
