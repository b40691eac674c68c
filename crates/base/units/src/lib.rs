//! Sizes, durations, numbers, plurals and lists, as people read and write them.
//!
//! Text that imitates Kafka's own output does not use this crate.

mod number;
mod parse;
mod size;
mod time;
mod words;

pub use number::{Unsigned, decimal, fixed, grouped, percent};
pub use parse::{Quantity, Rate, Unit, is_numeral, may_mean_bits, parse_count, parse_duration, parse_rate, parse_size};
pub use size::{byte_rate, bytes, memory};
pub use time::{DAY, HOUR, MILLISECOND, MINUTE, SECOND, clock, duration, period, short_duration, time_of_day};
pub use words::{agree, alternatives, count, list, list_at_most, plural};
