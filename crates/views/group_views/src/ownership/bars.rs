//! Ownership bars: one row per partition, in its owner's color, and dashed while it has none.
//!
//! Stripes in a member's color mean that it has the partition but does not read it.

use parts::tag;
use std::ops::Range;

use engine::Time;
use messages::tr;
use ordering::Order;
use picture::{Area, Color, Item, Part, Picture, Shade, Text, Tone, point};
use viewkit::Font;
use viewkit::labels::Space;

use super::{Axis, Cause, Ledger, Pause, Roster, Row, Span, chart, pauses};

/// Beyond these, the bars give way to a chart of counts.
const ROWS_MAX: usize = 64;
const SPANS_MAX: usize = 400;
const PITCH_MIN: f32 = 1.0;
/// Rows thinner than this have neither a gap between them nor stripes.
const PITCH_PLAIN: f32 = 4.0;
/// The height of a line of 12 px text.
const LINE: f32 = 14.4;
/// The height of the tag of a row.
const TAG: f32 = 16.0;
/// However short an interval is, it is this wide.
const WIDTH_MIN: f32 = 4.0;
/// Owners of one partition that get a stripe of its row.
const SHARERS_MAX: usize = 4;
/// The labels of rows abbreviate a topic with a longer name.
const TOPIC_LENGTH_MAX: usize = 14;

/// The bars of one run.
#[derive(Clone, Copy)]
pub struct Bars<'a> {
    /// What the ids of its items start with.
    pub id: &'a str,
    pub ledger: &'a Ledger,
    pub roster: &'a Roster<'a>,
    /// Already laid over `area`.
    pub axis: Axis,
    /// The rows. Their labels go to the left of it, within [`Bars::gutter`].
    pub area: Area,
    pub now: Time,
    /// Whether what is still to come is drawn, pale.
    pub shows_future: bool,
}

/// How many rows make a band that is high enough for a label.
fn band_size(ledger: &Ledger, height: f32) -> usize {
    ((LINE * ledger.rows.len() as f32 / height.max(1.0)).ceil() as usize).max(1)
}

/// Divides `count` rows into bands. The last band also takes the rows that are too few for a label of their own.
fn band_rows(count: usize, size: usize) -> impl Iterator<Item = Range<usize>> {
    let firsts = (0..count).step_by(size).take((count / size).max(1));
    firsts.map(move |first| first..if first + 2 * size > count { count } else { first + size })
}

/// "P0", "P0, P1", "P0–P3"; with several topics "orders-0" and "orders-0–3", unless that is too long.
fn band_label(ledger: &Ledger, rows: Range<usize>) -> String {
    let first = rows.start;
    let last = rows.end - 1;
    let start = &ledger.rows[first].partition;
    let end = &ledger.rows[last].partition;
    let is_named = !ledger.has_short_names && start.topic == end.topic && start.topic.len() <= TOPIC_LENGTH_MAX;
    let names = if is_named {
        [start.to_string(), end.partition.to_string()]
    } else {
        [first, last].map(|row| ledger.short(row))
    };
    match last - first {
        0 => names[0].clone(),
        1 => names.join(", "),
        _ => names.join("–"),
    }
}

impl Bars<'_> {
    /// The room that the labels of rows need, if all rows share this height.
    pub fn gutter(ledger: &Ledger, height: f32) -> f32 {
        let count = ledger.rows.len();
        let step = band_size(ledger, height);
        let labels =
            band_rows(count, step).take_while(|rows| rows.start < ROWS_MAX).map(|rows| band_label(ledger, rows));
        labels.chain([count.to_string()]).map(|label| tag::width(&label, TAG)).fold(0.0, f32::max) + 4.0
    }

    /// Whether there is too much for a row per partition.
    pub fn is_dense(&self) -> bool {
        let spans = || self.ledger.rows.iter().map(|row| self.spans(row).len()).sum::<usize>();
        self.ledger.rows.len() > ROWS_MAX || self.pitch() < PITCH_MIN || spans() > SPANS_MAX
    }

    /// Adds the bars to a picture, inside the labelled item `parent`.
    pub fn draw(&self, picture: &mut Picture, parent: &str) {
        if self.is_dense() {
            return chart::draw(self, picture, parent);
        }

        // The background has the empty rows, their labels and, in pale colors, the future.
        let rows = || self.ledger.rows.iter().enumerate();
        let lanes = rows().map(|(index, _)| Part::rect(self.lane(index), 3.0).fill(Tone::Ink.shade(Shade::Trace)));
        let rows_ahead = if self.shows_future { &self.ledger.rows[..] } else { &[] };
        let ahead = rows_ahead.iter().enumerate().flat_map(|(index, row)| self.parts(index, row, Time::MAX));
        let fade = |Color(tone, _)| Color(tone, if tone == Tone::Accent { Shade::Soft } else { Shade::Wash });
        let pale = ahead.map(|part| Part { fill: part.fill.map(fade), ..part });
        picture.add(Item::new(format!("{}:lanes", self.id)).with_all(lanes).with_all(pale).with_all(self.row_labels()));

        // Draw each partition's past on top of it.
        for (index, row) in rows() {
            let item = Item::new(format!("{}:{}", self.id, row.partition))
                .with(Part::rect(self.area.row(index, self.ledger.rows.len(), 0.0), 3.0));
            let item = item.with_all(self.parts(index, row, self.now));
            let item = item.named(format!("bar:{}", row.partition), Tone::Ink);
            picture.add(if row.exists { item.label(self.describe(row)).inside(parent) } else { item });
        }

        // Durations are placed first, and the owners' names get the space that is left.
        let owners = Item::new(format!("{}:owners", self.id)).with(Part::rect(self.area, 0.0));
        let mut space = Space::unbounded();
        let durations = self.durations(&mut space);
        picture.add(owners.with_all(self.owner_labels().into_iter().filter(|label| space.is_free(label.bounds()))));
        durations.into_iter().for_each(|duration| picture.add(duration));
    }

    fn pitch(&self) -> f32 {
        self.area.height / self.ledger.rows.len().max(1) as f32
    }

    pub fn lane(&self, row: usize) -> Area {
        let pitch = self.pitch();
        let lane = Area::new(self.area.x, self.area.y + pitch * row as f32, self.area.width, pitch);
        let step = band_size(self.ledger, self.area.height);
        let count = self.ledger.rows.len();
        let ends_band = |edge: usize| edge == count || (edge.is_multiple_of(step) && edge + step <= count);
        let gap = |edge: usize| {
            if pitch >= PITCH_PLAIN && ends_band(edge) { (pitch / 13.0).clamp(1.0, 2.0) } else { 0.0 }
        };
        Area::new(lane.x, lane.y + gap(row), lane.width, pitch - gap(row) - gap(row + 1))
    }

    /// The rows and the area of each band that has room for a label.
    fn bands(&self) -> impl Iterator<Item = (Range<usize>, Area)> {
        let count = self.ledger.rows.len();
        let step = band_size(self.ledger, self.area.height);
        let row = move |index: usize| self.area.row(index, count, 0.0);
        let bands = band_rows(count, step).map(move |rows| (rows.clone(), row(rows.start).union(row(rows.end - 1))));
        bands.filter(|(_, band)| band.height >= LINE - 0.1)
    }

    /// The pauses of a row that are on the axis. Those without an owner come last, so that even the shortest is not covered.
    pub fn pauses(&self, row: &Row) -> Vec<Pause> {
        let mut pauses = pauses::of(row);
        pauses.retain(|pause| pause.to > self.axis.from && pause.from <= self.axis.to);
        pauses.order_by_key(|pause| pause.cause == Cause::NoOwner);
        pauses
    }

    /// The causes of the pauses that have begun.
    pub fn causes(&self) -> Vec<Cause> {
        let pauses = self.ledger.rows.iter().flat_map(|row| self.pauses(row));
        pauses.filter(|pause| pause.from < self.now).map(|pause| pause.cause).collect()
    }

    fn spans<'r>(&self, row: &'r Row) -> &'r [Span] {
        row.within(Time(self.axis.from.0 + 1), self.axis.to)
    }

    /// The part of an interval that has passed by `until`. Its width depends on nothing but its length.
    pub fn extent(&self, row: usize, (from, to): (Time, Time), until: Time) -> Area {
        let lane = self.lane(row);
        let left = self.axis.x(from.min(until));
        let width = (self.axis.x(to.min(until)) - left).max(if from <= until { WIDTH_MIN } else { 0.0 });
        Area { x: left.min(lane.right() - width), width, ..lane }
    }

    /// Spans that have not begun are there with no width, so that a row keeps its parts and grows smoothly.
    fn parts(&self, index: usize, row: &Row, until: Time) -> Vec<Part> {
        let mut parts = Vec::new();
        let radius = if self.pitch() >= LINE { 3.0 } else { 0.0 };
        for span in self.spans(row) {
            let area = self.extent(index, (span.from, span.to), until);
            let count = span.owners().count().min(SHARERS_MAX);
            let stripe = |(place, member)| {
                Part::rect(area.row(place, count, 0.0), radius).fill(self.roster.tone(member).shade(Shade::Soft))
            };
            parts.extend(span.owners().take(count).enumerate().map(stripe));
        }
        for pause in self.pauses(row) {
            let [fill, stripes] =
                super::stripes(pause.cause, self.roster, self.extent(index, (pause.from, pause.to), until));
            let is_striped = pause.from <= until && self.pitch() >= PITCH_PLAIN;
            let opacity = if until > self.now { stripes.opacity * 0.35 } else { stripes.opacity };
            parts.extend([fill, stripes.opacity(if is_striped { opacity } else { 0.0 })]);
        }
        parts
    }

    /// An item for each pause that all rows of a band share. It says how long the pause has lasted, if that fits.
    fn durations(&self, space: &mut Space) -> Vec<Item> {
        let mut items = Vec::new();
        let length = |pause: &Pause| messages::duration(pause.to.min(self.now).since(pause.from).0);
        for (rows, band) in self.bands() {
            let first = rows.start;
            let rows = Vec::from_iter(self.ledger.rows[rows].iter().map(|row| self.pauses(row)));
            for pause in rows[0].iter().filter(|pause| pause.from < pause.to.min(self.now)) {
                // Skip a pause unless every row of the band has one with the same start and length.
                let is_same = |other: &Pause| other.from == pause.from && length(other) == length(pause);
                if !rows[1..].iter().all(|row| row.iter().any(is_same)) {
                    continue;
                }
                let area =
                    Area { y: band.y, height: band.height, ..self.extent(first, (pause.from, pause.to), self.now) };
                let mut item =
                    Item::new(format!("{}:stop:{first}:{}", self.id, pause.from.0)).with(Part::rect(area, 0.0));
                let label =
                    Font::SMALL_BOLD.whole(area.center(), &self.wordings(pause, length(pause)), area.width / 1.12);

                // Write the duration on a plain plate, so that it is legible on the stripes.
                if let Some(label) = space.place_text(label.map(Text::middle)) {
                    let plate = Area::around(area.center(), label.width() + 2.0, (band.height - 2.4).min(20.0));
                    space.reserve(plate);
                    let plate = match pause.cause {
                        Cause::NoOwner => Part::rect(plate.inset(0.0, 1.5), 4.0).fill(Tone::Panel),
                        cause => super::stripes(cause, self.roster, plate)[0].clone(),
                    };
                    let ink = super::pause_tone(pause.cause, self.roster);
                    item = item.with(plate).with(label.tone(ink));
                }
                items.push(item.lasting(pause.to.min(self.now).since(pause.from.max(self.axis.from)).0).counting());
            }
        }
        items
    }

    /// What is written on a pause of this length, longest wording first.
    fn wordings(&self, pause: &Pause, length: String) -> Vec<String> {
        match pause.cause {
            cause if cause.is_startup() && pause.from < self.axis.from => Vec::new(),
            Cause::LeftOut if pause.from < self.axis.from => vec![tr!("Not assigned").to_owned()],
            Cause::Reserved(member) => {
                let long = tr!(
                    "Reserved for {consumer}, not read for {duration}",
                    consumer = self.roster.label(member),
                    duration = length
                );
                vec![long, tr!("Not read for {duration}", duration = length), length]
            }
            Cause::NoOwner => vec![tr!("No owner for {duration}", duration = length), length],
            Cause::Stalled(_) => vec![tr!("Not read for {duration}", duration = length), length],
            Cause::Unassigned | Cause::LeftOut => vec![tr!("Not assigned for {duration}", duration = length), length],
            Cause::Loading | Cause::FirstLoading => vec![tr!("Loading {duration}", duration = length), length],
        }
    }

    /// A tag for each row, or for each band of thin rows.
    fn row_labels(&self) -> Vec<Part> {
        let label = |(rows, band): (Range<usize>, Area)| {
            let name = band_label(self.ledger, rows);
            let width = tag::width(&name, TAG);
            let area =
                Area::around(band.at(0.0, 0.5).offset(-4.0 - width / 2.0, 0.0), width, TAG.min(band.height - 1.5));
            tag::parts(area, &name, tag::State::Plain)
        };
        self.bands().filter(|(rows, _)| self.ledger.rows[rows.start].exists).flat_map(label).collect()
    }

    /// The owner's name where a row changes hands. Thin rows with the same owner share one.
    fn owner_labels(&self) -> Vec<Text> {
        let until = if self.shows_future { Time::MAX } else { self.now };
        let mut labels = Vec::new();
        for (index, row) in self.ledger.rows.iter().enumerate() {
            let mut named: Option<&Span> = None;
            for span in self.spans(row).iter().filter(|span| span.owner.is_some() && span.from <= until) {
                if named.is_some_and(|named| named.owners().eq(span.owners())) {
                    continue;
                }
                let block = self.block(index, span, until.min(row.owned_until(span)));
                let label = block.and_then(|block| self.owner_label(block, span));
                named = label.is_some().then_some(span);
                labels.extend(label);
            }
        }
        labels
    }

    /// The room for the label of a span; `None` if the row above has it, or if it is too thin.
    fn block(&self, index: usize, span: &Span, until: Time) -> Option<Area> {
        let own = self.extent(index, (span.from, span.to), until);
        if self.pitch() >= LINE {
            return Some(own);
        }
        let alike = |row: usize| {
            let mut spans = self.spans(self.ledger.rows.get(row)?).iter();
            let begins_alike = |other: &Span| other.from.max(self.axis.from) == span.from.max(self.axis.from);
            let other = spans.find(|other| other.owners().eq(span.owners()) && begins_alike(other))?;
            Some(self.extent(row, (other.from, other.to), until).width)
        };
        if index.checked_sub(1).and_then(alike).is_some() {
            return None;
        }
        let widths: Vec<f32> = (index..).map_while(alike).collect();
        let height = self.lane(index + widths.len().max(1) - 1).bottom() - own.y;
        (height >= LINE).then(|| Area::new(own.x, own.y, widths.into_iter().fold(own.width, f32::min), height))
    }

    fn owner_label(&self, block: Area, span: &Span) -> Option<Text> {
        let names = Vec::from_iter(span.owners().map(|member| self.roster.label(member))).join(", ");
        let initials = Vec::from_iter(span.owners().map(|member| self.roster.initial(member))).join(", ");
        let (font, tone) = if span.from <= self.now { (Font::SMALL_BOLD, Tone::Ink) } else { (Font::SMALL, Tone::Dim) };
        Some(font.whole(point(block.x + 7.0, block.center().y), &[names, initials], block.width - 9.0)?.tone(tone))
    }

    /// The last few spans of a row, in words.
    fn describe(&self, row: &Row) -> String {
        let past: Vec<&Span> = self.spans(row).iter().filter(|span| span.from <= self.now).collect();

        // Describe a span by its owners, or by how long the partition had none.
        let phrase = |span: &&Span| {
            let owners = self.roster.list(&Vec::from_iter(span.owners()));
            let end = span.to.min(self.now);
            let since = |from: Time| messages::duration(end.since(from).0);
            match (span.owner, row.keeper(span, self.now), row.owned_until(span)) {
                (Some(_), _, removal) if removal < end => {
                    tr!("{owners}, then no owner for {duration}", duration = since(removal))
                }
                (Some(_), ..) => owners,
                (None, Some(keeper), _) => {
                    tr!(
                        "reserved for {consumer} for {duration}",
                        consumer = self.roster.label(keeper),
                        duration = since(span.from)
                    )
                }
                (None, None, _) => tr!("no owner for {duration}", duration = since(span.from)),
            }
        };

        // Join the latest five spans into one sentence.
        let phrases = past[past.len().saturating_sub(5)..].iter().map(phrase);
        let description = phrases.reduce(|earlier, later| tr!("{earlier}, then {later}"));
        let description = description.unwrap_or_else(|| tr!("not assigned").to_owned());
        tr!("History of {partition}: {description}", partition = row.partition)
    }
}
