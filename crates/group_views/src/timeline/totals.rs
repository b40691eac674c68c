//! The time without an owner, summed per run: in a panel beside the bars, or in the titles' lines on a phone.

use picture::{Area, Color, Face, Item, Part, Picture, Shade, Text, Tone, font, point, text};
use viewkit::Input;

use super::ruler;
use super::side::Side;
use crate::ownership::{Cost, Roster, unowned};

/// The least height that a run needs in the panel.
pub const BLOCK_MIN: f32 = 104.0;
/// The most height that one sum takes.
const CELL_MAX: f32 = 136.0;
/// The least width of a column in the panel.
const COLUMN_MIN: f32 = 76.0;

/// One sum of one run.
struct Sum {
    /// "C joins"; empty while the future is hidden.
    heading: String,
    tone: Tone,
    /// `None` before its change has happened.
    cost: Option<Cost>,
    /// Meters are scaled to the largest of these, so that they only grow.
    peak: u64,
}

/// A sum for each change if all runs have the same few changes, and otherwise one sum in all.
fn sums(input: &Input<'_>, roster: &Roster<'_>, sides: &[Side], side: &Side, most: usize) -> Vec<Sum> {
    let description =
        |side: &Side| side.periods.iter().map(|period| period.change.sentence(roster)).collect::<Vec<_>>();
    if !(1..=most).contains(&side.periods.len()) || sides.iter().any(|other| description(other) != description(side)) {
        return vec![Sum { heading: "Total".to_owned(), tone: Tone::Ink, cost: Some(side.total), peak: side.peak }];
    }
    let sums = side.periods.iter().enumerate().map(|(index, period)| {
        let is_past = period.change.time <= input.now;
        if !is_past && (!input.shows_future || period.cost.unowned > 0) {
            let heading = if index == 0 { "So far" } else { "" };
            return Sum {
                heading: heading.to_owned(),
                tone: Tone::Ink,
                cost: (index == 0).then_some(period.cost),
                peak: period.peak,
            };
        }
        let heading = period.change.sentence(roster);
        Sum {
            heading,
            tone: ruler::tone(roster, &period.change),
            cost: (is_past || index == 0).then_some(period.cost),
            peak: period.peak,
        }
    });
    sums.collect()
}

fn item(side: &Side, sums: &[Sum]) -> Item {
    let phrase = |sum: &Sum| {
        let Cost { unowned, stopped, moved } = sum.cost?;
        let heading = &sum.heading;
        Some(format!("{heading}: {} without an owner, {stopped} stopped, {moved} moved", units::duration(unowned)))
    };
    let id = format!("total:{}", side.number);
    let item = Item::new(&id).named(id, Tone::Bad).named("unowned", Tone::Bad).counting();
    item.label(sums.iter().filter_map(phrase).collect::<Vec<_>>().join(". ")).inside(format!("run:{}", side.number))
}

fn explanation(sides: &[Side]) -> String {
    let count = sides[0].ledger.count();
    let is_same = sides.iter().all(|side| side.ledger.count() == count);
    if is_same { units::count(count, "partition") } else { "all partitions".to_owned() }
}

/// The panel, with a block beside each run.
pub fn panel(picture: &mut Picture, input: &Input<'_>, roster: &Roster<'_>, sides: &[Side], area: Area) {
    let inner = area.inset(if area.width < 240.0 { 12.0 } else { 18.0 }, 0.0);
    let title = text(point(inner.x, area.y + 18.0), "Time without an owner").size(14.0).bold().fit(inner.width);
    let over = explanation(sides);
    let details = [format!("Added up over {over}"), format!("Sum over {over}")];
    let detail = text(title.at.offset(0.0, 18.0), font::first_that_fits(&details, 12.0, Face::Sans, inner.width))
        .size(12.0)
        .dim();
    picture.add(Item::new("totals").with(Part::rect(area, 12.0).fill(Color::LANE)).with(title).with(detail));
    let blocks = inner.split_top(50.0, 0.0).1;
    let headings = sides[0].periods.iter().map(|period| font::width(&period.change.sentence(roster), 13.0, Face::Bold));
    let columns = (((inner.width + 20.0) / (headings.fold(COLUMN_MIN, f32::max) + 12.0)) as usize).max(1);
    let rows = ((blocks.height / sides.len() as f32 / BLOCK_MIN) as usize).max(1);
    let sums: Vec<Vec<Sum>> = sides.iter().map(|side| sums(input, roster, sides, side, columns * rows)).collect();
    let largest = sums.iter().flatten().map(|sum| sum.peak).max().unwrap_or(0);
    for (side, sums) in sides.iter().zip(&sums) {
        let block = blocks.row(side.number - 1, sides.len(), 0.0);
        let rule = Part::line([block.at(0.0, 0.0), block.at(1.0, 0.0)], Tone::Line, 1.0);
        let (columns, rows) = (columns.min(sums.len()), sums.len().div_ceil(columns));
        let block = Area { height: block.height.min(CELL_MAX * rows as f32), ..block };
        let cells = sums.iter().enumerate().filter(|(_, sum)| !sum.heading.is_empty()).flat_map(|(index, sum)| {
            let area = block.row(index / columns, rows, 0.0).column(index % columns, columns, 12.0);
            cell(sum, side.ledger.count(), largest, area)
        });
        picture.add(item(side, sums).with(rule).with_all(cells));
    }
}

/// The heading, the sum, a meter and the counts, as large as fits.
fn cell(sum: &Sum, partitions: usize, largest: u64, area: Area) -> Vec<Part> {
    let height = area.height - 8.0;
    let is_roomy = height >= 116.0;
    let [heading, number, meter, counts] = if is_roomy { [19.0, 46.0, 66.0, 90.0] } else { [13.0, 36.0, 51.0, 71.0] };
    let at = |y: f32| point(area.x, area.y + y);
    let small = |y: f32, wordings: &[String]| {
        text(at(y), font::first_that_fits(wordings, 12.0, Face::Sans, area.width + 8.0)).size(12.0).dim()
    };
    let Cost { unowned: micros, stopped, moved } = sum.cost.unwrap_or_default();
    let length = units::duration(micros);
    let (value, unit) = length.split_once(' ').filter(|_| sum.cost.is_some()).unwrap_or(("–", ""));
    let figure = |size: f32| {
        let value = text(at(number), value).size(size).bold().tone(if micros > 0 { Tone::Ink } else { Tone::Faint });
        value.then(format!(" {unit}")).size(14.0).bold().dim()
    };
    let mut figures = [28.0, 22.0, 16.0].into_iter().skip(usize::from(!is_roomy)).map(figure);
    let figure =
        figures.find(|figure| figure.width() <= area.width + 8.0).unwrap_or_else(|| figure(14.0).fit(area.width));
    let track = Area::new(area.x, area.y + meter, area.width, 10.0);
    let width = if micros == 0 { 0.0 } else { (track.width * micros as f32 / largest.max(micros) as f32).max(6.0) };
    let [fill, stripes] = unowned(Area { width, ..track }, 3.0);
    let mut parts = vec![
        text(at(heading), &sum.heading).bold().tone(sum.tone).fit(area.width + 8.0).into(),
        figure.into(),
        Part::rect(track, 3.0).fill(Tone::Ink.shade(Shade::Wash)),
        fill,
        if micros == 0 { stripes.opacity(0.0) } else { stripes },
    ];
    let lines = [
        vec![format!("{stopped} of {partitions} stopped"), format!("{stopped} stopped")],
        vec![format!("{moved} moved")],
    ];
    let lines = lines.iter().zip([counts, counts + 16.0]).filter(|(_, y)| y + 7.0 <= height + 3.0);
    parts.extend(lines.map(|(wordings, y)| small(y, if sum.cost.is_some() { wordings } else { &[] }).into()));
    parts
}

/// A run's sums at the right end of its title's line: "C joins 0.6 s  B leaves 5.6 s".
pub fn inline(input: &Input<'_>, roster: &Roster<'_>, sides: &[Side], side: &Side, line: Area) -> Item {
    let write = |sums: &[Sum]| {
        let add = |line: Text, (sum, cost): (&Sum, Cost)| {
            let gap = if line.width() > 0.0 { " · " } else { "" };
            let line = line.then(format!("{gap}{} ", sum.heading)).size(12.0).dim();
            line.then(units::duration(cost.unowned)).size(13.0).bold().tone(if cost.unowned > 0 {
                Tone::Bad
            } else {
                Tone::Dim
            })
        };
        sums.iter().filter_map(|sum| Some((sum, sum.cost?))).fold(text(line.at(1.0, 0.5), "").end(), add)
    };
    let titles = sides.iter().map(|side| font::width(&side.title.name, 14.0, Face::Bold));
    let room = line.width - titles.fold(0.0, f32::max).min(line.width * 0.45) - 6.0;
    let fits = |most: &usize| sides.iter().all(|side| write(&sums(input, roster, sides, side, *most)).width() <= room);
    let sums = sums(input, roster, sides, side, [3].into_iter().find(fits).unwrap_or(0));
    item(side, &sums).with(write(&sums).fit(room))
}

/// What the red and the sums mean, for a picture without the panel.
pub fn key(sides: &[Side], line: Area) -> Item {
    let (swatch, room) = Area::new(line.x, line.y + 5.0, line.width, 12.0).split_left(20.0, 6.0);
    let over = explanation(sides);
    let wordings = [
        format!("Time without an owner, added up over {over}"),
        format!("Time without an owner, over {over}"),
        "Time without an owner".to_owned(),
    ];
    let words =
        text(room.at(0.0, 0.5), font::first_that_fits(&wordings, 12.0, Face::Sans, room.width)).size(12.0).dim();
    Item::new("totals").with_all(unowned(swatch, 3.0)).with(words)
}
