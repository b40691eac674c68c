//! The views as a user gets them: through a player, on shipped lessons and on random scenarios.

mod group;
mod keys;
mod lessons;
mod producer;
mod random;
mod runner;
mod support;
mod timeline;
mod topic;
mod transaction;
