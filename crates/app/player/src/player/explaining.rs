//! What the "Why?" button and its panel need from a player.

use std::rc::Rc;

use explain::Explanation;

use super::Player;

impl Player {
    /// Gives the pictures on screen their "Why?" button. Compared runs have none, because each has its own story.
    pub fn set_offers_why(&mut self, offers_why: bool) {
        let is_single = self.sides() == 1;
        self.viewport().set_offers_why(offers_why && is_single);
    }

    /// Whether an explanation may be shown now. It may not while it would give away a question or a goal.
    pub fn may_explain(&self) -> bool {
        self.viewport().may_explain()
    }

    /// What is going on in the picture on screen, most important first. `None` until the view is loaded.
    pub fn explanations(&self) -> Option<Rc<[Explanation]>> {
        self.prepared().explanations()
    }

    /// Lets the most important explanation lead again, so that the headline reports the effect of a new action.
    pub fn forget_chosen_explanation(&mut self) {
        let mut subject = self.subject.clone();
        subject.options.explanation = None;
        self.set_subject(subject);
    }
}
