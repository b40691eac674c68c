//! The optional parts (layers) of a topic picture. The `topic` view and the overview differ only in these.

use viewkit::Subject;

use flow::Layers;

pub const OVERVIEW_LAYERS: &[&str] =
    &["offsets", "replicas", RECORD_OFFSETS, VALUES, HASH_STEPS, FOLLOWERS, LAST_READ, POSITIONS];
pub const VALUES: &str = "values";
pub const BACKLOG: &str = "backlog";
pub const POSITIONS: &str = "positions";
pub const RECORD_OFFSETS: &str = "record-offsets";
pub const HASH_STEPS: &str = "hashing";
pub const FOLLOWERS: &str = "followers";
pub const LAST_READ: &str = "last-read";

/// Whether a layer is drawn that neither the Details switch nor a missing list of layers turns on.
fn is_named(subject: &Subject, layer: &str) -> bool {
    let wants_all = subject.layers.is_none() && subject.options.shows_details;
    wants_all || subject.names_layer(layer)
}

pub fn of_topic(subject: &Subject) -> Layers {
    Layers {
        followers: subject.shows("replicas"),
        offsets: subject.shows_extra("offsets"),
        commits: subject.shows("offsets"),
        lag: subject.shows("offsets"),
        offers_brokers: true,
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
        coordinators: true,
        lag: shows("offsets"),
        hash_steps: shows(HASH_STEPS),
        transactions: true,
        split_keys: true,
        ..Layers::default()
    }
}
