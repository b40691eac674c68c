//! Chooses which topics the topic view shows.

use engine::{Scenario, Snapshot};
use picture::ItemId;
use viewkit::{Find, Subject, logs};

use super::client_topics::{group_of, reads, writes};
use super::layers::Layers;
use super::scale;

/// Topics are drawn together up to this many, with this many partitions between them.
const TOGETHER_MAX: (usize, usize) = (8, 24);

/// The topics that the view shows if it has the room, the most important one first.
pub fn topics_in_view<'a>(
    scenario: &'a Scenario,
    snapshot: &'a Snapshot,
    subject: &Subject,
    layers: Layers,
    touched: &[ItemId],
) -> Vec<&'a str> {
    let topics: Vec<_> = snapshot.user_topics().collect();
    let mut names: Vec<&str> = topics.iter().map(|topic| &*topic.name).collect();
    if layers.whole_system {
        return names;
    }
    let focus = subject.focus.as_deref().unwrap_or_default();
    let named = focus.trim_end_matches(scale::SUFFIX);
    // The topic may be deleted by the time of the snapshot.
    let planned = scenario.topics.iter().map(|spec| spec.name.as_str()).find(|name| *name == named);
    if let Some(topic) = logs::focused_topic(snapshot, named).map(|(topic, _)| topic).or(planned)
        // That focus then sets the scale for all topics.
        && !focus.ends_with(scale::SUFFIX)
    {
        return vec![topic];
    }
    let partitions: usize = topics.iter().map(|topic| topic.partitions.len()).sum();
    let producers = snapshot.producers.iter().filter(|producer| &*producer.name == focus);
    let consumers = snapshot.consumers.iter().filter(|each| &*each.name == focus || group_of(each) == Some(focus));
    let mut used: Vec<&str> = producers.flat_map(|producer| writes(scenario, producer)).collect();
    used.extend(consumers.flat_map(reads).map(|(topic, _)| topic));
    used.extend(logs::focused_topic(snapshot, named).map(|(topic, _)| topic));
    names.sort_by_cached_key(|name| !used.contains(name));
    if names.len() > TOGETHER_MAX.0 || partitions > TOGETHER_MAX.1 {
        if subject.options.is_live && used.is_empty() {
            names.sort_by_cached_key(|name| {
                touched.iter().position(|id| *id == ItemId::topic(name)).unwrap_or(usize::MAX)
            });
        }
        names.truncate(1);
    }
    if names.is_empty() {
        // They have all been deleted.
        names.extend(scenario.topics.iter().map(|spec| spec.name.as_str()).find(|name| !name.starts_with("__")));
    }
    names
}
