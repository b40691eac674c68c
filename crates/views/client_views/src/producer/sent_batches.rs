//! Draws an outline around each batch in the logs.

use analysis::newest_send::stored_batches;
use messages::trn;
use picture::{Item, Part, Picture, Tone};
use viewkit::logs::Log;
use world::{PlacedLane, Plan};

/// In a comparison, the records of one batch are not neighbors.
pub fn draw(picture: &mut Picture, flow: &flow::Model<'_>, plan: &Plan<'_>) {
    if !flow.moved.has_any() {
        plan.lanes().iter().for_each(|lane| draw_in(picture, lane, &flow.log(lane.key)));
    }
}

fn draw_in(picture: &mut Picture, lane: &PlacedLane<'_>, log: &Log<'_>) {
    for offsets in stored_batches(log.records).filter(|offsets| offsets.end > offsets.start + 1) {
        let slots = lane.row.slots().filter(|(offset, _)| offsets.contains(offset)).map(|(_, slot)| slot);
        let Some(area) = slots.reduce(picture::Area::union) else { continue };
        let outline = Part::rect(area.inset(-1.0, -2.0), parts::record::corner(area) + 1.0).stroke(Tone::Ink, 1.25);
        let label = trn!(
            records = offsets.end - offsets.start,
            "One batch of {records} record",
            "One batch of {records} records"
        );
        let item = Item::new(format!("sent:{}@{}", log.name, offsets.start)).with(outline);
        picture.add(item.label(label).inside(log.id()).floating());
    }
}
