//! Version numbers and ranges.

use std::fmt;

/// An unspecified part of a version. It compares as newer than any number.
const ANY: u32 = u32::MAX;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Number(pub [u32; 3]);

impl Number {
    /// Parses the version number at the start of a text.
    pub fn parse(text: &str) -> Option<Number> {
        let text = text.trim().trim_start_matches('v');
        let digits = text.split(|c: char| !c.is_ascii_digit() && c != '.').next()?;
        let mut parts = digits.split('.').map_while(|part| part.parse::<u16>().ok()).map(u32::from);
        Some(Number([parts.next()?, parts.next().unwrap_or(ANY), parts.next().unwrap_or(ANY)]))
    }

    /// Returns the oldest version in a bounded range. If the range has only an upper bound, returns its newest version.
    pub fn of_requirement(text: &str) -> Option<Number> {
        let text = text.trim();
        if let Some(interval) = text.strip_prefix('[') {
            let is_bounded = interval.split_once(',').is_none_or(|(_, end)| Number::parse(end).is_some());
            return Number::parse(interval).filter(|_| is_bounded);
        }
        let after = |operator: &str| Number::parse(text.split_once(operator)?.1.trim_start_matches('='));
        if text.contains('<') {
            return after(">").or_else(|| after("<=")).or_else(|| after("<")?.previous());
        }
        Number::parse(text.trim_start_matches(['=', '^', '~']))
    }

    fn previous(self) -> Option<Number> {
        let mut parts = self.0;
        let last = parts.iter().rposition(|part| !matches!(*part, 0 | ANY))?;
        parts[last] -= 1;
        parts[last + 1..].fill(ANY);
        Some(Number(parts))
    }
}

impl fmt::Display for Number {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0 {
            [major, ANY, _] => write!(formatter, "{major}.x"),
            [major, minor, ANY] => write!(formatter, "{major}.{minor}.x"),
            [major, minor, patch] => write!(formatter, "{major}.{minor}.{patch}"),
        }
    }
}
