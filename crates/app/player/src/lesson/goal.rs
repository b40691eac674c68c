//! The learner's turn: a goal's state, its hint, and "Show me".

mod attempt;
mod judging;
mod proof;

use course::{Control, Goal, Move};
use engine::InputError;
use moves::variation;
use picture::Action;
use slices::at_once;

use super::binding::{Bindings, Prose};
use super::formats::FORMATS;
use super::runner::{LessonRunner, Signature, command_signature, last_entry};
use crate::offered::{hidden_switches, switch_for};
use crate::player::Player;
use crate::position::Position;
pub(super) use attempt::{Attempt, Turn};
pub use judging::CheckResult;
pub(super) use proof::WAIT_MAX;

/// Settings in a goal's card.
const SETTINGS_MAX: usize = 2;
/// After this many moves more than the solution has, the card suggests starting over.
const SPARE_MOVES: usize = 2;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum GoalState {
    /// It is the learner's turn.
    #[default]
    Open,
    /// "Show me" is playing the solution.
    Showing,
    /// The learner has met it.
    Met,
    /// The solution has met it.
    Shown,
}

/// What a page shows of a goal.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct GoalPage {
    pub state: GoalState,
    /// Plain text.
    pub task: String,
    pub text: Prose,
    /// Present once the learner has asked for it.
    pub hint: Option<Prose>,
    /// The setting, or the label of the button, that the hint points at in the card.
    pub hinted: Option<String>,
    /// Why the last move did not work.
    pub reply: Option<Prose>,
    pub checks: Vec<CheckResult>,
    /// The moves that "Show me" has made, in plain text.
    pub shown: Vec<String>,
    /// The settings to choose from for which the picture has no switch.
    pub settings: Vec<Control>,
    /// Those that a narrow picture hides in a menu, where a learner would not look.
    pub hidden_settings: Vec<Control>,
    /// A command line to edit.
    pub command: Option<String>,
    /// The run has changed since the goal was set.
    pub has_acted: bool,
    /// The learner has given far more commands than the solution, and an early one may have put the goal out of reach.
    pub is_astray: bool,
    /// The goal's time is up.
    pub is_late: bool,
}

/// The goal of the open step.
#[derive(Clone, Debug, Default)]
pub(super) struct OpenGoal {
    pub page: GoalPage,
    /// The action whose control is highlighted.
    pub hinted: Option<Action>,
    hint: Prose,
    /// The names in its texts that have no value.
    unbound: Vec<String>,
    /// The number of commands after the last turn.
    commands: usize,
    /// The turns in which the learner gave commands. Unlike a switch, those cannot be taken back.
    lasting_moves: usize,
    judged: Option<Fingerprint>,
}

/// Changes when a run has to be judged again: its position, its commands, and the terminal's last entry.
type Fingerprint = (Position, Signature, Option<u64>);

fn fingerprint(player: &Player) -> Fingerprint {
    (player.runs.position(), command_signature(player), last_entry(player))
}

impl GoalPage {
    /// Whether the hint is shown and points at this setting or button.
    pub fn hints_at(&self, name: &str) -> bool {
        self.hint.is_some() && self.hinted.as_deref() == Some(name)
    }

    /// Whether the explanation is shown.
    pub fn is_over(&self) -> bool {
        matches!(self.state, GoalState::Met | GoalState::Shown)
    }
}

impl LessonRunner {
    fn written_goal(&self) -> Option<&Goal> {
        self.step()?.goal.as_ref()
    }

    pub(super) fn goal_state(&self) -> Option<GoalState> {
        self.goal.as_ref().map(|goal| goal.page.state)
    }

    pub(super) fn has_open_goal(&self) -> bool {
        self.goal.as_ref().is_some_and(|goal| !goal.page.is_over())
    }

    pub(super) fn has_own_solution(&self) -> bool {
        self.goal_state() == Some(GoalState::Met)
    }

    /// The goal of a step that has just been entered.
    pub(super) async fn entered_goal(&self, player: &Player) -> Option<OpenGoal> {
        let (goal, attempt) = (self.written_goal()?, self.taken.attempt.as_ref()?);
        let mut observed = self.observe(player, self.taken.stop).await;
        let (sources, mut unbound) = (observed.sources(&self.settings), Vec::new());
        let has_checks = !goal.checks.is_empty() && !attempt.is_solved;
        let lacks_switch = |control: &&Control| {
            player.subject().may_adjust(&control.setting)
                && sources.picture.is_none_or(|picture| switch_for(picture, &control.setting).is_none())
        };
        let mut page = GoalPage {
            state: if attempt.is_solved { GoalState::Shown } else { GoalState::Open },
            task: goal.task.clone(),
            text: sources.prose(&goal.text, &mut unbound),
            checks: if has_checks { self.judge(goal, &observed.player).await.checks } else { Vec::new() },
            settings: self.controls().into_iter().filter(lacks_switch).take(SETTINGS_MAX).cloned().collect(),
            command: goal.command.clone(),
            ..GoalPage::default()
        };
        let (hint, (_, commands, entry)) = (sources.prose(&goal.hint, &mut unbound), fingerprint(player));
        if !attempt.is_solved && goal.switches().next().is_some() {
            let [.., narrow] = FORMATS;
            observed.player.prepare().await;
            page.hidden_settings = hidden_switches(&observed.player.picture(narrow.size).unwrap_or_default());
            page.hidden_settings.truncate(SETTINGS_MAX - page.settings.len());
        }
        let judged = Some((self.taken.stop, commands, entry));
        Some(OpenGoal { page, hinted: None, hint, unbound, commands: commands.0, lasting_moves: 0, judged })
    }

    /// Makes the run of a link the learner's attempt.
    pub(super) fn adopt_attempt(&mut self, player: &Player) {
        let (Some(goal), Some(attempt)) = (&mut self.goal, &mut self.taken.attempt) else { return };
        attempt.start = Position::after(attempt.start.time.min(player.now()));
        (attempt.settings, attempt.end) = (self.settings.clone(), player.runs.position());
        (goal.commands, goal.judged, goal.page.has_acted) = (command_signature(player).0, None, true);
    }

    /// Makes a move of the learner. It interrupts "Show me".
    pub(super) fn take_turn(&mut self, player: &mut Player, turn: &Turn) -> Result<(), InputError> {
        self.make_move(player, turn)?;
        let only_looks = matches!(turn, Turn::Act(Action::Select(_) | Action::Focus(_) | Action::Show(..)));
        if let Some(goal) = self.goal.as_mut().filter(|_| !only_looks) {
            (goal.page.has_acted, goal.page.reply, goal.page.hint, goal.hinted) = (true, None, None, None);
            if goal.page.state == GoalState::Showing {
                (goal.page.state, goal.page.shown) = (GoalState::Open, Vec::new());
            }
        }
        Ok(())
    }

    fn make_move(&mut self, player: &mut Player, turn: &Turn) -> Result<(), InputError> {
        let Some(mut attempt) = self.taken.attempt.clone() else { return Ok(()) };
        attempt.make(&self.script(), player, turn)?;
        if attempt.settings != self.settings {
            (self.settings, self.scripted) = (attempt.settings.clone(), None);
        }
        (self.taken.attempt, self.has_undone) = (Some(attempt), false);
        if let Some(goal) = &mut self.goal {
            goal.lasting_moves += usize::from(matches!(turn, Turn::Act(Action::Run(_)) | Turn::Type(_)));
            (goal.commands, goal.judged) = (command_signature(player).0, None);
        }
        Ok(())
    }

    /// The play button: resumes the turn, or lets another pass. A goal whose turns take no time is played again.
    pub(super) fn play_turn(&mut self, player: &mut Player) {
        let Some(Attempt { start, end, .. }) = self.taken.attempt else { return };
        if !player.runs.has_reached(end) {
            player.play_to(end);
        } else if self.written_goal().is_some_and(|goal| goal.turn().0 == 0) {
            player.runs.go(start);
            player.play_to(end);
        } else {
            // Waiting cannot be refused.
            self.take_turn(player, &Turn::Wait).ok();
        }
    }

    /// Whether a turn has ended, or commands have come from the terminal or a card.
    pub(super) fn is_goal_due(&self, player: &Player) -> bool {
        let (Some(goal), Some(attempt)) = (&self.goal, &self.taken.attempt) else { return false };
        let is_at_rest = !player.is_playing() && player.runs.has_reached(attempt.end);
        // Dragging a command moves the playhead with it.
        let was_dragged = !player.is_playing() && goal.judged.is_some_and(|it| it.1 != command_signature(player));
        let is_due = match goal.page.state {
            GoalState::Open if command_signature(player).0 > goal.commands => true,
            GoalState::Open => was_dragged || (is_at_rest && goal.judged != Some(fingerprint(player))),
            GoalState::Showing => is_at_rest,
            GoalState::Met | GoalState::Shown => false,
        };
        is_due && !player.terminal.is_busy()
    }

    /// Makes the next move of "Show me", or judges the learner's.
    pub(super) async fn continue_goal(&mut self, player: &mut Player) {
        let (Some(written), Some(goal)) = (self.written_goal().cloned(), &self.goal) else { return };
        if goal.page.state == GoalState::Showing {
            return match written.moves().nth(goal.page.shown.len()) {
                Some(next) => self.show_move(player, next).await,
                None => self.end_goal(player, GoalState::Shown).await,
            };
        }
        if command_signature(player).0 > goal.commands {
            return drop(self.take_turn(player, &Turn::Wait));
        }
        let judgment = self.judge(&written, player).await;
        let has_selected = written.needs.contains_key("selected") && player.subject().selection.is_some();
        let has_waited = player.now() > self.taken.stop.time;
        let Some(OpenGoal { page, judged, commands, lasting_moves, .. }) = &mut self.goal else { return };
        (*judged, *commands) = (Some(fingerprint(player)), command_signature(player).0);
        page.has_acted |= has_selected || has_waited;
        (page.checks, page.is_late) = (judgment.checks, judgment.is_late);
        page.is_astray = *lasting_moves > written.solution.len() + SPARE_MOVES;
        page.reply = judgment.reply.filter(|_| page.has_acted);
        if judgment.unmet.is_empty() {
            self.end_goal(player, GoalState::Met).await;
        }
    }

    async fn show_move(&mut self, player: &mut Player, next: Move<'_>) {
        let resolved = self.script().resolve(self.place.1, player, next).await;
        let made = resolved.and_then(|(turn, words)| self.make_move(player, &turn).map(|()| (turn, words)));
        let Some(goal) = &mut self.goal else { return };
        match made {
            Ok((turn, words)) => {
                goal.page.shown.push(words);
                goal.hinted = if let Turn::Act(action) = turn { Some(action) } else { None };
            }
            Err(error) => {
                self.taken.refused = Some(error);
                self.end_goal(player, GoalState::Shown).await;
            }
        }
    }

    /// Makes the run on screen the step's result, and explains it with that run's numbers.
    async fn end_goal(&mut self, player: &mut Player, state: GoalState) {
        let (Some(goal), Some(attempt)) = (&mut self.goal, &self.taken.attempt) else { return };
        (goal.page.state, goal.page.hint, goal.hinted) = (state, None, None);
        (self.taken.start, self.taken.stop) = (attempt.start, player.runs.position());
        self.scripted = Some(command_signature(player));
        self.bind_text(player, player.view()).await;
    }

    /// The step's button on an open goal: plays the solution from the start, or skips to its result.
    pub(super) async fn show_solution(&mut self, player: &mut Player) {
        if self.goal_state() == Some(GoalState::Showing) {
            while let Some(end) = self.taken.attempt.as_ref().map(|it| it.end).filter(|_| self.has_open_goal()) {
                player.pause();
                player.runs.go_in_slices(end, None).await;
                self.continue_goal(player).await;
            }
        } else if self.replay(player, self.place, self.kept.clone(), false).await.is_ok() {
            self.goal.iter_mut().for_each(|goal| goal.page.state = GoalState::Showing);
        }
        self.settle_in_slices(player).await;
    }

    /// Returns to where the goal was set.
    pub fn try_again(&mut self, player: &mut Player) {
        at_once(self.replay(player, self.place, self.kept.clone(), false)).ok();
    }

    /// Shows the hint, and highlights the control for the first move of the solution that is still to make.
    pub fn hint(&mut self, player: &mut Player) {
        let Some(written) = self.written_goal().filter(|_| self.has_open_goal()) else { return };
        let value_of =
            |name: &str| self.settings.get(name).or_else(|| variation::current(player.timeline(0).scenario(), name));
        let action = |written| match at_once(self.script().resolve(self.place.1, player, written)).ok()?.0 {
            Turn::Act(Action::Set(name, value)) if value_of(&name).as_ref() == Some(&value) => None,
            Turn::Act(action) => Some(action),
            Turn::Type(_) | Turn::Wait => None,
        };
        let hinted = written.moves().find_map(action);
        if let Some(goal) = &mut self.goal {
            goal.page.hinted = if let Some(Action::Set(name, _)) = &hinted { Some(name.clone()) } else { None };
            (goal.page.hint, goal.page.reply, goal.hinted) = (Some(goal.hint.clone()), None, hinted);
        }
        self.annotate(player);
    }

    /// Runs the command line that the learner has edited.
    pub fn run_line(&mut self, player: &mut Player, line: &str) {
        // What goes wrong in a command line is printed.
        self.take_turn(player, &Turn::Type(line.to_owned())).ok();
        self.settle(player);
    }
}
