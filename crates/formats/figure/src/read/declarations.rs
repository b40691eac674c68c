//! The lines that declare topics, partitions, clients, groups and brokers.

use super::{List, Reader};

use crate::names::{self, is_one_of};
use crate::options::{self, Options};
use crate::problem::Place;
use crate::story::split_partition;
use crate::syntax::Picked;
use crate::vocabulary::{CLUSTER, Table, options_of};
use moves::variation;

/// The option and value that a word stands for by itself.
pub fn flag(word: &str, tables: &[Table]) -> Option<(&'static str, &'static str)> {
    let flags = [
        ("transactional", "transactions", "on"),
        ("compact compacted", "compact", "on"),
        ("idempotent", "enable.idempotence", "true"),
        ("static", "membership", "static"),
        ("dynamic", "membership", "dynamic"),
        ("read_committed", "isolation.level", "read_committed"),
        ("read_uncommitted", "isolation.level", "read_uncommitted"),
    ];
    let (_, name, value) = flags.into_iter().find(|(spellings, ..)| is_one_of(word, spellings))?;
    options::find(name, tables).map(|_| (name, value))
}

impl Reader<'_> {
    pub(super) fn declare(&mut self, keyword: &str, terms: &[Picked<'_>]) {
        if let [first, count] = terms
            && is_one_of(first.word(), "brokers")
        {
            return self.story.cluster.push(self.report.take(options::read("brokers", *count, &[CLUSTER], "")));
        }
        let tables = options_of(keyword);
        let example = match keyword {
            "topic" => "orders",
            "partition" => "orders-0",
            "producer" => "p",
            "consumer" => "A",
            "broker" => "2",
            _ => "",
        };
        let named = terms.get(1).filter(|it| it.term.name.is_empty() && keyword != "cluster");
        let place = named.unwrap_or(&terms[0]).value.place;
        let names = named.map_or(&[][..], |it| &it.value.items[..it.value.items.len().min(self.things_max() + 1)]);
        let options = self.options(&terms[1 + usize::from(named.is_some())..], tables, &format!("a {keyword}"));
        let hint = format!("Write it like this: {keyword} {example}");
        match keyword {
            "group" | "pipeline" | "share-group" => return self.group(keyword, names, place, options),
            _ if example.is_empty() => return self.story.cluster.extend(&options),
            _ if names.is_empty() => return self.error(place, format!("This {keyword} has no name."), hint),
            _ => {}
        }
        for name in names {
            match (keyword, names::broker(name).or(name.parse().ok())) {
                ("topic", _) => self.add(List::Topics, name, place, &options),
                ("producer", _) => self.add(List::Producers, name, place, &options),
                ("consumer", _) => self.add(List::Consumers, name, place, &options),
                ("partition", _) if split_partition(name).is_some() => {
                    self.add(List::Partitions, name, place, &options)
                }
                ("broker", Some(id)) => self.add(List::Brokers, &format!("broker-{id}"), place, &options),
                _ => self.error(place, format!("\"{name}\" is not the name of a {keyword}."), &hint),
            }
        }
    }

    /// The first letter that no client has as its name or label.
    fn free_letter(&self) -> Option<String> {
        let clients = || self.story.consumers.iter().chain(&self.story.producers);
        let is_free = |letter: &String| clients().all(|it| it.options.of_client().label.unwrap_or(&it.name) != letter);
        ('A'..='Z').map(String::from).find(is_free)
    }

    pub(super) fn group(&mut self, keyword: &str, names: &[String], place: Place, mut options: Options) {
        let count = options.of_group().members.map(|count| count as usize);
        let is_group_name = names.len() == 1 && count.is_some() && options.of_group().name.is_none();
        let name = match options.of_group().name {
            Some(name) => name.to_owned(),
            None if is_group_name || (keyword == "pipeline" && names.len() == 1) => names[0].clone(),
            None => format!("group-{}", self.story.groups.len() + 1),
        };
        let mut members = if is_group_name { Vec::new() } else { names.to_vec() };
        let is_nameless = members.is_empty() && options.of_client().label.is_none();
        if let Some(count) = count {
            let is_free = |name: &String| {
                !names.contains(name)
                    && self
                        .story
                        .consumers
                        .iter()
                        .all(|it| it.name != *name || it.options.of_consumer().group.is_none())
            };
            let like = members.first().cloned().unwrap_or_default();
            members.extend(variation::names_after(&like).filter(is_free).take(count));
            members.truncate(count);
        }
        if keyword == "pipeline" && options.of_consumer().output.is_none() {
            self.error(
                place,
                "This pipeline has no output topic.",
                "Write it like this: pipeline billing from=orders to=invoices",
            );
        }
        if keyword == "share-group" {
            options.imply("share", "on", place);
        }
        self.add(List::Groups, &name, place, &options);
        let mut membership = Options::default();
        membership.imply("group", &name, place);
        for member in members {
            let mut membership = membership.clone();
            if let Some(letter) = self.free_letter().filter(|_| is_nameless) {
                membership.imply("label", &letter, place);
            }
            if self
                .story
                .consumers
                .iter()
                .any(|it| it.name == member && it.options.of_consumer().group.is_some_and(|own| own != name))
            {
                self.error(
                    place,
                    format!("\"{member}\" is already in another group."),
                    "Give each consumer its own name.",
                );
            }
            self.add(List::Consumers, &member, place, &membership);
        }
    }

    /// Follows the references of the declarations, which may come in any order.
    pub(super) fn mention_declared(&mut self) {
        for partition in self.story.partitions.clone() {
            let topic = split_partition(&partition.name).map_or("", |(topic, _)| topic);
            self.mention(List::Topics, topic, partition.place);
            let mut shared = partition.options;
            shared.0.retain(|setting| setting.is_config || is_one_of(&setting.name, "compact unset"));
            self.add(List::Topics, topic, partition.place, &shared);
        }
        for thing in [self.story.groups.clone(), self.story.consumers.clone()].concat() {
            self.mention_all(&thing.options);
        }
    }
}
