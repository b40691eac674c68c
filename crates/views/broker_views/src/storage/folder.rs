//! Draws the segment files like a directory listing, and shows how close the active segment is to rolling.

mod batches;

use engine::event::RollReason;
use engine::log_view::SegmentView;
use picture::{Area, Picture, Tone};
use units::{bytes, count, grouped};
use viewkit::layout::Extent;
use viewkit::{Font, gap, logs, shapes};

use super::model::Model;
use super::pins::{self, Pin};
use super::segment::{self, Role};
use super::waits;
use super::widgets::{ACTIVE, Gauge, NOTE, file_name, line};
use super::wording::{elapsed, period, roll_cause};
use batches::Bars;

const SEGMENTS_MAX: usize = 12;
const HEADING: Extent = Extent::new(18.0, 24.0);
/// The padding above and below a row's content, and between rows.
const PADDING: Extent = Extent::new(3.0, 6.0);
/// The maximum extra height of a bar when there is spare space.
const STRETCH_MAX: f32 = 20.0;
/// The countdown is hidden if it would leave less than this height for the rows.
const ROWS_MIN: f32 = 160.0;

/// The contents of the picture, independent of the available height.
struct Listing<'a> {
    model: &'a Model<'a>,
    /// The newest segments.
    bars: Bars<'a>,
    /// The base offsets of the segments that will be created later in the simulation.
    coming: Vec<u64>,
    gauges: Vec<Gauge<'static>>,
    gauges_height: f32,
    countdown_height: f32,
}

impl<'a> Listing<'a> {
    fn new(model: &'a Model<'a>, width: f32) -> Listing<'a> {
        let all = &model.log.segments;
        let bars = Bars::new(model, &all[all.len().saturating_sub(SEGMENTS_MAX)..], width - 20.0);
        let mut coming = Vec::new();
        for (base, _) in model.run.future.iter().filter_map(|event| model.replica.rolled(event)) {
            // Skip repeated offsets. They occur when a truncated or recreated log rolls at the same offsets again.
            let is_new = Some(&base) > coming.last().or(all.last().map(|active| &active.base_offset));
            coming.extend((is_new && all.len() + coming.len() < SEGMENTS_MAX).then_some(base));
        }

        // Only the chosen replica has gauges and a countdown.
        let gauges = if model.is_chosen
            && let Some(active) = all.last()
        {
            gauges(model, active)
        } else {
            Vec::new()
        };
        let lines = if model.input.size.is_narrow() { gauges.len() } else { gauges.len().min(1) };
        let waits = model.has_obsolete_segment() || (model.is_chosen && model.is_about("segment.ms", "age"));
        let gauges_height = lines as f32 * (Gauge::HEIGHT + gap::SMALL);
        Listing {
            model,
            bars,
            coming,
            gauges,
            gauges_height,
            countdown_height: if waits { waits::HEIGHT } else { 0.0 },
        }
    }

    fn pins(&self, place: usize) -> Vec<Pin> {
        let base = |place: usize| self.bars.segments.get(place).map_or(u64::MAX, |segment| segment.base_offset);
        pins::within(self.model, if place == 0 { 0 } else { base(place) }..base(place + 1))
    }

    fn row(&self, place: usize) -> Extent {
        HEADING + self.bars.height + PADDING * 3 + Extent::fixed(pins::HEIGHT).only_if(!self.pins(place).is_empty())
    }

    /// Returns how many segments are older than the segment in row `place`.
    fn older(&self, place: usize) -> usize {
        self.model.log.segments.len() - self.bars.segments.len() + place
    }

    /// Returns the height of the rows `first..end`, including the note about older segments.
    fn rows(&self, first: usize, end: usize) -> Extent {
        Extent::fixed(NOTE).only_if(self.older(first) > 0) + (first..end).map(|place| self.row(place)).sum()
    }

    /// Draws the newest segments that fit, and outlines of future segments. Returns the remaining area.
    fn draw_rows(&self, picture: &mut Picture, mut room: Area) -> Area {
        let model = self.model;
        let stored = self.bars.segments.len();

        // Drop the oldest segments until the rows fit, and then add as many future segments as possible.
        let fits = |first: usize, end: usize| self.rows(first, end).min <= room.height + 0.1;
        let first = (0..stored).find(|first| fits(*first, stored)).unwrap_or(stored);
        let end = (stored..=stored + self.coming.len()).rfind(|end| fits(first, *end)).unwrap_or(stored);
        let rows = self.rows(first, end);
        let older = self.older(first);
        let stretch = ((room.height - rows.preferred) / (end - first).max(1) as f32).clamp(0.0, STRETCH_MAX);
        let growth = rows.growth_in(room.height);

        // A note counts the older segments and takes over their names.
        if older > 0 {
            let note = shapes::omitted("more-segments", Area { height: NOTE, ..room }, &[(older, "segment")]);
            let names = model.log.segments[..older]
                .iter()
                .rev()
                .take(SEGMENTS_MAX)
                .map(|it| format!("segment:{}", it.base_offset));
            picture.add(names.fold(note.named("closed", Tone::Dim), |note, name| note.named(name, Tone::Ink)));
            room = room.split_top(NOTE, 0.0).1;
        }

        // A future segment gets only an outline. A stored segment has a title, a bar and its offset labels.
        for place in first..end {
            let padding = PADDING.at(growth);
            let area = Area { height: self.row(place).at(growth) + stretch, ..room };
            room = room.split_top(area.height, 0.0).1;
            let area = area.split_bottom(padding, 0.0).1;
            let Some(segment) = self.bars.segments.get(place) else {
                picture.add(logs::reserved(
                    &format!("segment:{}", self.coming[place - stored]),
                    area,
                    Tone::Ink,
                    model.input.shows_future,
                ));
                continue;
            };
            let (title, rest) = area.inset(10.0, padding).split_top(HEADING.at(growth) - 2.0 * growth, 2.0 * growth);
            let (bar, pin_row) = rest.split_top(self.bars.height.at(growth) + stretch, 10.0);
            draw_card(picture, model, segment, area, title);
            self.bars.draw(picture, model, place, bar);
            let tip = |offset| bar.at(0.0, 1.0).offset(self.bars.x(place, offset, 0.5), 1.0);
            pins::draw(picture, &self.pins(place), pin_row, &model.id(), &tip);
        }
        room
    }
}

pub fn extent(model: &Model<'_>, width: f32) -> Extent {
    let listing = Listing::new(model, width);
    let rows = listing.rows(0, listing.bars.segments.len().max(1) + listing.coming.len());
    rows + Extent::fixed(listing.gauges_height) + Extent::new(0.0, listing.countdown_height)
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, body: Area) {
    let listing = Listing::new(model, body.width);
    let spare = body.height - listing.gauges_height - listing.rows(0, listing.bars.segments.len()).min.min(ROWS_MIN);
    let countdown = if spare >= listing.countdown_height { listing.countdown_height } else { 0.0 };
    let rest = listing.draw_rows(picture, body.split_bottom(listing.gauges_height + countdown, 0.0).1);

    // The gauges and the countdown are directly below the active segment.
    let (gauges, below) = rest.split_top(listing.gauges_height, 0.0);
    let count = listing.gauges.len();
    for (place, gauge) in listing.gauges.iter().enumerate() {
        let area = if model.input.size.is_narrow() {
            gauges.row(place, count, 0.0)
        } else {
            gauges.column(place, count, 28.0)
        };
        picture.add(gauge.item(Area { height: Gauge::HEIGHT, ..area }).inside(model.id()));
    }
    if countdown > 0.0
        && let Some(deadline) = waits::deletion(model, None)
    {
        deadline.draw(picture, model, Area { height: countdown, ..below });
    }
}

/// Draws a segment's frame. Its file names and its state are drawn in the `title` area.
fn draw_card(picture: &mut Picture, model: &Model<'_>, segment: &SegmentView, area: Area, title: Area) {
    let endings = if model.input.subject.shows("indexes") { segment::endings_width(segment) } else { 0.0 };
    let name = file_name(title.at(0.0, 0.5), segment.base_offset, ".log", (title.width - endings - 54.0).max(80.0));
    let rest = title.split_left(name.width(), 0.0).1;
    let (word, _, tone) = segment::state_of(segment);
    let mut rolls = model.run.past.iter().filter_map(|event| model.replica.rolled(event));
    let state = match rolls.rfind(|(base, _)| !segment.is_active && base.checked_sub(1) == segment.last_offset) {
        None | Some((_, RollReason::Command)) => format!("{word} segment"),
        Some((_, reason)) => format!("Closed by {}", roll_cause(reason)),
    };
    let size = bytes(segment.size_bytes);
    let wordings = [format!("{state} · {size}"), format!("{word} · {size}"), word.to_owned()];
    let (status, files) = rest.split_right((rest.width - endings).clamp(0.0, 230.0), 0.0);
    let status = line(status.at(1.0, 0.5), &wordings, Font::SMALL_BOLD, status.width).end().tone(tone);
    picture.add(segment::card(model, segment, area, Role::Plain).with(name).with(status));
    if endings > 0.0 {
        segment::name_files(picture, segment, files, Role::Plain);
    }
}

pub fn summary(model: &Model<'_>) -> String {
    let records = count(model.data_record_count(), "record");
    let contents = format!("{records} in {}", count(model.log.segments.len(), "segment"));
    let mut summary = format!("The directory of {} on broker {} contains {contents}.", model.name, model.log.broker);
    if let Some(active) = model.log.segments.last() {
        summary += &format!(" The active segment starts at offset {}.", grouped(active.base_offset));
    }
    summary
}

/// Returns gauges that show how close the active segment is to its size and age limits.
fn gauges(model: &Model<'_>, active: &SegmentView) -> Vec<Gauge<'static>> {
    let size = bytes(active.size_bytes);
    let size_max = model.number("segment.bytes").unwrap_or(i64::MAX);
    let by_size = Gauge {
        id: "size",
        value: [format!("Active segment: {size}"), size],
        limit: format!("segment.bytes: {}", bytes(size_max.unsigned_abs())),
        share: active.size_bytes as f32 / size_max as f32,
        tone: ACTIVE,
    };
    let age = model.age_ms(active);
    let age_max = model.number("segment.ms").unwrap_or(i64::MAX);
    let by_age = Gauge {
        id: "age",
        value: [format!("First record: {} old", elapsed(age)), format!("{} old", elapsed(age))],
        limit: format!("segment.ms: {}", period(age_max)),
        share: age as f32 / age_max as f32,
        tone: ACTIVE,
    };
    let gauges = [("segment.bytes", by_size), ("segment.ms", by_age)];
    gauges.into_iter().filter_map(|(config, gauge)| model.is_about(config, gauge.id).then_some(gauge)).collect()
}
