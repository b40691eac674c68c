//! A lesson in a widget: opening at a time, and playing without the text.

use engine::Time;

use super::opening::Opening;
use super::runner::LessonRunner;
use super::script::restarts;
use crate::player::Player;

impl Opening {
    /// The id of the step of a custom lesson that plays up to a time. It does not pass a question, a goal, a restart or
    /// a step whose end is not written down, so nothing has to be loaded or simulated to find it.
    pub fn step_at(&self, time: Time) -> Option<String> {
        if !self.lesson.is_custom() {
            return None;
        }
        let act = self.find(self.act.as_deref(), None).ok()?.act;
        let mut now = Time::ZERO;
        let mut found = None;
        for step in &self.lesson.acts[act].steps {
            if now >= time || step.ask.is_some() || step.goal.is_some() || (now > Time::ZERO && restarts(step)) {
                break;
            }
            let Some(action) = &step.action else { continue };
            found = Some(step.id.clone());
            let is_open_ended = action.run || action.step_to.is_some();
            now = action.run_to.map_or(if is_open_ended { time } else { now }, |until| now.max(Time(until.0)));
        }
        found
    }
}

impl LessonRunner {
    /// Whether the lesson is one picture with a caption, so that no button has anywhere to lead.
    pub fn is_one_picture(&self) -> bool {
        let lesson = self.lesson();
        let opens_on_it = self.stage.opening.step.is_some() || self.stage.opening.first_place(0) == self.stage.place;
        self.stage.is_on_only_step() && opens_on_it && lesson.takeaway.is_empty() && lesson.practice.is_none()
    }

    /// The play button of a paused lesson whose text is hidden: it leads from step to step, and then starts again.
    pub fn play_next_step(&mut self, player: &mut Player) {
        let is_custom = self.lesson().is_custom();
        if is_custom && self.goal.is_none() {
            // No text describes the lesson's own run, so the reader's switches stay.
            self.stage.detour.kept = self.stage.detour.own.clone();
            self.stage.opening.settings = self.stage.detour.own.clone();
        }
        let is_over =
            |id: &str| self.progress().is_complete(&self.lesson().slug, id) && (!is_custom || self.has_ended(player));
        let is_under_way = self.step().is_some_and(|step| step.goal.is_none() && !is_over(&step.id));
        if self.act().steps.is_empty() || is_under_way || self.stage.is_on_only_step() {
            return self.toggle_play(player);
        }
        if self.page(player).next.is_none() {
            self.forget(player);
            if !is_custom {
                return;
            }
        }
        self.advance(player);
        // A prediction cannot be asked without the text, so it is skipped.
        if self.page(player).question.is_some() {
            self.advance(player);
        }
    }
}
