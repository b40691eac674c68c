//! What the storage view is asked to show, and how a selection spells it.

use std::fmt;

use engine::InputError;
use engine::time::RUN_START_MS;
use picture::{Action, ViewChange};

/// The steps of a lookup: segment, index, scan.
pub const STEPS: u8 = 3;
/// A typed number from here on (September 2001 in milliseconds) is taken for a timestamp.
const TIMESTAMP_MIN: u64 = 1_000_000_000_000;

/// What a lookup is looking for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    Offset(u64),
    /// In milliseconds after the start of the run.
    Timestamp(i64),
}

/// One of the view's pictures.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Query {
    Files,
    /// With the number of steps that are shown.
    Lookup(Target, u8),
    Retention,
    Compaction,
}

/// The selection for a value of [`picture::QUERY`], which is a selection already or a number that a user typed.
///
/// # Errors
/// If it is neither.
pub fn parse_query(value: &str) -> Result<String, InputError> {
    let typed = || {
        let number: u64 = value.replace([',', '_', ' '], "").parse().ok()?;
        Query::parse(&format!("{}:{number}", if number < TIMESTAMP_MIN { "offset" } else { "timestamp" }))
    };
    let expected = "Enter an offset such as 17, or a timestamp in milliseconds such as 1767225600000.";
    let query = Query::parse(value).or_else(typed);
    query.map(|query| query.to_string()).ok_or_else(|| InputError::new("storage.query", expected))
}

impl Query {
    pub fn parse(selection: &str) -> Option<Query> {
        let Some((kind, rest)) = selection.split_once(':') else {
            return [Query::Files, Query::Retention, Query::Compaction].into_iter().find(|it| it.name() == selection);
        };
        let (number, steps) = match rest.split_once('/') {
            Some((number, steps)) => (number, steps.parse().ok().filter(|steps| (1..=STEPS).contains(steps))?),
            None => (rest, STEPS),
        };
        let target = match kind {
            "offset" => Target::Offset(number.parse().ok()?),
            "timestamp" => Target::Timestamp(number.parse::<i64>().ok()?.checked_sub(RUN_START_MS)?),
            _ => return None,
        };
        Some(Query::Lookup(target, steps))
    }

    /// All steps of the lookup of an offset.
    pub fn offset(offset: u64) -> Query {
        Query::Lookup(Target::Offset(offset), STEPS)
    }

    pub fn name(self) -> &'static str {
        match self {
            Query::Files => "files",
            Query::Lookup(..) => "lookup",
            Query::Retention => "retention",
            Query::Compaction => "compaction",
        }
    }

    /// The layer that the Details switch adds to it.
    pub fn layer(self) -> &'static str {
        match self {
            Query::Files | Query::Lookup(..) => "indexes",
            Query::Retention => "figures",
            Query::Compaction => "zones",
        }
    }

    /// The action that shows it.
    pub fn action(self) -> Action {
        Action::View(ViewChange::Query(self.to_string()))
    }
}

impl fmt::Display for Query {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Query::Lookup(Target::Offset(offset), steps) => write!(out, "offset:{offset}/{steps}"),
            Query::Lookup(Target::Timestamp(millis), steps) => {
                write!(out, "timestamp:{}/{steps}", millis.saturating_add(RUN_START_MS))
            }
            _ => out.write_str(self.name()),
        }
    }
}
