//! Runs that were simulated and sampled before. A busy producer takes a second for each simulated minute, and a lesson
//! visits the same run again and again: to rehearse it, to play it, to go back, and to undo a setting.

use std::cell::RefCell;
use std::rc::Rc;

use engine::{Scenario, Time, Timeline};
use scene::Pace;
use views::Sample;

use crate::sampling;

/// The memory for runs, their logs included. Those that were used longest ago go first.
const BYTES_MAX: u64 = 256 << 20;
/// Lists of samples that are kept.
const SAMPLED_MAX: usize = 32;

/// The runs that were used last, with their checkpoints and samples. Clones share them.
///
/// Only runs without commands are kept, because their scenario alone decides what happens in them.
#[derive(Clone, Debug, Default)]
pub struct Simulated(Rc<RefCell<Kept>>);

/// The latest come first.
#[derive(Debug, Default)]
struct Kept {
    runs: Vec<Timeline<Pace>>,
    sampled: Vec<Sampled>,
}

#[derive(Debug)]
struct Sampled {
    scenario: Scenario,
    times: Vec<Time>,
    samples: Rc<[Sample]>,
}

impl Simulated {
    /// Moves a run with `go`, which reaches `time` at most. What is known already is not simulated again.
    pub(crate) fn advance(&self, own: &mut Timeline<Pace>, time: Time, go: impl FnOnce(&mut Timeline<Pace>)) {
        if !own.commands().is_empty() || !own.branches().is_empty() || time <= own.end().time {
            return;
        }
        let runs = &mut self.0.borrow_mut().runs;
        let known = runs.iter().position(|run| run.scenario() == own.scenario()).map(|place| runs.remove(place));
        let known = known.filter(|known| known.end() > own.end());
        known.iter().for_each(|known| own.clone_from(known));
        go(own);
        let longest = known.filter(|known| known.end() >= own.end());
        runs.splice(..0, longest.or_else(|| (own.memory_bytes() <= BYTES_MAX).then(|| own.clone())));
        while runs.iter().map(Timeline::memory_bytes).sum::<u64>() > BYTES_MAX {
            runs.pop();
        }
    }

    /// The samples of a run at these times and at its turning points. The timeline may end up anywhere.
    pub(crate) fn samples(&self, timeline: &mut Timeline<Pace>, times: Vec<Time>) -> Rc<[Sample]> {
        if !timeline.commands().is_empty() {
            return sampling::samples(timeline, &times).into();
        }
        let sampled = &mut self.0.borrow_mut().sampled;
        if let Some(known) = sampled.iter().find(|known| known.times == times && known.scenario == *timeline.scenario())
        {
            return Rc::clone(&known.samples);
        }
        let samples: Rc<[Sample]> = sampling::samples(timeline, &times).into();
        sampled.insert(0, Sampled { scenario: timeline.scenario().clone(), times, samples: Rc::clone(&samples) });
        sampled.truncate(SAMPLED_MAX);
        samples
    }
}
