//! The ways in which a run can be varied. Settings, switches, comparisons and the titles of compared runs share them.
//!
//! A variation is a name and a value, such as `protocol` and `cooperative`. [`current()`] reads one from a scenario,
//! [`apply()`] and [`switch`] change one, and [`carry()`] adapts a run's commands to the changed scenario.
//!
//! Nothing is remembered between switches. A config that stops applying stays among the client's
//! `disabled_configs`, so switching back restores it, also after a share link.

mod added;
mod apply;
mod assignor;
mod calls;
mod carry;
mod clients;
mod configs;
mod consumer_library;
mod current;
mod members;
mod protocol;
mod titles;
mod transactions;
mod version;
mod vocabulary;

pub use added::{Added, additions, with_added};
pub use apply::{apply, choose, switch};
pub use assignor::{of_member as assignor_of, works_with};
pub use carry::{Carrier, carry, is_written_for};
pub use configs::{acks_of, commit_order, has_producer_config, of_consumer, of_producer, poll_timeout_ms, set_library};
pub use consumer_library::{OFFSET_RESET, pin_default_reset, set_consumer_library};
pub use current::current;
pub use members::{copy_member, names_after};
pub use protocol::{Protocol, ask_for_assignors};
pub use titles::{label, title, titles, value_label};
pub use transactions::set_of_producer as set_transactional_id;
pub use version::KafkaVersion;
pub use vocabulary::{SWITCHES, Switch, is_variation};
