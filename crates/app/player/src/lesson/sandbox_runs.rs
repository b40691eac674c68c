//! Opens, starts and resets the run of a sandbox.
//! A sandbox is a built-in simulation without lesson steps, which the user can change freely.

use std::collections::BTreeMap;
use std::rc::Rc;

use course::{Lesson, Settings};
use engine::{InputError, Scenario};
use slices::at_once;
use views::Subject;

use super::opening::Opening;
use super::runner::LessonRunner;
use super::sandbox::{Sandbox, seek_first_picture};
use crate::player::Player;

impl Sandbox {
    /// Returns the parameters that open this sandbox in a [`LessonRunner`]. Pass the scenario named by
    /// [`Sandbox::scenario`].
    pub fn opening(&'static self, scenario: Scenario) -> Opening {
        let owned = |name: &&str| (*name).to_owned();
        let mut lesson = Lesson::around(self.scenario);
        lesson.title = self.title.to_owned();
        lesson.acts[0].view = Some(self.view.id().to_owned());
        lesson.acts[0].layers = Some(self.layers.iter().map(owned).collect());
        let mut scenarios = BTreeMap::new();
        scenarios.insert(self.scenario.to_owned(), scenario);
        Opening {
            sandbox: Some(self),
            has_reset: true,
            adjustable: Some(self.switches.iter().chain(&["commands"]).map(owned).collect()),
            ..Opening::new(Rc::new(lesson), scenarios)
        }
    }
}

impl LessonRunner {
    /// Starts playback if the sandbox plays automatically, unless the user prefers reduced motion.
    pub fn start_sandbox(&mut self, player: &mut Player) {
        let is_motion_reduced = player.viewport().is_motion_reduced;
        if self.stage.opening.sandbox.is_some_and(|sandbox| sandbox.runs_by_itself) && !is_motion_reduced {
            player.play();
        }
    }

    /// Resets a sandbox to its first picture with these settings, and pauses it.
    ///
    /// # Errors
    ///
    /// Fails if the settings are invalid for the scenario.
    pub fn reset_sandbox(&mut self, player: &mut Player, settings: Settings) -> Result<(), InputError> {
        at_once(self.reset_sandbox_in_slices(player, settings))
    }

    async fn reset_sandbox_in_slices(&mut self, player: &mut Player, settings: Settings) -> Result<(), InputError> {
        self.replay_to(player, self.stage.place, settings).await?;
        player.set_subject(Subject { options: views::Options::default(), ..player.subject().clone() });
        seek_first_picture(self.stage.opening.sandbox, player).await;
        Ok(())
    }

    /// Handles the Reset button in a picture. A paused sandbox stays paused.
    pub(super) async fn press_reset(&mut self, player: &mut Player) -> Result<(), InputError> {
        if self.stage.opening.sandbox.is_none() {
            self.reset_in_slices(player).await;
            return Ok(());
        }
        let was_playing = player.is_playing();
        self.reset_sandbox_in_slices(player, self.stage.opening.settings.clone()).await?;
        if was_playing {
            self.start_sandbox(player);
        }
        Ok(())
    }
}
