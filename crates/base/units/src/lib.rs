//! Sizes, durations, numbers, plurals and lists, formatted for people.
//!
//! Text that imitates Kafka's own output does not use this crate, and neither does the simulator's `Display` text.

mod number;
mod size;
mod time;
mod words;

pub use number::{Unsigned, decimal, fixed, grouped, percent};
pub use size::{byte_rate, bytes, memory};
pub use time::{clock, duration, period, short_duration, time_of_day};
pub use words::{agree, alternatives, count, list, list_at_most, plural};
