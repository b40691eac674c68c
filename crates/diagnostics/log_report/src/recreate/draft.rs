//! A builder for the figure text of a recreated incident. It also collects the assumptions that were made.
//! Figure text is the small language in which an author describes a simulation and its picture.

use std::ops::RangeInclusive;

use client_logs::incident::{Incident, Library};
pub use config_keys::names::POLL_INTERVAL;

use super::names::Names;

/// A simulation of an incident.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recreation {
    /// Figure text with one switch (an option with two values). The first value reproduces the incident, and the second
    /// value applies the fix.
    pub text: String,
    /// A description of the fix.
    pub fix: &'static str,
    /// One sentence for each detail that does not come from the logs.
    pub assumptions: Vec<String>,
}

pub struct Draft<'a> {
    pub incident: &'a Incident,
    pub names: Names,
    pub lines: Vec<String>,
    assumptions: Vec<String>,
}

impl<'a> Draft<'a> {
    pub fn new(incident: &'a Incident) -> Draft<'a> {
        Draft { incident, names: Names::default(), lines: Vec::new(), assumptions: Vec::new() }
    }

    pub fn assume(&mut self, sentence: impl Into<String>) {
        self.assumptions.push(sentence.into());
    }

    /// Returns a config's logged value. Only numbers are accepted, so that no other log text reaches the figure.
    pub fn logged(&self, name: &str) -> Option<i64> {
        if let Some(config) = self.incident.configs.iter().find(|config| config.name == name) {
            return config.value.parse().ok();
        }
        // librdkafka does not log its configs, but it logs the poll interval when a poll is late.
        let timeline = self.incident.timeline.as_ref().filter(|_| name == POLL_INTERVAL)?;
        timeline.late_polls.iter().find_map(|poll| Some(poll.expired_ms - poll.polled_ms?))
    }

    /// Returns a config's logged value, or `usual` if it was not logged. The result is clamped to `range`.
    pub fn config(&mut self, name: &str, usual: i64, range: RangeInclusive<i64>) -> i64 {
        let logged = self.logged(name);
        let value = logged.unwrap_or(usual).clamp(*range.start(), *range.end());
        match logged {
            None => self.assume(format!("{name} is {value}. The logs do not show the real value.")),
            Some(own) if own != value => self.assume(format!(
                "{name} is {value} instead of {own}, because the logged value is outside the simulated range."
            )),
            Some(_) => {}
        }
        value
    }

    pub fn library(&mut self) -> &'static str {
        if self.incident.library.is_none() {
            self.assume("The clients use the Java library.");
        }
        if self.incident.library == Some(Library::Librdkafka) { "librdkafka" } else { "java" }
    }

    /// Returns the index of the member that the headline is about.
    pub fn culprit(&self) -> Option<usize> {
        self.incident.events.get(self.incident.main_event)?.member_index
    }

    pub fn act(&mut self, time_ms: i64, action: &str) {
        self.lines.push(format!("{time_ms}ms {action}"));
    }

    /// Builds the recreation. `head` contains the figure's first line and its declarations.
    pub fn finish(mut self, head: &[String], fix: &'static str) -> Recreation {
        if !self.names.changed.is_empty() {
            self.assume(format!(
                "Some names were changed to make them valid in the simulation: {}.",
                units::list_at_most(&self.names.changed, 5)
            ));
        }
        self.assume("Brokers and clients use the simulator's versions. All other configs have their default values.");
        self.lines.push("caption A simulation of the incident, not a recording.\n".to_owned());
        Recreation { text: [head, &self.lines].concat().join("\n"), fix, assumptions: self.assumptions }
    }
}
