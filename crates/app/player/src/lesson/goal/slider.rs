//! A goal's slider. It is the only control for its setting or move, and its tries are the points of a chart.

use std::rc::Rc;

use course::Slider;
use moves::variation;

use super::judging::CheckResult;
use crate::annotations::Annotations;
use crate::lesson::formats::FORMATS;
use crate::lesson::script::Script;
use crate::lesson::stage::Stage;
use crate::offered::{Offered, offered};
use crate::player::Player;

/// What a page needs to draw a slider, besides the goal's tries.
#[derive(Clone, Debug, PartialEq)]
pub struct SliderPage {
    pub written: Rc<Slider>,
    /// Its value in the run on screen. A move has none until it is made.
    pub value: Option<String>,
    /// Its value when the step was entered.
    pub first_value: Option<String>,
    /// The checklist at that time. Like every later one, it begins with the two costs.
    pub first_checks: Vec<CheckResult>,
}

impl SliderPage {
    pub(super) fn enter(stage: &Stage, checks: &[CheckResult]) -> Option<SliderPage> {
        let written = Rc::new(stage.written_goal()?.slider.clone()?);
        let value = value_in_force(&written, stage);
        Some(SliderPage { written, first_value: value.clone(), value, first_checks: checks.to_vec() })
    }

    pub(super) fn follow(&mut self, stage: &Stage) {
        self.value = value_in_force(&self.written, stage);
    }
}

fn value_in_force(slider: &Slider, stage: &Stage) -> Option<String> {
    let Some(name) = &slider.setting else {
        let mut moves = stage.taken.attempt.as_ref()?.moves.iter().rev();
        return moves.find_map(|made| slider.value_in(&made.written)).map(str::to_owned);
    };
    stage.settings.get(name).or_else(|| variation::current(&stage.settings.apply(stage.scenario()).ok()?, name))
}

impl Script<'_> {
    /// The stops of a slider over a move. `copy` draws the step's own picture, which leaves that move out.
    pub(super) fn slider_offers(&self, index: Option<usize>, mut copy: Player) -> Vec<Offered> {
        let Some(slider) = self.slider(index).filter(|slider| slider.verb.is_some()) else { return Vec::new() };
        let values: Vec<&str> = slider.stops.iter().map(|stop| stop.value.as_str()).collect();
        let mut subject = copy.subject().clone();
        subject.options.offer_values(slider.name(), &values);
        subject.options.buttons = None;
        copy.set_subject(subject);
        copy.viewport().set_annotations(Annotations::default());
        let at_stop = |offer: Offered| {
            let stop = slider.stop_of(&offer.id.to_string())?;
            Some(Offered { label: format!("{}: {}", slider.label(), stop.label), ..offer })
        };
        offered(&copy.picture(FORMATS[0].size).unwrap_or_default()).into_iter().filter_map(at_stop).collect()
    }
}
