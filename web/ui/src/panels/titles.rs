//! Names the sides of a comparison by how their scenarios differ.

use std::rc::Rc;

use engine::Scenario;
use moves::variation;
use yew::AttrValue;

use crate::session::Session;

/// A name for each side of a session.
pub fn titles(session: &Session) -> Rc<[AttrValue]> {
    let titles = session.read(|player| {
        let setups: Vec<Scenario> = player.runs.timelines().iter().map(|run| player.setup_of(run)).collect();
        let scenarios: Vec<&Scenario> = setups.iter().collect();
        variation::titles(&scenarios).unwrap_or_else(|| scenarios.into_iter().map(topic).collect())
    });
    titles.into_iter().map(AttrValue::from).collect()
}

fn topic(scenario: &Scenario) -> String {
    scenario.topics.first().map_or_else(|| scenario.name.clone(), |topic| topic.name.clone())
}
