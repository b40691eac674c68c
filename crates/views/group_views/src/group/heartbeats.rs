//! A wire from each member to the coordinator, and the heartbeats on it.
//!
//! A real heartbeat takes milliseconds. To be seen, a heart sets out early and arrives when the heartbeat is due.

use analysis::groups::Member;
use parts::wire::{self, Look};
use picture::{Area, Icon, Item, Part, Picture, Point, Tone, along, point};

use super::HEARTBEATS;
use super::model::Model;
use super::seats::Seats;

/// Microseconds that a heart is on its way.
const FLIGHT: f32 = 2_000_000.0;
const RADIUS: f32 = 9.0;
/// A heart on an avatar keeps this far from its middle in each direction, to leave its letters free.
const CORNER_MIN: f32 = 12.0;
/// The width on the right of the group in which the wires run.
const RAIL: f32 = 44.0;

pub fn rail_width(model: &Model<'_>) -> f32 {
    if model.shows(HEARTBEATS) && !model.input.size.is_narrow() { RAIL } else { 0.0 }
}

/// Without room for wires, a member that sends heartbeats has a heart on its avatar.
pub fn draw(picture: &mut Picture, model: &Model<'_>, has_coordinator: bool) {
    let Some(seats) = Seats::of(picture, model, 0.0).filter(|_| model.shows(HEARTBEATS)) else { return };
    let hub = picture.item("coordinator").and_then(Item::body);
    let hub = hub.filter(|_| has_coordinator && seats.is_column && rail_width(model) > 0.0);
    let mut hearts = Vec::new();
    for (member, avatar) in seats.members.iter().filter(|(member, _)| member.record.or(member.old_record).is_some()) {
        let Some(hub) = hub else {
            let reach = (avatar.width / 2.0).max(CORNER_MIN);
            let corner = avatar.center().offset(reach, reach);
            hearts.extend(due(model, member).map(|_| heart(model, member, "", corner, RADIUS - 3.0)));
            continue;
        };
        let route = route(seats.frame, *avatar, hub);
        hearts.extend(traveling(model, member, &route));
        let look = if due(model, member).is_some() { Look::Resting } else { Look::Unused };
        let wire = Item::new(format!("pulse:{}", model.roster.names[member.place]));
        picture.add(wire.with(wire::part(route, look, true)).named(HEARTBEATS, Tone::Ink));
    }

    // The hearts come last, so that no wire covers them.
    hearts.into_iter().for_each(|heart| picture.add(heart));
    viewkit::logs::keep_name(picture, HEARTBEATS, seats.frame, Tone::Ink);
}

fn route(frame: Area, avatar: Area, hub: Area) -> Vec<Point> {
    let start = point(frame.right(), avatar.center().y);
    let x = frame.right() + RAIL - RADIUS - 3.0;
    vec![start, point(x, start.y), point(x, hub.bottom() + 2.0)]
}

/// When a member sends its next heartbeat, if it sends any.
fn due(model: &Model<'_>, member: &Member<'_>) -> Option<engine::Time> {
    let has_coordinator = model.group?.coordinator.is_some();
    member.client.heartbeat_due.filter(|_| member.client.is_running() && has_coordinator)
}

fn heart(model: &Model<'_>, member: &Member<'_>, suffix: &str, at: Point, radius: f32) -> Item {
    let name = format!("heartbeat:{}", model.roster.names[member.place]);
    let disc = Part::circle(at, radius).fill(Tone::Panel).stroke(Tone::Wire, 1.25);
    let item =
        Item::new(format!("{name}{suffix}")).with(disc).with(Part::icon(Icon::Heart, at, radius * 1.15, Tone::Dim));
    item.named(name, Tone::Ink).named(HEARTBEATS, Tone::Ink)
}

fn traveling(model: &Model<'_>, member: &Member<'_>, route: &[Point]) -> Option<Item> {
    let due = due(model, member)?;
    let share = (1.0 - due.since(model.input.now).0 as f32 / FLIGHT).max(0.0);

    // The heart overlaps neither the frame nor the coordinator.
    let path = [route[0].offset(RADIUS, 0.0), route[1], route[2].offset(0.0, RADIUS + 6.0)];
    let corner = path[0].distance(path[1]) / (path[0].distance(path[1]) + path[1].distance(path[2]));
    let item = heart(model, member, &format!(":{}", due.0), along(&path, share), RADIUS);

    // In live play, the picture before this one is a quarter of the flight earlier.
    let is_tick = model.input.cue.is_none() && model.input.now.0.is_multiple_of(FLIGHT as u64 / 4);
    let has_just_turned = is_tick && (share - 0.25..share).contains(&corner);
    let ahead = if share < corner { &path[1..] } else { &path[2..] };
    Some(item.via(if has_just_turned { &path[1..2] } else { &[] }).exits_along(ahead))
}
