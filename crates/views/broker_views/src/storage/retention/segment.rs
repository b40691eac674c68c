//! One segment in the list of the retention picture: its file, when it expires, and its records.

use engine::log_view::BatchInSegment;
use engine::transaction::MarkerKind;
use parts::lane;
use parts::record::{self, Lettering, Record as Tile, State};
use parts::row::{self, Cell, Row};
use picture::marks::KeyStyle;
use picture::{Area, Item, ItemId, Part, Picture, RecordPlace, Tone};
use units::grouped;
use viewkit::{Font, logs};

use super::axis::{Axis, Limit, Span};
use crate::storage::model::Model;
use crate::storage::query::{Query, showing};
use crate::storage::widgets::{file_name, line};
use crate::storage::wording::{elapsed, offsets};

/// The records of a larger segment are not read, and so have no keys.
const READ_MAX: u64 = 64;
/// Longer keys and values are shortened, at 12 px.
const TEXT_MAX: f32 = 84.0;

pub struct Segment<'a> {
    model: &'a Model<'a>,
    axis: &'a Axis,
    pub span: Span,
    count: u64,
    batches: Vec<BatchInSegment>,
}

/// The width of all tiles. The longest segment fits in `room` if its keys can still be read then.
pub fn tile_width<'a>(segments: impl Iterator<Item = &'a Segment<'a>>, height: f32, room: f32) -> f32 {
    let mut lettering = Lettering::default();
    let mut longest = 1;
    for segment in segments {
        longest = longest.max(segment.count);
        lettering.include(&(segment.span.base_offset + segment.count).to_string(), "");
        for (_, record) in segment.batches.iter().flat_map(|batch| &batch.records) {
            let tile = logs::tile(segment.model.run, record);
            lettering.include(&tile.key[0], tile.value.first().map_or("", String::as_str));
        }
    }
    let lettering = Lettering { key: lettering.key.min(TEXT_MAX), value: lettering.value.min(TEXT_MAX) };
    let fitting = (room + 8.0) / longest as f32 - 8.0;
    fitting.min(lettering.roomy_width(height) * 1.3).max(lettering.tight_width(height)).floor()
}

impl<'a> Segment<'a> {
    pub fn new(model: &'a Model<'a>, axis: &'a Axis, span: Span) -> Segment<'a> {
        let count = span.last_offset.map_or(0, |last| last + 1 - span.base_offset);
        let batches = if count <= READ_MAX { model.batches(span.base_offset) } else { Vec::new() };
        Segment { model, axis, span, count, batches }
    }

    fn is_local(&self) -> bool {
        self.axis.local.first().is_some_and(|first| first.base_offset <= self.span.base_offset)
    }

    fn limit(&self) -> Option<Limit> {
        if self.is_local() { self.axis.local_limit } else { self.axis.remote_limit }
    }

    /// The wordings of its state, and their color. Retention goes by its newest record.
    fn state(&self) -> (Vec<String>, Tone) {
        let Span { oldest, newest, is_active, base_offset, .. } = self.span;
        let measure = match self.axis.is_size {
            _ if self.count == 0 => "empty".to_owned(),
            true => self.axis.size_words((oldest - newest) as u64),
            false if newest < 0.0 => self.axis.distance_words(newest),
            false => format!("{} old", elapsed(newest as i64)),
        };
        let is_copied = self.axis.remote.iter().any(|span| span.base_offset == base_offset);
        let (word, tone) = match self.limit().map(|limit| limit.value as f64) {
            _ if self.count > 0 && base_offset + self.count <= self.axis.log_start_offset => {
                ("below the log start".to_owned(), Tone::Accent)
            }
            _ if !self.is_local() => ("only in remote storage".to_owned(), Tone::Dim),
            Some(limit) if newest >= limit => ("past the limit".to_owned(), Tone::Accent),
            Some(limit) if is_active && oldest > limit => ("active, so it stays".to_owned(), Tone::Accent),
            _ if is_active => ("active".to_owned(), Tone::Ink),
            _ if is_copied => ("also in remote storage".to_owned(), Tone::Dim),
            Some(limit) if !self.axis.is_size => {
                (format!("expires in {}", elapsed((limit - newest) as i64)), Tone::Dim)
            }
            _ => ("closed".to_owned(), Tone::Dim),
        };
        (vec![format!("{word} · {measure}"), word], tone)
    }

    /// Draws its name and state in one or two lines, and its records with tiles of a size. Returns their places, which
    /// count offsets from its base offset.
    pub fn draw(&self, picture: &mut Picture, names: Area, track: Area, (width, height): (f32, f32)) -> Row {
        let base = self.span.base_offset;
        let (states, tone) = self.state();
        let has_two_lines = names.height >= 30.0;
        let [upper, lower] = [-8.0, 8.0].map(|y| names.at(0.0, 0.5).offset(0.0, if has_two_lines { y } else { 0.0 }));
        let name = file_name(upper, base, ".log", if has_two_lines { names.width - 8.0 } else { names.width * 0.4 });
        let state = match has_two_lines {
            true => line(lower, &states, Font::SMALL, names.width - 8.0),
            false => line(names.at(1.0, 0.5), &states, Font::SMALL, names.width - name.width() - 6.0).end(),
        };

        let id = format!("{}:{base}", if self.is_local() { "segment" } else { "remote" });
        let look = if self.is_local() { lane::State::Plain } else { lane::State::Follower };
        let contents = self.span.last_offset.map_or("empty".to_owned(), |last| offsets(base, last));
        let area = Area::around(track.center(), track.width - 2.0 * lane::padding(height), height);
        let content = row::Content { end: self.count, final_end: base + self.count, ..row::Content::default() };
        let row = Row::new(area, width, &content);
        let mut item =
            Item::new(&id).with(lane::track(track, look)).with(name).with(state.tone(tone)).named(&id, Tone::Ink);
        item = item.with_all(lane::dots(&row, self.count, 0).filter(|_| self.span.is_active));
        item.names.extend(self.span.is_active.then(|| ("active".to_owned(), Tone::Ink)));
        item.names.extend((!self.is_local()).then(|| ("remote".to_owned(), Tone::Ink)));
        let item = item.label(format!("Segment {}: {contents}. {}", grouped(base), states[0].replace(" · ", ", ")));
        picture.add(item.inside("disk").on_click(showing(Query::offset(base))));

        for (cell, place) in &row.cells {
            match cell {
                Cell::Offset(own) => {
                    let number = (height > 20.0).then(|| lane::offset(*place, track.y, base + own));
                    picture.add(self.record(base + own, *place).with_all(number));
                }
                Cell::Fold(own) => {
                    let fold = Item::new(format!("fold:{}", base + own.start));
                    picture.add(fold.with_all(lane::fold(*place, &(base + own.start..base + own.end))));
                }
                Cell::Free => {}
            }
        }
        row
    }

    /// A record that is older than the limit is pale. It stays until its whole segment is.
    fn record(&self, offset: u64, place: Area) -> Item {
        let item = Item::new(format!("record:{offset}")).with(Part::rect(place, 0.0));
        let batch = self.batches.iter().find(|batch| (batch.base_offset..=batch.last_offset).contains(&offset));
        let record =
            batch.and_then(|batch| batch.records.iter().find(|(own, _)| *own == offset)).map(|(_, record)| record);
        if let Some((kind, _)) = batch.and_then(|batch| batch.control) {
            return item.with_all(record::marker(place, kind == MarkerKind::Commit));
        }
        let is_compacted =
            !self.batches.is_empty() && record.is_none() && batch.is_none_or(|it| !it.records.is_empty());
        if offset < self.model.log.log_start_offset || is_compacted {
            return item.with_all(lane::gone(place, &[]));
        }
        let age =
            batch.filter(|_| !self.axis.is_size).map(|batch| self.model.now_ms().saturating_sub(batch.max_timestamp));
        let is_old = age.zip(self.limit()).is_some_and(|(age, limit)| age > limit.value);
        let tile = record.map_or(Tile::new("", KeyStyle::KEYLESS), |record| logs::tile(self.model.run, record));
        let mut item = item.of_record(RecordPlace::new(&self.model.name, offset));
        item.names
            .extend(record.and_then(|it| logs::key_of(it)).map(|key| (ItemId::key(key).to_string(), tile.style.tone)));
        item.with_all(tile.in_state(if is_old { State::Pale } else { State::Settled }).parts(place))
    }
}
