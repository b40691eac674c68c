//! A record's journey as `Simulation.journey()` returns it.

use engine::Time;
use serde::Serialize;

#[derive(Serialize)]
pub struct Journey {
    steps: Vec<Step>,
}

#[derive(Serialize)]
struct Step {
    kind: &'static str,
    time: Option<Time>,
    by: Option<String>,
    text: String,
}

impl From<journey::Journey> for Journey {
    fn from(journey: journey::Journey) -> Journey {
        let step = |step: &journey::Step| Step {
            kind: step.kind.id(),
            time: step.moment.map(|moment| moment.time),
            by: step.by.as_ref().map(explain::RunEntity::name),
            text: step.text(),
        };
        Journey { steps: journey.steps.iter().map(step).collect() }
    }
}
