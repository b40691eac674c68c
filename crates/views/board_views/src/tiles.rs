//! Draws the tiles and the empty slots, and lists the drop targets of each tile.
//!
//! A board is a puzzle in which the learner places tiles (partitions or replicas) in bins (consumers or brokers).

use boardlab::Tile;
use moves::board::BoardKind;
use picture::{
    Action, Area, Dash, DropZone, Icon, Item, Part, Picture, Segment, Shade, Size, Tone, ViewChange, point, text,
};
use viewkit::{Font, Press, font_size};

use crate::layout::{Cell, Layout, TWO_LINES};
use crate::model::{Model, tile_id};
use crate::words;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let mut held = None;
    for cell in &layout.cells {
        for &(index, slot) in &cell.slots {
            if model.placement[index] != cell.bin {
                if cell.bin.is_some() {
                    picture.add(vacancy(model, &model.puzzle.tiles[index], slot));
                }
                continue;
            }
            let others = layout.cells.iter().filter(|other| other.bin != cell.bin && !model.state.is_solved);
            picture.drops.extend(others.map(|other| drop_zone(model, index, other)));
            let is_held = model.held == Some(index);
            if is_held && let Some(area) = dragged_to(model, slot, picture.size) {
                held = Some(tile(model, index, area));
            } else {
                picture.add(tile(model, index, slot));
            }
        }
    }

    // Add the dragged tile last, so that it is drawn above the others.
    held.into_iter().for_each(|item| picture.add(item));
}

fn dragged_to(model: &Model<'_>, slot: Area, size: Size) -> Option<Area> {
    let at = model.pointer()?;
    let room = size.area().inset(slot.width / 2.0, slot.height / 2.0);
    let center = point(at.x.clamp(room.x, room.right()), at.y.clamp(room.y, room.bottom()));
    Some(Area::around(center, slot.width, slot.height))
}

fn drop_zone(model: &Model<'_>, index: usize, cell: &Cell) -> DropZone {
    let tile = &model.puzzle.tiles[index];
    let bin = model.bin_id(cell.bin);
    let name = Press::PLACE.with(&tile.name).on(bin);
    let entry = Segment::new(words::placing(model, index, cell.bin), model.put(index, cell.bin)).named(name);
    DropZone { item: tile_id(tile), area: cell.area, entry }
}

fn vacancy(model: &Model<'_>, tile: &Tile, area: Area) -> Item {
    let outline = Part::rect(area, 8.0).stroke(model.tile_tone(tile).shade(Shade::Strong), 1.0).dash(Dash::Dashed);
    let name = text(area.center(), format!("P{}", tile.partition)).dim().middle();
    Item::new(format!("vacancy:{}", tile.name)).with(outline).with(name).cause()
}

fn tile(model: &Model<'_>, index: usize, area: Area) -> Item {
    let tile = &model.puzzle.tiles[index];
    let bin = model.placement[index];
    let is_held = model.held == Some(index);
    let tone = model.tile_tone(tile);
    let topic = &model.puzzle.topics[tile.topic];

    // The outline shows whether the tile is held, is in a failed rack or has moved.
    let body = Part::rect(area, 8.0).fill(tone.shade(Shade::Soft));
    let body = if is_held {
        body.stroke(Tone::Accent, 3.0)
    } else if model.is_down(bin) {
        body.fill(Tone::Panel).stroke(Tone::Bad, 1.5).dash(Dash::Dashed)
    } else if model.shows_owners() && boardlab::is_moved(&model.puzzle, tile, bin) {
        body.stroke(Tone::Ink, 2.0)
    } else {
        body.stroke(tone.shade(Shade::Strong), 1.0)
    };

    // Screen readers announce the tile, its bin and its note, unless the note only repeats the topic's name.
    let mut spoken = vec![words::tile(model, tile), model.titles(bin)[0].clone()];
    spoken.extend(note(model, index).into_iter().take(1).filter(|note| note != topic));
    spoken.extend(is_held.then(|| "picked up".to_owned()));

    // Lesson text can refer to the tile by its partition or its topic.
    let item = Item::new(tile_id(tile))
        .with(body)
        .with_all(face(model, index, area))
        .named(format!("partition:{topic}-{}", tile.partition), tone)
        .named(format!("topic:{topic}"), tone)
        .label(spoken.join(", "))
        .inside(model.bin_id(bin))
        .tilted(if is_held { 6.0 } else { 0.0 })
        .floating()
        .cause();
    if model.state.is_solved {
        return item;
    }

    // Tiles may cover most of a bin, so a tap on a tile is treated as a tap on its bin.
    let put = model.put_held(bin).filter(|action| matches!(action, Action::View(ViewChange::Board(_))));
    item.named("tile", Tone::Ink).on_click(put.unwrap_or_else(|| Action::View(ViewChange::Select(tile_id(tile)))))
}

fn face(model: &Model<'_>, index: usize, area: Area) -> Vec<Part> {
    let tile = &model.puzzle.tiles[index];
    let center = area.center();
    if area.height < TWO_LINES {
        return vec![text(center, words::abbreviation(model, tile)).bold().middle().into()];
    }
    let size = (area.height * 0.3).round().max(font_size::LARGE);
    let name = |at| Part::from(Font::bold(size).text(at, format!("P{}", tile.partition)).middle());
    let upper = center.offset(0.0, -8.0);
    let lower = center.offset(0.0, size * 0.6 + 0.5);
    let note = note(model, index);
    if tile.is_leader {
        vec![name(upper), Part::icon(Icon::Crown, lower, 14.0, Tone::Ink)]
    } else if note.is_empty() {
        vec![name(center)]
    } else {
        vec![name(upper), Font::SMALL.fit(lower, &note, area.width - 1.0).middle().into()]
    }
}

/// Returns alternative texts for a tile's second line, longest first.
fn note(model: &Model<'_>, index: usize) -> Vec<String> {
    let puzzle = &model.puzzle;
    let tile = &model.puzzle.tiles[index];
    let is_away = tile.home.is_some() && tile.home != model.placement[index];
    if model.shows_load() {
        vec![format!("{}%", boardlab::load(puzzle, [tile]))]
    } else if puzzle.topics.len() > 1 {
        vec![puzzle.topics[tile.topic].clone()]
    } else if is_away && model.shows_owners() && model.kind != BoardKind::Replicas {
        let [_, owner] = model.titles(tile.home);
        vec![format!("from {owner}"), owner]
    } else {
        Vec::new()
    }
}
