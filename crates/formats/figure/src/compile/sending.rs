//! Compiles a `send` action into individual records, or into a workload (a stream of records).

use config_keys::Key;
use course::Diagnostic;
use engine::limits::COMMANDS_MAX;
use engine::scenario::Workload;
use engine::{Command, Duration};
pub use moves::actions::streams::ENDLESS;
use moves::actions::{self, Verb};
use units::{HOUR, SECOND};

use super::rates::{FullBatch, Pace};
use crate::options::{Options, SendOptions};
use crate::story::{Act, Story};
use crate::syntax::{Value, items};

/// A `send` of up to this many records uses one command per record. A larger `send` becomes a workload.
const SINGLE_RECORDS_MAX: u64 = 100;
/// The number of default values (`v1`, `v2`, ...) that a workload cycles through.
const NUMBERED_VALUES: u64 = 99;
const USUAL_SIZE: u64 = 1_024;
/// librdkafka's limit on records per batch. The `drain` option assumes this limit for every library.
const BATCH_RECORDS_MAX: u32 = 10_000;

/// Returns the number of records to send. The default is enough to send each key and each value once.
fn record_count(send: &SendOptions<'_>) -> u64 {
    let listed = items(send.keys).len().max(items(send.values).len());
    send.count.unwrap_or(listed.max(1) as u64)
}

/// Returns the value size in bytes. If the `send` sets no size or value, 1 KiB is used where size matters.
fn value_size(story: &Story, send: &SendOptions<'_>) -> Option<u64> {
    if send.size.is_some() || send.values.is_some() {
        return send.size;
    }
    let shows_bytes = matches!(story.defaults(), "buffer" | "sizing");
    let has_byte_rate = send.rate.is_some_and(|rate| rate.is_in_bytes);
    (shows_bytes || has_byte_rate || story.has_drain()).then_some(USUAL_SIZE)
}

/// Returns the item at `index`, wrapping around at the end of the list. Returns `None` for an unquoted `null`.
fn item_at(list: &Value, index: u64) -> Option<&str> {
    let index = index as usize % list.items.len();
    (!list.nulls.contains(&index)).then_some(&list.items[index])
}

/// Returns one send command per record. `sent` is the counter that generates default values.
pub fn records(story: &Story, act: &Act, producer: &str, encoding: Option<&str>, sent: &mut u64) -> Vec<Command> {
    let send = act.options.of_send();
    let size = value_size(story, &send);
    let mut commands = Vec::new();
    for name in send.topics {
        let (topic, named_partition) = story.target(name);
        let partition = send.partition.or(named_partition);
        for index in 0..record_count(&send) {
            // Stop as soon as the limit is exceeded, because the caller will reject the action anyway.
            if commands.len() > COMMANDS_MAX {
                return commands;
            }
            *sent += 1;
            let numbered = format!("v{sent}");
            let key = send.keys.and_then(|keys| item_at(keys, index));
            let value = match send.values {
                _ if act.is(Verb::Tombstone) => None,
                Some(values) => item_at(values, index),
                None => Some(numbered.as_str()),
            };
            // If a size is set, it is used instead of the value's text. A tombstone has no text and no size.
            let text = if size.is_some() { None } else { value };
            let bytes = if value.is_some() { size } else { None };
            let mut command = actions::record(producer, topic, key, text, partition);
            if let Command::Send { key_encoding, value_bytes, .. } = &mut command {
                *key_encoding = encoding.map(str::to_owned);
                *value_bytes = bytes.map(|bytes| bytes as u32);
            }
            commands.push(command);
        }
    }
    commands
}

/// Returns the workload for a `send` action, or `None` if the records are sent one by one.
pub fn workload(story: &Story, act: &Act, encoding: Option<&str>) -> Result<Option<Workload>, Diagnostic> {
    let send = act.options.of_send();
    let has_workload_option = act.is_stream()
        || send.skew_percent.or(send.per_transaction).or(send.burst).or(send.spread).is_some()
        || send.after.is_some();
    let needs_workload = has_workload_option || record_count(&send) > SINGLE_RECORDS_MAX;
    if !needs_workload || !act.is(Verb::Send) {
        return Ok(None);
    }
    let [name] = send.topics else {
        return Err(act
            .place
            .problem("A stream of records can be sent to only one topic.", "Use one producer for each topic."));
    };
    let (topic, named_partition) = story.target(name);
    let size = value_size(story, &send);
    let keys = match send.keys {
        Some(keys) if !keys.is_null() => keys.items.clone(),
        _ => Vec::new(),
    };
    let values = match send.values {
        _ if size.is_some() => Vec::new(),
        Some(values) if values.is_null() => Vec::new(),
        Some(values) => values.items.clone(),
        None => numbered_values(),
    };
    let is_endless = act.is_stream() && send.count.is_none();
    let count = if is_endless { (!keys.is_empty()).then_some(ENDLESS) } else { Some(record_count(&send)) };
    let mut workload = Workload {
        topic: topic.to_owned(),
        partition: send.partition.or(named_partition).map(|number| number as i32),
        keys,
        key_encoding: encoding.map(str::to_owned),
        values,
        value_size: size.map(|size| size as u32),
        count,
        skew_percent: send.skew_percent,
        records_per_transaction: send.per_transaction,
        burst: send.burst,
        partitions: send.spread,
        start: send.after.map(Duration),
        ..Workload::default()
    };
    pace(&send, size).apply(&mut workload);
    Ok(Some(workload))
}

/// Returns a warning if a workload's keys or values mix `null` with text. A workload can only send them all as text.
pub fn mixed_nulls(act: &Act) -> Option<Diagnostic> {
    let send = act.options.of_send();
    let mixed =
        [send.keys, send.values].into_iter().flatten().find(|list| !list.nulls.is_empty() && !list.is_null())?;
    Some(mixed.place.problem(
        "A stream of records cannot mix null with other items, so it sends the text \"null\".",
        "Use another producer for the null ones. If you mean the text, put it in quotes.",
    ))
}

/// Returns the default values of a stream: `v1`, `v2` and so on.
pub fn numbered_values() -> Vec<String> {
    (1..=NUMBERED_VALUES).map(|number| format!("v{number}")).collect()
}

/// Returns how often records are sent. Without `rate` or `every`, all records are sent in one second.
fn pace(send: &SendOptions<'_>, value_size: Option<u64>) -> Pace {
    if let Some(interval) = send.every {
        return Pace::Every(Duration(interval));
    }
    let per_hour = match send.rate {
        Some(rate) if rate.is_in_bytes => (rate.per_hour / value_size.unwrap_or(USUAL_SIZE)).max(1),
        Some(rate) => rate.per_hour,
        None => record_count(send) * (HOUR / SECOND),
    };
    Pace::of_records(per_hour, Duration(HOUR))
}

/// Returns the duration of a workload, or `None` if it never ends.
pub fn length(workload: &Workload) -> Option<u64> {
    let count = workload.count.filter(|count| *count < ENDLESS)?.div_ceil(workload.burst.unwrap_or(1).max(1).into());
    let sending = match workload.every {
        Some(interval) => interval.0.saturating_mul(count),
        None => count * SECOND / u64::from(workload.rate.unwrap_or(1).max(1)),
    };
    Some(sending.saturating_add(workload.start.unwrap_or_default().0))
}

/// Returns the time that the cluster needs for one batch at the `drain` rate. The record size comes from the figure's
/// first record, and each config comes from the first producer that sets it.
pub fn batch_time(story: &Story, options: &Options) -> Option<Duration> {
    let config = |key: Key| {
        let text = story.producers.iter().find_map(|producer| producer.options.config_text(key.name()));
        let default = (key == Key::BatchRecords).then_some(BATCH_RECORDS_MAX);
        text.and_then(|text| text.parse().ok()).or(default).map(u64::from)
    };
    options.of_cluster().drain.map(|drain| FullBatch::new(first_record_bytes(story) as f64, &config).time_at(drain))
}

/// Returns the combined size of the key and the value of the figure's first record.
fn first_record_bytes(story: &Story) -> u64 {
    let first_send = story.acts.iter().find(|act| act.is(Verb::Send));
    let send = first_send.map(|act| act.options.of_send()).unwrap_or_default();
    let first_length = |list| items(list).first().map_or(0, |text| text.len() as u64);
    let unsized_bytes = send.values.map_or(USUAL_SIZE, |_| first_length(send.values));
    first_length(send.keys) + send.size.unwrap_or(unsized_bytes)
}
