//! One log as a row of numbered cells. A long one keeps its ends and the cells around each flag.

use picture::{Area, Dash, Face, Item, ItemId, Part, Picture, Shade, Tone, font, marks, text};
use viewkit::logs::{Log, key_of};
use viewkit::{Run, font_size};

use super::flags::Flag;

const HEIGHT: f32 = 54.0;
/// In a narrower lane, the name has a line of its own above the cells.
const NAME_BESIDE_FROM: f32 = 400.0;
const NAME_LINE: f32 = 20.0;
const PITCH: f32 = 46.0;

pub struct Strip {
    pub area: Area,
    name: Area,
    cells: Area,
    pitch: f32,
    /// The first offset of each cell. One that stands for several is drawn as an ellipsis.
    offsets: Vec<u64>,
}

impl Strip {
    /// At the top of `column`, with cells that line up with those of `all` logs.
    pub fn new(log: &Log<'_>, all: &[Log<'_>], flags: &[Flag], column: Area) -> Strip {
        let is_beside = column.width >= NAME_BESIDE_FROM;
        let area = Area { height: if is_beside { HEIGHT } else { HEIGHT + NAME_LINE }, ..column };
        let longest = all.iter().map(|log| log.final_end).max().unwrap_or(0);
        let count_width = font::width(&units::count(longest, "record"), font_size::SMALL, Face::Sans) + 3.0;
        let names = all.iter().map(|log| font::width(&log.name, font_size::BODY, Face::Bold));
        let (name, cells) = match is_beside {
            true => area.inset(12.0, 8.0).split_left(names.fold(count_width, f32::max).min(170.0), 6.0),
            false => area.inset(6.0, 8.0).split_top(NAME_LINE - 6.0, 6.0),
        };
        let least = font::width(&"0".repeat(longest.to_string().len().max(2)), font_size::SMALL, Face::Bold) + 5.0;
        let keys = all.iter().flat_map(|log| log.records).filter_map(|entry| key_of(&entry.record));
        let roomy = keys.map(|key| font::width(key, font_size::SMALL, Face::Sans) + 12.0).fold(PITCH, f32::max);
        let shared = cells.width / (longest + 1) as f32;
        let pitch = if shared >= least { shared.min(roomy.max(least)) } else { least + 8.0 };
        let mut marks: Vec<u64> = flags.iter().map(|flag| flag.offset).collect();
        marks.extend([log.start, log.final_end.saturating_sub(1).max(log.start)]);
        let offsets = around(&marks, (cells.width / pitch + 0.01) as u64);
        let widest = if shared >= least { pitch } else { pitch.max(roomy * 1.5) };
        Strip { area, name, cells, pitch: widest.min(cells.width / offsets.len() as f32), offsets }
    }

    pub fn cell(&self, offset: u64) -> Area {
        let index = self.offsets.partition_point(|first| *first <= offset).saturating_sub(1);
        let gap = if self.pitch >= 32.0 { 5.0 } else { 2.0 };
        Area::new(self.cells.x + index as f32 * self.pitch, self.cells.y, self.pitch - gap, self.cells.height)
    }

    pub fn draw(&self, picture: &mut Picture, run: &Run<'_>, log: &Log<'_>, flags: &[Flag]) {
        let (records, at) = (units::count(log.record_count, "record"), self.name.at(0.0, 0.5));
        let lines = match self.area.width >= NAME_BESIDE_FROM {
            true => vec![
                text(at.offset(0.0, -8.0), &log.name).bold(),
                text(at.offset(0.0, 9.0), records).size(font_size::SMALL).dim(),
            ],
            false => vec![text(at, &log.name).bold().then(format!("  {records}")).size(font_size::SMALL).dim()],
        };
        let lines = lines.into_iter().map(|line| line.fit(self.name.width));
        let lane = Item::new(log.id()).with(marks::lane(self.area)).with_all(lines).label(log.label());
        picture.add(lane.named(log.id(), Tone::Ink).named(ItemId::topic(log.topic), Tone::Ink));
        for (index, &offset) in self.offsets.iter().enumerate() {
            let (area, tone) = (self.cell(offset), flags.iter().find(|it| it.offset == offset).map(|it| it.tone));
            if self.offsets.get(index + 1).is_some_and(|next| *next > offset + 1) {
                let dots = text(area.center(), "…").middle().dim().fit(area.width);
                picture.add(Item::new(format!("gap:{}:{index}", log.name)).with(dots));
            } else if offset < log.end || tone.is_some() {
                picture.add(record(run, log, offset, area, tone));
            }
        }
    }
}

/// The first offset of each cell, with as many around the marks as fit.
fn around(marks: &[u64], capacity: u64) -> Vec<u64> {
    let (first, last) = marks.iter().fold((u64::MAX, 0), |(first, last), mark| (first.min(*mark), last.max(*mark)));
    // The offset after each run of cells starts the gap.
    let within = |radius: u64| {
        let runs = marks.iter().flat_map(|mark| mark.saturating_sub(radius).max(first)..=(mark + radius + 1).min(last));
        Vec::from_iter(engine::sorting::set(runs))
    };
    (1..=capacity).rev().map(within).find(|offsets| offsets.len() as u64 <= capacity).unwrap_or_else(|| within(0))
}

/// An offset that holds no record is dashed.
fn record(run: &Run<'_>, log: &Log<'_>, offset: u64, area: Area, tone: Option<Tone>) -> Item {
    let entry = log.records.iter().find(|entry| entry.offset == offset);
    let is_compacted_away = entry.is_none() && log.records.len() as u64 >= log.record_count;
    let body = Part::rect(area, 8.0);
    let body = match tone {
        _ if is_compacted_away || !(log.start..log.end).contains(&offset) => {
            body.stroke(tone.unwrap_or(Tone::Wire), 1.0).dash(Dash::Dashed)
        }
        Some(tone) => body.fill(tone.shade(Shade::Tint)).stroke(tone.shade(Shade::Vivid), 1.5),
        None => body.fill(Tone::Panel).stroke(Tone::Line, 1.0),
    };
    let key = entry.and_then(|entry| key_of(&entry.record));
    let digits = offset.to_string();
    let is_roomy = key.is_none() && area.width >= 10.0 * digits.len().max(2) as f32 + 6.0;
    let number = text(area.center().offset(0.0, if key.is_some() { -8.0 } else { 0.0 }), digits).middle();
    let number = number.size(if is_roomy { font_size::LARGE } else { font_size::SMALL });
    let number = if let Some(tone) = tone { number.bold().tone(tone) } else { number };
    let item = Item::new(format!("record:{}:{offset}", log.name)).with(body).with(number.fit(area.width));
    let item = item.named(format!("offset:{offset}"), Tone::Ink);
    let Some(key) = key else { return item };
    let ink = run.keys.of(Some(key)).tone;
    let word = text(area.center().offset(0.0, 8.0), key).size(font_size::SMALL).middle().tone(ink);
    item.with(word.fit(area.width - 2.0)).named(ItemId::key(key), ink)
}
