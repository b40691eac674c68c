//! Binds a step's text to a run: to the one on screen while the text is true of it, and otherwise to the lesson's.

use std::rc::Rc;

use course::Settings;
use engine::Snapshot;
use picture::Picture;
use slices::pause;
use views::View;

use super::binding::{self, Bindings, BoundText, Sources};
use super::runner::LessonRunner;
use crate::player::Player;
use crate::position::Position;

/// A copy of a run at one position, in the view that the step is written for.
pub(super) struct Observed {
    pub player: Player,
    picture: Option<Rc<Picture>>,
    snapshot: Snapshot,
}

impl Observed {
    pub fn sources<'a>(&'a self, settings: &'a Settings) -> Sources<'a> {
        let run = self.player.timeline(0);
        Sources {
            picture: self.picture.as_deref(),
            snapshot: &self.snapshot,
            audit: run.observer().audit(),
            settings,
            scenario: run.scenario(),
            selection: self.player.subject().selection.as_deref(),
        }
    }
}

impl LessonRunner {
    pub(super) async fn observe(&self, player: &Player, position: Position) -> Observed {
        let view = self.written_view(player);
        let mut copy = player.copy_in_view(view);
        copy.set_subject(self.subject_of_text(player.subject()));
        copy.runs.go_in_slices(position, None).await;
        // In the rehearsal, the end of that instant would include the commands of the next step.
        let position = copy.runs.position();
        let is_shown = player.view() == view && copy.subject() == player.subject();
        let picture = (if is_shown { player } else { &copy }).picture_at(position).await;
        pause().await;
        Observed { snapshot: copy.snapshot(0, 64), picture, player: copy }
    }

    /// Binds the step's text to its own view at its end, and then shows `shown`.
    pub(super) async fn bind_text(&mut self, player: &mut Player, shown: View) {
        player.set_view(shown);
        let view = self.written_view(player);
        self.missing_view = view.definition().is_none().then_some(view);
        let mut bound = BoundText { next_label: self.next_action_label(), ..BoundText::default() };
        // An introduction has only its button to bind.
        if (self.step().is_some() || bound.next_label.contains(['{', '}'])) && !self.has_open_goal() {
            bound = self.bound_to(player, self.taken.stop, &self.settings).await;
        }
        let is_goal = self.goal.is_some();
        let is_unchanged = self.own == self.kept
            && !self.is_forked(player)
            && !self.has_own_solution()
            && self.step().is_some_and(|step| is_goal || step.select == player.subject().selection);
        if self.lesson().is_own && is_unchanged && self.missing_view.is_none() {
            // An unknown name is a typo or plain text, such as `orders-{shard}`. The page reports it.
            bound.mismatches.clone_from(&bound.false_claims);
        }
        let Ok(script) = self.opening.script(self.place.0, &self.own) else { return };
        let changed = binding::changed_settings(script.scenario, &script.written_settings(self.place.1), &self.own);
        let is_followed = |name: &String| is_goal || self.step().is_none_or(|step| step.follows.contains(name));
        bound
            .mismatches
            .extend(changed.iter().filter(|name| !is_followed(name)).map(|name| format!("{name} was changed")));
        self.bound = bound;
        if self.step().is_none() || self.has_open_goal() || self.missing_view.is_some() {
            return;
        }
        if is_unchanged && (self.bound.mismatches.is_empty() || self.own == Settings::default()) {
            self.lesson_text = Some(self.bound.clone());
        } else if (!self.bound.mismatches.is_empty() || self.is_forked(player))
            && let Some(text) = self.text_of_lesson().await
        {
            self.bound = BoundText { mismatches: std::mem::take(&mut self.bound.mismatches), ..text };
        }
    }

    pub(super) async fn bound_to(&self, player: &Player, stop: Position, settings: &Settings) -> BoundText {
        let observed = self.observe(player, stop).await;
        let (sources, label) = (observed.sources(settings), self.next_action_label());
        let mut bound = self.step().map(|step| sources.bind_step(step)).unwrap_or_default();
        let filled = sources.bind(&label, false, &mut bound.unbound);
        bound.next_label = if self.step().is_some() || bound.unbound.is_empty() { filled } else { label };
        bound
    }

    /// The text as it is for the lesson's own run, which is simulated if it has not been on screen.
    async fn text_of_lesson(&mut self) -> Option<BoundText> {
        if self.lesson_text.is_none() {
            let none = Settings::default();
            let script = self.opening.script(self.place.0, &none).ok()?;
            let (mut player, taken) = script.replay(self.place.1, true).await.ok()?;
            if taken.attempt.is_none() {
                let rehearsal = script.rehearse(self.place.1, &taken, &player).await;
                player.viewport().set_rehearsal(rehearsal);
                player.set_subject(script.subject(self.place.1));
            }
            self.lesson_text = Some(self.bound_to(&player, taken.stop, &script.settings(self.place.1)).await);
        }
        self.lesson_text.clone()
    }
}
