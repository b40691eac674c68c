//! Marks the records of moved keys with the partition that they had in the other run.

use std::rc::Rc;

use engine::snapshot::LogRecord;
use messages::tr;
use picture::{Action, Item, ItemId, Tone, ViewChange};

use super::{Keys, MovedKey};
use crate::logs::{self, Topic};
use crate::{Font, Input, Run};

/// The name by which lessons refer to all marked records.
pub const NAME: &str = "rerouted";
/// Begins the selection of a moved key.
const SELECTION: &str = "moved:";
/// The most entries that are looked at for each record, and that get an outline.
const SHOWN_MAX: usize = 512;

/// The moved keys of one picture.
#[derive(Clone, Debug, Default)]
pub struct MovedKeys {
    pub keys: Rc<Keys>,
    selected: Option<usize>,
}

impl MovedKeys {
    /// `is_drawn` says which topics the picture has.
    pub fn new(input: &Input<'_>, is_drawn: &dyn Fn(&str) -> bool) -> MovedKeys {
        let keys = super::keys(input);
        let wanted = input.subject.selection.as_deref().and_then(|selection| selection.strip_prefix(SELECTION));
        let drawn = || keys.moved.iter().enumerate().filter(|(_, entry)| is_drawn(&entry.topic));
        let chosen = drawn().find(|(_, entry)| wanted == Some(&*place_name(entry)));
        // Of equally busy keys, the first one is selected.
        let busiest = || drawn().rev().max_by_key(|(_, entry)| entry.records);
        let selected = chosen.or_else(busiest).map(|(place, _)| place);
        MovedKeys { keys, selected }
    }

    /// Whether a key in the picture's topics has moved.
    pub fn has_any(&self) -> bool {
        self.selected.is_some()
    }

    /// The key that the arrow and the strip are about.
    pub fn selected(&self) -> Option<&MovedKey> {
        self.keys.moved.get(self.selected?)
    }

    pub fn is_selected(&self, entry: &MovedKey) -> bool {
        self.selected().is_some_and(|selected| {
            selected.before == entry.before && selected.bytes == entry.bytes && selected.topic == entry.topic
        })
    }

    /// The partitions that the keys have left or reached. Those of the selected key come first.
    pub fn partitions(&self) -> impl Iterator<Item = (&str, u32)> {
        let entries = self.selected().into_iter().chain(self.keys.moved.iter().take(SHOWN_MAX));
        entries.flat_map(|entry| [entry.now, entry.before].map(|number| (&*entry.topic, number)))
    }

    /// A topic with a lane for each partition that a moved key has in the other run.
    pub fn topic<'a>(&self, run: &Run<'a>, name: &'a str) -> Topic<'a> {
        let former = self.keys.moved.iter().filter(|entry| *entry.topic == *name).map(|entry| entry.before);
        Topic::new(run, name).with_lanes(former.max().map_or(0, |highest| highest as usize + 1))
    }

    /// Returns the entry of a stored record, if that record has moved.
    pub fn of(&self, topic: &str, partition: u32, stored: &LogRecord) -> Option<&MovedKey> {
        self.keys.of_record(topic, logs::key_of(&stored.record)?, partition, stored.offset)
    }

    /// The width of a record that shows the short form of its tag.
    pub fn tag_width(&self) -> f32 {
        let highest = self.keys.moved.iter().map(|entry| entry.before).max().filter(|_| self.has_any());
        highest.map_or(0.0, |number| Font::SMALL.width(&tag_for(&crate::names::short_partition(number))))
    }

    /// Gives a moved record its name, its description and its click.
    pub fn describe(&self, input: &Input<'_>, entry: &MovedKey, mut item: Item) -> Item {
        let partition = input.run().partition_name(&entry.topic, entry.before);
        item.label = item.label.map(|label| tr!("{label}. In the other run, it went to {partition}"));
        item.named(NAME, Tone::Ink).on_click(select(entry))
    }
}

/// The wordings of the line that says where the other run has a key, the longest first.
pub fn tags(entry: &MovedKey) -> [String; 2] {
    [crate::names::short_partition(entry.before), entry.before.to_string()].map(|name| tag_for(&name))
}

fn tag_for(partition: &str) -> String {
    // Translators: Stands under a record's key, in about 9 characters. The partition is a text such as "P2".
    tr!("from {partition}" as "another run")
}

/// Identifies an entry among those of its run.
pub(super) fn place_name(entry: &MovedKey) -> String {
    format!("{}:{}", ItemId::partition_of(&entry.topic, entry.before), entry.key)
}

/// The click that selects a moved key.
pub fn select(entry: &MovedKey) -> Action {
    Action::View(ViewChange::Select(format!("{SELECTION}{}", place_name(entry))))
}
