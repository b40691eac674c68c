//! Says what came of a group's latest rebalance.

use messages::trn;

use super::model::Model;

/// The most members whose partition counts are listed.
const LISTED_MAX: usize = 4;

/// Returns the number of partitions that have moved in the latest rebalance.
pub fn moved(model: &Model<'_>) -> usize {
    let since = model.latest_change();
    (0..model.partitions.len()).filter(|&row| model.has_moved(row, since)).count()
}

/// Describes the result of the latest rebalance, in a long and a short form.
pub fn wordings(model: &Model<'_>) -> [String; 2] {
    let partitions = |count: usize| trn!(partitions = count, "{partitions} partition", "{partitions} partitions");
    match (moved(model), model.owned_count(), model.unowned().len()) {
        (0, 0, all) => [
            trn!(partitions = all, "{partitions} unassigned partition", "{partitions} unassigned partitions"),
            trn!(partitions = all, "{partitions} unassigned", "{partitions} unassigned"),
        ],
        (0, owned, 0) if (2..=LISTED_MAX).contains(&model.members.len()) && model.members[1].record.is_some() => [
            // Translators: {counts} says how many each member has, such as "4 and 2".
            trn!(
                partitions = owned,
                "{partitions} partition, split {counts}",
                "{partitions} partitions, split {counts}",
                counts = model.split()
            ),
            model.split(),
        ],
        (0, owned, 0) => [partitions(owned), partitions(owned)],
        (0, _, unowned) if model.partitions.iter().filter(|place| place.keeper.is_some()).count() == unowned => [
            trn!(partitions = unowned, "{partitions} partition reserved", "{partitions} partitions reserved"),
            trn!(partitions = unowned, "{partitions} reserved", "{partitions} reserved"),
        ],
        (0, _, unowned) => [
            trn!(
                partitions = unowned,
                "{partitions} partition without an owner",
                "{partitions} partitions without an owner"
            ),
            trn!(partitions = unowned, "{partitions} unowned", "{partitions} unowned"),
        ],
        (moved, ..) => [
            trn!(partitions = moved, "{partitions} partition moved", "{partitions} partitions moved"),
            trn!(partitions = moved, "{partitions} moved", "{partitions} moved"),
        ],
    }
}
