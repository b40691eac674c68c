//! An external source of simulation runs for a lesson. Exercises use it to compile a run for each step and action.
//! An exercise is a figure with steps, questions or goals. Each of these is one section of the exercise.

use std::fmt;
use std::pin::Pin;

use engine::InputError;

use crate::player::Player;
use crate::position::Position;

/// The future that [`Director::play`] returns.
pub type Playing<'a> = Pin<Box<dyn Future<Output = Result<Played, InputError>> + 'a>>;

/// Provides a lesson's simulation runs and judges its goals. It is a trait so that only the lessons that need the
/// implementation have to download it.
pub trait Director {
    /// Loads the runs of a step with `moves` applied, and plays the step or the last action. On an error, the player is
    /// unchanged.
    fn play<'a>(&'a self, step: usize, moves: &'a [String], player: &'a mut Player) -> Playing<'a>;
    /// Sets the view's focus and the range of the time bar for a step.
    fn frame(&self, step: usize, meets_goal: bool, player: &mut Player);
    /// Hides anything that would reveal the answer to the question that is asked before a step.
    fn pose(&self, step: usize, player: &mut Player);
}

/// `Debug` is not a supertrait, because the vtable would then add the `Debug` code of the whole simulator to downloads.
impl fmt::Debug for dyn Director + '_ {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Director").finish_non_exhaustive()
    }
}

#[derive(Clone, Copy, Debug)]
pub struct Played {
    pub stop: Position,
    pub meets_goal: bool,
}
