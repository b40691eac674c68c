//! Draws the input and output of Java's `send()`: the `ProducerRecord` and the possible results.

use engine::EventKind;
use engine::event::Decision;
use messages::{bytes, tr, trn};
use picture::{Area, Dash, Item, Part, Shade, Tone, marks, text};
use viewkit::Font;

use super::boxes::{LINE, PAD};
use crate::producer::model::{Model, SendState};

pub const RECORD_HEIGHT: f32 = 66.0;
pub const RESULTS_HEIGHT: f32 = 3.0 * LINE + PAD;

/// Draws a box with a name above a value. If there is no value, the box is dashed and shows `absent`.
fn field(area: Area, name: &str, value: Option<&str>, absent: &str) -> [Part; 3] {
    let body = match value {
        Some(_) => Part::rect(area, 8.0).fill(Tone::Accent.shade(Shade::Wash)).stroke(Tone::Accent, 1.0),
        None => Part::rect(area, 8.0).stroke(Tone::Faint, 1.0).dash(Dash::Dashed),
    };
    let line = |y: f32, words: &str| Font::SMALL.text(area.at(0.5, y), words).middle();
    [
        body,
        line(0.3, name).bold().fit(area.width).into(),
        line(0.72, value.unwrap_or(absent)).dim().fit(area.width - 4.0).into(),
    ]
}

/// Draws the fields of the newest record. If the value is too long for its box, its size is shown instead.
pub fn record(model: &Model<'_>, area: Area) -> Item {
    let (head, row) = area.inset(PAD, PAD).split_top(16.0, 2.0);

    // The partition field is set only if the application chose it. Before the first record, no field says "null".
    let partition = match model.state {
        SendState::Placed { partition, decision: Decision::Explicit } => Some(partition.to_string()),
        _ => None,
    };
    let value = model.record.and_then(|record| {
        let wordings = [record.value.as_deref()?.to_owned(), bytes(u64::from(record.value_size))];
        Some(Font::SMALL.choose(&wordings, row.width / 4.0 - 2.0 * PAD))
    });
    let null = if model.record.is_some() { "null" } else { "" };
    let fields = [
        (tr!("Topic"), Some(model.topic.name.to_owned()), ""),
        (tr!("Partition (optional)"), partition, if model.decision().is_some() { null } else { "" }),
        (tr!("Key (optional)"), model.key.clone(), null),
        (tr!("Value"), value, null),
    ];

    // The fields stand side by side under a title, which says so if there were earlier records.
    let has_earlier = model.now.is_some_and(|now| now.sent_count > 1);
    let which = if has_earlier { format!(" · {}", tr!("the latest" as "record")) } else { String::new() };
    let title = text(head.at(0.0, 0.5).offset(PAD, 0.0), "ProducerRecord").bold().then(which);
    let mut item = Item::new("producer-record").with(marks::card(area)).with(title);
    for (place, (name, value, absent)) in fields.into_iter().enumerate() {
        item = item.with_all(field(row.column(place, 4, PAD), name, value.as_deref(), absent));
    }
    item.label(tr!("A ProducerRecord has a topic and a value, and may have a partition and a key"))
}

/// Draws the three possible results of a request (success, retry, failure) and how often each occurred.
pub fn results(model: &Model<'_>, area: Area) -> Vec<Part> {
    let name = &model.source.producer.name;
    let is_retry = |kind: &EventKind| matches!(kind, EventKind::BatchRetried { producer, .. } if producer == name);
    let retries = model.run.past.iter().filter(|event| is_retry(&event.kind)).count() as u64;
    let (succeeded, failed) = model.now.map_or((0, 0), |now| (now.acknowledged_count, now.failed_count));
    let records = |records: u64| trn!(records, "{records} record", "{records} records");
    let times = trn!(retries, "{retries} time", "{retries} times");
    let results = [
        (tr!("On success: return RecordMetadata to the application"), succeeded, records(succeeded), Tone::Good),
        (tr!("On a retriable error: send the batch again"), retries, times, Tone::Warn),
        (tr!("If it cannot retry: report an exception"), failed, records(failed), Tone::Bad),
    ];
    let mut parts = Vec::new();
    for (place, (result, count, tally, tone)) in results.into_iter().enumerate() {
        let at = area.at(0.0, 0.0).offset(2.0 * PAD, 6.0 + LINE * place as f32);
        let tally = if count > 0 { format!(" · {tally}") } else { String::new() };
        let room = area.width - 4.0 * PAD - Font::SMALL_BOLD.width(&tally);
        parts.push(Font::SMALL.text(at, result).dim().fit(room).then(tally).bold().tone(tone).into());
    }
    parts
}
