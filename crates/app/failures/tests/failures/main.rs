//! The failure search, on the setups in `tests/data/failures` and variations of them.

mod recordings;
mod remedies;
mod replay;
mod search;
mod setups;
mod table;
