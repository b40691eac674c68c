//! A `Story` is one variant of a figure, with one value chosen for every `|` and `vs`. It contains the figure's
//! declarations and actions.

use std::ops::Range;

use crate::names::usual;
use crate::options::Options;
use crate::problem::Place;
use crate::scope::Scope;
use crate::syntax::Value;
use crate::verbs::{Role, Syntax};
use crate::vocabulary::{OVERVIEW, View};
use moves::actions::Verb;

/// A named broker, topic, partition, client or group, with the position of its first mention.
#[derive(Clone, Debug)]
pub struct Thing {
    pub name: String,
    pub place: Place,
    pub options: Options,
    /// Whether this item is created during the simulation instead of at the start.
    pub is_late: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum When {
    /// At the given time, in microseconds.
    At(u64),
    /// After the action on the previous line.
    NextLine,
    /// After the previous action on the same line. Such actions are separated by semicolons.
    Chained,
}

#[derive(Clone, Debug)]
pub struct Act {
    pub place: Place,
    pub when: When,
    /// How many simultaneous events are processed before this action. `None` means all of them.
    pub position: Option<u64>,
    pub role: Role,
    /// The names that the action applies to. There is always at least one.
    pub subjects: Vec<String>,
    pub verb: &'static Syntax,
    pub options: Options,
    /// The fields of the command in a `do` line.
    pub fields: Vec<(String, Value)>,
}

impl Act {
    pub fn new(place: Place, role: Role, subjects: Vec<String>, verb: &'static Syntax) -> Act {
        let (position, options, fields) = Default::default();
        Act { place, when: When::NextLine, position, role, subjects, verb, options, fields }
    }

    /// Whether the action requires a transactional producer.
    pub fn needs_transactions(&self) -> bool {
        matches!(self.verb.does, Verb::Init | Verb::Begin | Verb::Commit | Verb::Abort)
            || self.options.of_send().per_transaction.is_some()
    }

    pub fn is(&self, verb: Verb) -> bool {
        self.verb.does == verb
    }

    /// Whether the action sends a stream of records, using `rate` or `every`.
    pub fn is_stream(&self) -> bool {
        let send = self.options.of_send();
        self.role == Role::Producer && (send.rate.is_some() || send.every.is_some())
    }

    pub fn grows(&self) -> bool {
        self.is(Verb::AddPartition) || (self.is(Verb::Set) && self.options.of_action().partitions.is_some())
    }
}

/// A line that directs the picture.
#[derive(Clone, Debug)]
pub struct DirectionLine {
    pub place: Place,
    pub effect: Effect,
}

impl DirectionLine {
    /// The id of the view that it changes to.
    pub fn view_id(&self) -> Option<&'static str> {
        if let Effect::View(view, _) = self.effect { Some(usual(view.spellings)) } else { None }
    }
}

#[derive(Clone, Debug)]
pub enum Effect {
    View(&'static View, Options),
    Hide(Value),
    Show(Value),
    Spotlight(Value),
    Chart(Value),
}

#[derive(Clone, Debug)]
pub struct Story {
    pub scope: Scope,
    /// Whether the initial state may be inferred from the view and from later actions. False with `infer=off`.
    pub infers: bool,
    pub view: &'static View,
    /// The position of the first line.
    pub place: Place,
    pub options: Options,
    pub cluster: Options,
    pub brokers: Vec<Thing>,
    pub topics: Vec<Thing>,
    pub partitions: Vec<Thing>,
    pub producers: Vec<Thing>,
    pub groups: Vec<Thing>,
    /// The consumers. The options of a group member include the options of its group.
    pub consumers: Vec<Thing>,
    pub acts: Vec<Act>,
    /// The ids of all brokers, in ascending order. Never empty after parsing has finished.
    pub broker_ids: Vec<u32>,
    pub has_note_on_broker: bool,
    /// The numbers of the `step`, `ask` and `goal` lines.
    pub section_lines: Vec<usize>,
    pub directions: Vec<DirectionLine>,
}

pub fn find<'a>(things: &'a [Thing], name: &str) -> Option<&'a Thing> {
    things.iter().find(|thing| thing.name == name)
}

/// Splits a name such as `orders-7` into the topic and the partition number.
pub fn split_partition(name: &str) -> Option<(&str, u32)> {
    let (topic, number) = name.rsplit_once('-')?;
    Some((topic, number.parse().ok().filter(|number| *number < engine::limits::PARTITIONS_MAX)?))
}

impl Story {
    pub fn new(view: &'static View, scope: Scope) -> Story {
        let (options, cluster, brokers, topics, partitions, producers, groups, consumers, acts) = Default::default();
        Story {
            scope,
            infers: true,
            view,
            place: Place::START,
            options,
            cluster,
            brokers,
            topics,
            partitions,
            producers,
            groups,
            consumers,
            acts,
            broker_ids: Vec::new(),
            has_note_on_broker: false,
            section_lines: Vec::new(),
            directions: Vec::new(),
        }
    }

    /// Returns a copy with only the lines that determine the initial state. With `infer=off`, the copy ignores the view
    /// and all lines that start with a time.
    pub fn opening(&self) -> Story {
        let mut opening = Story { infers: true, ..self.clone() };
        let Story { brokers, topics, partitions, producers, groups, consumers, acts, .. } = &mut opening;
        for things in [brokers, topics, partitions, producers, groups, consumers] {
            things.retain(|thing| !thing.is_late);
        }
        if !self.infers {
            let is_untimed = |act: &&Act| self.scope.names.is_none() && !matches!(act.when, When::At(_));
            acts.truncate(self.acts.iter().take_while(is_untimed).count());
            opening.view = OVERVIEW;
        }
        opening
    }

    /// Returns the id of the view that decides the defaults, such as the partition count.
    pub fn defaults(&self) -> &'static str {
        if self.infers { self.view_id() } else { usual(OVERVIEW.spellings) }
    }

    /// The numbers of a section's lines. `None` stands for the lines above the first section.
    pub fn lines_of(&self, section: Option<usize>) -> Range<usize> {
        let start = section.map_or(0, |section| self.section_lines[section]);
        let next = self.section_lines.get(section.map_or(0, |section| section + 1));
        start..next.copied().unwrap_or(usize::MAX)
    }

    /// Whether an action adds partitions.
    pub fn grows(&self) -> bool {
        self.acts.iter().any(Act::grows)
    }

    pub fn view_id(&self) -> &'static str {
        usual(self.view.spellings)
    }

    /// Splits a name such as `orders-0` into a topic and a partition number. The name is not split if it is itself a
    /// topic name, or if the number looks like a year, as in `logs-2024`.
    pub fn target<'a>(&self, name: &'a str) -> (&'a str, Option<u32>) {
        let is_topic = |name| find(&self.topics, name).is_some();
        let split =
            split_partition(name).filter(|(topic, number)| !is_topic(name) && (*number < 1_000 || is_topic(topic)));
        split.map_or((name, None), |(topic, number)| (topic, Some(number)))
    }

    /// Returns the partitions of `topic` that the figure text mentions by name.
    pub fn partitions_of(&self, topic: &str) -> Vec<(u32, &Thing)> {
        let own = |thing| Some((split_partition(thing).filter(|(own, _)| *own == topic)?).1);
        self.partitions
            .iter()
            .filter(|thing| !thing.is_late)
            .filter_map(|thing| Some((own(&thing.name)?, thing)))
            .collect()
    }

    pub fn partition_count(&self, topic: &Thing) -> u32 {
        let mentioned = self.partitions_of(&topic.name).iter().map(|(number, _)| number + 1).max();
        let is_about_one =
            matches!(self.defaults(), "replication" | "storage" | "transaction" | "sequence" | "pipeline" | "consumer");
        let has_offset = || self.consumers.iter().any(|consumer| consumer.options.of_consumer().has_offset());
        let usual_count = if is_about_one || has_offset() { 1 } else { 3 };
        topic.options.of_topic().partitions.or(mentioned).unwrap_or(usual_count)
    }

    pub fn has_drain(&self) -> bool {
        let mut options = self.acts.iter().map(|act| &act.options).chain([&self.cluster]);
        self.infers && options.any(|options| options.of_cluster().drain.is_some())
    }

    pub fn acts_of(&self, role: Role, name: &str) -> impl Iterator<Item = &Act> {
        self.acts.iter().filter(move |act| act.role == role && act.subjects.iter().any(|subject| subject == name))
    }

    /// Returns the racks that brokers are assigned to. `racks=3` means `rack-1`, `rack-2` and `rack-3`.
    pub fn racks(&self) -> Vec<String> {
        let Some(racks) = self.cluster.of_cluster().racks else { return Vec::new() };
        match racks.value.text.parse::<u8>() {
            Ok(count) => (1..=count).map(|number| format!("rack-{number}")).collect(),
            Err(_) => racks.value.items.clone(),
        }
    }
}
