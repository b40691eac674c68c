//! The producers, consumers and partitions that the topic view offers to add.

use actions::Verb;
use picture::Action;
use viewkit::{Input, Offers};

use super::model::Model;

pub fn add_producer(input: &Input<'_>, topic: &str) -> Option<Action> {
    Offers::of(input, |state| vec![actions::add_producer(state, topic)]).action(Verb::AddProducer)
}

/// Adds a member to the group in focus, else to the first group, else to a new one.
pub fn add_consumer(model: &Model<'_>) -> Option<Action> {
    let groups = model.readers.iter().filter(|reader| reader.is_group).map(|reader| reader.name);
    let group = groups.min_by_key(|group| !model.is_focused(group)).unwrap_or("my-group");
    Offers::of(&model.input, |state| vec![actions::add_consumer(state, group, model.topic().name)])
        .action(Verb::AddConsumer)
}

pub fn add_partition(model: &Model<'_>) -> Option<Action> {
    Offers::of(&model.input, |state| actions::topic(state, model.topic().name)).action(Verb::AddPartition)
}
