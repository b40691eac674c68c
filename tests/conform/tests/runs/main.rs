//! The recordings, and the runner that replays them.

mod assignors;
mod conformance;
