//! Draws the transit area, which shows partitions without an owner, and the paths (trails) along which they move.

use messages::tr;
use ordering::Order;
use picture::{Area, Dash, Item, Part, Picture, Point, Size, Tone, curve, point};
use viewkit::labels::Space;
use viewkit::layout::{Span, spread};
use viewkit::{Font, font_size};

use super::arrangement::Grid;
use super::layout::Layout;
use super::model::Model;
use super::tiles::{self, Slots};
use crate::ownership::unowned;

/// The maximum number of tiles for which trails are drawn.
const TRAILS_MAX: usize = 3;
/// Up to this many unowned tiles are placed near their cards. More tiles are arranged in rows.
const HOVERING_MAX: usize = 16;
/// The width of the note beside the tiles.
const NOTE_WIDTH: f32 = 200.0;

/// A partition without an owner, with its positions on the cards of its previous and next owner.
struct Flight {
    row: usize,
    from: Option<(Area, Tone)>,
    to: Option<(Area, Tone)>,
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, slots: &Slots) {
    // Find the partitions in transit, and their slots on the cards of their previous and next owners.
    let mut rows = model.unowned();
    rows.retain(|&row| model.partitions[row].is_in_transit());
    let end = |member: Option<usize>, row: usize| {
        let slot = slots.find(model, layout, member?, row).unwrap_or(layout.frame(model.card_of(member?)?).slots);
        Some((slot, model.roster.tone(member?)))
    };
    let flight = |&row: &usize| {
        let place = &model.partitions[row];
        Flight { row, from: end(place.origin, row), to: end(place.destination, row) }
    };
    let mut flights: Vec<Flight> = rows.iter().map(flight).collect();

    // Draw the tiles. They have trails only if there are few of them, and the cards form one line.
    let room = if layout.is_narrow { layout.transit.inset(4.0, 19.0) } else { layout.transit.inset(0.0, 3.0) };
    let mut taken = Vec::new();
    let has_trails =
        layout.arrangement.is_one_line(layout.is_narrow) && rows.len() <= TRAILS_MAX - usize::from(layout.is_narrow);
    for (area, flight) in places(model, layout, room, &mut flights).into_iter().flatten().zip(&flights) {
        let trails = if has_trails { trails(model, layout, flight, area) } else { Vec::new() };
        taken.push(trails.iter().map(Item::bounds).fold(area, Area::union));
        trails.into_iter().for_each(|trail| picture.add(trail));
        picture.add(flying(model, layout, flight, area, flights.len()));
    }

    // If the tiles do not fit, a single tile counts them.
    if taken.len() < rows.len() {
        let pile = pile(model, layout, room, &rows);
        taken.push(pile.bounds());
        picture.add(pile);
    }
    picture.add(note(model, layout, &rows, &taken));
}

/// Positions each tile halfway between its old and new slots. If there are many tiles, arranges them in rows instead.
/// Returns `None` if the tiles do not fit.
fn places(model: &Model<'_>, layout: &Layout, room: Area, flights: &mut [Flight]) -> Option<Vec<Area>> {
    // Choose the tile size. With many tiles, leave room for the note.
    let resting = if layout.arrangement.has_records { Size::new(48.0, 32.0) } else { layout.arrangement.slots?.cell };
    let most = Size::new(resting.width.max(44.0).min(room.height * 1.5), resting.height.max(32.0));
    let is_crowded = flights.len() > TRAILS_MAX && !layout.is_narrow;
    let room = room.split_right(if is_crowded { NOTE_WIDTH } else { 0.0 }, 0.0).1;
    let grid = Grid::fit(room, flights.len(), layout.demand.tile, most);

    // Tiles that need more than one line stay in the grid.
    let has_several_lines = if layout.is_narrow { grid.columns > 1 } else { grid.rows > 1 };
    if flights.len() > HOVERING_MAX || has_several_lines {
        return (grid.cell.height >= 4.0).then(|| (0..flights.len()).map(|index| grid.place(room, index)).collect());
    }

    // Each tile prefers the point halfway between its slots. At the barrier, it stays by its previous slot.
    let along = |at: Point| layout.turn(at).x;
    let start = along(room.at(0.0, 0.0));
    let length = along(point(grid.cell.width, grid.cell.height));
    let wish = |flight: &Flight| {
        let from = flight.from.or(flight.to).map_or(start, |(slot, _)| along(slot.center()));
        let to = if model.is_at_barrier() { from } else { flight.to.map_or(from, |(slot, _)| along(slot.center())) };
        (from + to - length) / 2.0 - start
    };

    // Push the tiles apart until they do not overlap.
    flights.order_by(|one, other| wish(one).total_cmp(&wish(other)));
    let mut spans = Vec::from_iter(flights.iter().map(|flight| Span { start: wish(flight), length }));
    let reach = along(point(room.width, room.height));
    spread(&mut spans, (reach / flights.len() as f32 - length).min(5.0), reach);
    let middle = layout.turn(room.center().offset(4.0, 0.0)).y;
    let center = |span: &Span| layout.turn(point(start + span.start + length / 2.0, middle));
    Some(spans.iter().map(|span| Area::around(center(span), grid.cell.width, grid.cell.height)).collect())
}

fn flying(model: &Model<'_>, layout: &Layout, flight: &Flight, area: Area, count: usize) -> Item {
    let since = model.partitions[flight.row].unowned_since;
    let tilt = match count {
        _ if since.is_none() || count > HOVERING_MAX => 0.0,
        ..=TRAILS_MAX => 6.0,
        _ => [-3.0, 3.0][flight.row % 2],
    };
    // The tile first moves straight out of its card, and then to its waiting position.
    let has_just_left = since == Some(model.input.now);
    let exit = if has_just_left { flight.from.and_then(|(slot, _)| layout.exit(slot)) } else { None };
    tiles::waiting(model, flight.row, area).tilted(tilt).via(exit.as_slice()).inside("unowned")
}

/// Draws a solid line from a tile's previous slot, and a dotted arrow to its next slot.
fn trails(model: &Model<'_>, layout: &Layout, flight: &Flight, tile: Area) -> Vec<Item> {
    let partition = &model.ledger.rows[flight.row].partition;
    let came = flight.from.map(|(slot, tone)| {
        Item::new(format!("trail:{partition}")).with(Part::line(route(layout, slot, tile), tone, 2.0))
    });
    let goes = flight.to.filter(|to| flight.from.is_none_or(|from| from.0 != to.0)).map(|(slot, tone)| {
        let mut points = route(layout, slot, tile);
        points.reverse();
        let head = Part::arrow(&points[points.len() - 2..], tone, 2.0);
        Item::new(format!("course:{partition}")).with(Part::line(points, tone, 2.0).dash(Dash::Dotted)).with(head)
    });
    came.into_iter().chain(goes).collect()
}

/// Returns a curve that starts at a slot, leaves the card at a right angle, and ends at the nearest side of a tile.
fn route(layout: &Layout, slot: Area, tile: Area) -> Vec<Point> {
    let top = point(slot.center().x, slot.y.min(layout.barrier.bottom() + 16.0) - 3.0);
    let start = layout.turn(if layout.is_narrow { slot.at(1.0, 0.5).offset(3.0, 0.0) } else { top });
    let center = layout.turn(tile.center());
    let near = layout.turn(tile.at(0.0, 1.0));
    let half = (near.x - center.x).abs();
    let reach = (start.x - center.x).clamp(-half, half);
    let is_opposite = (start.x - center.x).abs() < half + 4.0;
    let end = if is_opposite { point(center.x + reach * 0.6, near.y) } else { center.offset(reach, 0.0) };
    let corner = point(start.x, end.y);
    curve([start, start.toward(corner, 0.7), end.toward(corner, 0.6), end].map(|at| layout.turn(at)))
}

/// Draws a single tile that shows the number of unowned partitions.
fn pile(model: &Model<'_>, layout: &Layout, room: Area, rows: &[usize]) -> Item {
    let width = room.width.min(68.0);
    let height = room.height.min(44.0);
    let center = if layout.is_narrow { room.center() } else { point(room.x + width / 2.0, room.center().y) };
    let area = Area::around(center, width, height);
    let count = Font::bold(font_size::HEADING).centered(area, &[rows.len().to_string()]).tone(Tone::Panel);
    let is_awaited = rows.iter().any(|&row| model.partitions[row].unowned_since.is_some());
    let tone = if is_awaited { Tone::Bad } else { Tone::Dim };
    let [body, stripes] = unowned(area, 9.0);
    let patch = Part::rect(count.bounds(), 4.0).fill(tone);
    let pile = Item::new("pile").with_all([body.fill(tone), stripes, patch]).with(count);
    pile.named("unowned", Tone::Bad).omitting(rows.len() as u64, "partition")
}

/// Draws a note on how long the partitions in `rows` have been paused. It avoids the areas in `taken`.
fn note(model: &Model<'_>, layout: &Layout, rows: &[usize], taken: &[Area]) -> Item {
    let room = layout.transit;
    let now = model.input.now;
    // This fixed, invisible anchor stops the note from sliding across the tiles when it changes.
    let anchor = Part::rect(Area::around(room.center(), 0.0, 0.0), 0.0);
    let item = Item::new("unowned").with(anchor).named("unowned", Tone::Bad).counting();
    let Some(top) = taken.iter().map(|area| area.y).reduce(f32::min) else { return item };

    // The note gives the longest pause.
    let since = rows.iter().filter_map(|&row| model.partitions[row].unowned_since).min();
    let is_uniform = rows.iter().all(|&row| model.partitions[row].unowned_since == since);
    let (tone, heading) = match since.map(|since| messages::duration(now.since(since).0)) {
        Some(duration) if is_uniform => (Tone::Bad, tr!("Not read for {duration}")),
        Some(duration) => (Tone::Bad, tr!("Not read for up to {duration}")),
        None => (Tone::Dim, tr!("Not assigned").to_owned()),
    };

    // The note is above the tiles in the narrow layout, and otherwise beside a tile where there is room.
    let line = if layout.is_narrow {
        let at = point(room.center().x + 3.0, (top - 11.0).max(room.y + 8.0));
        Some(Font::SMALL.text(at, tr!("No owner")).middle().fit(room.width + 8.0))
    } else {
        let places = [heading.as_str(), tr!("No owner")].into_iter().flat_map(|words| {
            let at = move |x: f32| Font::bold(font_size::LARGE).text(point(x, room.center().y), words);
            taken.iter().rev().flat_map(move |area| [at(area.right() + 14.0), at(area.x - 14.0).end()])
        });
        Space::new(room).avoiding(taken.iter().copied()).with_gap(8.0).place_text(places)
    };
    let parts = line.map(|line| [Part::rect(line.bounds(), 4.0).fill(Tone::Panel), line.tone(tone).into()]);
    // The note appears as soon as the first tile leaves its card.
    let item = if since == Some(now) { item.cause() } else { item };
    item.with_all(parts.into_iter().flatten()).label(heading).inside("coordinator")
}
