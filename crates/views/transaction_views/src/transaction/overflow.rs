//! Which partitions get a lane, and the row for the others.

use engine::sorting::Order;
use picture::{Action, Area, Face, Item, ItemId, Part, Shade, Tone, font, marks, point, text};
use viewkit::font_size;

use super::chips::marker_tone;
use super::model::Model;
use super::partition::{Partition, marker_in};
use super::{consumer_set, excerpt};

/// Moves the `count` partitions that matter most to the front, in their usual order: the one in focus, those that the
/// user touched last, and then those with records. Returns whether any moved.
pub fn choose_lanes(model: &mut Model<'_>, count: usize) -> bool {
    let (run, focus) = (model.input.run(), model.input.subject.focus.as_deref());
    // A click on the row focuses its first partition, and then pages through the empty ones too.
    let is_paging = model.partitions.first().is_some_and(|first| Some(&*first.name) == focus);
    let rank = |(place, one): (usize, &Partition<'_>)| {
        let touched = run.touched.iter().position(|item| matches!(item, ItemId::Partition(name) if *name == one.name));
        let is_idle = one.final_offset == one.first_offset && !one.ever_rejects && one.arriving.is_empty();
        let idleness = if is_paging || !is_idle { 0 } else { 1 + u8::from(one.final_offset == 0) };
        (Some(&*one.name) != focus, touched.unwrap_or(usize::MAX), idleness, place)
    };
    let mut ranks: Vec<_> = model.partitions.iter().enumerate().map(rank).collect();
    ranks.order();
    let mut chosen: Vec<usize> = ranks.iter().take(count).map(|(.., place)| *place).collect();
    if chosen.iter().all(|place| *place < count) {
        return false;
    }
    chosen.order();
    for (lane, place) in chosen.into_iter().enumerate() {
        let partition = model.partitions.remove(place);
        model.partitions.insert(lane, partition);
    }
    // Receipts refer to lanes by their places.
    model.consumer_sets = consumer_set::consumer_sets(&model.partitions, &excerpt::near(run));
    true
}

/// A sign for each partition, as far as they fit, and their number.
pub fn row(model: &Model<'_>, partitions: &[Partition<'_>], area: Area) -> Item {
    let open = partitions.iter().filter(|partition| partition.open_from().is_some()).count();
    let more = units::count(partitions.len(), "more partition");
    let sentence = format!("{more}, {open} in an open transaction");
    let wordings = [&sentence, &format!("{more}, {open} open"), &more];
    let line = text(
        area.at(0.0, 0.5).offset(8.0, 0.0),
        font::first_that_fits(&wordings, font_size::SMALL, Face::Sans, area.width * 0.62),
    )
    .size(font_size::SMALL)
    .dim();
    let signs = area.inset(8.0, 0.0).split_right(area.width * 0.38 - 20.0, 0.0).0;
    let sign = |(place, partition): (usize, &Partition<'_>)| {
        let at = point(signs.x + 7.0 + 15.0 * place as f32, signs.center().y);
        let square = Part::rect(Area::around(at, 10.0, 10.0), 2.0);
        match (model.marker_due(partition), partition.log().last().and_then(marker_in)) {
            (Some(kind), _) => Part::diamond(at, 6.5).stroke(marker_tone(kind), 1.0),
            _ if partition.open_from().is_some() => square.stroke(Tone::Dim, 1.0),
            (_, Some(kind)) => Part::diamond(at, 6.5).fill(marker_tone(kind)),
            _ => square.fill(Tone::Series(11).shade(Shade::Tint)),
        }
    };
    let item =
        Item::new("more-partitions").omitting(partitions.len() as u64, "partition").with(marks::lane(area)).with(line);
    let mut item =
        item.with_all(partitions.iter().enumerate().take((signs.width / 15.0) as usize).map(sign)).label(sentence);
    if let Some(next) = partitions.first() {
        item = item.on_click(Action::Focus(next.name.clone()));
    }
    item
}
