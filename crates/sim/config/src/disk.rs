//! Whether a broker keeps its disk when it restarts.
//!
//! It is a broker config, because a new field on [`BrokerSpec`](protocol::scenario::BrokerSpec) would break programs
//! that build one.

use protocol::scenario::{Brokers, Cluster};

use crate::definitions::{Definition, Kind, Valid};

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

/// Whether the broker with this id has ephemeral storage.
pub fn is_ephemeral(cluster: &Cluster, broker: u32) -> bool {
    let own = match &cluster.brokers {
        Brokers::List(list) => list.iter().find(|spec| spec.id == broker).and_then(|spec| spec.configs.get(STORAGE)),
        Brokers::Count(_) => None,
    };
    own.or(cluster.configs.get(STORAGE)).is_some_and(|value| value.trim() == EPHEMERAL)
}
