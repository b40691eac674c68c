//! The assignment lab's calculations: how each assignor responds when a group changes.
//!
//! A [`Plan`] is a group with its topics, a [`Change`] turns it into a new plan, and a [`History`] is a plan with the
//! changes that followed. Each of Kafka's assignors runs through the history independently, starting each rebalance
//! from its own previous assignment. An [`Outcome`] has the assignment, and the partitions that moved or were revoked.
//!
//! ```
//! use assignlab::{Assignor, Settings};
//!
//! let history = Settings::from_link("topics=orders:6&members=A&do=join:B,join:C")?.history;
//! let moved = |id| Ok::<_, assignlab::UnknownAssignor>(history.step().outcome(Assignor::from_id(id)?).moves.len());
//! assert_eq!((moved("client-range")?, moved("client-roundrobin")?, moved("client-sticky")?), (3, 4, 2));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! Reading order: [`limits`], `plan`, `change`, `error`, `assignor_id`, `outcome`, `history`, `settings`.
//!
//! The lab simulates no coordinator, polling or failures. Each change causes one rebalance, or as many as the
//! cooperative assignor needs. The assignors themselves are in the `assignor` crate.

mod assignor_id;
mod change;
mod error;
mod history;
pub mod limits;
mod outcome;
mod plan;
mod settings;

pub use assignor::{Assignment, AssignorError, TopicPartition, Uuid};
pub use assignor_id::{Assignor, Group, GroupMember, GroupTopic, Side, UnknownAssignor};
pub use change::Change;
pub use error::{LinkError, Refused};
pub use history::{History, Step};
pub use outcome::{Move, Outcome};
pub use plan::{Member, Plan, Subscription, Topic};
pub use settings::{SAMPLES, Settings};
