//! Code shared by the `group` and `timeline` views: the colors of members, and the bars of ownership.

mod axis;
mod bars;
mod beats;
mod chart;
mod choice;
mod inflow;
pub mod others;
pub mod pins;
mod roster;
pub mod switches;
pub mod topics;

pub use analysis::groups::pauses::{self, Cause, Pause};
pub use analysis::groups::{
    Activity, Aspect, Backlog, Change, Cost, Kind, LATEST_CHANGE, Ledger, Measure, Row, Span, TOGETHER, TWO_CHANGES,
    activities, broker_stop, changes, groups_reading, keeps, process_change,
};
use engine::Time;
use messages::tr;
use picture::Dash;
use picture::{Area, Part, Picture, Shade, Swatch, Tone};
use viewkit::Subject;

pub use axis::Axis;
pub use bars::Bars;
pub use beats::{Pace, beats};
pub use choice::{OFFSETS, aspect, group_of, group_offer, group_switch, groups_in, no_group, show};
pub use inflow::Inflow;
pub use roster::Roster;

/// The name of the optional layer that extends the time axis beyond the current time.
pub const FUTURE: &str = "future";
/// The id of the legend that a picture draws for its own stripes.
pub const LEGEND: &str = "legend";

/// The maximum number of members listed in the legend.
const LEGEND_MAX: usize = 5;
/// The least width of a dashed outline.
const DASHED_FROM: f32 = 12.0;

/// Draws time without an owner. It is dashed like an unowned tag, or a solid tick if it is too small for that.
pub fn unowned(area: Area, radius: f32) -> [Part; 2] {
    let is_tick = area.width < DASHED_FROM || area.height < DASHED_FROM / 2.0;
    let edge = Part::rect(area.inset(0.75, 0.75), radius.max(3.0)).stroke(Tone::Accent, 1.5).dash(Dash::Dashed);
    let body = Part::rect(area, radius).fill(if is_tick { Tone::Accent } else { Tone::Panel });
    [body, edge.opacity(if is_tick { 0.0 } else { 1.0 })]
}

/// Draws stripes in a member's color. The stripes mean that the member owns the partition but is not reading it.
pub fn reserved(area: Area, radius: f32, tone: Tone) -> [Part; 2] {
    [Part::rect(area, radius).fill(tone.shade(Shade::Wash)), Part::hatch(area, radius, tone.shade(Shade::Vivid))]
}

/// The color of a pause.
pub fn pause_tone(cause: Cause, roster: &Roster<'_>) -> Tone {
    let unheld = if cause.precedes_reading() || cause == Cause::Loading { Tone::Dim } else { Tone::Accent };
    cause.holder().map_or(unheld, |member| roster.tone(member))
}

/// Draws a pause. Each cause has its own stripe pattern.
pub fn stripes(cause: Cause, roster: &Roster<'_>, area: Area) -> [Part; 2] {
    match (cause, reserved(area, 0.0, pause_tone(cause, roster))) {
        (Cause::NoOwner, _) => unowned(area, 0.0),
        (Cause::Unassigned | Cause::LeftOut, [fill, stripes]) => [fill, stripes.opacity(0.25)],
        (_, parts) => parts,
    }
}

/// The metric of the totals. An incident is about records that are not read, so it counts stalls too.
pub fn measure(subject: &Subject) -> Measure {
    match Measure::of(&subject.viewpoint()) {
        Measure::Unowned if subject.symptom.is_some() => Measure::Unread,
        measure => measure,
    }
}

/// Adds legend entries for the members' colors, the stripes and any topic abbreviations.
pub fn explain(picture: &mut Picture, roster: &Roster<'_>, members: &[usize], ledgers: &[&Ledger], until: Time) {
    if members.len() <= LEGEND_MAX {
        members.iter().for_each(|&member| picture.explain(Swatch::Filled, roster.tone(member), roster.title(member)));
    }
    if picture.item(LEGEND).is_none() {
        explain_stripes(picture, roster, ledgers, until);
    }
    let names = ledgers.first().map(|ledger| ledger.topic_names()).unwrap_or_default();
    let keyed = topics::keyed(&names, picture);
    if keyed != names {
        picture.explain(Swatch::Outline, Tone::Dim, topics::list(&keyed));
    }
}

/// Adds legend entries for the pauses. The page has one swatch for time without an owner and for loading.
fn explain_stripes(picture: &mut Picture, roster: &Roster<'_>, ledgers: &[&Ledger], until: Time) {
    let rows = || ledgers.iter().flat_map(|ledger| &ledger.rows);
    let mut startups = rows().flat_map(|row| &row.startups);
    let has_loaded = startups.any(|span| span.owner.is_some() && span.from < span.to.min(until));
    let meaning = if has_loaded { tr!("No owner, or still loading") } else { tr!("No owner") };
    picture.explain(Swatch::Outline, Tone::Accent, meaning);

    let reservations = rows().flat_map(|row| &row.reserved);
    if let Some(keeper) = reservations.filter(|span| span.from <= until).find_map(|span| span.owner) {
        picture.explain(Swatch::Hatched, roster.tone(keeper), tr!("Reserved, not read"));
    }
}
