//! Additional validation of an exercise. The `check` command runs it, but playing the exercise does not.

use course::Diagnostic;
use units::SECOND;

use super::outline::SectionKind;
use super::{Exercise, Section, Task, offers, outline};
use crate::problem::{Checked, Reporter};
use crate::story::{Act, When};

/// The waits that must not be enough to meet a goal: one press of Wait, and a wait beyond the default timeouts.
const WAITS: [u64; 2] = [10 * SECOND, 330 * SECOND];

impl Exercise {
    /// Checks that the `expect` lines are true and that every goal requires an action. Returns all warnings.
    ///
    /// # Errors
    ///
    /// Returns the errors, followed by the warnings.
    pub async fn check(&self) -> Result<Vec<Diagnostic>, Vec<Diagnostic>> {
        let mut report = Reporter::default();
        self.failed_expectations().await.into_iter().for_each(|error| report.error(error));
        for (index, section) in self.sections.iter().enumerate() {
            self.check_goal(index, section).await.err().into_iter().flatten().for_each(|error| report.error(error));
        }
        for choices in self.figure.variants.samples().iter().skip(1) {
            let (Ok(errors) | Err(errors)) = self.check_switch(choices).await;
            errors.into_iter().for_each(|error| report.error(error));
        }
        self.warnings().iter().for_each(|warning| report.warn(warning.clone()));
        let is_fixed = !self.figure.switches().is_empty() && !self.outlines.iter().any(|it| it.is(SectionKind::Goal));
        if let Some(ask) = self.outlines.iter().find(|outline| is_fixed && outline.is(SectionKind::Question)) {
            let message = "Without a goal, a figure with a question uses only the first value of each switch (a | b).";
            report.warn(ask.head.place.problem(message, "Keep only one value of each switch, or add a goal."));
        }
        let warnings = report.warnings.clone();
        report.finish().map_err(|errors| [errors, warnings].concat())
    }

    /// Returns the warnings from parsing the text and from simulating the whole exercise.
    pub fn warnings(&self) -> &[Diagnostic] {
        self.sections.last().map_or(&[], |section| &section.result.compiled.warnings)
    }

    async fn failed_expectations(&self) -> Vec<Diagnostic> {
        let first = &self.sections[0];
        let has_actions = first.scene.compiled.last_action != first.result.compiled.last_action;
        let scene = if has_actions || self.outlines[0].is(SectionKind::Goal) { &first.scene } else { &first.result };
        let mut failed = self.unmet(&(0..self.outlines[0].lines.start), &first.choices, scene).await;
        for (outline, section) in self.outlines.iter().zip(&self.sections).filter(|(it, _)| !it.is(SectionKind::Goal)) {
            failed.extend(self.unmet(&outline.lines, &section.choices, &section.result).await);
        }
        failed
    }

    /// Checks the exercise with one switch set to a non-default value. That value is the last entry of `choices`.
    async fn check_switch(&self, choices: &[usize]) -> Checked<Vec<Diagnostic>> {
        if self.figure.points() > 0 {
            return self.figure.compile_in_slices(choices).await.map(|_| Vec::new());
        }
        let mut failed = Exercise::new(&self.figure, choices, self.values).await?.failed_expectations().await;
        let terms = outline::expectations(&self.figure, &(0..usize::MAX));
        let values = terms.iter().filter(|term| term.switch == Some(choices.len() - 1)).flat_map(|term| &term.values);
        let places = Vec::from_iter(values.map(|value| (Some(value.place.line), Some(value.place.column))));
        failed.retain(|error| places.contains(&(error.line, error.column)));
        Ok(failed)
    }

    async fn check_goal(&self, index: usize, section: &Section) -> Checked<()> {
        let Task::Goal { solution, offers, .. } = &section.task else { return Ok(()) };
        let (outline, choices) = (&self.outlines[index], &section.choices);
        let place = outline.head.place;
        let before = self.before_goal(index, section, choices).await?;
        let when = When::At(section.scene.compiled.until.0);
        for time in [0].into_iter().chain(WAITS) {
            let acts = Vec::from_iter(offers::wait(time, place).map(|wait| Act { when, ..wait }));
            // If this wait exceeds a figure's limits, the learner cannot wait that long either.
            let Ok(run) = self.settle(&before.with(&|_| acts.clone()), index).await else { break };
            let excerpt = self.excerpt(&run, 0..self.end(before.story(), index, run.at.0));
            if self.unmet(&outline.lines, choices, &excerpt).await.is_empty() {
                let hint =
                    "Expect a result that requires an action, or set a time limit with until= on the first line.";
                return Err(vec![place.problem("This goal is met even if the learner does nothing.", hint)]);
            }
        }
        if offers.is_empty() || self.attempt(index, solution).await?.meets_goal {
            return Ok(());
        }
        let hint = "Write each action of the solution with a time and a single name, as in: 5s broker-2 crash";
        Err(vec![
            place.problem("The solution does not meet this goal when a learner performs its actions one by one.", hint),
        ])
    }
}
