//! The panel names of lesson files and of the widget's `panels` attribute.

use serde::{Deserialize, Serialize};

/// A panel that a step can open.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Panel {
    /// The hash calculation, step by step.
    HashSteps,
    /// How each client library handles the sign of the hash.
    SignRules,
    /// One key in different encodings.
    KeyBytes,
    /// A wheel that shows which hashes move when the partition count changes.
    ResidueWheel,
    /// The terminal.
    Terminal,
    /// Records sent, acknowledged and failed, and the offsets taken by records and by markers.
    Counter,
    /// Compares two versions of an assignor on one topic.
    AssignorBench,
}

impl Panel {
    /// In the order in which a widget shows them.
    pub const ALL: [Panel; 7] = [
        Panel::HashSteps,
        Panel::SignRules,
        Panel::KeyBytes,
        Panel::ResidueWheel,
        Panel::Terminal,
        Panel::Counter,
        Panel::AssignorBench,
    ];

    /// Its name in files and attributes.
    pub fn name(self) -> &'static str {
        match self {
            Panel::HashSteps => "hash-steps",
            Panel::SignRules => "sign-rules",
            Panel::KeyBytes => "key-bytes",
            Panel::ResidueWheel => "residue-wheel",
            Panel::Terminal => "terminal",
            Panel::Counter => "counter",
            Panel::AssignorBench => "assignor-bench",
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_those_of_the_files() {
        for panel in Panel::ALL {
            assert_eq!(serde_json::to_value(panel).unwrap(), panel.name());
        }
    }
}
