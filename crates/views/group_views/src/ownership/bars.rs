//! Ownership bars: one row per partition, in its owner's color, red and striped while it has none.
//!
//! Stripes in a member's color mean that it has the partition but does not read it.

use engine::Time;
use picture::{Area, Color, Face, Item, Part, Picture, Shade, Text, Tone, font, point, text};
use viewkit::font_size;

use super::{Axis, Ledger, Roster, Row, Span, chart, unowned};

/// Beyond these, the bars give way to a chart of counts.
const ROWS_MAX: usize = 64;
const SPANS_MAX: usize = 400;
const PITCH_MIN: f32 = 1.0;
/// Rows thinner than this have neither a gap between them nor stripes.
const PITCH_PLAIN: f32 = 4.0;
/// The height of a line of 12 px text.
const LINE: f32 = 14.4;
/// However short a gap in ownership is, it is this wide.
const GAP_WIDTH_MIN: f32 = 4.0;
/// Owners of one partition that get a stripe of its row.
const SHARERS_MAX: usize = 4;
/// The labels of rows abbreviate a topic with a longer name.
const TOPIC_LENGTH_MAX: usize = 14;
const LOADING: &str = "Loading";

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
    /// Room that labels leave free.
    pub avoids: Option<Area>,
    /// Owners are named alike in all rows, start-ups are drawn, and a duration measures only the stripes that it is on.
    pub is_diagram: bool,
}

/// How many rows make a band that is high enough for a label.
fn band_size(ledger: &Ledger, height: f32) -> usize {
    ((LINE * ledger.rows.len() as f32 / height.max(1.0)).ceil() as usize).max(1)
}

/// "P0", "P0, P1", "P0–P3"; with several topics "orders-0" and "orders-0–3", unless that is too long.
fn band_label(ledger: &Ledger, first: usize, size: usize) -> String {
    let last = (first + size).min(ledger.rows.len()) - 1;
    let (start, end) = (&ledger.rows[first].partition, &ledger.rows[last].partition);
    let is_named = !ledger.has_one_topic() && start.topic == end.topic && start.topic.len() <= TOPIC_LENGTH_MAX;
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

/// What is written on a stop of this length, longest wording first.
fn stop_wordings(keeper: Option<&str>, state: &str, length: String) -> Vec<String> {
    match keeper {
        Some(name) => {
            vec![format!("Reserved for {name}, not read for {length}"), format!("Reserved · {length}"), length]
        }
        None if state == LOADING => vec![format!("{state} {length}"), length],
        None => vec![format!("{state} for {length}"), length],
    }
}

/// The color of a start-up's stripes, and the word for it.
fn startup_look(row: &Row, span: &Span) -> (Tone, &'static str) {
    (if row.opens_with(span) { Tone::Dim } else { Tone::Bad }, span.owner.map_or("Not assigned", |_| LOADING))
}

impl Bars<'_> {
    /// The room that the labels of rows need, if all rows share this height.
    pub fn gutter(ledger: &Ledger, height: f32) -> f32 {
        let (count, step) = (ledger.rows.len(), band_size(ledger, height));
        let labels = (0..count.min(ROWS_MAX)).step_by(step).map(|row| band_label(ledger, row, step));
        labels
            .chain([count.to_string()])
            .map(|label| font::width(&label, font_size::SMALL, Face::Sans))
            .fold(0.0, f32::max)
            + 7.0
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
        let rows = || self.ledger.rows.iter().enumerate();
        let lanes = rows().map(|(index, _)| Part::rect(self.lane(index), 3.0).fill(Tone::Ink.shade(Shade::Trace)));
        let ahead = rows().filter(|_| self.shows_future).flat_map(|(index, row)| self.parts(index, row, Time::MAX));
        let fade = |Color(tone, _)| Color(tone, if tone == Tone::Bad { Shade::Soft } else { Shade::Wash });
        let pale = ahead.map(|part| Part { fill: part.fill.map(fade), ..part });
        picture.add(Item::new(format!("{}:lanes", self.id)).with_all(lanes).with_all(pale).with_all(self.row_labels()));
        for (index, row) in rows() {
            let item = Item::new(format!("{}:{}", self.id, row.partition))
                .with(Part::rect(self.area.row(index, self.ledger.rows.len(), 0.0), 3.0));
            let item = item.with_all(self.parts(index, row, self.now));
            let item = item.named(format!("bar:{}", row.partition), Tone::Ink);
            picture.add(if row.exists { item.label(self.describe(row)).inside(parent) } else { item });
        }
        let owners = Item::new(format!("{}:owners", self.id)).with(Part::rect(self.area, 0.0));
        let durations = self.durations();
        let is_clear = |label: &Text| durations.iter().all(|other| !other.bounds().overlaps(label.bounds()));
        picture.add(owners.with_all(self.owner_labels().into_iter().filter(is_clear)));
        durations.into_iter().for_each(|duration| picture.add(duration));
    }

    fn pitch(&self) -> f32 {
        self.area.height / self.ledger.rows.len().max(1) as f32
    }

    pub fn lane(&self, row: usize) -> Area {
        let pitch = self.pitch();
        let lane = Area::new(self.area.x, self.area.y + pitch * row as f32, self.area.width, pitch);
        let step = band_size(self.ledger, self.area.height);
        let gap = |edge: usize| match pitch >= PITCH_PLAIN && edge.is_multiple_of(step) {
            true => (pitch / 13.0).clamp(1.0, 2.0),
            false => 0.0,
        };
        Area::new(lane.x, lane.y + gap(row), lane.width, pitch - gap(row) - gap(row + 1))
    }

    /// The first row and the area of each band that has room for a label.
    fn bands(&self) -> impl Iterator<Item = (usize, Area)> {
        let (count, step) = (self.ledger.rows.len(), band_size(self.ledger, self.area.height));
        let row = move |index: usize| self.area.row(index.min(count - 1), count, 0.0);
        let bands = (0..count).step_by(step).map(move |first| (first, row(first).union(row(first + step - 1))));
        bands.filter(|(_, band)| band.height >= LINE - 0.1)
    }

    fn is_on_axis(&self, span: &Span) -> bool {
        span.to > self.axis.from && span.from <= self.axis.to
    }

    fn spans<'r>(&self, row: &'r Row) -> &'r [Span] {
        row.within(Time(self.axis.from.0 + 1), self.axis.to)
    }

    /// The part of a span that has passed by `until`.
    fn extent(&self, row: usize, span: &Span, until: Time) -> Area {
        let (lane, left) = (self.lane(row), self.axis.x(span.from.min(until)));
        let least = if span.owner.is_none() && span.from <= until { GAP_WIDTH_MIN } else { 0.0 };
        let width = (self.axis.x(span.to.min(until)) - left).max(least);
        Area::new(left.min(lane.right() - width), lane.y, width, lane.height)
    }

    /// Spans that have not begun are there with no width, so that a row keeps its parts and grows smoothly.
    fn parts(&self, index: usize, row: &Row, until: Time) -> Vec<Part> {
        let (mut parts, radius) = (Vec::new(), if self.pitch() >= LINE { 3.0 } else { 0.0 });
        for span in self.spans(row) {
            let (area, count) = (self.extent(index, span, until), span.owners().count().min(SHARERS_MAX));
            let stripe = |(place, member)| {
                Part::rect(area.row(place, count, 0.0), radius).fill(self.roster.tone(member).shade(Shade::Soft))
            };
            parts.extend(span.owners().take(count).enumerate().map(stripe));
        }
        for span in row.stops(true).chain(&row.reserved).filter(|span| self.is_on_axis(span)) {
            let reserved = row.reserved.iter().find(|own| span.owner.is_none() && own.from == span.from);
            let span = &Span { from: reserved.map_or(span.from, |own| own.to), ..span.clone() };
            let area = self.extent(index, span, until);
            let [fill, stripes] = match span.owner.map(|member| self.roster.tone(member)) {
                _ if reserved.is_some() && span.from == span.to => continue,
                Some(tone) => {
                    let [fill, stripes] = super::reserved(area, 0.0, tone);
                    [fill, stripes.opacity(if until > self.now { 0.2 } else { 1.0 })]
                }
                None => unowned(area, radius.min(2.0)),
            };
            let is_striped = span.from <= until && self.pitch() >= PITCH_PLAIN;
            parts.extend([fill, if is_striped { stripes } else { stripes.opacity(0.0) }]);
        }
        for span in self.startups(row) {
            // The gap before it stays visible, however short that is.
            let gap = row.stops(false).find(|gap| (gap.from..gap.to).contains(&span.from));
            let area = self.extent(index, span, until);
            let overlap = gap.map_or(0.0, |gap| self.axis.x(gap.from) + GAP_WIDTH_MIN - area.x);
            let area = area.split_left(overlap.min(area.width).max(0.0), 0.0).1;
            let [fill, stripes] = super::reserved(area, 0.0, startup_look(row, span).0);
            let cover = Part::rect(area, 0.0).fill(Tone::Panel);
            parts.extend([cover, fill, stripes.opacity(if span.owner.is_some() { 0.8 } else { 0.25 })]);
        }
        parts
    }

    /// The start-ups of a row that are drawn.
    fn startups<'r>(&self, row: &'r Row) -> Vec<&'r Span> {
        row.startups.iter().filter(|span| self.is_diagram && self.is_on_axis(span)).collect()
    }

    /// The stops of a row. A diagram divides them where a reservation ends and where loading begins.
    fn measured_stops(&self, row: &Row) -> Vec<Span> {
        let mut stops = Vec::new();
        for stop in row.stops(true) {
            let divides = |own: &&Span| own.from == stop.from && own.from < own.to && own.to < stop.to.min(self.now);
            match row.reserved.iter().find(divides).filter(|_| self.is_diagram && stop.owner.is_none()) {
                Some(own) => stops.extend([own.clone(), Span { from: own.to, ..stop.clone() }]),
                None => stops.push(stop.clone()),
            }
        }
        for startup in self.startups(row) {
            let around = stops.iter_mut().filter(|stop| (stop.from..stop.to).contains(&startup.from));
            around.for_each(|stop| stop.to = startup.from);
            stops.push(startup.clone());
        }
        stops
    }

    /// How long each stop has lasted, where all rows of a band share it and the label fits.
    fn durations(&self) -> Vec<Item> {
        let (step, mut items) = (band_size(self.ledger, self.area.height), Vec::new());
        let length = |span: &Span| units::duration(span.to.min(self.now).since(span.from).0);
        for (first, band) in self.bands() {
            let row = &self.ledger.rows[first];
            for span in self.measured_stops(row).iter().filter(|span| self.is_on_axis(span) && span.from < self.now) {
                let is_same = |other: &Span| other.from == span.from && length(other) == length(span);
                if !self.ledger.rows[first..].iter().take(step).all(|row| self.measured_stops(row).iter().any(is_same))
                {
                    continue;
                }
                let area = Area { y: band.y, height: band.height, ..self.extent(first, span, self.now) };
                let holder = span.owner.or_else(|| row.reserved.iter().find(|own| own.from == span.from)?.owner);
                let startup =
                    self.startups(row).into_iter().find(|own| own.from == span.from).map(|own| startup_look(row, own));
                let (ink, fill) = match startup.map(|look| look.0).or(holder.map(|member| self.roster.tone(member))) {
                    Some(tone) => (tone, tone.shade(Shade::Wash)),
                    None => (Tone::Panel, Tone::Bad.into()),
                };
                let keeper =
                    row.keeper(span, self.now).filter(|_| span.owner.is_none()).map(|member| self.roster.label(member));
                let plain =
                    if self.startups(row).iter().any(|own| own.from == span.to) { "No owner" } else { "Not read" };
                let wordings = stop_wordings(keeper, startup.map_or(plain, |look| look.1), length(span)).into_iter();
                let mut labels =
                    wordings.map(|wording| text(area.center(), wording).size(font_size::SMALL).bold().middle());
                let fits = |label: &Text| label.width() * 1.12 <= area.width && self.is_free(label.bounds());
                let Some(label) = labels.find(fits) else { continue };
                let plate = Area::around(area.center(), label.width() + 2.0, (band.height - 2.4).min(20.0));
                let item = Item::new(format!("{}:stop:{first}:{}", self.id, span.from.0))
                    .with(Part::rect(label.bounds(), 0.0));
                items.push(item.with(Part::rect(plate, 0.0).fill(fill)).with(label.tone(ink)).counting());
            }
        }
        items
    }

    fn is_free(&self, area: Area) -> bool {
        self.avoids.is_none_or(|taken| !taken.overlaps(area))
    }

    fn row_labels(&self) -> Vec<Text> {
        let step = band_size(self.ledger, self.area.height);
        let label = |(first, band): (usize, Area)| {
            text(band.at(0.0, 0.5).offset(-6.0, 0.0), band_label(self.ledger, first, step))
                .size(font_size::SMALL)
                .dim()
                .end()
        };
        self.bands().filter(|(first, _)| self.ledger.rows[*first].exists).map(label).collect()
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
                let label = self
                    .block(index, span, until.min(row.owned_until(span)))
                    .and_then(|block| self.owner_label(block, span, !self.is_diagram && self.introduces(index, span)));
                named = label.is_some().then_some(span);
                labels.extend(label);
            }
        }
        labels
    }

    /// The room for the label of a span; `None` if the row above has it, or if it is too thin.
    fn block(&self, index: usize, span: &Span, until: Time) -> Option<Area> {
        let own = self.extent(index, span, until);
        if self.pitch() >= LINE {
            return Some(own);
        }
        let alike = |row: usize| {
            let mut spans = self.spans(self.ledger.rows.get(row)?).iter();
            let begins_alike = |other: &Span| other.from.max(self.axis.from) == span.from.max(self.axis.from);
            let other = spans.find(|other| other.owners().eq(span.owners()) && begins_alike(other))?;
            Some(self.extent(row, other, until).width)
        };
        if index.checked_sub(1).and_then(alike).is_some() {
            return None;
        }
        let widths: Vec<f32> = (index..).map_while(alike).collect();
        let height = self.lane(index + widths.len().max(1) - 1).bottom() - own.y;
        (height >= LINE).then(|| Area::new(own.x, own.y, widths.into_iter().fold(own.width, f32::min), height))
    }

    /// Whether a span opens its row, below a row that another member opens. It then says "Consumer A" and not just "A".
    fn introduces(&self, index: usize, span: &Span) -> bool {
        let above = index.checked_sub(1).and_then(|above| self.spans(&self.ledger.rows[above]).first());
        span.from <= self.axis.from && span.sharers.is_empty() && above.is_none_or(|above| above.owner != span.owner)
    }

    fn owner_label(&self, block: Area, span: &Span, is_spelled_out: bool) -> Option<Text> {
        let names = |name: &dyn Fn(usize) -> String| span.owners().map(name).collect::<Vec<_>>().join(", ");
        let wordings = [
            names(&|member| self.roster.title(member)),
            names(&|member| self.roster.label(member).to_owned()),
            names(&|member| self.roster.initial(member)),
        ];
        let labels = wordings.into_iter().skip(usize::from(!is_spelled_out)).map(|wording| {
            let label = text(point(block.x + 7.0, block.center().y), wording).size(font_size::SMALL);
            if span.from <= self.now { label.bold() } else { label.dim() }
        });
        let fitting = labels.filter(|label| label.width() + 9.0 <= block.width && self.is_free(label.bounds()));
        let playhead = self.axis.x(self.now);
        let is_struck = |label: &Text| (label.at.x..label.bounds().right()).contains(&playhead);
        fitting.reduce(|long, short| if is_struck(&long) { short } else { long })
    }

    /// The last few spans of a row, in words.
    fn describe(&self, row: &Row) -> String {
        let past: Vec<&Span> = self.spans(row).iter().filter(|span| span.from <= self.now).collect();
        let phrase = |span: &&Span| {
            let (owners, end) = (self.roster.list(&Vec::from_iter(span.owners())), span.to.min(self.now));
            let since = |from: Time| units::duration(end.since(from).0);
            match (span.owner, row.keeper(span, self.now), row.owned_until(span)) {
                (Some(_), _, removal) if removal < end => format!("{owners}, then no owner for {}", since(removal)),
                (Some(_), ..) => owners,
                (None, Some(keeper), _) => {
                    format!("reserved for {} for {}", self.roster.label(keeper), since(span.from))
                }
                (None, None, _) => format!("no owner for {}", since(span.from)),
            }
        };
        let phrases: Vec<String> = past[past.len().saturating_sub(5)..].iter().map(phrase).collect();
        let description = if phrases.is_empty() { "not assigned".to_owned() } else { phrases.join(", then ") };
        format!("History of {}: {description}", row.partition)
    }
}
