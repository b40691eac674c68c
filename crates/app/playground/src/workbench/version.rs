//! A state of the playground that it can return to.

use std::rc::Rc;

use course::{Settings, Side};
use engine::{InputError, Scenario, Timeline};
use player::RunStats;
use player::{Player, Position};
use views::{Subject, View};

use super::document::Document;
use super::provenance::Provenance;

/// What is open, apart from the runs.
#[derive(Clone, Debug, Default)]
pub struct Setup {
    pub title: String,
    pub document: Document,
    /// The shipped scenario that was opened, by its name. While it is unchanged, a link only has to name it.
    pub file: Option<(String, Rc<Scenario>)>,
    pub compare: Option<Side>,
    pub provenance: Provenance,
    /// The view and focus to open in. Versions of one opening share this, and switching between them keeps the view.
    pub framing: Rc<(View, Option<String>)>,
}

/// Runs and a playhead. Copies of a run share their checkpoints.
#[derive(Clone, Debug)]
pub struct Version {
    /// They may not have reached the position yet.
    pub timelines: Vec<Timeline<RunStats>>,
    pub position: Position,
    pub setup: Setup,
}

impl Version {
    /// A player's current state.
    pub fn of(player: &Player, setup: &Setup) -> Version {
        Version { timelines: player.runs.timelines().to_vec(), position: player.runs.position(), setup: setup.clone() }
    }

    /// A first run, and the others that the comparison asks for with the same commands.
    pub fn around(first: Timeline<RunStats>, position: Position, setup: Setup) -> Result<Version, InputError> {
        let settings = Settings { compare: setup.compare.clone(), ..Settings::default() };
        let added = settings.added(first.scenario(), first.commands());
        let others = settings.apply_compare(&added.whole)?;
        let other = |varied| {
            let (scenario, commands) = added.run(&varied, first.commands())?;
            Timeline::with_commands(scenario, commands, RunStats::default())
        };
        let mut timelines = others.into_iter().map(other).collect::<Result<Vec<_>, _>>()?;
        timelines.insert(0, first);
        Ok(Version { timelines, position, setup })
    }

    /// Puts its runs into a player. The picture animates to them.
    pub fn show(self, player: &mut Player, plays: bool) {
        let mut next = Player::of_timelines(self.timelines);
        next.runs.go(self.position);
        player.replace_runs(next);
        if plays {
            player.play();
        }
    }
}

impl Setup {
    /// Switches to the view that it opens in, unless `before` belongs to the same opening.
    pub fn frame(&self, before: &Setup, player: &mut Player) {
        if !Rc::ptr_eq(&self.framing, &before.framing) {
            let (view, focus) = (*self.framing).clone();
            player.set_view(view);
            player.set_subject(Subject { focus, selection: None, path: None, top: None, ..player.subject().clone() });
        }
    }
}
