//! How a step is drawn: its focus, layers and headline, and the switches that the picture offers.

use std::collections::BTreeMap;

use picture::{Action, ControlKind};
use views::{DETAILS, Subject};

use super::runner::LessonRunner;
use crate::player::Player;

impl LessonRunner {
    /// The subject of the current step. Of the subject `before` it, only the user's choice of Details stays.
    pub(super) fn subject(&self, before: &Subject) -> Subject {
        let (act, step) = (self.act(), self.step());
        let settings = self.controls().into_iter().map(|control| control.setting.clone());
        let commands = act.hands_on.then(|| "commands".to_owned());
        let written = (!act.steps.is_empty()).then(|| settings.chain(commands).collect());
        let mut options = self.written_options();
        if let Some(details) = before.option(DETAILS) {
            options.insert(DETAILS.to_owned(), details.to_owned());
        }
        Subject {
            focus: self.opening.focus.clone().or_else(|| step?.focus.clone()).or_else(|| act.focus.clone()),
            selection: step.and_then(|step| step.select.clone()),
            pointed: step.map(|step| step.point_at.clone()).unwrap_or_default(),
            labels: act.labels.clone(),
            adjustable: self.opening.adjustable.clone().or(written),
            has_reset: self.opening.has_reset,
            layers: self.opening.layers.clone().or_else(|| self.written_layers()),
            options,
            ..Subject::default()
        }
    }

    /// What the step's text is bound to. Drawing more or less of a run does not make the text untrue.
    pub(super) fn subject_of_text(&self, shown: &Subject) -> Subject {
        Subject { layers: self.written_layers(), options: self.written_options(), ..shown.clone() }
    }

    fn written_layers(&self) -> Option<Vec<String>> {
        self.step().and_then(|step| step.layers.as_ref()).or(self.act().layers.as_ref()).cloned()
    }

    fn written_options(&self) -> BTreeMap<String, String> {
        let mut options = BTreeMap::new();
        if let Some(headline) = self.step().and_then(|step| step.headline).or(self.act().headline) {
            options.insert("headline".to_owned(), headline.id().to_owned());
        }
        options
    }

    /// Whether the picture has a switch for this setting, in its header or in a menu.
    pub fn has_switch(player: &Player, setting: &str) -> bool {
        if !player.subject().may_adjust(setting) {
            return false;
        }
        let sets = |action: &Action| matches!(action, Action::Set(name, _) if name == setting);
        let picture = course::slices::at_once(player.picture_at(player.runs.position()));
        picture.iter().flat_map(|picture| &picture.controls).any(|control| match &control.kind {
            ControlKind::Segments(values) | ControlKind::Menu(values, _) => values.iter().any(|it| sets(&it.action)),
            ControlKind::Stepper { less, more, .. } => less.iter().chain(more).any(sets),
            _ => false,
        })
    }
}
