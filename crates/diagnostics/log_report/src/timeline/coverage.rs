//! Draws gray stripes where the logs do not show who owned a partition.

use client_logs::incident::{Lane, Ownership, Timeline};
use group_views::Bars;
use picture::{Area, Face, Item, Part, Picture, Shade, Text, Tone, font, point, text};
use viewkit::font_size;

use super::ruler::{CLOCK_Y, UNCOVERED};
use super::window::{Window, time};

/// The height of the striped band when many partitions are drawn as one chart.
const STRIP_HEIGHT: f32 = 7.0;
const CHIP_HEIGHT: (f32, f32) = (15.0, 18.0);
/// The gap between a bar and its owner label, so that the label does not look like a part of the bar.
const CHIP_GAP: f32 = 6.0;

pub fn stripes(area: Area) -> Part {
    Part::hatch(area, 0.0, Tone::Wire).opacity(0.55)
}

pub fn draw(picture: &mut Picture, timeline: &Timeline, window: &Window, bars: &Bars<'_>) {
    let item = Item::new(UNCOVERED);
    let shows_owners = bars.ledger.rows.iter().any(|row| !row.spans.is_empty());
    if !shows_owners && !bars.is_dense() {
        let wordings = ["These logs do not show who owned the partitions", "Owners are not logged"];
        let words = font::first_that_fits(&wordings, font_size::SMALL, Face::Sans, bars.area.width - 16.0);
        let note = text(bars.area.center(), words).size(font_size::SMALL).dim().middle();
        let plate = Part::rect(note.bounds().inset(-6.0, -4.0), 4.0).fill(Tone::Panel);
        return picture.add(item.with(stripes(bars.area)).with(plate).with(note).label(wordings[0]));
    }
    let across = |row: Area, (from, to): (i64, i64)| {
        let (left, right) = (bars.axis.x(time(from)), bars.axis.x(time(to)));
        (right - left >= 1.0).then(|| stripes(Area { x: left, width: right - left, ..row }))
    };
    let mut parts = Vec::new();
    if bars.is_dense() {
        let strip = Area { y: bars.area.y - STRIP_HEIGHT, height: STRIP_HEIGHT, ..bars.area };
        let all = timeline.lanes.iter().flat_map(|lane| holes(lane, window)).collect();
        parts.extend(merged(all).into_iter().filter_map(|hole| across(strip, hole)));
    } else {
        for (row, lane) in timeline.lanes.iter().enumerate() {
            parts.extend(holes(lane, window).into_iter().filter_map(|hole| across(bars.lane(row), hole)));
        }
    }
    if !parts.is_empty() {
        picture.add(item.with_all(parts).label("The logs do not cover some of this time"));
    }
}

/// Returns the periods in the window during which the partition's owner is unknown.
fn holes(lane: &Lane, window: &Window) -> Vec<(i64, i64)> {
    let (mut holes, mut known_until) = (Vec::new(), window.from_ms);
    for span in window.spans(lane).filter(|span| span.ownership != Ownership::NotCovered) {
        holes.push((known_until, span.from_ms));
        known_until = span.to_ms;
    }
    holes.push((known_until, window.to_ms));
    holes.retain(|(from, to)| from < to);
    holes
}

fn merged(mut holes: Vec<(i64, i64)>) -> Vec<(i64, i64)> {
    holes.sort_unstable();
    holes.dedup_by(|next, kept| {
        let overlaps = next.0 <= kept.1;
        if overlaps {
            kept.1 = kept.1.max(next.1);
        }
        overlaps
    });
    holes
}

/// Draws the area after the last log line. This area shows the final owners, because logs often end with the
/// assignment.
pub fn draw_end(picture: &mut Picture, timeline: &Timeline, bars: &Bars<'_>, tail: Area) {
    let small = |label: Text| label.size(font_size::SMALL);
    let title = font::first_that_fits(&["Logs end", "End"], font_size::SMALL, Face::Sans, tail.width);
    let mut item = Item::new("end").with(stripes(tail)).label("The logs end here");
    item = item.with(small(text(point(tail.center().x, CLOCK_Y), title)).dim().middle());
    let lanes = if bars.is_dense() { &[] } else { &timeline.lanes[..] };
    for (row, lane) in lanes.iter().enumerate() {
        let Some(Ownership::Owned(member)) = lane.spans.last().map(|span| span.ownership) else { continue };
        let row = Area { x: tail.x + CHIP_GAP, width: tail.width - CHIP_GAP, ..bars.lane(row) };
        let names = [bars.roster.label(member).to_owned(), bars.roster.initial(member)];
        let name = font::first_that_fits(&names, font_size::SMALL, Face::Sans, row.width - 8.0);
        let label = small(text(row.at(0.0, 0.5).offset(5.0, 0.0), name));
        let label = (row.height >= CHIP_HEIGHT.0).then_some(label);
        let width = label.as_ref().map_or(0.0, Text::width) + 8.0;
        let chip = Area { x: row.x, ..Area::around(row.center(), width, row.height.min(CHIP_HEIGHT.1)) };
        let fills = [Tone::Panel.into(), bars.roster.tone(member).shade(Shade::Soft)];
        item = item.with_all(fills.map(|fill| Part::rect(chip, chip.height / 3.0).fill(fill))).with_all(label);
    }
    picture.add(item);
}
