//! The note in the transit area that says for how long the partitions there have not been read.

use engine::sorting::Order;
use picture::{Area, Face, Item, Part, Tone, font, point, text};
use viewkit::font_size;

use super::layout::Layout;
use super::model::Model;

/// The room that the note leaves around tiles and trails.
const MARGIN: f32 = 14.0;

/// The widest stretch of `lane` that is clear of everything in `taken`.
pub fn widest_gap(lane: Area, taken: &[Area]) -> Area {
    let mut taken = taken.to_vec();
    taken.order_by(|one, other| one.x.total_cmp(&other.x));
    let (mut left, mut widest) = (lane.x, Area { width: 0.0, ..lane });
    for (from, to) in taken.iter().map(|area| (area.x - MARGIN, area.right() + MARGIN)).chain([(lane.right(), 0.0)]) {
        let gap = Area::new(left, lane.y, from.min(lane.right()) - left, lane.height);
        widest = if gap.width >= widest.width && left <= lane.right() { gap } else { widest };
        left = left.max(to);
    }
    widest
}

/// The note on the partitions in `rows`, clear of their tiles and trails in `taken`.
pub fn item(model: &Model<'_>, layout: &Layout, rows: &[usize], taken: &[Area]) -> Item {
    // The first part never moves, so the note changes in place and does not travel across the tiles.
    let anchor = Part::rect(Area::around(layout.transit.center(), 0.0, 0.0), 0.0);
    let item = Item::new("unowned").with(anchor).named("unowned", Tone::Bad).counting();
    if rows.is_empty() {
        return item;
    }
    let since = rows.iter().filter_map(|&row| model.partitions[row].unowned_since).min();
    let bound = if rows.iter().all(|&row| model.partitions[row].unowned_since == since) { "" } else { "up to " };
    let (tone, heading) = match since {
        Some(since) => (Tone::Bad, format!("Not read for {bound}{}", units::duration(model.input.now.since(since).0))),
        None => (Tone::Dim, "Not assigned".to_owned()),
    };
    // It appears together with the first tile that lifts.
    let item = if since == Some(model.input.now) { item.cause() } else { item };
    let line = if layout.is_narrow {
        let top = taken.iter().map(|area| area.y).fold(layout.transit.bottom(), f32::min);
        text(point(layout.transit.center().x + 3.0, (top - 11.0).max(layout.transit.y + 8.0)), "No owner")
            .size(font_size::SMALL)
            .middle()
    } else {
        let gap = widest_gap(layout.transit, taken);
        let words = font::first_that_fits(&[heading.as_str(), "No owner", ""], font_size::LARGE, Face::Bold, gap.width);
        let line = |x: f32| text(gap.at(x, 0.5), words).size(font_size::LARGE).bold();
        if gap.x <= layout.transit.x { line(1.0).end() } else { line(0.0) }
    };
    let plate = Part::rect(line.bounds(), 4.0).fill(Tone::Panel);
    item.with(plate).with(line.tone(tone)).label(heading).inside("coordinator")
}
