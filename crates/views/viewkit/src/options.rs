//! Display options for views. Option values from controls and files are parsed here, never in a view.
//!
//! The headline is the sentence above a picture. A layer is an optional part of a picture. A card is the box that
//! represents a client, or a box that lists an item's actions. A pipeline is a consume-transform-produce application.

use analysis::CostMetric;
use engine::Time;

/// The option names that [`picture::ViewChange::Show`] accepts.
pub const DETAILS: &str = "details";
pub const HEADLINE: &str = "headline";
pub const EXPLANATION: &str = "explanation";
pub const SHOWN_RUN: &str = "shown-run";

/// The display options chosen by the user, a lesson step or a figure.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Options {
    /// Draws every layer.
    pub shows_details: bool,
    /// The rebalance metric to show in the headline.
    pub headline: Option<CostMetric>,
    /// Whether `headline` is only a figure's default, which gives way to a run that is stuck.
    pub is_headline_implied: bool,
    /// What leads for as long as it holds: an explanation by its id or the id of its kind.
    pub explanation: Option<String>,
    /// Whether the headline has its "Why?" button. Only a picture on screen has a panel to open.
    pub offers_why: bool,
    /// The index of the simulation run to draw if the compared runs do not fit side by side.
    pub shown_run: usize,
    /// The actions that have a button, or `None` for all actions. Each entry is an action's id, such as `add-group`, or
    /// the start of a button's original label.
    pub buttons: Option<Vec<String>>,
    /// The records to follow, such as `key:K`. They stay highlighted when the user selects something else.
    pub follow: Option<String>,
    /// Overrides the rates in the throttle control, in MB/s. An empty list hides the control.
    pub throttles: Option<Vec<u64>>,
    /// The time from which requests are shown. Earlier requests are left out.
    pub from: Time,
    /// Whether the picture is static. A static picture needs no clock and no space for moving partitions.
    pub is_still: bool,
    /// Whether the reader can switch to another run, so that the picture needs room for the marks of a comparison.
    pub has_switches: bool,
    /// Whether one of those switches, or another side of `vs`, may send keys to other partitions.
    pub switches_keys: bool,
    /// Draws the view even below [`crate::SIZE_MIN`], where it may not be legible. The caller must check the picture.
    pub tries_low_height: bool,
    /// Whether the author has replaced or hidden the headline.
    pub hides_outcome: bool,
    /// Whether a figure's reader has switched to this run, so that its headline stays below the author's heading.
    pub follows_switch: bool,
    /// The key that an open question is about. The run does not send it before the answer.
    pub asked_key: Option<String>,
    /// Shows the line under the headline even in a short picture, because the body has enough space.
    pub keeps_detail: bool,
    /// Whether the picture is one of several runs that share a Details switch. Its header then adds the switch without
    /// a place, and [`crate::side_by_side`] puts it above all runs.
    pub shares_details: bool,
    /// Whether a view that draws one run at a time leaves out the later runs, unless they have titles.
    pub hides_later_runs: bool,
}

impl Options {
    /// Applies a [`picture::ViewChange::Show`]. `name` is always valid, because only the views' controls create these
    /// actions.
    pub fn show(&mut self, name: &str, value: &str) {
        match name {
            DETAILS => self.shows_details = value == "on",
            HEADLINE => self.headline = CostMetric::from_id(value),
            EXPLANATION => self.explanation = Some(value.to_owned()).filter(|id| !id.is_empty()),
            SHOWN_RUN => self.shown_run = value.parse().unwrap_or(0),
            _ => {}
        }
    }

    /// Sets the values that the user can choose for an action. Only the throttle action supports this.
    pub fn offer_values(&mut self, verb: &str, values: &[&str]) {
        if verb == moves::actions::Verb::Throttle.id() {
            self.throttles =
                Some(values.iter().filter_map(|value| value.parse().ok()).filter(|rate| *rate > 0).collect());
        }
    }
}
