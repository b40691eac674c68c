//! The synchronization barrier of a classic group: no partition passes it until every member has rejoined.

use engine::group::{GroupState, GroupType};
use messages::{tr, trn};
use picture::{Area, Dash, Icon, Item, Part, Picture, Tone};
use viewkit::Font;
use viewkit::labels::Space;

use super::STATES;
use super::layout::Layout;
use super::model::Model;

/// Its label keeps clear of the countdowns in `taken`.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, taken: &[Area]) {
    if model.protocol() != GroupType::Classic || !(model.shows(STATES) || model.is_at_barrier()) {
        return;
    }

    // The barrier is vertical in the narrow layout, and horizontal otherwise.
    let strip = layout.barrier;
    let is_closed = model.is_at_barrier();
    let ends = if layout.is_narrow {
        [strip.at(0.5, 0.0), strip.at(0.5, 1.0)]
    } else {
        [strip.at(0.0, 0.5).offset(2.0, 0.0), strip.at(1.0, 0.5).offset(-2.0, 0.0)]
    };
    let item = Item::new("barrier").named("barrier", Tone::Dim).inside("coordinator");

    // An open barrier is only a dotted line.
    if !is_closed {
        let line = Part::line(ends, Tone::Wire, 1.5).dash(Dash::Dotted);
        return picture.add(item.with(line).label(tr!("The barrier is open")).cause());
    }

    // A closed barrier says what it is waiting for.
    let awaited = model.awaited();
    let count = model.group.map_or(0, |group| group.members.len());
    let wordings = match model.state() {
        GroupState::CompletingRebalance => {
            [tr!("Barrier: waiting for the new assignment"), tr!("Barrier: assigning")].map(str::to_owned)
        }
        _ if awaited.is_empty() => {
            [tr!("Barrier: waiting for more members"), tr!("Barrier: waiting")].map(str::to_owned)
        }
        _ => [
            trn!(
                count = awaited.len(),
                "Barrier: waiting for {consumers} to rejoin",
                "Barrier: waiting for {consumers} to rejoin",
                consumers = model.roster.list(&awaited)
            ),
            trn!(
                joined = count.saturating_sub(awaited.len()),
                "Barrier: {joined} of {members} joined",
                "Barrier: {joined} of {members} joined",
                members = count
            ),
        ],
    };
    let item = item.with(Part::line(ends, Tone::Dim, 4.0)).label(&wordings[0]);

    // The narrow layout has room for only one word.
    if layout.is_narrow {
        let word = Font::SMALL_BOLD.text(layout.transit.at(0.5, 1.0).offset(0.0, -8.0), tr!("Barrier"));
        return picture.add(item.with(word.middle().dim().fit(layout.transit.width)));
    }

    // Put the longest wording that fits on a plate, at the right end of the line or to the left of a countdown.
    let wordings = [wordings[0].as_str(), &wordings[1], tr!("Barrier")];
    let plates = wordings.iter().flat_map(|wording| {
        let width = Font::SMALL_BOLD.width(wording) + 30.0;
        let ends = [strip.right()].into_iter().chain(taken.iter().map(|area| area.x - 14.0));
        ends.map(move |end| Area::new(end - width, strip.center().y - 10.5, width, 21.0))
    });
    let mut space = Space::new(strip).avoiding(taken.iter().copied()).with_gap(8.0);
    let Some(plate) = space.place(plates) else { return picture.add(item) };
    let words = Font::SMALL_BOLD.left(plate.split_left(27.0, 0.0).1, &wordings).tone(Tone::Panel);
    let lock = Part::icon(Icon::Lock, plate.at(0.0, 0.5).offset(15.0, -0.5), 14.0, Tone::Panel);
    picture.add(item.with(Part::rect(plate, 10.5).fill(Tone::Dim)).with(lock).with(words));
}
