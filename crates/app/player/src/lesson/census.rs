//! Tries each action of a goal separately, so that the author can find unintended solutions.
//! A goal is a task for the learner. An act is one part of a lesson.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use course::{Goal, Move, Slider};
use engine::InputError;
use moves::variation;
use picture::{Action, ControlKind, ViewChange};
use slices::at_once;

use super::formats::FORMATS;
use super::opening::Opening;
use super::proof::play_out;
use super::runner::LessonRunner;
use crate::offered::{Offered, find_move, offered, switch_for};
use crate::player::Player;

/// The limit for trying nearby numbers. If the solution uses a number N up to this limit, 1 to 2N are all tried.
const COUNT_MAX: u32 = 64;

/// How many of a control's choices meet the goal.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Odds {
    pub winning: u64,
    pub all: u64,
}

/// The results of trying each single action in one goal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Census {
    /// The id of the goal's step.
    pub step: String,
    /// The results for each control. The key is the name of a setting or an action.
    pub controls: BTreeMap<String, Odds>,
}

impl fmt::Display for Census {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{}: single moves that win:", self.step)?;
        self.controls.iter().try_for_each(|(name, odds)| write!(out, " {name} {}/{}", odds.winning, odds.all))
    }
}

/// Tries every single action in each goal of the lesson. Unlisted acts are skipped.
///
/// # Errors
///
/// Fails if a step cannot be opened.
pub fn census(opening: &Opening) -> Result<Vec<Census>, InputError> {
    let mut all = Vec::new();
    for act in opening.lesson.acts.iter().filter(|act| act.is_listed()) {
        for (id, goal) in act.steps.iter().filter_map(|step| Some((&step.id, step.goal.as_ref()?))) {
            let (mut runner, mut player) =
                LessonRunner::open(Opening { act: Some(act.id.clone()), ..opening.clone() })?;
            player.set_reduced_motion(true);
            runner.open_step(&mut player, id)?;
            runner.try_again(&mut player);
            runner.skip_to_result(&mut player);
            all.push(Census { step: id.clone(), ..Trial { runner, player }.count(goal) });
        }
    }
    Ok(all)
}

/// A copy of an unsolved goal, on which actions can be tried.
#[derive(Clone)]
struct Trial {
    runner: LessonRunner,
    player: Player,
}

impl Trial {
    fn count(&self, goal: &Goal) -> Census {
        let mut census = Census::default();
        if let Some((winning, all)) = self.runner.count_placements(&self.player) {
            census.controls.insert("placement".to_owned(), Odds { winning, all });
            return census;
        }
        let waits = self.waits(goal);
        for (control, written) in self.single_moves(goal) {
            let odds = census.controls.entry(control).or_default();
            odds.winning += u64::from(self.wins([written.as_str()].into_iter().chain(waits.iter().copied())));
            odds.all += 1;
        }
        census
    }

    fn offers(&self) -> Vec<Offered> {
        let script = self.runner.stage.script();
        let step = self.runner.stage.place.step;
        let drawn = at_once(script.as_written(step, &self.player)).picture(FORMATS[0].size);
        offered(&drawn.unwrap_or_default())
    }

    /// Returns the available actions without duplicates. A button and a menu entry can have the same action.
    fn distinct_offers(&self) -> Vec<Offered> {
        let mut distinct: Vec<Offered> = Vec::new();
        for offer in self.offers() {
            if distinct.iter().all(|other| other.action != offer.action) {
                distinct.push(offer);
            }
        }
        distinct
    }

    /// Performs an action, unless it is unavailable or rejected.
    fn make(&mut self, written: &str) {
        if let Move::Set(name, value) = Move::read(written)
            && self.runner.check_choice(&self.player, name, value).is_err()
        {
            return;
        }
        let stage = &self.runner.stage;
        let resolved = at_once(stage.script().resolve(stage.place.step, &self.player, Move::read(written)));
        if resolved.is_ok_and(|(turn, _)| play_out(&mut self.runner, &mut self.player, &turn).is_ok()) {
            self.runner.settle(&mut self.player);
        }
    }

    fn wins<'a>(&self, moves: impl IntoIterator<Item = &'a str>) -> bool {
        let mut trial = self.clone();
        moves.into_iter().any(|written| {
            trial.make(written);
            !trial.runner.has_open_goal()
        })
    }

    /// Returns the solution's actions that only advance time.
    fn waits<'a>(&self, goal: &'a Goal) -> Vec<&'a str> {
        let mut trial = self.clone();
        let mut waits = Vec::new();
        for written in &goal.solution {
            let skips_ahead =
                find_move(&trial.offers(), written).is_some_and(|it| matches!(it.action, Action::Skip(_)));
            if skips_ahead || matches!(Move::read(written), Move::Wait) {
                waits.push(written.as_str());
            }
            trial.make(written);
        }
        waits
    }

    /// Returns every action that is possible now, as pairs of a control name and a move id.
    fn single_moves(&self, goal: &Goal) -> BTreeSet<(String, String)> {
        // Collect the commands and settings that the picture offers. Clicks count only on the kinds of item that the
        // solution clicks.
        let offers = self.distinct_offers();
        let pressed = goal.solution.iter().filter_map(|written| find_move(&offers, written));
        let clicked: Vec<&str> = pressed.filter_map(clicked_kind).collect();
        let mut moves = BTreeSet::new();
        let mut settings = self.card_settings(goal);
        for offer in &offers {
            match (&offer.action, clicked_kind(offer)) {
                (_, Some(kind)) if clicked.contains(&kind) => moves.extend([(kind.to_owned(), offer.id.to_string())]),
                (Action::Set(name, value), None) => settings.push((name.clone(), value.clone())),
                (Action::Run(_) | Action::Insert(_), _) => {
                    moves.extend([(offer.id.verb.to_owned(), offer.id.to_string())]);
                }
                _ => {}
            }
        }

        // Choosing the value that a setting already has is no action.
        let scenario = self.player.timeline(0).scenario();
        for (name, value) in settings {
            let current = self.runner.stage.settings.get(&name).or_else(|| variation::current(scenario, &name));
            if current.as_ref() != Some(&value) {
                moves.insert((name.clone(), format!("{name}={value}")));
            }
        }

        // The goal's slider replaces every other control for its setting or action.
        moves.retain(|(control, _)| goal.slider.iter().all(|slider| !slider.controls(control)));
        moves.extend(goal.slider.iter().flat_map(Slider::moves).map(|written| ("slider".to_owned(), written)));

        // Possible command lines cannot be enumerated, so only the solution's command lines are tried.
        let lines = goal.solution.iter().filter(|written| matches!(Move::read(written), Move::Type(_)));
        moves.extend(lines.map(|line| ("command".to_owned(), line.clone())));
        moves
    }

    /// Returns the setting values to try: the card's choices, the solution's values, and nearby values for numbers.
    fn card_settings(&self, goal: &Goal) -> Vec<(String, String)> {
        let controls = self.runner.goal.as_ref().map_or(&[][..], |open| &open.page().settings);
        let mut settings = Vec::new();
        for control in controls {
            settings.extend(control.choices.iter().map(|choice| (control.setting.clone(), choice.value.clone())));
        }
        let picture = self.player.clone().picture(FORMATS[0].size).unwrap_or_default();
        for (name, value) in goal.switches() {
            settings.push((name.to_owned(), value.to_owned()));
            let has_stepper =
                switch_for(&picture, name).is_some_and(|it| matches!(it.kind, ControlKind::Stepper { .. }));
            let has_field = controls.iter().any(|control| control.setting == name && control.choices.is_empty());
            if let Some(count) =
                value.parse::<u32>().ok().filter(|count| *count <= COUNT_MAX && (has_stepper || has_field))
            {
                settings.extend((1..=2 * count).map(|other| (name.to_owned(), other.to_string())));
            }
        }
        settings
    }
}

/// If the action only selects or looks up an item, returns the kind of that item, such as `segment`.
fn clicked_kind(offer: &Offered) -> Option<&str> {
    let only_looks = matches!(offer.action, Action::View(ViewChange::Select(_) | ViewChange::Query(_)));
    only_looks.then(|| offer.id.target.as_deref().and_then(|id| id.split(':').next()).unwrap_or(offer.id.verb))
}
