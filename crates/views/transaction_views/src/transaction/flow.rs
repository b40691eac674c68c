//! The layout without calls and without the coordinator's log. Records flow from left to right, or from top to bottom
//! in a narrow picture.

use picture::{Area, Dash, Item, Part, Picture, Point, Tone, point};
use viewkit::gap;

use super::layout::Layout;
use super::model::Model;
use super::producers::MORE_HEIGHT;

/// The width from which producers, lanes and consumers are side by side.
const COLUMNS_FROM: f32 = 900.0;

/// Places the cards, and returns the room for the lanes.
pub fn arrange(layout: &mut Layout, model: &Model<'_>, area: Area) -> Area {
    if area.width >= COLUMNS_FROM { columns(layout, model, area) } else { rows(layout, model, area) }
}

fn columns(layout: &mut Layout, model: &Model<'_>, area: Area) -> Area {
    let gap = (area.width * 0.1 - 72.0).clamp(28.0, 56.0);
    let (left, rest) = area.split_left(if area.width >= 1100.0 { 256.0 } else { 226.0 }, gap);
    let left = Area { height: left.height.min(300.0 + 110.0 * model.foreground.len() as f32), ..left };
    (layout.coordinator, layout.producers) = match model.foreground.len() {
        1 if area.height >= 320.0 => left.split_bottom(116.0, 30.0),
        _ => left.split_bottom(70.0, 12.0),
    };
    let count = model.consumer_sets.len();
    if count == 0 {
        return rest;
    }
    let (right, lanes) = rest.split_right((area.width * 0.222).min(300.0), gap);
    layout.consumers = (0..count).map(|place| right.row(place, count, 14.0)).collect();
    lanes
}

fn rows(layout: &mut Layout, model: &Model<'_>, area: Area) -> Area {
    let needed_for_two = match (model.partitions.len(), model.participants.producers.len()) {
        // The lane gives way, down to its least height, before one of a pair loses its buttons.
        (..=1, 2) if viewkit::buttons::has_any(model.input.subject) => 244.0,
        (..=1, _) if layout.gauge.is_none() => 300.0,
        _ => 330.0,
    };
    let cards = model.foreground.len().min(if area.height >= needed_for_two { 2 } else { 1 });
    let more = if model.participants.producers.len() > cards { MORE_HEIGHT + 4.0 } else { 0.0 };
    let height = more + if cards > 1 { 130.0 } else { (area.height * 0.215).clamp(62.0, 88.0) };
    let (top, mut rest) = area.split_top(height, gap::SMALL);
    if area.width >= 560.0 {
        (layout.coordinator, layout.producers) = top.split_right((area.width * 0.37).max(222.0), 16.0);
    } else {
        layout.producers = top;
        (layout.coordinator, rest) = rest.split_top(32.0, gap::TIGHT);
    }
    let count = model.consumer_sets.len();
    if count == 0 {
        return rest;
    }
    let height = match rest.height {
        245.0.. if model.partitions.len() <= 2 => (rest.height * 0.34).clamp(98.0, 150.0),
        165.0.. => 68.0,
        ..96.0 if cards > 1 => 26.0,
        _ => 46.0,
    };
    let (bottom, lanes) = rest.split_bottom(height, gap::SMALL);
    layout.consumers = (0..count).map(|place| bottom.column(place, count, gap::MEDIUM)).collect();
    lanes
}

/// Connects the producers to the coordinator and the lanes, and the lanes to the consumers, if they are side by side.
pub fn draw_wires(picture: &mut Picture, model: &Model<'_>, layout: &Layout, cards: &[Option<Area>]) {
    if !layout.has_columns() {
        return;
    }
    let ends = |side: f32| -> Vec<Point> {
        layout.lanes.iter().map(|lane| point(lane.band.at(side, 0.0).x, lane.cells.center().y)).collect()
    };
    // A card's wire runs straight to a lane that is level with it.
    let port = |card: &Area, side: f32| {
        let level = ends(0.0).into_iter().find(|end| (end.y - card.center().y).abs() < card.height * 0.4);
        point(card.at(side, 0.0).x, level.unwrap_or(card.center()).y)
    };
    let producers: Vec<_> = cards.iter().flatten().map(|card| port(card, 1.0)).collect();
    let consumers: Vec<_> = layout.consumers.iter().map(|card| port(card, 0.0)).collect();
    let link = Part::line([layout.producers.at(0.5, 1.0), layout.coordinator.at(0.5, 0.0)], Tone::Wire, 1.5);
    let link = if model.participants.ids.is_empty() { link.dash(Dash::Dotted) } else { link };
    let wires = [junction(&producers, &ends(0.0)), junction(&ends(1.0), &consumers)];
    picture.add(Item::new("wires").with(link).with_all(wires.concat()));
}

/// Joins every source to every target through one point, so that no two of them look like a pair.
fn junction(sources: &[Point], targets: &[Point]) -> Vec<Part> {
    let (Some(first), Some(last), Some(target)) = (sources.first(), sources.last(), targets.first()) else {
        return Vec::new();
    };
    let x = |share: f32| first.toward(*target, share).x;
    let waist = point(x(0.4), if targets.len() == 1 { target.y } else { first.toward(*last, 0.5).y });
    let bend = |from: Point, x: f32, to: Point| {
        let mut points = vec![from, point(x, from.y), point(x, to.y), to];
        points.dedup();
        points
    };
    let inward = sources.iter().map(|from| Part::line(bend(*from, x(0.2), waist), Tone::Faint, 1.25));
    inward
        .chain(targets.iter().map(|to| Part::arrow(bend(waist, x(0.6), to.offset(-3.0, 0.0)), Tone::Faint, 1.25)))
        .collect()
}
