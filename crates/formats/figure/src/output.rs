//! What a figure compiles to.

use std::collections::BTreeMap;
use std::rc::Rc;

use analysis::{CostMetric, Viewpoint};
use course::Diagnostic;
use engine::{Duration, Scenario, Time};
use picture::Direction;

use crate::chart::Chart;
use crate::syntax::Value;

/// One side of a `vs`, or the only run.
#[derive(Clone, Debug, PartialEq)]
pub struct CompiledSide {
    /// Empty without a `vs`.
    pub title: String,
    pub scenario: Scenario,
}

/// A figure with a value for each of its switches.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Compiled {
    /// One to three.
    pub runs: Vec<CompiledSide>,
    /// The first run of the choice before this one. Only [`crate::Figure::check`] sets it.
    pub previous_choice: Option<Scenario>,
    /// Where playing starts.
    pub from: Duration,
    /// Where the figure opens, and where `expect` is checked.
    pub at: Duration,
    /// Where playing ends. It is `at`, unless the author has set that.
    pub until: Duration,
    /// Whether anything happens, so that a time bar is needed.
    pub has_actions: bool,
    /// Whether timed lines create its topics and clients, which views then treat as declared.
    pub is_hand_built: bool,
    /// When the last action of the text begins and ends in the first run, in microseconds.
    pub last_action: std::ops::Range<u64>,
    pub look: Look,
    /// Set by [`Compiled::plot`].
    pub chart: Option<Rc<Chart>>,
    /// The look of the figure's first view. Values are about this one, because a direction changes only the picture.
    pub(crate) undirected: Look,
    /// Display names of clients.
    pub labels: BTreeMap<String, String>,
    /// The names of their icons.
    pub icons: BTreeMap<String, String>,
    /// Those of the text, and those that running it has revealed.
    pub warnings: Vec<Diagnostic>,
}

/// How a figure, or one section of it, is drawn.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Look {
    /// The id of the view.
    pub view: &'static str,
    /// The layers to draw; `None` for all.
    pub layers: Option<Vec<String>>,
    pub focus: Option<String>,
    /// The selected item, such as `offset:52000`.
    pub select: Option<String>,
    /// `stopped`, `moved` or `unread`.
    pub headline: Option<String>,
    /// Whether `headline` follows from what the figure compares, because its author has not chosen one.
    pub is_headline_implied: bool,
    /// The kind of explanation that the headline gives whenever it is true.
    pub lead: Option<String>,
    /// Named as in a widget's `panels`.
    pub panels: Vec<String>,
    pub direction: Direction,
    /// The names of the values that its chart plots.
    pub(crate) charted: Option<Value>,
}

impl Compiled {
    /// What the figure's values are about.
    pub(crate) fn viewpoint(&self) -> Viewpoint<'_> {
        let look = &self.undirected;
        Viewpoint {
            focus: look.focus.as_deref(),
            selection: look.select.as_deref(),
            labels: Some(&self.labels),
            layers: look.layers.as_deref(),
            shows_details: look.layers.is_none(),
            lead: look.lead.as_deref(),
            cost_metric: look.headline.as_deref().and_then(CostMetric::from_id),
            is_cost_implied: look.is_headline_implied,
            since: Time::ZERO + self.from,
            declares_added: self.is_hand_built,
            ..Viewpoint::default()
        }
    }
}
