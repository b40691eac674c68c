//! Ownership bars: one row per partition, in its owner's color, red and striped while it has none.

use engine::Time;
use picture::{Area, Color, Face, Item, Part, Picture, Shade, Text, Tone, font, point, text};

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

/// The bars of one run.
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
}

impl Bars<'_> {
    /// The room that the labels of the rows need.
    pub fn gutter(ledger: &Ledger) -> f32 {
        let widths = (0..ledger.rows.len().min(ROWS_MAX)).map(|row| font::width(&ledger.short(row), 12.0, Face::Sans));
        widths.fold(font::width(&ledger.rows.len().to_string(), 12.0, Face::Sans), f32::max) + 7.0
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
            let item = item.with_all(self.parts(index, row, self.now)).with_all(self.durations(index, row));
            let item = item.named(format!("bar:{}", row.partition), Tone::Ink).counting();
            picture.add(if row.exists { item.label(self.describe(row)).inside(parent) } else { item });
        }
        let owners = Item::new(format!("{}:owners", self.id)).with(Part::rect(self.area, 0.0));
        picture.add(owners.with_all(self.owner_labels()));
    }

    fn pitch(&self) -> f32 {
        self.area.height / self.ledger.rows.len().max(1) as f32
    }

    fn lane(&self, row: usize) -> Area {
        let pitch = self.pitch();
        let lane = Area::new(self.area.x, self.area.y + pitch * row as f32, self.area.width, pitch);
        lane.inset(0.0, if pitch < PITCH_PLAIN { 0.0 } else { (pitch / 13.0).min(2.0) })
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
        let mut parts = Vec::new();
        for span in self.spans(row) {
            let (area, count) = (self.extent(index, span, until), span.owners().count().min(SHARERS_MAX));
            let stripe = |(place, member)| {
                Part::rect(area.row(place, count, 0.0), 3.0).fill(self.roster.tone(member).shade(Shade::Soft))
            };
            parts.extend(span.owners().take(count).enumerate().map(stripe));
        }
        for span in self.spans(row).iter().filter(|span| span.owner.is_none()) {
            let [fill, stripes] = unowned(self.extent(index, span, until), 2.0);
            parts.extend([
                fill,
                if span.from <= until && self.pitch() >= PITCH_PLAIN { stripes } else { stripes.opacity(0.0) },
            ]);
        }
        parts
    }

    /// How long each gap has lasted, where that fits on it.
    fn durations(&self, index: usize, row: &Row) -> Vec<Part> {
        let gaps = self.spans(row).iter().filter(|span| span.owner.is_none() && self.pitch() >= LINE);
        let labelled = gaps.flat_map(|span| {
            let area = self.extent(index, span, self.now);
            let length = units::duration(span.to.min(self.now).since(span.from).0);
            let label = |content: &str| text(area.center(), content).size(12.0).bold().middle().tone(Tone::Panel);
            let bounds = label(&length).bounds();
            let fits = bounds.width + 4.0 <= area.width && self.is_free(bounds);
            let (width, content) = if fits { (bounds.width + 2.0, length.as_str()) } else { (0.0, "") };
            [
                Part::rect(Area::around(area.center(), width, area.height.min(20.0)), 0.0).fill(Tone::Bad),
                label(content).into(),
            ]
        });
        labelled.collect()
    }

    fn is_free(&self, area: Area) -> bool {
        self.avoids.is_none_or(|taken| !taken.overlaps(area))
    }

    /// Every row's label, or every few rows' where they are thin.
    fn row_labels(&self) -> Vec<Text> {
        let label = |row: usize| {
            text(point(self.area.x - 6.0, self.lane(row).center().y), self.ledger.short(row)).size(12.0).dim().end()
        };
        let step = (LINE / self.pitch()).ceil() as usize;
        let rows = (step / 2..self.ledger.rows.len()).step_by(step.max(1)).filter(|&row| self.ledger.rows[row].exists);
        rows.map(label).filter(|label| label.bounds().bottom() <= self.area.bottom() + 0.4).collect()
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
                    .block(index, span, until)
                    .and_then(|block| self.owner_label(block, span, self.introduces(index, span)));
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
            let label = text(point(block.x + 7.0, block.center().y), wording).size(12.0);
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
        let phrase = |span: &&Span| match span.owner {
            Some(_) => self.roster.list(&span.owners().collect::<Vec<_>>()),
            None => format!("no owner for {}", units::duration(span.to.min(self.now).since(span.from).0)),
        };
        let phrases: Vec<String> = past[past.len().saturating_sub(5)..].iter().map(phrase).collect();
        let description = if phrases.is_empty() { "not assigned".to_owned() } else { phrases.join(", then ") };
        format!("History of {}: {description}", row.partition)
    }
}
