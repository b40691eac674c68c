//! Simulates a learner's attempts at a goal, and finds the goal's solution.
//! A goal is a task in an exercise, which the learner solves by acting on the simulation.

use course::Diagnostic;
use moves::actions::Verb;

use super::offers::{self, Offer};
use super::progress::Progress;
use super::{Exercise, Move, RunExcerpt, Section, Task, outline};
use crate::problem::Checked;
use crate::story::{Act, When};
use crate::{compile, limits};

/// Of more combinations of switch values, only the nearest are combined with a further switch.
const COMBINATIONS_MAX: usize = 512;

impl Exercise {
    /// Simulates the learner's actions. The goal is met if its `expect` lines are true once the simulation settles. If
    /// the goal is not met, the returned run ends at the time of the next action.
    ///
    /// # Errors
    ///
    /// Fails if the last action is not possible.
    pub async fn attempt(&self, index: usize, moves: &[Move]) -> Checked<RunExcerpt> {
        let mut excerpt = Box::pin(self.play_moves(index, moves)).await?;
        // The learner's run may lack what the chart is about, and is then drawn without it.
        Box::pin(excerpt.compiled.plot(self.values)).await.ok();
        Ok(excerpt)
    }

    async fn play_moves(&self, index: usize, moves: &[Move]) -> Checked<RunExcerpt> {
        let (section, outline) = (&self.sections[index], &self.outlines[index]);
        let (Task::Goal { offers, solution, .. }, Some(last)) = (&section.task, moves.last()) else {
            return Ok(section.scene.clone());
        };
        let choices = Move::switched(&section.choices, moves);
        let before = self.before_goal(index, section, &choices).await?;
        let story = before.story();
        let written = self.acts(story, index);
        let made = Vec::from_iter(pressed(moves).filter_map(|offer| offers.get(offer)));
        let acts = timed(&made, &written, outline);
        let run = self.settle(&before.with(&|_| acts.clone()), index).await?;
        let is_action = matches!(last, Move::Act(_));
        if let Some(act) = acts.last().filter(|_| is_action && !pressed(moves).eq(pressed(solution).take(made.len()))) {
            let is_about_it = |it: &&Diagnostic| (it.line, it.column) == (Some(act.place.line), Some(act.place.column));
            run.warnings.iter().find(is_about_it).map_or(Ok(()), |warning| Err(vec![warning.clone()]))?;
        }
        let start = if is_action { run.last_action.start.saturating_sub(1) } else { 0 };
        let (opened, rest) = (section.scene.compiled.until.0, self.end(story, index, run.at.0));
        let rested = self.excerpt(&run, start..rest);
        if self.unmet(&outline.lines, &choices, &rested).await.is_empty() {
            return Ok(RunExcerpt { meets_goal: true, ..rested });
        }
        let end = match (acts.last(), written.get(acts.len())) {
            (None, None) => rest,
            (None, Some(_)) => opened,
            (Some(_), Some(&Act { when: When::At(next), .. })) if next > run.last_action.end => next - 1,
            (Some(act), next) => {
                let (pause, _) = compile::gap(act, next.unwrap_or(&Act { when: When::NextLine, ..act.clone() }));
                run.last_action.end.max(run.last_action.start + pause.saturating_sub(1))
            }
        };
        Ok(self.excerpt(&run, start..end))
    }

    /// Returns the figure at the beginning of a goal. Only other switch values make it start over.
    pub(super) async fn before_goal(&self, index: usize, section: &Section, choices: &[usize]) -> Checked<Progress> {
        match &section.before {
            Some(before) if choices == section.choices => Ok(before.clone()),
            _ => self.before(index, choices).await,
        }
    }

    /// Finds the solution of a goal: the fewest possible switch changes, followed by the section's actions. Afterward,
    /// `progress` has that solution.
    pub(super) async fn solve(&self, progress: &mut Progress, index: usize, section: &mut Section) -> Checked<()> {
        section.before = Some(progress.clone());
        let story = &progress.story().clone();
        let (outline, acts) = (&self.outlines[index], self.acts(story, index));
        self.check_means(outline, &acts).map_err(|problem| vec![problem])?;
        let offers = offers::around(story, &acts);
        let needed = acts.iter().flat_map(offers::singly).map(|act| Offer::new(story, act));
        let presses = Vec::from_iter(needed.filter_map(|it| offers.iter().position(|offer| offer.is_same(&it))));
        let (settings, mut reasons) = (self.settings(&section.choices), None);
        for switches in settings.iter().take(limits::SETTINGS) {
            let choices = Move::switched(&section.choices, switches);
            let tried = async || {
                let solved = self.before_goal(index, section, &choices).await?.with(&|story| self.acts(story, index));
                Ok((self.settle(&solved, index).await?, solved))
            };
            let (run, solved) = match tried().await {
                Ok(tried) => tried,
                Err(errors) if switches.is_empty() => return Err(errors),
                // Some combinations of switch values are invalid.
                Err(_) => continue,
            };
            let excerpt = self.excerpt(&run, section.scene.start.0..self.end(story, index, run.at.0));
            let unmet = self.unmet(&outline.lines, &choices, &excerpt).await;
            if unmet.is_empty() {
                let solution = Vec::from_iter(switches.iter().copied().chain(presses.into_iter().map(Move::Act)));
                if solution.is_empty() {
                    let hint = "Reorder the values of the switches, so that their first values do not meet the goal.";
                    return Err(vec![
                        outline.head.place.problem("This goal is met even if the learner does nothing.", hint),
                    ]);
                }
                section.task = Task::Goal { hint: outline.hint.clone(), offers, solution };
                section.result = RunExcerpt { meets_goal: true, ..excerpt };
                *progress = solved;
                return Ok(());
            }
            reasons.get_or_insert([unmet, run.warnings].concat());
        }
        let (message, hint) = match acts.is_empty() {
            _ if settings.len() > limits::SETTINGS => {
                ("The switches have too many combinations, so this goal cannot be checked.", "Remove some values.")
            }
            true => (
                "No combination of switch values meets this goal.",
                "Add a switch value that meets the goal, or write the solution's actions below the goal.",
            ),
            false => {
                ("The solution does not meet this goal.", "Correct the actions or the expect line below the goal.")
            }
        };
        Err([vec![outline.head.place.problem(message, hint)], reasons.unwrap_or_default()].concat())
    }

    fn check_means(&self, goal: &outline::Outline, acts: &[Act]) -> Result<(), Diagnostic> {
        if acts.is_empty() && self.figure.switches().is_empty() {
            let hint =
                "Write the solution's actions below the goal, or add a switch to the figure, as in acks=1 | all.";
            return Err(goal
                .head
                .place
                .problem("This goal has no solution, so there is nothing for a learner to do.", hint));
        }
        let terms = outline::statements(&self.figure, &goal.lines).filter(|it| !it.is_expectation());
        let mut varied = terms.flat_map(|it| &it.terms).filter(|term| term.values.len() > 1);
        varied.find(|term| acts.iter().any(|act| act.place.line == term.place.line)).map_or(Ok(()), |term| {
            let hint = "Keep only the correct value. To let the learner choose, move this line above the goal.";
            Err(term.place.problem("The actions of a solution cannot use \"|\" or \"vs\".", hint))
        })
    }

    /// Returns combinations of switch values. Those that differ least from `choices` come first.
    fn settings(&self, choices: &[usize]) -> Vec<Vec<Move>> {
        let mut settings = vec![Vec::new()];
        for (index, switch) in self.figure.switches().iter().enumerate() {
            if settings.len() > COMBINATIONS_MAX {
                settings.sort_by_key(|settings| settings.len());
                settings.truncate(limits::SETTINGS + 1);
            }
            for earlier in settings.clone() {
                let others = (0..switch.values.len()).filter(|value| *value != choices[index]);
                settings.extend(others.map(|value| [&earlier[..], &[Move::Switch(index, value)]].concat()));
            }
        }
        settings.sort_by_key(|settings| settings.len());
        settings
    }
}

fn pressed(moves: &[Move]) -> impl Iterator<Item = usize> {
    moves.iter().filter_map(|made| if let Move::Act(offer) = made { Some(*offer) } else { None })
}

/// Schedules the learner's actions. A learner cannot choose times, so the times are copied from the solution. If the
/// learner adds a wait, each later action simply follows the previous action.
fn timed(made: &[&Offer], written: &[Act], goal: &outline::Outline) -> Vec<Act> {
    let (mut acts, mut is_in_step) = (Vec::<Act>::new(), true);
    for offer in made {
        let room = acts.len().checked_sub(1).and_then(|last| written.get(last)).map_or(0, |act| act.subjects.len());
        let is_wait = offer.act.verb.does == Verb::Wait;
        if let Some(last) = acts.last_mut().filter(|last| last.subjects.len() < room && !is_wait)
            && (last.role, offers::english_label(last)) == (offer.act.role, offers::english_label(&offer.act))
            && !last.subjects.contains(&offer.act.subjects[0])
        {
            last.subjects.extend_from_slice(&offer.act.subjects);
            continue;
        }
        let model = written.get(acts.len()).filter(|_| is_in_step);
        is_in_step &= !is_wait || model.is_some_and(|act| act.verb.does == Verb::Wait);
        // Diagnostics are deduplicated by position, so each action needs a unique position.
        let mut place = goal.head.place;
        place.column += acts.len();
        acts.push(Act { place, when: model.map_or(When::NextLine, |act| act.when), ..offer.act.clone() });
    }
    acts
}
