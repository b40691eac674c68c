//! The partitions of `__consumer_offsets` in a row, each above its leader's id, with the group's own as a tag.

use messages::{tr, trn};
use parts::tag;
use parts::wire::{self, Look};
use picture::{Area, Item, Part, Picture, Shade, Tone, point, text};
use viewkit::labels::Space;
use viewkit::{Font, font_size};

use super::{Lookup, LookupPhase};
use crate::ownership::OFFSETS;

/// With more partitions than this, the topic is one plain bar.
const CELLS_MAX: usize = 150;
const SLOT_WIDTH: f32 = 60.0;

/// Adds the strip in the middle of `area`, with an arrow from `source`. Returns the place of the group's partition.
pub fn draw(picture: &mut Picture, lookup: &Lookup<'_>, area: Area, source: Area) -> Area {
    let bar = Area::around(area.at(0.5, 0.56), area.width, 22.0);
    let cell = |number: usize| bar.column(number, lookup.count, if lookup.count > CELLS_MAX { 0.0 } else { 1.0 });
    let x = cell(lookup.number).center().x.clamp(bar.x + SLOT_WIDTH / 2.0, bar.right() - SLOT_WIDTH / 2.0);
    let slot = Area::around(point(x, bar.center().y), SLOT_WIDTH, bar.height + 12.0);
    let is_found = lookup.phase >= LookupPhase::Partition;
    let has_leaders = cell(0).width >= 10.0 && area.bottom() - bar.bottom() >= 36.0;

    // Draw a cell for each partition, with its number inside and its leader's id below, where these fit.
    let space = Space::unbounded().avoiding(is_found.then_some(slot));
    let mut item = Item::new("offsets").with(Part::rect(bar, 3.0));
    let cell_count = if lookup.count <= CELLS_MAX { lookup.partitions.len().min(lookup.count) } else { 0 };
    for number in 0..cell_count {
        let color = lookup.leader(number).map_or(Tone::Bad.into(), |_| Tone::Lane.shade(Shade::Tint));
        let area = cell(number);
        let is_led = lookup.leader(number).is_some();
        let label = |content: String| Font::SMALL.text(area.center(), content).middle();
        let fits = area.holds(label("8".repeat(lookup.count.to_string().len())).bounds());
        let is_shown = fits && space.is_free(area);
        let label = label(number.to_string()).tone(if is_led { Tone::Ink } else { Tone::Panel });
        item = item.with(Part::rect(area, 2.0).fill(color)).with_all(is_shown.then_some(label));
        let leader = if has_leaders && space.is_free(area) { lookup.leader(number) } else { None };
        let below = |id: u32| Font::SMALL.text(area.at(0.5, 1.0).offset(0.0, 9.0), id.to_string()).middle().dim();
        item = item.with_all(leader.map(below).filter(|id| id.width() <= area.width));
    }
    if has_leaders {
        let key = |side| Font::SMALL.text(bar.at(side, 1.0).offset(0.0, 25.0), tr!("Leader")).dim();
        item = item.with(if is_found && x < bar.center().x { key(1.0).end() } else { key(0.0) });
    }

    // The caption keeps to the side that the arrow does not come down on.
    let caption = |at| {
        text(at, OFFSETS).size(if lookup.input.size.is_narrow() { font_size::SMALL } else { font_size::LARGE }).mono()
    };
    let left = caption(point(bar.x, slot.y - 9.0));
    let is_in_way = is_found && left.bounds().right() + 6.0 > x;
    let caption = if is_in_way { caption(point(bar.right(), slot.y - 9.0)).end() } else { left };
    let label = trn!(
        partitions = lookup.count,
        "{topic} has {partitions} partition",
        "{topic} has {partitions} partitions",
        topic = OFFSETS
    );
    picture.add(item.with(caption).named("offsets", Tone::Ink).label(label));

    // Until the group's partition is known, lesson text that refers to it highlights the whole bar.
    let item = Item::new("slot").floating();
    if !is_found {
        picture.add(Item::new("unknown").with(Part::rect(bar, 0.0)).named("slot", Tone::Accent));
        return slot;
    }

    // An arrow leads from the formula to the group's partition.
    let start = source.at(0.5, 1.0);
    let turn = source.bottom() + (slot.y - 18.0 - source.bottom()).max(0.0) * 0.5;
    let route = [start, point(start.x, turn), point(x, turn), point(x, slot.y - 2.0)];
    picture.add(Item::new("route").with(wire::part(route.to_vec(), Look::Accented, true)).cause());

    let is_lost = lookup.partition().is_some() && lookup.leader(lookup.number).is_none();
    let (state, tone) = if is_lost { (tag::State::Harmed, Tone::Bad) } else { (tag::State::Moved, Tone::Accent) };
    let item = item.with_all(tag::parts(slot, &lookup.name(), state));
    let item = item.enters_from(start).via(&route[1..3]).named("slot", tone);
    picture.add(item.label(tr!("The group's partition is {number}", number = lookup.number)).inside("offsets"));
    slot
}
