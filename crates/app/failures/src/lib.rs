//! Searches a setup for the shortest sequence of faults that harms its data. See `docs/reference/failure-search.md`.
//!
//! A scenario is reduced to its `setup`, whose `flows` each become a small scenario (`scale`). The `explorer` runs
//! `plans` on those as `trial`s, which aim each `fault` at what the run does. The audit is the only judge.

mod aim;
mod commit_timer;
mod configs;
mod cue;
mod describe;
mod explorer;
mod fault;
mod flows;
mod placement;
mod plans;
mod remedy;
mod report;
mod rest;
mod run;
mod scale;
mod search;
mod setup;
mod timing;
mod trial;

pub use report::{Change, Fault, Finding, Kind, Remedy, Replay, Report};
pub use search::{Options, Phase, Progress, RUNS_MAX, Search};
