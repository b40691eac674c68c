//! Folds the partitions that stay empty into one row, unless the layer `empty-partitions` is on.

use viewkit::Input;
use viewkit::logs::Topic;

/// Fewer empty partitions than this keep their lanes.
const FOLDED_MIN: usize = 6;

/// The partitions that keep a lane, if the others are folded. Which ones get records could answer an open prediction,
/// and a user with buttons can write to any of them.
pub fn unfolded(input: &Input<'_>, topic: &Topic<'_>) -> Option<Vec<u32>> {
    let subject = input.subject;
    if subject.shows("empty-partitions") || !input.shows_future || viewkit::buttons::has_any(subject) {
        return None;
    }
    let used = Vec::from_iter((0..topic.lane_count() as u32).filter(|number| topic.log(*number).final_end > 0));
    (!used.is_empty() && used.len() + FOLDED_MIN <= topic.lane_count()).then_some(used)
}
