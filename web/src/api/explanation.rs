//! An explanation as `Simulation.explain()` returns it.

use engine::Time;
use serde::Serialize;

#[derive(Serialize)]
pub struct Explanation<'a> {
    kind: &'static str,
    color: &'static str,
    subjects: Vec<String>,
    configs: Vec<&'static str>,
    headline: &'a str,
    detail: &'a str,
    causes: Vec<Cause>,
    until: Option<Time>,
}

#[derive(Serialize)]
struct Cause {
    time: Time,
    text: String,
}

impl<'a> From<&'a explain::Explanation> for Explanation<'a> {
    fn from(explanation: &'a explain::Explanation) -> Explanation<'a> {
        let causes = explanation.causes.iter().map(|cause| Cause { time: cause.moment.time, text: cause.text() });
        Explanation {
            kind: explanation.kind.id(),
            color: explanation.color.name(),
            subjects: explanation.subject_names(),
            configs: explanation.configs.iter().map(|config| config.name).collect(),
            headline: &explanation.headline[0],
            detail: explanation.full_detail(),
            causes: causes.collect(),
            until: explanation.until(),
        }
    }
}
