//! Turns `send` into single records or a workload, and rates into the engine's terms.

use course::Diagnostic;
use engine::scenario::Workload;
use engine::{Command, Duration, Scenario};
use moves::actions;
use units::{HOUR, SECOND};

use crate::limits;
use crate::options::Options;
use crate::story::{Act, Story};

/// More records than this become a workload.
const SINGLE_RECORDS_MAX: u64 = 100;
/// The count of a workload that repeats its keys without end.
const ENDLESS: u64 = 1_000_000_000;
const USUAL_SIZE: u64 = 1_024;
const BATCH_HEADER_BYTES: u64 = 61;
const RECORD_HEADER_BYTES: u64 = 9;

fn count(options: &Options) -> u64 {
    options.number("count").unwrap_or(options.items("keys").len().max(options.items("value").len()).max(1) as u64)
}

fn is_in_bytes(options: &Options, name: &str) -> bool {
    matches!(options.text(name).and_then(|text| units::parse_rate(text, HOUR)), Some(units::Rate::Bytes(_)))
}

/// Records have a size where bytes matter.
fn size(story: &Story, options: &Options) -> Option<u64> {
    let matters = matches!(story.view_id(), "buffer" | "sizing") || story.has_drain() || is_in_bytes(options, "rate");
    options.number("size").or((matters && !options.has("value")).then_some(USUAL_SIZE))
}

fn target<'a>(story: &Story, name: &'a str, options: &Options) -> (&'a str, Option<u32>) {
    let (topic, partition) = story.target(name);
    (topic, options.number("partition").map(|number| number as u32).or(partition))
}

/// `sent` numbers the values that the author leaves out.
pub fn records(story: &Story, act: &Act, producer: &str, encoding: Option<&str>, sent: &mut u64) -> Vec<Command> {
    let (options, mut commands) = (&act.options, Vec::new());
    let item = |name: &str, index: u64| {
        let value = &options.get(name)?.value;
        Some(Some(value.items[index as usize % value.items.len()].clone()).filter(|it| value.is_quoted || it != "null"))
    };
    let indexes = options.items("topic").iter().flat_map(|name| (0..count(options)).map(move |index| (name, index)));
    for (name, index) in indexes.take(engine::limits::COMMANDS_MAX + 1) {
        *sent += 1;
        let (topic, partition) = target(story, name, options);
        let text = item("value", index).unwrap_or(Some(format!("v{sent}"))).filter(|_| act.is(actions::Verb::Send));
        let bytes = text.as_ref().and(size(story, options)).map(|size| size as u32);
        let mut command = actions::record(
            producer,
            topic,
            item("keys", index).flatten().as_deref(),
            text.as_deref().filter(|_| bytes.is_none()),
            partition,
        );
        if let Command::Send { key_encoding, value_bytes, .. } = &mut command {
            (*key_encoding, *value_bytes) = (encoding.map(str::to_owned), bytes);
        }
        commands.push(command);
    }
    commands
}

/// `None` if the records are sent one by one.
pub fn workload(story: &Story, act: &Act, encoding: Option<&str>) -> Result<Option<Workload>, Diagnostic> {
    let options = &act.options;
    let is_plain = !act.is_stream()
        && count(options) <= SINGLE_RECORDS_MAX
        && !options.has("skew")
        && !options.has("per-transaction");
    if is_plain || !act.is(actions::Verb::Send) {
        return Ok(None);
    }
    let [name] = options.items("topic") else {
        return Err(act.place.problem("A stream of records goes to one topic.", "Use one producer for each topic."));
    };
    let ((topic, partition), size) = (target(story, name, options), size(story, options));
    let per_record = if is_in_bytes(options, "rate") { size.unwrap_or(USUAL_SIZE) } else { 1 };
    let hourly = options.number("rate").map_or(count(options) * 3_600, |rate| (rate / per_record).max(1));
    let every = options.number("every").or((hourly < 360_000 && !hourly.is_multiple_of(3_600)).then(|| HOUR / hourly));
    let keys = if options.text("keys") == Some("null") { &[] } else { options.items("keys") };
    let small = |name: &str| options.number(name).map(|number| number as u32);
    Ok(Some(Workload {
        topic: topic.to_owned(),
        partition: partition.map(|number| number as i32),
        keys: keys.to_vec(),
        key_encoding: encoding.map(str::to_owned),
        values: match options.items("value") {
            _ if size.is_some() => Vec::new(),
            [] => (1..100).map(|number| format!("v{number}")).collect(),
            values => values.to_vec(),
        },
        value_size: size.map(|size| size as u32),
        every: every.map(Duration),
        rate: every.is_none().then(|| u32::try_from(hourly / 3_600).unwrap_or(u32::MAX)),
        count: if act.is_stream() {
            options.number("count").or(keys.first().map(|_| ENDLESS))
        } else {
            Some(count(options))
        },
        skew_percent: small("skew"),
        records_per_transaction: small("per-transaction"),
        ..Workload::default()
    }))
}

/// The time that a workload takes; `None` if it has no end.
pub fn length(workload: &Workload) -> Option<u64> {
    let count = workload.count.filter(|count| *count < ENDLESS)?;
    Some(workload.every.map_or(count * SECOND / u64::from(workload.rate.unwrap_or(1).max(1)), |every| every.0 * count))
}

/// The engine limits batches, so `drain` is converted with the number of records in a full one.
pub fn batch_time(story: &Story, options: &Options) -> Option<Duration> {
    let hourly = options.number("drain")?;
    let sent =
        story.acts.iter().find(|act| act.is(actions::Verb::Send)).map(|act| act.options.clone()).unwrap_or_default();
    let first = |name: &str| sent.items(name).first().map_or(0, |text| text.len() as u64);
    let size = size(story, &sent).unwrap_or(first("value")) + first("keys");
    let of_producer = |name: &str| story.producers.iter().find_map(|it| it.options.text(name));
    let config = |name: &str, usual: u32| u64::from(of_producer(name).and_then(|it| it.parse().ok()).unwrap_or(usual));
    let room = config("batch.size", 16_384).saturating_sub(BATCH_HEADER_BYTES);
    let records = (room / (size + RECORD_HEADER_BYTES)).min(config("batch.num.messages", 10_000)).max(1);
    let amount = if is_in_bytes(options, "drain") { records * size } else { records };
    Some(Duration((amount.saturating_mul(HOUR) / hourly).max(1)))
}

/// Refuses a run that sends so much before `until` that opening it would block the page.
pub fn check_volume(scenario: &Scenario, until: u64, story: &Story) -> Result<(), Diagnostic> {
    let mut changes: Vec<_> = scenario.producers.iter().map(|it| (0, &it.name, &it.workload)).collect();
    for entry in &scenario.script {
        match &entry.command {
            Command::SetWorkload { producer, workload } => changes.push((entry.at.0, producer, workload)),
            Command::Producer(spec) => changes.push((entry.at.0, &spec.name, &spec.workload)),
            _ => {}
        }
    }
    let mut total = 0;
    for (index, (start, producer, workload)) in changes.iter().enumerate() {
        let Some(workload) = workload else { continue };
        let end = changes[index + 1..].iter().find(|(_, other, _)| other == producer).map_or(until, |(end, ..)| *end);
        let time = end.min(until).saturating_sub(*start);
        let records = workload
            .every
            .map_or(time.saturating_mul(workload.rate.unwrap_or(1).into()) / SECOND, |every| time / every.0.max(1));
        total += records.min(workload.count.unwrap_or(ENDLESS));
    }
    if total <= limits::RECORDS {
        return Ok(());
    }
    let place = story.acts.iter().find(|act| act.is_stream()).map_or(story.place, |act| act.place);
    let message = format!("The figure sends too many records. The limit is {}.", units::grouped(limits::RECORDS));
    Err(place.problem(message, "Lower the rate, add count=, or end earlier with until=."))
}
