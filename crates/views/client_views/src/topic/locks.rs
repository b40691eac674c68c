//! The records that a share group has in flight: who holds the lock on each, and which are finished.

use engine::share::RecordState;
use engine::snapshot::{ConsumerSnapshot, InFlightRecord};
use picture::{Area, Face, Icon, Item, Part, Picture, Swatch, Tone, font, text};
use viewkit::font_size;
use viewkit::logs::Lane;

use super::layout::Layout;
use super::model::Model;

/// From this height on, a record has room for a line under its key.
const LABELLED_MIN: f32 = 52.0;

fn is_held_by(model: &Model<'_>, record: &InFlightRecord, consumer: &str) -> bool {
    let mut members = model.run.snapshot.share_consumers.iter();
    record.state == RecordState::Acquired
        && members.any(|member| &*member.name == consumer && Some(&member.member) == record.member.as_ref())
}

/// The records that a consumer has locked.
pub fn held<'a>(model: &Model<'a>, consumer: &ConsumerSnapshot) -> Vec<&'a InFlightRecord> {
    let records = model.run.snapshot.share_partitions.iter().flat_map(|share| &share.in_flight);
    records.filter(|record| is_held_by(model, record, &consumer.name)).collect()
}

/// Marks the records of each log for one share group: the one in focus, or else the first.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    for lane in &layout.lanes {
        let shares = model.run.snapshot.share_partitions.iter().filter(|share| lane.log.is(&share.partition));
        let Some(share) = shares.min_by_key(|share| !model.is_focused(&share.group)) else { continue };
        let visible = share.in_flight.iter().filter(|record| (lane.first()..lane.log.end).contains(&record.offset));
        visible.filter_map(|record| mark(model, lane, record)).for_each(|mark| picture.add(mark));
    }
    if let Some(tone) = picture.tone_of("locked") {
        picture.explain(Swatch::Outline, tone, "Locked, in its consumer's color");
    }
}

fn mark(model: &Model<'_>, lane: &Lane<'_>, record: &InFlightRecord) -> Option<Item> {
    let holder = model.consumers.iter().find(|consumer| is_held_by(model, record, consumer.name));
    let (icon, tone, state) = match record.state {
        RecordState::Available => return None,
        RecordState::Acquired => (Icon::Lock, holder.map_or(Tone::Dim, |holder| holder.tone), "locked"),
        RecordState::Acknowledged => (Icon::Check, Tone::Dim, "acknowledged"),
        RecordState::Archived => (Icon::Cross, Tone::Dim, "archived"),
    };
    let name = holder.map(|holder| model.input.subject.label(holder.name));
    let by = name.map(|name| format!(" by {name}")).unwrap_or_default();
    let (slot, words) = (lane.slot(record.offset), format!("{state}{by}"));
    let mut item = Item::new(format!("{state}:{}@{}{by}", lane.log.name, record.offset));
    if record.state == RecordState::Acquired {
        item = item.with(Part::rect(slot, (slot.height * 0.3).min(10.0)).stroke(tone, 3.0)).named("locked", tone);
    }
    let is_tall = slot.height >= LABELLED_MIN;
    // The top right corner is for harm.
    let (size, center) =
        if is_tall { (20.0, slot.at(0.0, 0.0).offset(8.0, 8.0)) } else { (14.0, slot.at(1.0, 1.0).offset(-5.0, -2.0)) };
    let badge = Area::around(center, size, size);
    item = item.with(Part::rect(badge, size / 2.0).fill(tone));
    item = item.with(Part::icon(icon, badge.center(), size * 0.65, Tone::Panel));
    let wording = font::first_that_fits(
        &[&words, name.unwrap_or(state), state, ""],
        font_size::SMALL,
        Face::Sans,
        slot.width - 6.0,
    );
    let line = is_tall.then(|| text(slot.at(0.5, 1.0).offset(0.0, -10.0), wording).size(font_size::SMALL).middle());
    Some(item.with_all(line).label(format!("Offset {}: {words}", record.offset)).inside(lane.log.id()))
}
