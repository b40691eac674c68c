//! Chooses which topics the topic view shows.

use engine::{Scenario, Snapshot};
use picture::ItemId;
use viewkit::{Find, Subject};

use super::layers::Layers;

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
    let touched = if subject.options.is_live { touched } else { &[] };
    let recency = |name: &str| touched.iter().position(|id| *id == ItemId::topic(name)).unwrap_or(usize::MAX);
    analysis::topics::in_view(scenario, snapshot, subject.focus.as_deref(), &recency)
}
