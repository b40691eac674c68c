//! The levels of detail of the transaction view. A taller picture shows more detail.

#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub enum Detail {
    /// One row of producers and two minimal logs. Other producers and logs are shown as counts.
    Least,
    /// All producers, logs and consumers, with one line in each card.
    Compact,
    /// Records also show their values and offsets.
    Plain,
    /// Logs also show the labels of their offsets.
    Annotated,
    /// Every call and state is listed.
    Full,
    /// Logs also show transaction brackets, which have a key. Other logs with records have a row.
    Complete,
    /// Like `Complete`, with larger records.
    Roomy,
}

impl Detail {
    pub const ALL: [Detail; 7] = [
        Detail::Least,
        Detail::Compact,
        Detail::Plain,
        Detail::Annotated,
        Detail::Full,
        Detail::Complete,
        Detail::Roomy,
    ];

    /// Returns how many lines of a list are shown on a card at this level of detail.
    pub fn lines(self, total: usize) -> usize {
        match self {
            Detail::Least | Detail::Compact => 1,
            Detail::Plain | Detail::Annotated => total.min(3),
            Detail::Full | Detail::Complete | Detail::Roomy => total,
        }
    }
}
