//! Chooses which topics the topic view shows.

use engine::{Scenario, Snapshot};
use picture::ItemId;
use viewkit::{Find, Input, Subject};

use flow::Layers;

/// The topics that the view shows if it has the room, the most important one first.
pub fn topics_in_view<'a>(
    scenario: &'a Scenario,
    snapshot: &'a Snapshot,
    subject: &Subject,
    layers: Layers,
    touched: &[ItemId],
) -> Vec<&'a str> {
    if layers.all_topics {
        return snapshot.user_topics().map(|topic| &*topic.name).collect();
    }
    let touched = if subject.changes.leave_end_open() { touched } else { &[] };
    let recency = |name: &str| touched.iter().position(|id| *id == ItemId::topic(name)).unwrap_or(usize::MAX);
    analysis::topics::in_view(scenario, snapshot, subject.focus.as_deref(), &recency)
}

/// The names of the topics that the picture is about.
pub fn names_in_view<'a>(input: &Input<'a>, layers: Layers) -> Vec<&'a str> {
    let run = input.run();
    let in_view = |snapshot| topics_in_view(run.scenario, snapshot, input.subject, layers, run.touched);
    let mut names = in_view(run.last);
    if names.is_empty() || layers.all_topics {
        // Topics that will be deleted keep their places until then.
        let now = in_view(run.snapshot);
        names.retain(|name| !now.contains(name));
        names = [now, names].concat();
    }
    names
}
