//! Gives a view the scene and the explanations of the moment that it draws.

use std::rc::Rc;

use analysis::{RunState, Scene, Viewpoint};
use explain::{Color, Explanation, Headline};
use messages::Language;

use crate::explainer::Answer;
use crate::{Input, Run, Subject, titles};

impl<'a> Run<'a> {
    /// The run without its look-ahead.
    pub fn present(&self) -> RunState<'a> {
        RunState {
            scenario: self.scenario,
            timeline: self.timeline(),
            snapshot: self.snapshot,
            last: self.last,
            events: self.past,
            keys: &self.archive.key_index,
            has_one_topic: self.has_one_topic(),
        }
    }
}

impl Subject {
    /// What it says about the reader's interest, from the start of the run on.
    pub fn viewpoint(&self) -> Viewpoint<'_> {
        let options = &self.options;
        Viewpoint {
            focus: self.focus.as_deref(),
            selection: self.selection.as_deref(),
            follow: options.follow.as_deref(),
            labels: Some(&self.labels),
            titles: &self.titles,
            layers: self.layers.as_deref(),
            shows_details: options.shows_details,
            lead: options.explanation.as_deref(),
            cost_metric: options.headline,
            is_cost_implied: options.is_headline_implied,
            since: options.from,
            hides_future: false,
            takes_commands: self.may_adjust("commands"),
            is_open_ended: self.changes.leave_end_open(),
            declares_added: self.declares_added,
            board: self.board.as_ref().map(|board| (&board.written, &board.placed[..])),
        }
    }
}

impl<'a> Input<'a> {
    /// What the calculations of the `analysis` crate start from.
    pub fn scene(&self) -> Scene<'a> {
        Scene {
            runs: self.runs.iter().map(Run::present).collect(),
            titles: titles::run_titles(self),
            other: self.other(),
            viewpoint: Viewpoint { since: self.window.0, hides_future: !self.shows_future, ..self.subject.viewpoint() },
        }
    }

    /// What is going on in the things that the view draws of its first run, most important first.
    pub fn explanations(&self) -> Rc<[Explanation]> {
        self.explanations_of(0)
    }

    /// The same for any of the compared runs.
    pub fn explanations_of(&self, side: usize) -> Rc<[Explanation]> {
        let language = Language::current();
        let mut latest = self.runs[side].archive.explainer.latest.borrow_mut();
        if let Some(answer) = latest.as_ref().filter(|it| it.language == language && it.focus == self.subject.focus) {
            return Rc::clone(&answer.explanations);
        }
        let explanations: Rc<[Explanation]> = explain::explain(&self.side(side).scene(), self.story).into();
        *latest = Some(Answer { focus: self.subject.focus.clone(), language, explanations: Rc::clone(&explanations) });
        explanations
    }

    /// The explanation that is the first run's headline.
    pub fn leading(&self) -> Option<Explanation> {
        self.explanations().first().cloned()
    }

    /// The two lines above the picture. An incident shows only its symptom, because its cause is the exercise.
    pub fn headline(&self) -> Headline {
        match &self.subject.symptom {
            None => {
                let lists: Vec<_> = (0..self.runs.len()).map(|side| self.explanations_of(side)).collect();
                explain::headline(&self.scene(), self.story, &lists)
            }
            Some(symptom) if self.now < symptom.end => Headline::given(Color::Neutral, &symptom.title),
            Some(symptom) => Headline::given(if symptom.is_cured { Color::Green } else { Color::Red }, &symptom.result),
        }
    }
}
