//! The steps in which the picture unfolds as it gets more height.

#[derive(Clone, Copy, PartialEq, PartialOrd)]
pub enum Detail {
    /// One row of producers and two flat lanes. The others are counted.
    Least,
    /// The whole subject, with one line in each card.
    Compact,
    /// Records have their values and offsets.
    Plain,
    /// Lanes have their brackets and flags.
    Annotated,
    /// Every call and every state is listed. This is the height that the view asks for.
    Full,
    /// The same with larger records.
    Roomy,
}

impl Detail {
    pub const ALL: [Detail; 6] =
        [Detail::Least, Detail::Compact, Detail::Plain, Detail::Annotated, Detail::Full, Detail::Roomy];

    /// How many lines of a list a card shows.
    pub fn lines(self, total: usize) -> usize {
        match self {
            Detail::Least | Detail::Compact => 1,
            Detail::Plain | Detail::Annotated => total.min(3),
            Detail::Full | Detail::Roomy => total,
        }
    }
}
