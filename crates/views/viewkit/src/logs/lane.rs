//! One log as a row of slots, one for each offset, that ends with the slot of the next record.

use super::RecordIds;
use std::ops::Range;

use audit::Harm;
use engine::Time;
use engine::snapshot::{Fate, LogRecord};
use engine::transaction::MarkerKind;
use messages::{tr, trn};
use picture::marks::{self, Emphasis, KeyStyle};
use picture::{
    Area, Color, Dash, Icon, Item, ItemId, Part, Picture, RecordPlace, Shade, Shape, Text, Tone, point, text,
};

use super::{Log, described_value, key_label, key_of};
use crate::labels::Space;
use crate::{Font, Input, Run, events, font_size, harm, path};

/// The parts of a record's body, sign, key and offset. Any text after them is its value or its tag.
pub(crate) const CHIP_PARTS: usize = 4;
/// The size of a badge that has no room for its word.
const SIGN_RADIUS: f32 = 6.5;
/// Slots in one lane, and in all lanes together. Very wide lanes may have twice as many together.
const SLOTS_MAX: usize = 20;
const ALL_SLOTS_MAX: usize = 160;
/// A longer log scrolls instead of wrapping.
const WRAPPED_SLOTS_MAX: u64 = 33;
/// A wider key is cut even in a log that may wrap.
const WRAPPED_KEY_MAX: f32 = 120.0;
/// Keys that are measured to size the slots.
const SAMPLES_MAX: usize = 32;
/// A record above the high watermark is drawn as an outline once it has waited this many microseconds.
const UNREPLICATED_AFTER: u64 = 100_000;

/// Font sizes with their gaps, the largest first.
const STYLES: [(f32, f32); 3] = [(16.0, 8.0), (13.0, 5.0), (12.0, 3.0)];

/// The lead of a chip that does not show its offset.
const UNNUMBERED: f32 = 1.0;

/// The size and look of the slots, which all lanes of a picture share.
#[derive(Clone, Copy, Debug, Default)]
pub struct Cells {
    pitch: f32,
    gap: f32,
    count: u64,
    /// The slots in one line, which are all of them unless the log wraps.
    columns: u64,
    line_pitch: f32,
    /// The least pitch that keeps the keys readable.
    tight: f32,
    /// What that pitch cuts off the longest key, and a log that wraps gives back.
    cut: f32,
    pub font_size: f32,
    /// Room for the offset inside a chip. Without any, offsets stand above the chips.
    lead: f32,
    /// Room before the slots for the number of offsets that have scrolled out.
    fold: f32,
}

/// A log and its place.
#[derive(Clone, Debug)]
pub struct Lane<'a> {
    pub log: Log<'a>,
    /// The background.
    pub area: Area,
    /// The first line of slots, with their offsets.
    pub row: Area,
    pub cells: Cells,
    /// Whether the last slot is kept free for the next record.
    pub has_next: bool,
    /// An offset that must not scroll out, because its record's card is open. Later offsets are counted instead.
    pub kept: Option<u64>,
}

/// The width at 12 px of the longest key in a sample of the run.
pub fn key_width(run: &Run<'_>, logs: &[Log<'_>]) -> f32 {
    let preloaded = logs.iter().flat_map(|log| log.records.iter().rev().take(SLOTS_MAX)).map(|entry| &*entry.record);
    let preloaded = preloaded.filter(|record| record.producer.is_empty() && record.key.is_some());
    let sent = run.events().filter_map(events::sent).map(|sent| sent.record);
    // Numbered keys get longer, so the newest ones are measured too.
    let samples = sent.clone().take(SAMPLES_MAX).chain(sent.rev().take(SAMPLES_MAX));
    let keys = samples.chain(preloaded.take(SAMPLES_MAX)).map(|record| key_label(key_of(record)));
    keys.map(|key| Font::SMALL_BOLD.width(key)).fold(24.0, f32::max)
}

/// A chip outside a log. It has the parts of a chip in a log, so that one turns smoothly into the other.
pub fn record_chip(area: Area, label: &str, style: KeyStyle, size: f32, emphasis: Emphasis) -> Vec<Part> {
    let mut parts = marks::key_chip(area, label, style, size, emphasis);
    parts.push(text(area.center(), "").middle().into());
    parts
}

impl Cells {
    /// Slots for `lanes` rows of this size. They shrink until `needed` of them fit, if that keeps the keys readable.
    pub fn new(row: Area, key_width: f32, needed: u64, lanes: usize, has_offsets: bool) -> Cells {
        let largest = match row.width {
            520.0.. if row.height >= 60.0 => 0,
            380.0.. if row.height >= 20.0 => 1,
            _ => 2,
        };
        let cells = |style| Cells::in_style(style, row, key_width, needed, lanes, has_offsets);
        let whole = STYLES[largest..].iter().copied().map(cells).find(|cells| cells.count >= needed);
        whole.unwrap_or_else(|| cells(STYLES[largest]))
    }

    fn in_style(style: (f32, f32), row: Area, key_width: f32, needed: u64, lanes: usize, has_offsets: bool) -> Cells {
        let (font_size, gap) = style;
        let is_large = style == STYLES[0];

        // A tall row has its offsets above the chips. In a lower row, each chip needs room for its offset.
        let offset = Font::mono(font_size::SMALL).width(&needed.to_string());
        let lead = if !has_offsets {
            UNNUMBERED
        } else if row.height >= 44.0 {
            0.0
        } else {
            offset + 7.0
        };

        // A long key is cut only if the log would otherwise scroll.
        let scale = font_size / 12.0;
        let spare = (row.width + gap) / needed as f32 - gap - lead - 5.0;
        let cut_key_min = scale * if row.width < 380.0 { 56.0 } else { 84.0 };
        let key = (key_width * scale).min(spare.max(cut_key_min));

        // If all slots fit, they share the row, up to a limit. Otherwise they are roomy only if at least six fit.
        let tight = (lead + key + 4.5).max(offset + 4.0) + gap;
        let full = tight + 22.0;
        let width = row.width + gap;
        let whole = width / needed as f32;
        let pitch = if whole >= tight {
            whole.min(full * if is_large { 1.6 } else { 1.25 })
        } else if width >= full * 6.0 {
            full
        } else {
            tight + 4.0
        };

        // The number of slots is limited by the width, by a maximum per lane, and by a maximum for all lanes.
        let all_slots = if row.width >= 900.0 { 2 * ALL_SLOTS_MAX } else { ALL_SLOTS_MAX };
        let count = ((width / pitch + 0.01) as usize).min(SLOTS_MAX).min(all_slots / lanes.max(1)).max(1);
        let pitch = pitch.min(width);
        let count = count as u64;
        let cut = if key_width <= WRAPPED_KEY_MAX { key_width * scale - key } else { 0.0 };
        let cells = Cells { pitch, gap, tight, cut, font_size, lead, ..Cells::to_scale(row, count) };
        if count >= needed {
            return cells;
        }

        // The log scrolls, so leave room before the slots for the number of earlier offsets.
        let fold = (Font::mono(font_size::SMALL).width(&format!("+{needed}")) + 6.0).min(row.width / 2.0);
        let count = (((width - fold) / tight) as u64).max(2).min(count);
        Cells { pitch: (width - fold) / count as f32, count, columns: count, fold, ..cells }
    }

    /// Slots without gaps or text, so that `needed` of them fill the row.
    pub fn to_scale(row: Area, needed: u64) -> Cells {
        let pitch = row.width / needed as f32;
        let font_size = font_size::BODY;
        Cells { pitch, count: needed, columns: needed, font_size, lead: UNNUMBERED, ..Cells::default() }
    }

    /// Slots that continue on further lines; `None` if `needed` of them fit in one uncut, or are too many.
    pub fn wrapped(self, row: Area, needed: u64, line_pitch: f32) -> Option<Cells> {
        if (needed <= self.count && self.cut <= 0.0) || !(2..=WRAPPED_SLOTS_MAX).contains(&needed) {
            return None;
        }
        let width = row.width + self.gap;
        let columns = ((width / (self.tight + self.cut)) as u64).clamp(2, needed);
        Some(Cells { pitch: width / columns as f32, count: needed, columns, line_pitch, fold: 0.0, ..self })
    }

    /// The lines that a log takes by the end of the look-ahead.
    pub fn lines(&self, log: &Log<'_>) -> usize {
        (log.final_end.max(log.end) + 1).clamp(1, self.count).div_ceil(self.columns) as usize
    }

    /// The lines that these logs take beyond one each.
    pub fn extra_lines(&self, logs: &[Log<'_>]) -> usize {
        logs.iter().map(|log| self.lines(log) - 1).sum()
    }
}

impl Lane<'_> {
    /// The first offset that has a slot.
    pub fn first(&self) -> u64 {
        let usual = self.first_at_end();
        // The last slot is needed for the count of the later offsets.
        self.kept.filter(|_| self.cells.count > 1).map_or(usual, |kept| kept.min(usual))
    }

    /// The first offset of a lane that shows the end of its log.
    fn first_at_end(&self) -> u64 {
        (self.log.end + u64::from(self.has_next)).saturating_sub(self.cells.count)
    }

    /// The offsets after the last one that is drawn. There are none unless an earlier offset is kept in view.
    pub fn later(&self) -> Range<u64> {
        let first = self.first();
        let start = if first < self.first_at_end() { first + self.cells.count - 1 } else { self.log.end };
        start..self.log.end
    }

    fn index(&self, offset: u64) -> u64 {
        let last = self.log.end.max(self.first());
        (offset.clamp(self.first(), last) - self.first()).min(self.cells.count - 1)
    }

    /// The line of an offset's slot, from 0.
    pub fn line_of(&self, offset: u64) -> usize {
        (self.index(offset) / self.cells.columns) as usize
    }

    /// A line of slots, with their offsets.
    pub fn line(&self, line: usize) -> Area {
        Area { y: self.row.y + self.cells.line_pitch * line as f32, ..self.row }
    }

    /// These offsets, split where a line ends.
    pub fn by_line(&self, offsets: Range<u64>) -> impl Iterator<Item = Range<u64>> {
        let start = |line: usize| self.first() + self.cells.columns * line as u64;
        let lines = self.line_of(offsets.start)..=self.line_of(offsets.end.saturating_sub(1));
        lines.map(move |line| offsets.start.max(start(line))..offsets.end.min(start(line + 1)))
    }

    /// The chip area of an offset, or of the nearest one that has a slot.
    pub fn slot(&self, offset: u64) -> Area {
        let index = self.index(offset) % self.cells.columns;
        let top = self.line(self.line_of(offset)).y;
        let ruler = if self.cells.lead > 0.0 { 0.0 } else { (self.row.height * 0.28).clamp(17.0, 24.0) };
        let fold = if self.first() > 0 { self.cells.fold } else { 0.0 };
        let x = self.row.x + fold + self.cells.pitch * index as f32;
        let width = (self.cells.pitch - self.cells.gap).min(self.row.right() + 0.5 - x);
        Area::new(x, top + ruler, width, self.row.height - ruler)
    }

    /// The box around the slots of offsets in one line, with their numbers and half of the gaps beside them.
    pub fn frame(&self, offsets: Range<u64>) -> Area {
        let width = self.cells.pitch * (offsets.end - offsets.start) as f32;
        let margin = self.cells.gap / 2.0;
        let line = self.line(self.line_of(offsets.start)).inset(0.0, -margin.min(2.5));
        Area { x: self.slot(offsets.start).x - margin, width, ..line }
    }

    /// The slots that stay empty until the end of the look-ahead.
    pub fn free_slots(&self) -> impl Iterator<Item = Area> {
        let first = self.slot(self.first());
        let at = move |place: u64| Area { x: first.x + self.cells.pitch * place as f32, ..first };
        (self.log.final_end..self.cells.columns).map(at)
    }

    /// Draws the slots. `finish` may restyle each record's item and say where it comes from.
    pub fn draw(
        &self,
        picture: &mut Picture,
        input: &Input<'_>,
        ids: &mut RecordIds,
        is_marked: impl Fn(&LogRecord) -> bool,
        finish: impl Fn(Item, &LogRecord) -> Item,
    ) {
        let log = &self.log;
        let is_listed = log.records.len() as u64 >= log.record_count;
        self.earlier(input.run()).into_iter().for_each(|earlier| picture.add(earlier));
        self.later_count().into_iter().for_each(|later| picture.add(later));
        for offset in self.first()..self.later().start {
            // An offset holds a record or a transaction marker, or its record is deleted, compacted or not listed.
            let found = log.records.binary_search_by_key(&offset, |entry| entry.offset);
            let mut badge = None;
            let mut place = RecordPlace::new(&log.name, offset);
            let item = match found.map(|index| &log.records[index]) {
                _ if offset < log.start => self.gap(offset, tr!("deleted" as "records")),
                Ok(entry) => match entry.origin.and_then(|origin| origin.marker) {
                    Some(kind) => self.marker(offset, kind),
                    None => {
                        place = path::place_of(&log.name, offset, &entry.record);
                        let emphasis = self.emphasis(entry, input.now, is_marked(entry));
                        let chip = self.record(ids.claim(&entry.record), entry, input.run(), emphasis);
                        let mut item = finish(chip, entry);
                        let harm = input.run().audit.harm_at(log.topic, log.number, offset);
                        badge = harm.and_then(|harm| self.mark_harm(&mut item, offset, harm));
                        item
                    }
                },
                Err(index) if index > 0 || is_listed => self.gap(offset, tr!("compacted" as "records")),
                Err(_) => self.opaque(offset),
            };
            let item = item.of_record(place);

            // The oldest chip gives way as soon as the row starts to slide.
            let is_full = log.end + u64::from(self.has_next) >= self.cells.count;
            let is_leaving = offset == self.first() && is_full && log.final_end > log.end;
            picture.add(if is_leaving && log.end > offset + 1 { item.cause() } else { item }.inside(log.id()));
            badge.into_iter().for_each(|badge| picture.add(badge));
        }
    }

    /// Counts the offsets that have scrolled out. A caption can point at it by the key of the last of them.
    fn earlier(&self, run: &Run<'_>) -> Option<Item> {
        let log = &self.log;
        let first = self.first();
        let count = first.checked_sub(log.start).filter(|count| *count > 0)?;
        let at = point(self.row.x, self.slot(first).center().y);
        let number = Font::SMALL.text(at, format!("+{count}")).mono().dim().fit(self.cells.fold - 2.0);
        let mut item =
            Item::new(format!("earlier:{}", log.name)).omitting(count, "offset").with(number).inside(log.id());
        if let Some(key) = log.records.iter().rfind(|entry| entry.offset < first).and_then(|it| key_of(&it.record)) {
            item = item.named(ItemId::key(key), run.keys.of(Some(key)).tone);
        }
        Some(item.label(trn!(count, "{count} earlier offset", "{count} earlier offsets")))
    }

    /// Counts the [later](Lane::later) offsets in the last slot.
    fn later_count(&self) -> Option<Item> {
        let later = self.later();
        let count = Some(later.end - later.start).filter(|count| *count > 0)?;
        let slot = self.slot(later.start);
        let number = Font::SMALL.text(slot.center(), format!("+{count}")).mono().dim().middle().fit(slot.width);
        let item = Item::new(format!("later:{}", self.log.name)).omitting(count, "offset").with(number);
        Some(item.inside(self.log.id()).label(trn!(count, "{count} later offset", "{count} later offsets")))
    }

    /// Outlines a harmed record, and returns its badge if there is room: on the corner, beside the key, or as a sign.
    fn mark_harm(&self, record: &mut Item, offset: u64, harm: Harm) -> Option<Item> {
        let content = self.content(offset);
        record.label =
            record.label.take().map(|label| tr!("{first}, {second}", first = label, second = harm::word(harm)));
        let [body, sign, Part { shape: Shape::Text(key), .. }, ..] = &mut record.parts[..] else { return None };
        *body = body.clone().stroke(harm::severity(harm).tone(), 2.0);
        let badge = |right| Item::new(format!("harm:{}@{offset}", self.log.name)).with_all(harm::badge(harm, right));
        let corner = badge(content.at(1.0, 0.0).offset(0.0, if self.cells.lead > 0.0 { 2.0 } else { 7.0 }));
        let room = content.width - corner.bounds().width - 4.0;
        if Space::unbounded().avoiding([key.bounds()]).is_free(corner.bounds()) {
            return (corner.bounds().width <= self.slot(offset).width).then_some(corner);
        }
        if room < key.width().min(30.0) || content.height < 16.0 {
            return None;
        }

        // A whole key says more than the badge's word, so the badge shrinks to a sign above the key. On a flat record,
        // the sign would reach into the row above.
        let at = point(content.right() - 3.0, (content.y + 1.0).min(key.bounds().y + 1.5 - SIGN_RADIUS));
        let stays_in_row = at.y >= content.y - 1.0;
        if room < key.width() && !key.content().contains('…') && stays_in_row {
            let disc = Part::circle(at, SIGN_RADIUS).fill(harm::severity(harm).tone());
            return Some(Item { parts: vec![disc, Part::icon(Icon::Alert, at, 11.0, Tone::Panel)], ..corner });
        }
        *key = Text { at: content.at(0.0, 0.5).offset(room / 2.0 + 1.0, 0.0), ..key.clone().fit(room) };
        sign.opacity = 0.0;

        // The key and the badge now take the middle, so a second line under the key has no room.
        let taken = key.bounds();
        let is_in_the_way = |part: &Part| matches!(part.shape, Shape::Text(_)) && part.bounds().overlaps(taken);
        if record.parts.len() > CHIP_PARTS && record.parts.last().is_some_and(is_in_the_way) {
            record.parts.pop();
        }
        Some(badge(content.at(1.0, 0.5).offset(-2.0, 0.0)))
    }

    /// The dashed slot of the next record.
    pub fn next_slot(&self, tone: Option<Tone>) -> Item {
        let area = self.slot(self.log.end);
        if !self.later().is_empty() {
            return super::reserved(&format!("next:{}", self.log.name), area, Tone::Dim, false);
        }
        let end = self.log.end;
        let edge = tone.map_or(Tone::Wire.into(), |tone| tone.shade(Shade::Vivid));
        let item = Item::new(format!("next:{}", self.log.name)).with(outline(area, edge));
        let item = item.named(format!("next:{}", self.log.name), tone.unwrap_or(Tone::Dim));
        let wordings = if self.cells.lead > 0.0 {
            [tr!("Offset {offset}", offset = end), end.to_string()]
        } else {
            // Translators: Marks the small slot of the next record in a partition.
            [tr!("next" as "records").to_owned(), String::new()]
        };
        let word =
            Font::SMALL.fit(area.center(), &wordings, area.width - 2.0).middle().tone(tone.unwrap_or(Tone::Faint));
        item.with(word).with_all((self.cells.lead == 0.0).then(|| self.offset(end)))
    }

    fn emphasis(&self, entry: &LogRecord, now: Time, is_marked: bool) -> Emphasis {
        let has_waited = now.0.saturating_sub(entry.appended.time.0) >= UNREPLICATED_AFTER;
        match entry.origin.and_then(|origin| origin.fate) {
            Some(Fate::Aborted) => Emphasis::Quiet,
            _ if entry.offset >= self.log.high_watermark && has_waited => Emphasis::Ghost,
            _ if is_marked => Emphasis::Edged,
            _ => Emphasis::Plain,
        }
    }

    fn offset(&self, offset: u64) -> Text {
        let slot = self.slot(offset);
        let lead = self.cells.lead;
        let (at, room) = if lead > 0.0 {
            (point(slot.x + lead.min(slot.width) / 2.0 + 2.0, slot.center().y), lead.min(slot.width) - 5.0)
        } else {
            (point(slot.center().x, (self.line(self.line_of(offset)).y + slot.y) / 2.0 - 1.0), slot.width)
        };
        let digits = if lead == UNNUMBERED { String::new() } else { offset.to_string() };
        Font::mono(font_size::SMALL).text(at, digits).dim().middle().fit(room)
    }

    /// The part of a slot that is for its key.
    pub fn content(&self, offset: u64) -> Area {
        let slot = self.slot(offset);
        slot.split_left(self.cells.lead.min(slot.width), 0.0).1
    }

    /// The chip of a record with its offset.
    pub fn chip(&self, offset: u64, label: &str, style: KeyStyle, emphasis: Emphasis) -> Vec<Part> {
        let size = self.cells.font_size;
        let body = marks::key_chip(self.slot(offset), "", style, size, emphasis).into_iter().take(1);
        let words = marks::key_chip(self.content(offset), label, style, size, emphasis).into_iter().skip(1);
        let is_on_color = emphasis == Emphasis::Solid && self.cells.lead > 0.0;
        let number = if is_on_color { self.offset(offset).tone(Tone::Panel) } else { self.offset(offset) };
        body.chain(words).chain([number.into()]).collect()
    }

    fn record(&self, id: String, entry: &LogRecord, run: &Run<'_>, emphasis: Emphasis) -> Item {
        let key = key_of(&entry.record);
        let content = self.content(entry.offset);
        let style = run.keys.of(key);
        let mut item = Item::new(id).with_all(self.chip(entry.offset, key_label(key), style, emphasis));
        let mut label = tr!("Offset {offset}: {content}", offset = entry.offset, content = key_label(key));
        if let Some(value) = described_value(&entry.record).filter(|value| !value.is_empty()) {
            label +=
                &tr!(", {detail}", detail = tr!("value {value}", value = value.chars().take(40).collect::<String>()));
        }
        match emphasis {
            Emphasis::Quiet => {
                item = item.with(Part::line([content.at(0.1, 0.5), content.at(0.9, 0.5)], Tone::Bad, 1.5));
                label += &tr!(", {detail}", detail = tr!("aborted" as "records"));
            }
            Emphasis::Ghost => label += &tr!(", {detail}", detail = tr!("above the high watermark")),
            _ => {}
        }
        item.named(key.map_or("keyless".to_owned(), |key| ItemId::key(key).to_string()), style.tone).label(label)
    }

    fn marker(&self, offset: u64, kind: MarkerKind) -> Item {
        let content = self.content(offset);
        let is_commit = kind == MarkerKind::Commit;
        let radius = (content.height.min(content.width) / 2.0).min(20.0);
        let words = [tr!("commit" as "marker"), tr!("abort" as "marker")];
        let (word, label, tone) = match kind {
            MarkerKind::Commit => (words[0], tr!("Offset {offset}: commit marker"), Tone::Good),
            MarkerKind::Abort => (words[1], tr!("Offset {offset}: abort marker"), Tone::Bad),
        };

        // The caption goes beside the diamond, below it, or beside a small diamond. Each layout is a center, a radius
        // and a caption.
        let layouts = |word: &str| {
            let word_at = |at| Font::SMALL_BOLD.text(at, word).tone(tone);
            let start = content.at(0.0, 0.5);
            let beside =
                |radius: f32| (start.offset(radius, 0.0), radius, word_at(start.offset(radius * 2.0 + 2.0, 0.0)));
            let small = radius.min((content.height - 13.0) / 2.0);
            let caption = word_at(content.at(0.5, 1.0).offset(0.0, -7.0)).middle();
            [beside(radius), (content.at(0.5, 0.0).offset(0.0, small), small, caption), beside(6.0)]
        };

        // Use the first layout that fits both words, so that commit and abort markers look alike. If none does, the
        // diamond is centered and has no caption.
        let fits =
            |(_, radius, caption): &(_, f32, Text)| *radius >= 5.0 && content.inset(-1.0, 0.0).holds(caption.bounds());
        let both = words.map(layouts);
        let mut candidates = layouts(word).into_iter().enumerate();
        let (center, radius, caption) = match candidates.find(|(index, _)| both.iter().all(|all| fits(&all[*index]))) {
            Some((_, (center, radius, caption))) => (center, radius, Some(caption)),
            None => (content.center(), radius, None),
        };

        Item::new(format!("marker:{}@{offset}", self.log.name))
            .with_all(marks::marker(center, radius, is_commit))
            .with_all(caption)
            .with(self.offset(offset))
            .enters_from(point(center.x, self.area.y - 10.0))
            .named(format!("marker:{}", self.log.name), tone)
            .label(label)
    }

    /// An offset whose record is gone.
    fn gap(&self, offset: u64, why: &str) -> Item {
        let slot = self.slot(offset);
        let content = self.content(offset);
        Item::new(format!("gap:{}@{offset}", self.log.name))
            .with(Part::hatch(slot, 6.0, Tone::Ink.shade(Shade::Wash)))
            .with(
                Font::SMALL
                    .fit(content.center(), &[why, tr!("gone" as "records"), ""], content.width - 2.0)
                    .middle()
                    .dim(),
            )
            .with(self.offset(offset))
            .named(format!("deleted:{}", self.log.name), Tone::Dim)
            .label(tr!("Offset {offset}: {content}", content = why))
    }

    /// A record whose content the snapshot does not have. It shows its offset, or else lines that stand for data.
    fn opaque(&self, offset: u64) -> Item {
        let body = marks::key_chip(self.slot(offset), "", KeyStyle::KEYLESS, 12.0, Emphasis::Plain);
        let content = self.content(offset);
        let is_numbered = self.cells.lead != UNNUMBERED;
        let lines = Area::around(content.center(), content.width * 0.45, 6.0);
        let line = |y: f32| Part::line([lines.at(0.0, y), lines.at(1.0 - y * 0.4, y)], Tone::Faint, 1.5);
        let number = Font::bold(self.cells.font_size).text(content.center(), offset.to_string()).middle();
        let fits = !is_numbered && content.holds(number.bounds());
        let data_lines = if is_numbered { vec![line(0.0), line(1.0)] } else { Vec::new() };
        Item::new(format!("stored:{}@{offset}", self.log.name))
            .with_all(body.into_iter().take(1))
            .with_all(fits.then_some(number))
            .with_all(data_lines)
            .with(self.offset(offset))
            .label(tr!("Offset {offset}"))
    }
}

fn outline(area: Area, color: Color) -> Part {
    Part::rect(area, (area.height * 0.3).min(10.0)).stroke(color, 1.0).dash(Dash::Dashed)
}
