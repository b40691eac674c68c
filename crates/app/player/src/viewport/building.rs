//! An animation that is being built in slices, so that its look-ahead does not block a frame.

use slices::Slices;

use crate::animation::Animation;
use crate::cursor::Cursor;
use crate::position::Position;

/// The work on a viewport's next animation, if there is any.
#[derive(Debug, Default)]
pub struct Building {
    work: Option<Slices<'static, Cursor>>,
    /// The last animation was discarded before it was finished.
    was_interrupted: bool,
}

/// Work cannot be copied, so a copy of a player begins its animation again.
impl Clone for Building {
    fn clone(&self) -> Building {
        Building::default()
    }
}

impl Building {
    /// `here` is the position of the playhead that the animation is made for.
    pub fn begin(&mut self, animation: impl Future<Output = Animation> + 'static, here: Position) {
        self.work = Some(Slices::new(async move { Cursor::new(animation.await, here) }));
    }

    pub fn is_under_way(&self) -> bool {
        self.work.is_some()
    }

    /// Whether the next animation must be built at once. While the user drags a command, every frame discards the
    /// animation, and one that is built in slices would never be shown.
    pub fn is_urgent(&self) -> bool {
        self.was_interrupted
    }

    /// Works while `has_time` returns true, and returns the cursor on the animation when that is finished.
    pub fn work(&mut self, has_time: &dyn Fn() -> bool) -> Option<Cursor> {
        let cursor = self.work.as_mut()?.work(has_time)?;
        *self = Building::default();
        Some(cursor)
    }

    pub fn discard(&mut self) {
        self.was_interrupted |= self.work.take().is_some();
    }
}
