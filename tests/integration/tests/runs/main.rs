//! What runs the crates together: scenarios, lessons and links.
//!
//! Deliberately not one program for each file: each would compile the same generic code, and they would run one after
//! the other.

mod damaged_scenarios;
mod docs;
mod groups;
mod journeys;
mod lessons;
mod link_replay;
mod links;
mod non_ascii;
mod scenario_index;
mod search_index;
mod secrets;
