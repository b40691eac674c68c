//! The simulator's own broker config for the kind of storage.

use super::{Definition, Kind, Valid};

/// A static config of the cluster or of one broker: `persistent` or [`EPHEMERAL`].
pub const STORAGE: &str = "simulator.storage";
/// The broker starts with an empty disk every time, like a replaced pod with an `emptyDir` volume.
pub const EPHEMERAL: &str = "ephemeral";

/// The broker configs that Kafka does not have.
pub const DEFINITIONS: &[Definition] = &[Definition {
    name: STORAGE,
    kind: Kind::String,
    default: "persistent",
    valid: Valid::OneOf(&["persistent", EPHEMERAL]),
    summary: "Not a Kafka config: a broker with ephemeral storage comes back with an empty disk after every stop.",
    is_modelled: true,
    alias_of: None,
}];
