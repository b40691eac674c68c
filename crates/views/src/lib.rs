//! One view per question. A view is a pure function from runs and a size to a [`picture::Picture`].
//!
//! Views draw resting states only. Each names the [`Beat`]s worth seeing; the player draws a picture at every beat and
//! moves the items between them. To add a view, write a module with a `DEFINITION` and list it in `registry.rs`.
#![cfg_attr(not(test), warn(clippy::disallowed_methods))]

mod beat;
mod buffer;
pub mod click;
mod cluster;
mod definition;
mod disks;
mod group;
mod input;
mod key_styles;
mod keys;
mod logs;
mod no_coordinator;
mod ownership;
mod playground;
mod producer;
mod registry;
mod replication;
mod sample;
mod sequence;
mod side_by_side;
mod storage;
mod timeline;
mod topic;
mod transaction;

pub use beat::{Beat, Trace};
pub use definition::{Definition, SIZE_MIN};
pub use disks::Disks;
pub use group::assignments;
pub use input::{Archive, Baseline, Cue, Input, Run, Subject};
pub use key_styles::KeyStyles;
pub use playground::has_card;
pub use registry::View;
pub use sample::Sample;
pub use side_by_side::SHOWN_RUN;
pub use storage::{QUERY, parse_query};
pub use topic::actions::{Menu, of_broker, of_consumer};
