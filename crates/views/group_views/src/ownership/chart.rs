//! What replaces ownership bars when there are too many: the number of partitions that are not read, over time.

use engine::Time;
use engine::sorting::Order;
use picture::{Area, Face, Item, Part, Picture, Shade, Tone, font, point, text};
use viewkit::font_size;

use super::{Bars, Row, Span, reserved, unowned};

/// The narrowest column, in pixels.
const COLUMN: f32 = 4.0;
const COLUMNS_MAX: usize = 160;

/// Adds the chart in the place of the bars.
pub fn draw(bars: &Bars<'_>, picture: &mut Picture, parent: &str) {
    let (area, total) = (bars.area, bars.ledger.rows.len());
    let lane = Item::new(format!("{}:lanes", bars.id)).with(Part::rect(area, 3.0).fill(Tone::Ink.shade(Shade::Trace)));
    let ahead = bars.shows_future.then(|| columns(bars, bars.axis.to, unowned_from)).into_iter().flatten();
    let scale = [(area.y + 7.5, total), (area.bottom() - 7.5, 0)].into_iter().take((area.height / 15.0) as usize);
    let scale =
        scale.map(|(y, count)| text(point(area.x - 6.0, y), count.to_string()).size(font_size::SMALL).dim().end());
    picture
        .add(lane.with_all(ahead.map(|column| Part::rect(column, 0.0).fill(Tone::Bad).opacity(0.2))).with_all(scale));

    let passed = Area { width: bars.axis.x(bars.now) - area.x, ..area };
    let passed = Part::rect(passed, 3.0).fill(Tone::Ink.shade(Shade::Wash));
    picture.add(Item::new(format!("{}:passed", bars.id)).with(passed));
    let mut holders = bars.ledger.rows.iter().flat_map(|row| row.reserved.iter().chain(&row.stalls));
    if let Some(holder) = holders.find_map(|span| span.owner.filter(|_| span.from <= bars.now)) {
        // The red columns cover the lower part of these.
        let unread = columns(bars, bars.now, |_, stop| Some(stop.from));
        let stripes = unread.into_iter().flat_map(|column| reserved(column, 0.0, bars.roster.tone(holder)));
        let item = Item::new(format!("{}:reserved", bars.id)).with(Part::rect(area, 0.0)).with_all(stripes);
        picture.add(item.label("A chart of how many partitions were assigned, but not read").inside(parent));
    }
    let red = columns(bars, bars.now, unowned_from).into_iter().flat_map(|column| unowned(column, 0.0));
    let all = units::count(bars.ledger.count(), "partition");
    let wordings = [format!("Red shows how many of the {all} had no owner"), "Red: without an owner".to_owned()];
    let wording = font::first_that_fits(&wordings, font_size::SMALL, Face::Sans, area.width - 16.0);
    let note = text(point(area.x + 8.0, area.y + 10.0), wording).size(font_size::SMALL).dim();
    let plate = Part::rect(note.bounds().inset(-3.0, 0.0), 4.0).fill(Tone::Panel);
    let note = (area.height >= 20.0).then(|| [plate, note.into()]).into_iter().flatten();
    let counts = Item::new(format!("{}:counts", bars.id)).with(Part::rect(area, 0.0)).with_all(red).with_all(note);
    picture.add(counts.label(format!("A chart of how many of {all} had no owner")).inside(parent));
}

/// When the part of a stop begins in which the coordinator has the partition assigned to nobody.
fn unowned_from(row: &Row, stop: &Span) -> Option<Time> {
    match row.reserved.iter().find(|own| own.from == stop.from) {
        _ if stop.owner.is_some() => None,
        Some(reservation) => Some(reservation.to).filter(|end| *end < stop.to),
        None => Some(stop.from),
    }
}

/// The columns up to `until`. Each counts the partitions with a stop within it, from the time that `start` gives.
fn columns(bars: &Bars<'_>, until: Time, start: fn(&Row, &Span) -> Option<Time>) -> Vec<Area> {
    let (area, axis) = (bars.area, bars.axis);
    let count = ((area.width / COLUMN) as usize).clamp(1, COLUMNS_MAX);
    let width = area.width / count as f32;
    let column = |time: Time| (((axis.x(time) - area.x) / width) as usize).min(count - 1);
    let mut steps = vec![0i32; count + 1];
    for row in &bars.ledger.rows {
        let mut counted_to = 0;
        let on_axis = row.stops(true).filter(|stop| stop.to >= axis.from);
        let mut stops = Vec::from_iter(on_axis.filter_map(|stop| Some((start(row, stop)?, stop.to))));
        stops.order();
        for (from, to) in stops.into_iter().filter(|(from, _)| *from <= until) {
            let first = column(from).max(counted_to);
            counted_to = (column(to.min(until)) + 1).max(first);
            steps[first] += 1;
            steps[counted_to] -= 1;
        }
    }
    let (mut found, mut level): (Vec<Area>, i32) = (Vec::new(), 0);
    for (index, &step) in steps[..count].iter().enumerate() {
        level += step;
        let height = (area.height * level as f32 / bars.ledger.rows.len() as f32).max(3.0);
        match found.last_mut() {
            _ if level == 0 => {}
            Some(last) if step == 0 => last.width += width,
            _ => found.push(Area::new(area.x + width * index as f32, area.bottom() - height, width, height)),
        }
    }
    found
}
