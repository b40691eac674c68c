//! Draws a row of cells, such as a log, with brackets below the highlighted cells.

use std::ops::Range;

use parts::record::Record;
use picture::marks::KeyStyle;
use picture::{Area, Color, Item, Part, Shade, Tone, point, text};

use super::boxes::painted;
use crate::model::{Cells, End, Kind, Mark, Sketch, Style, Thing};
use crate::sheet::Sheet;
use crate::words::{SMALL, SMALL_BOLD, TITLE, WidthRange, fill};

const PADDING: f32 = 7.0;
const GAP: f32 = 3.0;
const PITCH_MIN: WidthRange = WidthRange::new(22.0, 38.0);
const TILE_MIN: f32 = 32.0;
const OFFSET_HEIGHT: f32 = 16.0;
const BRACKET: f32 = 9.0;
/// The maximum factor by which the records of a log are widened to fill spare space.
const STRETCH_MAX: f32 = 1.4;
const TITLE_BESIDE_MAX: f32 = 130.0;

/// Returns the width of each cell, including the gap after it. The cells of a log are equally wide.
fn pitches(thing: &Thing, cells: &Cells) -> Vec<WidthRange> {
    let pitch = |text: &String| SMALL_BOLD.width_range(text, 130.0).padded(3.0 * GAP).max(PITCH_MIN);
    let mut own = Vec::from_iter(cells.texts.iter().map(pitch));
    for mark in &thing.marks {
        let label = SMALL.width_range(&mark.label, 0.0).least + GAP;
        let for_label = WidthRange::new(0.0, label / mark.cells.clone().count() as f32);
        own[mark.cells.clone()].iter_mut().for_each(|need| *need = need.max(for_label));
    }
    let Some(first) = cells.first_offset else { return own };
    let last_offset = (first + cells.texts.len() as u64 - 1).to_string();
    vec![WidthRange::largest(own).max(pitch(&last_offset)); cells.texts.len()]
}

fn title_width(thing: &Thing) -> f32 {
    if thing.title.is_empty() { 0.0 } else { TITLE.width_range(&thing.title, TITLE_BESIDE_MAX).ideal + PADDING }
}

pub fn width_range(thing: &Thing, cells: &Cells) -> WidthRange {
    let line = WidthRange::total(&pitches(thing, cells));
    let labels = WidthRange::largest(thing.marks.iter().map(|mark| SMALL.width_range(&mark.label, 240.0)));
    let titled = WidthRange { ideal: line.ideal + title_width(thing), ..line };
    titled.max(TITLE.width_range(&thing.title, 300.0)).max(labels).padded(2.0 * PADDING)
}

/// How the width of a row of cells is divided between its title and the cells.
struct Columns {
    /// The width of the title column, or 0 if the title is above the cells.
    title: f32,
    pitches: Vec<f32>,
}

/// The cell and title widths that are needed for one row of cells, or for several aligned rows.
#[derive(Clone)]
struct Measures {
    needs: Vec<WidthRange>,
    title: f32,
    /// Whether every title is short enough to fit beside its cells.
    is_short: bool,
}

impl Measures {
    fn new(titled: &[&Thing], needs: Vec<WidthRange>) -> Measures {
        let title = titled.iter().map(|it| title_width(it)).fold(0.0, f32::max);
        let is_short = titled.iter().all(|it| TITLE.wrap(&it.title, title - PADDING).lines.len() <= 2);
        Measures { needs, title, is_short }
    }
}

/// The cell and title widths that each log shares with the other logs in its column. `None` for other shapes.
pub struct LogColumns(Vec<Option<Measures>>);

impl LogColumns {
    pub fn of(sketch: &Sketch) -> LogColumns {
        let mut logs =
            Vec::from_iter(sketch.things.iter().enumerate().filter_map(|(index, thing)| match &thing.kind {
                Kind::Cells(log) if log.first_offset.is_some() => {
                    Some((sketch.place_in_row(index), index, pitches(thing, log)))
                }
                _ => None,
            }));
        let mut all = vec![None; sketch.things.len()];
        while let Some(&(place, ..)) = logs.first() {
            let column = || logs.iter().filter(|(own, ..)| *own == place);
            let pitch = WidthRange::largest(column().map(|(.., pitches)| pitches[0]));
            let count = column().map(|(.., pitches)| pitches.len()).fold(0, usize::max);
            let titled = Vec::from_iter(column().map(|(_, index, _)| &sketch.things[*index]));
            let measures = Measures::new(&titled, vec![pitch; count]);
            column().for_each(|(_, index, _)| all[*index] = Some(measures.clone()));
            logs.retain(|(own, ..)| *own != place);
        }
        LogColumns(all)
    }
}

impl Columns {
    /// Divides the available width between the title and the cells. A log uses the `shared` widths if they fit, so that
    /// it is aligned with the logs above and below it.
    fn of(thing: &Thing, cells: &Cells, shared: Option<&Measures>, room: f32) -> Columns {
        let shared = shared.filter(|it| it.needs[0].least * it.needs.len() as f32 <= room).cloned();
        let Measures { needs, title, is_short } =
            shared.unwrap_or_else(|| Measures::new(&[thing], pitches(thing, cells)));
        let line = WidthRange::total(&needs);
        let title = if is_short && title + line.least.midpoint(line.ideal).min(line.least * STRETCH_MAX) <= room {
            title
        } else {
            0.0
        };
        let pitches = match cells.first_offset {
            _ if line.least > room + 0.5 => needs.iter().map(|need| need.least.min(room)).collect(),
            Some(_) => fill(&needs, (room - title).min(line.ideal * STRETCH_MAX)),
            None => fill(&needs, room - title),
        };
        Columns { title, pitches }
    }

    /// Wraps the cells, and returns the range of cells on each line.
    fn lines(&self, count: usize, room: f32) -> Vec<Range<usize>> {
        let mut lines = Vec::new();
        let mut start = 0;
        let mut used = self.title;
        for (cell, pitch) in self.pitches.iter().enumerate().take(count) {
            if used + pitch > room + 1.0 && cell > start {
                lines.push(start..cell);
                start = cell;
                used = self.title;
            }
            used += pitch;
        }
        lines.push(start..count);
        lines
    }
}

pub fn draw(sheet: &mut Sheet, sketch: &Sketch, logs: &LogColumns, index: usize, cells: &Cells, area: Area) {
    let thing = &sketch.things[index];
    let inner = area.inset(PADDING, 0.0);
    let columns = Columns::of(thing, cells, logs.0[index].as_ref(), inner.width);

    // Every cell has the height that the tallest text needs.
    let wrapped = cells.texts.iter().zip(&columns.pitches).map(|(it, pitch)| SMALL_BOLD.wrap(it, pitch - 3.0 * GAP));
    let paragraphs = Vec::from_iter(wrapped);
    let words_height = paragraphs.iter().map(|words| words.height()).fold(0.0, f32::max);
    let offset_height = if cells.first_offset.is_some() { OFFSET_HEIGHT } else { 0.0 };
    let height = (words_height + 12.0).max(TILE_MIN) + offset_height;

    // The title is beside the first line of cells if it has a column, and otherwise above the cells.
    let is_beside = columns.title > 0.0;
    let title = TITLE.wrap(&thing.title, if is_beside { columns.title - PADDING } else { inner.width });
    let mut y = area.y + PADDING;
    let title_top = if is_beside { y + (height + offset_height - title.height()) / 2.0 } else { y - GAP };
    let title_area = Area::new(inner.x + GAP, title_top, title.width(), title.height());
    y += if is_beside { 0.0 } else { title.height() };

    // Draw each line of cells, followed by its brackets.
    let first_item = sheet.items.len();
    for line in columns.lines(cells.texts.len(), inner.width) {
        let mut x = inner.x + columns.title + GAP / 2.0;
        for cell in line.clone() {
            let body = Area::new(x, y, columns.pitches[cell] - GAP, height);
            let style = thing.style_of(cell).unwrap_or(thing.style);
            let (above, below) = body.split_top(offset_height, 0.0);
            let offset = cells.first_offset.map(|first| (first + cell as u64).to_string());
            let (ground, ink) = if offset.is_some() { tile(below, style) } else { plain(below, style) };
            let item = sheet
                .start(sketch, End::cell(index, cell), body)
                .with(Part::rect(body, 0.0))
                .with_all(ground)
                .with_all(
                    offset
                        .iter()
                        .map(|offset| text(above.center().offset(0.0, -1.0), offset).size(12.0).dim().middle()),
                )
                .with_all(paragraphs[cell].centered(below).map(|line| line.color(ink)));
            sheet.items.push(item.label(spoken(thing, cells, cell)));
            x += columns.pitches[cell];
        }
        y = add_marks(sheet, index, &thing.marks, line, Area { y: y + height, ..inner }) + PADDING;
    }

    // The card's height is known only now. It is inserted before the cells, so that it is behind them.
    let whole = Area { height: y - area.y, ..area };
    let card = Part::rect(whole, 12.0).fill(Color::LANE);
    let item = sheet.start(sketch, End::whole(index), whole).with(card);
    sheet.items.insert(first_item, item.with_all(title.texts(title_area)));
    sheet.words.push(title_area);
}

/// A cell of a log looks like a record. Returns its body, and the color of its text.
fn tile(area: Area, style: Style) -> (Vec<Part>, Color) {
    if style.is_dashed {
        return plain(area, style);
    }
    let tone = style.tone.unwrap_or(Tone::Dim);
    let body = Record::new("", KeyStyle { tone, sign: None }).body(area);
    (body.into(), tone.shade(Shade::OnFace))
}

fn plain(area: Area, style: Style) -> (Vec<Part>, Color) {
    let ink = if style.is_dashed { Tone::Faint } else { Tone::Ink };
    (vec![painted(Part::rect(area, 6.0), style)], ink.into())
}

fn spoken(thing: &Thing, cells: &Cells, cell: usize) -> String {
    let noun = if cells.first_offset.is_some() { "Offset" } else { "Cell" };
    let mut words = vec![format!("{noun} {}", thing.first_number() + cell as u64), cells.texts[cell].clone()];
    words.extend(thing.marks.iter().filter(|mark| mark.cells.contains(&cell)).map(|mark| mark.label.clone()));
    words.retain(|word| !word.is_empty());
    words.join(", ")
}

/// Draws the labeled brackets below one line of cells, and returns the y coordinate at which they end.
fn add_marks(sheet: &mut Sheet, thing: usize, marks: &[Mark], line: Range<usize>, room: Area) -> f32 {
    let span_of = |mark: &Mark| {
        let cells = line.clone().filter(|cell| mark.cells.contains(cell) && !mark.label.is_empty());
        cells.map(|cell| sheet.area(End::cell(thing, cell))).reduce(Area::union)
    };
    let spans = Vec::from_iter(marks.iter().filter_map(|mark| Some((mark, span_of(mark)?))));
    let collide = |one: &[Area; 2], other: &[Area; 2]| one.iter().any(|own| other.iter().any(|it| it.overlaps(*own)));
    let mut taken: Vec<[Area; 2]> = Vec::new();
    for (number, (mark, span)) in spans.iter().enumerate() {
        // A label may extend halfway to the next bracket. It may extend further to avoid wrapping into many short
        // lines.
        let gaps = spans.iter().map(|(_, other)| (other.x - span.right()).max(span.x - other.right()));
        let free = span.width + gaps.filter(|gap| *gap >= 0.0).fold(160.0, f32::min) - GAP;
        let need = SMALL.width_range(&mark.label, f32::MAX);
        let words = SMALL.wrap(&mark.label, free.max(need.least).max(need.ideal / 2.5).min(room.width));
        let left = (span.center().x - words.width() / 2.0).min(room.right() - words.width()).max(room.x);
        let label_at = |top: f32| Area::new(left, top + BRACKET, words.width(), words.height());
        let both_at = |top: f32| [label_at(top), Area { y: top, height: BRACKET, ..*span }];
        let mut top = room.y;
        while let Some([label, _]) = taken.iter().find(|other| collide(other, &both_at(top))) {
            top = label.bottom();
        }
        let tone = mark.style.tone.unwrap_or(Tone::Dim);
        let [high, low] = [top + GAP, top + BRACKET - 1.0];
        let from = span.x + 1.0;
        let to = span.right() - 1.0;
        let bracket = Part::line([point(from, high), point(from, low), point(to, low), point(to, high)], tone, 1.25);
        let item = Item::new(format!("sketch-mark:{thing}:{}:{number}", line.start)).with(bracket);
        sheet.items.push(item.with_all(words.centered(label_at(top)).map(|line| line.tone(tone))));
        sheet.words.push(label_at(top));
        taken.push(both_at(top));
    }
    taken.iter().map(|[label, _]| label.bottom()).fold(room.y, f32::max)
}
