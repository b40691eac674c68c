//! A pipeline generates the name and the transactional id of its producer. A picture uses the author's name instead.

use engine::pipeline;
use viewkit::Input;

/// What the author calls the pipeline that owns this producer, if one does.
pub fn of<'a>(input: &'a Input<'_>, producer: &str) -> Option<&'a str> {
    let producer = input.run().last.producers.iter().find(|it| *it.name == *producer)?;
    pipeline::consumer_of(producer).map(|name| input.subject.label(name))
}

/// The same for a transactional id.
pub fn of_id<'a>(input: &'a Input<'_>, id: &str) -> Option<&'a str> {
    of(input, &input.run().last.producers.iter().find(|it| it.transactional_id.as_deref() == Some(id))?.name)
}
