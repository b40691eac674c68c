//! Maps a pipeline's generated producer name and transactional ID to the name that the author chose for the pipeline,
//! and a transactional ID to its producers.
//!
//! A pipeline is a consume-transform-produce application.

use engine::pipeline;
use viewkit::Input;
use viewkit::explain::RunEntity;

/// Returns the label of the pipeline that owns this producer, if any.
pub fn of<'a>(input: &'a Input<'_>, producer: &str) -> Option<&'a str> {
    let producer = input.run().last.producers.iter().find(|it| *it.name == *producer)?;
    pipeline::consumer_of(producer).map(|name| input.subject.label(name))
}

/// Returns the label of the pipeline that owns this transactional ID, if any.
pub fn of_id<'a>(input: &'a Input<'_>, id: &str) -> Option<&'a str> {
    of(input, &input.run().last.producers.iter().find(|it| it.transactional_id.as_deref() == Some(id))?.name)
}

/// Returns the producers that have the transactional ID in focus, or that share it with the producer in focus.
pub fn producers_in_focus(input: &Input<'_>) -> Vec<RunEntity> {
    let Some(focus) = input.subject.focus.as_deref() else { return Vec::new() };
    let all = &input.run().last.producers;
    let focused = all.iter().find(|it| *it.name == *focus || it.transactional_id.as_deref() == Some(focus));
    let Some(id) = focused.and_then(|it| it.transactional_id.as_ref()) else { return Vec::new() };
    let sharing = all.iter().filter(|it| it.transactional_id.as_ref() == Some(id));
    sharing.map(|it| RunEntity::Producer(it.name.clone())).collect()
}
