//! What runs the crates together: recordings, lessons, links, random seeds and faults.
//!
//! Deliberately not one program for each file: each would compile the same generic code, and they would run one after
//! the other.

mod assignors;
mod conformance;
mod crash_matrix;
mod damaged_scenarios;
mod fuzz;
mod group_faults;
mod groups;
mod lessons;
mod link_replay;
mod links;
mod scenario_index;
mod secrets;
