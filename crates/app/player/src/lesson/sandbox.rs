//! The runs to play with on the home page, and in a widget that names only their view.

use std::collections::BTreeMap;
use std::rc::Rc;

use course::{Lesson, Settings};
use engine::{Duration, InputError, Scenario, Time};
use slices::at_once;
use views::{Subject, View};

use super::home_tab::Highlight;
use super::opening::Opening;
use super::runner::LessonRunner;
use crate::pacing::PaceMode;
use crate::player::Player;
use crate::position::Position;

/// A run without steps and without an end. Its scenario sets the scene.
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
    /// Otherwise it opens at the scenario's `duration`.
    opens_at_highlight: bool,
    pub(super) highlight: Highlight,
}

impl Sandbox {
    pub const TRANSACTIONS: Sandbox = Sandbox {
        title: "Transactions",
        scenario: "try-transactions",
        view: View::Transaction,
        layers: &[],
        switches: &["transactions"],
        runs_by_itself: false,
        opens_at_highlight: false,
        // Trip 1 commits at once. Then trip 2 aborts, and trip 3 is left to the visitor.
        highlight: Highlight {
            from: Time::from_millis(1_399),
            until: Time::from_millis(4_000),
            display_max: Duration::from_secs(7),
        },
    };

    pub const REBALANCES: Sandbox = Sandbox {
        title: "Rebalances",
        scenario: "try-rebalances",
        view: View::Group,
        layers: &["heartbeats", "history"],
        switches: &["protocol", "partitions"],
        runs_by_itself: true,
        opens_at_highlight: false,
        // Under every protocol, B's session expires and the others take over its partitions and catch up.
        highlight: Highlight {
            from: Time::from_millis(104_000),
            until: Time::from_millis(120_000),
            display_max: Duration::from_secs(3),
        },
    };

    /// The run that the playground opens on.
    pub const OVERVIEW: Sandbox = Sandbox {
        title: "Overview",
        scenario: "try-overview",
        view: View::Overview,
        layers: &[],
        switches: &[],
        runs_by_itself: true,
        opens_at_highlight: true,
        // A key is hashed, a transaction commits in two topics, and a partition moves to a new member.
        highlight: Highlight {
            from: Time::from_millis(12_000),
            until: Time::from_millis(16_200),
            display_max: Duration::from_secs(15),
        },
    };

    /// Those on the home page.
    pub const TABS: [&Sandbox; 2] = [&Sandbox::TRANSACTIONS, &Sandbox::REBALANCES];
    pub const ALL: [&Sandbox; 3] = [&Sandbox::TRANSACTIONS, &Sandbox::REBALANCES, &Sandbox::OVERVIEW];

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
        player.set_subject(Subject { options: views::Options::default(), ..player.subject().clone() });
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
    if let Some(sandbox) = opening.sandbox {
        let end = player.timeline(0).horizon();
        let first = Position::after(if sandbox.opens_at_highlight { sandbox.highlight.from } else { end });
        player.runs.go_in_slices(first, None).await;
        player.set_mode(PaceMode::Live);
    }
}
