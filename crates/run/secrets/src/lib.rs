//! Decides what may be stored: the value of a config only if the config is known and not secret, and no URL's
//! credentials. [`Dropped::stored`] is the rule for one config.
//!
//! The simulation has no authentication or encryption, so a secret never changes a run. It could only leak into a
//! share link, a saved file or local storage. Every reader and writer of configs uses the one definition here.
//!
//! ```
//! let mut scenario = engine::Scenario::empty(1);
//! scenario.cluster.configs.insert("ssl.key.password".into(), "hunter2".into());
//! let mut dropped = secrets::Dropped::default();
//! dropped.scrub_scenario(&mut scenario);
//! assert!(scenario.cluster.configs.is_empty());
//! assert_eq!(dropped.names().collect::<Vec<_>>(), ["ssl.key.password"]);
//! ```

mod dropped;
mod known;

pub use dropped::{Dropped, NOT_STORED};
pub use known::is_known;
pub use redaction::{HIDDEN, hide_url_credentials, is_secret, is_secret_name, redact};

#[cfg(test)]
mod tests {
    use engine::client::configs::{
        ConfigLibrary, Kind, broker_definitions, consumer_definitions, definitions, group_definitions,
        topic_definitions,
    };

    use super::*;

    #[test]
    fn of_kafkas_own_configs_exactly_those_of_type_password_are_secret() {
        let clients = [ConfigLibrary::Java, ConfigLibrary::Librdkafka].map(definitions);
        let tables = [broker_definitions(), topic_definitions(), consumer_definitions(), group_definitions()];
        for definition in clients.into_iter().chain(tables).flatten() {
            let expected = definition.kind == Kind::Password;
            assert_eq!(is_secret(definition.name, definition.default), expected, "{}", definition.name);
        }
    }
}
