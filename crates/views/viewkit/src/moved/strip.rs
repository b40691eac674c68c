//! The strip under a picture that gives the reason for one placement in each of the two runs.

use keymap::descriptions::hash_function;
use messages::tr;
use partitioner::Decision;
use parts::record::Record;
use picture::{Area, Dash, Icon, Item, Part, Picture, Shade, Size, Tone};
use run_stats::Route;

use super::{MovedKey, MovedKeys};
use crate::layout::UNLIMITED;
use crate::{Font, Input, gap, logs};

pub const STRIP_HEIGHT: f32 = 52.0;
/// A narrower strip has no room for its chip.
const CHIP_FROM: f32 = 520.0;
const CHIP: f32 = 104.0;
const ARROW: f32 = 26.0;
const WIDTH_MAX: f32 = 860.0;

/// One run's reason. Both lines have several wordings, longest first.
pub struct Side {
    pub title: Vec<String>,
    pub reason: Vec<String>,
}

/// Draws the chip of a key or a partition, the other run's reason in a dashed box, and this run's in a filled one.
pub fn strip(area: Area, chip: &dyn Fn(Area) -> Vec<Part>, tone: Tone, sides: &[Side; 2]) -> Item {
    let rule = Part::line([area.at(0.0, 0.0), area.at(1.0, 0.0)], Tone::Line, 1.0);
    let margin = if area.width < CHIP_FROM { 8.0 } else { 16.0 };
    let row = area.inset(margin, 0.0).split_top(gap::MEDIUM, 0.0).1;
    let row = Area { width: row.width.min(WIDTH_MAX), height: row.height - gap::TIGHT, ..row };
    let has_chip = area.width >= CHIP_FROM;
    let (head, boxes) = if has_chip { row.split_left(CHIP, gap::LARGE) } else { row.split_left(0.0, 0.0) };
    let mut item = Item::new("moved-strip").with(rule).with(Part::icon(Icon::Arrow, boxes.center(), 13.0, Tone::Dim));
    if has_chip {
        item = item.with_all(chip(head.inset(0.0, 6.0)));
    }
    for (index, side) in sides.iter().enumerate() {
        let frame = boxes.column(index, 2, ARROW);
        let body = Part::rect(frame, 8.0).stroke(tone.shade(Shade::Vivid), 1.0);
        let body = if index == 0 { body.dash(Dash::Dashed) } else { body.fill(tone.shade(Shade::Wash)) };
        let lines = frame.inset(8.0, 3.0);
        let title = Font::SMALL.left(lines.row(0, 2, 0.0), &side.title).dim();
        item = item.with(body).with(title).with(Font::SMALL.left(lines.row(1, 2, 0.0), &side.reason));
    }
    let sentences = sides.iter().map(|side| tr!("{label}: {value}.", label = side.title[0], value = side.reason[0]));
    item.label(messages::paragraph(&Vec::from_iter(sentences)))
}

/// Whether a picture with keys asks for the strip's height. It does so before the first switch too, so that the widget
/// keeps its height.
fn wants_strip(input: &Input<'_>) -> bool {
    input.subject.options.switches_keys && input.subject.titles.is_empty()
}

/// Adds the strip's height to that of a view.
pub fn measure_strip(input: &Input<'_>, height: f32) -> f32 {
    if wants_strip(input) { height + STRIP_HEIGHT } else { height }
}

/// Draws a view's body, and below it the hashes of the selected key if the body can spare the height.
///
/// `measure` returns the height that the body needs.
pub fn above_strip(
    input: &Input<'_>,
    is_drawn: &dyn Fn(&str) -> bool,
    measure: &dyn Fn(&Input<'_>) -> f32,
    body: &dyn Fn(&Input<'_>) -> Picture,
) -> Picture {
    let moved = MovedKeys::new(input, is_drawn);
    let (area, rest) = input.size.area().split_bottom(STRIP_HEIGHT, 0.0);
    let has_room = || measure(&Input { size: Size::new(rest.width, UNLIMITED), ..*input }) <= rest.height + 0.5;
    let item = moved.selected().filter(|_| has_room()).and_then(|entry| key_strip(input, entry, area));
    let Some(item) = item else { return body(input) };
    let mut picture = body(&Input { size: Size::new(rest.width, rest.height), ..*input });
    picture.size = input.size;
    picture.add(item);
    picture
}

/// Returns `None` unless both runs have hashed the key.
fn key_strip(input: &Input<'_>, entry: &MovedKey, area: Area) -> Option<Item> {
    let key = logs::key_label(Some(&entry.key));
    let unnamed = [input.was_here().swap_remove(0), tr!("In this run").to_owned()];
    let titles = input.compared_titles().map_or(unnamed, |titles| titles.map(|setting| tr!("With {setting}")));
    let side = |index: usize, partition: u32| {
        // Without a chip, the title names the key.
        let named = (area.width < CHIP_FROM).then(|| format!("{key} · {}", titles[index]));
        let title = named.into_iter().chain([titles[index].clone()]).collect();
        Some(Side { title, reason: arithmetic(&entry.bytes, entry.routes[index], partition)? })
    };
    let style = input.run().keys.of(Some(&entry.key));
    let chip = |area: Area| Record::new(key, style).parts(area);
    Some(strip(area, &chip, style.tone, &[side(0, entry.before)?, side(1, entry.now)?]))
}

/// Returns the wordings of the calculation that has led to a partition.
fn arithmetic(key: &[u8], route: Route, partition: u32) -> Option<Vec<String>> {
    let Route::Hashed { client, partitions } = route else { return None };
    let Decision::Hashed(hashed) = partitioner::client(client)?.explain(Some(key), partitions).decision else {
        return None;
    };
    let function = hash_function(hashed.function);
    let bar = if hashed.remainder.is_some_and(|remainder| remainder < 0) { "|" } else { "" };
    let division = |dividend: &str| format!("{bar}{dividend} mod {partitions}{bar} = {partition}");
    let whole = hashed
        .dividend
        .map(|dividend| tr!("{label}: {value}", label = function, value = division(&dividend.to_string())));
    (hashed.partition == partition).then(|| whole.into_iter().chain([division(function), division("…")]).collect())
}
