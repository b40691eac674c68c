//! Places each arrow's label beside or on its line. A label that does not fit becomes a footnote.

use picture::{Area, Item, Paragraph, Part, Point, Size, Tone};

use super::lines;
use super::routing::Route;
use crate::model::{Kind, Sketch};
use crate::sheet::{Compromise, Sheet};
use crate::words::SMALL;

const WIDTHS: [f32; 8] = [260.0, 195.0, 150.0, 120.0, 96.0, 76.0, 58.0, 0.0];
/// Candidate label positions, as fractions of a segment's length.
const SHARES: [f32; 11] = [0.5, 0.42, 0.58, 0.34, 0.66, 0.26, 0.74, 0.18, 0.82, 0.1, 0.9];
const DISTANCE: f32 = 3.0;
/// When a label covers a line segment, this length stays visible at each end of the segment.
const TIP: f32 = 9.0;
const LINE_COST: f32 = 6.0;
const OFF_CENTER_COST: f32 = 30.0;
const ON_LINE_COST: f32 = 8.0;
const SHORT_SEGMENT_COST: f32 = 20.0;
const ON_BORDER_COST: f32 = 40.0;
/// The penalty for a label that could be mistaken for another arrow's label.
const AMBIGUITY_COST: f32 = 25.0;

struct Place {
    area: Area,
    cost: f32,
    /// Whether the label covers part of its line or of a frame.
    covers: bool,
}

struct Room<'a> {
    taken: Vec<Area>,
    borders: Vec<[Point; 5]>,
    routes: &'a [Route],
    width: f32,
}

pub fn add(sheet: &mut Sheet, sketch: &Sketch, routes: &[Route], width: f32) {
    // Labels must avoid the texts and shapes. They may cover the border of a frame, at a cost.
    let mut room = Room { taken: sheet.words.clone(), borders: Vec::new(), routes, width };
    for (end, area) in sheet.areas.iter().filter(|(end, _)| end.cell.is_none()) {
        let thing = &sketch.things[end.thing];
        match thing.kind {
            Kind::Frame(_) => room.borders.extend(thing.is_visible_frame().then(|| lines::outline(*area))),
            _ => room.taken.push(area.inset(0.0, -2.0 * DISTANCE)),
        }
    }

    // Label short arrows first, because they have the fewest candidate positions.
    let mut labelled = Vec::from_iter(sketch.arrows.iter().enumerate().filter(|(_, arrow)| !arrow.label.is_empty()));
    labelled.sort_by_key(|(index, _)| lines::length(&routes[*index].points) as u32);
    for (index, arrow) in labelled {
        // If the label fits nowhere, move it to a footnote and place the footnote's number instead.
        let found = room.find(index, &arrow.label).or_else(|| {
            sheet.compromises.push(Compromise::LabelBelow(index));
            let sign = format!("[{}]", sheet.footnotes.len() + 1);
            let [from, to] = [arrow.from, arrow.to].map(|end| sketch.things[end.thing].called());
            sheet.footnotes.push(format!("{sign} {from} to {to}: {}", arrow.label));
            room.find(index, &sign)
        });
        let Some((place, words)) = found else { continue };

        // Draw the label, and reserve its area so that later labels avoid it.
        let ground = place.covers.then(|| Part::rect(place.area, 4.0).fill(Tone::Panel));
        let texts = words.centered(place.area).map(|line| line.tone(arrow.style.tone.unwrap_or(Tone::Ink)));
        sheet.items.push(Item::new(format!("sketch-label:{index}")).with_all(ground).with_all(texts));
        room.taken.push(place.area.inset(-DISTANCE, -DISTANCE));
    }
}

impl Room<'_> {
    fn find(&mut self, arrow: usize, label: &str) -> Option<(Place, Paragraph)> {
        let least = SMALL.width_range(label, 0.0).least;
        let mut forms = Vec::from(WIDTHS.map(|width| SMALL.wrap(label, width.max(least))));
        forms.dedup_by(|one, other| one.lines == other.lines);
        let mut best: Option<(Place, Paragraph)> = None;
        for words in forms {
            for mut place in places(&self.routes[arrow].points, Size::new(words.width() + 2.0, words.height())) {
                let to_beat = best.as_ref().map_or(f32::MAX, |(best, _)| best.cost);
                place.cost += words.lines.len() as f32 * LINE_COST;
                if place.cost < to_beat
                    && let Some(place) = self.judged(arrow, place).filter(|place| place.cost < to_beat)
                {
                    best = Some((place, words.clone()));
                }
            }
        }
        best
    }

    /// Adds the penalties for nearby shapes to a candidate position. Returns `None` if the position is occupied.
    fn judged(&mut self, arrow: usize, mut place: Place) -> Option<Place> {
        let area = place.area;
        if let Some(obstacle) = self.taken.iter().position(|other| other.overlaps(area)) {
            // Move the obstacle to the front, because it is likely to block the next candidates too.
            let obstacle = self.taken.remove(obstacle);
            self.taken.insert(0, obstacle);
            return None;
        }

        // The label must stay within the sketch, clear of other arrows, and on at most one segment of its own arrow.
        let has_other_arrow_within = |reach: f32| {
            let around = area.inset(-reach, -reach);
            self.routes.iter().enumerate().any(|(index, route)| index != arrow && lines::enters(&route.points, around))
        };
        let own_segments = self.routes[arrow].points.windows(2).filter(|segment| lines::enters(segment, area));
        let is_inside = (0.0..=self.width - area.width).contains(&area.x);
        if !is_inside || own_segments.count() > usize::from(place.covers) || has_other_arrow_within(2.0) {
            return None;
        }

        // A position near another arrow or on a frame's border is allowed, but costs more.
        if !place.covers && has_other_arrow_within(12.0) {
            place.cost += AMBIGUITY_COST;
        }
        if self.borders.iter().any(|border| lines::enters(border, area)) {
            place.cost += ON_BORDER_COST;
            place.covers = true;
        }
        Some(place)
    }
}

fn places(route: &[Point], Size { width, height }: Size) -> Vec<Place> {
    let mut places = Vec::new();
    let total = lines::length(route).max(1.0);
    for segment in route.windows(2) {
        let from = segment[0];
        let to = segment[1];
        let across = to.x - from.x;
        let down = to.y - from.y;
        let is_slanted = across.abs().min(down.abs()) > 1.0;
        // On a slanted line, prefer to place the label on the line itself. A label beside the line would be close to it
        // at only one corner.
        let aside = if down.abs() > 1.0 { width / 2.0 + DISTANCE } else { 0.0 };
        let above = if across.abs() > 1.0 { height / 2.0 + DISTANCE } else { 0.0 };
        let aside = if is_slanted { aside * (across * down).signum() } else { aside };
        let on_line_cost = if is_slanted { -1.0 } else { ON_LINE_COST };
        for share in SHARES {
            let cost = (share - 0.5).abs() * OFF_CENTER_COST + (1.0 - from.distance(to) / total) * SHORT_SEGMENT_COST;
            let at =
                |side: f32| Area::around(from.toward(to, share).offset(side * aside, -side * above), width, height);
            places.extend([1.0, -1.0].map(|side| Place { area: at(side), cost, covers: false }));
            if !segment.iter().any(|end| at(0.0).inset(-TIP, -TIP).contains(*end)) {
                places.push(Place { area: at(0.0), cost: cost + on_line_cost, covers: true });
            }
        }
    }
    places
}
