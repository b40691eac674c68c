//! What a reader is looking at.

use std::collections::BTreeMap;

use engine::Time;
use moves::board::Board;

/// The choices of an author or a user that decide what a name such as `lag` refers to, and what a headline is about.
///
/// It has nothing that depends on the room for a picture, so neither values nor headlines do.
#[derive(Clone, Copy, Debug, Default)]
pub struct Viewpoint<'a> {
    /// The name of a topic, partition, group or producer. A name that means nothing to a calculation is ignored.
    pub focus: Option<&'a str>,
    /// The id of the selected item, such as `key:alice`.
    pub selection: Option<&'a str>,
    /// The records that stay followed when something else is selected.
    pub follow: Option<&'a str>,
    /// Display labels, by the name of a client or broker.
    pub labels: Option<&'a BTreeMap<String, String>>,
    /// What the author calls the compared runs.
    pub titles: &'a [String],
    /// The layers that the author has named. `None` stands for the view's full form.
    pub layers: Option<&'a [String]>,
    /// Whether the Details switch is on.
    pub shows_details: bool,
    /// The explanation that leads for as long as it holds, by its id or the id of its kind.
    pub lead: Option<&'a str>,
    /// The cost of rebalancing that the headline is to state.
    pub cost_metric: Option<CostMetric>,
    /// Whether `cost_metric` is only a figure's default, which gives way to a run that is stuck.
    pub is_cost_implied: bool,
    /// Where the time bar starts. Costs and counts of events begin here.
    pub since: Time,
    /// Whether a question is open, so that nothing may say what happens next.
    pub hides_future: bool,
    /// Whether the user can give commands, which the line below the headline then confirms.
    pub takes_commands: bool,
    /// Whether the run has no fixed end, because the user writes it while it plays.
    pub is_open_ended: bool,
    /// Whether the topics and clients that commands have added count as declared.
    pub declares_added: bool,
    /// The open board, with each tile that the learner has moved and the id of its bin.
    pub board: Option<(&'a Board, &'a [(String, String)])>,
}

impl<'a> Viewpoint<'a> {
    /// What to call a client.
    pub fn label<'b>(&self, name: &'b str) -> &'b str
    where
        'a: 'b,
    {
        self.labels.and_then(|labels| labels.get(name)).map_or(name, String::as_str)
    }

    /// Whether a layer is drawn.
    pub fn shows(&self, layer: &str) -> bool {
        self.shows_details || self.layers.is_none() || self.names_layer(layer)
    }

    /// Whether the author asked for a layer by name.
    pub fn names_layer(&self, layer: &str) -> bool {
        self.layers.unwrap_or_default().iter().any(|name| name == layer)
    }
}

/// A metric for the cost of rebalancing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CostMetric {
    Stopped,
    Moved,
    Unread,
}

impl CostMetric {
    pub fn from_id(id: &str) -> Option<CostMetric> {
        match id {
            "stopped" => Some(CostMetric::Stopped),
            "moved" => Some(CostMetric::Moved),
            "unread" => Some(CostMetric::Unread),
            _ => None,
        }
    }
}
