//! Finds the configs that a figure's own defaults have set to other values than Kafka's.
//!
//! Such a config is shown in the picture if it is decisive: with Kafka's default, the figure would end differently.

mod outcome;

use std::collections::BTreeMap;

use config_keys::names::{METADATA_REFRESH, POLL_RECORDS};
use engine::client::libraries::Library;
use engine::{Command, Scenario};
use moves::variation;

use crate::departure::Departure;
use crate::options::Options;
use crate::story::{Act, Story, find};
use crate::verbs::Role;

const LIBRDKAFKA_REFRESH: &str = "topic.metadata.refresh.interval.ms";
const OFFSET_RESET: &str = "auto.offset.reset";
const INSTANCE_ID: &str = "group.instance.id";
const JOIN_DELAY: &str = "group.initial.rebalance.delay.ms";
const OF_PRODUCERS: [&str; 4] =
    [METADATA_REFRESH, LIBRDKAFKA_REFRESH, "batch.size", "max.in.flight.requests.per.connection"];
const OF_CONSUMERS: [&str; 4] = [METADATA_REFRESH, LIBRDKAFKA_REFRESH, OFFSET_RESET, INSTANCE_ID];
/// These and the next two have Kafka's default as their second part.
const OF_SHARE_CONSUMERS: [(&str, &str); 2] = [("share.acquire.mode", "batch_optimized"), (POLL_RECORDS, "500")];
const OF_SHARE_GROUPS: (&str, &str) = ("share.auto.offset.reset", "latest");
const OF_CLUSTER: (&str, &str) = (JOIN_DELAY, "3000");

impl Departure {
    /// Returns the scenario with Kafka's default.
    fn undone(&self, scenario: &Scenario) -> Scenario {
        let undo = |owner: &str, configs: &mut BTreeMap<String, String>| {
            if self.owners.iter().any(|name| name == owner) && configs.get(self.config) == Some(&self.value) {
                configs.remove(self.config);
                configs.extend(self.default.clone().map(|default| (self.config.to_owned(), default)));
            }
        };
        let mut undone = scenario.clone();
        undo("", &mut undone.cluster.configs);
        undone.producers.iter_mut().for_each(|spec| undo(&spec.name, &mut spec.configs));
        undone.consumers.iter_mut().for_each(|spec| undo(&spec.name, &mut spec.configs));
        undone.share_consumers.iter_mut().for_each(|spec| undo(&spec.name, &mut spec.configs));
        for entry in &mut undone.script {
            match &mut entry.command {
                Command::Producer(spec) => undo(&spec.name, &mut spec.configs),
                Command::Consumer(spec) => undo(&spec.name, &mut spec.configs),
                Command::ShareConsumer(spec) => undo(&spec.name, &mut spec.configs),
                Command::AlterGroupConfigs { group, set, .. } => undo(group, set),
                _ => {}
            }
        }
        undone
    }
}

/// Returns the departures of one run, without those that cannot matter to it.
pub fn of(story: &Story, scenario: &Scenario, side: usize) -> Vec<Departure> {
    let mut search = Search { story, side, found: Vec::new() };
    scenario.producers.iter().for_each(|spec| search.producer(spec));
    scenario.consumers.iter().for_each(|spec| search.consumer(spec));
    scenario.share_consumers.iter().for_each(|spec| search.share_consumer(spec));
    for entry in &scenario.script {
        match &entry.command {
            Command::Producer(spec) => search.producer(spec),
            Command::Consumer(spec) => search.consumer(spec),
            Command::ShareConsumer(spec) => search.share_consumer(spec),
            Command::AlterGroupConfigs { group, set, .. } => search.fixed(group, set, OF_SHARE_GROUPS),
            _ => {}
        }
    }

    // A group that forms sooner only starts sooner, unless it starts at the end of the log.
    let starts_at_end = |spec| variation::of_consumer(spec, OFFSET_RESET).is_some_and(|reset| !is_earliest(&reset));
    if scenario.consumers.iter().any(starts_at_end) {
        search.fixed("", &scenario.cluster.configs, OF_CLUSTER);
    }

    // Without records, only the time at which clients see new partitions can matter, and who counts as a member.
    let has_records = !story.producers.is_empty() || scenario.topics.iter().any(|topic| !topic.preloads.is_empty());
    let has_member_action = story.acts.iter().any(|act| act.role == Role::Consumer);
    search.found.retain(|departure| match departure.config {
        METADATA_REFRESH | LIBRDKAFKA_REFRESH => true,
        INSTANCE_ID => has_member_action,
        _ => has_records,
    });
    search.found
}

fn is_earliest(reset: &str) -> bool {
    matches!(reset, "earliest" | "smallest" | "beginning")
}

struct Search<'a> {
    story: &'a Story,
    side: usize,
    found: Vec<Departure>,
}

impl Search<'_> {
    fn producer(&mut self, spec: &engine::scenario::ProducerSpec) {
        let default = |client, config| Library::of(client).producer_value(&BTreeMap::new(), config);
        for config in OF_PRODUCERS {
            let own = default(&spec.client, config);
            let library = (own != default("java", config)).then(|| Library::of(&spec.client).name);
            self.add(&spec.name, &spec.configs, config, own, library);
        }
    }

    fn consumer(&mut self, spec: &engine::scenario::ConsumerSpec) {
        let default = |library: &Library, config| match library.consumer_default(config) {
            Some(reset) if config == OFFSET_RESET => {
                Some(if is_earliest(&reset) { "earliest" } else { "latest" }.to_owned())
            }
            default => default.filter(|default| !default.is_empty()),
        };
        let library = Library::of_consumer(spec.client.as_deref());
        for config in OF_CONSUMERS {
            let own = default(library, config);
            let name = (own != default(Library::of("java"), config)).then_some(library.name);
            self.add(&spec.name, &spec.configs, config, own, name);
        }
    }

    fn share_consumer(&mut self, spec: &engine::scenario::ShareConsumerSpec) {
        OF_SHARE_CONSUMERS.into_iter().for_each(|config| self.fixed(&spec.name, &spec.configs, config));
    }

    /// Adds a config whose default does not depend on a library.
    fn fixed(&mut self, owner: &str, configs: &BTreeMap<String, String>, (config, default): (&'static str, &str)) {
        self.add(owner, configs, config, Some(default.to_owned()), None);
    }

    fn add(
        &mut self,
        owner: &str,
        configs: &BTreeMap<String, String>,
        config: &'static str,
        default: Option<String>,
        library: Option<&'static str>,
    ) {
        let Some(value) = configs.get(config).filter(|value| Some(*value) != default.as_ref()) else { return };
        if self.is_written(owner, config) {
            return;
        }
        let is_same =
            |known: &&mut Departure| known.config == config && known.value == *value && known.default == default;
        if let Some(known) = self.found.iter_mut().find(is_same) {
            return known.owners.push(owner.to_owned());
        }
        let Story { groups, producers, consumers, .. } = self.story;
        let group = find(consumers, owner).and_then(|member| member.options.of_consumer().group);
        let thing = find(groups, group.unwrap_or(owner)).or(find(producers, owner)).or(find(consumers, owner));
        let place = thing.map_or(self.story.place, |thing| thing.place);
        let owners = vec![owner.to_owned()];
        self.found.push(Departure { config, value: value.clone(), default, library, owners, side: self.side, place });
    }

    /// Whether the author has chosen the value.
    fn is_written(&self, owner: &str, config: &str) -> bool {
        let story = self.story;
        let sets = |options: &Options| {
            let chooses_membership = config == INSTANCE_ID && options.of_consumer().membership.is_some();
            chooses_membership || options.config(config).is_some()
        };
        if owner.is_empty() {
            return sets(&story.cluster);
        }

        // A member that joins late copies the configs of another, and a member can set those of its group.
        let consumer = find(&story.consumers, owner);
        let group = consumer.map_or(Some(owner), |it| it.options.of_consumer().group.filter(|_| it.is_late));
        let mut things = story.producers.iter().chain(&story.consumers).chain(&story.groups);
        let is_declared = things.any(|thing| {
            let is_relative =
                group.is_some() && (thing.options.of_consumer().group == group || Some(&*thing.name) == group);
            (thing.name == owner || is_relative) && sets(&thing.options)
        });
        let is_set_by = |act: &Act| {
            let is_own = act.subjects.iter().any(|name| name == owner);
            (is_own && sets(&act.options)) || act.fields.iter().any(|(path, _)| path.ends_with(config))
        };
        is_declared || story.acts.iter().any(is_set_by)
    }
}
