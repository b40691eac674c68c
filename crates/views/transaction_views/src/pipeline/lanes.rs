//! The input and output partitions: which of them fit, and which offsets each shows.

use std::ops::Range;

use audit::Harm;
use engine::sorting::Order;
use picture::{Area, Face, Item, ItemId, Part, Picture, Tone, font, marks, point, text};
use viewkit::logs::Log;
use viewkit::{font_size, gap};

use super::layout::{HEADING, Layout, wrapped_length};
use super::model::Model;

const HEIGHT_MIN: f32 = 30.0;
const GAP: f32 = gap::SMALL;
const LANES_MAX: usize = 8;
const FIGURE_LANES_MAX: usize = 24;
/// The room between the lines of a wrapped log.
const LINE_GAP: f32 = 10.0;

pub struct Lane {
    /// Its place among the model's inputs or outputs.
    pub index: usize,
    area: Area,
    /// The row of its records, or the first of them if it wraps.
    pub cells: Area,
    /// The line below them, if there is room for one.
    pub notes: Option<Area>,
    pub pitch: f32,
    /// The offsets that have a place.
    pub offsets: Range<u64>,
    /// The places in one line.
    columns: u64,
}

pub struct Lanes {
    pub inputs: Vec<Lane>,
    pub outputs: Vec<Lane>,
    /// The inputs are already drawn, as the outputs of the application before it.
    pub is_chained: bool,
}

impl Lane {
    fn new(index: usize, area: Area, gutter: f32, pitch_min: f32) -> Lane {
        let inner = area.inset(5.0, ((area.height - 40.0) / 5.0).clamp(4.0, 16.0)).split_left(gutter, 0.0).1;
        let has_notes = area.height >= 62.0;
        let cells = Area { height: (inner.height - if has_notes { 15.0 } else { 0.0 }).min(70.0), ..inner };
        let cells = Area { y: cells.y + ((inner.height - 92.0) / 2.0).max(0.0), ..cells };
        let notes = has_notes.then(|| Area { y: cells.bottom() + 5.0, height: 15.0, ..cells });
        let count = (cells.width / pitch_min).floor().max(1.0);
        Lane { index, area, cells, notes, pitch: cells.width / count, offsets: 0..count as u64, columns: count as u64 }
    }

    /// With as many lines as `length` offsets need, if it is high enough for them.
    fn wrapped(self, length: u64) -> Lane {
        let lines = length.div_ceil(self.columns).max(1);
        let height = (self.area.height / lines as f32 - LINE_GAP).min(self.cells.height);
        if lines == 1 || height + LINE_GAP < HEIGHT_MIN {
            return self;
        }
        let cells = Area { y: self.area.y + LINE_GAP / 2.0, height, ..self.cells };
        Lane { cells, notes: None, offsets: 0..lines * self.columns, ..self }
    }

    pub fn wraps(&self) -> bool {
        self.offsets.end - self.offsets.start > self.columns
    }

    pub fn lines(&self) -> impl Iterator<Item = Lane> {
        self.offsets.clone().step_by(self.columns as usize).map(|first| self.line(first))
    }

    /// The line with an offset, or the nearest one, as a lane of its own.
    pub fn line(&self, offset: u64) -> Lane {
        let number = offset.min(self.offsets.end - 1).saturating_sub(self.offsets.start) / self.columns;
        let first = self.offsets.start + number * self.columns;
        let cells = Area { y: self.cells.y + number as f32 * (self.cells.height + LINE_GAP), ..self.cells };
        Lane { cells, offsets: first..first + self.columns, ..*self }
    }

    /// Scrolls no further than to `keep`, unless the offsets before `reach` would not be seen.
    fn scroll(&mut self, log: &Log<'_>, keep: u64, reach: u64) {
        let count = self.offsets.end;
        let first = keep.max(reach.saturating_sub(count)).min(log.end.saturating_sub(count)).max(log.start);
        self.offsets = first..first + count;
    }

    /// The left edge of an offset's place, or the nearer end of the lane.
    pub fn x(&self, offset: u64) -> f32 {
        let Range { start, end } = self.line(offset).offsets;
        self.cells.x + (offset.clamp(start, end) - start) as f32 * self.pitch
    }

    /// That edge, if it is in sight.
    pub fn edge(&self, offset: u64) -> Option<f32> {
        (self.offsets.start..=self.offsets.end).contains(&offset).then(|| self.x(offset))
    }

    pub fn cell(&self, offset: u64) -> Area {
        Area { x: self.x(offset.min(self.offsets.end - 1)), width: self.pitch, ..self.line(offset).cells }
            .inset(3.5, 0.0)
    }
}

/// `upstream` has the input lanes if they are already drawn.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, upstream: Option<Vec<Lane>>) -> Lanes {
    let mut inputs = place(model, &model.inputs, layout.input, model.nouns.0);
    for lane in &mut inputs {
        let progress = model.progress[lane.index];
        lane.scroll(
            &model.inputs[lane.index],
            progress.pending.min(progress.written).saturating_sub(1),
            progress.written,
        );
    }
    let mut outputs = place(model, &model.outputs, layout.output, model.nouns.1);
    outputs.iter_mut().for_each(|lane| lane.scroll(&model.outputs[lane.index], u64::MAX, 0));
    let indent = if layout.is_across { 2.0 } else { 18.0 };
    let above = |area: Area| Area::new(area.x + indent, area.y - HEADING, area.width - indent, HEADING - 4.0);
    let application = model.application;
    let is_chained = upstream.is_some();
    match upstream {
        Some(lanes) => inputs = lanes.into_iter().map(|lane| Lane { notes: None, ..lane }).collect(),
        None => side(picture, ("input", &application.inputs.join(", ")), &model.inputs, &inputs, above(layout.input)),
    }
    side(picture, ("output", &application.output), &model.outputs, &outputs, above(layout.output));
    let arrow = |(from, to): (Area, Area)| {
        let (x, y) = (from.x + 6.0, layout.input.center().y - 8.0);
        let ends = match layout.is_across {
            true => [point(from.right() + 4.0, y), point(to.x - 4.0, y)],
            false => [point(x, from.bottom() + 3.0), point(x, to.y - 3.0)],
        };
        if model.is_sheet { Part::arrow(ends, Tone::Ink, 2.0) } else { Part::arrow(ends, Tone::Faint, 1.5) }
    };
    let arrows = [(layout.input, layout.application), (layout.application, layout.output)].map(arrow);
    picture.add(Item::new("flow").with_all(arrows));
    Lanes { inputs, outputs, is_chained }
}

/// What a lane is called. The only one needs no name.
fn label(logs: &[Log<'_>], log: &Log<'_>) -> String {
    match logs {
        [first, .., last] if first.topic != last.topic => font::fit(&log.name, font_size::SMALL, Face::Sans, 76.0),
        [_, _, ..] => format!("P{}", log.number),
        _ => String::new(),
    }
}

/// The lanes that fit. The focus comes first, then partitions with duplicates, then those that get records.
fn place(model: &Model<'_>, logs: &[Log<'_>], area: Area, noun: &str) -> Vec<Lane> {
    let duplicates = model.run.audit.findings(Harm::Duplicated);
    let mut shown: Vec<usize> = (0..logs.len()).collect();
    shown.order_by_key(|index| {
        let log = &logs[*index];
        let is_harmed = duplicates.iter().any(|finding| log.is(&finding.partition));
        (model.input.subject.focus.as_ref() != Some(&log.name), !is_harmed, log.final_end == 0)
    });
    let most = if model.input.subject.is_figure() { FIGURE_LANES_MAX } else { LANES_MAX };
    shown.truncate((((area.height + GAP) / (HEIGHT_MIN + GAP)) as usize).clamp(1, most));
    shown.order();
    let (gutter, pitch) = measure(model, logs, &shown, area.width, noun);
    let lane = |(row, index): (usize, &usize)| {
        let lane = Lane::new(*index, area.row(row, shown.len(), GAP), gutter, pitch);
        lane.wrapped(wrapped_length(model, &logs[*index]).unwrap_or(0))
    };
    shown.iter().enumerate().map(lane).collect()
}

/// The width of the lanes' labels, and the least width of a record.
fn measure(model: &Model<'_>, logs: &[Log<'_>], shown: &[usize], room: f32, noun: &str) -> (f32, f32) {
    let width = |words: &str| font::width(words, font_size::SMALL, Face::Sans);
    let gutter = shown.iter().map(|index| width(&label(logs, &logs[*index])) + 3.0).fold(0.0, f32::max);
    let inputs = model.run.last.topics.iter().filter(|it| model.inputs.iter().any(|log| log.topic == &*it.name));
    let entries = inputs.flat_map(|topic| topic.partitions.iter().flat_map(|partition| &partition.records).take(64));
    let contents = entries.clone().filter_map(|entry| model.contents(&entry.record));
    let contents = contents.map(|it| font::width(&it, font_size::SMALL, Face::Bold) + 16.0).fold(0.0, f32::max);
    let key = entries.filter_map(|entry| entry.record.key_text.as_deref()).map(width).fold(0.0, f32::max);
    let noun = if model.is_sheet && room >= 390.0 { "offset 0" } else { noun };
    let pitch = (key + 16.0)
        .max(width(noun) + 10.0)
        .clamp(if room >= 390.0 { 55.0 } else { 43.0 }, if model.is_sheet { 140.0 } else { 88.0 });
    (gutter, pitch.max(contents.min(room * 0.45)))
}

/// The height at which all of these logs show their records.
pub fn natural_height(model: &Model<'_>, logs: &[Log<'_>], width: f32, noun: &str) -> f32 {
    let (gutter, pitch) = measure(model, logs, &Vec::from_iter(0..logs.len()), width, noun);
    let columns = Lane::new(0, Area::new(0.0, 0.0, width, HEIGHT_MIN), gutter, pitch).columns;
    let lines = logs.iter().filter_map(|log| wrapped_length(model, log)).fold(1, u64::max).div_ceil(columns);
    ((lines as f32 * 54.0 + GAP) * logs.len() as f32 - GAP).max(76.0)
}

/// The heading of a side and its empty lanes.
fn side(picture: &mut Picture, (role, title): (&str, &str), logs: &[Log<'_>], lanes: &[Lane], heading: Area) {
    let earlier: u64 = lanes.iter().map(|lane| lane.offsets.start - logs[lane.index].start).sum();
    let later: u64 = lanes.iter().map(|lane| logs[lane.index].end.saturating_sub(lane.offsets.end)).sum();
    let notes = [
        (lanes.len() < logs.len()).then(|| format!("{} of {} partitions", lanes.len(), logs.len())),
        (earlier > 0).then(|| format!("{} earlier", units::grouped(earlier))),
        (later > 0).then(|| format!("{} later", units::grouped(later))),
    ];
    let notes: Vec<String> = notes.into_iter().flatten().collect();
    let name = text(heading.at(0.0, 0.5), title).size(font_size::LARGE).bold().fit(heading.width * 0.45);
    let briefs = [
        (lanes.len() < logs.len()).then(|| format!("{} of {}", lanes.len(), logs.len())),
        (earlier + later > 0).then(|| format!("+{}", units::grouped(earlier + later))),
    ];
    let wordings = [notes.join(", "), briefs.into_iter().flatten().collect::<Vec<_>>().join(", ")];
    let with_role =
        name.clone().then(format!("  {}", if title == role { "topic" } else { role })).size(font_size::SMALL).dim();
    let has_room = with_role.width() + 8.0 + font::width(&wordings[1], font_size::SMALL, Face::Sans) <= heading.width;
    let name = if has_room { with_role } else { name };
    let note = font::first_that_fits(&wordings, font_size::SMALL, Face::Sans, heading.width - name.width() - 8.0);
    let item = Item::new(role)
        .omitting((logs.len() - lanes.len()) as u64, "partition")
        .omitting(earlier + later, "offset")
        .with(name)
        .with(text(heading.at(1.0, 0.5), note).size(font_size::SMALL).tone(Tone::Faint).end());
    let item = title.split(", ").fold(item, |item, topic| item.named(ItemId::topic(topic), Tone::Ink));
    picture.add(item.named(role, Tone::Ink).label(format!("The {role}: {title}. {}", notes.join(", ")).trim_end()));
    for lane in lanes {
        let log = &logs[lane.index];
        // An application may read its own output.
        let id = if picture.item(&log.id()).is_some() { format!("{role}:{}", log.name) } else { log.id() };
        let body = if log.is_offline() { marks::tinted_card(lane.area, Tone::Bad) } else { marks::lane(lane.area) };
        let name = text(point(lane.area.x + 6.0, lane.cells.center().y), label(logs, log)).size(font_size::SMALL).dim();
        picture.add(Item::new(id).with(body).with(name).named(log.id(), Tone::Ink).label(log.label()).inside(role));
    }
}
