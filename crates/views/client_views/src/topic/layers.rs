//! The optional parts (layers) of a topic picture. The `topic` view and the overview differ only in these.

use viewkit::Subject;

use super::on_demand::{self, OnDemand};

pub const VALUES: &str = "values";
pub const BACKLOG: &str = "backlog";
pub const POSITIONS: &str = "positions";
pub const RECORD_OFFSETS: &str = "record-offsets";
pub const HASH_STEPS: &str = "hashing";
pub const FOLLOWERS: &str = "followers";
pub const LAST_READ: &str = "last-read";

#[derive(Clone, Copy, Default)]
pub struct Layers {
    /// Shows every topic and client, whatever the focus is.
    pub all_topics: bool,
    /// Shows the brokers even while nothing is about them.
    pub brokers: bool,
    /// Shows the follower replicas on each broker.
    pub followers: bool,
    /// Only producers have buttons. The other actions are in the cards.
    pub producer_controls: bool,
    /// Keeps the offsets above the records however low the lanes are.
    pub offsets: bool,
    /// Shows each committed offset as a hollow bookmark.
    pub commits: bool,
    /// Names the offset of each bookmark and of the log's ends, and puts brackets between them.
    pub positions: bool,
    /// Marks the unprocessed records, including those that were already polled.
    pub backlog: bool,
    /// Shows a group's state and its rebalance callbacks.
    pub states: bool,
    /// Makes a change of owners a key moment.
    pub handovers: bool,
    /// Never shrinks a record to a bar.
    pub values: bool,
    /// Shows the records that the members of a group have read last.
    pub last_read: bool,
    /// Adds the hash dials, the coordinators and the rest of what only the overview has.
    pub on_demand: Option<&'static OnDemand>,
    /// Shows the key's bytes and the number that they hash to.
    pub hash_steps: bool,
    /// Shows the last stable offset.
    pub transactions: bool,
    /// Marks the keys that are stored in more than one partition.
    pub split_keys: bool,
}

/// Whether a layer is drawn that neither the Details switch nor a missing list of layers turns on.
fn is_named(subject: &Subject, layer: &str) -> bool {
    let wants_all = subject.layers.is_none() && subject.options.shows_details;
    wants_all || subject.names_layer(layer)
}

impl Layers {
    pub fn of_topic(subject: &Subject) -> Layers {
        Layers {
            followers: subject.shows("replicas"),
            offsets: subject.shows_extra("offsets"),
            commits: subject.shows("offsets"),
            positions: is_named(subject, POSITIONS),
            backlog: is_named(subject, BACKLOG),
            states: subject.shows("states"),
            values: is_named(subject, VALUES),
            last_read: is_named(subject, VALUES),
            // In an incident, the marks would give the cause away.
            split_keys: subject.names_layer("split-keys") || subject.symptom.is_none(),
            ..Layers::default()
        }
    }

    pub fn of_overview(subject: &Subject) -> Layers {
        let shows = |layer| subject.shows_extra(layer);
        Layers {
            all_topics: true,
            brokers: true,
            followers: shows("replicas") || shows(FOLLOWERS),
            producer_controls: true,
            offsets: shows("offsets") || shows(RECORD_OFFSETS),
            commits: shows("offsets"),
            positions: subject.names_layer(POSITIONS),
            handovers: true,
            values: shows(VALUES),
            last_read: shows(LAST_READ),
            on_demand: Some(&on_demand::OVERVIEW),
            hash_steps: shows(HASH_STEPS),
            transactions: true,
            split_keys: true,
            ..Layers::default()
        }
    }
}
