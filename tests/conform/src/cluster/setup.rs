//! The cluster that the recordings were made on, as a scenario.
//!
//! Steps create the topics and producers.

use std::collections::BTreeMap;

use engine::scenario::Storage;
use engine::scenario::{BrokerSpec, Brokers, ConsumerSpec};
use engine::{Scenario, Time, Timeline};
use serde_json::Value;

/// Configs that every recorded cluster had.
const CLUSTER: [(&str, &str); 10] = [
    ("auto.leader.rebalance.enable", "false"),
    ("broker.heartbeat.interval.ms", "500"),
    ("broker.session.timeout.ms", "3000"),
    ("group.initial.rebalance.delay.ms", "0"),
    ("log.cleaner.backoff.ms", "500"),
    ("log.initial.task.delay.ms", "500"),
    ("log.retention.check.interval.ms", "1000"),
    ("replica.high.watermark.checkpoint.interval.ms", "500"),
    ("replica.lag.time.max.ms", "4000"),
    ("transaction.abort.timed.out.transaction.cleanup.interval.ms", "500"),
];

/// When the first step happens. Record timestamps count from the start of the run.
/// Simplified: tuned to the recordings. Their base is an hour before the recorder started, so it is somewhat more than
/// an hour before a case. `compact-open-transaction` needs at least 94 s more and `retention-ms-old-timestamps` at most
/// 96 s. The half second lets the cleaner run before retention, as it does three times out of four.
pub(super) const FIRST_STEP: Time = Time::from_millis(3_694_500);

/// The cluster at the moment of the first step.
pub(super) fn timeline(case: &Value, seed: u64) -> Result<Timeline, String> {
    let brokers = case["brokers"].as_u64().and_then(|count| u32::try_from(count).ok());
    let mut scenario = Scenario::empty(brokers.ok_or("brokers must be a number")?);
    scenario.seed = seed;
    scenario.cluster.configs = CLUSTER.map(|(name, value)| (name.to_owned(), value.to_owned())).into();
    for (name, value) in texts(&case["configs"]) {
        match name.strip_prefix("feature ") {
            Some(feature) => {
                let level = value.parse().map_err(|_| format!("configs: {name} must be a level"))?;
                scenario.cluster.features.insert(feature.to_owned(), level);
            }
            None => drop(scenario.cluster.configs.insert(name, value)),
        }
    }
    let specs = (1..=brokers.unwrap_or_default()).map(|id| broker(id, case));
    scenario.cluster.brokers = Brokers::List(specs.collect::<Result<_, _>>()?);
    scenario.cluster.coordinators = super::notes::coordinators(case);
    scenario.consumers = readers(case);
    let timeline = Timeline::new(scenario, ()).map_err(|error| format!("the cluster does not start: {error}"))?;
    let mut timeline = timeline.without_command_limit();
    stop_readers(&mut timeline)?;
    timeline.advance_to(FIRST_STEP);
    Ok(timeline)
}

/// A broker has ephemeral storage if the steps start it with an `empty_disk`.
fn broker(id: u32, case: &Value) -> Result<BrokerSpec, String> {
    let steps = case["steps"].as_array().into_iter().flatten();
    let starts = steps.filter(|step| step["do"] == "start_broker" && step["broker"] == id);
    let is_empty: Vec<bool> = starts.map(|step| step["empty_disk"] == true).collect();
    let mut spec = BrokerSpec { id, ..BrokerSpec::default() };
    if is_empty.contains(&true) {
        if is_empty.contains(&false) {
            return Err(format!("broker {id} must have an empty disk at every start or at none"));
        }
        spec.storage = Some(Storage::Ephemeral);
    }
    Ok(spec)
}

/// A scenario declares its consumers up front, so each `fetch` step gets an idle one.
fn readers(case: &Value) -> Vec<ConsumerSpec> {
    let steps = case["steps"].as_array().into_iter().flatten().enumerate();
    let fetches = steps.filter(|(_, step)| step["do"] == "fetch");
    let reader = |(number, step): (usize, &Value)| ConsumerSpec {
        name: reader_name(number),
        assign: step["partition"].as_str().map(str::to_owned).into_iter().collect(),
        configs: BTreeMap::from([(
            "auto.offset.reset".to_owned(),
            step["auto.offset.reset"].as_str().unwrap_or("none").to_owned(),
        )]),
        ..ConsumerSpec::default()
    };
    fetches.map(reader).collect()
}

fn stop_readers(timeline: &mut Timeline) -> Result<(), String> {
    let names: Vec<String> = timeline.scenario().consumers.iter().map(|reader| reader.name.clone()).collect();
    for consumer in names {
        timeline.act(engine::Command::StopPoll { consumer }).map_err(|error| error.to_string())?;
    }
    Ok(())
}

/// The consumer of a `fetch` step.
pub(super) fn reader_name(step: usize) -> String {
    format!("fetch-{step}")
}

/// Configs as text, whether they were recorded as numbers or strings.
pub(super) fn texts(map: &Value) -> impl Iterator<Item = (String, String)> {
    map.as_object().into_iter().flatten().map(|(name, value)| {
        let text = value.as_str().map_or_else(|| value.to_string(), str::to_owned);
        (name.clone(), text)
    })
}
