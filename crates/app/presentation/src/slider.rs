//! A goal's slider: the positions of its thumb, and its tries as a chart and in words.

pub mod chart;

use course::claim::amount;
use player::{CheckResult, GoalPage, SliderPage};

use chart::Chart;

/// One position of the thumb.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notch {
    pub label: String,
    /// `None` for the value at which the goal was set, if that is not a stop.
    pub stop: Option<usize>,
}

/// The start or a try, with both costs known.
#[derive(Clone, Debug, PartialEq)]
pub struct Measured {
    pub label: String,
    /// Beside its dot. The latest says that it is the slider's value, which is on neither axis.
    pub caption: String,
    /// For screen readers and tooltips.
    pub sentence: String,
    pub is_within_limits: bool,
    /// It is the run on screen.
    pub is_current: bool,
    costs: [f64; 2],
}

#[derive(Clone, Debug, PartialEq)]
pub struct SliderModel {
    pub notches: Vec<Notch>,
    /// The notch of the run on screen.
    pub position: usize,
    /// Oldest first, like the dots of the chart.
    pub points: Vec<Measured>,
    pub chart: Chart,
    pub is_hinted: bool,
}

fn label_of(slider: &SliderPage, value: Option<&str>) -> String {
    let stop = value.and_then(|value| slider.written.stops.iter().find(|stop| stop.is(value)));
    stop.map(|stop| stop.label.as_str()).or(value).unwrap_or("None").to_owned()
}

fn measure(goal: &GoalPage, slider: &SliderPage, moves: &[String], checks: &[CheckResult]) -> Option<Measured> {
    let ([x, y], written) = (checks.first_chunk()?, &slider.written);
    let value = moves.iter().rev().find_map(|made| written.value_in(made)).or(slider.first_value.as_deref());
    let (label, is_within_limits) = (label_of(slider, value), x.is_met && y.is_met);
    let place = if is_within_limits { "Inside" } else { "Outside" };
    let costs = format!("{} {}, {} {}", written.x.label, x.found, written.y.label, y.found);
    Some(Measured {
        sentence: format!("{label}: {costs}. {place} the goal."),
        is_within_limits,
        is_current: label == label_of(slider, slider.value.as_deref()) && goal.checks.starts_with(&checks[..2]),
        costs: [amount(&x.found)?, amount(&y.found)?],
        caption: label.clone(),
        label,
    })
}

impl SliderModel {
    pub fn new(goal: &GoalPage, slider: &SliderPage) -> SliderModel {
        let (written, first) = (&slider.written, slider.first_value.as_deref());
        let stop_of = |value: Option<&str>| written.index_of(value?);
        let unlisted = stop_of(first).is_none().then(|| Notch { label: label_of(slider, first), stop: None });
        let listed =
            (0..).zip(&written.stops).map(|(index, stop)| Notch { label: stop.label.clone(), stop: Some(index) });
        let notches: Vec<Notch> = unlisted.into_iter().chain(listed).collect();
        let mut points = Vec::from_iter(measure(goal, slider, &[], &slider.first_checks));
        for point in goal.tries.iter().filter_map(|tried| measure(goal, slider, &tried.moves, &tried.checks)) {
            points.retain(|earlier| earlier.sentence != point.sentence);
            points.push(point);
        }
        if let Some(latest) = points.last_mut() {
            latest.caption = format!("set to {}", latest.label);
        }
        let plotted: Vec<_> = points.iter().map(|point| (point.caption.as_str(), point.costs)).collect();
        let (chart, current) = (Chart::new(written.costs(), &plotted), stop_of(slider.value.as_deref()));
        SliderModel {
            position: notches.iter().position(|notch| notch.stop == current).unwrap_or(0),
            is_hinted: goal.hints_at(written.name()) || (goal.hint.is_some() && written.verb.is_some()),
            notches,
            points,
            chart,
        }
    }
}
