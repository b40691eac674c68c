//! A card for each isolation level, with the records that its consumers have received from each topic.

use audit::Harm;
use picture::{Area, Dash, Face, Item, ItemId, Part, Picture, Tone, font, marks, point, text};
use viewkit::{font_size, gap};

use super::chips::{self, capitalized, first_fitting};
use super::consumer_set::{ConsumerSet, Delivery, Receipt};
use super::lane::Track;
use super::model::Model;
use crate::badge::Badge;

/// Consumers that a caption can name, at most.
const NAMED_MAX: usize = 8;
/// Rows of records for one topic, at most.
const ROWS_MAX: usize = 6;
/// The height of the lowest record.
const CHIP_MIN: f32 = 18.0;
/// The room for the number of records that have scrolled out.
const FOLD: f32 = 30.0;

/// The height of a row of records in a sheet, with its gap.
const SHEET_ROW: f32 = 32.0;
/// The room that a sheet keeps for saying why records have not been received.
const REASON_WIDTH: f32 = 170.0;

/// The card of one consumer set.
pub struct Card<'a> {
    pub model: &'a Model<'a>,
    pub consumers: &'a ConsumerSet<'a>,
    pub tracks: &'a [Track<'a>],
    pub area: Area,
}

/// Hands out cells from left to right, row by row.
#[derive(Clone, Copy)]
struct Cells {
    area: Area,
    /// What is left of the current row.
    row: Area,
    gap: f32,
}

impl Cells {
    fn take(&mut self, width: f32) -> Option<Area> {
        let below = Area { y: self.row.bottom() + self.gap, height: self.row.height, ..self.area };
        let fits = |row: &Area| width <= row.width + 0.1 && row.bottom() <= self.area.bottom() + 0.1;
        let row = [self.row, below].into_iter().find(fits)?;
        self.row = Area { x: row.x + width + self.gap, width: row.width - width - self.gap, ..row };
        Some(Area { width, ..row })
    }

    fn capacity(mut self, width: f32) -> usize {
        std::iter::from_fn(|| self.take(width)).count()
    }
}

/// The topics of one card, or of all.
fn topics<'a>(model: &'a Model<'_>, consumers: Option<&ConsumerSet<'_>>) -> Vec<&'a str> {
    let lanes = (0..model.partitions.len()).filter(|lane| consumers.is_none_or(|it| it.reads[*lane]));
    let mut topics = Vec::new();
    for topic in lanes.map(|lane| &*model.partitions[lane].at.topic).filter(|topic| !topic.starts_with("__")) {
        topics.extend((!topics.contains(&topic)).then_some(topic));
    }
    topics
}

fn key_width(model: &Model<'_>) -> f32 {
    let all = model.partitions.iter().flat_map(|one| one.records.values()).filter(|record| record.internal.is_none());
    all.map(|record| font::width(chips::key_of(record), font_size::SMALL, Face::Bold)).fold(26.0, f32::max)
}

/// The room for the name of a topic before its records, in a sheet.
fn label_width(model: &Model<'_>) -> f32 {
    let widths =
        topics(model, None).into_iter().map(|topic| font::width(topic, font_size::SMALL, Face::Sans) + gap::LARGE);
    if widths.len() > 1 { widths.fold(0.0, f32::max).min(model.input.size.width * 0.3) } else { 0.0 }
}

/// The height of a card in a sheet that has room for the records of the whole run.
pub fn sheet_height(model: &Model<'_>, consumers: &ConsumerSet<'_>, width: f32) -> f32 {
    30.0 + SHEET_ROW * sheet_rows(model, width).min(3.0) * topics(model, Some(consumers)).len() as f32
}

/// The rows that the longest topic needs in such a card.
pub fn sheet_rows(model: &Model<'_>, width: f32) -> f32 {
    let topics = topics(model, None);
    let count = |topic: &&str| {
        let lanes = model.partitions.iter().filter(|one| *one.at.topic == **topic);
        lanes.map(|one| (one.final_offset - one.first_offset).saturating_sub(one.markers.len() as u64)).sum::<u64>()
    };
    let length = topics.iter().map(count).fold(0, u64::max) as f32 * (key_width(model) + 30.0) + REASON_WIDTH;
    (length / (width - 18.0 - label_width(model))).ceil()
}

impl Card<'_> {
    fn id(&self) -> String {
        format!("consumers:{}", self.consumers.level())
    }

    pub fn draw(&self, picture: &mut Picture) {
        let (consumers, area) = (self.consumers, self.area);
        let tone = if consumers.is_read_committed { Tone::Accent } else { Tone::Ink };
        let who = match consumers.names[..] {
            [_] => "consumer".to_owned(),
            _ => units::count(consumers.names.len(), "consumer"),
        };
        let (inner, size, title_height) = match area.height {
            _ if self.model.is_sheet => (area.inset(9.0, 2.0), 13.0, 26.0),
            150.0.. if area.width >= 240.0 => (area.inset(14.0, 11.0), 15.0, 30.0),
            100.0.. if area.width >= 200.0 => (area.inset(9.0, 5.0), 13.0, 22.0),
            _ => (area.inset(5.0, 3.0), 12.0, 19.0),
        };
        let (header, list) = inner.split_top(title_height, 0.0);
        // A consumer that the lesson has named is called by that name, and its isolation level comes second.
        let (name, note) = match consumers.names[..] {
            [name] if self.model.input.subject.label(name) != name => {
                (self.model.input.subject.label(name), consumers.level())
            }
            _ => (consumers.level(), &*who),
        };
        let note = if name != consumers.level() && self.model.participants.ids.is_empty() { &who } else { note };
        let named = format!("{} {}", units::plural(consumers.names.len(), "consumer"), consumers.names.join(", "));
        let note = if self.model.is_sheet && name == consumers.level() { &named } else { note };
        let title = text(header.at(0.0, 0.45), name).size(size).bold().tone(tone).fit(header.width);
        let number = consumers.received + self.initial(None);
        let counts = [format!("{number} received"), format!("got {number}"), number.to_string()];
        let counts =
            counts.map(|count| text(header.at(1.0, 0.45), count).size(font_size::SMALL).bold().end().tone(tone));
        let count = first_fitting(counts, header.width - title.width() - 2.0)
            .filter(|_| self.model.layers.pending || !consumers.is_complete || list.height < CHIP_MIN);
        let room = header.width - count.as_ref().map_or(0.0, |count| count.width() + 4.0);
        let title =
            first_fitting([title.clone().then(format!("\u{a0}\u{a0}{note}")).size(font_size::SMALL).dim()], room)
                .unwrap_or(title);
        let card = Item::new(self.id()).with(marks::card(area)).with(title).with_all(count).named(self.id(), tone);
        let card =
            consumers.names.iter().take(NAMED_MAX).fold(card, |card, name| card.named(ItemId::consumer(name), tone));
        let received = units::count(consumers.received, "record");
        picture.add(card.label(format!("{} with {}: {received} received", capitalized(&who), consumers.level())));

        let (needs_heading, topics) = (topics(self.model, None).len() > 1, topics(self.model, Some(consumers)));
        if topics.len() as f32 * (CHIP_MIN + 2.0) - 2.0 <= list.height {
            for (index, topic) in topics.iter().enumerate() {
                self.section(picture, Some(topic), list.row(index, topics.len(), gap::TIGHT), needs_heading);
            }
        } else if list.height >= CHIP_MIN {
            self.section(picture, None, list, false);
        }
    }

    /// The records of one topic, or of all. The newest stay in sight.
    fn section(&self, picture: &mut Picture, topic: Option<&str>, mut area: Area, needs_heading: bool) {
        let (model, id) = (self.model, format!("{}:{}", self.consumers.level(), topic.unwrap_or_default()));
        let is_own = |lane: usize| {
            self.consumers.reads[lane] && topic.is_none_or(|topic| *model.partitions[lane].at.topic == *topic)
        };
        let expected = (0..model.partitions.len()).filter(|lane| is_own(*lane));
        let expected: usize = expected.map(|lane| model.partitions[lane].records.len()).sum();
        let key = key_width(model);
        if let Some(topic) = topic.filter(|_| needs_heading && model.is_sheet) {
            let label;
            (label, area) = area.split_left(label_width(model), 0.0);
            let name = text(point(label.x, label.y + 13.0), topic).size(font_size::SMALL).dim().fit(label.width);
            picture.add(Item::new(format!("heading:{id}")).with(name));
        } else if let Some(topic) = topic.filter(|_| needs_heading || (area.height >= 100.0 && !model.is_sheet)) {
            area = heading(picture, &id, topic, area, 2.0 * key + 16.0);
        }
        let gap = if area.width >= 220.0 && area.height >= 28.0 { 6.0 } else { 2.0 };
        let fitting = |padding: f32| ((area.width + gap) / (key + padding + gap)).floor().max(1.0);
        let longest = model.partitions.iter().map(|one| one.records.len()).fold(expected, usize::max);
        let columns = if longest as f32 <= fitting(24.0) && area.width >= 220.0 { fitting(24.0) } else { fitting(6.5) };
        let needed = expected + if model.layers.pending { columns as usize } else { 0 };
        let rows = needed.div_ceil(columns as usize).min(((area.height + gap) / (CHIP_MIN + gap)) as usize);
        let height = area.row(0, rows.clamp(1, ROWS_MAX), gap).height.min(if model.is_flow() { 32.0 } else { 44.0 });
        let width = area.column(0, columns as usize, gap).width.min(key + 48.0);
        let (mut width, height) = if model.is_sheet { (key + 24.0, SHEET_ROW - 6.0) } else { (width, height) };
        area.height = area.height.min(ROWS_MAX as f32 * (height + gap));
        let mut cells = Cells { area, row: Area { height, ..area }, gap };

        let receipts = || self.consumers.receipts.iter().filter(|receipt| is_own(receipt.lane));
        let received: Vec<_> = receipts().filter(|receipt| receipt.delivery == Delivery::Received).collect();
        let initial = self.initial(topic);
        if let Some(cell) = (initial > 0).then(|| cells.take(124.0)).flatten() {
            let words = text(cell.center(), units::count(initial, "initial record")).size(font_size::SMALL).dim();
            picture
                .add(Item::new(format!("initial:{id}")).with(marks::lane(cell)).with(words.middle().fit(cell.width)));
        } else if (self.consumers.received == 0 && !model.layers.pending)
            || (model.is_sheet && self.consumers.is_complete && receipts().next().is_none())
        {
            let words = text(cells.row.at(0.0, 0.5), "Nothing yet").size(font_size::SMALL).dim().fit(area.width);
            picture.add(Item::new(format!("empty:{id}")).with(words));
        }
        let mut hidden = 0;
        if received.len() > cells.capacity(width) {
            width = width.min(area.width - FOLD - gap);
            let fold = cells.take(if columns >= 3.0 { width } else { FOLD }).unwrap_or(area);
            hidden = received.len().saturating_sub(cells.capacity(width));
            let word = if self.consumers.is_complete { format!("+{hidden}") } else { "…".to_owned() };
            let item = Item::new(format!("earlier:{id}")).with(marks::lane(fold));
            picture.add(item.with(text(fold.center(), word).size(font_size::SMALL).dim().middle()));
        }
        for (index, receipt) in received.iter().enumerate().skip(hidden) {
            let Some(cell) = cells.take(width) else { break };
            picture.add(self.chip(receipt, cell, hidden > 0 && index + 1 < received.len()));
        }
        if model.layers.pending {
            self.reasons(picture, &id, &Vec::from_iter(receipts()), cells);
        }
    }

    /// How many of the records that a topic starts with they have read. Only a sheet counts them.
    fn initial(&self, topic: Option<&str>) -> u64 {
        let (model, consumers) = (self.model, self.consumers);
        let lanes = model.partitions.iter().zip(&consumers.reads).filter_map(|(one, is_read)| is_read.then_some(one));
        let lanes = lanes.filter(|one| topic.is_none_or(|topic| *one.at.topic == *topic));
        let kept: u64 = lanes.filter_map(|one| one.first_offset.checked_sub(one.state?.log_start_offset)).sum();
        let members = model.input.run().snapshot.consumers.iter().filter(|it| consumers.names.contains(&&*it.name));
        let read = members.map(|it| it.read_count).fold(0, u64::max).saturating_sub(consumers.received);
        if model.is_sheet { kept.min(read) } else { 0 }
    }

    /// Says why records have not been received.
    fn reasons(&self, picture: &mut Picture, id: &str, receipts: &[&Receipt<'_>], mut cells: Cells) {
        for (delivery, wordings) in REASONS {
            let own = receipts.iter().filter(|receipt| receipt.delivery == delivery);
            let keys: Vec<_> = own.map(|receipt| chips::key_of(&receipt.record.record)).collect();
            let listed = format!("{}: {}", wordings[0], keys.join(", "));
            let all = (self.model.is_sheet && keys.len() <= 4).then_some(&*listed).into_iter().chain(wordings);
            let mut place = |word| Some((word, cells.take(font::width(word, font_size::SMALL, Face::Sans) + 8.0)?));
            let Some((word, cell)) = all.filter(|_| !keys.is_empty()).find_map(&mut place) else { continue };
            let outline = Part::rect(cell, cell.height * 0.25).stroke(Tone::Faint, 1.0).dash(Dash::Dashed).opacity(0.7);
            let item = Item::new(format!("{id}:{delivery:?}")).with(outline).inside(self.id());
            picture.add(item.with(text(cell.center(), word).size(font_size::SMALL).dim().middle()).label(wordings[0]));
        }
    }

    /// A record that arrives for the second time has a red outline, and a badge if its key leaves room for one.
    fn repeat(&self, receipt: &Receipt<'_>, cell: Area) -> Vec<Part> {
        let (record, badge) = (&receipt.record.record, Badge { harm: Harm::Duplicated, copies: 2 });
        let rest = Area { width: cell.width - badge.width() - 2.0, ..cell };
        let has_badge = rest.width >= font::width(chips::key_of(record), font_size::SMALL, Face::Bold).max(26.0) + 8.0;
        let mut parts = chips::chip(self.model, if has_badge { rest } else { cell }, record, None);
        parts.push(Part::rect(cell, cell.height * 0.25).stroke(Tone::Bad, 2.0));
        if has_badge {
            parts.extend(badge.parts(cell.at(1.0, 0.5).offset(-2.0, 0.0)));
        }
        parts
    }

    /// A consumer does not learn what becomes of a record's transaction, so its copy does not show that.
    fn chip(&self, receipt: &Receipt<'_>, cell: Area, is_scrolling: bool) -> Item {
        let (record, partition) = (receipt.record, &self.model.partitions[receipt.lane]);
        let (parts, again) = match self.consumers.repeats_aborted(receipt) {
            true => (self.repeat(receipt, cell), ", again"),
            false => (chips::chip(self.model, cell, &record.record, None), ""),
        };
        let item = Item::new(partition.item_id(&format!("{}:Received", self.consumers.level()), record.offset))
            .with_all(parts)
            .label(format!("Received {}{again}", chips::describe(&record.record, None)))
            .inside(self.id())
            .awaiting(partition.latest_marker().filter(|_| self.consumers.is_read_committed))
            .floating();
        let Some(track) = self.tracks.get(receipt.lane).filter(|_| !is_scrolling) else { return item };
        // It enters through the side that faces the lanes, and so never crosses the other card.
        let gate = match self.area.x >= track.lane.band.right() {
            true => point(self.area.x - cell.width / 2.0, cell.center().y),
            false => point(cell.center().x, self.area.y - cell.height / 2.0),
        };
        item.enters_from(track.slots.get(record.offset).unwrap_or(track.lane.cells).center()).via([gate])
    }
}

/// Why records have not been received, in wordings from long to short.
const REASONS: [(Delivery, [&str; 2]); 4] = [
    (Delivery::AwaitsMarker, ["Waiting for the marker", "Waiting"]),
    (Delivery::Held, ["Waiting for the LSO", "Held back"]),
    (Delivery::Skipped, ["Skips aborted ones", "Skipped"]),
    (Delivery::NotFetched, ["Not fetched yet", "Not fetched"]),
];

/// Names a topic above its records, or else before them if that leaves `keep`. Returns the room for the records.
fn heading(picture: &mut Picture, id: &str, topic: &str, area: Area, keep: f32) -> Area {
    let name = capitalized(topic.rsplit(['-', '.']).next().filter(|word| word.ends_with('s')).unwrap_or(topic));
    let (line, rest) = match () {
        () if area.height >= CHIP_MIN + 16.0 => area.split_top((area.height * 0.4).clamp(16.0, 22.0), 0.0),
        () if area.width - 56.0 >= keep => area.split_left(54.0, gap::TIGHT),
        () => return area,
    };
    let words = font::first_that_fits(&[format!("{name} received"), name], font_size::SMALL, Face::Sans, line.width);
    picture.add(Item::new(format!("heading:{id}")).with(text(line.at(0.0, 0.5), words).size(font_size::SMALL).dim()));
    rest
}
