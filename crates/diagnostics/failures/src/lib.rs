//! Searches a Kafka setup for the shortest sequence of faults that causes a delivery problem, such as a lost record.
//! See `docs/reference/setup-check.md`.
//!
//! `setup` extracts the topics and clients of a scenario, and `flows` groups them by the path that records take.
//! `scale` builds a scaled-down scenario for each flow. The `explorer` generates fault `plans` and distributes them as
//! `tasks`. A `runner` simulates each plan as a `trial`, which injects each `fault` when a chosen event occurs. The
//! simulator's audit of records decides whether a problem occurred.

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
