//! Runs that were simulated and sampled before. A busy producer takes a second for each simulated minute, and a lesson
//! visits the same run again and again: to rehearse it, to play it, to go back, and to undo a setting.

use std::cell::RefCell;
use std::rc::Rc;

use course::{Answer, Prediction, Settings};
use engine::{Scenario, Time, Timeline};
use run_stats::RunStats;
use views::Sample;

use crate::sampling;

/// The memory for runs, their logs included. Those that were used longest ago go first.
const BYTES_MAX: u64 = 256 << 20;
/// Lists of samples that are kept.
const SAMPLED_MAX: usize = 32;
/// Verdicts that are kept: enough for the predictions of a lesson.
const ANSWERED_MAX: usize = 8;

/// The runs that were used last, with their checkpoints and samples. Clones share them.
///
/// Only runs without commands are kept, because their scenario alone decides what happens in them.
#[derive(Clone, Debug, Default)]
pub struct Simulated(Rc<RefCell<Kept>>);

/// The latest come first.
#[derive(Debug, Default)]
struct Kept {
    runs: Vec<Timeline<RunStats>>,
    sampled: Vec<Sampled>,
    answered: Vec<Answered>,
}

#[derive(Debug)]
struct Answered {
    prediction: Prediction,
    scenario: Scenario,
    settings: Settings,
    verdict: Result<Answer, String>,
}

#[derive(Debug)]
struct Sampled {
    scenario: Scenario,
    times: Vec<Time>,
    samples: Rc<[Sample]>,
}

impl Simulated {
    /// Moves a run with `go`, which reaches `time` at most. What is known already is not simulated again.
    pub(crate) async fn advance(
        &self,
        own: &mut Timeline<RunStats>,
        time: Time,
        go: impl AsyncFnOnce(&mut Timeline<RunStats>),
    ) {
        if !own.commands().is_empty() || !own.branches().is_empty() || time <= own.end().time {
            return;
        }
        let is_longer = |run: &&Timeline<RunStats>| run.scenario() == own.scenario() && run.end() > own.end();
        if let Some(known) = self.0.borrow().runs.iter().find(is_longer) {
            own.clone_from(known);
        }
        go(own).await;
        let runs = &mut self.0.borrow_mut().runs;
        let known = runs.iter().position(|run| run.scenario() == own.scenario()).map(|place| runs.remove(place));
        let longest = known.filter(|known| known.end() >= own.end());
        runs.splice(..0, longest.or_else(|| (own.memory_bytes() <= BYTES_MAX).then(|| own.clone())));
        while runs.iter().map(Timeline::memory_bytes).sum::<u64>() > BYTES_MAX {
            runs.pop();
        }
    }

    /// The samples of a run at these times and at its turning points. The timeline may end up anywhere.
    pub(crate) async fn samples(&self, timeline: &mut Timeline<RunStats>, times: Vec<Time>) -> Rc<[Sample]> {
        let is_kept = timeline.commands().is_empty();
        let is_same = |known: &&Sampled| is_kept && known.times == times && known.scenario == *timeline.scenario();
        if let Some(known) = self.0.borrow().sampled.iter().find(is_same) {
            return Rc::clone(&known.samples);
        }
        let samples: Rc<[Sample]> = sampling::samples(timeline, &times).await.into();
        if is_kept {
            let sampled = &mut self.0.borrow_mut().sampled;
            sampled.insert(0, Sampled { scenario: timeline.scenario().clone(), times, samples: Rc::clone(&samples) });
            sampled.truncate(SAMPLED_MAX);
        }
        samples
    }

    /// What the simulation says to a prediction. The latest are kept, so one can be found while the user thinks.
    pub(crate) async fn verdict(
        &self,
        prediction: &Prediction,
        scenario: &Scenario,
        settings: &Settings,
    ) -> Result<Answer, String> {
        let is_same = |known: &&Answered| {
            known.prediction == *prediction && known.scenario == *scenario && known.settings == *settings
        };
        if let Some(known) = self.0.borrow().answered.iter().find(is_same) {
            return known.verdict.clone();
        }
        let verdict = prediction.answer(scenario, settings).await.map_err(|error| error.to_string());
        let prediction = prediction.clone();
        let scenario = scenario.clone();
        let settings = settings.clone();
        let answered = &mut self.0.borrow_mut().answered;
        answered.insert(0, Answered { prediction, scenario, settings, verdict: verdict.clone() });
        answered.truncate(ANSWERED_MAX);
        verdict
    }
}
