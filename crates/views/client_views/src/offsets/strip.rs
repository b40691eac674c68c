//! Draws a log as a row of numbered cells. A long log shows only its ends and the cells around labeled offsets.

use std::collections::BTreeSet;

use picture::{Area, Dash, Item, ItemId, Part, Picture, Point, Shade, Text, Tone, marks, text};
use viewkit::logs::{Log, key_of};
use viewkit::shapes::{Pill, bracket};
use viewkit::{Font, Input, Run, font_size};

use super::flags::{self, Flag};
use crate::topic::words;

const HEIGHT: f32 = 54.0;
/// The minimum width at which the log's name is drawn beside the cells instead of above them.
const NAME_BESIDE_FROM: f32 = 400.0;
const NAME_LINE: f32 = 20.0;
/// The height of a bracket with its label.
const BRACKET: f32 = 32.0;
const PITCH: f32 = 46.0;

pub struct Strip<'a> {
    pub log: Log<'a>,
    pub flags: Vec<Flag>,
    pub area: Area,
    name: Area,
    cells: Area,
    pitch: f32,
    /// The first offset of each cell. A cell that covers several offsets is drawn as an ellipsis.
    offsets: Vec<u64>,
}

impl<'a> Strip<'a> {
    /// Lays out a log at the top of `column`, aligning its cells with the other logs in `all`. The cells are
    /// higher than usual by `growth`.
    pub fn new(
        input: &Input<'_>,
        log: &Log<'a>,
        all: &[Log<'_>],
        mut column: Area,
        has_brackets: bool,
        growth: f32,
    ) -> Strip<'a> {
        // Each bracket needs a row above the log.
        let mut flags = flags::of(input, log);
        for flag in &mut flags {
            flag.bracket.take_if(|(offsets, ..)| offsets.is_empty() || !has_brackets);
        }
        column.y += BRACKET * flags.iter().flat_map(|flag| &flag.bracket).count() as f32;

        // The name's width is that of the widest name, so that the cells of all logs start at the same x.
        let is_beside = column.width >= NAME_BESIDE_FROM;
        let area = Area { height: if is_beside { HEIGHT } else { HEIGHT + NAME_LINE } + growth, ..column };
        let longest = all.iter().map(|log| log.final_end).max().unwrap_or(0);
        let count_width = Font::SMALL.width(&words::records(longest)) + 3.0;
        let names = all.iter().map(|log| title(input.run(), log, area.center()).width());
        let (name, cells) = if is_beside {
            let name_width = names.fold(count_width, f32::max).min(area.width * 0.4);
            area.inset(12.0, 8.0).split_left(name_width, 6.0)
        } else {
            area.inset(6.0, 8.0).split_top(NAME_LINE - 6.0, 6.0)
        };

        // A cell must fit the digits of the highest offset, and should fit the widest key.
        let least = Font::SMALL_BOLD.width(&"0".repeat(longest.to_string().len().max(2))) + 5.0;
        let keys = all.iter().flat_map(|log| log.records).filter_map(|entry| key_of(&entry.record));
        let roomy = keys.map(|key| Font::SMALL.width(key) + 12.0).fold(PITCH, f32::max);
        let shared = cells.width / (longest + 1) as f32;
        let pitch = if shared >= least { shared.min(roomy.max(least)) } else { least + 8.0 };

        // Choose the offsets around the labels and the log's ends. If some are left out, the cells may grow.
        let mut marks: Vec<u64> = flags.iter().map(|flag| flag.offset).collect();
        marks.extend([log.start, log.final_end.saturating_sub(1).max(log.start)]);
        let offsets = around(&marks, (cells.width / pitch + 0.01) as u64);
        let widest = if shared >= least { pitch } else { pitch.max(roomy * 1.5) };
        let pitch = widest.min(cells.width / offsets.len() as f32);
        Strip { log: log.clone(), flags, area, name, cells, pitch, offsets }
    }

    fn cell(&self, offset: u64) -> Area {
        let index = self.offsets.partition_point(|first| *first <= offset).saturating_sub(1);
        let gap = if self.pitch >= 32.0 { 5.0 } else { 2.0 };
        Area::new(self.cells.x + index as f32 * self.pitch, self.cells.y, self.pitch - gap, self.cells.height)
    }

    /// Returns where the arrow of an offset label ends. Arrows to the same offset are spread across that offset's cell.
    pub fn tip(&self, flag: &Flag) -> Point {
        let peers = || self.flags.iter().filter(|it| it.offset == flag.offset);
        let place = peers().take_while(|it| it.names != flag.names).count();
        self.cell(flag.offset).at((place as f32 + 0.5) / peers().count() as f32, 1.0).offset(0.0, 4.0)
    }

    pub fn draw(&self, picture: &mut Picture, run: &Run<'_>) {
        let log = &self.log;
        let flags = &self.flags;

        // The brackets are stacked above the log.
        for (index, (offsets, words, tone)) in flags.iter().rev().flat_map(|flag| &flag.bracket).enumerate() {
            let left = self.cell(offsets.start).x;
            let right = self.cell(offsets.end - 1).right();
            let row = Area { y: self.area.y - BRACKET * (index + 1) as f32, height: 18.0, ..self.area };
            let line = Part::line(bracket(left, right, row.bottom() + 3.0, 7.0), *tone, 2.0);
            let pill = Pill::near(left.midpoint(right), row, &[words]).tinted(*tone);
            picture.add(Item::new(format!("bracket:{}:{index}", log.name)).with(line).with_all(pill));
        }

        // The lane shows the log's name and its record count, on two lines if they are beside the cells.
        let records = words::records(log.record_count);
        let at = self.name.at(0.0, 0.5);
        let lines = if self.area.width >= NAME_BESIDE_FROM {
            vec![title(run, log, at.offset(0.0, -8.0)), Font::SMALL.text(at.offset(0.0, 9.0), records).dim()]
        } else {
            vec![title(run, log, at).then(format!("  {records}")).size(font_size::SMALL).dim()]
        };
        let lines = lines.into_iter().map(|line| line.fit(self.name.width));
        let lane = Item::new(log.id()).with(marks::lane(self.area)).with_all(lines).label(log.label());
        picture.add(lane.named(log.id(), Tone::Ink).named(ItemId::topic(log.topic), Tone::Ink));

        // Skipped offsets become an ellipsis. From the log end on, a cell is drawn only if a label points at it.
        for (index, &offset) in self.offsets.iter().enumerate() {
            let area = self.cell(offset);
            let tone = flags.iter().find(|it| it.offset == offset).map(|it| it.tone);
            if self.offsets.get(index + 1).is_some_and(|next| *next > offset + 1) {
                let dots = text(area.center(), "…").middle().dim().fit(area.width);
                picture.add(Item::new(format!("gap:{}:{index}", log.name)).with(dots));
            } else if offset < log.end || tone.is_some() {
                picture.add(record(run, log, offset, area, tone));
            }
        }
    }
}

/// Returns a log's title, which always includes the topic name.
fn title(run: &Run<'_>, log: &Log<'_>, at: Point) -> Text {
    let name = run.partition_name(log.topic, log.number);
    text(at, if name == log.name { name } else { format!("{} {name}", log.topic) }).bold()
}

/// Returns the first offset of each cell. The cells cover the offsets in `marks` and as many neighbors as possible.
fn around(marks: &[u64], capacity: u64) -> Vec<u64> {
    let (first, last) = marks.iter().fold((u64::MAX, 0), |(first, last), mark| (first.min(*mark), last.max(*mark)));
    // Each range includes one extra offset, which becomes the ellipsis cell.
    let within = |radius: u64| {
        let runs = marks.iter().flat_map(|mark| mark.saturating_sub(radius).max(first)..=(mark + radius + 1).min(last));
        Vec::from_iter(BTreeSet::from_iter(runs))
    };
    (1..=capacity).rev().map(within).find(|offsets| offsets.len() as u64 <= capacity).unwrap_or_else(|| within(0))
}

/// Draws the cell of an offset. The outline is dashed if there is no record at that offset.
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
    let mut item = item.named(format!("offset:{offset}"), Tone::Ink);
    if offset < log.end {
        item = item.of_record(picture::RecordPlace::new(&log.name, offset));
    }
    let Some(key) = key else { return item };
    let ink = run.keys.of(Some(key)).tone;
    let word = Font::SMALL.text(area.center().offset(0.0, 8.0), key).middle().tone(ink);
    item.with(word.fit(area.width - 2.0)).named(ItemId::key(key), ink)
}
