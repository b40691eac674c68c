//! The layers of the view, and which of them are drawn.

use viewkit::Subject;

pub const LAYERS: &[&str] =
    &["calls", "coordinator-log", "epochs", "offsets", "brokers", "timeout", "pending", "ids", "rates"];

/// One flag for each of [`LAYERS`].
#[derive(Clone, Copy)]
pub struct Layers {
    pub calls: bool,
    pub coordinator_log: bool,
    pub epochs: bool,
    pub offsets: bool,
    pub brokers: bool,
    pub timeout: bool,
    pub pending: bool,
    pub ids: bool,
    pub rates: bool,
}

impl Layers {
    pub fn of(subject: &Subject) -> Layers {
        let [calls, coordinator_log, epochs, offsets, brokers, timeout, pending, ids, rates] =
            std::array::from_fn(|index| subject.shows(LAYERS[index]));
        Layers { calls, coordinator_log, epochs, offsets, brokers, timeout, pending, ids, rates }
    }

    /// Whether the cards of the producers or the coordinator list the steps of the protocol.
    pub fn has_protocol(self) -> bool {
        self.calls || self.coordinator_log
    }
}
