//! Searches a setup for the shortest sequence of faults that harms its data. See `docs/reference/failure-search.md`.
//!
//! A scenario is reduced to its `setup`, whose `flows` each become a small scenario (`scale`). The `explorer` hands out
//! `plans` for those as `tasks`. A `runner` runs them as `trial`s, which aim each `fault` at what the run does.
//! The audit is the only judge.

mod aim;
mod blind_spots;
mod brokers;
mod commit_timer;
mod configs;
mod cue;
mod culprits;
mod cures;
mod describe;
mod explorer;
mod fault;
mod flows;
mod incidents;
mod options;
mod placement;
mod plans;
mod remedy;
mod report;
mod rest;
mod run;
mod runner;
mod scale;
mod search;
mod setup;
mod shrink;
mod story;
mod symptoms;
mod tasks;
mod timing;
mod trial;

pub use brokers::add_brokers;
pub use config_keys::{OF_READS, OF_WRITES, names};
pub use options::{Options, RUNS_MAX};
pub use report::{BlindSpot, Change, Culprit, Cure, Fault, Finding, Kind, Remedy, Replay, Report};
pub use runner::Runner;
pub use scale::{BROKERS_MAX, PARTITIONS_MAX, as_searched};
pub use search::{Phase, Progress, Search};
pub use setup::declared;
pub use story::{Beat, Mark, RecordState, Story};
pub use tasks::{Outcome, Task};
