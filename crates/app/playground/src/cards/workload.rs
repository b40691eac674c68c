//! The fields for what a producer keeps sending, and for how much of it the cluster accepts.

use engine::scenario::{ProducerSpec, Workload};
use engine::{Command, Duration, InputError, Time};
use figure::script::{ENDLESS, numbered_values};
use moves::actions::State;
use moves::variation;
use player::Player;

use crate::fields::{self, Field, Pace, Property, invalid};

/// With three partitions, Java and librdkafka disagree about some of these keys.
pub const SAMPLE_KEYS: &str = "alice, bob, dave, erin";
const BATCH_HEADER_BYTES: u64 = 61;
const RECORD_HEADER_BYTES: u64 = 9;

pub fn fields(state: State<'_>, workload: Option<&Workload>) -> Vec<Field> {
    let pace = workload.map(|workload| Pace::of(workload).to_string()).unwrap_or_default();
    let rate = Property::Rate.text("Rate", pace, "Idle. Try 5/s or every 2 s");
    let Some(workload) = workload else { return vec![rate] };
    let blank = if workload.key_pattern.is_some() { "Numbered keys" } else { "No keys" };
    vec![
        fields::topic_list(state.snapshot, &workload.topic),
        Property::Keys.text("Keys", workload.keys.join(", "), blank),
        rate,
    ]
}

/// What decides, together with the rate, whether the producer's buffer fills.
pub fn volume_fields(player: &Player, spec: &ProducerSpec) -> Vec<Field> {
    let Some(workload) = &spec.workload else { return Vec::new() };
    let size = workload.value_size.map(|size| units::bytes(size.into())).unwrap_or_default();
    let drain = batch_time(player).map(|time| Pace::of_records(records_per_batch(spec), time).to_string());
    vec![
        Property::ValueSize.text("Value size", size, "A short text"),
        Property::Drain.text("Brokers accept", drain.unwrap_or_default(), "Any rate"),
    ]
}

/// The time that the cluster takes for a batch at the playhead, if that is limited.
fn batch_time(player: &Player) -> Option<Duration> {
    let (run, scenario) = (player.timeline(0), player.timeline(0).scenario());
    let scripted =
        scenario.script.iter().filter(|it| scenario.includes(&it.only)).map(|it| (Time(it.at.0), &it.command));
    let given = run.commands().iter().map(|timed| (timed.moment.time, &*timed.command));
    let changes = scripted.chain(given).filter_map(|(at, command)| match command {
        Command::SetBatchTime { time, .. } if at <= run.now() => Some((at, *time)),
        _ => None,
    });
    changes.max_by_key(|(at, _)| *at).map_or(scenario.cluster.batch_time, |(_, time)| time).filter(|time| time.0 > 0)
}

/// The engine limits batches, so a rate is converted with the number of records in a full one.
fn records_per_batch(spec: &ProducerSpec) -> u64 {
    let Some(workload) = &spec.workload else { return 1 };
    let config = |name| variation::of_producer(spec, name).and_then(|value| value.parse::<u64>().ok());
    let length = |text: Option<&String>| text.map_or(0, |text| text.len() as u64);
    let value = workload.value_size.map_or(length(workload.values.last().or(workload.value.as_ref())), u64::from);
    let room = config("batch.size").unwrap_or(16_384).saturating_sub(BATCH_HEADER_BYTES);
    let fitting = room / (RECORD_HEADER_BYTES + length(workload.keys.first()) + value);
    fitting.min(config("batch.num.messages").unwrap_or(u64::MAX)).max(1)
}

/// A changed workload has no end. An idle producer takes up its last one, or else sends the sample keys to `topic`.
pub fn change(
    state: State<'_>,
    spec: &ProducerSpec,
    topic: &str,
    property: Property,
    text: &str,
) -> Result<Command, InputError> {
    let producer = spec.name.clone();
    let last = state.starts.last_workload(&producer, state.snapshot.moment);
    let mut workload = last.filter(|last| last.topic == topic).unwrap_or_else(|| Workload {
        topic: topic.to_owned(),
        keys: fields::items(SAMPLE_KEYS),
        values: numbered_values(),
        records_per_transaction: spec.configs.contains_key("transactional.id").then_some(1),
        ..Workload::default()
    });
    match property {
        Property::Drain => {
            let time = Pace::read(text)?.map(|pace| pace.time_for(records_per_batch(spec)));
            return Ok(Command::SetBatchTime { time, is_stalled: false });
        }
        Property::Topic => (workload.topic, workload.partition, workload.partitions) = (text.to_owned(), None, None),
        Property::Keys => (workload.keys, workload.key_pattern) = (fields::items(text), None),
        Property::ValueSize if text.is_empty() => (workload.value_size, workload.values) = (None, numbered_values()),
        Property::ValueSize => {
            let size = units::parse_size(text).and_then(|size| u32::try_from(size).ok());
            let size =
                size.ok_or_else(|| invalid(format!("\"{text}\" is not a size. Write it like 500 B or 1 KiB.")))?;
            (workload.value_size, workload.value, workload.values) = (Some(size), None, Vec::new());
        }
        _ => {
            (workload.rate, workload.every, workload.burst) = match Pace::read(text)? {
                Some(Pace::PerSecond(rate)) => (Some(rate), None, None),
                Some(Pace::Every(interval)) => (None, Some(interval), None),
                None => return Ok(Command::SetWorkload { producer, workload: None }),
            }
        }
    }
    workload.count = (!workload.keys.is_empty()).then_some(ENDLESS);
    Ok(Command::SetWorkload { producer, workload: Some(workload) })
}
