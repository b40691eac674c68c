//! The synchronization barrier of a classic group: no partition is assigned until every member has rejoined.

use engine::group::{GroupState, GroupType};
use messages::{tr, trn};
use parts::Status;
use parts::client::{self, State};
use picture::{Dash, Item, Part, Picture, Tone, point};
use viewkit::explain::Kind;

use super::model::Model;
use super::seats::Seats;
use super::{HEARTBEATS, STATES};

/// The room in a group's frame for the line, and for the members that wait at it.
const WIDTH: f32 = 36.0;
const RADIUS: f32 = 10.0;

fn is_asked_for(model: &Model<'_>) -> bool {
    model.shows(STATES) || model.input.subject.named.iter().any(|name| name == "barrier")
}

/// The barrier is a state of the protocol, which the plain form shows only if the group is stuck at it.
fn is_included(model: &Model<'_>) -> bool {
    let is_stuck = model.shown_problem().is_some_and(|problem| problem.kind == Kind::RebalanceStuck);
    is_asked_for(model) || model.shows(HEARTBEATS) || is_stuck
}

/// The width that the barrier needs at any time.
pub fn width(model: &Model<'_>) -> f32 {
    let subject = model.input.subject;
    let may_close = subject.may_adjust("commands") || model.later_changes().next().is_some();
    let is_seen = is_asked_for(model) || note(model).is_some() || (may_close && !subject.options.is_still);
    if model.protocol() == GroupType::Classic && is_seen { WIDTH } else { 0.0 }
}

/// What a closed barrier waits for.
pub fn note(model: &Model<'_>) -> Option<Status> {
    let members = model.group.filter(|_| model.is_at_barrier() && is_included(model))?.members.len();
    let awaited = model.awaited();
    let joined = members.saturating_sub(awaited.len());
    let [long, short] = match model.state() {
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
            trn!(joined, "Barrier: {joined} of {members} joined", "Barrier: {joined} of {members} joined"),
        ],
    };
    Some(Status::new(long, Tone::Accent).or(short).or(tr!("Barrier")))
}

/// Draws the line at the right end of the group's frame. Each member that has rejoined sends its face there, and each
/// other one has an empty place.
pub fn draw(picture: &mut Picture, model: &Model<'_>) {
    let note = note(model);
    let seats =
        Seats::of(picture, model, WIDTH).filter(|_| width(model) > 0.0 && (note.is_some() || is_asked_for(model)));
    let Some(seats) = seats else { return };
    let item = Item::new(format!("barrier:{}", model.roster.group)).named("barrier", Tone::Ink);
    let item = item.label(note.as_ref().map_or(tr!("The barrier is open"), |note| &note.wordings[0]));

    // Members that stand side by side leave no room for the line, so the note in the frame's title stands for it.
    if !seats.is_column {
        return picture.add(item.with(Part::rect(seats.frame, 12.0)));
    }
    let x = seats.frame.right() - 12.0;
    let ends = [point(x, seats.frame.y + 34.0), point(x, seats.bottom())];
    if note.is_none() {
        return picture.add(item.with(Part::line(ends, Tone::Wire, 2.0).dash(Dash::Dotted)).cause());
    }
    picture.add(item.with(Part::line(ends, Tone::Ink, 4.0)));

    let awaited = model.awaited();
    for (member, avatar) in seats.members.iter().filter(|(member, _)| member.record.or(member.old_record).is_some()) {
        let at = point(x - RADIUS - 5.0, avatar.center().y);
        let name = model.roster.names[member.place];
        let face = parts::Face { letters: model.roster.initial(member.place), icon: None };
        picture.add(if awaited.contains(&member.place) {
            Item::new(format!("awaited:{name}")).with_all(client::avatar(&face, at, RADIUS, State::Absent, None))
        } else {
            let joined =
                Item::new(format!("joined:{name}")).with_all(client::avatar(&face, at, RADIUS, State::Running, None));
            joined.enters_from(avatar.center()).floating()
        });
    }
}
