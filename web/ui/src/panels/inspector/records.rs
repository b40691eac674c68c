//! A record in the inspector, and the list of a partition's newest records that leads to it.

use std::rc::Rc;

use engine::Snapshot;
use engine::event::TopicPartition;
use engine::snapshot::{LogRecord, PartitionSnapshot, TopicSnapshot};
use picture::{Action, RecordPlace, ViewChange};
use presentation::panels::inspector::{hex, shares};
use views::Find;
use yew::{Html, html};

use super::{facts, items, text, transactions};
use crate::panels::key_chip;
use crate::session::Session;

const LISTED_MAX: usize = 24;

/// Buttons that select the newest records and markers of a partition, for views that do not draw them.
pub(super) fn newest(session: &Session, name: &str, partition: &PartitionSnapshot) -> Html {
    let styles = session.key_styles();
    let button = |held: &LogRecord| {
        let (id, label) = match held.origin.as_ref().and_then(|origin| origin.marker) {
            Some(_) => (format!("marker:{name}@{}", held.offset), text("marker")),
            None => (
                format!("record:{}.{}", held.record.id.producer, held.record.id.number),
                key_chip(&styles, &held.record),
            ),
        };
        let (session, action) = (session.clone(), Action::View(ViewChange::Select(id)));
        let onclick = move |_| drop(session.apply(|player| player.perform(&action)));
        html! { <button key={held.offset} type="button" class="button quiet" {onclick}>{ format!("{} ", held.offset) }{ label }</button> }
    };
    let skipped = partition.records.len().saturating_sub(LISTED_MAX);
    html! {
        if !partition.records.is_empty() {
            <div role="group" aria-label="Newest records">
                <h3 class="noun">{ "Newest records" }</h3>
                { for partition.records.iter().skip(skipped).map(button) }
            </div>
        }
    }
}

/// The record or marker whose card is open.
pub(super) fn at(session: &Session, place: &RecordPlace) -> Option<Html> {
    let (topic, number) = TopicPartition::split(&place.partition)?;
    let snapshot = session.snapshot(place.run);
    let partition = snapshot.partition(topic, number)?;

    // A snapshot has only the newest records of each log.
    let oldest = partition.records.first()?.offset;
    if (partition.log_start_offset..oldest).contains(&place.offset)
        && partition.record_count > partition.records.len() as u64
    {
        let note = format!("The Inspector has only the newest {} records of this partition.", partition.records.len());
        return Some(html! { <p class="empty">{ note }</p> });
    }
    let held = partition.records.iter().find(|held| held.offset == place.offset)?;
    if held.origin.is_some_and(|origin| origin.marker.is_some()) {
        return transactions::marker(&snapshot, &format!("{}@{}", place.partition, place.offset));
    }
    let is_same_send = place.identity.is_none_or(|own| own == (held.record.id.producer, held.record.id.number));
    is_same_send.then_some(fields(session, &snapshot, (snapshot.topic(topic)?, partition, held)))
}

/// A step or a figure can select a key.
pub(super) fn newest_of_key(session: &Session, snapshot: &Snapshot, key: Option<&str>) -> Option<Html> {
    let partitions = snapshot.topics.iter().filter(|topic| !topic.is_internal).flat_map(|topic| &topic.partitions);
    let has_key = |held: &&LogRecord| {
        held.record.key_text.as_deref() == key && held.origin.as_ref().is_none_or(|origin| origin.marker.is_none())
    };
    let newest =
        partitions.flat_map(|partition| &partition.records).filter(has_key).max_by_key(|held| held.appended)?;
    let details = record(session, snapshot, &format!("{}.{}", newest.record.id.producer, newest.record.id.number))?;
    Some(html! { <><p>{ "The newest record with this key:" }</p>{ details }</> })
}

pub(super) fn record(session: &Session, snapshot: &Snapshot, name: &str) -> Option<Html> {
    Some(fields(session, snapshot, record_named(snapshot, name)?))
}

fn fields(session: &Session, snapshot: &Snapshot, stored: (&TopicSnapshot, &PartitionSnapshot, &LogRecord)) -> Html {
    let (topic, partition, held) = stored;
    let record = &held.record;
    let bytes = record.key.as_ref().map_or_else(|| "none (null key)".to_owned(), |key| hex(key));
    let heading = html! { <>{ "Record " }{ key_chip(&session.key_styles(), record) }</> };
    let mut rows = vec![
        ("partition", text(format!("{}-{}", topic.name, partition.partition))),
        ("offset", text(held.offset)),
        ("key bytes", html! { <code>{ bytes }</code> }),
        (
            "value",
            record
                .value
                .as_ref()
                .map_or_else(|| text("none (tombstone)"), |value| html! { <code>{ value.to_string() }</code> }),
        ),
        ("value size", text(units::bytes(record.value_size.into()))),
        ("producer", text(&record.producer)),
        ("send() at", text(units::clock(record.timestamp.0, 3))),
        ("appended at", text(units::clock(held.appended.time.0, 3))),
        (
            "readable",
            text(if held.offset < partition.high_watermark { "yes, below the high watermark" } else { "not yet" }),
        ),
    ];
    let place = TopicPartition { topic: Rc::clone(&topic.name), partition: partition.partition };
    let shares = shares::of_record(snapshot, &place, held.offset);
    if !shares.is_empty() {
        rows.push(("in share groups", items(&shares, "none")));
    }
    rows.extend(held.origin.iter().flat_map(|origin| transactions::origin(origin, held.offset, partition)));
    facts(heading, rows)
}

/// The record of a name such as `0.12`: the number of its producer, and its own.
fn record_named<'a>(
    snapshot: &'a Snapshot,
    name: &str,
) -> Option<(&'a TopicSnapshot, &'a PartitionSnapshot, &'a LogRecord)> {
    let (producer, number) = name.split_once('.')?;
    let (producer, number) = (producer.parse::<u32>().ok()?, number.parse::<u64>().ok()?);
    snapshot.topics.iter().find_map(|topic| {
        topic.partitions.iter().find_map(|partition| {
            let mut records = partition.records.iter();
            let record = records.find(|held| held.record.id.producer == producer && held.record.id.number == number)?;
            Some((topic, partition, record))
        })
    })
}
