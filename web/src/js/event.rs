//! An event as scripts get it.

use engine::Event;
use serde::Serialize;

/// An event with its sentence, which the API has under two names.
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
        let sentence = event.description();
        DescribedEvent { event, description: sentence.clone(), sentence }
    }
}
