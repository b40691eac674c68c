//! A place in a lesson.

/// An act and a step in it, by index. Places are ordered as they are played.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Place {
    pub act: usize,
    /// `None` on the act's introduction.
    pub step: Option<usize>,
}

impl Place {
    /// How many steps of the act have been taken, which is also the index of the next.
    pub fn steps_taken(self) -> usize {
        self.step.map_or(0, |step| step + 1)
    }
}
