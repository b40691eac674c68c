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

mod detect;
mod dropped;
mod known;
mod names;
mod url;

pub use detect::{is_secret, redact};
pub use dropped::{Dropped, NOT_STORED};
pub use known::is_known;
pub use names::{HIDDEN, is_secret_name};
pub use url::hide_url_credentials;
