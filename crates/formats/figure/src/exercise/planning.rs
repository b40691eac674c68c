//! Decides when each section of an exercise begins and ends.
//!
//! Sections normally do not change the times of actions. An action is delayed only if an earlier result needs more
//! time. A section is one step, question or goal of an exercise.

use std::ops::Range;

use course::Diagnostic;
use engine::Duration;
use units::SECOND;

use super::answers::Scene;
use super::outline::SectionKind;
use super::progress::Progress;
use super::{Exercise, Move, RunExcerpt, Section, Task, answers, outline};
use crate::figure::Figure;
use crate::output::Compiled;
use crate::problem::{Checked, Place};
use crate::story::{Act, Story, When};

impl Exercise {
    /// Simulates an exercise, starting with the switch values in `choices`. `values` are those of the figure's view.
    ///
    /// # Errors
    ///
    /// Fails if the figure is invalid, a question does not have exactly one correct choice, or a goal has no solution.
    pub async fn new(
        figure: &Figure,
        choices: &[usize],
        values: &'static values::Section,
    ) -> Result<Exercise, Vec<Diagnostic>> {
        let outlines = outline::read(figure)?;
        if outlines.is_empty() {
            return Err(vec![Place::START.problem("This figure is not an exercise.", "Add a step, ask or goal line.")]);
        }
        let from = start_of_time_bar(figure, choices).await?;
        let mut exercise = Exercise { figure: figure.clone(), sections: Vec::new(), outlines, values, from };
        let mut choices = choices.to_vec();
        choices.resize(figure.switches().len(), 0);
        let mut progress = exercise.before(0, &choices).await?;
        for index in 0..exercise.outlines.len() {
            progress.play_above(exercise.outlines[index].lines.start).await?;
            let mut section = Box::pin(exercise.section(&mut progress, index, &choices)).await?;
            Box::pin(section.result.compiled.plot(values)).await?;
            // Before a section's actions, the value may not exist yet.
            if !matches!(section.task, Task::Step) {
                Box::pin(section.scene.compiled.plot(values)).await.ok();
            }
            if let Task::Goal { solution, .. } = &section.task {
                choices = Move::switched(&choices, solution);
            }
            exercise.sections.push(section);
        }
        Ok(exercise)
    }

    /// Plans a section, and adds its actions to `progress`.
    async fn section(&mut self, progress: &mut Progress, index: usize, choices: &[usize]) -> Checked<Section> {
        let scene = self.scene(progress, index, choices).await?;
        let text = self.outlines[index].head.text.text.clone();
        let mut section =
            Section { text, task: Task::Step, choices: choices.to_vec(), result: scene.clone(), scene, before: None };
        if self.outlines[index].is(SectionKind::Goal) {
            self.solve(progress, index, &mut section).await?;
            return Ok(section);
        }
        *progress = self.with_acts(progress, (index, usize::MAX), choices).await?;
        section.result = self.result(progress, index, &section).await?;
        let head = &self.outlines[index].head;
        if let Some(term) = &head.choices {
            let scene = match index {
                _ if !self.acts(progress.story(), index).is_empty() => Scene::BeforeActions,
                0 => Scene::Setup,
                _ => Scene::PreviousResult,
            };
            section.task = self.question(term, &section, scene).await?;
            // A picture that appears only with the answer plays the last action, which the learner has not seen.
            if scene == Scene::Setup && matches!(section.task, Task::Ask { hides_scene: true, .. }) {
                let Compiled { from, until, last_action, .. } = &section.result.compiled;
                section.result.start = Duration(last_action.start.saturating_sub(1).clamp(from.0, until.0));
            }
        } else if head.is_answered_in_words() {
            section.task = answers::in_words(&head.written_choices);
        }
        Ok(section)
    }

    /// Simulates up to a section's first action, and assigns a time to that action if necessary.
    async fn scene(&mut self, progress: &Progress, index: usize, choices: &[usize]) -> Checked<RunExcerpt> {
        let story = progress.story();
        let run = self.settle(progress, index).await?;
        let before = self.sections.last().map(|section| section.result.compiled.until.0);
        let is_goal = self.outlines[index].is(SectionKind::Goal);
        // A first question is about the actions above it, so they must have happened.
        let is_about_setup = before.is_none() && self.outlines[index].is(SectionKind::Question);
        let end = match self.acts(story, index).first() {
            // A value is left to predict, so its picture stops before the timeouts expire.
            None if is_about_setup && self.outlines[index].head.choices.is_some() => {
                self.end(story, index, run.at.0).min(run.last_action.end + SECOND)
            }
            None if is_goal || is_about_setup => self.end(story, index, run.at.0.max(before.unwrap_or(0))),
            None => before.unwrap_or(run.last_action.start.saturating_sub(1)),
            Some(&Act { when: When::At(time), place, .. }) => {
                let is_own =
                    story.acts.iter().any(|act| (self.outlines[0].lines.start..place.line).contains(&act.place.line));
                if is_own && time <= run.last_action.start {
                    let due = units::duration(run.last_action.start);
                    let message = format!("This action must come after the one above it, which is at {due}.");
                    return Err(vec![
                        place.problem(message, "Use a later time here, or an earlier time for the previous action."),
                    ]);
                }
                time.saturating_sub(1)
            }
            Some(first) => {
                let usual = self.with_acts(progress, (index, 1), choices).await?.start_of_last_action().await?;
                let waits_for_groups = !self.outlines[index].is(SectionKind::Step)
                    && !story.consumers.is_empty()
                    && story.acts[0].place == first.place;
                let earliest = before.map_or(if waits_for_groups { SECOND } else { 0 }, |end| end + 1);
                // The learner's first action always happens at the same time, no matter which action it is.
                self.outlines[index].begins = (is_goal || earliest > usual).then_some(usual.max(earliest));
                usual.max(earliest).saturating_sub(1)
            }
        };
        Ok(self.excerpt(&run, end..end))
    }

    /// Simulates up to the end of a step or a question.
    async fn result(&self, progress: &Progress, index: usize, section: &Section) -> Checked<RunExcerpt> {
        let (outline, choices) = (&self.outlines[index], &section.choices);
        let story = progress.story();
        let run = progress.result(&self.figure, index, outline.until.as_ref()).await?;
        let start = section.scene.compiled.until.0;
        if let Some(until) = &outline.until {
            self.check_end(story, index, start..run.until.0, until.place).map_err(|problem| vec![problem])?;
            return Ok(self.excerpt(&run, start..self.end_by(story, index, run.until.0)));
        }
        let until = |time: u64| self.excerpt(&run, start..self.end(story, index, time.max(start)));
        let may_end_early = outline.is(SectionKind::Step) && index + 1 < self.outlines.len();
        if may_end_early && self.acts(story, index).last().is_some_and(|act| !act.is_stream()) {
            let next = match self.acts(story, index + 1).is_empty() {
                true => run.last_action.end + SECOND,
                false => self.with_acts(progress, (index + 1, 1), choices).await?.start_of_last_action().await?,
            };
            let early = until(next.saturating_sub(1));
            if next > run.at.0 || self.unmet(&outline.lines, choices, &early).await.is_empty() {
                return Ok(early);
            }
        }
        Ok(until(run.at.0))
    }

    /// Checks that a step's `until` lies between its start and the next action that has a time.
    fn check_end(&self, story: &Story, index: usize, span: Range<u64>, place: Place) -> Result<(), Diagnostic> {
        if span.end < span.start {
            let message = format!("This step begins at {}, so it cannot end earlier.", units::duration(span.start + 1));
            return Err(place.problem(message, "Use a later time. It is measured from the start of the figure."));
        }
        match self.next_action(story, index) {
            Some((_, Act { when: When::At(due), .. })) if due < span.end => {
                let message =
                    format!("This step must end before the next action, which is at {}.", units::duration(due));
                Err(place.problem(message, "Use an earlier time here, or a later time for that action."))
            }
            _ => Ok(()),
        }
    }
}

/// A timeline skips the quiet time before its first action, and only a simulation can show when that is.
async fn start_of_time_bar(figure: &Figure, choices: &[usize]) -> Checked<u64> {
    let story = figure.sides(choices)?.swap_remove(0);
    match story.options.of_figure().from {
        Some(from) => Ok(from.value),
        None if story.view_id() == "timeline" => Ok(figure.compile_in_slices(choices).await?.from.0),
        None => Ok(0),
    }
}
