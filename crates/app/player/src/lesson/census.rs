//! Measures how much thought a goal takes, by trying every single move that it offers.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use course::{Goal, Move, Slider};
use engine::InputError;
use moves::actions::Verb;
use moves::variation;
use picture::{Action, ControlKind};
use slices::at_once;

use super::formats::FORMATS;
use super::opening::Opening;
use super::proof::play_out;
use super::runner::LessonRunner;
use crate::offered::{Offered, find_move, offered, switch_for};
use crate::player::Player;

/// Verbs, each with one that undoes it. Straight after the first, the second takes no thought.
const UNDOING: [(Verb, Verb); 8] = [
    (Verb::Crash, Verb::Restart),
    (Verb::Leave, Verb::Restart),
    (Verb::Kill, Verb::Start),
    (Verb::Stop, Verb::Start),
    (Verb::Freeze, Verb::Unfreeze),
    (Verb::StopPolling, Verb::ResumePolling),
    (Verb::StopSending, Verb::ResumeSending),
    (Verb::PauseFetching, Verb::ResumeFetching),
];
/// A count is tried from 1 to twice the solution's, if that is at most this.
const COUNT_MAX: u32 = 64;

/// How many of a control's choices win.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Odds {
    pub winning: u64,
    pub all: u64,
}

/// What single moves achieve in a goal.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Census {
    /// The id of the goal's step.
    pub step: String,
    /// By setting or verb, so that unrelated buttons do not make a pick from a short list look hard.
    pub controls: BTreeMap<String, Odds>,
    /// The different moves without which the solution fails, other than waiting and undoing the move before.
    pub decisions: usize,
}

impl Census {
    /// Whether the goal needs several decisions, or one that under a quarter of the choices get right.
    pub fn takes_thought(&self) -> bool {
        let mut with_winner = self.controls.values().filter(|odds| odds.winning > 0).peekable();
        match with_winner.peek() {
            None => self.decisions >= 2,
            Some(_) => with_winner.all(|odds| odds.winning * 4 < odds.all),
        }
    }
}

impl fmt::Display for Census {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let grade = if self.takes_thought() { "takes thought" } else { "easy" };
        write!(out, "{}: {grade}; decisions: {}; single moves that win:", self.step, self.decisions)?;
        self.controls.iter().try_for_each(|(name, odds)| write!(out, " {name} {}/{}", odds.winning, odds.all))
    }
}

/// The census of each goal in the acts that the lesson lists.
///
/// # Errors
/// If a step cannot be opened.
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

/// What a move of the solution is for.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Role {
    /// Moves with the same name are one decision, such as several presses of a stepper.
    Decision(String),
    Waiting,
    Seeking,
    Undoing,
}

/// A copy of an open goal to make moves on.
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
        let solution: Vec<(&str, Role)> = goal.solution.iter().map(String::as_str).zip(self.roles(goal)).collect();
        let moves_where = |keeps: &dyn Fn(&Role) -> bool| -> Vec<&str> {
            solution.iter().filter(|(_, role)| keeps(role)).map(|(written, _)| *written).collect()
        };
        for (place, (_, role)) in solution.iter().enumerate() {
            let is_first = matches!(role, Role::Decision(_)) && solution[..place].iter().all(|(_, it)| it != role);
            census.decisions += usize::from(is_first && !self.wins(moves_where(&|other| other != role)));
        }
        let mut add = |control: &str, wins: bool| {
            let odds = census.controls.entry(control.to_owned()).or_default();
            odds.winning += u64::from(wins);
            odds.all += 1;
        };
        let waits = moves_where(&|role| *role == Role::Waiting);
        for (control, written) in self.single_moves(goal) {
            add(&control, self.wins([written.as_str()].into_iter().chain(waits.iter().copied())));
        }
        if census.decisions == 1 && solution.first().is_some_and(|(_, role)| *role == Role::Seeking) {
            let rest = moves_where(&|role| *role != Role::Seeking);
            for moment in self.distinct_offers().iter().filter(|offer| matches!(offer.action, Action::Seek(..))) {
                add("moment", self.wins([moment.id.to_string().as_str()].into_iter().chain(rest.iter().copied())));
            }
        }
        census
    }

    fn offers(&self) -> Vec<Offered> {
        let (script, step) = (self.runner.stage.script(), self.runner.stage.place.step);
        let drawn = at_once(script.as_written(step, &self.player)).picture(FORMATS[0].size);
        offered(&drawn.unwrap_or_default())
    }

    /// A button and a menu entry that do the same are one move.
    fn distinct_offers(&self) -> Vec<Offered> {
        let mut distinct: Vec<Offered> = Vec::new();
        for offer in self.offers() {
            if distinct.iter().all(|other| other.action != offer.action) {
                distinct.push(offer);
            }
        }
        distinct
    }

    /// Makes a move, unless it is not offered or is refused.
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

    fn roles(&self, goal: &Goal) -> Vec<Role> {
        let (mut trial, mut previous, mut roles) = (self.clone(), None, Vec::new());
        for written in &goal.solution {
            let before: Option<Offered> = previous.take();
            roles.push(match Move::read(written) {
                Move::Wait => Role::Waiting,
                Move::Set(name, _) | Move::Type(name) => Role::Decision(name.to_owned()),
                Move::Press(name) => {
                    previous = find_move(&trial.offers(), name).cloned();
                    previous.as_ref().map_or(Role::Decision(name.to_owned()), |it| role_of(it, before.as_ref()))
                }
            });
            trial.make(written);
        }
        roles
    }

    /// Every move that can be made now, after the name of its control.
    fn single_moves(&self, goal: &Goal) -> BTreeSet<(String, String)> {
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
        let scenario = self.player.timeline(0).scenario();
        for (name, value) in settings {
            let current = self.runner.stage.settings.get(&name).or_else(|| variation::current(scenario, &name));
            if current.as_ref() != Some(&value) {
                moves.insert((name.clone(), format!("{name}={value}")));
            }
        }
        moves.retain(|(control, _)| goal.slider.iter().all(|slider| !slider.controls(control)));
        moves.extend(goal.slider.iter().flat_map(Slider::moves).map(|written| ("slider".to_owned(), written)));
        // Command lines cannot be listed, so one that wins alone counts as the only choice.
        let lines = goal.solution.iter().filter(|written| matches!(Move::read(written), Move::Type(_)));
        moves.extend(lines.map(|line| ("command".to_owned(), line.clone())));
        moves
    }

    /// The choices in the card, the values of the solution, and the counts around those of a stepper or a field.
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

fn role_of(offer: &Offered, before: Option<&Offered>) -> Role {
    let undoes = |it: &Offered| {
        it.id.target == offer.id.target
            && UNDOING.iter().any(|(done, undo)| done.id() == it.id.verb && undo.id() == offer.id.verb)
    };
    match &offer.action {
        Action::Skip(_) => Role::Waiting,
        Action::Seek(..) => Role::Seeking,
        Action::Set(name, _) => Role::Decision(name.clone()),
        _ if before.is_some_and(undoes) => Role::Undoing,
        _ => Role::Decision(offer.id.to_string()),
    }
}

/// The kind of item, such as `segment`, that a click selects or looks up.
fn clicked_kind(offer: &Offered) -> Option<&str> {
    let only_looks = match &offer.action {
        Action::Set(name, _) => name == views::QUERY,
        other => matches!(other, Action::Select(_)),
    };
    only_looks.then(|| offer.id.target.as_deref().and_then(|id| id.split(':').next()).unwrap_or(offer.id.verb))
}
