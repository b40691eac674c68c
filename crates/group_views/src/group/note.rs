//! The note in the transit area that says how many partitions have no owner, and for how long.

use engine::order::Order;
use picture::{Area, Face, Icon, Item, Part, Tone, font, point, text};

use super::layout::Layout;
use super::model::{Model, Ownership};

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

/// What the note says, each line in several wordings.
struct Wording {
    tone: Tone,
    heading: Vec<String>,
    detail: Vec<String>,
    /// For the column on a phone.
    short: &'static str,
}

fn wording(model: &Model<'_>) -> Wording {
    let (rows, total) = (model.unowned(), model.ledger.count());
    let since = rows.iter().filter_map(|&row| model.partitions[row].unowned_since).min();
    let strings = |wordings: &[&str]| wordings.iter().map(|wording| (*wording).to_owned()).collect();
    let count = units::count(rows.len(), "partition");
    let Some(since) = since else {
        let (tone, heading, short) = match rows.len() {
            _ if total == 0 => (Tone::Dim, "The group's topics do not exist".to_owned(), "No topic"),
            0 => (Tone::Good, "Every partition has an owner".to_owned(), "All owned"),
            _ => (Tone::Dim, format!("{count} not assigned"), "Unassigned"),
        };
        return Wording { tone, heading: strings(&[&heading, short]), detail: Vec::new(), short };
    };
    let heading = format!("No owner for {}", units::duration(model.input.now.since(since).0));
    let detail = match rows.len() {
        1 => strings(&["Nobody is consuming this partition", &format!("1 of {total} stopped")]),
        count if count == total => {
            strings(&[&format!("All {total} partitions have stopped"), &format!("All {total} stopped")])
        }
        _ => strings(&[&format!("Nobody is consuming these {count}"), &format!("{} of {total} stopped", rows.len())]),
    };
    Wording { tone: Tone::Bad, heading: strings(&[&heading, "No owner", ""]), detail, short: "No owner" }
}

/// The note, clear of the tiles and trails in `taken`.
pub fn item(model: &Model<'_>, layout: &Layout, taken: &[Area]) -> Item {
    let Wording { tone, heading, detail, short } = wording(model);
    let label = heading.iter().take(1).chain(detail.first()).cloned().collect::<Vec<_>>().join(". ");
    // The first part never moves, so the note changes in place and does not travel across the tiles.
    let anchor = Part::rect(Area::around(layout.transit.center(), 0.0, 0.0), 0.0);
    let item = Item::new("unowned").named("unowned", Tone::Bad).counting().label(label).inside("coordinator");
    // It turns red together with the first tile that lifts.
    let is_fresh = |place: &Ownership| place.unowned_since.is_none_or(|since| since == model.input.now);
    let item = if tone == Tone::Bad && model.partitions.iter().all(is_fresh) { item.cause() } else { item };
    if layout.is_narrow {
        let above = taken.iter().map(|area| (area.y - 11.0).max(layout.transit.y + 8.0)).reduce(f32::min);
        let at = point(layout.transit.center().x, above.unwrap_or(layout.transit.center().y + 10.0));
        let line = text(at, short).size(12.0).middle().tone(tone);
        let line = if tone == Tone::Bad { line.bold() } else { line };
        let check = (tone == Tone::Good).then(|| Part::icon(Icon::Check, at.offset(0.0, -19.0), 16.0, tone));
        return item.with(anchor).with(line.fit(layout.transit.width + 4.0)).with_all(check);
    }
    let gap = widest_gap(layout.transit, taken);
    if tone == Tone::Good {
        let at = gap.at(0.0, 0.6);
        let line = text(at.offset(24.0, 0.0), &heading[0]).size(14.0).tone(tone);
        return item.with(anchor).with(Part::icon(Icon::Check, at.offset(9.0, 0.0), 16.0, tone)).with(line);
    }
    // It stands next to the tiles that it is about.
    let is_before = gap.x <= layout.transit.x && !taken.is_empty();
    let (x, y) = (if is_before { gap.right() } else { gap.x }, gap.center().y);
    let has_detail = !detail.is_empty() && gap.width >= 100.0;
    let heading = font::first_that_fits(&heading, 15.0, Face::Bold, gap.width);
    let heading = text(point(x, if has_detail { y - 8.0 } else { y }), heading).size(15.0).bold().tone(tone);
    let detail = font::first_that_fits(&detail, 13.0, Face::Sans, gap.width);
    let detail = has_detail.then(|| text(point(x, y + 9.5), detail).dim());
    item.with(anchor)
        .with_all([heading].into_iter().chain(detail).map(|line| if is_before { line.end() } else { line }))
}
