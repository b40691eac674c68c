//! The run that a check looks at.
//!
//! Deliberately not here: running it; see `check/compute.rs`.

use engine::Duration;
use serde::Deserialize;

use crate::query::recording::Planned;
use crate::settings::Settings;

/// A run of an act.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RunSpec {
    /// The act's id.
    pub act: String,
    /// Laid over the settings of the act.
    #[serde(default)]
    pub settings: Settings,
    /// Commands on the way.
    #[serde(default)]
    pub commands: Vec<Planned>,
    /// How far to run.
    pub until: Duration,
}

impl RunSpec {
    /// Whether both are the same run, seen at any instant.
    pub(crate) fn is_same_run(&self, other: &RunSpec) -> bool {
        (&self.act, &self.settings, &self.commands) == (&other.act, &other.settings, &other.commands)
    }

    /// Whether this is the beginning of another run: the same up to here, and every command was given.
    pub(crate) fn is_begun(&self, other: &RunSpec) -> bool {
        let given = self.commands.iter().all(|planned| planned.at <= self.until);
        self.is_same_run(other) && self.until <= other.until && given
    }
}
