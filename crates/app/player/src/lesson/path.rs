//! The order in which a lesson's steps are visited.
//! A lesson consists of acts, and each act is a sequence of steps in one scenario.

use course::Step;
use messages::tr;

use super::opening::Opening;
use super::place::Place;
use super::script::restarts;

/// The sequence of a lesson's steps, together with the current position in it.
pub(super) struct Path<'a> {
    pub opening: &'a Opening,
    pub place: Place,
}

impl<'a> Path<'a> {
    /// Returns the steps of all non-optional acts. If the current act is optional or shown alone, returns its steps.
    pub fn places(&self) -> Vec<Place> {
        let acts = &self.opening.lesson.acts;
        let is_alone = self.opening.only_act || acts[self.place.act].deeper;
        let is_on_path = |act: &usize| *act == self.place.act || (!is_alone && !acts[*act].deeper);
        let places = |act: usize| {
            let introduction = Some(self.opening.first_place(act)).filter(|place| place.step.is_none());
            introduction.into_iter().chain((0..acts[act].steps.len()).map(move |step| Place { act, step: Some(step) }))
        };
        (0..acts.len()).filter(is_on_path).flat_map(places).collect()
    }

    pub fn next(&self) -> Option<Place> {
        self.places().into_iter().find(|place| *place > self.place)
    }

    pub fn previous(&self) -> Option<Place> {
        self.places().into_iter().rev().find(|place| *place < self.place)
    }

    pub fn next_step(&self) -> Option<&'a Step> {
        let Place { act, step } = self.next()?;
        self.opening.lesson.acts[act].steps.get(step?)
    }

    /// Whether the next step starts the simulation again.
    pub fn starts_new_run(&self) -> bool {
        self.next().is_some_and(|next| next.act != self.place.act) || self.next_step().is_some_and(restarts)
    }

    /// Returns the author's label for the step's button, before its placeholders are filled in. It may be empty.
    pub fn next_label(&self) -> String {
        self.next_step().and_then(|step| step.action.as_ref()).map(|action| action.label.clone()).unwrap_or_default()
    }

    /// Returns the label of the step's button if the author wrote none.
    pub fn default_label(&self) -> String {
        match self.next() {
            Some(Place { act, .. }) if act != self.place.act => {
                tr!("Next: {title}", title = self.opening.lesson.acts[act].plain_title())
            }
            _ => tr!("Continue").to_owned(),
        }
    }
}
