//! Plays the sides of an exercise section by section, so that no section simulates the earlier ones again.

use std::fmt;
use std::rc::Rc;

use crate::compile::{self, Rehearsal};
use crate::figure::Figure;
use crate::options::Setting;
use crate::output::Compiled;
use crate::problem::{Checked, Reporter};
use crate::story::{Act, Story, When};

/// Picks actions from one side of a figure.
pub type Pick<'a> = &'a dyn Fn(&Story) -> Vec<Act>;

/// A figure that has been given some of its actions.
#[derive(Clone)]
pub struct Progress {
    stories: Rc<[Story]>,
    rehearsals: Vec<Rehearsal>,
}

impl fmt::Debug for Progress {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.debug_struct("Progress").finish_non_exhaustive()
    }
}

impl Progress {
    /// Starts the figure with these switch values and these first actions.
    pub async fn new(figure: &Figure, choices: &[usize], first: Pick<'_>) -> Checked<Progress> {
        let stories = figure.sides(choices)?;
        compile::check(&stories, &mut Reporter::default())?;
        let mut rehearsals = Vec::new();
        for story in &stories {
            let rehearsal = Rehearsal::new(Rc::new(story.clone()), None, &first(story)).await;
            rehearsals.push(rehearsal.map_err(|error| vec![error])?);
        }
        Ok(Progress { stories: stories.into(), rehearsals })
    }

    /// The first side, which decides when the sections begin and end.
    pub fn story(&self) -> &Story {
        &self.stories[0]
    }

    /// Returns a copy that has more actions to play.
    pub fn with(&self, more: Pick<'_>) -> Progress {
        let mut progress = self.clone();
        for (story, rehearsal) in self.stories.iter().zip(&mut progress.rehearsals) {
            rehearsal.add(&more(story));
        }
        progress
    }

    /// Plays its actions, except those that an action from `line` on will come before.
    pub async fn play_above(&mut self, line: usize) -> Checked<()> {
        for (story, rehearsal) in self.stories.iter().zip(&mut self.rehearsals) {
            let later = story.acts.iter().filter(|act| act.place.line >= line);
            let times = later.filter_map(|act| if let When::At(time) = act.when { Some(time) } else { None });
            rehearsal.play(times.min().unwrap_or(u64::MAX)).await.map_err(|error| vec![error])?;
        }
        Ok(())
    }

    /// Returns when the last action of the first side begins.
    pub async fn start_of_last_action(mut self) -> Checked<u64> {
        self.rehearsals[0].play(u64::MAX).await.map_err(|error| vec![error])?;
        Ok(self.rehearsals[0].last_action().start)
    }

    /// Runs a copy until the simulation settles. The figure's `at` and `until` apply only to its last section, and
    /// a step's own `until` replaces them.
    pub async fn result(&self, figure: &Figure, section: usize, until: Option<&Rc<Setting>>) -> Checked<Compiled> {
        let mut stories = self.stories.to_vec();
        let mut report = Reporter { errors: Vec::new(), warnings: figure.warnings().to_vec() };
        let mut rehearsed = Vec::new();
        for (story, rehearsal) in stories.iter_mut().zip(&self.rehearsals) {
            if until.is_some() || section + 1 < story.section_lines.len() {
                story.options.0.retain(|option| !matches!(&*option.name, "at" | "until"));
                story.options.0.extend(until.cloned());
            }
            compile::check(std::slice::from_ref(story), &mut report)?;
            let side = rehearsal.clone().finish(Rc::new(story.clone()), &mut report).await;
            rehearsed.push(report.take(side));
        }
        compile::assemble(&stories, rehearsed, (&figure.variants, Some(section)), report)
    }
}
