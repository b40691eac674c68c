//! Starts a consumer with the step that declares it, so that it cannot change an earlier step.

use moves::actions::Verb;

use crate::story::{Act, Story, Thing, When};
use crate::syntax::prose::Prose;
use crate::verbs::Role;

/// Adds a `join` for the consumers that are first mentioned in a declaration below a later step or question.
pub fn add_joins(story: &mut Story, prose: &[Prose]) {
    let Some(verb) = Role::Consumer.syntax(Verb::AddConsumer).filter(|_| story.infers) else { return };
    let heads = prose.iter().filter(|line| line.starts_section()).enumerate();

    // The actions below a goal are the learner's.
    for (section, _) in heads.skip(1).filter(|(_, head)| head.keyword != "goal") {
        let lines = story.lines_of(Some(section));
        let is_new = |consumer: &&Thing| {
            let first = story.acts_of(Role::Consumer, &consumer.name).next();
            let is_started =
                first.is_some_and(|act| act.place.line <= consumer.place.line || act.is(Verb::AddConsumer));
            lines.contains(&consumer.place.line) && !is_started && !consumer.options.of_consumer().has_offset()
        };
        let consumers = Vec::from_iter(story.consumers.iter().filter(is_new).cloned());

        // Those of one line join together, and no later than the action below them.
        for together in consumers.chunk_by(|one, next| one.place.line == next.place.line) {
            let place = together[0].place;
            let names = together.iter().map(|consumer| consumer.name.clone()).collect();
            let index = story.acts.partition_point(|act| act.place.line < place.line);
            let next = story.acts.get(index).filter(|next| lines.contains(&next.place.line));
            let when = next.map(|next| next.when).filter(|when| matches!(when, When::At(_))).unwrap_or(When::NextLine);
            story.acts.insert(index, Act { when, ..Act::new(place, Role::Consumer, names, verb) });
        }
    }
}
