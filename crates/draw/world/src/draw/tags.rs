//! Draws the tags of a client or a broker, and the arrows between tags.

use ordering::Order;
use parts::{tag, wire};
use picture::along;
use picture::curve;
use picture::{Align, Area, Font, Item, Part, Picture, Point, Shape, Text, Tone, point};

use crate::Tag;
use crate::plan::block::GAP;

/// The room for the number of tags that do not fit.
const COUNT_WIDTH: f32 = 26.0;
/// More arrows than this would tangle, unless each has a column of its own.
const ARROWS_MAX: usize = 3;
/// The points at which an arrow is checked for words in its way.
const SAMPLES: u8 = 48;
/// How far an arrow bends to the right to pass the words between its tags.
const DETOUR: f32 = 22.0;

/// Lays out as many tags as fit in rows, and counts the others. Their names are shortened together.
pub fn draw_tags(picture: &mut Picture, tags: &[Tag], area: Area, height: f32, align: Align, owner: &str) {
    let mut tags = Vec::from_iter(tags);
    let rows = (((area.height + GAP) / (height + GAP) + 0.01) as usize).max(1);
    let name = |own: &Tag, wording: usize| own.wordings[wording.min(own.wordings.len() - 1)].clone();
    let lay_out = |tags: &[&Tag], wording: usize, kept: f32| {
        let mut places: Vec<Area> = Vec::new();
        let mut row = 0;
        let mut left = 0.0;
        for own in tags {
            let width = tag::width(&name(own, wording), height);
            if left + width > area.width + 0.5 && row + 1 < rows {
                row += 1;
                left = 0.0;
            }
            if left + width + if row + 1 == rows { kept } else { 0.0 } > area.width + 0.5 {
                break;
            }
            places.push(Area::new(area.x + left, area.y + (height + GAP) * row as f32, width, height));
            left += width + GAP;
        }
        places
    };
    let last = tags.iter().map(|own| own.wordings.len() - 1).max().unwrap_or(0);
    let wording = (0..last).find(|wording| lay_out(&tags, *wording, 0.0).len() == tags.len()).unwrap_or(last);
    let mut places = lay_out(&tags, wording, 0.0);
    if places.len() < tags.len() {
        tags.retain(|own| !own.state.is_ghost());
        places = lay_out(&tags, wording, 0.0);
    }
    if places.len() < tags.len() {
        // Those that are changing owners must stay in sight.
        tags.order_by_key(|own| !own.state.is_changing());
        places = lay_out(&tags, wording, COUNT_WIDTH + GAP);
    }

    let hidden = tags.len() - places.len();
    let end = places.iter().map(|place| place.right()).fold(area.x, f32::max);
    let shift = if align == Align::Middle && hidden == 0 { (area.right() - end) / 2.0 } else { 0.0 };
    for (own, place) in tags.iter().zip(&places) {
        picture.add(own.item.clone().with_all(tag::parts(place.moved(shift, 0.0), &name(own, wording), own.state)));
    }
    if hidden > 0 {
        let start = places
            .last()
            .map_or(area.at(0.0, 0.0).offset(0.0, height / 2.0), |last| last.at(1.0, 0.5).offset(GAP, 0.0));
        let count = Font::SMALL.whole(start, &[format!("+{hidden}")], area.right() - start.x);
        let mut note = Item::new(format!("more-tiles:{owner}")).with(Part::rect(area.inset(-2.0, -2.0), 0.0));
        note.names.extend(tags[places.len()..].iter().flat_map(|own| own.item.names.iter().cloned()));
        picture.add(note.with_all(count.map(Text::dim)).cause());
    }
}

/// Draws a dotted arrow to each tag that has a source. An arrow that would cross words or a button is left out.
pub fn draw_arrows<'a>(picture: &mut Picture, tags: impl Iterator<Item = &'a Tag>, has_columns: bool) {
    let targets = Vec::from_iter(tags.filter(|own| own.source.is_some()));
    if targets.is_empty() || (targets.len() > ARROWS_MAX && !has_columns) {
        return;
    }
    let parts = picture.items.iter().flat_map(|item| &item.parts);
    let texts = parts.filter(|part| matches!(part.shape, Shape::Text(_))).map(Part::bounds);
    let words = Vec::from_iter(texts.chain(picture.controls.iter().map(|control| control.area)));
    let is_free = |way: &Vec<Point>| {
        let mut samples = (0..=SAMPLES).map(|step| along(way, f32::from(step) / f32::from(SAMPLES)));
        samples.all(|at| words.iter().all(|line| !line.contains(at)))
    };
    for target in targets {
        let Some(way) = ways_to(picture, target, !has_columns).into_iter().flatten().find(is_free) else { continue };
        let arrow = Item::new(format!("handover:{}", target.item.id)).with_all(wire::moving(way, Tone::Accent.into()));
        picture.add(arrow.guiding());
    }
}

/// The direct way to a tag from its source, and one that passes on their right.
fn ways_to(picture: &Picture, target: &Tag, may_detour: bool) -> Option<Vec<Vec<Point>>> {
    let ends = [picture.item(target.source.as_ref()?)?, picture.item(&target.item.id)?];

    // An arrow keeps clear of the note below a tag.
    let [from, to] = ends.map(|end| end.body().map(|body| Area { height: end.bounds().height, ..body }));
    let (from, to) = from.zip(to)?;
    let middle = |tag: Area| tag.center().x - 3.0;
    let below = |tag: Area| point(middle(tag), tag.bottom() + 4.0);
    let above = |tag: Area| point(middle(tag), tag.y - 4.0);
    if (from.y - to.y).abs() < 1.0 {
        return Some(vec![wire::hop(below(from), below(to), -12.0)]);
    }
    let [start, end] = if from.y < to.y { [below(from), above(to)] } else { [above(from), below(to)] };
    let direct = ((start.y - end.y).abs() >= 10.0).then(|| wire::down(start, end));

    let sides = [from, to].map(|tag| tag.at(1.0, 0.5).offset(3.0, 0.0));
    let turns = sides.map(|side| point((sides[0].x.max(sides[1].x) + DETOUR).min(picture.size.width - 2.0), side.y));
    let detour = may_detour.then(|| curve([sides[0], turns[0], turns[1], sides[1]]));
    Some(direct.into_iter().chain(detour).collect())
}
