//! Retention as a list: a row for each segment, the oldest first, and a line where the log starts.

use std::ops::Range;

use ordering::Order;
use parts::lane;
use parts::record::VALUE_FROM;
use picture::{Area, Dash, Item, Part, Picture, Tone, point};
use units::grouped;
use viewkit::layout::Extent;
use viewkit::{Font, gap, logs, shapes};

use super::axis::{Axis, Span};
use super::gone::{self, DeletedSegment};
use super::segment::{Segment, tile_width};
use crate::storage::model::Model;
use crate::storage::pins;
use crate::storage::widgets::{NOTE, file_name, line, note};
use crate::storage::wording::{elapsed, offsets};

/// From this width on, a segment's name and state stand beside its lane, in a column of the second width.
const BESIDE_FROM: f32 = 520.0;
const NAMES: f32 = 190.0;
const LINE: f32 = 18.0;
const DELETED: f32 = 24.0;
/// The heights of the records, the best first. With the last, their offsets are left out.
const TILES: [f32; 3] = [VALUE_FROM + 2.0, 28.0, 20.0];
/// The most segments and deleted segments that have a row of their own.
const SEGMENTS_MAX: usize = 4;
const DELETED_MAX: usize = 2;

enum Row {
    Deleted(DeletedSegment),
    /// The name of an offset at which the log starts, and its words.
    Start(&'static str, String),
    Segment(usize),
    Folded(Range<usize>),
}

pub struct List<'a> {
    model: &'a Model<'a>,
    axis: &'a Axis,
    /// The segments that are only in remote storage, and then those on the disk.
    spans: Vec<Span>,
    is_beside: bool,
}

impl<'a> List<'a> {
    pub fn new(model: &'a Model<'a>, axis: &'a Axis, width: f32) -> List<'a> {
        let local = axis.local.first().map_or(u64::MAX, |span| span.base_offset);
        let remote = axis.remote.iter().filter(|span| span.base_offset < local);
        List { model, axis, spans: remote.chain(&axis.local).copied().collect(), is_beside: width >= BESIDE_FROM }
    }

    /// The offsets that belong to a segment, including those that are still to come.
    fn offsets(&self, place: usize) -> Range<u64> {
        self.spans[place].base_offset..self.spans.get(place + 1).map_or(u64::MAX, |next| next.base_offset)
    }

    /// The segment that goes next stays longest, then the active one, those with bookmarks, and the newest.
    fn kept(&self, count: usize) -> Vec<usize> {
        let first_local = self.spans.len() - self.axis.local.len();
        let rank = |place: &usize| match *place {
            place if place == first_local => 0,
            place if self.spans[place].is_active => 1,
            place if !pins::bookmarks(self.model, self.offsets(place)).is_empty() => 2,
            0 => 3,
            place => 3 + (self.spans.len() - place) as u64,
        };
        let mut places = Vec::from_iter(0..self.spans.len());
        places.order_by_key(rank);
        places.truncate(count);
        places
    }

    /// The rows if `count` segments have their own.
    fn rows(&self, count: usize) -> Vec<Row> {
        let log = &self.model.log;
        let first = [log.segments.first().map(|it| it.base_offset), log.remote_segments.first().map(|it| it.0)];
        let first = first.into_iter().flatten().min().unwrap_or(0);
        let deleted = gone::below(self.model, first, if count < SEGMENTS_MAX { 1 } else { DELETED_MAX });
        let mut rows = Vec::from_iter(deleted.into_iter().map(Row::Deleted));
        if log.log_start_offset > 0 {
            rows.push(Row::Start("log-start", format!("Log start offset {}", grouped(log.log_start_offset))));
        }
        let kept = self.kept(count);
        for (place, span) in self.spans.iter().enumerate() {
            if place > 0 && span.base_offset == log.local_log_start_offset {
                rows.push(Row::Start(
                    "local-log-start",
                    format!("Local log start offset {}", grouped(span.base_offset)),
                ));
            }
            match rows.last_mut() {
                _ if kept.contains(&place) => rows.push(Row::Segment(place)),
                Some(Row::Folded(places)) => places.end += 1,
                _ => rows.push(Row::Folded(place..place + 1)),
            }
        }
        rows
    }

    fn bookmarks(&self, row: &Row) -> Vec<pins::Pin> {
        let offsets = match row {
            Row::Deleted(gone) => gone.first..gone.last + 1,
            Row::Start(..) => 0..0,
            Row::Segment(place) => self.offsets(*place),
            Row::Folded(places) => self.offsets(places.start).start..self.offsets(places.end - 1).end,
        };
        pins::bookmarks(self.model, offsets)
    }

    /// The heights of a row's title and offsets, of its lane, and of its bookmarks.
    fn heights(&self, row: &Row, tile: f32) -> [f32; 3] {
        let title = if self.is_beside { 0.0 } else { LINE };
        let offsets = if tile > TILES[2] { lane::OFFSETS } else { 0.0 };
        let [above, own] = match row {
            Row::Deleted(_) if self.is_beside && tile > TILES[2] => [0.0, 2.0 * LINE],
            Row::Deleted(_) => [0.0, DELETED],
            Row::Start(..) | Row::Folded(_) => [0.0, NOTE],
            Row::Segment(_) => {
                [title + offsets, (tile + 2.0 * lane::padding(tile)).max(if self.is_beside { 32.0 } else { 0.0 })]
            }
        };
        [above, own, if self.bookmarks(row).is_empty() { 0.0 } else { pins::HEIGHT - 6.0 }]
    }

    fn height(&self, rows: &[Row], tile: f32) -> f32 {
        LINE + rows.iter().map(|row| self.heights(row, tile).iter().sum::<f32>() + gap::TIGHT).sum::<f32>()
    }

    /// Records that show no value need no height for one.
    fn tiles(&self) -> &'static [f32] {
        let mut records = self.model.replica.partition.records.iter();
        if records.any(|stored| logs::has_own_value(&stored.record)) { &TILES } else { &TILES[1..] }
    }

    pub fn extent(&self) -> Extent {
        Extent::new(self.height(&self.rows(1), TILES[2]), self.height(&self.rows(SEGMENTS_MAX), self.tiles()[0]))
    }

    pub fn draw(&self, picture: &mut Picture, area: Area) {
        // The records shrink before segments are folded. If even one segment is too much, the other rows go.
        let tries = (1..=SEGMENTS_MAX).rev().flat_map(|count| self.tiles().iter().map(move |tile| (count, *tile)));
        let mut layouts = tries.map(|(count, tile)| (self.rows(count), tile));
        let fitting = layouts.find(|(rows, tile)| self.height(rows, *tile) <= area.height + 0.5);
        let (rows, tile) = fitting.unwrap_or_else(|| (self.kept(1).into_iter().map(Row::Segment).collect(), TILES[2]));
        let air = ((area.height - self.height(&rows, tile)) / rows.len().max(1) as f32).clamp(0.0, 12.0);

        let (top, mut rest) = area.split_top(LINE, 0.0);
        self.draw_limits(picture, top, area);
        let segment = |row: &Row| {
            if let Row::Segment(place) = row {
                Some(Segment::new(self.model, self.axis, self.spans[*place]))
            } else {
                None
            }
        };
        let segments = Vec::from_iter(rows.iter().map(segment));
        let indent = if self.is_beside { NAMES } else { 0.0 };
        let width = tile_width(segments.iter().flatten(), tile, area.width - indent - 2.0 * lane::padding(tile));
        for (row, segment) in rows.iter().zip(&segments) {
            let [above, own, below] = self.heights(row, tile);
            let whole;
            (whole, rest) = rest.split_top(above + own + below, gap::TIGHT + air);
            let band = Area { y: whole.y + above, height: own, ..whole };
            let (beside, track) = band.split_left(indent, 0.0);
            let names = if self.is_beside { beside } else { Area { height: LINE, ..whole } };
            let cells = segment.as_ref().map(|segment| segment.draw(picture, names, track, (width, tile)));
            match row {
                Row::Deleted(gone) => picture.add(self.deleted(gone, beside, track)),
                Row::Start(name, words) => picture.add(start(name, words, band).inside("disk")),
                Row::Folded(places) => picture.add(self.folded(places.clone(), track)),
                Row::Segment(_) => {}
            }
            let base = segment.as_ref().map_or(0, |segment| segment.span.base_offset);
            let tip = |offset: u64| match &cells {
                Some(cells) => point(cells.before(offset - base), track.y),
                None => track.at(share(row, offset), 1.0),
            };
            pins::draw(picture, &self.bookmarks(row), Area { y: band.bottom() + 2.0, ..whole }, "disk", &tip);
        }
        for name in ["deleted", "newest", "remote"] {
            logs::keep_name(picture, name, area, Tone::Ink);
        }
    }

    /// Names the limits at the right end of a line.
    fn draw_limits(&self, picture: &mut Picture, line: Area, whole: Area) {
        let axis = self.axis;
        let log = &self.model.log;
        let disk = Item::new("disk").with(Part::rect(whole, 0.0)).named("disk", Tone::Ink);
        picture.add(disk.label(format!("Broker {}'s disk", log.broker)).inside(self.model.id()));

        let local = axis.local_limit.map_or(axis.no_limit_words().to_owned(), |limit| axis.limit_words(limit));
        let remote = axis.remote_limit.map(|limit| axis.limit_words(limit)).filter(|words| *words != local);
        let size = axis
            .is_size
            .then(|| format!("{} on the disk", axis.size_words(log.segments.iter().map(|it| it.size_bytes).sum())));
        let wordings =
            Vec::from_iter(remote.or(size).map(|other| format!("{other} · {local}")).into_iter().chain([local]));
        let words = Font::SMALL_BOLD.fit(line.at(1.0, 0.5), &wordings, line.width).end();
        picture.add(Item::new("limit:disk").with(words).named("limit", Tone::Ink).label(&wordings[0]).inside("disk"));
    }

    fn deleted(&self, gone: &DeletedSegment, names: Area, track: Area) -> Item {
        let range = offsets(gone.first, gone.last);
        let age = gone.age_ms.filter(|_| !self.axis.is_size).map(|age| format!("deleted · {} old", elapsed(age)));
        let states = Vec::from_iter(age.into_iter().chain(["deleted".to_owned()]));
        let id = if gone.first == 0 { "deleted".to_owned() } else { format!("deleted:{}", gone.first) };
        let mut item = Item::new(id).with(lane::track(track, lane::State::Offline));
        if names.height >= 2.0 * LINE {
            item = item.with(file_name(names.at(0.0, 0.27), gone.first, ".log", names.width - 8.0));
            item = item.with(note(names.at(0.0, 0.75), &states, names.width - 8.0));
        }
        let wordings = [if names.height >= 2.0 * LINE { range.clone() } else { format!("Deleted: {range}") }];
        let item = item.with(note(track.center(), &wordings, track.width).middle());
        item.named("deleted", Tone::Dim).label(format!("Deleted: {range}")).inside("disk")
    }

    /// The first of these notes also counts the segments that are too old to be measured.
    fn folded(&self, places: Range<usize>, track: Area) -> Item {
        let unmeasured = if places.start <= 1 { self.model.log.segments.len() - self.axis.local.len() } else { 0 };
        let id = format!("more-segments:{}", self.spans[places.start].base_offset);
        let note = shapes::omitted(&id, track, &[(places.len() + unmeasured, "segment")]);
        self.spans[places]
            .iter()
            .fold(note, |note, span| note.named(format!("segment:{}", span.base_offset), Tone::Ink))
    }
}

/// Where an offset is in a row without records, from 0 to 1.
fn share(row: &Row, offset: u64) -> f32 {
    let Row::Deleted(gone) = row else { return 0.5 };
    ((offset - gone.first) as f32 + 0.5) / (gone.last + 1 - gone.first) as f32
}

fn start(name: &str, words: &str, band: Area) -> Item {
    let title = line(band.at(0.0, 0.5), &[words], Font::SMALL_BOLD, band.width).tone(Tone::Accent);
    let ends = [band.at(0.0, 0.5).offset((title.width() + 6.0).min(band.width), 0.0), band.at(1.0, 0.5)];
    let item = Item::new(name).with(title).with(Part::line(ends, Tone::Accent, 2.0).dash(Dash::Dotted));
    item.named(name, Tone::Accent).label(words)
}
