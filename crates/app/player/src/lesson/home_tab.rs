//! A live example (sandbox) in a home page tab. It plays a short excerpt, called the highlight, when the tab opens and
//! after each setting change.

use std::cell::RefCell;

use engine::{InputError, Scenario, Time};
use picture::Action;

use super::opening::Opening;
use super::runner::LessonRunner;
use super::sandbox::Sandbox;
use crate::player::Player;
use crate::position::Position;
use crate::replay::EarlierRuns;

/// The setting that is changed with plus and minus buttons (a stepper).
const PARTITIONS: &str = "partitions";

/// The state of a home page tab. The tab's `LessonRunner` is stored separately.
///
/// Its `async` methods have [pauses](slices).
#[derive(Debug)]
pub struct HomeTab {
    sandbox: &'static Sandbox,
    /// The result before the visitor began to change the partition count. Each new count is compared with it.
    before_stepping: RefCell<Option<EarlierRuns>>,
}

impl HomeTab {
    pub fn new(sandbox: &'static Sandbox) -> HomeTab {
        HomeTab { sandbox, before_stepping: RefCell::default() }
    }

    /// Like [`Sandbox::opening`], but the run opens at the end of the tab's introductory animation.
    pub fn opening(&self, scenario: Scenario) -> Opening {
        self.sandbox.opening(Scenario { duration: Some(self.sandbox.highlight.until.since(Time::ZERO)), ..scenario })
    }

    /// Plays the tab's introductory animation, unless the visitor has run a command. Call it when the tab opens.
    pub async fn show(&self, runner: &mut LessonRunner, player: &mut Player) {
        if is_untouched(player) {
            self.go_to_result(player).await;
            runner.start_sandbox(player);
            player.play_highlight(self.sandbox.highlight.from, Some(self.sandbox.highlight.display_max)).await;
        }
    }

    /// Ends the introductory animation if it is playing, and performs an action from the picture.
    ///
    /// # Errors
    ///
    /// Fails if the setting or the command is rejected, which is known before the first pause.
    pub async fn perform(
        &self,
        runner: &mut LessonRunner,
        player: &mut Player,
        action: &Action,
    ) -> Result<(), InputError> {
        let before_stepping = self.before_stepping.take();
        let Action::Set(name, value) = action else {
            // "Skip ahead" ends the replay on its own. Ending the replay here too would make that button skip twice.
            if !matches!(action, Action::Skip(_)) {
                player.skip_replay();
            }
            return runner.perform_in_slices(player, action).await;
        };
        runner.check_choice(player, name, value)?;
        runner.plan_setting(player, name, value)?;
        self.go_to_result(player).await;
        player.prepare().await;
        let is_stepping = name == PARTITIONS;
        let earlier = if is_stepping && let Some(kept) = before_stepping { kept } else { player.before_setting() };
        runner.set_in_slices(player, name, value).await?;
        player.show_previous_result(&earlier);
        player.play_highlight(self.sandbox.highlight.from, None).await;
        self.before_stepping.replace(is_stepping.then_some(earlier));
        Ok(())
    }

    /// Goes to the end of the introductory animation, unless the visitor has run a command.
    async fn go_to_result(&self, player: &mut Player) {
        player.skip_replay();
        if is_untouched(player) {
            player.runs.go_in_slices(Position::after(self.sandbox.highlight.until), None).await;
        }
    }
}

fn is_untouched(player: &Player) -> bool {
    player.timeline(0).commands().is_empty()
}
