//! What the overview adds while a member blocks a rebalance: the partitions that must move, and the countdown's place.

use picture::{Area, Icon, Item, Part, Picture, Tone, point};
use viewkit::explain::RunEntity;
use viewkit::status;
use viewkit::{Explanation, Find, Kind};

use super::client_topics::assigned;
use super::layout::Layout;
use super::model::Model;
use super::{card, tiles};

/// The room beside the cards that an arrow and its pause sign need.
const MARGIN: f32 = 16.0;

/// The last tile of a card, if an arrow can begin or end there.
pub struct End {
    /// The consumer's index in the model.
    pub place: usize,
    pub card: Area,
    pub tile: Area,
    pub is_outgoing: bool,
}

/// The leading explanation, if it is a stuck rebalance in which this consumer has this part.
fn stuck(model: &Model<'_>, name: &str, part: status::Part) -> Option<Explanation> {
    if card::part(&model.input, &RunEntity::Consumer(name.into())) != Some(part) {
        return None;
    }
    model.input.leading().filter(|leading| leading.kind == Kind::RebalanceStuck)
}

/// The partitions that the blocker must revoke. A classic group has none, because it has no new assignment yet.
fn held(stuck: &Explanation) -> impl Iterator<Item = (&str, u32)> {
    stuck.subjects.iter().filter_map(|subject| match subject {
        RunEntity::Partition(partition) => Some((&*partition.topic, partition.partition)),
        _ => None,
    })
}

/// Those of a consumer's partitions that another member is waiting for.
pub fn outgoing<'a>(model: &Model<'_>, name: &str, owned: &[(&'a str, u32)]) -> Vec<(&'a str, u32)> {
    let Some(stuck) = stuck(model, name, status::Part::Blocks) else { return Vec::new() };
    owned.iter().copied().filter(|partition| held(&stuck).any(|other| other == *partition)).collect()
}

/// The partitions that a consumer gets once the blocker has revoked them.
pub fn incoming<'a>(model: &Model<'a>, place: usize) -> Vec<(&'a str, u32)> {
    let consumer = &model.consumers[place];
    let Some(stuck) = stuck(model, consumer.name, status::Part::Waits) else { return Vec::new() };
    let group = consumer.group.and_then(|group| model.run.snapshot.group(group));
    let members = group
        .into_iter()
        .flat_map(|group| &group.members)
        .filter(|member| member.consumer.as_deref() == Some(&*consumer.name));
    let target = members.flat_map(|member| &member.target).map(|it| (&*it.topic, it.partition));
    target.filter(|partition| held(&stuck).any(|other| other == *partition)).collect()
}

/// The row for partitions without an owner, if it is free for the countdown of the blocker right above it.
pub fn countdown_row(model: &Model<'_>, layout: &Layout<'_>, place: usize, card: Area) -> Option<Area> {
    let consumer = &model.consumers[place];
    stuck(model, consumer.name, status::Part::Blocks)?;
    let row = layout.consumers.groups.iter().find(|group| group.reader == Some(consumer.reader))?.transit?;
    let is_below = (0.0..row.height).contains(&(row.y - card.bottom())) && row.width <= card.width + 1.0;
    let is_free = tiles::unowned(model, consumer.reader).is_empty();
    // "Skip" needs room beside the time.
    let width_min = if model.may_command() { 140.0 } else { 90.0 };
    (is_below && is_free && row.width >= width_min).then(|| row.inset(8.0, 0.0))
}

/// The partitions of the member that a consumer is waiting for. Both cards must call a partition by the same name.
pub fn owned_by_blocker<'a>(model: &Model<'a>, name: &str) -> Vec<(&'a str, u32)> {
    let blocker = stuck(model, name, status::Part::Waits).and_then(|stuck| Some(stuck.blockers.first()?.name()));
    let blocker = model.consumers.iter().find(|consumer| Some(consumer.name) == blocker.as_deref());
    let owned = blocker.and_then(|blocker| blocker.now).into_iter().flat_map(assigned);
    owned.map(|(topic, number, _)| (topic, number)).collect()
}

/// Joins the blocker's outgoing partitions to the slots that wait for them. The arrows run beside the cards, where they
/// cross no text.
pub fn draw_arrows(picture: &mut Picture, ends: &[End]) {
    let Some(source) = ends.iter().find(|end| end.is_outgoing) else { return };
    let edge = source.card.right();
    // Any wider margin holds another column of cards.
    if !(MARGIN..3.0 * MARGIN).contains(&(picture.size.width - edge)) {
        return;
    }
    let rail = edge + MARGIN / 2.0;
    let from = source.tile.at(1.0, 0.5);
    for slot in ends.iter().filter(|end| !end.is_outgoing && (end.card.right() - edge).abs() < 1.0) {
        let to = slot.tile.at(1.0, 0.5).offset(2.0, 0.0);
        let route = vec![from, point(rail, from.y), point(rail, to.y), to];
        let sign = point(rail, f32::midpoint(from.y, to.y));
        let arrow = Item::new(format!("handover:{}", slot.place))
            .with(Part::arrow(route, Tone::Ink, 1.25))
            .with(Part::circle(sign, 7.5).fill(Tone::Warn))
            .with(Part::icon(Icon::Pause, sign, 10.0, Tone::Panel));
        picture.add(arrow);
    }
}
