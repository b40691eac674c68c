//! Finds the timestamp in a log line of unknown format.

use time::{Date, Month, UtcDateTime};

use crate::observation::Clock;

pub const DAY_MS: i64 = 86_400_000;
/// The length of a timestamp with nanoseconds and a zone.
pub const STAMP_BYTES_MAX: usize = 40;
const MONTHS: [&str; 12] = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];
const UTC: Clock = Clock::Zoned { offset_minutes: 0 };
/// The length of `hh:mm:ss`.
const TIME_BYTES: usize = 8;
/// The number of digits in a Unix time in seconds, for dates after 2001.
const EPOCH_DIGITS: usize = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stamp {
    pub time_ms: i64,
    pub clock: Clock,
    has_fraction: bool,
}

impl Stamp {
    /// Returns the first timestamp, unless a later one is more complete. Log collectors often prepend their own
    /// timestamp.
    pub fn find(text: &str) -> Option<Stamp> {
        let bytes = text.as_bytes();
        let (mut best, mut at) = (None, 0);
        while at < bytes.len() && !best.is_some_and(Stamp::is_complete) {
            let digits = digit_count(&bytes[at..]);
            if matches!(digits, 1 | 2) && bytes.get(at + digits) == Some(&b':') {
                let found = Stamp::written(&text[..at], &bytes[at..], digits);
                at += if found.is_some() { TIME_BYTES - digits } else { 0 };
                best = Stamp::better(best, found);
            } else if digits >= EPOCH_DIGITS && may_precede_epoch(&text[..at]) {
                best = Stamp::better(best, Stamp::since_1970(&bytes[at..]));
            }
            at += digits.max(1);
        }
        best
    }

    /// Returns the more complete timestamp. If both are equally complete, returns `outer`.
    pub fn better(outer: Option<Stamp>, inner: Option<Stamp>) -> Option<Stamp> {
        if inner.map(Stamp::completeness) > outer.map(Stamp::completeness) { inner } else { outer }
    }

    fn completeness(self) -> (bool, bool) {
        (self.clock > Clock::TimeOfDay, self.has_fraction)
    }

    fn is_complete(self) -> bool {
        self.completeness() == (true, true)
    }

    /// Parses a Unix time in seconds (with an optional fraction), milliseconds, microseconds or nanoseconds.
    fn since_1970(bytes: &[u8]) -> Option<Stamp> {
        let millis = match digit_count(bytes) - EPOCH_DIGITS {
            0 => fraction(&bytes[EPOCH_DIGITS..]).0,
            3 | 6 | 9 => number(&bytes[EPOCH_DIGITS..EPOCH_DIGITS + 3]),
            _ => return None,
        };
        let seconds = number(&bytes[..EPOCH_DIGITS]).filter(|_| matches!(bytes[0], b'1' | b'2'))?;
        Some(Stamp { time_ms: seconds * 1_000 + millis.unwrap_or(0), clock: UTC, has_fraction: millis.is_some() })
    }

    fn written(before: &str, bytes: &[u8], hour_digits: usize) -> Option<Stamp> {
        let (hour, [b':', m1, m2, b':', s1, s2, rest @ ..]) = bytes.split_at(hour_digits) else { return None };
        let (hour, minute, second) = (number(hour)?, number(&[*m1, *m2])?, number(&[*s1, *s2])?);
        if hour > 23 || minute > 59 || second > 60 || digit_count(rest) > 0 {
            return None;
        }
        let (millis, rest) = fraction(rest);
        let (hour, rest) = match rest {
            [b' ', b'A', b'M', rest @ ..] => (hour % 12, rest),
            [b' ', b'P', b'M', rest @ ..] => (hour % 12 + 12, rest),
            _ => (hour, rest),
        };
        let time_ms = ((hour * 60 + minute) * 60 + second) * 1_000 + millis.unwrap_or(0);
        let (day_ms, clock) = match (date(before), zone(rest)) {
            (None, _) => (0, Clock::TimeOfDay),
            (Some(day), None) => (day * DAY_MS, Clock::Local),
            (Some(day), Some(offset_minutes)) => {
                (day * DAY_MS - i64::from(offset_minutes) * 60_000, Clock::Zoned { offset_minutes })
            }
        };
        Some(Stamp { time_ms: day_ms + time_ms, clock, has_fraction: millis.is_some() })
    }
}

/// Returns the amount to add to `time_ms` to bring it closest to `reference_ms`. The amount is a whole number of days,
/// expressed in milliseconds.
pub fn days_toward(time_ms: i64, reference_ms: i64) -> i64 {
    (reference_ms - time_ms + DAY_MS / 2).div_euclid(DAY_MS) * DAY_MS
}

/// Whether a Unix time may follow the text `before`. Elsewhere, a long number is probably an id or an offset.
fn may_precede_epoch(before: &str) -> bool {
    matches!(before, "" | "[" | "\"") || before.ends_with('|') || before.ends_with("timestamp: ")
}

fn digit_count(bytes: &[u8]) -> usize {
    bytes.iter().take_while(|byte| byte.is_ascii_digit()).count()
}

fn number(digits: &[u8]) -> Option<i64> {
    let is_number = (1..=EPOCH_DIGITS).contains(&digits.len()) && digit_count(digits) == digits.len();
    is_number.then(|| digits.iter().fold(0, |sum, digit| sum * 10 + i64::from(digit - b'0')))
}

/// Parses a fraction of a second as milliseconds, and returns the remaining bytes.
fn fraction(bytes: &[u8]) -> (Option<i64>, &[u8]) {
    let [b'.' | b',' | b':', rest @ ..] = bytes else { return (None, bytes) };
    let (digits, rest) = rest.split_at(digit_count(rest));
    let millis = [0, 1, 2].map(|place| digits.get(place).copied().unwrap_or(b'0'));
    (number(&millis).filter(|_| !digits.is_empty()), rest)
}

/// Parses a time zone as minutes ahead of UTC. Ambiguous names such as CST are ignored.
fn zone(bytes: &[u8]) -> Option<i16> {
    let text = bytes.strip_prefix(b" ").unwrap_or(bytes);
    let named = text.strip_prefix(b"UTC").or_else(|| text.strip_prefix(b"GMT"));
    let [sign @ (b'+' | b'-'), h1, h2, rest @ ..] = named.unwrap_or(text) else {
        return (named.is_some() || bytes.starts_with(b"Z")).then_some(0);
    };
    let minutes = rest.strip_prefix(b":").unwrap_or(rest).get(..2).and_then(number).unwrap_or(0);
    let hours = number(&[*h1, *h2]).filter(|hours| *hours <= 14 && minutes % 15 == 0)?;
    i16::try_from(if *sign == b'-' { -1 } else { 1 } * (hours * 60 + minutes)).ok()
}

/// Parses the date at the end of `text` as days since 1970. Ambiguous dates such as 01/02/2026 are ignored.
fn date(text: &str) -> Option<i64> {
    let text = text.strip_suffix('T').unwrap_or(text).as_bytes();
    let mut words = text.rsplit(|byte| !byte.is_ascii_alphanumeric()).filter(|word| !word.is_empty());
    let (third, second, first) = (words.next()?, words.next()?, words.next()?);
    let has_dots = text.trim_ascii_end().strip_suffix(third).is_some_and(|start| start.ends_with(b"."));
    let (year, month, day) = match (number(first), number(second)) {
        (Some(year), month) if first.len() == 4 => (year, month.or_else(|| named_month(second))?, number(third)?),
        (Some(day), None) => (number(third)?, named_month(second)?, day),
        (None, Some(day)) => (number(third)?, named_month(first)?, day),
        (Some(day), Some(month)) if has_dots => (number(third)?, month, day),
        _ => return None,
    };
    if !(1970..2100).contains(&year) {
        return None;
    }
    let month = Month::try_from(u8::try_from(month).ok()?).ok()?;
    let date = Date::from_calendar_date(year as i32, month, u8::try_from(day).ok()?).ok()?;
    Some((date - UtcDateTime::UNIX_EPOCH.date()).whole_days())
}

fn named_month(word: &[u8]) -> Option<i64> {
    let start = word.get(..3)?;
    (1..).zip(MONTHS).find(|(_, name)| start.eq_ignore_ascii_case(name.as_bytes())).map(|(month, _)| month)
}
