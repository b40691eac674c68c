//! What replaces ownership bars when there are too many: the number of partitions that are not read, over time.

use engine::Time;
use messages::{tr, trn};
use ordering::Order;
use picture::{Area, Item, Part, Picture, Shade, Tone, point};
use viewkit::Font;

use super::{Bars, Cause, reserved};

/// The narrowest column, in pixels.
const COLUMN: f32 = 4.0;
const COLUMNS_MAX: usize = 160;

/// Adds the chart in the place of the bars.
pub fn draw(bars: &Bars<'_>, picture: &mut Picture, parent: &str) {
    let area = bars.area;
    let total = bars.ledger.rows.len();
    let is_unowned = |cause| matches!(cause, Cause::NoOwner | Cause::Loading);

    // The background has the scale and, in a pale color, the future.
    let lane = Item::new(format!("{}:lanes", bars.id)).with(Part::rect(area, 3.0).fill(Tone::Ink.shade(Shade::Trace)));
    let ahead = bars.shows_future.then(|| columns(bars, bars.axis.to, is_unowned)).into_iter().flatten();
    let scale = [(area.y + 7.5, total), (area.bottom() - 7.5, 0)].into_iter().take((area.height / 15.0) as usize);
    let scale = scale.map(|(y, count)| Font::SMALL.text(point(area.x - 6.0, y), count.to_string()).dim().end());
    picture.add(
        lane.with_all(ahead.map(|column| Part::rect(column, 0.0).fill(Tone::Accent).opacity(0.2))).with_all(scale),
    );

    // Shade the time that has passed.
    let passed = Area { width: bars.axis.x(bars.now) - area.x, ..area };
    let passed = Part::rect(passed, 3.0).fill(Tone::Ink.shade(Shade::Wash));
    picture.add(Item::new(format!("{}:passed", bars.id)).with(passed));

    // Partitions that were assigned but not read are striped in a member's color.
    if let Some(holder) = bars.causes().into_iter().find_map(Cause::holder) {
        // The blue columns cover the lower part of these.
        let unread = columns(bars, bars.now, |cause| !cause.precedes_reading());
        let stripes = unread.into_iter().flat_map(|column| reserved(column, 0.0, bars.roster.tone(holder)));
        let item = Item::new(format!("{}:reserved", bars.id)).with(Part::rect(area, 0.0)).with_all(stripes);
        picture.add(
            item.label(tr!("A chart of the number of partitions that were assigned but not being read")).inside(parent),
        );
    }

    // Partitions without an owner are blue. A note explains the color, if there is room.
    let blue = columns(bars, bars.now, is_unowned).into_iter().map(|column| Part::rect(column, 0.0).fill(Tone::Accent));
    let partitions = bars.ledger.count();
    let wordings = [
        trn!(
            partitions,
            "Blue shows whether the partition had no owner",
            "Blue shows how many of the {partitions} partitions had no owner"
        ),
        trn!(partitions, "{partitions} partition. Blue: no owner", "{partitions} partitions. Blue: no owner"),
    ];
    let note = Font::SMALL.fit(point(area.x + 8.0, area.y + 10.0), &wordings, area.width - 16.0).dim();
    let plate = Part::rect(note.bounds().inset(-3.0, 0.0), 4.0).fill(Tone::Panel);
    let note = (area.height >= 20.0).then(|| [plate, note.into()]).into_iter().flatten();
    let counts = Item::new(format!("{}:counts", bars.id)).with(Part::rect(area, 0.0)).with_all(blue).with_all(note);
    let counts = counts.omitting(bars.ledger.count() as u64, "partition");
    let label = trn!(
        partitions,
        "A chart that shows whether the partition had no owner",
        "A chart that shows how many of the {partitions} partitions had no owner"
    );
    picture.add(counts.label(label).inside(parent));
}

/// The columns up to `until`. Each counts the partitions that pause within it for a wanted cause.
fn columns(bars: &Bars<'_>, until: Time, is_wanted: fn(Cause) -> bool) -> Vec<Area> {
    let area = bars.area;
    let axis = bars.axis;
    let count = ((area.width / COLUMN) as usize).clamp(1, COLUMNS_MAX);
    let width = area.width / count as f32;
    let column = |time: Time| (((axis.x(time) - area.x) / width) as usize).min(count - 1);

    // Record by how much the count changes at each column. A partition counts at most once per column.
    let mut steps = vec![0i32; count + 1];
    for row in &bars.ledger.rows {
        let mut counted_to = 0;
        let wanted = bars.pauses(row).into_iter().filter(|pause| is_wanted(pause.cause));
        let mut stops = Vec::from_iter(wanted.map(|pause| (pause.from, pause.to)));
        stops.order();
        for (from, to) in stops.into_iter().filter(|(from, _)| *from <= until) {
            let first = column(from).max(counted_to);
            counted_to = (column(to.min(until)) + 1).max(first);
            steps[first] += 1;
            steps[counted_to] -= 1;
        }
    }

    // Add up the changes, and merge neighboring columns of the same height.
    let mut found: Vec<Area> = Vec::new();
    let mut level: i32 = 0;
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
