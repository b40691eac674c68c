//! An event as scripts get it.

use std::borrow::Cow;
use std::rc::Rc;

use engine::spelling::spelled_command;
use engine::{Event, EventKind};
use serde::Serialize;

/// An event with its sentence, which the API has under two names.
#[derive(Serialize)]
pub struct DescribedEvent<'a> {
    #[serde(flatten)]
    event: Cow<'a, Event>,
    sentence: String,
    description: String,
}

impl<'a> DescribedEvent<'a> {
    /// The event as the API returns it. A command has its config spellings, which scripts may look for.
    pub fn new(event: &'a Event) -> DescribedEvent<'a> {
        let sentence = event.description();
        let mut event = Cow::Borrowed(event);
        if matches!(event.kind, EventKind::CommandApplied { .. })
            && let EventKind::CommandApplied { command, .. } = &mut event.to_mut().kind
        {
            *command = Rc::new(spelled_command(command));
        }
        DescribedEvent { event, description: sentence.clone(), sentence }
    }
}
