//! One variant of a figure: what exists, and what happens.

use crate::names::usual;
use crate::options::Options;
use crate::problem::Place;
use crate::verbs::{Does, Role, Verb};
use crate::vocabulary::View;
use moves::actions;

/// Something with a name, at its first mention.
#[derive(Clone, Debug)]
pub struct Thing {
    pub name: String,
    pub place: Place,
    pub options: Options,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// In microseconds.
    At(u64),
    /// After the line above.
    NextLine,
    /// After a semicolon.
    Chained,
}

#[derive(Clone, Debug)]
pub struct Act {
    pub place: Place,
    pub when: When,
    pub role: Role,
    /// Never empty.
    pub subjects: Vec<String>,
    pub verb: &'static Verb,
    pub options: Options,
}

impl Act {
    pub fn is(&self, verb: actions::Verb) -> bool {
        self.verb.does == Does::Offer(verb)
    }

    /// Whether it sends records at a pace.
    pub fn is_stream(&self) -> bool {
        let send = self.options.of_send();
        self.role == Role::Producer && (send.rate.is_some() || send.every.is_some())
    }

    pub fn grows(&self) -> bool {
        self.is(actions::Verb::AddPartition) || self.options.of_action().partitions.is_some()
    }
}

#[derive(Clone, Debug)]
pub struct Story {
    pub view: &'static View,
    /// Of the first line.
    pub place: Place,
    pub options: Options,
    pub cluster: Options,
    pub brokers: Vec<Thing>,
    pub topics: Vec<Thing>,
    pub partitions: Vec<Thing>,
    pub producers: Vec<Thing>,
    pub groups: Vec<Thing>,
    /// A member's options include its group's.
    pub consumers: Vec<Thing>,
    pub acts: Vec<Act>,
    /// What happens instead of `acts`, which still decide what exists and how it is configured.
    pub played: Option<Vec<Act>>,
    /// Of every broker, in ascending order. Never empty once the story is complete.
    pub broker_ids: Vec<u32>,
    pub has_note_on_broker: bool,
}

pub fn find<'a>(things: &'a [Thing], name: &str) -> Option<&'a Thing> {
    things.iter().find(|thing| thing.name == name)
}

/// The topic and number in `orders-7`.
pub fn split_partition(name: &str) -> Option<(&str, u32)> {
    let (topic, number) = name.rsplit_once('-')?;
    Some((topic, number.parse().ok().filter(|number| *number < engine::limits::PARTITIONS_MAX)?))
}

impl Story {
    pub fn played(&self) -> &[Act] {
        self.played.as_ref().unwrap_or(&self.acts)
    }

    pub fn view_id(&self) -> &'static str {
        usual(self.view.spellings)
    }

    /// A name is a partition's if it ends in a number, unless it is a topic's or the number looks like a year.
    pub fn target<'a>(&self, name: &'a str) -> (&'a str, Option<u32>) {
        let is_topic = |name| find(&self.topics, name).is_some();
        let split =
            split_partition(name).filter(|(topic, number)| !is_topic(name) && (*number < 1_000 || is_topic(topic)));
        split.map_or((name, None), |(topic, number)| (topic, Some(number)))
    }

    /// The partitions of a topic that the text mentions.
    pub fn partitions_of(&self, topic: &str) -> Vec<(u32, &Thing)> {
        let own = |thing| Some((split_partition(thing).filter(|(own, _)| *own == topic)?).1);
        self.partitions.iter().filter_map(|thing| Some((own(&thing.name)?, thing))).collect()
    }

    pub fn partition_count(&self, topic: &Thing) -> u32 {
        let mentioned = self.partitions_of(&topic.name).iter().map(|(number, _)| number + 1).max();
        let is_about_one =
            matches!(self.view_id(), "replication" | "storage" | "transaction" | "sequence" | "pipeline" | "consumer");
        let has_offset = || self.consumers.iter().any(|consumer| consumer.options.of_consumer().rests());
        let usual_count = if is_about_one || has_offset() { 1 } else { 3 };
        topic.options.of_topic().partitions.or(mentioned).unwrap_or(usual_count)
    }

    pub fn has_drain(&self) -> bool {
        self.cluster.of_cluster().drain.is_some()
            || self.acts.iter().any(|act| act.options.of_cluster().drain.is_some())
    }

    pub fn acts_of(&self, role: Role, name: &str) -> impl Iterator<Item = &Act> {
        self.acts.iter().filter(move |act| act.role == role && act.subjects.iter().any(|subject| subject == name))
    }

    /// The racks that brokers are dealt to. A number stands for that many, from `rack-1`.
    pub fn racks(&self) -> Vec<String> {
        let Some(racks) = self.cluster.of_cluster().racks else { return Vec::new() };
        match racks.value.text.parse::<u8>() {
            Ok(count) => (1..=count).map(|number| format!("rack-{number}")).collect(),
            Err(_) => racks.value.items.clone(),
        }
    }
}
