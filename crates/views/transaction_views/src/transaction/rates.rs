//! Draws the throughput of a workload's transactions, and how long `read_committed` consumers wait.

use analysis::transactions::rates::{Rates, Span};
use engine::{Duration, Time};
use messages::{tr, trn};
use picture::{Area, Color, Item, Part, Picture, Shade, Tone};
use viewkit::{Font, Run, font_size, shapes};

use engine::snapshot::ProducerSnapshot;

/// The delay that fills its bar. It is fixed, so that runs with different sizes share a scale.
const DELAY_FULL: Duration = Duration::from_secs(4);
/// What the strip of transactions adds to the height of the bars, and the most that it draws.
const STRIP_HEIGHT: f32 = 42.0;
const SPANS_MAX: usize = 100;

pub fn height(is_low: bool) -> f32 {
    if is_low { 34.0 } else { 36.0 + STRIP_HEIGHT }
}

pub struct RateBars {
    pub rates: Rates,
    /// The end of the look-ahead.
    until: Time,
}

impl RateBars {
    /// `None` unless the only producer has a transactional workload with a `rate`.
    pub fn new(producers: &[&ProducerSnapshot], run: &Run<'_>) -> Option<RateBars> {
        let [producer] = producers[..] else { return None };
        let workload = run.starts.last_workload(&producer.name, run.last.moment)?;
        Some(RateBars { rates: Rates::new(run.present(), producer, &workload)?, until: run.last.moment.time })
    }

    /// Each transaction as a block on a time axis. The log shows too few records to tell large sizes apart.
    fn strip(&self, area: Area) -> Item {
        let (line, track) = area.split_top(18.0, 0.0);

        // The axis runs from the oldest transaction shown to the end of the look-ahead.
        let spans = &self.rates.spans[self.rates.spans.len().saturating_sub(SPANS_MAX)..];
        let start = spans.first().map_or(Time::ZERO, |span| span.opened);
        let x =
            |time: Time| track.width * (time.since(start).0 as f32 / self.until.since(start).0.max(1) as f32).min(1.0);

        // Each transaction has one block for sending and one for committing.
        let block = |from: Time, to: Time, color: Color| {
            Part::rect(Area { x: track.x + x(from), width: x(to) - x(from), ..track }, 0.0).fill(color)
        };
        let sending = Tone::Accent.shade(Shade::Soft);
        let waiting = Tone::Dim.shade(Shade::Strong);
        let blocks = |it: &Span| [block(it.opened, it.decided, sending), block(it.decided, it.replaced, waiting)];

        // The title explains the colors if there is room.
        let count = trn!(transactions = spans.len(), "{transactions} transaction", "{transactions} transactions");
        let wordings = [
            trn!(
                transactions = spans.len(),
                "{transactions} transaction over time: sending (blue), then committing",
                "{transactions} transactions over time: sending (blue), then committing"
            ),
            count,
        ];
        let title = Font::SMALL.whole(line.at(0.0, 0.45), &wordings, line.width).map(picture::Text::dim);
        let item = Item::new("transactions").with(Part::rect(track, 0.0).fill(Tone::Dim.shade(Shade::Wash)));
        item.with_all(title).with_all(spans.iter().flat_map(blocks)).label(&wordings[1])
    }

    /// Two bars side by side, above the strip if there is room for it.
    pub fn draw(&self, picture: &mut Picture, mut area: Area) {
        area.height -= 4.0;
        if area.height > STRIP_HEIGHT + 28.0 {
            let strip;
            (strip, area) = area.split_bottom(STRIP_HEIGHT - 4.0, 4.0);
            picture.add(self.strip(strip));
        }

        // The throughput is shown as a share of the demand, and the delay on a fixed scale.
        let throughput = self.rates.throughput;
        let demand = self.rates.demand;
        let delay = messages::short_duration(self.rates.delay);
        let rate = [tr!("Throughput: {throughput} of {demand} records/s"), tr!("{throughput} of {demand} records/s")];
        let delay = [tr!("Delay for read_committed: {delay}"), tr!("Delay: {delay}")];
        let bars = [
            ("throughput", rate, self.rates.throughput as f32 / self.rates.demand.max(1) as f32, Tone::Accent),
            ("delay", delay, self.rates.delay as f32 / DELAY_FULL.0 as f32, Tone::Warn),
        ];

        // Each bar takes half of the width, with its title above it.
        for (place, (name, wordings, share, tone)) in bars.into_iter().enumerate() {
            let (line, track) = area.column(place, 2, 16.0).split_top(area.height * 0.58, 0.0);
            let size = if area.height >= 40.0 && area.width >= 600.0 { font_size::HEADING } else { font_size::SMALL };
            let title = Font::bold(size).whole(line.at(0.0, 0.45), &wordings, line.width);
            let item = Item::new(name)
                .with_all(shapes::progress(track, share, tone))
                .with_all(title.map(|title| title.tone(tone)));
            picture.add(item.named(name, tone).label(&wordings[0]));
        }
    }
}
