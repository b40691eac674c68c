//! Draws callouts for pauses (intervals in which a partition is not read) whose bars are too narrow to show their
//! duration.

use messages::tr;
use picture::{Area, Item, Part, Picture, Shade, Tone};
use viewkit::Font;
use viewkit::labels::Space;

use crate::ownership::{Bars, Cost};

/// A pause needs a callout if its bar is narrower than this.
const WIDTH_MAX: f32 = 34.0;
const CALLOUTS_MAX: usize = 3;
const ARROW: f32 = 16.0;

/// Draws the callouts, avoiding the pauses and the `labels`. Vertically aligned pauses share one callout.
pub fn draw(picture: &mut Picture, bars: &Bars<'_>, labels: Vec<Area>) {
    let rows = if bars.is_dense() { &[] } else { &bars.ledger.rows[..] };
    let mut space = Space::new(bars.area).avoiding(labels);

    // Keep callouts off every pause. Group the narrow pauses that have ended and touch no other into columns.
    let mut columns = Vec::<(Vec<Area>, Cost)>::new();
    for (index, stop) in rows.iter().enumerate().flat_map(|(index, row)| row.stops(true).map(move |it| (index, it))) {
        let area = bars.extent(index, (stop.from, stop.to), bars.now);
        space.reserve(area);
        let is_whole = rows[index].stops(true).filter(|it| it.from <= stop.to && stop.from <= it.to).count() == 1;
        if is_whole && area.width < WIDTH_MAX && bars.axis.from <= stop.from && stop.to <= bars.now {
            let place =
                columns.iter().position(|(areas, _)| (areas[0].x - area.x).abs() < 4.0).unwrap_or(columns.len());
            columns.extend((place == columns.len()).then(Default::default));
            columns[place].0.push(area);
            columns[place].1.add_stop(stop.to.since(stop.from).0);
        }
    }

    // Give each column one callout, with the longest wording that fits beside any of its pauses.
    for (index, (stops, cost)) in columns.iter().enumerate().take(CALLOUTS_MAX) {
        let length = cost.each().unwrap_or_else(|| tr!("up to {longest}", longest = messages::duration(cost.longest)));
        let is_all = rows.len() > 1 && stops.len() == rows.len() && stops.is_sorted_by(|one, next| one.y < next.y);
        let all = match rows.len() {
            2 => tr!("Both stop for {length}"),
            count => tr!("All {count} stop for {length}"),
        };
        let mut wordings = is_all.then_some(all).into_iter().chain([length]);
        let parts = wordings.find_map(|words| stops.iter().find_map(|stop| beside(&mut space, *stop, &words)));
        parts
            .into_iter()
            .for_each(|parts| picture.add(Item::new(format!("{}:callout:{index}", bars.id)).with_all(parts)));
    }
}

/// Places a label with an arrow to the right or left of a pause.
fn beside(space: &mut Space, stop: Area, words: &str) -> Option<[Part; 3]> {
    let width = Font::SMALL_BOLD.width(words) + 8.0;
    let height = stop.height.clamp(14.4, 20.0);
    [1.0, -1.0].into_iter().find_map(|side: f32| {
        let at = |distance: f32| stop.center().offset(side * (stop.width / 2.0 + 2.0 + distance), 0.0);
        space.place([Area::around(at((ARROW + width) / 2.0), ARROW + width, height)])?;
        let plate = Area::around(at(ARROW + width / 2.0), width, height);
        Some([
            Part::rect(plate, height / 2.0).fill(Tone::Panel).stroke(Tone::Accent.shade(Shade::Soft), 1.0),
            Font::SMALL_BOLD.text(plate.center(), words).middle().tone(Tone::Accent).into(),
            Part::arrow([at(ARROW), at(0.0)], Tone::Accent, 1.5),
        ])
    })
}
