//! What the overview adds while a member blocks a rebalance: the partitions that must move, and the countdown's place.

use picture::Area;
use viewkit::explain::Subject;
use viewkit::status::Part;
use viewkit::{Explanation, Find, Kind};

use super::layout::Layout;
use super::model::Model;
use super::{card, tiles};

/// The leading explanation, if it is a stuck rebalance in which this consumer has this part.
fn stuck(model: &Model<'_>, name: &str, part: Part) -> Option<Explanation> {
    if card::part(&model.input, &Subject::Consumer(name.into())) != Some(part) {
        return None;
    }
    model.input.leading().filter(|leading| leading.kind == Kind::RebalanceStuck)
}

/// The partitions that the blocker must revoke. A classic group has none, because it has no new assignment yet.
fn held(stuck: &Explanation) -> impl Iterator<Item = (&str, u32)> {
    stuck.subjects.iter().filter_map(|subject| match subject {
        Subject::Partition(partition) => Some((&*partition.topic, partition.partition)),
        _ => None,
    })
}

/// Those of a consumer's partitions that another member is waiting for.
pub fn outgoing<'a>(model: &Model<'_>, name: &str, owned: &[(&'a str, u32)]) -> Vec<(&'a str, u32)> {
    let Some(stuck) = stuck(model, name, Part::Blocks) else { return Vec::new() };
    owned.iter().copied().filter(|partition| held(&stuck).any(|other| other == *partition)).collect()
}

/// The partitions that a consumer gets once the blocker has revoked them.
pub fn incoming<'a>(model: &Model<'a>, place: usize) -> Vec<(&'a str, u32)> {
    let consumer = &model.consumers[place];
    let Some(stuck) = stuck(model, consumer.name, Part::Waits) else { return Vec::new() };
    let group = consumer.group.and_then(|group| model.run.snapshot.group(group));
    let is_own = |id: &str| model.run.inspection().member(id).is_some_and(|it| *it.consumer == *consumer.name);
    let members = group.into_iter().flat_map(|group| &group.members).filter(|member| is_own(&member.member));
    let target = members.flat_map(|member| &member.target).map(|it| (&*it.topic, it.partition));
    target.filter(|partition| held(&stuck).any(|other| other == *partition)).collect()
}

/// The row for partitions without an owner, if it is free for the countdown of the blocker right above it.
pub fn countdown_row(model: &Model<'_>, layout: &Layout<'_>, place: usize, card: Area) -> Option<Area> {
    let consumer = &model.consumers[place];
    stuck(model, consumer.name, Part::Blocks)?;
    let row = layout.consumers.groups.iter().find(|group| group.reader == Some(consumer.reader))?.transit?;
    let is_below = (0.0..row.height).contains(&(row.y - card.bottom())) && row.width <= card.width + 1.0;
    let is_free = tiles::unowned(model, consumer.reader).is_empty();
    (is_below && is_free && row.width >= 140.0).then(|| row.inset(8.0, 0.0))
}
