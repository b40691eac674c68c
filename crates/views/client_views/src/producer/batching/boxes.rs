//! Draws each batch as a box around its records, and arranges a partition's boxes in rows.

use engine::event::{Codec, Record};
use engine::scenario::ProducerPlan;
use messages::{bytes, grouped, short_duration, tr, trn};
use parts::record::Record as Tile;
use picture::marks::KeyStyle;
use picture::{Area, Dash, Face, Icon, Item, ItemId, Part, Picture, Point, Shade, Size, Tone, font, point};
use viewkit::Font;
use viewkit::font_size::SMALL;
use viewkit::logs::{self, Log, RecordIds};

use super::queues::{Batch, BatchState};
use crate::producer::model::Model;

pub const LINE: f32 = 16.0;
pub const PAD: f32 = 5.0;
/// The least room for a record with its gaps, and the same where the batch would otherwise be folded.
pub const CHIP: Size = Size::new(28.0, 25.0);
pub const SMALL_CHIP: Size = Size::new(20.0, 20.0);
/// If the producer sends more records than this, each record is drawn as a thin bar without a label.
const CHIPS_MAX: u64 = 48;
const TICK_PITCH: f32 = 7.0;
const GAUGE: f32 = 8.0;

/// Draws batches into a picture.
pub struct Boxes<'a> {
    pub model: &'a Model<'a>,
    pub plan: &'a ProducerPlan,
    pub picture: Picture,
    pub ids: RecordIds,
    /// The point at which the animation of a new record starts.
    pub source: Point,
    /// The maximum number of batches drawn per queue or log.
    pub limit: usize,
    /// Whether any queue or log has too many batches for individual captions.
    pub is_crowded: bool,
    /// Whether a box gives its batch's state and size.
    pub has_captions: bool,
    /// [`CHIP`] or [`SMALL_CHIP`].
    pub chip: Size,
}

impl Boxes<'_> {
    fn has_gauge(&self) -> bool {
        self.has_captions && self.plan.configs.contains_key("batch.size")
    }

    pub fn has_chips(&self) -> bool {
        self.model.source.producer.sent_count <= CHIPS_MAX
    }

    /// Returns the height of a box with one line of text and one line of records.
    pub fn least_height(&self) -> f32 {
        LINE + self.chip.height + PAD + if self.has_gauge() { GAUGE } else { 0.0 }
    }

    /// Draws the newest batches, with a label that counts the hidden records. `others` is the number of additional
    /// hidden records, which are not in `batches`. Returns the y coordinate of the bottom edge.
    pub fn flow(&mut self, parent: &str, log: &Log<'_>, batches: &[&Batch<'_>], others: u64, room: Area) -> f32 {
        // A pile takes all batches. Otherwise the oldest batches beyond the limit are hidden, and a note counts them.
        let is_piled = self.is_crowded && !self.has_chips() && self.limit > 0 && !batches.is_empty();
        let (hidden, shown) = batches.split_at(if is_piled { 0 } else { batches.len().saturating_sub(self.limit) });
        let omitted: u64 = hidden.iter().map(|batch| batch.records.len() as u64).sum();
        let mut bottom = room.y;
        if omitted + others > 0 {
            let wordings = [record_count(omitted + others), grouped(omitted + others)].map(|it| format!("+{it}"));
            let words = Font::SMALL.choose(&wordings, room.width);
            let kind = parent.split(':').next().unwrap_or(parent);
            let note =
                Item::new(format!("earlier-{kind}:{}", log.name)).omitting(omitted, "offset").label(&wordings[0]);
            self.picture.add(
                note.with(Font::SMALL.text(point(room.x + 2.0, room.y + 7.0), words).dim()).inside(parent).floating(),
            );
            bottom += LINE + 2.0;
        }

        if is_piled {
            return self.pile(parent, log, batches, Area { y: bottom, ..room });
        }

        // The boxes run from left to right, and wrap below the tallest box so far.
        let mut at = point(room.x, bottom);
        for batch in shown {
            let width = self.width(batch).min(room.width);
            if at.x + width > room.right() + 0.5 {
                at = point(room.x, bottom);
            }
            bottom = bottom.max(self.draw(parent, log, batch, Area::new(at.x, at.y, width, 0.0)) + PAD);
            at.x += width + PAD;
        }
        bottom
    }

    /// Draws the batches as small boxes under one shared caption. Returns the y coordinate of the bottom edge.
    fn pile(&mut self, parent: &str, log: &Log<'_>, batches: &[&Batch<'_>], room: Area) -> f32 {
        // The caption counts the batches and their records, in the color of the first batch's stage.
        let tone = match batches[0].stage {
            BatchState::Waiting => Tone::Warn,
            BatchState::InFlight => Tone::Accent,
            BatchState::Stored { .. } => Tone::Dim,
        };
        let records: usize = batches.iter().map(|batch| batch.records.len()).sum();
        let count = trn!(batches = batches.len(), "{batches} batch", "{batches} batches");
        let wordings = [tr!("{first}, {second}", first = count, second = record_count(records as u64)), count];
        let mut parts: Vec<Part> =
            vec![Font::SMALL_BOLD.fit(point(room.x, room.y + 7.0), &wordings, room.width).tone(tone).into()];

        // Each batch is a box with one tick per record. An icon stands for the boxes that do not fit into the lines.
        let mut area = Area::new(room.x, room.y + LINE + 2.0, 0.0, LINE);
        let mut lines = (2 * self.limit + 1).min(8);
        let mut omitted = records;
        for batch in batches {
            area.width = (TICK_PITCH * batch.records.len() as f32 + 4.0).min(room.width);
            if area.right() > room.right() + 0.5 {
                area.x = room.x;
                area.y = area.bottom() + 3.0;
                lines -= 1;
            }
            if lines == 0 {
                parts.push(Part::icon(Icon::More, point(room.x + 8.0, area.center().y), 12.0, tone));
                break;
            }
            parts.push(Part::rect(area, 4.0).fill(Tone::Panel).stroke(tone, 1.25));
            let ticks = batch.records.len().min((area.width / 4.0) as usize);
            for (place, record) in batch.records[..ticks].iter().enumerate() {
                let tick = area.inset(3.0, 3.0).column(place, ticks, 1.5);
                parts.push(Part::rect(tick, 1.5).fill(self.style(record).tone.shade(Shade::Strong)));
            }
            area.x = area.right() + 3.0;
            omitted -= batch.records.len();
        }

        let item = Item::new(format!("pile:{parent}:{}", log.name)).with_all(parts).omitting(omitted as u64, "offset");
        self.picture.add(item.named("batch", tone).label(&wordings[0]).inside(parent).floating());
        area.bottom() + PAD
    }

    fn style(&self, record: &Record) -> KeyStyle {
        let tone = logs::key_of(record).map_or(Tone::Accent, |key| self.model.run.keys.of(Some(key)).tone);
        KeyStyle { tone, sign: None }
    }

    /// Returns a batch's state, its size as text, and its color.
    fn caption(&self, batch: &Batch<'_>) -> (String, String, Tone) {
        let now = self.model.input.now;
        let is_running = self.model.now.is_some_and(flow::process::is_running);
        let lingers = self.plan.configs.contains_key("linger.ms") && self.plan.settings.linger.0 > 0;

        // The state says what the batch is waiting for, or why it was sent.
        let (state, tone) = match batch.stage {
            BatchState::InFlight => (tr!("In flight").to_owned(), Tone::Accent),
            _ if batch.is_full => (tr!("Full batch").to_owned(), Tone::Ink),
            BatchState::Waiting if now < batch.due && is_running => {
                (tr!("Batch ready in {time}", time = short_duration(batch.due.since(now).0)), Tone::Warn)
            }
            BatchState::Waiting => (tr!("Batch waits").to_owned(), Tone::Warn),
            BatchState::Stored { at, .. } if lingers && at >= batch.due => {
                (tr!("Batch after linger.ms").to_owned(), Tone::Ink)
            }
            BatchState::Stored { .. } => (tr!("Batch").to_owned(), Tone::Ink),
        };

        // Records without chips are hard to count, so their number is given. Bytes are given if a config affects them.
        let size = if !self.has_chips() {
            record_count(batch.records.len() as u64)
        } else if batch.codec != Codec::None {
            tr!("{first}, {second}", first = batch.codec.name(), second = bytes(batch.size_bytes))
        } else if self.has_gauge() || self.plan.configs.contains_key("compression.type") {
            bytes(batch.size_bytes)
        } else {
            String::new()
        };
        (state, size, tone)
    }

    fn pitch(&self, batch: &Batch<'_>) -> f32 {
        let width = |record: &&Record| Font::SMALL_BOLD.width(&label(record)) + 7.0;
        if self.has_chips() { batch.records.iter().map(width).fold(self.chip.width, f32::max) } else { TICK_PITCH }
    }

    fn width(&self, batch: &Batch<'_>) -> f32 {
        let (state, size, _) = self.caption(batch);
        let least = if self.has_captions { caption_width(&state, &size) } else { 0.0 };
        (self.pitch(batch) * batch.records.len() as f32).max(least) + 2.0 * PAD + 0.1
    }

    /// Draws the box of one batch below `top`, and returns the bottom edge of the box.
    fn draw(&mut self, parent: &str, log: &Log<'_>, batch: &Batch<'_>, top: Area) -> f32 {
        let (state, size, tone) = self.caption(batch);
        let inner = top.inset(PAD, 0.0);
        let count = batch.records.len();

        // The caption starts with the state. The size goes beside it, or below it if the box is too narrow.
        let line =
            |x: f32, row: usize, words: &str| Font::SMALL.text(point(x, top.y + 11.0 + LINE * row as f32), words);
        let lines = if self.has_captions { font::wrap(&state, SMALL, Face::Bold, inner.width, 3) } else { Vec::new() };
        let mut parts: Vec<Part> =
            lines.iter().enumerate().map(|(row, it)| line(inner.x, row, it).bold().tone(tone).into()).collect();
        let is_below = self.has_captions && !size.is_empty() && caption_width(&state, &size) > inner.width;
        let without_codec = if self.has_chips() { bytes(batch.size_bytes) } else { size.clone() };
        let size = Font::SMALL.choose(&[size, without_codec], inner.width);
        let amount = if is_below { line(inner.x, lines.len(), &size) } else { line(inner.right(), 0, &size).end() };
        parts.extend(self.has_captions.then(|| amount.dim().into()));

        // Chips wrap into rows, and ticks stay in one row. The gauge goes below them.
        let pitch = self.pitch(batch).min(inner.width / if self.has_chips() { 1.0 } else { count as f32 }).max(3.0);
        let columns = ((inner.width / pitch + 0.01) as usize).max(1);
        let y = top.y + 4.0 + LINE * (lines.len() + usize::from(is_below)) as f32;
        let row_pitch = self.chip.height;
        let cell = |place: usize| {
            let column = (place % columns) as f32;
            let row = (place / columns) as f32;
            Area::new(inner.x + pitch * column, y + row_pitch * row, pitch - (pitch / 4.0).min(2.0), row_pitch - 3.0)
        };
        let mut bottom = cell(if self.has_chips() { count - 1 } else { 0 }).bottom() + 4.0;
        if self.has_gauge() {
            let track = Area::new(inner.x, bottom, inner.width, 4.0);
            // A compressed batch can be full below `batch.size`, because the client only estimates its size.
            let share = batch.size_bytes as f32 / self.plan.settings.batch_size.max(1) as f32;
            parts.extend(viewkit::shapes::progress(track, if batch.is_full { 1.0 } else { share }, tone));
            bottom += GAUGE;
        }

        // Ticks are part of the box's item.
        let (chips, ticks) = batch.records.split_at(if self.has_chips() { count } else { 0 });
        for (place, record) in ticks.iter().enumerate().take(columns) {
            parts.push(Part::rect(cell(place), 1.5).fill(self.style(record).tone.shade(Shade::Strong)));
        }
        let body = Part::rect(Area { height: bottom - top.y, ..top }, 8.0).fill(Tone::Panel).stroke(tone, 1.25);
        let body = if tone == Tone::Warn { body.dash(Dash::Dashed) } else { body };
        let held = || format!("held:{}", batch.records[0].id.number);
        let item = Item::new(batch.offset().map_or_else(held, |offset| format!("sent:{}@{offset}", log.name)));
        let words = tr!(
            "{label}: {first}, {second}",
            label = state,
            first = record_count(count as u64),
            second = bytes(batch.size_bytes)
        );
        self.picture.add(item.with(body).with_all(parts).named("batch", tone).label(words).inside(parent).floating());

        // Each chip is a separate item, so that it can move from box to box.
        for (place, record) in chips.iter().enumerate() {
            let style = self.style(record);
            let words = label(record);
            let name = logs::key_of(record).map_or("keyless".to_owned(), |key| ItemId::key(key).to_string());
            let parts = Tile::new(&words, style).parts(cell(place));
            let chip = Item::new(self.ids.claim(record)).with_all(parts);
            let chip = chip.named(name, style.tone).label(tr!("Record {key}", key = words)).inside(parent);
            self.picture.add(chip.enters_from(self.source).floating());
        }
        bottom
    }
}

/// Returns a record's key. For a record without a key, returns its position in the send order, starting at 1.
fn label(record: &Record) -> String {
    logs::key_of(record).map_or_else(|| (record.id.number + 1).to_string(), |key| logs::key_label(Some(key)).to_owned())
}

fn record_count(records: u64) -> String {
    trn!(records, "{records} record", "{records} records")
}

fn caption_width(state: &str, size: &str) -> f32 {
    Font::SMALL_BOLD.width(state) + Font::SMALL.width(size) + 2.0
}
