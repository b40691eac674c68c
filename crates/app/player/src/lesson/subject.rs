//! How a step is drawn: its view, focus, layers and headline, the controls that it offers, and its annotations.

use course::{Act, Choice, Control, Move, Slider, Step};
use picture::{Action, ControlKind, Direction, Picture};
use views::{BoardState, KeyStyles, Leeway, Options, Subject, View};

use super::binding::shown_names;
use super::board;
use super::card::GoalPage;
use super::formats::FORMATS;
use super::goal::OpenGoal;
use super::runner::LessonRunner;
use super::script::Script;
use super::stage::ActState;
use crate::annotations::Annotations;
use crate::offered::switch_for;
use crate::player::Player;

impl<'a> Script<'a> {
    fn step(&self, index: Option<usize>) -> Option<&'a Step> {
        self.act.steps.get(index?)
    }

    pub fn slider(&self, index: Option<usize>) -> Option<&'a Slider> {
        self.step(index)?.goal.as_ref()?.slider.as_ref()
    }

    /// The view that the lesson names.
    pub fn view(&self, index: Option<usize>) -> Option<View> {
        match self.step(index) {
            Some(step) => board::view_of(self.act, step),
            None => View::from_id(self.act.view.as_deref()?),
        }
    }

    /// The controls of a step, the most useful first. Those that mean nothing to the scenario are left out.
    fn controls(&self, index: Option<usize>) -> Vec<&'a Control> {
        let fits = |control: &&Control| {
            let with = |choice: &Choice| {
                let mut settings = self.act.settings.clone();
                settings.set(&control.setting, &choice.value).is_ok() && settings.apply(self.scenario).is_ok()
            };
            control.choices.is_empty() || control.choices.iter().any(with)
        };
        let mut controls: Vec<&Control> = match self.listed_settings(index) {
            Some(settings) => settings.iter().filter_map(|setting| self.lesson.control(setting)).collect(),
            None => self.lesson.controls.iter().filter(fits).collect(),
        };
        controls.retain(|control| self.slider(index).is_none_or(|slider| !slider.controls(&control.setting)));
        controls
    }

    /// The commands that a step keeps, if it does not keep all.
    pub fn buttons(&self, index: Option<usize>) -> Option<&'a Vec<String>> {
        self.step(index).and_then(|step| step.buttons.as_ref()).or(self.act.buttons.as_ref())
    }

    fn listed_settings(&self, index: Option<usize>) -> Option<&'a Vec<String>> {
        self.step(index).and_then(|step| step.controls.as_ref()).or(self.act.controls.as_ref())
    }

    /// The subject of a step as the lesson has it. What a goal's solution uses is always offered.
    pub fn subject(&self, index: Option<usize>) -> Subject {
        let act = self.act;
        let step = self.step(index);
        let mut adjustable: Vec<String> = self.controls(index).iter().map(|control| control.setting.clone()).collect();
        adjustable.extend(self.listed_settings(index).into_iter().flatten().cloned());
        // A switch in the picture would offer more than the choices that a teacher has declared.
        adjustable.retain(|name| self.lesson.control(name).is_none_or(|control| !self.lesson.limits_choices(control)));
        if let Some(goal) = step.and_then(|step| step.goal.as_ref()) {
            adjustable.extend(goal.switches().map(|(name, _)| name.to_owned()));
        }
        let mut moves = act
            .steps
            .iter()
            .flat_map(|step| &step.goal)
            .filter(|goal| goal.board.is_none())
            .flat_map(|goal| goal.moves());
        if act.hands_on || moves.any(|made| matches!(made, Move::Press(_))) {
            adjustable.push("commands".to_owned());
        }
        let headline = step.and_then(|step| step.headline).or(act.headline);
        let mut options = Options {
            headline: headline.and_then(|headline| analysis::CostMetric::from_id(headline.id())),
            explanation: step.and_then(|step| step.lead.clone()).or_else(|| act.lead.clone()),
            buttons: self.buttons(index).cloned(),
            hides_later_runs: !act.steps.is_empty(),
            // The records of a goal stay in the picture while a card is selected for its menu.
            follow: step.filter(|step| step.goal.is_some()).and_then(|step| step.select.clone()),
            ..Options::default()
        };
        if let Some(slider) = self.slider(index) {
            adjustable.retain(|name| !slider.controls(name));
            slider.verb.iter().for_each(|verb| options.offer_values(verb, &[]));
        }
        Subject {
            focus: step.and_then(|step| step.focus.clone()).or_else(|| act.focus.clone()),
            selection: step.and_then(|step| step.select.clone()),
            named: step.map(named_items).unwrap_or_default(),
            labels: act.labels.clone(),
            icons: act.icons.clone(),
            board: step.and_then(|step| step.goal.as_ref()?.board.clone()).map(BoardState::new),
            adjustable: (!act.steps.is_empty()).then_some(adjustable),
            layers: step.and_then(|step| step.layers.as_ref()).or(act.layers.as_ref()).cloned(),
            direction: step.map(direction_of).unwrap_or_default(),
            options,
            ..Subject::default()
        }
    }
}

/// What a step hides keeps its room, because another step may show it.
fn direction_of(step: &Step) -> Direction {
    let things = |ids: &[String]| ids.iter().filter_map(|id| id.parse().ok()).collect();
    Direction { hidden: things(&step.hide), unused: Vec::new(), spotlight: things(&step.spotlight) }
}

/// The item names that any text of a step points at.
fn named_items(step: &Step) -> Vec<String> {
    let mut texts = vec![&step.caption, &step.watch];
    texts.extend(step.goal.iter().flat_map(|goal| [&goal.text, &goal.hint]));
    let linked = texts.into_iter().flat_map(|text| shown_names(text));
    step.callout.iter().map(|callout| callout.at.as_str()).chain(linked).map(str::to_owned).collect()
}

impl ActState {
    /// The subject of the current step. Of the subject `before` it, only the language and the choice of Details stay.
    pub fn subject(&self, before: &Subject) -> Subject {
        let mut written = self.script().subject(self.place.step);
        written.options.shows_details = before.options.shows_details;

        // The page can restrict the settings that the step offers. A goal loses only those that the page has locked.
        let is_offered = |name: &String| match self.taken.attempt {
            Some(_) => !self.opening.locked.contains(name),
            None => self.opening.adjustable.as_ref().is_none_or(|offered| offered.contains(name)),
        };
        written.adjustable.iter_mut().for_each(|names| names.retain(is_offered));

        // The page's choices and the learner's attempt override what the lesson has written.
        let attempt = self.taken.attempt.as_ref();
        let board = attempt.and_then(|it| Some(BoardState { is_solved: it.is_solved, ..it.board.clone()? }));
        Subject {
            focus: self.opening.focus.clone().or(written.focus),
            selection: attempt.map_or(written.selection, |attempt| attempt.selection.clone()),
            adjustable: written.adjustable.or_else(|| self.opening.adjustable.clone()),
            declares_added: self.opening.added.is_some(),
            has_reset: self.opening.has_reset,
            board,
            symptom: self.opening.symptom.clone(),
            layers: self.opening.layers.clone().or(written.layers),
            leeway: if self.script().act.steps.is_empty() { Leeway::Factor } else { Leeway::Fixed },
            earlier_keys: self.keys_of_earlier_acts(),
            language: before.language,
            ..written
        }
    }

    fn keys_of_earlier_acts(&self) -> KeyStyles {
        let keys_of = |act: &Act| {
            let scenario = act.settings.apply(self.opening.scenarios.get(&act.scenario)?).ok()?;
            let actions = act.steps.iter().flat_map(|step| &step.action);
            Some(KeyStyles::new(&scenario, actions.flat_map(|action| &action.commands)))
        };
        let earlier = self.lesson().acts[..self.place.act].iter();
        earlier.filter_map(keys_of).fold(KeyStyles::default(), KeyStyles::followed_by)
    }

    /// What the step's text is bound to. Drawing more or less of a run does not make the text untrue.
    pub fn subject_of_text(&self, shown: &Subject) -> Subject {
        let Subject { layers, options, selection, .. } = self.script().subject(self.place.step);
        // A goal about the step's own selection can still be met after the learner has selected something else.
        let goal = self.step().and_then(|step| step.goal.as_ref());
        let keeps_selection = goal.is_some_and(|goal| !goal.needs.contains_key("selected"));
        let written = if keeps_selection { selection } else { None };
        let selection = written.or_else(|| shown.selection.clone());
        Subject { layers, options, selection, ..shown.clone() }
    }

    /// The view that the lesson names, or else one that suits the run.
    pub fn written_view(&self, player: &Player) -> View {
        let run = player.timeline(0);
        let suiting = || View::suiting(run.scenario(), run.commands().iter().map(|timed| &*timed.command))[0];
        self.script().view(self.place.step).unwrap_or_else(suiting)
    }

    /// The controls of the step, the most useful first.
    pub fn controls(&self) -> Vec<&Control> {
        self.script().controls(self.place.step)
    }
}

impl LessonRunner {
    /// The controls of the step, the most useful first.
    pub fn controls(&self) -> Vec<&Control> {
        self.stage.controls()
    }

    /// The views that the lesson uses on its main path and in the open act, and the one that it was opened in.
    pub fn views(&self, player: &Player) -> Vec<View> {
        let acts = self.stage.opening.lesson.acts.iter().filter(|act| !act.deeper || act.id == self.act().id);
        let ids = acts.flat_map(|act| act.view.iter().chain(act.steps.iter().flat_map(|step| &step.view)));
        let mut views = Vec::new();
        for view in ids
            .filter_map(|id| View::from_id(id))
            .chain([self.stage.written_view(player)])
            .chain(self.stage.opening.view)
        {
            if !views.contains(&view) {
                views.push(view);
            }
        }
        views
    }

    /// What the picture should have now.
    pub(super) fn annotations(&self, player: &Player) -> Annotations {
        let is_true = self.has_ended(player) && self.mismatches(player).is_empty();
        let names = |controls: &[Control]| controls.iter().map(|control| control.setting.clone()).collect();
        let is_directed = self.stage.opening.director.is_some();
        Annotations {
            buttons: self.step().and_then(|step| step.buttons.as_ref()).or(self.act().buttons.as_ref()).cloned(),
            is_read_only: is_directed,
            is_goal_unmet: self.has_open_goal()
                || self.goal.as_ref().is_some_and(|goal| goal.page().shortfall.is_some()),
            examines_clients: self.stage.opening.symptom.is_some(),
            in_card: self.card().map(|card| names(&card.settings)).unwrap_or_default(),
            in_phone_card: self.card().map(|card| names(&card.hidden_settings)).unwrap_or_default(),
            hinted: self.goal.as_ref().and_then(|goal| goal.hinted().cloned()),
            callout: if is_true { self.text.bound.callout.clone() } else { None },
        }
    }

    /// Lets the lesson's director, if it has one, decide how the step is drawn.
    pub(super) fn frame(&self, player: &mut Player) {
        let (Some(director), Some(step)) = (&self.stage.opening.director, self.stage.place.step) else { return };
        if self.questions.is_asking {
            return director.pose(step + 1, player);
        }
        director.frame(step, self.stage.taken.attempt.as_ref().is_some_and(|attempt| attempt.is_solved), player);
    }

    pub(super) fn annotate(&self, player: &mut Player) {
        let annotations = self.annotations(player);
        if *player.viewport().annotations() != annotations {
            player.viewport().set_annotations(annotations);
            player.runs.touch();
        }
    }

    /// Says whether the page shows the steps. Without a goal's card, the picture keeps all of its switches.
    pub fn set_has_card(&mut self, player: &mut Player, has_card: bool) {
        self.has_card = has_card;
        self.annotate(player);
    }

    pub fn has_card(&self) -> bool {
        self.has_card
    }

    fn card(&self) -> Option<&GoalPage> {
        if self.has_card { self.goal.as_ref().map(OpenGoal::page) } else { None }
    }

    /// Whether a goal's card has this setting, at least on a phone.
    pub fn is_in_card(&self, setting: &str) -> bool {
        self.card()
            .is_some_and(|card| card.settings.iter().chain(&card.hidden_settings).any(|it| it.setting == setting))
    }

    /// The controls of the step that neither the goal's card nor the picture has, on a laptop and on a phone.
    pub fn panel_controls(&self, player: &Player) -> Vec<&Control> {
        let mut controls = self.controls();
        controls.retain(|control| !self.is_in_card(&control.setting));
        if !controls.is_empty() {
            let [laptop, .., narrow] = FORMATS;
            let pictures = [laptop, narrow].map(|format| player.sketch(player.runs.position(), format.size));
            controls.retain(|control| pictures.iter().any(|picture| !can_set(picture, &control.setting)));
        }
        controls
    }

    /// Whether the picture has a switch for this setting, in its header or in a menu.
    pub fn has_switch(player: &Player, setting: &str) -> bool {
        if !player.subject().may_adjust(setting) {
            return false;
        }
        let picture = slices::at_once(player.picture_at(player.runs.position())).unwrap_or_default();
        let sets = |action: &Action| matches!(action, Action::Set(name, _) if name == setting);
        picture.controls.iter().any(|control| control.actions().into_iter().any(sets))
    }
}

/// A field with a prefix only adds to a setting's value, so it does not replace the setting's own control.
fn can_set(picture: &Picture, setting: &str) -> bool {
    let only_adds = |kind: &ControlKind| matches!(kind, ControlKind::Field { prefix, .. } if !prefix.is_empty());
    switch_for(picture, setting).is_some_and(|switch| !only_adds(&switch.kind))
}
