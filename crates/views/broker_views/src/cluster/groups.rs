//! Draws a labeled box around each consumer group. A group that spans several racks or rows has several boxes.

use engine::group::GroupType;
use messages::tr;
use picture::{Area, Item, Picture, Tone};
use viewkit::Font;

use super::layout::{GROUP_CAPTION, Layout};
use super::model::Model;
use super::seats::Seat;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    if !model.has_group_boxes {
        return;
    }

    // A seat belongs to a group only if all of its clients do.
    let group_of = |place: &Seat| {
        let mut groups = place.clients.iter().map(|index| model.clients[*index].group());
        let first = groups.next()?;
        if groups.all(|other| other == first) { first } else { None }
    };

    // Adjacent seats of one group share a box if they are in the same rack and row.
    let key = |place: &Seat| (group_of(place), place.rack, place.area.y);
    for (nth, places) in layout.seats.chunk_by(|one, next| key(one) == key(next)).enumerate() {
        let clients = places.iter().flat_map(|place| &place.clients).map(|index| &model.clients[*index]);
        let names: Vec<&str> = clients.filter(|it| it.exists).map(|it| model.input.subject.label(it.name)).collect();
        let Some(group) = group_of(&places[0]) else { continue };
        if names.is_empty() {
            continue;
        }

        // The box extends below the seats to hold the group's name.
        let around = places[0].area.union(places[places.len() - 1].area).inset(-3.0, -3.0);
        let area = Area { height: around.height + GROUP_CAPTION - 3.0, ..around };
        let is_share = model.run.last.groups.iter().any(|it| &*it.group == group && it.group_type == GroupType::Share);
        let title = if is_share { tr!("Share group: {group}") } else { tr!("Consumer group: {group}") };
        let titles = [title, tr!("Group {group}"), group.to_owned()];
        let title = Font::SMALL_BOLD.centered(area.inset(4.0, 0.0).split_bottom(GROUP_CAPTION, 0.0).0, &titles);
        let body = parts::frame::Frame::default().outline(area);
        let item = Item::new(format!("members:{group}:{nth}")).named(format!("group:{group}"), Tone::Ink);
        picture
            .add(item.with(body).with(title).label(tr!("Group {group}: {members}", members = messages::list(&names))));
    }
}
