//! Durations and times. All arguments and constants are microseconds.

use crate::{count, decimal, fixed};

pub const MILLISECOND: u64 = 1_000;
pub const SECOND: u64 = 1_000_000;
pub const MINUTE: u64 = 60 * SECOND;
pub const HOUR: u64 = 60 * MINUTE;
pub const DAY: u64 = 24 * HOUR;

/// Shorter times stay in seconds, so that they are easy to compare with Kafka's timeouts of up to 300 s.
const MINUTES_FROM: u64 = 10 * MINUTE;

/// A measured duration: "40 ms", "1.6 s", "12.5 min", "7.0 d". The decimal stays, so the text is steady as it counts.
pub fn duration(micros: u64) -> String {
    if (1..SECOND / 10).contains(&micros) {
        return format!("{} ms", micros.div_ceil(MILLISECOND));
    }
    let (unit, name) = unit_of(micros);
    format!("{} {name}", fixed(micros, unit, 1))
}

/// A duration without a trailing zero, and in milliseconds below a second: "0.4 ms", "850 ms", "45 s", "1.5 s", "7 d".
pub fn short_duration(micros: u64) -> String {
    let (unit, name) = if micros < SECOND { (MILLISECOND, "ms") } else { unit_of(micros) };
    format!("{} {name}", decimal(micros, unit, 1))
}

fn unit_of(micros: u64) -> (u64, &'static str) {
    match micros {
        ..MINUTES_FROM => (SECOND, "s"),
        _ if micros < 2 * HOUR => (MINUTE, "min"),
        _ if micros < 2 * DAY => (HOUR, "h"),
        _ => (DAY, "d"),
    }
}

/// A configured duration, spelled out if it is a whole number of some unit: "7 days", "1 hour", "1.5 s".
pub fn period(micros: u64) -> String {
    let units = [(DAY, "day"), (HOUR, "hour"), (MINUTE, "minute"), (SECOND, "second")];
    let whole = units.into_iter().find(|(unit, _)| micros > 0 && micros.is_multiple_of(*unit));
    whole.map_or_else(|| duration(micros), |(unit, name)| count(micros / unit, name))
}

/// The time since the start of a run, rounded down to `decimals` places of a second (at most 6).
///
/// Parts that are zero are left out: "2.4 s", "12 min 30.0 s", "7 d 8 h", "7 d 8 h 1.5 s".
pub fn clock(micros: u64, decimals: u32) -> String {
    let mut rest = micros - micros % (SECOND / 10_u64.pow(decimals));
    let mut parts = Vec::new();
    for (unit, name) in [(DAY, "d"), (HOUR, "h"), (MINUTE, "min")] {
        if micros >= MINUTES_FROM && rest >= unit {
            parts.push(format!("{} {name}", rest / unit));
            rest %= unit;
        }
    }
    if rest > 0 || parts.is_empty() {
        parts.push(fixed(rest, SECOND, decimals) + " s");
    }
    parts.join(" ")
}

/// The time of day, from the time since any midnight: "23:43:21", "00:00:01.250".
pub fn time_of_day(micros: u64) -> String {
    let whole = format!("{:02}:{:02}:{:02}", micros % DAY / HOUR, micros % HOUR / MINUTE, micros % MINUTE / SECOND);
    match micros % SECOND / MILLISECOND {
        0 => whole,
        millis => format!("{whole}.{millis:03}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_have_a_fitting_unit() {
        for (micros, expected) in [
            (0, ["0.0 s", "0 ms", "0.0 s"]),
            (400, ["1 ms", "0.4 ms", "1 ms"]),
            (850_000, ["0.9 s", "850 ms", "0.9 s"]),
            (5 * MINUTE, ["300.0 s", "300 s", "5 minutes"]),
            (750 * SECOND, ["12.5 min", "12.5 min", "750 seconds"]),
            (DAY, ["24.0 h", "24 h", "1 day"]),
            (7 * DAY, ["7.0 d", "7 d", "7 days"]),
            (u64::MAX, ["213,503,982.3 d"; 3]),
        ] {
            assert_eq!([duration, short_duration, period].map(|format| format(micros)), expected);
        }
    }

    #[test]
    fn the_clock_keeps_its_precision_in_a_long_run() {
        for (micros, decimals, expected) in [
            (0, 1, "0.0 s"),
            (2_497_900, 1, "2.4 s"),
            (2_497_900, 3, "2.497 s"),
            (MINUTES_FROM - 1, 1, "599.9 s"),
            (MINUTES_FROM, 1, "10 min"),
            (10_000 * SECOND, 0, "2 h 46 min 40 s"),
            (633_600 * SECOND + 99_000, 1, "7 d 8 h"),
            (633_600 * SECOND + 99_000, 3, "7 d 8 h 0.099 s"),
        ] {
            assert_eq!(clock(micros, decimals), expected);
        }
    }

    #[test]
    fn the_time_of_day_wraps_at_midnight() {
        assert_eq!([DAY - SECOND, DAY + 1_250_000].map(time_of_day), ["23:59:59", "00:00:01.250"]);
    }
}
