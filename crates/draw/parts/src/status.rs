//! The one line that says how a client or a broker is doing.

use picture::{Icon, Tone};

/// A line of text that can be shortened.
#[derive(Clone, Debug, PartialEq)]
pub struct Status {
    /// The same status in several wordings, the longest first.
    pub wordings: Vec<String>,
    pub tone: Tone,
    /// Color is never the only cue for a problem.
    pub icon: Option<Icon>,
}

impl Status {
    pub fn new(wording: impl Into<String>, tone: Tone) -> Status {
        Status { wordings: vec![wording.into()], tone, icon: None }
    }

    /// Adds a shorter wording.
    #[must_use]
    pub fn or(mut self, wording: impl Into<String>) -> Status {
        self.wordings.push(wording.into());
        self
    }

    /// Whether it reports a wait or a harm.
    pub fn is_alarming(&self) -> bool {
        matches!(self.tone, Tone::Warn | Tone::Bad)
    }
}
