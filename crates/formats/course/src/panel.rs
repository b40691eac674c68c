//! The panel names of lesson files and of the widget's `panels` attribute. Some of them stand for a view.

use serde::{Deserialize, Serialize};

/// A panel that a step can open. Some names select a view instead.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Panel {
    /// The hash calculation, step by step.
    HashSteps,
    /// Stands for the `keys` view.
    Compare,
    /// How each client library handles the sign of the hash.
    SignRules,
    /// One key in different encodings.
    KeyBytes,
    /// A wheel that shows which hashes move when the partition count changes.
    ResidueWheel,
    /// Stands for the `producer` view.
    ByteMeter,
    /// The terminal.
    Terminal,
    /// Stands for the `topic` view.
    Readers,
    /// Stands for the `topic` view.
    Window,
    /// Stands for the `storage` view.
    Shelf,
    /// Stands for the `sizing` view.
    Sizing,
    /// Stands for the `transaction` view.
    TransactionBoard,
    /// Stands for the `sequence` view, not the `timeline` view.
    Timeline,
    /// Stands for the `buffer` view.
    Buffer,
    /// Stands for the `transaction` view.
    Shards,
    /// Records sent, acknowledged and failed, and the offsets taken by records and by markers.
    Counter,
    /// Stands for the `group` view.
    Groups,
    /// Stands for the `group` view.
    CoordinatorHash,
    /// Compares two versions of an assignor on one topic.
    AssignorBench,
}

impl Panel {
    /// In the order in which a widget shows them.
    pub const ALL: [Panel; 19] = [
        Panel::HashSteps,
        Panel::Compare,
        Panel::SignRules,
        Panel::KeyBytes,
        Panel::ResidueWheel,
        Panel::ByteMeter,
        Panel::Terminal,
        Panel::Readers,
        Panel::Window,
        Panel::Shelf,
        Panel::Sizing,
        Panel::TransactionBoard,
        Panel::Timeline,
        Panel::Buffer,
        Panel::Shards,
        Panel::Counter,
        Panel::Groups,
        Panel::CoordinatorHash,
        Panel::AssignorBench,
    ];

    /// Its name in files and attributes.
    pub fn name(self) -> &'static str {
        match self {
            Panel::HashSteps => "hash-steps",
            Panel::Compare => "compare",
            Panel::SignRules => "sign-rules",
            Panel::KeyBytes => "key-bytes",
            Panel::ResidueWheel => "residue-wheel",
            Panel::ByteMeter => "byte-meter",
            Panel::Terminal => "terminal",
            Panel::Readers => "readers",
            Panel::Window => "window",
            Panel::Shelf => "shelf",
            Panel::Sizing => "sizing",
            Panel::TransactionBoard => "transaction-board",
            Panel::Timeline => "timeline",
            Panel::Buffer => "buffer",
            Panel::Shards => "shards",
            Panel::Counter => "counter",
            Panel::Groups => "groups",
            Panel::CoordinatorHash => "coordinator-hash",
            Panel::AssignorBench => "assignor-bench",
        }
    }

    /// The id of the view that is shown for this name; `None` if it is a panel of its own.
    pub fn view(self) -> Option<&'static str> {
        match self {
            Panel::Compare => Some("keys"),
            Panel::ByteMeter => Some("producer"),
            Panel::Readers | Panel::Window => Some("topic"),
            Panel::Shelf => Some("storage"),
            Panel::Sizing => Some("sizing"),
            Panel::TransactionBoard | Panel::Shards => Some("transaction"),
            Panel::Timeline => Some("sequence"),
            Panel::Buffer => Some("buffer"),
            Panel::Groups | Panel::CoordinatorHash => Some("group"),
            _ => None,
        }
    }

    /// The focus that its view needs to show the same thing.
    pub fn focus(self) -> Option<&'static str> {
        (self == Panel::CoordinatorHash).then_some("coordinator:")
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
