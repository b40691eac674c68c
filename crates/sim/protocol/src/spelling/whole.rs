//! The spellings in whole scenarios and commands, and the deserialization that reads them.

use serde::{Deserialize, Deserializer, Serialize, Serializer};

use super::{Configs, DROP_RESPONSE, Spelled};
use crate::command::Command;
use crate::error::InputError;
use crate::scenario::{Brokers, Scenario, Scripted};
use crate::spec::{ConsumerSpec, ProducerSpec, Workload};

/// Converts every spelling in a scenario.
pub fn read_scenario(scenario: &mut Scenario) {
    read_cluster(scenario);
    scenario.producers.iter_mut().for_each(Spelled::read_spellings);
    scenario.consumers.iter_mut().for_each(Spelled::read_spellings);
    for entry in &mut scenario.script {
        read_position(entry);
        read_command(&mut entry.command);
    }
}

fn read_cluster(scenario: &mut Scenario) {
    scenario.read_spellings();
    if let Brokers::List(brokers) = &mut scenario.cluster.brokers {
        brokers.iter_mut().for_each(Spelled::read_spellings);
    }
}

/// `only = ["after 3 entries"]` spells `after_entries = 3`.
fn read_position(entry: &mut Scripted) {
    let position = |text: &String| text.strip_prefix("after ")?.strip_suffix(" entries")?.parse::<u64>().ok();
    entry.after_entries = entry.only.iter().find_map(position).or(entry.after_entries);
    entry.only.retain(|text| position(text).is_none());
}

/// Converts every spelling in a command. An empty workload spells `resume_workload`.
pub fn read_command(command: &mut Command) {
    match command {
        Command::Producer(spec) => spec.read_spellings(),
        Command::Consumer(spec) => spec.read_spellings(),
        Command::SetWorkload { producer, workload: Some(workload) } if *workload == Workload::default() => {
            *command = Command::ResumeWorkload { producer: std::mem::take(producer) };
        }
        Command::AlterConfigs { topic: None, broker: None, set, delete } if set.len() == 1 && delete.is_empty() => {
            if let Some(producer) = set.remove(DROP_RESPONSE) {
                *command = Command::DropResponse { producer };
            }
        }
        _ => {}
    }
}

/// Rejects the spelling of `drop_response` that [`read_command`] has left in the configs that a command sets.
pub fn check_alter_configs(set: &Configs) -> Result<(), InputError> {
    if !set.contains_key(DROP_RESPONSE) {
        return Ok(());
    }
    let text = format!("{DROP_RESPONSE} must be set in a separate command, without a topic or a broker.");
    Err(InputError::new("command.config", text).at("set").hint("Use the command drop_response."))
}

/// The reverse of [`read_scenario`]. Checksums in stored links and recordings cover this form.
pub fn spelled_scenario(mut scenario: Scenario) -> Scenario {
    scenario.write_spellings();
    if let Brokers::List(brokers) = &mut scenario.cluster.brokers {
        brokers.iter_mut().for_each(Spelled::write_spellings);
    }
    scenario.producers.iter_mut().for_each(Spelled::write_spellings);
    scenario.consumers.iter_mut().for_each(Spelled::write_spellings);
    for entry in &mut scenario.script {
        entry.only.extend(entry.after_entries.take().map(|count| format!("after {count} entries")));
        entry.command = spelled_command(&entry.command);
    }
    scenario
}

/// The reverse of [`read_command`].
pub fn spelled_command(command: &Command) -> Command {
    match command.clone() {
        Command::Producer(mut spec) => {
            spec.write_spellings();
            Command::Producer(spec)
        }
        Command::Consumer(mut spec) => {
            spec.write_spellings();
            Command::Consumer(spec)
        }
        Command::ResumeWorkload { producer } => Command::SetWorkload { producer, workload: Some(Workload::default()) },
        Command::DropResponse { producer } => {
            let set = Configs::from([(DROP_RESPONSE.to_owned(), producer)]);
            Command::AlterConfigs { topic: None, broker: None, set, delete: Vec::new() }
        }
        other => other,
    }
}

/// Implements serde's traits for a type with `#[serde(remote = "Self")]`, which derives plain functions in their place.
/// Those functions do not convert, so call the traits.
macro_rules! read_on_deserialize {
    ($type:ty, $read:expr) => {
        impl Serialize for $type {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                <$type>::serialize(self, serializer)
            }
        }

        impl<'de> Deserialize<'de> for $type {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                let mut value = <$type>::deserialize(deserializer)?;
                $read(&mut value);
                Ok(value)
            }
        }
    };
}

read_on_deserialize!(Scenario, read_cluster);
read_on_deserialize!(Scripted, read_position);
read_on_deserialize!(Command, read_command);
read_on_deserialize!(ProducerSpec, Spelled::read_spellings);
read_on_deserialize!(ConsumerSpec, Spelled::read_spellings);
