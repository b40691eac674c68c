//! The dots of the time bar.

use engine::Time;
use picture::Tone;

/// A labelled dot on the time bar.
#[derive(Clone, Debug, PartialEq)]
pub struct KeyMoment {
    /// Its place on the bar, from 0 to 1.
    pub progress: f32,
    /// When it happens.
    pub time: Time,
    /// A short sentence.
    pub label: String,
    /// The words above the dot. A lesson or figure withholds them until the playhead arrives, because a later step may
    /// ask what happens.
    pub short_label: Option<String>,
    /// The color of what it is about.
    pub tone: Tone,
    /// Whether the playhead has reached it.
    pub is_past: bool,
}
