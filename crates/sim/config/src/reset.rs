//! Where a consumer or a share group starts when it has no offset.

use protocol::message::OffsetSpec;
use protocol::time::{Duration, Time};

use crate::definitions::iso_duration;

/// `auto.offset.reset`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reset {
    Earliest,
    Latest,
    /// `by_duration`: the first record that is at most this old.
    ByDuration(Duration),
    /// The application decides.
    None,
}

impl Reset {
    /// Parses a value that has already been validated.
    pub fn named(name: &str) -> Reset {
        match name {
            "earliest" => Reset::Earliest,
            "latest" => Reset::Latest,
            "none" => Reset::None,
            other => {
                let length = other.strip_prefix("by_duration:").and_then(iso_duration);
                Reset::ByDuration(length.expect("the value was found good"))
            }
        }
    }

    /// The offset to request with ListOffsets at `now`.
    pub fn spec(self, now: Time) -> Option<OffsetSpec> {
        match self {
            Reset::Earliest => Some(OffsetSpec::Earliest),
            Reset::Latest => Some(OffsetSpec::Latest),
            Reset::ByDuration(length) => Some(OffsetSpec::Since(now.millis() as i64 - length.millis() as i64)),
            Reset::None => None,
        }
    }
}
