//! How a reassignment shares the leader's network with its clients.
//!
//! Name: `bandwidth`. Facts: `bandwidth.free` (bytes per second), `bandwidth.clients` (the same with a unit), and during
//! a move `move.rate`, `move.left` and `move.left_ms`.

use engine::scenario::Brokers;
use picture::{Area, Face, Item, Part, Picture, Shade, Size, Tone, font, text};
use units::byte_rate;
use viewkit::font_size;

use super::model::Model;

const HEIGHT: f32 = 36.0;
/// A lower picture needs all of its room for the replicas.
const BODY_MIN: f32 = 288.0;

/// In bytes per second.
pub struct Bandwidth {
    total: u64,
    /// The most that new replicas may take.
    pub moving: u64,
}

impl Bandwidth {
    /// `None` unless the run has a reassignment and the leader's bandwidth is limited.
    pub fn of(model: &Model<'_>) -> Option<Bandwidth> {
        let Brokers::List(brokers) = &model.input.run().scenario.cluster.brokers else { return None };
        let (leader, state) = (model.leader().filter(|_| model.survey.has_reassignment)?, model.state?);
        let total = brokers.iter().find(|broker| broker.id == leader.id)?.bandwidth?.0.max(1);
        let new = model.replicas.iter().filter(|it| state.adding.contains(&it.id) && !it.is_down() && !it.is_held());
        let moving = new.map(|replica| model.throttle(replica).unwrap_or(total).min(total)).max().unwrap_or(0);
        Some(Bandwidth { total, moving })
    }

    /// The size that it leaves to the rest of the picture.
    pub fn rest(size: Size) -> Size {
        Size::new(size.width, size.height - if size.height >= BODY_MIN { HEIGHT } else { 0.0 })
    }

    pub fn draw(&self, picture: &mut Picture, model: &Model<'_>) {
        let (size, free) = (picture.size, self.total - self.moving);
        picture.fact("bandwidth.free", free);
        picture.fact("bandwidth.clients", byte_rate(free));
        if let Some((percent, state)) = model.copied_percent().zip(model.state).filter(|_| self.moving > 0) {
            let seconds = (state.size_bytes / 100 * (100 - percent)).div_ceil(self.moving);
            picture.fact("move.rate", byte_rate(self.moving));
            picture.fact("move.left", units::short_duration(seconds.saturating_mul(1_000_000)));
            picture.fact("move.left_ms", seconds.saturating_mul(1_000));
        }
        if size.height < BODY_MIN {
            return;
        }
        let area = size.area().split_bottom(HEIGHT, 0.0).0.inset(if size.is_narrow() { 10.0 } else { 20.0 }, 2.0);
        let (line, bar) = area.split_top(17.0, 1.0);
        let [total, moving, free] = [self.total, self.moving, free].map(byte_rate);
        let taken = [format!("The move may take {moving} of the leader's {total}"), format!("Move: {moving}")];
        let left = [format!("{free} left for clients"), format!("Clients: {free}")];
        let words = |x: f32, wordings: &[String]| {
            text(line.at(x, 0.5), font::first_that_fits(wordings, font_size::BODY, Face::Bold, line.width / 2.0)).bold()
        };
        let used = Area { width: bar.width * self.moving as f32 / self.total as f32, ..bar };
        let item = Item::new("bandwidth")
            .with(Part::rect(bar, 4.0).fill(Tone::Good.shade(Shade::Soft)))
            .with(Part::rect(used, 4.0).fill(Tone::Warn.shade(Shade::Solid)))
            .with(words(0.0, &taken).tone(Tone::Warn))
            .with(words(1.0, &left).end().tone(if self.moving < self.total { Tone::Good } else { Tone::Bad }));
        picture.add(item.named("bandwidth", Tone::Warn).label(format!("{}, with {}", taken[0], left[0])).cause());
    }
}
