//! Checks that every drawn name exists in the scenario, that an abbreviation matches only one topic, and that a
//! partition has one name in a picture.

use std::collections::BTreeSet;

use picture::Item;

use super::play::Stop;
use super::screen::{Breach, Screen, own_id, texts, words};

/// Technical terms that could be mistaken for numbered names such as `orders-0`.
const TERMS: [&str; 5] = ["UTF-8", "UTF-16", "KIP-848", "KIP-932", "CRC-32"];

/// The names that exist at any time in a test case. A picture may reserve space for an item that appears later.
#[derive(Default)]
pub struct Names {
    topics: BTreeSet<String>,
    brokers: BTreeSet<String>,
    /// The names of partitions, clients, groups, transactional ids and keys, and the words in the figure's source.
    others: BTreeSet<String>,
}

impl Names {
    pub fn of(case: &str, stops: &[Stop]) -> Names {
        let mut names = Names { others: words(case).flat_map(expanded).collect(), ..Names::default() };
        for state in stops.iter().flat_map(|stop| &stop.states) {
            let snapshot = &state.snapshot;
            names.topics.extend(state.topics().map(|topic| topic.name.to_string()));
            names.brokers.extend(snapshot.brokers.iter().map(|broker| broker.id.to_string()));
            names.others.extend(state.partitions().map(|(name, _)| name));
            names.others.extend(state.clients().into_keys().map(str::to_owned));
            names.others.extend(state.live_consumers().iter().filter_map(|it| it.1).map(str::to_owned));
            let stored = state.partitions().flat_map(|(_, partition)| &partition.records).map(|it| &it.record);
            let records = stored.chain(snapshot.producers.iter().filter_map(|it| Some(&it.last.as_ref()?.record)));
            let ids = snapshot.producers.iter().map(|producer| &producer.transactional_id);
            names.others.extend(records.map(|it| &it.key_text).chain(ids).flatten().map(ToString::to_string));
        }
        names
    }

    pub fn check(&self, screen: &Screen<'_>) -> Vec<Breach> {
        let ids = screen.items.iter().map(|item| own_id(item)).filter(|id| !self.has_item(id));
        let mut breaches: Vec<Breach> = ids.map(|id| ("unknown thing", id.to_owned())).collect();
        let explains = |word: &str| word.rsplit_once('-').is_some_and(|(short, _)| self.is_explained(screen, short));
        for (item, line) in screen.items.iter().flat_map(|item| texts(item).map(move |text| (item, text.content()))) {
            // A producer's card may suggest a key that has not been sent yet.
            let offers_key = screen.view == "transaction" && own_id(item).starts_with("producer:");
            let is_excused = |word: &str| explains(word) || (offers_key && self.is_next(word));
            let mut before = "";
            for word in words(&line) {
                breaches.extend(
                    self.broken_rule(before, word)
                        .filter(|_| !is_excused(word))
                        .map(|rule| (rule, format!("{word} in \"{line}\""))),
                );
                before = word;
            }
            let keys = self
                .topics
                .iter()
                .filter_map(|topic| Some(line.split_once(&format!("{topic} ("))?.1.split_once(')')?.0));
            let mut unused = keys.filter(|short| !short.contains(' ') && !is_used(screen, short));
            breaches.extend(unused.next().map(|_| ("key to names that are not drawn", line.clone())));
        }
        breaches.extend(self.second_name(screen));
        breaches
    }

    /// Finds a picture that calls partitions both `P0` and `orders-0`. The name of a directory does not count. Nor
    /// does a tag that stands in its topic's frame, or in a group that reads one topic.
    fn second_name(&self, screen: &Screen<'_>) -> Option<Breach> {
        let is_number = |text: &str| text.parse::<u32>().is_ok();
        let is_short = |word: &str| word.strip_prefix('P').is_some_and(is_number);
        let is_full = |word: &str| {
            let Some((topic, number)) = word.rsplit_once('-') else { return false };
            is_number(number) && self.topics.contains(topic) && !topic.starts_with("__")
        };
        let find = |is_wanted: &dyn Fn(&str) -> bool| {
            let has_frame = |id: &str| {
                ["partition:", "tile:", "lost:", "awaited:", "was:", "left:", "due:"]
                    .iter()
                    .any(|kind| id.starts_with(kind))
            };
            let is_tag = |item: &Item| {
                matches!(screen.view, "topic" | "overview" | "transaction" | "pipeline" | "group" | "producer")
                    && has_frame(own_id(item))
            };
            let items = screen.items.iter().filter(|item| !is_tag(item));
            let mut lines = items.flat_map(|item| texts(item).map(move |text| (item, text.content())));
            let (item, line) = lines.find(|(_, line)| !line.ends_with('/') && words(line).any(is_wanted))?;
            Some(format!("\"{line}\" in {}", item.id))
        };
        Some(("two names for a partition", format!("{} and {}", find(&is_short)?, find(&is_full)?)))
    }

    /// Returns whether the picture explains an abbreviated topic name, as in "payments (paym)".
    fn is_explained(&self, screen: &Screen<'_>, short: &str) -> bool {
        let mut topics = self.topics.iter().filter(|topic| topic.contains(short));
        topics.any(|topic| screen.lines().any(|line| line.contains(&format!("{topic} ({short})"))))
    }

    /// Returns whether a numbered name is the first of a series, or directly follows a known name.
    fn is_next(&self, word: &str) -> bool {
        let Some((stem, number)) = word.rsplit_once('-') else { return false };
        number.parse::<u64>().is_ok_and(|number| number <= 1 || self.others.contains(&format!("{stem}-{}", number - 1)))
    }

    fn has_item(&self, id: &str) -> bool {
        match id.split('@').next().and_then(|id| id.split_once(':')) {
            Some((_, name)) if name.starts_with("__") || name.contains(':') => true,
            Some(("broker", name)) => self.brokers.contains(name),
            Some(("topic", name)) => self.topics.contains(name),
            Some(("partition" | "producer" | "consumer" | "group", name)) => self.others.contains(name),
            _ => true,
        }
    }

    fn broken_rule(&self, before: &str, word: &str) -> Option<&'static str> {
        let is_number = |text: &str| text.parse::<u32>().is_ok();
        if before.eq_ignore_ascii_case("broker") && is_number(word) {
            return (!self.brokers.contains(word)).then_some("unknown name");
        }
        if self.others.contains(word) || TERMS.contains(&word) || word.starts_with('_') {
            return None;
        }
        let stem = word.rsplit_once('-').filter(|(stem, last)| is_number(last) && stem.contains(char::is_alphabetic));
        let short = stem.map_or(word, |(stem, _)| stem);
        if short.len() > '…'.len_utf8() && self.topics.iter().filter(|topic| stands_for(short, topic)).count() > 1 {
            return Some("ambiguous name");
        }
        (stem.is_some() && !self.others.iter().any(|name| stands_for(word, name))).then_some("unknown name")
    }
}

/// Returns whether an abbreviation is drawn as a label, or as the prefix of a partition, as in `o-1`.
fn is_used(screen: &Screen<'_>, short: &str) -> bool {
    let has_it = |word: &str| word.strip_prefix(short).is_some_and(|rest| rest.parse::<i32>().is_ok());
    screen.lines().any(|line| line == short || words(&line).any(has_it))
}

/// Returns whether `word` matches `name`, where "…" matches any sequence of characters.
fn stands_for(word: &str, name: &str) -> bool {
    let Some((start, rest)) = word.split_once('…') else { return word == name };
    name.strip_prefix(start)
        .is_some_and(|name| (0..=name.len()).filter_map(|cut| name.get(cut..)).any(|end| stands_for(rest, end)))
}

/// Expands a range such as `user-1..4` into names. Returns any other word unchanged.
fn expanded(word: &str) -> Vec<String> {
    let range = word.split_once("..").and_then(|(first, last)| {
        let stem = first.trim_end_matches(|sign: char| sign.is_ascii_digit());
        let numbers = first[stem.len()..].parse::<u32>().ok()?..=last.parse().ok()?;
        Some(numbers.map(|number| format!("{stem}{number}")).collect())
    });
    range.unwrap_or_else(|| vec![word.to_owned()])
}
