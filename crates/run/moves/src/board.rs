//! A board as a lesson file describes it. On a board, the learner does the work of an assignor or of the controller.

use engine::InputError;
use serde::Deserialize;

const ASSIGNORS: [&str; 6] = ["range", "roundrobin", "sticky", "cooperative-sticky", "uniform", "server-range"];
const COMPARED_MAX: usize = 3;
const SCORES_MAX: usize = 2;

/// Tiles for the learner to place, set up from the state of the run.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Board {
    /// What the learner decides.
    pub kind: BoardKind,
    /// The group, or for `replicas` the topic. The default is the first one.
    #[serde(default)]
    pub of: Option<String>,
    /// Where the tiles are at first.
    #[serde(default)]
    pub start: BoardStart,
    /// Up to three of `range`, `roundrobin`, `sticky`, `cooperative-sticky`, `uniform` and `server-range`. The default
    /// is the group's own assignor.
    #[serde(default)]
    pub compare: Vec<String>,
    /// Up to two scores to show.
    #[serde(default)]
    pub scores: Vec<Score>,
}

/// What the learner decides on a board.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum BoardKind {
    /// Which member gets each partition.
    Assign,
    /// Which partitions the members give up.
    Revoke,
    /// Which broker holds each replica.
    Replicas,
}

/// Where a board's tiles are at first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum BoardStart {
    /// With their last owners, or on their brokers.
    #[default]
    Current,
    /// In the tray.
    Empty,
}

/// A cost of a placement. Lower is better.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "snake_case")]
pub enum Score {
    /// The largest count minus the smallest. For `revoke`, once the free partitions are assigned as evenly as possible.
    Imbalance,
    /// Partitions that go from one member to another, or replicas that have to be copied.
    Moved,
    /// Partition numbers that have different owners in different topics.
    Separated,
    /// The busiest member's share of the records, in percent.
    HighestLoad,
    /// Partitions that are revoked.
    Stopped,
    /// Partitions that fall below `min.insync.replicas` if one rack fails.
    Fragile,
    /// The most partitions that one broker leads.
    Leaders,
}

impl Score {
    /// Its name in files and bindings.
    pub fn id(self) -> &'static str {
        match self {
            Score::Imbalance => "imbalance",
            Score::Moved => "moved",
            Score::Separated => "separated",
            Score::HighestLoad => "highest_load",
            Score::Stopped => "stopped",
            Score::Fragile => "fragile",
            Score::Leaders => "leaders",
        }
    }
}

impl BoardKind {
    /// The scores that it has. The first two are shown by default.
    pub fn scores(self) -> &'static [Score] {
        match self {
            BoardKind::Assign => &[Score::Imbalance, Score::Moved, Score::Separated, Score::HighestLoad],
            BoardKind::Revoke => &[Score::Stopped, Score::Imbalance],
            BoardKind::Replicas => &[Score::Fragile, Score::Moved, Score::Imbalance, Score::Leaders],
        }
    }
}

impl Board {
    pub fn shown_scores(&self) -> &[Score] {
        if self.scores.is_empty() { &self.kind.scores()[..SCORES_MAX] } else { &self.scores }
    }

    /// Checks the rules that need no run. `path` is the board's place in its file.
    pub fn validate(&self, path: &str) -> Result<(), InputError> {
        let invalid = |field: &str, message: &str, hint: &str| {
            Err(InputError::new("lesson.invalid", message).at(format!("{path}.{field}")).hint(hint))
        };
        if self.kind == BoardKind::Replicas && !self.compare.is_empty() {
            return invalid("compare", "Replicas are compared with Kafka's own placement.", "Remove this field.");
        }
        if self.kind == BoardKind::Revoke && self.start == BoardStart::Empty {
            return invalid("start", "An empty board has nothing to revoke.", "Remove this field.");
        }
        if let Some(name) = self.compare.iter().find(|name| !ASSIGNORS.contains(&name.as_str())) {
            let hint = format!("Use {}.", units::alternatives(ASSIGNORS));
            return invalid("compare", &format!("There is no assignor \"{name}\"."), &hint);
        }
        if let Some(score) = self.scores.iter().find(|score| !self.kind.scores().contains(score)) {
            let hint = format!("Use {}.", units::alternatives(self.kind.scores().iter().map(|score| score.id())));
            return invalid("scores", &format!("This kind of board has no score \"{}\".", score.id()), &hint);
        }
        let lists = [("compare", self.compare.len(), COMPARED_MAX), ("scores", self.scores.len(), SCORES_MAX)];
        match lists.into_iter().find(|(_, length, most)| length > most) {
            Some((field, _, most)) => invalid(field, &format!("This list has at most {most} entries."), "Shorten it."),
            None => Ok(()),
        }
    }
}
