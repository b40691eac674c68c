//! Decides which consumers run from the start, and which of them are established.
//!
//! An established consumer has been there since its topics were empty, so it reads every record. Any other consumer
//! starts where `auto.offset.reset` says.

use moves::actions::Verb;
use moves::variation::OFFSET_RESET;

use crate::story::{Story, Thing, When};
use crate::verbs::Role;
use crate::vocabulary::SHARE_RESET;

/// Returns whether each of the story's consumers is established. `story` holds only the initial state.
pub fn of_consumers(story: &Story) -> Vec<bool> {
    let group_of = |consumer: &Thing| consumer.options.of_consumer().group.map(str::to_owned);
    let is_eligible = |consumer: &Thing| !chooses_start(consumer) && !joins_later(story, consumer);
    let is_above_steps = |consumer: &Thing| story.lines_of(None).contains(&consumer.place.line);

    // A group is established as a whole, wherever its other members are first mentioned.
    let founders = story.consumers.iter().filter(|consumer| is_above_steps(consumer) && is_eligible(consumer));
    let mut groups = Vec::from_iter(founders.filter_map(group_of));
    groups.dedup();
    let is_in_such_group = |consumer: &Thing| group_of(consumer).is_some_and(|group| groups.contains(&group));

    let is_established = |it: &Thing| is_eligible(it) && (is_above_steps(it) || is_in_such_group(it));
    story.consumers.iter().map(is_established).collect()
}

/// Whether a consumer's first action is `join`, so that it does not run from the start.
pub fn joins_later(story: &Story, consumer: &Thing) -> bool {
    let mut time = 0;
    let mut first: Option<(u64, bool)> = None;
    for act in &story.acts {
        if let When::At(own) = act.when {
            time = own;
        }
        let is_own = act.role == Role::Consumer && act.subjects.contains(&consumer.name);
        if is_own && first.is_none_or(|(earliest, _)| time < earliest) {
            first = Some((time, act.is(Verb::AddConsumer)));
        }
    }
    first.is_some_and(|(_, is_join)| is_join)
}

fn chooses_start(consumer: &Thing) -> bool {
    let options = &consumer.options;
    options.of_consumer().has_offset() || options.mentions(OFFSET_RESET) || options.mentions(SHARE_RESET)
}
