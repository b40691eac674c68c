//! What the `group` and `timeline` views share: a group's members, who owned what and when, and the bars that show it.

mod activities;
mod axis;
mod backlog;
mod bars;
mod beats;
mod chart;
mod choice;
mod cost;
mod inflow;
mod ledger;
mod roster;
mod stalls;
pub mod switches;

use picture::{Area, Part, Picture, Swatch, Tone};

pub use activities::{Activity, Change, Kind, TOGETHER, activities, changes, keeps};
pub use axis::Axis;
pub use backlog::{Backlog, backlogs};
pub use bars::Bars;
pub use beats::{Pace, beats};
pub use choice::{Aspect, OFFSETS, group_of, group_switch, groups_reading, no_group};
pub use cost::{Cost, Measure};
pub use inflow::Inflow;
pub use ledger::{Ledger, Row, Span};
pub use roster::Roster;

/// The layer that extends the time axis over what is still to come.
pub const FUTURE: &str = "future";

/// Members that get a line of their own in the legend.
const LEGEND_MAX: usize = 5;

/// The red stripes that mean "no owner".
pub fn unowned(area: Area, radius: f32) -> [Part; 2] {
    let stripes = Part::hatch(area, radius, Tone::Panel);
    [Part::rect(area, radius).fill(Tone::Bad), stripes.opacity(0.45)]
}

/// Explains the colors of these members, and the red.
pub fn explain(picture: &mut Picture, roster: &Roster<'_>, members: &[usize]) {
    if members.len() <= LEGEND_MAX {
        members.iter().for_each(|&member| picture.explain(Swatch::Filled, roster.tone(member), roster.title(member)));
    }
    picture.explain(Swatch::Hatched, Tone::Bad, "No owner");
}
