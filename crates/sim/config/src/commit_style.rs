//! How a client library commits offsets on its own: when an offset may be committed, and what triggers the commit.

/// What a library does while auto-commit is on. "Timer" styles commit in the background, whatever the application does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum CommitStyle {
    /// Once the interval has passed, `poll` commits what earlier polls returned.
    InPoll,
    /// A record counts once it is fetched and queued for the application.
    TimerAfterFetch,
    /// A record counts once it is handed to the application.
    TimerAfterHandOver,
    /// A record counts once it is processed.
    TimerAfterRecord,
    /// The records of a poll count once the application polls again.
    TimerAfterBatch,
    /// Each batch is committed as soon as it is processed.
    AfterBatch,
    /// Each record is committed before it is handed to the application.
    BeforeRecord,
}

impl CommitStyle {
    /// Whether it commits in the background.
    pub fn has_timer(self) -> bool {
        !matches!(self, CommitStyle::InPoll | CommitStyle::AfterBatch | CommitStyle::BeforeRecord)
    }

    /// Whether it can commit a record that is not processed yet, which a crash then skips.
    pub fn can_skip(self) -> bool {
        matches!(self, CommitStyle::TimerAfterFetch | CommitStyle::TimerAfterHandOver | CommitStyle::BeforeRecord)
    }

    /// A phrase that follows "commits".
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
