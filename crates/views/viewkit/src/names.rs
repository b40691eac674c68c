//! Partition names and consumer colors that are consistent across views, and helpers for lists of names.

use std::collections::BTreeSet;

pub use analysis::distinct;
use engine::{Scenario, Snapshot};
use litemap::LiteMap;
use ordering::Order;
pub use parts::tag::short_name as short_partition;
use picture::{Tone, marks};

use crate::{Input, Run, Subject, Trace};

impl Run<'_> {
    /// Whether the simulation only ever has one topic, so that partitions have short names.
    pub fn has_one_topic(&self) -> bool {
        analysis::has_one_topic(self.scenario, self.last)
    }

    /// Returns a partition's display name: "P0" if the simulation only ever has one topic, and otherwise "orders-0".
    pub fn partition_name(&self, topic: &str, number: u32) -> String {
        partition(self.scenario, self.last, topic, number)
    }

    /// Returns what stands for a partition where [`Run::partition_name`] does not fit. With several topics, that is
    /// only its number, because "P0" would be a second name beside "orders-0".
    pub fn brief_partition(&self, number: u32) -> String {
        if self.has_one_topic() { short_partition(number) } else { number.to_string() }
    }
}

impl Trace<'_> {
    /// The same as [`Run::partition_name`].
    pub fn partition_name(&self, topic: &str, number: u32) -> String {
        partition(self.scenario, self.last, topic, number)
    }
}

/// The names of the topics that are declared or exist at the end, some of them twice.
fn user_topics<'a>(scenario: &'a Scenario, last: &'a Snapshot) -> impl Iterator<Item = &'a str> {
    let declared = scenario.topics.iter().map(|spec| spec.name.as_str());
    declared.chain(last.topics.iter().map(|state| &*state.name)).filter(|name| !name.starts_with("__"))
}

fn partition(scenario: &Scenario, last: &Snapshot, topic: &str, number: u32) -> String {
    let is_only_topic = !topic.starts_with("__") && user_topics(scenario, last).all(|other| other == topic);
    if is_only_topic { short_partition(number) } else { format!("{topic}-{number}") }
}

/// The color of each consumer. If a view uses colors to identify something else, it draws all consumers in
/// [`Tone::Ink`].
#[derive(Clone, Debug, Default)]
pub struct ConsumerTones<'a>(LiteMap<&'a str, usize>);

impl<'a> ConsumerTones<'a> {
    /// Assigns colors to consumers in order of appearance. Each element of `runs` is a scenario and its last snapshot.
    pub fn new(runs: impl IntoIterator<Item = (&'a Scenario, &'a Snapshot)>, subject: &Subject) -> ConsumerTones<'a> {
        let mut names = Vec::new();
        let mut seen = BTreeSet::new();
        for (scenario, last) in runs {
            names.extend(scenario.consumers.iter().map(|spec| spec.name.as_str()));
            names.extend(scenario.share_consumers.iter().map(|spec| spec.name.as_str()));
            names.extend(last.consumers.iter().map(|consumer| &*consumer.name));
            names.extend(last.share_consumers.iter().map(|consumer| &*consumer.name));
        }
        names.retain(|name| seen.insert(*name));
        // Sort by label, so that colors do not depend on the order in which a scenario lists its consumers.
        let labelled = names.iter().take_while(|name| subject.labels.contains_key(**name)).count();
        names[..labelled].order_by_key(|name| subject.label(name));
        ConsumerTones::in_order(names)
    }

    /// Assigns colors in the given order, for consumers that do not come from a simulation.
    pub fn in_order(names: Vec<&'a str>) -> ConsumerTones<'a> {
        ConsumerTones(LiteMap::from_iter(names.into_iter().zip(0..)))
    }

    /// Returns the color of the consumer with this name, or [`Tone::Ink`] if there is no such consumer.
    pub fn of(&self, name: &str) -> Tone {
        self.0.get(name).map_or(Tone::Ink, |place| marks::member_tone(*place))
    }
}

impl<'a> Input<'a> {
    /// Returns the consumers' colors, which are the same in all compared simulation runs.
    pub fn consumer_tones(&self) -> ConsumerTones<'a> {
        ConsumerTones::new(self.runs.iter().map(|run| (run.scenario, run.last)), self.subject)
    }
}

/// Capitalizes the first letter of a text.
pub fn capitalized(words: &str) -> String {
    let mut words = words.to_owned();
    words.get_mut(..1).into_iter().for_each(str::make_ascii_uppercase);
    words
}
