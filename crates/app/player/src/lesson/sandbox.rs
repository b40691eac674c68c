//! The runs to play with on the home page, and in a widget that names only their view.

use std::collections::BTreeMap;
use std::rc::Rc;

use course::{Lesson, Settings};
use engine::{InputError, Scenario};
use slices::at_once;
use views::{Subject, View};

use super::opening::Opening;
use super::runner::LessonRunner;
use crate::pacing::PaceMode;
use crate::player::Player;
use crate::position::Position;

/// A run without steps and without an end. Its scenario sets the scene, and it opens at the scenario's `duration`.
#[derive(Debug, PartialEq, Eq)]
pub struct Sandbox {
    pub title: &'static str,
    /// The name of a shipped scenario.
    pub scenario: &'static str,
    pub view: View,
    pub layers: &'static [&'static str],
    /// The settings that its picture has switches for.
    pub switches: &'static [&'static str],
    /// Otherwise it rests until the first press.
    runs_by_itself: bool,
}

impl Sandbox {
    pub const TRANSACTIONS: Sandbox = Sandbox {
        title: "Transactions",
        scenario: "try-transactions",
        view: View::Transaction,
        layers: &[],
        switches: &["transactions"],
        runs_by_itself: false,
    };

    pub const REBALANCES: Sandbox = Sandbox {
        title: "Rebalances",
        scenario: "try-rebalances",
        view: View::Group,
        layers: &["heartbeats", "history"],
        switches: &["protocol", "partitions"],
        runs_by_itself: true,
    };

    pub const ALL: [&Sandbox; 2] = [&Sandbox::TRANSACTIONS, &Sandbox::REBALANCES];

    /// The sandbox of the view with this id.
    pub fn of_view(id: &str) -> Option<&'static Sandbox> {
        Sandbox::ALL.into_iter().find(|sandbox| sandbox.view.id() == id)
    }

    /// What a [`LessonRunner`] opens, given the scenario that [`Sandbox::scenario`] names.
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
    /// Plays a sandbox that runs by itself, unless the user prefers reduced motion.
    pub fn start_sandbox(&mut self, player: &mut Player) {
        let is_motion_reduced = player.viewport().is_motion_reduced;
        if self.stage.opening.sandbox.is_some_and(|sandbox| sandbox.runs_by_itself) && !is_motion_reduced {
            player.play();
        }
    }

    /// Returns to a sandbox's first picture under these settings, paused.
    ///
    /// # Errors
    /// If the settings do not fit the scenario.
    pub fn reset_sandbox(&mut self, player: &mut Player, settings: Settings) -> Result<(), InputError> {
        at_once(self.replay_to(player, self.stage.place, settings))?;
        player.set_subject(Subject { options: BTreeMap::new(), ..player.subject().clone() });
        at_once(set_the_scene(&self.stage.opening, player));
        Ok(())
    }

    /// The Reset button in a picture. A paused sandbox stays paused.
    pub(super) fn press_reset(&mut self, player: &mut Player) -> Result<(), InputError> {
        if self.stage.opening.sandbox.is_none() {
            self.reset(player);
            return Ok(());
        }
        let was_playing = player.is_playing();
        self.reset_sandbox(player, self.stage.opening.settings.clone())?;
        if was_playing {
            self.start_sandbox(player);
        }
        Ok(())
    }
}

/// Takes the new run of a sandbox to its first picture.
pub(super) async fn set_the_scene(opening: &Opening, player: &mut Player) {
    if opening.sandbox.is_some() {
        let first = Position::after(player.timeline(0).horizon());
        player.runs.go_in_slices(first, None).await;
        player.set_mode(PaceMode::Live);
    }
}
