//! Turns `send` into single records or a workload, and rates into the engine's terms.

use course::Diagnostic;
use engine::limits::COMMANDS_MAX;
use engine::scenario::Workload;
use engine::{Command, Duration};
use moves::actions::{self, Verb};
use units::{HOUR, SECOND};

use crate::options::{Options, SendOptions};
use crate::story::{Act, Story};
use crate::syntax::{Value, items};

/// More records than this become a workload.
const SINGLE_RECORDS_MAX: u64 = 100;
/// The count of a workload that repeats its keys without end.
pub const ENDLESS: u64 = 1_000_000_000;
/// A workload without values repeats `v1` up to this number.
const NUMBERED_VALUES: u64 = 99;
/// From this many records per second, dropping the fraction of a rate changes it by less than 1%.
const ROUNDED_RATE_MIN: u64 = 100;
const SECONDS_PER_HOUR: u64 = HOUR / SECOND;
const USUAL_SIZE: u64 = 1_024;
const BATCH_HEADER_BYTES: u64 = 61;
const RECORD_HEADER_BYTES: u64 = 9;

/// By default, enough to send each key and each value once.
fn record_count(send: &SendOptions<'_>) -> u64 {
    let listed = items(send.keys).len().max(items(send.values).len());
    send.count.unwrap_or(listed.max(1) as u64)
}

/// Records without a value get a size where bytes matter.
fn value_size(story: &Story, send: &SendOptions<'_>) -> Option<u64> {
    if send.size.is_some() || send.values.is_some() {
        return send.size;
    }
    let shows_bytes = matches!(story.defaults(), "buffer" | "sizing");
    let has_byte_rate = send.rate.is_some_and(|rate| rate.is_in_bytes);
    (shows_bytes || has_byte_rate || story.has_drain()).then_some(USUAL_SIZE)
}

/// An item of a list that repeats; `None` for a `null` without quotes.
fn item_at(list: &Value, index: u64) -> Option<&str> {
    let item = list.items[index as usize % list.items.len()].as_str();
    let is_null = item == "null" && !list.is_quoted;
    (!is_null).then_some(item)
}

/// `sent` numbers the values that the author leaves out.
pub fn records(story: &Story, act: &Act, producer: &str, encoding: Option<&str>, sent: &mut u64) -> Vec<Command> {
    let send = act.options.of_send();
    let size = value_size(story, &send);
    let mut commands = Vec::new();
    for name in send.topics {
        let (topic, named_partition) = story.target(name);
        let partition = send.partition.or(named_partition);
        for index in 0..record_count(&send) {
            // One command too many is enough for the rehearsal to refuse the action.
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
            // A size replaces the text of a value, but a tombstone has neither.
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

/// `None` if the records are sent one by one.
pub fn workload(story: &Story, act: &Act, encoding: Option<&str>) -> Result<Option<Workload>, Diagnostic> {
    let send = act.options.of_send();
    let has_workload_option =
        act.is_stream() || send.skew_percent.or(send.per_transaction).or(send.burst).is_some() || send.after.is_some();
    let needs_workload = has_workload_option || record_count(&send) > SINGLE_RECORDS_MAX;
    if !needs_workload || !act.is(Verb::Send) {
        return Ok(None);
    }
    let [name] = send.topics else {
        return Err(act.place.problem("A stream of records goes to one topic.", "Use one producer for each topic."));
    };
    let (topic, named_partition) = story.target(name);
    let size = value_size(story, &send);
    let keys = match send.keys {
        Some(keys) if keys.text != "null" => keys.items.clone(),
        _ => Vec::new(),
    };
    let values = match send.values {
        _ if size.is_some() => Vec::new(),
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
        start: send.after.map(Duration),
        ..Workload::default()
    };
    match pace(&send, size) {
        Pace::Every(interval) => workload.every = Some(interval),
        Pace::PerSecond(records) => workload.rate = Some(records),
    }
    Ok(Some(workload))
}

/// The values of a stream that names none.
pub fn numbered_values() -> Vec<String> {
    (1..=NUMBERED_VALUES).map(|number| format!("v{number}")).collect()
}

enum Pace {
    Every(Duration),
    PerSecond(u32),
}

/// Without `rate` or `every`, all records are sent in one second.
fn pace(send: &SendOptions<'_>, value_size: Option<u64>) -> Pace {
    if let Some(interval) = send.every {
        return Pace::Every(Duration(interval));
    }
    let per_hour = match send.rate {
        Some(rate) if rate.is_in_bytes => (rate.per_hour / value_size.unwrap_or(USUAL_SIZE)).max(1),
        Some(rate) => rate.per_hour,
        None => record_count(send) * SECONDS_PER_HOUR,
    };
    let per_second = per_hour / SECONDS_PER_HOUR;
    if per_hour.is_multiple_of(SECONDS_PER_HOUR) || per_second >= ROUNDED_RATE_MIN {
        Pace::PerSecond(u32::try_from(per_second).unwrap_or(u32::MAX))
    } else {
        Pace::Every(Duration(HOUR / per_hour))
    }
}

/// The time that a workload takes; `None` if it has no end.
pub fn length(workload: &Workload) -> Option<u64> {
    let count = workload.count.filter(|count| *count < ENDLESS)?.div_ceil(workload.burst.unwrap_or(1).max(1).into());
    let sending = match workload.every {
        Some(interval) => interval.0.saturating_mul(count),
        None => count * SECOND / u64::from(workload.rate.unwrap_or(1).max(1)),
    };
    Some(sending.saturating_add(workload.start.unwrap_or_default().0))
}

/// The engine limits batches, so `drain` is converted with the number of records in a full one.
pub fn batch_time(story: &Story, options: &Options) -> Option<Duration> {
    let drain = options.of_cluster().drain?;
    let record_bytes = first_record_bytes(story);
    let room = producer_config(story, "batch.size", 16_384).saturating_sub(BATCH_HEADER_BYTES);
    let fitting = room / (record_bytes + RECORD_HEADER_BYTES);
    let records = fitting.min(producer_config(story, "batch.num.messages", 10_000)).max(1);
    let per_batch = if drain.is_in_bytes { records * record_bytes } else { records };
    Some(Duration((per_batch.saturating_mul(HOUR) / drain.per_hour).max(1)))
}

/// The key and the value of the story's first record.
fn first_record_bytes(story: &Story) -> u64 {
    let first_send = story.acts.iter().find(|act| act.is(Verb::Send));
    let send = first_send.map(|act| act.options.of_send()).unwrap_or_default();
    let first_length = |list| items(list).first().map_or(0, |text| text.len() as u64);
    let unsized_bytes = send.values.map_or(USUAL_SIZE, |_| first_length(send.values));
    first_length(send.keys) + send.size.unwrap_or(unsized_bytes)
}

/// From the first producer that sets it.
fn producer_config(story: &Story, name: &str, default: u32) -> u64 {
    let text = story.producers.iter().find_map(|producer| producer.options.config_text(name));
    u64::from(text.and_then(|text| text.parse().ok()).unwrap_or(default))
}
