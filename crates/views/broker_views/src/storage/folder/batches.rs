//! What the `.log` files of a listing hold: batches as wide as their bytes, and the records in them.

use engine::event::Codec;
use engine::log_view::{BatchInSegment, SegmentView};
use engine::transaction::MarkerKind;
use picture::{Area, Dash, Face, Item, ItemId, Part, Picture, Shade, Tone, font, text};
use units::{bytes, count};
use viewkit::{font_size, logs};

use crate::storage::model::Model;
use crate::storage::query::Query;
use crate::storage::segment::contents;
use crate::storage::widgets::{ACTIVE, DATA, line};

const BATCHES_MAX: u64 = 40;
/// The room after a full bar, where the next write goes.
const NEXT: f32 = 44.0;
const RECORD_WIDTH_MAX: f32 = 84.0;
/// The height of a batch's title.
const TITLE: f32 = 20.0;

pub struct Bars<'a> {
    segments: &'a [SegmentView],
    /// Of each segment. Empty if they are too narrow for their offsets.
    batches: Vec<Vec<BatchInSegment>>,
    /// Pixels per byte.
    scale: f32,
    /// The width of `segment.bytes`, if that is in view.
    capacity: Option<f32>,
    /// Batches have frames, since they are more than plain single records.
    has_frames: bool,
    pub height: f32,
}

impl<'a> Bars<'a> {
    pub fn new(model: &Model<'_>, segments: &'a [SegmentView], width: f32) -> Bars<'a> {
        let (mut batches, mut largest, mut records) = (Vec::new(), 1, 1);
        for segment in segments {
            let own = if segment.batch_count <= BATCHES_MAX { model.batches(segment.base_offset) } else { Vec::new() };
            // On this scale, a compressed segment is visibly shorter.
            let plain: u64 = own.iter().map(uncompressed_bytes).sum();
            (largest, records) = (segment.size_bytes.max(plain).max(largest), segment.record_count.max(records));
            batches.push(own);
        }
        let limit = model.number("segment.bytes").map(i64::unsigned_abs).filter(|limit| *limit <= largest * 4);
        let scale = match limit {
            Some(limit) => (width - NEXT) / limit.max(largest) as f32,
            None => (width - NEXT).min(records as f32 * RECORD_WIDTH_MAX) / largest as f32,
        };
        for own in &mut batches {
            if own.iter().any(|batch| batch.size_bytes as f32 * scale < number_width(batch)) {
                own.clear();
            }
        }
        let all = || batches.iter().flatten();
        let has_frames = all().any(|batch| batch.count > 1 || batch.codec != Codec::None);
        let has_words = model.log.log_start_offset > 0 || all().any(|batch| !batch.records.is_empty());
        let height = if has_words { 40.0 } else { 30.0 } + if has_frames { TITLE + 3.0 } else { 0.0 };
        Bars { segments, batches, scale, capacity: limit.map(|limit| limit as f32 * scale), has_frames, height }
    }

    /// How far along its bar a record is. `share` is 0 for its start and 1 for its end.
    pub fn x(&self, place: usize, offset: u64, share: f32) -> f32 {
        let segment = &self.segments[place];
        let (first, last, byte, size) = match self.batches[place].iter().find(|batch| batch.last_offset >= offset) {
            _ if offset < segment.base_offset => return 0.0,
            _ if Some(offset) > segment.last_offset => return segment.size_bytes as f32 * self.scale + NEXT * share,
            Some(batch) => (batch.base_offset, batch.last_offset, batch.position, u64::from(batch.size_bytes)),
            None => (segment.base_offset, segment.last_offset.unwrap_or(offset), 0, segment.size_bytes),
        };
        let within = (offset.saturating_sub(first) as f32 + share) / (last + 1 - first) as f32;
        (byte as f32 + size as f32 * within) * self.scale
    }

    pub fn draw(&self, picture: &mut Picture, model: &Model<'_>, place: usize, bar: Area) {
        let segment = &self.segments[place];
        let (filled, rest) = bar.split_left(segment.size_bytes as f32 * self.scale, 2.0);
        let (next, rest) = rest.split_left(if segment.is_active { NEXT - 2.0 } else { 0.0 }, 0.0);
        let capacity = Area { width: self.capacity.unwrap_or(0.0), ..bar };
        let mut item = Item::new(format!("bytes:{}", segment.base_offset))
            .with(Part::rect(capacity, 4.0).fill(Tone::Ink.shade(Shade::Wash)));
        if self.batches[place].is_empty() {
            let (deleted, live) = filled.split_left(self.x(place, model.log.log_start_offset, 0.0), 0.0);
            let words = [contents(segment)];
            let is_inside = font::width(&words[0], font_size::SMALL, Face::Bold) + 8.0 <= filled.width;
            let room = if is_inside { filled } else { rest };
            item = item
                .with(Part::rect(deleted, 4.0).fill(Tone::Bad.shade(Shade::Tint)))
                .with(Part::rect(live, 4.0).fill(DATA.shade(Shade::Soft)))
                .with(line(room.at(0.0, 0.5).offset(8.0, 0.0), &words, font_size::SMALL, Face::Bold, room.width - 8.0));
        }
        picture.add(item);
        for batch in &self.batches[place] {
            let (x, width) = (bar.x + batch.position as f32 * self.scale, batch.size_bytes as f32 * self.scale);
            self.draw_batch(picture, model, batch, Area { x, width, ..bar });
        }
        if segment.is_active {
            let word = text(next.center(), "Next").size(font_size::SMALL).bold().middle().tone(ACTIVE);
            picture
                .add(Item::new("next").with(Part::rect(next, 4.0).stroke(ACTIVE, 1.25).dash(Dash::Dashed)).with(word));
        }
    }

    fn draw_batch(&self, picture: &mut Picture, model: &Model<'_>, batch: &BatchInSegment, mut area: Area) {
        let (first, last) = (batch.base_offset, batch.last_offset);
        if self.has_frames {
            let (frame, title) = (Part::rect(area.inset(1.5, 0.0), 6.0), area.split_top(TITLE, 0.0).0);
            let codec = if batch.codec == Codec::None { String::new() } else { format!(" · {}", batch.codec.name()) };
            let size = bytes(u64::from(batch.size_bytes)) + &codec;
            let whole = format!("Batch of {} · {size}", count(u64::from(batch.count), "record"));
            let wordings = match batch.control {
                Some(_) => [format!("Control batch · {size}"), "Control batch".to_owned(), "Control".to_owned()],
                None => [whole, format!("Batch · {size}"), "Batch".to_owned()],
            };
            let item = Item::new(format!("batch:{first}"))
                .with(frame.fill(DATA.shade(Shade::Wash)).stroke(DATA.shade(Shade::Vivid), 1.0))
                .with(line(title.center(), &wordings, font_size::SMALL, Face::Bold, title.width - 4.0).middle());
            picture.add(item);
            area = area.inset(3.5, 3.0).split_top(TITLE - 3.0, 0.0).1;
        }
        let cells = (last + 1 - first) as usize;
        if cells != batch.count as usize || area.width < cells as f32 * number_width(batch) {
            return picture.add(records(model, batch, (first, last), area));
        }
        for (place, offset) in (first..=last).enumerate() {
            picture.add(records(model, batch, (offset, offset), area.column(place, cells, 0.0)));
        }
    }
}

/// At least.
fn uncompressed_bytes(batch: &BatchInSegment) -> u64 {
    const BATCH_HEADER: u64 = 61;
    const RECORD_HEADER: u64 = 7;
    let payloads = batch
        .records
        .iter()
        .map(|(_, it)| u64::from(it.value_size) + it.key.as_ref().map_or(0, |key| key.len() as u64));
    payloads.fold(BATCH_HEADER, |sum, payload| sum + RECORD_HEADER + payload)
}

fn number_width(batch: &BatchInSegment) -> f32 {
    font::width(&"0".repeat(batch.last_offset.to_string().len()), font_size::SMALL, Face::Bold) + 3.0
}

/// One cell for a range of offsets.
fn records(model: &Model<'_>, batch: &BatchInSegment, (first, last): (u64, u64), area: Area) -> Item {
    let record = batch.records.iter().find(|(offset, _)| *offset == first && first == last).map(|(_, it)| it);
    let key = record.and_then(|record| logs::key_of(record));
    let (fill, word) = match batch.control {
        _ if last < model.log.log_start_offset => (Tone::Bad.shade(Shade::Tint), "deleted"),
        Some((MarkerKind::Commit, _)) => (Tone::Good.shade(Shade::Soft), "commit"),
        Some(_) => (Tone::Bad.shade(Shade::Soft), "abort"),
        None => (DATA.shade(Shade::Soft), key.unwrap_or_default()),
    };
    let pair = record.and_then(|it| it.value.as_deref()).filter(|_| key == Some(word)).map(|it| format!("{word}={it}"));
    let wordings = [pair.as_deref().unwrap_or(word), word];
    let lower = line(area.center().offset(0.0, 7.5), &wordings, font_size::SMALL, Face::Sans, area.width - 2.0);
    let at = area.center().offset(0.0, if lower.width() > 0.0 { -7.5 } else { 0.0 });
    let number = [if first == last { first.to_string() } else { format!("{first}–{last}") }];
    let item = Item::new(format!("offset:{first}"))
        .with(Part::rect(area.inset(1.0, 0.0), 4.0).fill(fill))
        .with(line(at, &number, font_size::SMALL, Face::Bold, area.width - 2.0).middle())
        .with(lower.middle())
        .on_click(Query::offset(first).action());
    key.into_iter().fold(item, |item, key| item.named(ItemId::key(key), DATA))
}
