//! Draws how a reassignment and the clients share the leader's network bandwidth.
//!
//! Lessons refer to this part of the picture as `bandwidth`.

use analysis::replication::Bandwidth;
use messages::{byte_rate, tr};
use picture::{Area, Item, Part, Picture, Shade, Tone};
use viewkit::Font;

use super::model::Model;

/// Returns the leader's bandwidth, or `None` if it is unlimited or the simulation has no reassignment.
fn of(model: &Model<'_>) -> Option<Bandwidth> {
    if model.survey.has_reassignment { model.bandwidth() } else { None }
}

pub fn height(model: &Model<'_>) -> f32 {
    of(model).map_or(0.0, |_| 36.0)
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let Some(bandwidth) = of(model) else { return };

    // The bar is the leader's whole bandwidth, with the share of the reassignment on the left.
    let (line, bar) = area.inset(6.0, 2.0).split_top(17.0, 1.0);
    let [total, moving, free] = [bandwidth.total, bandwidth.moving, bandwidth.total - bandwidth.moving].map(byte_rate);
    let taken = [tr!("The move can use {moving} of the leader's {total}"), tr!("Move: {moving}")];
    // Without a throttle nothing is reserved for clients, but they still compete for the whole bandwidth.
    let is_shared = bandwidth.moving == bandwidth.total;
    let (left, label) = if is_shared {
        let left = [tr!("Clients compete for the same bandwidth"), tr!("Shared with clients")].map(str::to_owned);
        (left, tr!("The move and the clients share the leader's {total}"))
    } else {
        let left = [tr!("{free} left for clients"), tr!("Clients: {free}")];
        (left, tr!("The move can use {moving} of the leader's {total}, with {free} left for clients"))
    };
    let words = |x: f32, wordings: &[String]| Font::BODY_BOLD.fit(line.at(x, 0.5), wordings, line.width / 2.0);
    let width = bar.width * bandwidth.moving as f32 / bandwidth.total as f32;
    let height = if is_shared { bar.height / 2.0 } else { bar.height };
    let used = Area { width, height, ..bar };
    let item = Item::new("bandwidth")
        .with(Part::rect(bar, 4.0).fill(Tone::Lane.shade(Shade::Tint)))
        .with(Part::rect(used, 4.0).fill(Tone::Accent))
        .with(words(0.0, &taken).tone(Tone::Accent))
        .with(words(1.0, &left).end().tone(if is_shared { Tone::Warn } else { Tone::Dim }));
    picture.add(item.named("bandwidth", Tone::Accent).label(label).cause());
}
