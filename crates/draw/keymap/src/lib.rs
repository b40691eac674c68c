//! The `keys` view: where each key goes, and which keys move. It needs the partitioner but no simulator.
//!
//! ```
//! let mut map = keymap::KeyMap::default();
//! map.set("keys", "user-1..4")?;
//! map.perform(&picture::Action::Set("client".into(), "librdkafka".into()))?;
//! let picture = map.draw(picture::Size::new(640.0, 400.0));
//! assert_eq!(picture.facts["moved_keys"], "user-2, user-3 and user-4");
//! # Ok::<(), keymap::SettingError>(())
//! ```
//!
//! Names for captions: `key:KEY`, `partition:TOPIC-N`, `topic:TOPIC`, `producer:NAME`, `moved` or `outcome` (the
//! headline), `new-partitions`, `outlines` and `arithmetic`.
//!
//! Facts: `client`, `hash`, `partitions`, `keys`, `topic`, `producer`, `known_partitions`, `selected`,
//! `partition`, `like_java` (how many keys are where Java puts them), `undecided` (how many have no fixed
//! partition), `change` (`none`, `client`, `partitions`, `other` or `comparison`), `moved`, `stayed`, `percent`,
//! `moved_keys`, `stayed_keys`, `before_client`, `before_hash`, `before_partitions`, and `at.KEY` and `was.KEY` for the
//! partitions of the first keys.

mod arithmetic;
mod chips;
mod claim;
mod controls;
mod demo;
pub mod descriptions;
mod draw;
mod grid;
mod header;
mod lanes;
pub mod libraries;
mod map;
mod outcome;
mod overlay;
mod sending;
mod settings;
mod wording;

pub use controls::client_controls;
pub use demo::Demo;
pub use map::{Baseline, Controls, Key, KeyMap, Mapping, Producer, Route};
pub use overlay::Overlay;
pub use settings::SettingError;
pub use wording::Headline;
