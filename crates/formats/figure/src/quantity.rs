//! Numbers with units.

use crate::names::is_one_of;

pub const SECOND: u64 = 1_000_000;
pub const HOUR: u64 = 3_600 * SECOND;

type Units = &'static [(&'static str, u64)];

const TIMES: Units = &[
    ("us µs", 1),
    ("ms millisecond milliseconds", 1_000),
    ("s sec secs second seconds", SECOND),
    ("min m mins minute minutes", 60 * SECOND),
    ("h hr hour hours", HOUR),
    ("d day days", 24 * HOUR),
];
const SIZES: Units = &[
    ("b byte bytes", 1),
    ("kb", 1_000),
    ("mb", 1_000_000),
    ("gb", 1_000_000_000),
    ("kib", 1 << 10),
    ("mib", 1 << 20),
    ("gib", 1 << 30),
];
const COUNTS: Units = &[("% x record records msg msgs messages", 1), ("k", 1_000)];

fn factor(unit: &str, units: Units) -> Option<u64> {
    units.iter().find(|(spellings, _)| is_one_of(unit, spellings)).map(|(_, factor)| *factor)
}

fn is_numeral(sign: char) -> bool {
    sign.is_ascii_digit() || "._,".contains(sign)
}

/// Whether two words are one quantity, such as `5 s` or `10 MB/s`.
pub fn continues(number: &str, unit: &str) -> bool {
    let whole = format!("{number}{unit}");
    let is_split = number.chars().all(is_numeral) && !unit.starts_with(is_numeral);
    is_split
        && (unit == "%"
            || micros(&whole).or(bytes(&whole)).is_some()
            || (unit.contains('/') && hourly(&whole).is_some()))
}

/// The number times its unit and `scale`, if that is whole. Commas may separate thousands.
fn scaled(text: &str, units: Units, scale: u64) -> Option<u64> {
    let (number, unit) = text.split_at(text.len() - text.trim_start_matches(is_numeral).len());
    let (whole, decimals) = number.split_once('.').unwrap_or((number, ""));
    if whole.split(',').skip(1).any(|group| group.len() != 3) {
        return None;
    }
    let digits: u64 = format!("{}{decimals}", whole.replace(['_', ','], "")).parse().ok()?;
    let factor = if unit.is_empty() { 1 } else { factor(unit.trim(), units)? };
    let (product, divisor) =
        (digits.checked_mul(factor)?.checked_mul(scale)?, 10u64.checked_pow(decimals.len() as u32)?);
    (factor > 1 || product.is_multiple_of(divisor)).then_some(product / divisor)
}

pub fn count(text: &str) -> Option<u64> {
    scaled(text, COUNTS, 1)
}

pub fn bytes(text: &str) -> Option<u64> {
    scaled(text, SIZES, 1)
}

/// Only 0 needs no unit.
pub fn micros(text: &str) -> Option<u64> {
    scaled(text, TIMES, 1).filter(|time| *time == 0 || !text.ends_with(is_numeral))
}

/// A rate per hour, so that slow ones are whole too, and whether it counts bytes.
pub fn hourly(text: &str) -> Option<(u64, bool)> {
    let (amount, unit) = text.split_once('/').unwrap_or((text, "s"));
    let (amount, scale) = (amount.trim(), HOUR / factor(unit, TIMES)?);
    let records = scaled(amount, COUNTS, scale).map(|rate| (rate, false));
    records.or_else(|| Some((scaled(amount, SIZES, scale)?, true)))
}
