//! How each client library auto-commits: when an offset may be committed, and what triggers the commit.

/// How a library commits when auto-commit is enabled. `Timer` styles commit periodically in the background.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CommitStyle {
    /// After the auto-commit interval has passed, `poll` commits the records that earlier polls returned.
    InPoll,
    /// A record can be committed as soon as it is fetched and queued for the application.
    TimerAfterFetch,
    /// A record can be committed as soon as it is passed to the application.
    TimerAfterHandOver,
    /// A record can be committed after it is processed.
    TimerAfterRecord,
    /// The records of a poll can be committed after the application polls again.
    TimerAfterBatch,
    /// Each batch is committed as soon as it is processed.
    AfterBatch,
    /// Each record is committed before it is handed to the application.
    BeforeRecord,
}

impl CommitStyle {
    /// Returns whether this style commits in the background.
    pub fn has_timer(self) -> bool {
        !matches!(self, CommitStyle::InPoll | CommitStyle::AfterBatch | CommitStyle::BeforeRecord)
    }

    /// Returns whether this style can commit the offset of an unprocessed record. Such a record is skipped after a
    /// crash.
    pub fn can_skip(self) -> bool {
        matches!(self, CommitStyle::TimerAfterFetch | CommitStyle::TimerAfterHandOver | CommitStyle::BeforeRecord)
    }

    /// Returns a description that completes the sentence "The library commits ...".
    pub fn summary(self) -> &'static str {
        match self {
            CommitStyle::InPoll => "earlier polls, during a poll",
            CommitStyle::TimerAfterFetch => "fetched records, in the background",
            CommitStyle::TimerAfterHandOver => "delivered records, in the background",
            CommitStyle::TimerAfterRecord => "processed records, in the background",
            CommitStyle::TimerAfterBatch => "earlier polls, in the background",
            CommitStyle::AfterBatch => "after each batch",
            CommitStyle::BeforeRecord => "before each record",
        }
    }
}
