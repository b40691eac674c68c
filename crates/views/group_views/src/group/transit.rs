//! The transit area above or beside the cards: partitions without an owner, and the trails that show where they travel.

use engine::sorting::Order;
use picture::{Area, Dash, Item, Part, Picture, Point, Size, Tone, curve, point, text};
use viewkit::font_size;

use super::arrangement::Grid;
use super::layout::Layout;
use super::model::Model;
use super::note;
use super::tiles::{Look, Slots, tile};
use crate::ownership::unowned;

/// With more tiles in transit, trails would tangle.
const TRAILS_MAX: usize = 3;
/// With more tiles in transit, they line up instead of hovering near their slots.
const HOVERING_MAX: usize = 16;
/// The room that the note needs beside the tiles.
const NOTE_WIDTH: f32 = 150.0;

/// A partition in transit, with the slots that it is between.
struct Flight {
    row: usize,
    from: Option<(Area, Tone)>,
    to: Option<(Area, Tone)>,
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, slots: &Slots) {
    let mut rows = model.unowned();
    rows.retain(|&row| model.partitions[row].is_in_transit());
    let end = |member: Option<usize>, row: usize| {
        let member = member?;
        let card = layout.style.slots(*layout.cards.get(model.card_of(member)?)?, layout.has_buttons);
        Some((slots.find(model, layout, member, row).unwrap_or(card), model.roster.tone(member)))
    };
    let flight = |&row: &usize| {
        let place = &model.partitions[row];
        Flight { row, from: end(place.origin, row), to: end(place.destination, row) }
    };
    let mut flights: Vec<Flight> = rows.iter().map(flight).collect();
    let room = if layout.is_narrow { layout.transit.inset(4.0, 19.0) } else { layout.transit.inset(0.0, 3.0) };
    let mut taken = Vec::new();
    match places(model, layout, room, &mut flights) {
        Some(places) => {
            for (flight, area) in flights.iter().zip(places) {
                let has_trails = layout.borders_transit && flights.len() <= TRAILS_MAX - usize::from(layout.is_narrow);
                let trails = if has_trails { trails(model, layout, flight, area) } else { Vec::new() };
                taken.push(trails.iter().map(Item::bounds).fold(area, Area::union));
                trails.into_iter().for_each(|trail| picture.add(trail));
                picture.add(flying(model, layout, flight, area, flights.len()));
            }
        }
        None => {
            let pile = pile(model, layout, room, &rows);
            taken.push(pile.bounds());
            picture.add(pile);
        }
    }
    picture.add(note::item(model, layout, &rows, &taken));
}

/// Where each tile waits; `None` if there are too many for a tile each.
fn places(model: &Model<'_>, layout: &Layout, room: Area, flights: &mut [Flight]) -> Option<Vec<Area>> {
    if flights.is_empty() {
        return Some(Vec::new());
    }
    let resting = if layout.has_records { Size::new(48.0, 32.0) } else { layout.grid?.tile };
    let most = Size::new(resting.width.max(44.0).min(layout.tile_max.width), resting.height.max(32.0));
    let most = if layout.is_narrow { most } else { Size::new(most.width.min(room.height * 1.5), most.height) };
    let line = if layout.is_narrow { room } else { room.split_right(NOTE_WIDTH + 50.0, 0.0).1 };
    let grid = Grid::fit(line, flights.len(), most);
    let is_one_line = if layout.is_narrow { grid.columns == 1 } else { grid.rows == 1 };
    if is_one_line && flights.len() <= HOVERING_MAX {
        let tile = Size::new(grid.tile.width.min(resting.width.max(32.0)), grid.tile.height);
        let hovering = hover(model, layout, room, flights, tile);
        if layout.is_narrow || note::widest_gap(room, &hovering).width >= NOTE_WIDTH {
            return Some(hovering);
        }
    }
    let line = if layout.is_narrow { line } else { Area { width: grid.size().width, ..line } };
    (grid.tile.height >= 4.0).then(|| (0..flights.len()).map(|index| grid.cell(line, index)).collect())
}

/// Each tile halfway between its slots, pushed aside just enough to clear its neighbors.
fn hover(model: &Model<'_>, layout: &Layout, room: Area, flights: &mut [Flight], tile: Size) -> Vec<Area> {
    let along = |at: Point| if layout.is_narrow { at.y } else { at.x };
    let length = if layout.is_narrow { tile.height } else { tile.width };
    let (start, end) = (along(room.at(0.0, 0.0)) + length / 2.0, along(room.at(1.0, 1.0)) - length / 2.0);
    let wish = |flight: &Flight| {
        let from = flight.from.or(flight.to).map_or(start, |(slot, _)| along(slot.center()));
        let to = flight.to.filter(|_| !model.is_at_barrier()).map_or(from, |(slot, _)| along(slot.center()));
        (from + to) / 2.0
    };
    flights.order_by(|one, other| wish(one).total_cmp(&wish(other)));
    let pitch = (length + 5.0).min((end - start) / (flights.len() as f32 - 1.0).max(1.0)).max(length);
    // The mean of pushing all tiles forward and pushing all of them back keeps a crowd centered on its wishes.
    let last = flights.len() - 1;
    let within = |(index, flight): (usize, &Flight)| {
        wish(flight).min(end - pitch * (last - index) as f32).max(start + pitch * index as f32)
    };
    let mut forward: Vec<f32> = flights.iter().enumerate().map(within).collect();
    let mut back = forward.clone();
    for index in 1..=last {
        forward[index] = forward[index].max(forward[index - 1] + pitch);
        back[last - index] = back[last - index].min(back[last - index + 1] - pitch);
    }
    let place = |(forward, back): (f32, f32)| {
        let at = (forward + back) / 2.0;
        let center = if layout.is_narrow { point(room.center().x + 4.0, at) } else { point(at, room.center().y) };
        Area::around(center, tile.width, tile.height)
    };
    forward.into_iter().zip(back).map(place).collect()
}

fn flying(model: &Model<'_>, layout: &Layout, flight: &Flight, area: Area, count: usize) -> Item {
    let (place, partition) = (&model.partitions[flight.row], &model.ledger.rows[flight.row].partition);
    let Some(since) = place.unowned_since else {
        return tile(model, flight.row, area, Look::Unassigned)
            .label(format!("{partition}, not assigned"))
            .inside("unowned");
    };
    let tilt = match count {
        ..=TRAILS_MAX => 6.0,
        _ if count <= HOVERING_MAX => [-3.0, 3.0][flight.row % 2],
        _ => 0.0,
    };
    let item = tile(model, flight.row, area, Look::Unowned).named("unowned", Tone::Bad).tilted(tilt).cause();
    let item = item.label(format!("{partition}, no owner")).inside("unowned");
    // It leaves its card first, and then heads for its place.
    match flight.from.filter(|_| since == model.input.now && layout.borders_transit) {
        Some((slot, _)) if layout.is_narrow => item.via([point(layout.transit.x, slot.center().y)]),
        Some((slot, _)) => item.via([point(slot.center().x, layout.transit.bottom())]),
        None => item,
    }
}

/// A solid line from the slot that a tile has left, and a dotted arrow to the one that it is due in.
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

/// A curve from a slot, straight out of its card, to the near side of a tile.
fn route(layout: &Layout, slot: Area, tile: Area) -> Vec<Point> {
    let center = tile.center();
    if layout.is_narrow {
        let start = point(slot.right() + 3.0, slot.center().y);
        let reach = (start.y - center.y).clamp(-tile.height / 2.0, tile.height / 2.0);
        let is_level = (start.y - center.y).abs() < tile.height / 2.0 + 4.0;
        let end = if is_level { point(tile.x, center.y + reach * 0.6) } else { center.offset(0.0, reach) };
        let corner = point(end.x, start.y);
        return curve([start, start.toward(corner, 0.6), end.toward(corner, 0.6), end]);
    }
    let start = point(slot.center().x, slot.y.min(layout.barrier.bottom() + 16.0) - 3.0);
    let reach = (start.x - center.x).clamp(-tile.width / 2.0, tile.width / 2.0);
    let is_below = (start.x - center.x).abs() < tile.width / 2.0 + 4.0;
    let end = if is_below { point(center.x + reach * 0.6, tile.bottom()) } else { center.offset(reach, 0.0) };
    let corner = point(start.x, end.y);
    curve([start, start.toward(corner, 0.75), end.toward(corner, 0.6), end])
}

/// One tile with a count, for all partitions in transit.
fn pile(model: &Model<'_>, layout: &Layout, room: Area, rows: &[usize]) -> Item {
    let (width, height) = (room.width.min(68.0), room.height.min(44.0));
    let center = if layout.is_narrow { room.center() } else { point(room.x + width / 2.0, room.center().y) };
    let area = Area::around(center, width, height);
    let count = text(center, rows.len().to_string())
        .size(font_size::HEADING)
        .bold()
        .middle()
        .tone(Tone::Panel)
        .fit(width - 4.0);
    let is_awaited = rows.iter().any(|&row| model.partitions[row].unowned_since.is_some());
    let tone = if is_awaited { Tone::Bad } else { Tone::Dim };
    let [body, stripes] = unowned(area, 9.0);
    let patch = Part::rect(count.bounds(), 4.0).fill(tone);
    Item::new("pile").with_all([body.fill(tone), stripes, patch]).with(count).named("unowned", Tone::Bad)
}
