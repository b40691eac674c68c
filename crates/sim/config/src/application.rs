//! Configs that the application around a client reads, and does not pass to the client library.
//!
//! Those of a consume-transform-produce application are in [`crate::pipeline`].

use std::collections::BTreeMap;

use crate::definitions::{Definition, Kind, Valid};

/// Makes a consumer's application call `commitSync` `before` or `after` it processes the records of each poll.
pub const COMMIT: &str = "app.commit";
/// Comments a config out, as in `app.disabled.session.timeout.ms`, so that it can be restored later.
pub const DISABLED_PREFIX: &str = "app.disabled.";
/// An application whose `transactional.id` is disabled also skips its transactional calls.
pub const DISABLED_TRANSACTIONAL_ID: &str = "app.disabled.transactional.id";

/// The configs of any consumer's application.
pub const DEFINITIONS: &[Definition] = &[Definition {
    name: COMMIT,
    kind: Kind::String,
    default: "",
    valid: Valid::OneOf(&["before", "after"]),
    summary: "Not a Kafka config: the application commits offsets before or after it processes each poll.",
    is_modelled: true,
    alias_of: None,
}];

/// The configs that are not disabled.
pub fn enabled(configs: &BTreeMap<String, String>) -> BTreeMap<String, String> {
    let mut enabled = configs.clone();
    enabled.retain(|name, _| !name.starts_with(DISABLED_PREFIX));
    enabled
}
