//! The views as a user gets them: through a player, on shipped lessons and on random scenarios.

mod keys;
mod lessons;
mod random;
mod runner;
mod support;
mod transaction;
