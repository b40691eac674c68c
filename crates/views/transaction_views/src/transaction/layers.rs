//! The layers of the view, and which of them are drawn.

use viewkit::Subject;

pub const LAYERS: &[&str] =
    &["calls", "coordinator-log", "epochs", "offsets", "brokers", "timeout", "pending", "ids", "rates"];
pub const STATE_TOPIC: &str = "state-topic";
const PRODUCER_IDS: &str = "producer-ids";
pub const LESSON_LAYERS: &[&str] = &[crate::code::LAYER, PRODUCER_IDS, STATE_TOPIC];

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
    pub producer_ids: bool,
}

impl Layers {
    pub fn of(subject: &Subject) -> Layers {
        let [calls, coordinator_log, epochs, offsets, brokers, timeout, pending, ids, rates] =
            std::array::from_fn(|index| subject.shows(LAYERS[index]));
        let producer_ids = subject.names_layer(PRODUCER_IDS);
        Layers { calls, coordinator_log, epochs, offsets, brokers, timeout, pending, ids, rates, producer_ids }
    }

    /// Whether the picture lists the steps of the protocol.
    pub fn has_protocol(self) -> bool {
        self.calls || self.coordinator_log
    }
}
