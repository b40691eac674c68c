//! Draws the tiles and the empty slots, and lists the drop targets of each tile.
//!
//! A board is a puzzle in which the learner places tiles (partitions or replicas) in bins (consumers or brokers).

use boardlab::Tile;
use moves::board::BoardKind;
use parts::tag::{self, State};
use picture::{Action, Area, DropZone, Item, Part, Picture, Segment, Size, Tone, ViewChange, point};
use viewkit::{Font, Press};

use crate::layout::{Cell, Layout, TWO_LINES};
use crate::model::{Model, tile_id};
use crate::words;

/// The height of the note below a tag.
const NOTE: f32 = 16.0;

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
    let name = tag::short_name(tile.partition);
    let place = tag_area(area, has_notes(model));
    Item::new(format!("vacancy:{}", tile.name)).with_all(tag::parts(place, &name, State::Left)).cause()
}

/// The tag takes the top of its slot if there may be a note below it. The whole slot takes a tap.
fn tag_area(slot: Area, has_note: bool) -> Area {
    let has_note = has_note && slot.height >= TWO_LINES;
    let room = slot.split_bottom(if has_note { NOTE } else { 0.0 }, 0.0).1;
    Area::around(room.center(), room.width, room.height.min(room.width * 0.7))
}

fn tile(model: &Model<'_>, index: usize, area: Area) -> Item {
    let tile = &model.puzzle.tiles[index];
    let bin = model.placement[index];
    let is_held = model.held == Some(index);
    let topic = &model.puzzle.topics[tile.topic];

    // Screen readers announce the tile, its bin and its note, unless the note only repeats the topic's name.
    let mut spoken = vec![words::tile(model, tile), model.titles(bin)[0].clone()];
    spoken.extend(note(model, index).into_iter().take(1).filter(|note| note != topic));
    spoken.extend(is_held.then(|| "picked up".to_owned()));

    // Lesson text can refer to the tile by its partition or its topic.
    let item = Item::new(tile_id(tile))
        .with(Part::rect(area, 8.0))
        .with_all(face(model, index, area))
        .named(format!("partition:{topic}-{}", tile.partition), Tone::Ink)
        .named(format!("topic:{topic}"), Tone::Ink)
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

/// The tag stands out if it is held or has moved, and is dashed without an owner or in a failed rack.
fn face(model: &Model<'_>, index: usize, area: Area) -> Vec<Part> {
    let tile = &model.puzzle.tiles[index];
    let bin = model.placement[index];
    let has_moved = bin.is_some() && model.shows_owners() && boardlab::is_moved(&model.puzzle, tile, bin);
    let state = match bin {
        _ if model.held == Some(index) => State::Moved,
        _ if model.is_down(bin) => State::Harmed,
        _ if tile.is_leader => State::Leader,
        _ if has_moved => State::Moved,
        None => State::Unowned,
        Some(_) => State::Plain,
    };
    let place = tag_area(area, has_notes(model));
    if area.height < TWO_LINES {
        return tag::parts(place, &words::abbreviation(model, tile), state);
    }
    let mut parts = tag::parts(place, &tag::short_name(tile.partition), state);
    let line = Area { y: place.bottom() + 1.0, height: NOTE, ..area };
    parts
        .extend(area.holds(line.inset(0.0, 1.0)).then(|| Font::SMALL.centered(line, &note(model, index)).dim().into()));
    parts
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

/// Whether any tile may have a note.
fn has_notes(model: &Model<'_>) -> bool {
    let shows_owners = model.shows_owners() && model.kind != BoardKind::Replicas;
    model.puzzle.topics.len() > 1 || model.shows_load() || shows_owners
}
