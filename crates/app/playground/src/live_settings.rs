//! Turns a [live setting](views::live) into the commands that put it into effect at the playhead.

use std::collections::BTreeMap;

use config_keys::{Configured, Key};
use course::{Settings, Side};
use engine::scenario::{Plan, ProducerSpec};
use engine::{Command, InputError, Scenario, Snapshot};
use moves::actions::{self, Starts, State};
use moves::variation::{self, Protocol};
use picture::ItemId;
use player::Player;
use views::live;

/// What a live setting leads to.
pub enum Effect {
    /// Commands to give now.
    Commands(Vec<Command>),
    /// Kafka cannot make the change. The sentence says why, and a second run may be able to show it.
    Impossible(String, Option<WhatIf>),
}

/// A second run that the user can start instead of a change that Kafka cannot make.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WhatIf {
    /// The text of its button.
    pub label: String,
    pub side: Side,
}

/// Finds out what it takes to give a target's setting another value from now on.
///
/// # Errors
///
/// Fails if the value is invalid, or if the target has nothing that the setting could change.
pub fn effect(player: &Player, name: &str, target: &ItemId, value: &str) -> Result<Effect, InputError> {
    // Apply the setting to a description of the target as it is now.
    let run = player.timeline(0);
    let snapshot = &player.snapshot(0, 0);
    let state = State { snapshot, last: snapshot, starts: &Starts::new(run.scenario(), run.commands()) };
    let before = live::setup(state, run.scenario(), target, usize::MAX);
    let after = Settings::switch_scenario(&before, name, value)?;
    if let ("partitions", [old], [new]) = (name, &before.topics[..], &after.topics[..]) {
        return Ok(resize(player, &old.name, old.partitions.unwrap_or(1), new.partitions.unwrap_or(1)));
    }

    // Refuse a value with which a client would not start, before any client is stopped.
    player::refuse_conflict(&before, name, value, &|_| true)?;
    if Plan::new(&before).is_ok() {
        Plan::new(&after).map_err(|error| InputError::new(error.code, error.message).hint(error.hint))?;
    }

    // Each difference between the two descriptions becomes a command.
    let mut commands = cluster_commands(&before, &after);
    commands.extend(producer_commands(&before, &after));
    commands.extend(consumer_commands(snapshot, &before, &after));
    let is_idle = before.producers.iter().all(|spec| spec.workload.is_none());
    if commands.is_empty() && is_idle && matches!(name, "keys" | "key_encoding" | "rate") {
        let error = InputError::new("settings.no_effect", "The producer has stopped sending.");
        return Err(error.hint("Resume sending first."));
    }
    Ok(Effect::Commands(commands))
}

/// Adds partitions. Fewer partitions need another run, in which the topic is created with that count.
fn resize(player: &Player, topic: &str, count: u32, wanted: u32) -> Effect {
    if wanted >= count {
        let growth = (wanted > count).then(|| actions::grow(topic, wanted));
        return Effect::Commands(Vec::from_iter(growth));
    }

    // A second run repeats the user's commands, so it would grow to the same count again.
    let setting = format!("partitions.{topic}");
    let initial = variation::current(&player.setup_of(player.timeline(0)), &setting);
    let reason = "Kafka cannot remove partitions from a topic.";
    if initial != Some(count.to_string()) {
        return Effect::Impossible(format!("{reason} Use Undo to go back to before {topic} grew."), None);
    }
    let label = format!("Compare with another run that has {}", units::count(wanted, "partition"));
    Effect::Impossible(reason.to_owned(), Some(WhatIf { label, side: Side::new(&setting, &wanted.to_string()) }))
}

fn cluster_commands(before: &Scenario, after: &Scenario) -> Vec<Command> {
    let mut commands = Vec::new();
    if before.cluster.batch_time != after.cluster.batch_time {
        commands.push(Command::SetBatchTime { time: after.cluster.batch_time, is_stalled: false });
    }
    for (old, new) in before.topics.iter().zip(&after.topics) {
        let mut set: BTreeMap<String, String> = new.configs.clone();
        set.retain(|config, value| old.configs.get(config) != Some(value));
        if !set.is_empty() {
            commands.push(Command::AlterConfigs {
                topic: Some(new.name.clone()),
                broker: None,
                set,
                delete: Vec::new(),
            });
        }
    }
    commands
}

/// A producer can change what it sends while it runs. Any other change needs a restart.
fn producer_commands(before: &Scenario, after: &Scenario) -> Vec<Command> {
    let mut commands = Vec::new();
    for (old, new) in before.producers.iter().zip(&after.producers).filter(|(old, new)| old != new) {
        let with_new_workload = ProducerSpec { workload: new.workload.clone(), ..old.clone() };
        if with_new_workload == *new {
            commands.push(Command::SetWorkload { producer: new.name.clone(), workload: new.workload.clone() });
        } else {
            commands.extend(actions::restart_by_hand(new.clone()));
        }
    }
    commands
}

/// All consumers stop before any starts, because old and new members may have no assignor in common.
fn consumer_commands(snapshot: &Snapshot, before: &Scenario, after: &Scenario) -> Vec<Command> {
    let mut stops = Vec::new();
    let mut starts = Vec::new();
    let mut removal = None;
    for (old, new) in before.consumers.iter().zip(&after.consumers).filter(|(old, new)| old != new) {
        let running = snapshot.consumers.iter().rfind(|consumer| *consumer.name == *new.name);
        stops.extend(running.and_then(actions::stop_consumer));
        starts.push(Command::Consumer(new.clone()));
        let assignors = [old, new].map(|spec| (Protocol::of_member(spec), spec.effective(Key::Strategy)));
        if assignors[0] != assignors[1] && removal.is_none() {
            removal = new.configs.get("group.id").and_then(|group| actions::remove_lingering(snapshot, group));
        }
    }
    [stops, Vec::from_iter(removal), starts].concat()
}
