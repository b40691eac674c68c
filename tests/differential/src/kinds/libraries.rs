//! The real client libraries, whose cases are listed in `libraries/` rather than generated.

use super::{Kind, Recorder};

pub const KIND: Kind = Kind {
    name: "libraries",
    families: &["libraries"],
    recorder: Recorder::Java("LibraryRecorder"),
    has_relays: true,
    at_once: 16,
    sequences: None,
};
