//! One tier of the retention picture, the broker's disk or remote storage: its limit and its segments.

use parts::lane;
use picture::{Area, Item, Part, Picture, Point, Shade, Tone, marks, point};
use units::grouped;
use viewkit::shapes::Pill;
use viewkit::{Font, gap, logs};

use super::axis::{Axis, Limit, Span};
use crate::storage::query::{Query, showing};
use crate::storage::widgets::{ACTIVE, DATA, PIN, line, note};
use crate::storage::wording::offsets;

/// The narrowest segment, with its gap.
const PITCH_MIN: f32 = 7.0;
const TITLE: f32 = 26.0;

pub struct Tier<'a> {
    /// `disk` or `remote`.
    pub id: &'static str,
    axis: &'a Axis,
    limit: Option<Limit>,
    area: Area,
    /// What the axis spans. The room to its right is for an empty active segment.
    track: Area,
    /// The segments that fit, oldest first.
    pub boxes: Vec<(Span, Area)>,
    /// Below the segments, if there is room for a consumer.
    pub pin_row: Option<Area>,
}

impl<'a> Tier<'a> {
    pub fn new(id: &'static str, axis: &'a Axis, area: Area, has_pins: bool) -> Tier<'a> {
        let (spans, limit) =
            if id == "disk" { (&axis.local, axis.local_limit) } else { (&axis.remote, axis.remote_limit) };
        let inner = area.inset(6.0, 0.0).split_top(TITLE, gap::TIGHT).1;
        let has_pin = has_pins && inner.height >= 72.0;
        let (below, inner) = inner.split_bottom(if has_pin { PIN + 12.0 } else { (inner.height * 0.1).min(16.0) }, 0.0);
        let track = inner.split_right(if axis.is_size { 0.0 } else { (area.width * 0.07).max(26.0) }, 0.0).1;
        let pin_row = has_pin.then(|| below.split_top(8.0, 0.0).1);
        let mut tier = Tier { id, axis, limit, area, track, boxes: Vec::new(), pin_row };
        tier.place(spans, inner.right());
        tier
    }

    pub fn x(&self, distance: f64) -> f32 {
        self.track.x + self.track.width * self.axis.share(distance)
    }

    /// The left end, if the limit is beyond it or there is none.
    fn limit_x(&self) -> f32 {
        self.limit_in_view().unwrap_or(self.track.x)
    }

    fn limit_in_view(&self) -> Option<f32> {
        let limit = self.limit?;
        (limit.value as f64 <= self.axis.far).then(|| self.x(limit.value as f64))
    }

    /// The right edge of a box is its newest record, which is what retention goes by. The left edge may give way.
    fn place(&mut self, spans: &[Span], end: f32) {
        let mut rights = Vec::new();
        let mut next = end + PITCH_MIN;
        for span in spans.iter().rev() {
            next = if span.last_offset.is_none() && span.is_active { end } else { self.x(span.newest) }
                .min(next - PITCH_MIN);
            next = if rights.is_empty() { next.max(self.track.x + PITCH_MIN) } else { next };
            rights.extend((next >= self.track.x + PITCH_MIN).then_some((*span, next)));
        }
        let is_alone = spans.len() == 1 && !self.axis.is_tiered;
        let roomy = if is_alone { ((self.x(0.0) - self.limit_x()) * 0.6).min(140.0) } else { 0.0 };
        let mut free = self.track.x;
        for (span, right) in rights.into_iter().rev() {
            let wanted =
                if span.last_offset.is_some() { self.x(span.oldest).min(right - roomy) } else { self.x(0.0) + 4.0 };
            let left = wanted.min(right - PITCH_MIN + 2.0).max(free);
            self.boxes.push((span, Area::new(left, self.track.y, right - left, self.track.height)));
            free = right + 2.0;
        }
    }

    /// The lane, the zone past the limit, and the limit's line.
    pub fn draw_lane(&self, picture: &mut Picture, [name, remark, short]: [&str; 3], total: usize, parent: &str) {
        // If some segments do not fit, the title says so instead of giving the remark.
        let title = &match self.boxes.len() {
            shown if shown < total => {
                vec![format!("{name} (newest {shown} of {total})"), format!("{shown} of {total}")]
            }
            _ if remark.is_empty() => vec![name.to_owned(), short.to_owned()],
            _ => vec![format!("{name} ({remark})"), name.to_owned(), short.to_owned()],
        };

        // The limit's label is above its line, and the title goes on a side of it that has room.
        let area = self.area;
        let x = self.limit_x();
        let is_in_view = self.limit_in_view().is_some();
        let heading = area.inset(10.0, 0.0).split_top(TITLE, 0.0).0;
        let words = self.limit.map_or(self.axis.no_limit_words().to_owned(), |limit| self.axis.limit_words(limit));
        let pill = Pill::near(if is_in_view { x } else { heading.right() }, heading.inset(0.0, 3.0), &[&words]).area;
        let before = pill.x - heading.x;
        let after = heading.right() - pill.right();
        let name = if before >= after || before >= 170.0 {
            line(heading.at(0.0, 0.55), title, Font::BODY_BOLD, before - 4.0)
        } else {
            line(heading.at(1.0, 0.55), title, Font::BODY_BOLD, after - 4.0).end()
        };

        // The part of the lane that is past the limit is tinted.
        let past = area.split_left(if is_in_view { x - area.x } else { 0.0 }, 0.0).0;
        let item = Item::new(self.id)
            .omitting((total - self.boxes.len()) as u64, "segment")
            .with(lane::track(area, lane::State::Plain))
            .with(Part::rect(past, 20.0).fill(Tone::Accent.shade(Shade::Wash)));
        picture.add(item.with(name).named(self.id, Tone::Ink).label(&title[0]).inside(parent));

        // A limit that is out of view keeps its label, but has no line.
        let tone = if is_in_view { Tone::Accent } else { Tone::Dim };
        let mut limit =
            Item::new(format!("limit:{}", self.id)).with_all(marks::pill(pill, &words, 12.0, tone, is_in_view));
        if is_in_view {
            let end = if self.pin_row.is_some() { self.track.bottom() - 2.0 } else { area.bottom() };
            limit = limit.with(Part::line([point(x, pill.bottom()), point(x, end)], tone, 2.0));
        }
        limit = if self.id == "disk" { limit.named("limit", tone) } else { limit };
        picture.add(limit.label(words).inside(self.id));
    }

    /// The outline of what has left this tier, if anything has.
    pub fn draw_gone(&self, picture: &mut Picture, gone: Option<(&str, u64, u64)>) {
        let first = self.boxes.first().map_or(self.track.right(), |(_, area)| area.x);
        let end = first.min(self.limit_x());
        let area = self.track.split_left((end - self.track.x - 6.0).max(0.0), 0.0).0;
        let gone = if area.width >= 16.0 { gone } else { None };
        let Some((word, first, last)) = gone else {
            return logs::keep_name(picture, "deleted", area, Tone::Dim);
        };
        let id = if self.id == "disk" { "deleted" } else { "deleted:remote" };
        let range = offsets(first, last);
        let at = |y: f32| area.center().offset(0.0, y);
        let wordings = [word, word.split(' ').next().unwrap_or(word), "Gone"];
        let item = Item::new(id)
            .with_all(lane::gone(area, &[]))
            .with(line(at(-8.0), &wordings, Font::BODY_BOLD, area.width - 4.0).middle().dim())
            .with(note(at(8.0), &[range.as_str(), range.trim_start_matches("offsets ")], area.width - 4.0).middle());
        picture.add(item.named("deleted", Tone::Dim).label(format!("{word}: {range}")).inside(self.id));
    }

    /// `origin` is where a segment comes from when it enters this tier.
    pub fn draw_segments(&self, picture: &mut Picture, origin: impl Fn(u64) -> Option<Point>) {
        for (place, (span, area)) in self.boxes.iter().enumerate() {
            let mut item = self.segment(span, *area);
            item.motion.from = origin(span.base_offset);
            let drop = area.center().offset(0.0, area.height * 0.9);
            picture.add(item.exits_along([drop]));
            if place == 0 && self.id == "disk" && span.last_offset.is_some() {
                let dot = Part::circle(bar(*area).at(1.0, 0.5).offset(-4.0, 0.0), 5.0).fill(Tone::Ink);
                let is_shown = area.width >= 24.0 && !self.axis.is_size && !self.axis.is_tiered;
                let item = Item::new(format!("newest:{}", span.base_offset)).named("newest", Tone::Ink);
                let edge = Part::line([bar(*area).at(1.0, 0.0), bar(*area).at(1.0, 1.0)], Tone::Ink, 1.5);
                let item = item.with_all([dot, edge].map(|part| part.opacity(if is_shown { 1.0 } else { 0.0 })));
                // Under the dot, and clear of the segment's offsets.
                let range = offsets(span.base_offset, span.last_offset.unwrap_or(0));
                let room =
                    if is_shown && area.height >= 56.0 { area.width - 18.0 - Font::SMALL.width(&range) } else { 0.0 };
                let at = bar(*area).at(1.0, 1.0).offset(0.0, 9.0);
                let item = item.with(line(at, &["Newest record", "Newest"], Font::SMALL_BOLD, room).end());
                picture.add(item.exits_along([bar(*area).at(1.0, 0.5).offset(-4.0, area.height * 0.9)]));
            }
        }
    }

    /// A box with a bar from its oldest to its newest record, hatched where that is past the limit.
    fn segment(&self, span: &Span, area: Area) -> Item {
        let (tone, width) = if span.is_active { (ACTIVE, 1.75) } else { (Tone::Wire, 1.0) };

        // On a proportional axis, the bar starts at the oldest record even if the box is wider.
        let row = bar(area);
        let start = match span.last_offset {
            None => row.right(),
            Some(_) => self.x(span.oldest).min(row.right() - 8.0),
        };
        let records = row.split_right(row.right() - start.max(row.x), 0.0).0;

        // The hatched part is past the limit or below the log start offset.
        let is_past = |distance: f64| self.limit.is_some_and(|limit| distance > limit.value as f64);
        let past = if is_past(span.newest) {
            records.width
        } else if is_past(span.oldest) {
            (self.limit_x() - records.x).clamp(0.0, records.width)
        } else {
            0.0
        };
        let past = records.split_left(past.max(records.width * span.share_below(self.axis.log_start_offset)), 0.0).0;

        // The name and the offset range each have several wordings, longest first.
        let base = grouped(span.base_offset);
        let contents = span.last_offset.map_or("empty".to_owned(), |last| offsets(span.base_offset, last));
        let range = contents.trim_start_matches("offsets ");
        let ranges = [&*contents, range, &range.replace(" to ", "–")];
        let inset = (area.width * 0.08).min(10.0);
        let room = area.width - inset - 1.0;
        let state = if span.is_active { " (active)" } else { "" };
        let names = [format!("Segment {base}{state}"), format!("Segment {base}"), base];

        // The name is above the bar, and a tall box also has the offset range below it.
        let at = |share: f32| point(area.x + inset, area.y + area.height * share);
        let hatching = Part::hatch(past, 4.0, Tone::Accent.shade(Shade::Vivid));
        let name_at = at(if area.height >= 56.0 { 0.18 } else { 0.24 });
        let id = format!("{}:{}", if self.id == "disk" { "segment" } else { "remote" }, span.base_offset);
        let item = Item::new(&id)
            .with(Part::rect(area, (area.width / 3.0).min(8.0)).fill(Tone::Panel).stroke(tone, width))
            .with(Part::rect(records, 4.0).fill(DATA.shade(Shade::Soft)))
            .with(Part::rect(past, 4.0).fill(Tone::Accent.shade(Shade::Wash)))
            .with(hatching.opacity(if past.width >= 6.0 { 1.0 } else { 0.0 }))
            .with(line(name_at, &names, Font::SMALL_BOLD, if area.height >= 32.0 { room } else { 0.0 }))
            .with_all((area.height >= 56.0).then(|| note(at(0.84), &ranges, room)))
            .named(&id, Tone::Ink)
            .label(format!("{}: {contents}. Newest record: {}", names[0], self.axis.distance_words(span.newest)))
            .inside(self.id)
            .on_click(showing(Query::offset(span.base_offset)));
        if span.is_active { item.named("active", ACTIVE) } else { item }
    }

    /// The point under the record at an offset, under the end of the last segment, or under what was deleted.
    pub fn point_of(&self, offset: u64) -> Point {
        if let Some((span, area)) = self.boxes.iter().rfind(|(span, _)| span.base_offset <= offset) {
            return point(bar(*area).at(span.share_below(offset), 0.0).x, area.bottom());
        }
        let end = self.boxes.first().map_or(self.track.right(), |(_, area)| area.x);
        point(self.track.x.midpoint(end), self.track.bottom())
    }
}

/// The row of a box that its records lie in.
fn bar(area: Area) -> Area {
    let (top, height) = if area.height >= 56.0 { (0.35, 0.32) } else { (0.52, 0.36) };
    let row = Area::new(area.x, area.y + area.height * top, area.width, area.height * height);
    row.inset((area.width * 0.15).min(4.0), 0.0)
}
