//! Compares the learner's answer with Kafka's answer. The scores appear after the learner presses Check. Kafka's
//! placement of the partitions appears after the puzzle is solved.
//!
//! A board is a puzzle in which the learner places tiles (partitions or replicas) in bins (consumers or brokers).

use boardlab::Placement;
use moves::board::BoardKind;
use parts::tag;
use picture::{Area, Face, Item, Part, Picture, Shade, Tone, font, text};
use viewkit::{Font, font_size};

use crate::model::Model;
use crate::words;

const GAP: f32 = 3.0;
const TILE_WIDTH_MAX: f32 = 46.0;

/// Returns the height of the table that compares the answers. On a wide screen, this space is always reserved.
pub fn height(model: &Model<'_>) -> f32 {
    let count = model.puzzle.answers.len() as f32;
    match (model.is_narrow, model.state.is_solved) {
        (false, _) => (count + 1.0) * 31.0,
        (true, true) => count * 46.0,
        (true, false) => 0.0,
    }
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) {
    if !model.state.is_checked {
        let body = Part::rect(area, 8.0).fill(Tone::Ink.shade(Shade::Trace));
        let words = text(area.center(), "Check your answer to see Kafka's result.").dim().middle();
        return picture.add(Item::new("answers").with(body).with(words));
    }
    let own = (!model.is_narrow).then_some(("This board", &model.placement));
    let rows: Vec<_> = own.into_iter().chain(model.puzzle.answers.iter().map(|it| (it.title, &it.placement))).collect();
    for (place, (title, placement)) in rows.iter().enumerate() {
        let item = Item::new(format!("answer:{place}")).named("answers", Tone::Ink);
        picture.add(row(item, model, (title, placement), area.row(place, rows.len(), GAP)));
    }
}

fn row(item: Item, model: &Model<'_>, (title, placement): (&str, &Placement), area: Area) -> Item {
    let inner = area.inset(8.0, 3.0);
    let [.., scores] = words::description(model, placement);
    let (line, rest) = if model.is_narrow {
        inner.split_top(17.0, 1.0)
    } else {
        inner.split_left((inner.width * 0.4).max(308.0), 0.0)
    };
    let (name, result) = line.split_left(line.width * 0.41, 2.0);
    let size = if line.width < 360.0 { font_size::SMALL } else { font_size::BODY };
    let item = item
        .with(Part::rect(area, 8.0).fill(Tone::Ink.shade(Shade::Trace)))
        .with(Font::bold(size).text(name.at(0.0, 0.5), title).fit(name.width))
        .with(Font::sans(size).text(result.at(0.0, 0.5), &scores).fit(result.width));
    if !model.state.is_solved {
        return item.label(format!("{title}: {scores}."));
    }
    let places = (0..model.puzzle.bins.len()).map(Some).chain([None]);
    let bins: Vec<_> = places.filter(|bin| placement.contains(bin)).collect();
    let contents: Vec<_> = bins.iter().map(|bin| words::contents(model, placement, *bin)).collect();
    item.with_all(map(model, placement, &bins, rest)).label(format!("{title}: {scores}. {}", contents.join(" ")))
}

/// Draws the name of each consumer or broker, followed by its partitions. Moved partitions stand out.
fn map(model: &Model<'_>, placement: &Placement, bins: &[Option<usize>], mut area: Area) -> Vec<Part> {
    // Measure the names first, because the tiles share the width that remains.
    let size = font_size::SMALL;
    let shares = if model.kind == BoardKind::Revoke { 4.0 } else { 2.0 * bins.len() as f32 };
    let name_room = area.width / shares;
    let name = |bin| font::fit(&model.titles(bin)[1], size, Face::Bold, name_room);
    let padding = (area.width / 32.0).max(2.0 * GAP);
    let name_width = |bin| Font::bold(size).width(&name(bin)) + padding;
    let names: f32 = bins.iter().map(|bin| name_width(*bin)).sum();
    let pitch = ((area.width - names) / placement.len() as f32).min(TILE_WIDTH_MAX);

    // Fill the row from left to right.
    let mut take = |width: f32| {
        let (taken, rest) = area.split_left(width, 0.0);
        area = rest;
        taken
    };
    let mut parts = Vec::new();
    let mut moved = 0;
    for &bin in bins {
        let at = take(name_width(bin)).at(1.0, 0.5).offset(-GAP, 0.0);
        parts.push(Font::bold(size).text(at, name(bin)).end().into());
        for tile in model.puzzle.tiles_in(placement, bin) {
            let slot = take(pitch).inset(1.0, 0.0);
            let is_moved = model.shows_owners() && boardlab::is_moved(&model.puzzle, tile, bin);
            moved += usize::from(is_moved);
            let area = Area::around(slot.center(), slot.width, slot.height.min(tag::LOW));
            let wordings = [words::abbreviation(model, tile), tile.partition.to_string()];
            let name = Font::SMALL_BOLD.choose(&wordings, area.width - area.height * 0.4);
            parts.extend(tag::parts(area, &name, if is_moved { tag::State::Moved } else { tag::State::Plain }));
        }
    }

    // The moves are counted in the room that is left.
    let key =
        Font::sans(size).text(area.at(0.0, 0.5).offset(padding, 0.0), format!("{moved} moved")).tone(Tone::Accent);
    if moved > 0 && key.width() + padding <= area.width {
        parts.push(key.into());
    }
    parts
}
