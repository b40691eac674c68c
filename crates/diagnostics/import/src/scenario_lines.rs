//! Finds the line that sets each value in a scenario file.

use std::collections::BTreeMap;

use engine::Scenario;
use engine::scenario::Brokers;
use engine::spelling::{Spelled, field_of};

use crate::lines::is_name_letter;
use crate::origins::{LIBRARY, Origin, Origins, Owner, Place, REPLICATION_FACTOR, Syntax};

/// A TOML table, including its subtables.
#[derive(Default)]
struct Table<'a> {
    /// The line number of each word's first occurrence.
    words: BTreeMap<&'a str, usize>,
}

/// Returns where each value of a scenario is set. Only values in TOML tables have a line number.
pub(crate) fn origins(scenario: &Scenario, text: &str, file: Option<&str>) -> Origins {
    let (mut origins, tables) = (Origins::default(), tables(text));
    let mut add = |owner: Owner, list: &str, index: usize, configs: &BTreeMap<String, String>| {
        let line = |word: &str| tables.get(list)?.get(index)?.words.get(word).copied();
        if let Some(line) = line(list) {
            origins.declare(&owner, line, Syntax::keys(""), None);
        }
        for (name, key) in [(LIBRARY, "client"), (REPLICATION_FACTOR, "replication_factor")] {
            line(key).into_iter().for_each(|line| origins.record(&owner, name, Origin::read(line)));
        }
        for name in configs.keys() {
            let own_line = line(name).or_else(|| line(field_of(name)));
            origins.record(&owner, name, Origin::Read(own_line.map(Place::at)));
        }
    };
    add(Owner::Cluster, "cluster", 0, &scenario.spelled_configs());
    if let Brokers::List(brokers) = &scenario.cluster.brokers {
        brokers.iter().for_each(|broker| add(Owner::Cluster, "cluster", 0, &broker.spelled_configs()));
    }
    for (index, topic) in scenario.topics.iter().enumerate() {
        add(Owner::Topic(topic.name.clone()), "topic", index, &topic.configs);
    }
    for (index, producer) in scenario.producers.iter().enumerate() {
        add(Owner::Producer(producer.name.clone()), "producer", index, &producer.spelled_configs());
    }
    for (index, consumer) in scenario.consumers.iter().enumerate() {
        add(Owner::Consumer(consumer.name.clone()), "consumer", index, &consumer.spelled_configs());
    }
    origins.places_mut().for_each(|place| place.file = file.map(String::from));
    origins
}

/// Returns the TOML tables, grouped by the name of their array.
fn tables(text: &str) -> BTreeMap<&str, Vec<Table<'_>>> {
    let (mut tables, mut list) = (BTreeMap::<&str, Vec<Table>>::new(), "");
    for (number, line) in (1..).zip(text.lines()) {
        let code = line.split('#').next().unwrap_or_default().trim();
        let path = code.trim_matches(['[', ']']);
        if code.starts_with('[') && path.starts_with(char::is_alphabetic) {
            list = path.split('.').next().unwrap_or(path);
            let known = tables.entry(list).or_default();
            if list == path || known.is_empty() {
                known.push(Table { words: BTreeMap::from([(list, number)]) });
            }
        } else if let Some(table) = tables.get_mut(list).and_then(|known| known.last_mut()) {
            for word in code.split(|letter| !is_name_letter(letter)) {
                table.words.entry(word.trim_start_matches("configs.")).or_insert(number);
            }
        }
    }
    tables
}
