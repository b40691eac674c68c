//! Checks that a view omits no item silently. Each item must be drawn, or counted in a note such as "3 more".

use std::collections::BTreeSet;

use engine::snapshot::PartitionSnapshot;
use moves::actions::removal::is_removed_producer;
use picture::Item;

use super::screen::{Breach, Screen, numbers, own_id, shows_count, texts, words};
use super::state::State;

#[derive(Clone, Copy)]
enum Kind {
    Broker,
    Topic,
    Partition,
    Producer,
    Consumer,
    Group,
    Key,
}

impl Kind {
    fn of_view(view: &str) -> &'static [Kind] {
        match view {
            "keys" => &[Kind::Key],
            "producer" => &[Kind::Partition],
            "topic" => &[Kind::Topic, Kind::Partition, Kind::Producer, Kind::Consumer],
            "overview" => &[Kind::Broker, Kind::Topic, Kind::Partition, Kind::Producer, Kind::Group, Kind::Consumer],
            "transaction" => &[Kind::Partition, Kind::Producer, Kind::Consumer],
            "group" => &[Kind::Group, Kind::Partition, Kind::Consumer],
            "timeline" => &[Kind::Group],
            "replication" => &[Kind::Broker],
            "cluster" => &[Kind::Broker, Kind::Partition, Kind::Consumer],
            "pipeline" => &[Kind::Consumer],
            "consumer" => &[Kind::Group, Kind::Partition, Kind::Consumer],
            // These views show only a single log, producer, topic or exchange of messages.
            "storage" | "buffer" | "sizing" | "sequence" => &[],
            _ => panic!("say what the view {view} is about"),
        }
    }

    /// Returns the noun for this kind of item, and the name of the rule that reports a missing item.
    fn words(self) -> (&'static str, &'static str) {
        match self {
            Kind::Broker => ("broker", "broker left out"),
            Kind::Topic => ("topic", "topic left out"),
            Kind::Partition => ("partition", "partition left out"),
            Kind::Producer => ("producer", "producer left out"),
            Kind::Consumer => ("consumer", "consumer left out"),
            Kind::Group => ("group", "group left out"),
            Kind::Key => ("key", "key left out"),
        }
    }

    fn names(self, screen: &Screen<'_>) -> BTreeSet<String> {
        let state = &screen.states[0];
        match self {
            Kind::Broker if screen.view == "replication" => {
                partitions(screen, state).iter().flat_map(|(_, it)| &it.replicas).map(u32::to_string).collect()
            }
            // The overview leaves out the brokers of the smallest system while all of them run.
            Kind::Broker if screen.view == "overview" && is_smallest_and_healthy(state) => BTreeSet::new(),
            Kind::Broker => state.snapshot.brokers.iter().map(|broker| broker.id.to_string()).collect(),
            Kind::Topic => state.topics().map(|topic| topic.name.to_string()).collect(),
            Kind::Partition => partitions(screen, state).into_iter().map(|(name, _)| name).collect(),
            Kind::Producer => {
                // A user removes a producer from the overview by closing it.
                let may_remove = screen.view == "overview" && screen.subject.may_adjust("commands");
                let producers = state
                    .snapshot
                    .producers
                    .iter()
                    .filter(|it| !(may_remove && is_removed_producer(&state.snapshot, it)));
                producers
                    .filter(|it| it.last.as_ref().is_some_and(|last| shows_topic(screen, &last.topic)))
                    .map(|it| it.name.to_string())
                    .collect()
            }
            Kind::Consumer => {
                let is_shown = |group: Option<&str>| {
                    !matches!(screen.view, "group" | "consumer")
                        || screen.value("group").is_none_or(|own| group == Some(own.as_str()))
                };
                state.live_consumers().iter().filter(|it| is_shown(it.1)).map(|it| it.0.to_owned()).collect()
            }
            Kind::Group => {
                let groups = state.live_consumers().into_iter().filter_map(|(_, group)| group);
                groups.filter(|group| Some(*group) != screen.value("group").as_deref()).map(str::to_owned).collect()
            }
            Kind::Key => {
                let records = state.partitions().flat_map(|(_, partition)| &partition.records);
                records.filter_map(|it| it.record.key_text.as_deref()).map(str::to_owned).collect()
            }
        }
    }
}

pub fn check(screen: &Screen<'_>) -> Vec<Breach> {
    let notes = Note::all(screen);
    let mut breaches = Vec::new();
    for kind in Kind::of_view(screen.view) {
        let (noun, rule) = kind.words();
        let mut missing = kind.names(screen);
        missing.retain(|name| !is_drawn(screen, noun, name));
        let counted: u64 = notes.iter().filter(|note| note.may_count(noun)).map(|note| note.count).sum();
        if counted < missing.len() as u64 {
            breaches.push((rule, format!("{missing:?}")));
        }
    }
    if matches!(
        screen.view,
        "producer" | "topic" | "overview" | "transaction" | "replication" | "pipeline" | "consumer"
    ) {
        let logs = partitions(screen, &screen.states[0]);
        breaches.extend(logs.iter().filter_map(|(name, log)| missing_records(screen, &notes, name, log)));
    }
    breaches
}

/// Returns the partitions that the view should show.
fn partitions<'a>(screen: &Screen<'_>, state: &'a State) -> Vec<(String, &'a PartitionSnapshot)> {
    let is_subject = |(name, partition): &(String, &PartitionSnapshot)| match screen.view {
        "replication" => Some(&**name) == screen.value("partition").as_deref(),
        "transaction" => !partition.records.is_empty(),
        _ => name.rsplit_once('-').is_some_and(|(topic, _)| shows_topic(screen, topic)),
    };
    state.partitions().filter(is_subject).collect()
}

/// Returns whether the topic is drawn. If it is only counted in a note, its partitions and producers may be omitted.
fn shows_topic(screen: &Screen<'_>, topic: &str) -> bool {
    let is_its_title = |item: &&Item| own_id(item).strip_prefix("topic:") == Some(topic);
    !matches!(screen.view, "producer" | "topic" | "overview") || screen.items.iter().any(is_its_title)
}

fn is_drawn(screen: &Screen<'_>, noun: &str, name: &str) -> bool {
    let id = format!("{noun}:{name}");
    let stands_for_it =
        |item: &&Item| own_id(item) == id || (item.tone_as(&id).is_some() && texts(item).next().is_some());
    screen.items.iter().any(stands_for_it)
        || screen.has_switch_to(name)
        || (noun != "broker" && screen.lines().any(|line| words(&line).any(|word| word == name)))
}

/// A note such as "3 more", which counts items that are not drawn individually.
struct Note {
    count: u64,
    noun: &'static str,
    /// The name in the id of the note's item, such as `orders-0`.
    place: String,
}

impl Note {
    fn all(screen: &Screen<'_>) -> Vec<Note> {
        let mut notes = Vec::new();
        for item in &screen.items {
            let (kind, place) = own_id(item).split_once(':').unwrap_or((own_id(item), ""));
            let note = |count, noun| Note { count, noun, place: place.split('@').next().unwrap_or(place).to_owned() };
            let shown = item.omissions.iter().filter(|it| shows_count(item, it.count));
            notes.extend(shown.map(|it| note(it.count, it.noun)));
            // Remote records are shown as a count even when there is space, so `omissions` does not list them.
            if kind == "remote" && item.omissions.is_empty() {
                notes.extend(numbers(item).into_iter().map(|count| note(count, "record")));
            }
        }
        notes
    }

    fn may_count(&self, noun: &str) -> bool {
        self.noun == noun
            || matches!(
                (self.noun, noun),
                ("offset", "record") | ("replica", "broker") | ("client", "producer" | "consumer")
            )
    }
}

/// Reports records that are neither drawn nor counted. Skips a log that shows no individual records, because such a log
/// is drawn to scale or collapsed.
fn missing_records(screen: &Screen<'_>, notes: &[Note], name: &str, log: &PartitionSnapshot) -> Option<Breach> {
    let ids: BTreeSet<&str> = screen.items.iter().map(|item| own_id(item)).collect();
    let is_drawn = |offset: &u64| {
        let record = log.records.iter().find(|it| it.offset == *offset).map(|it| it.record.id);
        let in_replica = format!("record:{}:{offset}:", log.leader.unwrap_or_default());
        ["record", "stored", "slot", "marker", "input", "output"]
            .iter()
            .any(|kind| ids.contains(&*format!("{kind}:{name}@{offset}")))
            || record.is_some_and(|id| ids.contains(&*format!("record:{}.{}", id.producer, id.number)))
            || ids.contains(in_replica.trim_end_matches(':'))
            || ids.range(&*in_replica..).next().is_some_and(|id| id.starts_with(&in_replica))
    };
    let has_gaps = log.record_count < log.log_end_offset - log.log_start_offset;
    let offsets: Vec<u64> = match has_gaps {
        true => log.records.iter().map(|record| record.offset).collect(),
        false => (log.log_start_offset..log.log_end_offset).collect(),
    };
    // For a consumer, a log ends at the high watermark.
    let offsets = offsets.into_iter().filter(|offset| screen.view != "consumer" || *offset < log.high_watermark);
    let (drawn, missing): (Vec<u64>, Vec<u64>) = offsets.partition(is_drawn);
    // Duplicates of a record share an id, so a duplicate may appear to be drawn when it is only counted.
    let copies = (log.records.len() - BTreeSet::from_iter(log.records.iter().map(|it| it.record.id)).len()) as u64;
    let mut counts = notes.iter().filter(|note| note.may_count("record")).map(|note| note.count);
    let placed: u64 = notes.iter().filter(|note| note.place == name).map(|note| note.count).sum();
    // A pipeline has one note for all inputs, and a compacted log's note includes its gaps.
    let is_counted = match missing.len() as u64 {
        0 => true,
        // A log may have separate counts for its stable and unstable records.
        count if placed == count => true,
        count if has_gaps || matches!(screen.view, "pipeline" | "consumer") => counts.sum::<u64>() >= count,
        count => counts.clone().sum::<u64>() == count || counts.any(|own| (count..=count + copies).contains(&own)),
    };
    (!drawn.is_empty() && !is_counted).then(|| ("record left out", format!("{name} at {missing:?}")))
}

fn is_smallest_and_healthy(state: &State) -> bool {
    let readers = BTreeSet::from_iter(state.live_consumers().into_iter().map(|(name, group)| group.unwrap_or(name)));
    let runs = state.snapshot.brokers.iter().all(|broker| broker.state == engine::snapshot::BrokerState::Running);
    runs && state.snapshot.producers.len() <= 1 && state.topics().count() <= 1 && readers.len() <= 1
}
