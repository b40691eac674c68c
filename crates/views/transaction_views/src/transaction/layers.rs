//! The layers of the view, and which of them are drawn.

use viewkit::Subject;

pub const LAYERS: &[&str] =
    &["calls", "coordinator-log", "epochs", "offsets", "brokers", "timeout", "pending", "ids", "rates"];

pub const PRODUCER_IDS: &str = "producer-ids";
pub const STATE_TOPIC: &str = "state-topic";
pub const LESSON_LAYERS: &[&str] = &[crate::code::LAYER, PRODUCER_IDS, STATE_TOPIC];

/// One flag for each of [`LAYERS`], and one for the code.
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
    pub code: bool,
}

impl Layers {
    pub fn of(subject: &Subject) -> Layers {
        let [calls, coordinator_log, epochs, offsets, brokers, timeout, pending, ids, rates] =
            std::array::from_fn(|index| subject.shows(LAYERS[index]));
        Layers {
            calls,
            coordinator_log,
            epochs,
            offsets,
            brokers,
            timeout,
            pending,
            ids,
            rates,
            code: subject.names_layer(crate::code::LAYER),
        }
    }

    /// Whether the cards of the producers or the coordinator list the steps of the protocol.
    pub fn has_protocol(self) -> bool {
        self.calls || self.coordinator_log
    }
}
