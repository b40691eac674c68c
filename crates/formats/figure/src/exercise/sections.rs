//! Gives a figure the actions of one section after another.

use super::Exercise;
use super::outline::SectionKind;
use super::progress::Progress;
use crate::output::Compiled;
use crate::problem::Checked;
use crate::story::{Act, Story, When};

impl Exercise {
    /// Returns the actions of a section, with the planned start time applied.
    pub(super) fn acts(&self, story: &Story, section: usize) -> Vec<Act> {
        let outline = &self.outlines[section];
        let mut acts = Vec::from_iter(story.acts.iter().filter(|it| outline.lines.contains(&it.place.line)).cloned());
        if !self.is_opening_step(section) {
            // Make each stream start after the previous action. By default, a producer's first stream starts at time 0.
            let streams = acts.iter_mut().filter(|act| act.is_stream() && act.when == When::NextLine);
            streams.for_each(|act| act.when = When::Chained);
        }
        if let (Some(first), Some(time)) = (acts.first_mut(), outline.begins) {
            first.when = When::At(time);
        }
        acts
    }

    fn is_opening_step(&self, section: usize) -> bool {
        section == 0 && self.outlines[0].is(SectionKind::Step)
    }

    /// The actions above the first section.
    fn setup(&self, story: &Story) -> Vec<Act> {
        story.acts.iter().filter(|act| act.place.line < self.outlines[0].lines.start).cloned().collect()
    }

    /// Plays the figure from its start to the beginning of a section, with these switch values.
    pub(super) async fn before(&self, section: usize, choices: &[usize]) -> Checked<Progress> {
        let earlier = |story: &Story| {
            let sections = (0..section).flat_map(|earlier| self.acts(story, earlier));
            self.setup(story).into_iter().chain(sections).collect()
        };
        let mut progress = Progress::new(&self.figure, choices, &earlier).await?;
        progress.play_above(self.outlines[section].lines.start).await?;
        Ok(progress)
    }

    /// Returns a copy of `before` with up to `count` actions of a section.
    pub(super) async fn with_acts(
        &self,
        before: &Progress,
        (section, count): (usize, usize),
        choices: &[usize],
    ) -> Checked<Progress> {
        let own = |story: &Story| Vec::from_iter(self.acts(story, section).into_iter().take(count));
        if !self.is_opening_step(section) {
            return Ok(before.with(&own));
        }
        // A stream in this step may become part of the initial state.
        Progress::new(&self.figure, choices, &|story| [self.setup(story), own(story)].concat()).await
    }

    /// Runs a copy of the figure until the simulation settles after a section.
    pub(super) async fn settle(&self, progress: &Progress, section: usize) -> Checked<Compiled> {
        progress.result(&self.figure, section, None).await
    }
}
