//! The failure search, on the setups in `tests/data/failures` and variations of them.

mod applications;
mod coverage;
mod incidents;
mod libraries;
mod pictures;
mod recordings;
mod remedies;
mod replay;
mod search;
mod setups;
mod stories;
mod table;
mod workers;
