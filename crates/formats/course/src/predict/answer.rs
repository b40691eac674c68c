//! Translates the question of a prediction into queries.

use engine::event::TopicPartition;
use engine::{Duration, InputError, Scenario};

use super::{Prediction, Question, partition_names};
use crate::query::events::{self, Filter};
use crate::query::keys::{self, Agreement, Placement};
use crate::query::{Planned, Reading, Recording, clients, find_event, logs, records, state};
use crate::settings::{Protocol, Settings, Side};

pub(super) async fn read(asked: &Prediction, base: &Scenario, settings: &Settings) -> Result<Reading, InputError> {
    let (question, scenario) = (&asked.compute, &settings.apply(base)?);
    let Some(until) = recorded_until(question) else {
        return match question {
            Question::StandsStillLeast { group, from, to } => least_downtime(base, settings, group, *from, *to).await,
            _ => without_run(question, scenario, settings),
        };
    };
    let commands = commands_by(asked, until);
    if let Question::When { kind, contains, .. } | Question::Happens { kind, contains, .. } = question {
        return match (question, find_event(scenario, &commands, until, Filter { kind, contains }).await?) {
            (Question::Happens { .. }, time) => Ok(time.is_some().into()),
            (_, Some(time)) => Ok((time.millis() / 1_000).into()),
            (_, None) => Err(invalid(format!("there is no {kind} within {until}"))),
        };
    }
    let mut recording = Recording::in_slices(scenario, &commands, until).await?;
    match question {
        Question::Faster { path, to, than, .. } => {
            let earlier = number(&recording, path)?;
            recording.advance(*to).await;
            Ok((number(&recording, path)?.saturating_sub(earlier) > *than).into())
        }
        Question::LeadersThatMove { to, .. } => {
            let later = Recording::in_slices(scenario, &commands_by(asked, *to), *to).await?;
            let leader = |of: &Recording, name: &str| state::find(of.run().snapshot, &["partition", name, "leader"]);
            let mut names = partition_names(scenario);
            names.retain(|name| leader(&recording, name) != leader(&later, name));
            Ok(names.into())
        }
        _ => of_run(question, &recording),
    }
}

/// See [`Prediction::unmatched_text`].
pub(super) fn unmatched_text(asked: &Prediction, scenario: &Scenario) -> Option<(String, String)> {
    let (filters, until) = match &asked.compute {
        Question::Happens { kind, contains, by } => (vec![Filter { kind, contains }], *by),
        Question::Count { kind, contains, by, before, before_contains, .. } => {
            let end = before.iter().map(|kind| Filter { kind, contains: before_contains });
            (end.chain([Filter { kind, contains }]).collect(), *by)
        }
        _ => return None,
    };
    if filters.iter().all(|filter| filter.contains.is_empty()) {
        return None;
    }
    let recording = Recording::new(scenario, &commands_by(asked, until), until).ok()?;
    filters.iter().find_map(|filter| Some((filter.contains.to_owned(), filter.near_miss(recording.events())?)))
}

/// The first time at which a question reads the scenario's run, if it does.
fn recorded_until(question: &Question) -> Option<Duration> {
    match question {
        Question::PartitionsUsed { at }
        | Question::Value { at, .. }
        | Question::RecordsOfKey { at, .. }
        | Question::LatestValue { at, .. }
        | Question::Holds { at, .. }
        | Question::TopicsWithRecords { at } => Some(*at),
        Question::FirstRun { within } | Question::When { within, .. } => Some(*within),
        Question::Happens { by, .. } | Question::Count { by, .. } => Some(*by),
        Question::Faster { from, .. } | Question::LeadersThatMove { from, .. } => Some(*from),
        Question::Acknowledges { to, .. }
        | Question::PartitionsThatMove { to, .. }
        | Question::PartitionsOfKey { to, .. } => Some(*to),
        Question::Scanned { .. } => Some(Duration::ZERO),
        _ => None,
    }
}

/// The commands that are given before the run is read at `until`.
fn commands_by(asked: &Prediction, until: Duration) -> Vec<Planned> {
    let is_given = |planned: &&Planned| match asked.compute {
        Question::PartitionsUsed { .. } | Question::FirstRun { .. } | Question::PartitionsOfKey { .. } => true,
        Question::Scanned { .. } => false,
        _ => planned.at <= until,
    };
    asked.commands.iter().filter(is_given).cloned().collect()
}

fn of_run(question: &Question, recording: &Recording) -> Result<Reading, InputError> {
    let run = recording.run();
    Ok(match question {
        Question::PartitionsUsed { .. } => logs::partitions_used(run, None).into(),
        Question::FirstRun { .. } => records::first_streak(run).into(),
        Question::PartitionsOfKey { key, from, .. } => records::partitions_of_key(run.since(*from), key).into(),
        Question::Value { path, .. } => number(recording, path)?.into(),
        Question::Holds { path, is, .. } => (run.read(path)? == *is).into(),
        Question::Acknowledges { producer, from, .. } => records::any_acknowledged(run.after(*from), producer).into(),
        Question::TopicsWithRecords { .. } => logs::topics_with_records(run).into(),
        Question::RecordsOfKey { partition, key, .. } => logs::records_of_key(run, partition, key)
            .ok_or_else(|| invalid("there is no such partition".into()))?
            .into(),
        Question::LatestValue { topic, key, .. } => {
            let value = logs::latest_value(run, topic, None, key);
            let value = value.ok_or_else(|| invalid(format!("there is no topic {topic}")))?.unwrap_or("0");
            Reading::Number(value.parse().map_err(|_| invalid(format!("the value of {key} is not a number")))?)
        }
        Question::Count { kind, contains, before, before_contains, .. } => {
            let end = before.as_ref().map(|kind| Filter { kind, contains: before_contains });
            events::count(run, Filter { kind, contains }, end).into()
        }
        Question::PartitionsThatMove { group, from, .. } => {
            clients::downtime(run.since(*from), recording, group).moved.into()
        }
        Question::Scanned { partition, offset } => {
            let parts = TopicPartition::split(partition);
            let (topic, number) = parts.ok_or_else(|| invalid(format!("{partition} is not a partition")))?;
            let scanned = logs::scanned(run, recording, topic, number, *offset);
            scanned.ok_or_else(|| invalid(format!("{partition} has no offset {offset}")))?.into()
        }
        _ => unreachable!("the question does not read one recording"),
    })
}

fn without_run(question: &Question, scenario: &Scenario, settings: &Settings) -> Result<Reading, InputError> {
    let own = || Placement::of_workload(scenario);
    let against = |other: Placement| Agreement::of(keys::workload_keys(scenario), &[own()?, other]);
    let compared = |name: &str| settings.compare.as_ref()?.value_of(name);
    let other_count = compared("partitions").and_then(|count| count.parse().ok()).or(settings.grow);
    let grown = |count: &u32| against(Placement { partitions: other_count.unwrap_or(*count), ..own()? });
    Ok(match question {
        Question::Given { answer, .. } => answer.into(),
        Question::KeysThatStay { partitions } => grown(partitions)?.same.into(),
        Question::KeysThatMove { partitions } => grown(partitions)?.different.into(),
        Question::CountThatMove { partitions } => grown(partitions)?.different.len().into(),
        Question::KeysThatDisagree { client } => {
            let id = compared("client").unwrap_or(client);
            against(Placement { client: keys::find_client(id)?, ..own()? })?.different.into()
        }
        Question::SameForEncodings { key, first, second } => {
            (own()?.encoded(first)?.partition(key)? == own()?.encoded(second)?.partition(key)?).into()
        }
        // Both rates divide the same peak throughput, so the lower one needs more partitions.
        Question::ConsumersBind { produce, consume } => (consume < produce).into(),
        Question::PercentThatMoves { from, to } => {
            let moving = keys::moving_residues(*from, *to);
            moving.ok_or_else(|| invalid(format!("a topic cannot go from {from} to {to} partitions")))?.percent(0)
        }
        _ => unreachable!("the question needs a run"),
    })
}

/// The protocols under which a group's partitions are unowned for the least time.
async fn least_downtime(
    base: &Scenario,
    settings: &Settings,
    group: &str,
    from: Duration,
    to: Duration,
) -> Result<Reading, InputError> {
    let mut found = Vec::new();
    for protocol in Protocol::ALL {
        let settings = Settings { compare: Some(Side::new("protocol", protocol.text())), ..settings.clone() };
        for scenario in &settings.apply_compare(base)? {
            let recording = Recording::in_slices(scenario, &[], to).await?;
            found.push((clients::downtime(recording.run().since(from), &recording, group).partition_time, protocol));
        }
    }
    let least = found.iter().map(|(time, _)| *time).min();
    Ok(found.iter().filter(|(time, _)| Some(*time) == least).map(|(_, protocol)| protocol.text()).collect())
}

fn number(recording: &Recording, path: &str) -> Result<u64, InputError> {
    let reading = recording.run().read(path)?;
    reading.number().ok_or_else(|| invalid(format!("{path} is \"{reading}\", not a number")))
}

fn invalid(message: String) -> InputError {
    InputError::new("predict.stage", message)
}
