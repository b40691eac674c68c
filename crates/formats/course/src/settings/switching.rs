//! Changes one setting as a user asks for it, so that the settings that conflict with it give way.

use engine::timeline::TimedCommand;
use engine::{InputError, Scenario};
use moves::variation;
use moves::variation::{Added, current};

use super::Settings;

const IDEMPOTENCE: &str = "producer.enable.idempotence";

/// The settings that may have to change together with this one.
fn dependents(name: &str) -> &'static [&'static str] {
    match name {
        "assignor" | "consumer.group.protocol" | "consumer.partition.assignment.strategy" => &["protocol"],
        "commit" => &["transactions"],
        "partitions" => &["replication_factor"],
        IDEMPOTENCE => &["producer.acks", "producer.retries"],
        _ if name.starts_with("producer.") => &[IDEMPOTENCE],
        _ => &[],
    }
}

impl Settings {
    /// These settings after a switch. They take precedence over `written`, and both apply to `scenario`.
    pub fn switched(
        &self,
        written: &Settings,
        scenario: &Scenario,
        name: &str,
        value: &str,
    ) -> Result<Settings, InputError> {
        let mut own = self.clone();
        own.set(name, value)?;
        // These two also go by the name of the first producer or topic, and that form takes precedence.
        match name {
            "client" => scenario.producers.iter().take(1).for_each(|first| drop(own.clients.remove(&first.name))),
            "partitions" => scenario
                .topics
                .iter()
                .take(1)
                .for_each(|first| drop(own.variations.remove(&format!("partitions.{}", first.name)))),
            _ => drop(name.strip_prefix("choice.").and_then(|choice| own.variations.remove(choice))),
        }
        let Some(value) = own.get(name).filter(|_| !dependents(name).is_empty()) else { return Ok(own) };
        let mut before = self.clone();
        if name == "producer.acks" && matches!(self.get(name).as_deref(), Some("0" | "1")) {
            // Idempotence had to be off, and may now return.
            before.set(IDEMPOTENCE, "")?;
            own.set(IDEMPOTENCE, "")?;
        }
        let wanted = variation::switch(&written.with(&before).apply(scenario)?, name, &value)?;
        let literal = written.with(&own).apply(scenario)?;
        for dependent in dependents(name) {
            if let Some(value) =
                current(&wanted, dependent).filter(|value| current(&literal, dependent).as_ref() != Some(value))
            {
                own.set(dependent, &value)?;
            }
        }
        Ok(own)
    }

    /// A scenario after a switch. Unlike [`Settings::apply`], this keeps what its choices exclude.
    pub fn switch_scenario(scenario: &Scenario, name: &str, value: &str) -> Result<Scenario, InputError> {
        let mut settings = Settings::default();
        settings.set(name, value)?;
        if let Some(value) = settings.get(name).filter(|_| variation::is_variation(name)) {
            settings.check_names(scenario)?;
            return variation::switch(scenario, name, &value);
        }
        settings.apply_to_chosen(settings.with_choices(scenario)?)
    }

    /// What a run adds to its scenario, as far as these settings and their comparison should reach it.
    pub fn added(&self, scenario: &Scenario, commands: &[TimedCommand]) -> Added {
        Added::for_setting(scenario, commands, self.compare.as_ref().map_or("", |side| &side.name))
    }

    /// The scenarios of the other sides: none, one or two.
    pub fn apply_compare(&self, scenario: &Scenario) -> Result<Vec<Scenario>, InputError> {
        let Some(side) = &self.compare else { return Ok(Vec::new()) };
        let other = |value: &String| self.switched(&Settings::default(), scenario, &side.name, value)?.apply(scenario);
        side.values.iter().map(other).collect()
    }
}
