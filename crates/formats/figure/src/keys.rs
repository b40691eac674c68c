//! The key map of a `keys` figure in which nothing happens.

use course::Diagnostic;
use keymap::{Baseline, KeyMap};

use crate::story::{Story, Thing};

/// Whether a key map can show everything in these sides. It compares at most two mappings of the same keys.
pub fn suffices(sides: &[Story]) -> bool {
    sides.iter().all(|story| {
        let has_configs = story.producers.iter().chain(&story.topics).any(|it| it.options.configs().next().is_some());
        story.view_id() == "keys"
            && story.acts.is_empty()
            && story.directions.is_empty()
            && story.consumers.is_empty()
            && story.producers.len() * sides.len() <= 2
            && story.options.of_figure().keys == sides[0].options.of_figure().keys
            && story.options.of_figure().show.is_none()
            && !has_configs
    })
}

/// Keys move from the first side, or the first producer, to the second.
pub fn map(sides: &[Story]) -> Result<KeyMap, Diagnostic> {
    let mut maps = sides.iter().flat_map(|story| story.producers.iter().map(move |producer| of(story, producer)));
    let first = maps.next().transpose()?.unwrap_or_default();
    let Some(second) = maps.next().transpose()? else { return Ok(first) };
    let is_resized = first.mapping.partitions != second.mapping.partitions;
    let baseline = if is_resized { Baseline::Earlier(first.mapping) } else { Baseline::Beside(first.mapping, None) };
    Ok(KeyMap { baseline: Some(baseline), ..second })
}

pub fn of(story: &Story, producer: &Thing) -> Result<KeyMap, Diagnostic> {
    let mut map = KeyMap::default();
    let keys = partitioner::key_list::write(story.options.of_figure().keys.iter().map(String::as_str));
    map.set("keys", &keys)
        .map_err(|error| story.place.problem(error.message, "List keys like this: keys alice,bob"))?;
    for (name, option) in
        [("client", producer.options.of_client().library), ("key_encoding", producer.options.of_producer().encoding)]
    {
        if let Some(given) = option {
            map.set(name, given.value)
                .map_err(|error| given.value_place.problem(error.message, "Change this value, or remove it."))?;
        }
    }
    if let Some(topic) = story.topics.first() {
        (map.topic, map.mapping.partitions) = (Some(topic.name.clone()), story.partition_count(topic));
    }
    map.selected = story.options.of_figure().select.map(|key| key.strip_prefix("key:").unwrap_or(key).to_owned());
    Ok(map)
}
