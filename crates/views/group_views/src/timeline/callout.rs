//! Points out a moment at which every partition stopped, if it is too short to carry its own label.

use picture::{Area, Item, Part, Shade, Tone, marks, point, text};
use viewkit::font_size;

use crate::ownership::{Bars, Span};

/// A gap narrower than this has no room for its duration.
const WIDTH_MAX: f32 = 36.0;

/// The callout for the first such moment on the axis.
pub fn all_stop(bars: &Bars<'_>) -> Option<Item> {
    let (first, others) = bars.ledger.rows.split_first()?;
    if others.is_empty() || bars.is_dense() || bars.area.height < 44.0 {
        return None;
    }
    let (axis, is_gap) = (bars.axis, |span: &&Span| span.owner.is_none());
    let is_shared = |gap: &&Span| {
        let is_same =
            |span: &Span| units::duration(span.to.since(span.from).0) == units::duration(gap.to.since(gap.from).0);
        others.iter().all(|row| row.within(gap.from, gap.to).iter().filter(is_gap).any(is_same))
    };
    let is_short = |gap: &&Span| gap.to <= bars.now && axis.x(gap.to) - axis.x(gap.from) < WIDTH_MAX;
    let gap = first.within(axis.from, bars.now).iter().filter(is_gap).filter(is_short).find(is_shared)?;
    let length = match gap.to.since(gap.from).0 {
        0 => "an instant".to_owned(),
        micros => units::duration(micros),
    };
    let wording = format!("All {} stop for {length}", bars.ledger.rows.len());
    let (tip, width) = (axis.x(gap.to) + 6.0, marks::pill_width(&wording, 12.0) - 6.0);
    let pitch = bars.area.height / bars.ledger.rows.len() as f32;
    let plate = Area::new(tip + 16.0, bars.area.y + pitch.max(12.0) - 10.5, width, 21.0);
    let y = plate.center().y;
    let item = Item::new(format!("{}:callout", bars.id))
        .with(Part::rect(plate, 10.5).fill(Tone::Panel).stroke(Tone::Bad.shade(Shade::Soft), 1.0))
        .with(text(plate.center(), wording).size(font_size::SMALL).bold().middle().tone(Tone::Bad))
        .with(Part::arrow([point(plate.x, y), point(tip, y)], Tone::Bad, 1.5));
    bars.area.holds(plate).then_some(item)
}
