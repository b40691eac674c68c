//! The layers of the view, and which of them are drawn.

use viewkit::Subject;
use viewkit::layout::Leeway;

pub const LAYERS: &[&str] =
    &["calls", COORDINATOR_LOG, "epochs", "offsets", "brokers", "timeout", "pending", "ids", "rates"];

const COORDINATOR_LOG: &str = "coordinator-log";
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
    /// Whether the picture has the basic form before its stage adds or drops layers. Facts may depend on this.
    pub starts_basic: bool,
    /// Whether a slide has dropped the coordinator's log, which the author did not ask for.
    pub has_dropped_log: bool,
}

impl Layers {
    pub fn of(subject: &Subject) -> Layers {
        let [calls, coordinator_log, epochs, offsets, brokers, timeout, pending, ids, rates] =
            std::array::from_fn(|index| subject.shows(LAYERS[index]));
        let (starts_basic, is_log_unasked) = match &subject.leeway {
            Leeway::Layers { unasked } => (unasked.is_empty(), unasked.iter().any(|layer| layer == COORDINATOR_LOG)),
            Leeway::Fixed | Leeway::Factor => (!calls && !coordinator_log, false),
        };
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
            starts_basic,
            has_dropped_log: is_log_unasked && !coordinator_log,
        }
    }

    /// Whether the author has added the transactional IDs to the basic form, so that they are to be compared.
    pub fn is_about_ids(self) -> bool {
        self.ids && self.starts_basic && !self.has_protocol()
    }

    /// Whether the cards of the producers or the coordinator list the steps of the protocol.
    pub fn has_protocol(self) -> bool {
        self.calls || self.coordinator_log
    }
}
