//! An event as scripts get it.

use engine::Event;
use serde::Serialize;

/// An event with its sentence.
#[derive(Serialize)]
pub struct DescribedEvent<'a> {
    #[serde(flatten)]
    event: &'a Event,
    sentence: String,
    description: String,
}

impl<'a> DescribedEvent<'a> {
    /// The event as the API returns it.
    pub fn new(event: &'a Event) -> DescribedEvent<'a> {
        DescribedEvent { event, sentence: event.to_string(), description: event.description() }
    }
}
