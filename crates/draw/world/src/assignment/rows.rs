//! Draws an assignment that has a row for each member.

use parts::frame::PADDING;
use parts::wire::{self, Look};
use parts::{client, tag};
use picture::{Align, Area, Font, Item, Part, Picture, point};

use super::Assignment;
use super::grid::{Grid, NOTE_HEIGHT, TOPIC_GAP};
use crate::draw::clients::{draw_client, draw_frame};
use crate::draw::tags::{draw_arrows, draw_tags};
use crate::plan::block::Block;
use crate::plan::crowd::{PlacedClient, PlacedGroup};
use crate::{Client, Tag};

/// The most that spare height adds between two rows.
const AIR_MAX: f32 = 26.0;

pub fn draw(picture: &mut Picture, assignment: &Assignment, grid: &Grid, area: Area) {
    let group = assignment.group();
    let count = group.members.len() as f32;
    let air = ((area.height - grid.height) / count.max(1.0)).clamp(0.0, AIR_MAX);
    let width = if assignment.is_compared { area.width } else { grid.width() };
    let whole = Area::around(area.center(), width, grid.height + air * count);
    let members = Area { x: whole.x + grid.width() - grid.members, width: grid.members, ..whole };

    // The group's frame lies under the topics if it holds them.
    let frame = if grid.is_apart { members } else { whole };
    let header = Area::new(frame.x + PADDING + 2.0, frame.y + 4.0, frame.width - 2.0 * PADDING - 2.0, 24.0);
    draw_frame(picture, group, &PlacedGroup { group: 0, area: frame, header, addition: None });
    let columns = draw_topics(picture, assignment, grid, whole);

    // While no partition is unassigned, the rows share that line's height.
    let mut rest = whole.split_top(grid.header, 0.0).1.split_bottom(4.0, 0.0).1;
    if !assignment.unassigned.is_empty() {
        let line;
        (line, rest) = rest.split_top(grid.tag.height + grid.row_gap, 4.0);
        draw_unassigned(picture, assignment, grid, &columns, line);
    }
    let kept = group.members.iter().flat_map(|member| place_tags(grid, &columns, &member.tags, 0.0));
    let sources = Vec::from_iter(kept.filter(|(own, _)| own.state.is_ghost()).map(|(own, _)| &own.item.id));
    for (index, (member, block)) in group.members.iter().zip(&grid.blocks).enumerate() {
        let band = rest.row(index, group.members.len(), 0.0);
        let mut block = block.clone();
        block.shift(members.x + if grid.is_apart { PADDING } else { 0.0 }, band.center().y - grid.row / 2.0);
        let top = block.center.y - grid.tag.height / 2.0;
        let height = band.bottom() + (band.height - grid.row) / 2.0 - top;
        let tags = Vec::from_iter(member.tags.iter().map(|own| with_origin(own, &sources)));
        let placed = place_tags(grid, &columns, &tags, top);

        draw_wire(picture, member, &block, &placed);
        draw_client(picture, &PlacedClient { group: 0, client: member, block, frame: Some(frame) });
        let line = if grid.lines == 1 { height } else { grid.pitch.height };
        draw_placed(picture, grid, &columns, &placed, line >= grid.tag.height + NOTE_HEIGHT);
    }
    draw_arrows(picture, group.members.iter().flat_map(|member| &member.tags), grid.has_columns);
}

/// A tag whose source is not among those that are drawn names it in its note.
fn with_origin(tag: &Tag, sources: &[&String]) -> Tag {
    let has_source = tag.source.as_ref().is_some_and(|id| sources.contains(&id));
    let origin = tag.origin.clone().filter(|_| !has_source);
    Tag { note: tag.note.clone().or(origin), ..tag.clone() }
}

/// Draws the frames or the headings of the topics, and returns the room for each one's tags.
fn draw_topics(picture: &mut Picture, assignment: &Assignment, grid: &Grid, whole: Area) -> Vec<Area> {
    let mut columns = Vec::new();
    let mut rest = whole;
    for (topic, (_, width)) in assignment.topics.iter().zip(&grid.topics) {
        let area;
        (area, rest) = rest.split_left(*width, TOPIC_GAP);
        let inner = if grid.is_apart { area.inset(PADDING, 0.0) } else { area.split_left(PADDING, 0.0).1 };
        let item = topic.item.clone();
        if grid.is_apart {
            picture.add(item.with_all(topic.frame.parts(area, Area { y: area.y + 4.0, height: 24.0, ..inner }).0));
        } else {
            let line = Area { y: area.y + grid.header - NOTE_HEIGHT - 2.0, height: NOTE_HEIGHT, ..inner };
            let heading = (assignment.topics.len() > 1).then(|| Font::SMALL.left(line, &topic.frame.title).dim());
            let body = Part::rect(inner.split_top(line.y - area.y, 0.0).1, 8.0);
            picture.add(item.with(body).with_all(heading));
        }
        columns.push(inner);
    }
    columns
}

fn draw_unassigned(picture: &mut Picture, assignment: &Assignment, grid: &Grid, columns: &[Area], line: Area) {
    let top = line.center().y - grid.tag.height / 2.0;
    if grid.has_columns {
        return draw_placed(picture, grid, columns, &place_tags(grid, columns, &assignment.unassigned, top), false);
    }
    for (place, column) in columns.iter().enumerate() {
        let own = assignment.unassigned.iter().filter(|own| own.key.0 == place);
        let tags = Vec::from_iter(own.map(|own| Tag { wordings: vec![tag::short_name(own.key.1)], ..own.clone() }));
        let area = Area { y: top, height: grid.tag.height, ..*column };
        draw_tags(picture, &tags, area, area.height, Align::Start, &format!("unassigned:{place}"));
    }
}

/// The places of the tags of one row. Without columns, those that only mark a place are left out if the row is full.
fn place_tags<'a>(grid: &Grid, columns: &[Area], tags: &'a [Tag], top: f32) -> Vec<(&'a Tag, Area)> {
    let mut placed = Vec::new();
    for (place, (column, (across, _))) in columns.iter().zip(&grid.topics).enumerate() {
        let mut own = Vec::from_iter(tags.iter().filter(|own| own.key.0 == place));
        if !grid.has_columns && own.len() > across * grid.lines {
            own.retain(|own| own.state != tag::State::Left);
        }
        if !grid.has_columns && own.len() > across * grid.lines {
            own.retain(|own| !own.state.is_ghost());
        }
        for (index, own) in own.into_iter().enumerate() {
            let slot = if grid.has_columns { own.key.1 as usize } else { index };
            let x = column.x + grid.pitch.width * (slot % across) as f32;
            let y = top + grid.pitch.height * (slot / across) as f32;
            placed.push((own, Area::new(x, y, grid.tag.width, grid.tag.height)));
        }
    }
    placed
}

/// Draws tags with their notes. A note may reach as far as the next one, and equal notes of unowned tags are one.
fn draw_placed(picture: &mut Picture, grid: &Grid, columns: &[Area], placed: &[(&Tag, Area)], has_notes: bool) {
    let is_repeat = |index: usize| {
        let (own, area) = placed[index];
        let before = placed[..index].iter().rfind(|(other, _)| other.key.0 == own.key.0);
        let is_same = |(other, place): &(&Tag, Area)| other.note == own.note && place.y == area.y;
        own.state == tag::State::Unowned && before.is_some_and(is_same)
    };
    for (index, (own, area)) in placed.iter().enumerate() {
        let mut item = own.item.clone().with_all(tag::parts(*area, &tag::short_name(own.key.1), own.state));
        if let Some(note) = own.note.as_ref().filter(|_| has_notes && !is_repeat(index)) {
            let mut later = (index + 1..placed.len()).filter(|next| placed[*next].1.y == area.y);
            let next = later.find(|next| placed[*next].0.note.is_some() && !is_repeat(*next));
            let edge = columns[own.key.0].right() + if grid.is_apart { PADDING - 2.0 } else { TOPIC_GAP };
            let end = next.map_or(edge, |next| edge.min(placed[next].1.x - 1.0));
            let at = point(area.x, area.bottom() + NOTE_HEIGHT / 2.0 + 1.5);
            item = item.with_all(Font::SMALL.whole(at, &note.wordings, end - area.x).map(|it| it.tone(note.tone)));
        }
        picture.add(item.counting());
    }
}

/// The wire that passes through a member's tags to its avatar. It is dotted while the member reads none of them.
fn draw_wire(picture: &mut Picture, member: &Client, block: &Block, placed: &[(&Tag, Area)]) {
    let mut own = placed.iter().filter(|(own, _)| !own.state.is_ghost());
    let Some(start) = own.clone().map(|(_, area)| area.right()).reduce(f32::min) else { return };
    let is_running = matches!(member.state, Some(client::State::Running | client::State::New));
    let look = match own.any(|(own, _)| own.state != tag::State::Unowned) && is_running {
        false => Look::Unused,
        true if member.state == Some(client::State::New) => Look::Accented,
        true => Look::Resting,
    };
    let ends = vec![point(start + 2.0, block.center.y), block.center.offset(-block.radius - 6.0, 0.0)];
    picture.add(Item::new(format!("wire:{}", member.item.id)).with(wire::part(ends, look, true)));
}
