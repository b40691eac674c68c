//! Draws the batches and records in each `.log` file. The width of a batch is proportional to its size.

use engine::event::Codec;
use engine::log_view::{BatchInSegment, SegmentView};
use engine::transaction::MarkerKind;
use parts::lane;
use parts::record::{self, Record as Tile};
use picture::{Area, Item, ItemId, Part, Picture, Shade, Tone};
use units::{bytes, count};
use viewkit::layout::Extent;
use viewkit::{Font, logs};

use crate::storage::model::Model;
use crate::storage::query::{Query, showing};
use crate::storage::segment::caption;
use crate::storage::widgets::{DATA, line};

const BATCHES_MAX: u64 = 40;
/// The width reserved at the end of a segment's bar for the "Next" box, which marks the next write.
const NEXT: f32 = 44.0;
const RECORD_WIDTH_MAX: f32 = 84.0;
/// The height of a batch's title.
const TITLE: f32 = 20.0;

pub struct Bars<'a> {
    pub segments: &'a [SegmentView],
    /// The batches of each segment. Empty if the batches are too narrow to show their offsets.
    batches: Vec<Vec<BatchInSegment>>,
    /// Pixels per byte.
    scale: f32,
    /// The width that corresponds to `segment.bytes`, if it fits in the picture.
    capacity: Option<f32>,
    /// Whether to draw frames around batches. They are omitted if each batch is just one ordinary record.
    has_frames: bool,
    pub height: Extent,
}

impl<'a> Bars<'a> {
    pub fn new(model: &Model<'_>, segments: &'a [SegmentView], width: f32) -> Bars<'a> {
        let mut batches = Vec::new();
        let mut largest = 1;
        let mut records = 1;
        for segment in segments {
            let own = if segment.batch_count <= BATCHES_MAX { model.batches(segment.base_offset) } else { Vec::new() };
            // Scale by the uncompressed size, so that a compressed segment is visibly shorter.
            let plain: u64 = own.iter().map(uncompressed_bytes).sum();
            largest = segment.size_bytes.max(plain).max(largest);
            records = segment.record_count.max(records);
            batches.push(own);
        }

        // All bars share one scale, which includes `segment.bytes` unless the segments are far smaller.
        let limit = model.number("segment.bytes").map(i64::unsigned_abs).filter(|limit| *limit <= largest * 4);
        let scale = match limit {
            Some(limit) => (width - NEXT) / limit.max(largest) as f32,
            None => (width - NEXT).min(records as f32 * RECORD_WIDTH_MAX) / largest as f32,
        };

        // A segment shows its batches only if each is wide enough for its offset.
        for own in &mut batches {
            if own.iter().any(|batch| batch.size_bytes as f32 * scale < number_width(batch)) {
                own.clear();
            }
        }

        // The bars grow taller for the titles of batches and for a second line of text.
        let all = || batches.iter().flatten();
        let has_frames = all().any(|batch| batch.count > 1 || batch.codec != Codec::None);
        let has_words = model.log.log_start_offset > 0 || all().any(|batch| !batch.records.is_empty());
        let height = Extent::new(
            18.0,
            if has_words { record::VALUE_FROM + 2.0 } else { 28.0 } + if has_frames { TITLE + 3.0 } else { 0.0 },
        );
        Bars { segments, batches, scale, capacity: limit.map(|limit| limit as f32 * scale), has_frames, height }
    }

    /// Returns a record's x position on its segment's bar. `share` is 0 for the record's start and 1 for its end.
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

        // The background shows `segment.bytes`, if that fits in the picture.
        let capacity = Area { width: self.capacity.unwrap_or(0.0), ..bar };
        let mut item =
            Item::new(format!("bytes:{}", segment.base_offset)).with(Part::rect(capacity, 8.0).fill(Tone::Panel));

        // If the batches are too narrow to draw, one bar stands for the whole segment.
        if self.batches[place].is_empty() {
            let (deleted, live) = filled.split_left(self.x(place, model.log.log_start_offset, 0.0), 0.0);
            let room = if caption(model, segment, bar).width() + 8.0 <= filled.width || filled.width > rest.width {
                filled
            } else {
                rest
            };
            item = item
                .with(Part::hatch(deleted, 8.0, Tone::Wire))
                .with(Part::rect(live, 8.0).fill(DATA.shade(Shade::Tint)))
                .with(caption(model, segment, room));
        }
        picture.add(item);

        // Otherwise each batch is drawn at its byte position.
        for batch in &self.batches[place] {
            let x = bar.x + batch.position as f32 * self.scale;
            let width = batch.size_bytes as f32 * self.scale;
            self.draw_batch(picture, model, batch, Area { x, width, ..bar });
        }

        // A dashed box marks where the next batch will be appended.
        if segment.is_active {
            picture.add(Item::new("next").with_all(lane::gone(next, &["Next"])));
        }
    }

    fn draw_batch(&self, picture: &mut Picture, model: &Model<'_>, batch: &BatchInSegment, mut area: Area) {
        let first = batch.base_offset;
        let last = batch.last_offset;
        let mut item = Item::new(format!("batch:{first}")).with(Part::rect(area, 4.0));

        // A frame with a title takes its room from the records inside it.
        if self.has_frames && area.height >= 2.0 * TITLE {
            let frame = Part::rect(area.inset(1.5, 0.0), 6.0);
            let title = area.split_top(TITLE, 0.0).0;
            let codec = if batch.codec == Codec::None { String::new() } else { format!(" · {}", batch.codec.name()) };
            let size = bytes(u64::from(batch.size_bytes)) + &codec;
            let whole = format!("Batch of {} · {size}", count(u64::from(batch.count), "record"));
            let wordings = match batch.control {
                Some(_) => [format!("Control batch · {size}"), "Control batch".to_owned(), "Control".to_owned()],
                None => [whole, format!("Batch · {size}"), "Batch".to_owned()],
            };
            item = item
                .with(frame.fill(Tone::Panel).stroke(Tone::Wire, 1.0))
                .with(line(title.center(), &wordings, Font::SMALL_BOLD, title.width - 4.0).middle());
            area = area.inset(3.5, 3.0).split_top(TITLE - 3.0, 0.0).1;
        }
        picture.add(item.on_click(showing(Query::offset(first))));

        // Records get their own cells only if the batch has no gaps and every offset fits.
        let cells = (last + 1 - first) as usize;
        if cells != batch.count as usize || area.width < cells as f32 * number_width(batch) {
            return picture.add(records(model, batch, (first, last), area));
        }
        for (place, offset) in (first..=last).enumerate() {
            picture.add(records(model, batch, (offset, offset), area.column(place, cells, 0.0)));
        }
    }
}

/// A lower bound on the size that a batch would have without compression.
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
    Font::SMALL_BOLD.width(&"0".repeat(batch.last_offset.to_string().len())) + 3.0
}

/// Draws a single cell that represents a range of offsets.
fn records(model: &Model<'_>, batch: &BatchInSegment, (first, last): (u64, u64), area: Area) -> Item {
    let record = batch.records.iter().find(|(offset, _)| *offset == first && first == last).map(|(_, it)| it);
    let key = record.and_then(|record| logs::key_of(record));
    let number = if first == last { first.to_string() } else { format!("{first}–{last}") };
    let place = area.inset(1.0, 0.0);
    let parts = match batch.control {
        _ if last < model.log.log_start_offset => lane::gone(place, &[&format!("{number} deleted"), &number]),
        Some((kind, _)) => marker(place, kind, &number),
        None => {
            // This picture is about offsets, so the offset comes first and the key second.
            let pair = key.zip(record.and_then(|it| it.value.as_deref())).map(|(key, value)| format!("{key}={value}"));
            let value = pair.into_iter().chain(key.map(str::to_owned)).chain([String::new()]).collect();
            let mut style = model.run.keys.of(key);
            style.sign.take_if(|_| place.width < record::BAR_BELOW);
            Tile { key: vec![number, String::new()], value, ..Tile::new("", style) }.parts(place)
        }
    };
    let mut item = Item::new(format!("offset:{first}"))
        .with(Part::rect(place, 4.0))
        .with_all(parts)
        .enters_from(area.center().offset(NEXT, 0.0))
        .on_click(showing(Query::offset(first)));
    if first == last {
        item = item.of_record(picture::RecordPlace::new(&model.name, first));
    }
    key.into_iter().fold(item, |item, key| item.named(ItemId::key(key), Tone::Ink))
}

/// A transaction marker, with its offset below it if there is room.
fn marker(area: Area, kind: MarkerKind, number: &str) -> Vec<Part> {
    let (below, above) = area.split_bottom(if area.height >= 34.0 { 14.0 } else { 0.0 }, 0.0);
    let word = if kind == MarkerKind::Commit { "commit" } else { "abort" };
    let wordings = [&format!("{number} {word}"), number];
    let number = (below.height > 0.0).then(|| line(below.center(), &wordings, Font::SMALL, below.width).middle());
    record::marker(above.inset(1.0, 1.0), kind == MarkerKind::Commit)
        .into_iter()
        .chain(number.map(Part::from))
        .collect()
}
