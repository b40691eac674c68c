//! Where every key is and was. Nothing here depends on the size of the picture.

use crate::map::{Baseline, Key, KeyMap, Mapping};

/// The partitions of one key; `None` where it has no fixed one.
#[derive(Clone, Copy, Debug)]
pub struct Placed<'a> {
    pub key: &'a Key,
    pub now: Option<u32>,
    /// The same as `now` without a baseline.
    pub before: Option<u32>,
}

/// How the mapping differs from its baseline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    None,
    Client,
    Partitions,
    /// The encoding, or several things at once.
    Other,
    Comparison,
}

/// A key map with every key placed.
pub struct Outcome<'a> {
    pub map: &'a KeyMap,
    /// Never empty.
    pub keys: Vec<Placed<'a>>,
    pub change: Change,
    pub moved: usize,
    /// Keys without a fixed partition.
    pub undecided: usize,
    /// The index of the key whose arithmetic is shown.
    pub selected: usize,
}

impl Placed<'_> {
    pub fn has_moved(&self) -> bool {
        self.now != self.before
    }
}

impl<'a> Outcome<'a> {
    /// `None` without keys.
    pub fn of(map: &'a KeyMap) -> Option<Outcome<'a>> {
        let before = map.before();
        let place = |key| {
            let now = map.mapping.partition(key);
            Placed { key, now, before: before.map_or(now, |mapping| mapping.partition(key)) }
        };
        let keys: Vec<Placed<'a>> = map.keys.iter().map(place).collect();
        let chosen = keys.iter().position(|placed| map.selected.as_ref() == Some(&placed.key.text));
        (!keys.is_empty()).then(|| Outcome {
            map,
            change: change(map),
            moved: keys.iter().filter(|placed| placed.has_moved()).count(),
            undecided: keys.iter().filter(|placed| placed.now.is_none()).count(),
            selected: chosen.or_else(|| keys.iter().position(Placed::has_moved)).unwrap_or(0),
            keys,
        })
    }

    /// The baseline's mapping, or `None` if there is no change or comparison to show.
    pub fn changed_from(&self) -> Option<Mapping> {
        if self.change == Change::None { None } else { self.map.before() }
    }

    /// Whether another library has been made to agree with Java.
    pub fn is_repair(&self) -> bool {
        self.change == Change::Client && self.map.mapping.client.id != "java" && self.like_java() == self.keys.len()
    }

    /// How many keys are in the partition that Java's default partitioner picks.
    pub fn like_java(&self) -> usize {
        let java = Mapping { client: Mapping::default().client, ..self.map.mapping };
        self.keys.iter().filter(|placed| placed.now == java.partition(placed.key)).count()
    }
}

fn change(map: &KeyMap) -> Change {
    let (now, before) = match &map.baseline {
        None => return Change::None,
        Some(Baseline::Beside(..)) => return Change::Comparison,
        Some(Baseline::Earlier(before) | Baseline::OtherRun(before)) => (&map.mapping, before),
    };
    match (now.client.id == before.client.id, now.partitions == before.partitions, now.encoding == before.encoding) {
        (true, true, true) => Change::None,
        (false, true, true) => Change::Client,
        (true, false, true) => Change::Partitions,
        _ => Change::Other,
    }
}
