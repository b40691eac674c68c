//! Cuts the run of an exercise at the end of a section, and reads its values there.

use std::ops::Range;

use course::Diagnostic;
use engine::Duration;

use super::outline::expectations;
use super::{Exercise, RunExcerpt};
use crate::expect;
use crate::output::Compiled;
use crate::problem::Reporter;
use crate::readings::Readings;
use crate::story::{Act, Story, When};
use crate::syntax::Picked;

impl Exercise {
    /// Returns the first action after `section`, and the index of the section that contains that action.
    pub(super) fn next_action(&self, story: &Story, section: usize) -> Option<(usize, Act)> {
        let act = story.acts.iter().find(|act| act.place.line >= self.outlines[section].lines.end)?;
        Some((self.outlines.iter().position(|it| it.lines.contains(&act.place.line))?, act.clone()))
    }

    /// Returns a section's end time, which defaults to `time`. If the next action has an explicit time, the section may
    /// end just before that action instead.
    pub(super) fn end(&self, story: &Story, section: usize, time: u64) -> u64 {
        match self.next_action(story, section) {
            Some((next, Act { when: When::At(due), .. })) if next == section + 1 || due <= time => {
                due.saturating_sub(1)
            }
            _ => time,
        }
    }

    /// Returns `time`, or the instant before it if the next section's first action is due then.
    pub(super) fn end_by(&self, story: &Story, section: usize, time: u64) -> u64 {
        self.end(story, section, time).min(time)
    }

    /// Cuts a simulation run to a time range.
    pub(super) fn excerpt(&self, run: &Compiled, Range { start, end }: Range<u64>) -> RunExcerpt {
        let from = if self.from <= end { self.from } else { 0 };
        let mut compiled = Compiled { from: Duration(from), at: Duration(end), until: Duration(end), ..run.clone() };
        compiled.runs.iter_mut().for_each(|run| run.scenario.duration = Some(Duration(end.max(1_000))));
        RunExcerpt { compiled, start: Duration(start.clamp(from, end)), meets_goal: false }
    }

    pub(super) async fn read<'a>(&self, excerpt: &'a RunExcerpt, side: usize, names: &[&str]) -> Readings<'a> {
        Readings::new(self.figure.view(), self.values, (&excerpt.compiled, side), names).await
    }

    /// Returns an error for each `expect` line within `lines` that is false at the end of `excerpt`.
    pub(super) async fn unmet(&self, lines: &Range<usize>, choices: &[usize], excerpt: &RunExcerpt) -> Vec<Diagnostic> {
        let (terms, mut report) = (expectations(&self.figure, lines), Reporter::default());
        let names = Vec::from_iter(terms.iter().map(|term| term.name.as_str()));
        let runs = &excerpt.compiled.runs;
        for (side, run) in runs.iter().enumerate() {
            let expected = Vec::from_iter(terms.iter().map(|term| Picked::new(term, choices, side)));
            let title = (runs.len() > 1).then_some(run.title.as_str());
            expect::compare(&expected, &self.read(excerpt, side, &names).await, title, &mut report);
        }
        report.errors
    }
}
