//! What the learner does in the picture: a move toward a goal, the next step done by hand, or else a detour.

use std::collections::BTreeSet;

use course::{Settings, StepAction};
use engine::{Command, InputError, sorting};
use picture::Action;
use slices::at_once;

use super::binding;
use super::goal::Turn;
use super::runner::LessonRunner;
use crate::offered;
use crate::player::Player;

impl LessonRunner {
    /// Does what was asked for in the picture or in a setting's control.
    ///
    /// # Errors
    /// That of the setting or the command.
    pub fn perform(&mut self, player: &mut Player, action: &Action) -> Result<(), InputError> {
        match action {
            Action::Reset => self.press_reset(player)?,
            _ if self.is_next_step(player, action) => self.take_by_hand(player),
            _ if self.goal.is_some() => self.take_turn(player, &Turn::Act(action.clone()))?,
            Action::Set(name, value) if name != views::QUERY => self.set(player, name, value)?,
            Action::Set(..) | Action::Select(_) | Action::Focus(_) => {
                player.perform(action)?;
                at_once(self.bind_text(player, player.view()));
            }
            Action::Run(_) | Action::Skip(_) if self.step().is_some() => {
                // A detour plays past the end of the step.
                player.perform(action)?;
                player.play();
            }
            _ => player.perform(action)?,
        }
        self.settle(player);
        Ok(())
    }

    /// Takes the next step at once. A control must do what it says, so a question before that step is skipped.
    pub(super) fn take_by_hand(&mut self, player: &mut Player) {
        self.skip_to_result(player);
        self.is_asking = self.open_question().is_some();
        self.advance(player);
    }

    /// Whether an action does what the step's button would do.
    fn is_next_step(&self, player: &Player, action: &Action) -> bool {
        let Some((act, Some(index))) = self.next_place().filter(|next| next.0 == self.place.0) else { return false };
        let step = &self.lesson().acts[act].steps[index];
        let Some(next) = step.action.as_ref().filter(|_| step.goal.is_none()) else { return false };
        if self.has_open_goal() || self.is_on_detour(player) {
            return false;
        }
        let is_same = match action {
            Action::Run(json) | Action::Insert(json) => {
                course::read::json::<Vec<Command>>(json).is_ok_and(|given| gives(next, player, &given))
            }
            Action::Set(name, value) if next.settings.is_some() => {
                let effect = |settings: &Settings| (settings.apply(self.scenario()).ok(), settings.compare.clone());
                let switched = self.settings.switched(&Settings::default(), self.scenario(), name, value);
                let wanted = effect(&self.script().settings(Some(index)));
                wanted != effect(&self.settings) && switched.is_ok_and(|switched| effect(&switched) == wanted)
                    || next.by_hand.contains(&format!("{name}={value}"))
            }
            _ => false,
        };
        is_same
            || !next.by_hand.is_empty() && {
                let offers = at_once(self.script().offers(self.place.1, player));
                next.by_hand
                    .iter()
                    .any(|name| offered::find(&offers, name).is_some_and(|offer| offer.action == *action))
            }
    }

    /// Whether the learner has just run the next step's command line in the terminal.
    pub(super) fn has_typed_next_step(&self, player: &Player) -> bool {
        let entry = player.terminal.transcript().last().filter(|entry| Some(entry.number) != self.seen_entry);
        let line = || {
            self.act().steps.get(self.place.1.map_or(0, |step| step + 1))?.action.as_ref()?.console_line(&self.settings)
        };
        let is_free = !self.has_open_goal() && !self.is_asking && !player.terminal.is_busy();
        is_free && entry.is_some_and(|entry| line().is_some_and(|line| arguments(&line) == arguments(&entry.line)))
    }

    /// Whether the learner has changed the run.
    pub(super) fn is_on_detour(&self, player: &Player) -> bool {
        self.is_forked(player) || self.own != self.kept
    }

    /// Goes to the end of the step in the lesson's own run. Returns whether that undid something.
    pub(super) async fn return_to_lesson(&mut self, player: &mut Player) -> bool {
        let is_replayed = self.taken.attempt.as_ref().is_none_or(|attempt| attempt.is_solved);
        if is_replayed && !self.is_on_detour(player) {
            if self.step().is_some() || !player.runs.has_reached(self.taken.stop) {
                player.pause();
                player.runs.go_in_slices(self.taken.stop, None).await;
                self.sync(player);
            }
            return false;
        }
        let run_of = |player: &Player| {
            let commands = player.timeline(0).commands().iter().map(|timed| timed.command.clone());
            (player.timeline(0).scenario().clone(), commands.collect::<Vec<_>>(), player.sides())
        };
        // Later steps build on what the solution sets, whatever the embedding page has set.
        let mut solved = Settings::default();
        for (name, value) in self.step().iter().flat_map(|step| &step.goal).flat_map(|goal| goal.switches()) {
            solved.set(name, value).ok();
        }
        self.kept = binding::without(&self.kept, &solved, |_, _| true);
        let before = run_of(player);
        self.replay_to(player, self.place, self.kept.clone()).await.is_ok() && run_of(player) != before
    }

    /// Why the step's text is not true of what is on screen. Empty if it is.
    pub fn mismatches(&self, player: &Player) -> Vec<String> {
        let mut mismatches = self.bound.mismatches.clone();
        if self.step().is_some() && !self.has_open_goal() {
            if self.is_forked(player) {
                mismatches.push("the run has other commands".to_owned());
            } else if player.now() > self.taken.stop.time || player.now() < self.taken.start.time {
                mismatches.push("the playhead is outside the step".to_owned());
            }
        }
        mismatches
    }
}

/// Whether a step's button begins with these commands, itself or through the scenario's script.
fn gives(next: &StepAction, player: &Player, given: &[Command]) -> bool {
    let is_due = |at: u64| player.now().0 <= at && next.run_to.is_some_and(|until| at <= until.0);
    let scripted = player.timeline(0).scenario().script.iter().filter(|entry| is_due(entry.at.0));
    let commands = next.commands.iter().chain(scripted.map(|entry| &entry.command));
    next.settings.is_none() && !given.is_empty() && commands.take(given.len()).eq(given)
}

/// The tool and the options of a command line, in any order. Every bootstrap server leads to the same cluster.
fn arguments(line: &str) -> BTreeSet<String> {
    let words: Vec<&str> = line.split_whitespace().filter(|word| !["$", "\\"].contains(word)).collect();
    sorting::set(words.join(" ").split(" --").filter(|part| !part.starts_with("bootstrap-server")).map(str::to_owned))
}
