//! Changes one value of a scenario, and records that the user has set it. The scenario must have no script.
//! The owner of a value is the client, topic or cluster that the value belongs to.

use std::collections::BTreeMap;

use config_keys::Key;
use engine::client::configs::canonical_name;
use engine::client::libraries::{LIBRARIES, Library};
use engine::limits::{BROKERS_MAX, PARTITIONS_MAX};
use engine::scenario::{Brokers, Workload};
use engine::spelling::Spelled;
use engine::{Duration, InputError, Scenario, Simulation};
use import::hosts::HOSTS;
use import::origins::{Entry, Origin, Origins, Owner, Side};
use moves::variation;
use serde::{Deserialize, Serialize};
use source_code::{Role, manifests};

use crate::names::*;
use crate::rows;

pub type Configs = BTreeMap<String, String>;

/// The values that are stored only in `Origins`, because a scenario has no field for them.
pub const NOTED: [&str; 5] = [LIBRARY_VERSION, HOST, AWAY, PRODUCTION, REPUBLISHES];
/// The replication factor of a typical production cluster.
pub const USUAL_REPLICAS: u32 = 3;
/// The upper limit for the processing time per record and for consumer downtime.
const TIME_MAX: Duration = Duration::from_secs(3_600);

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Edit {
    pub owner: Owner,
    pub name: String,
    pub value: String,
}

impl Edit {
    pub fn new(owner: &Owner, name: &str, value: &str) -> Edit {
        Edit { owner: owner.clone(), name: name.to_owned(), value: value.trim().to_owned() }
    }

    fn refuse(&self, expected: &str) -> InputError {
        InputError::new("setup.value", format!("{} must be {expected}.", self.name)).at(&self.name)
    }

    fn count(&self, max: u32) -> Result<u32, InputError> {
        let count = self.value.parse().ok().filter(|count| (1..=max).contains(count));
        count.ok_or_else(|| self.refuse(&format!("a whole number from 1 to {max}")))
    }

    fn flag(&self) -> Result<bool, InputError> {
        self.value.parse().map_err(|_| self.refuse("true or false"))
    }

    fn duration(&self) -> Result<Duration, InputError> {
        let time = units::parse_duration(&self.value).filter(|micros| (1..=TIME_MAX.0).contains(micros));
        time.map(Duration).ok_or_else(|| self.refuse("a time above 0 and up to 1 h, such as 200 ms or 2 s"))
    }
}

/// A scenario, together with a record of where each of its values came from.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Sourced {
    pub scenario: Scenario,
    pub origins: Origins,
}

pub fn library(scenario: &Scenario, owner: &Owner) -> Option<&'static Library> {
    match owner {
        Owner::Producer(name) => Some(Library::of(&scenario.producers.iter().find(|it| it.name == *name)?.client)),
        Owner::Consumer(name) => {
            Some(Library::of_consumer(scenario.consumers.iter().find(|it| it.name == *name)?.client.as_deref()))
        }
        Owner::Topic(_) | Owner::Cluster => None,
    }
}

/// Whether two names refer to the same config. Only librdkafka has aliases.
pub fn is_same(library: Option<&Library>, one: &str, other: &str) -> bool {
    one == other
        || library.filter(|it| it.is_librdkafka()).is_some_and(|library| {
            let canonical = |name| canonical_name(library.dialect.configs(), name);
            canonical(one.trim_start_matches("topic.")) == canonical(other.trim_start_matches("topic."))
        })
}

/// An owner's configs and spelled fields.
pub fn configs(scenario: &Scenario, owner: &Owner) -> Option<Configs> {
    match owner {
        Owner::Producer(name) => scenario.producers.iter().find(|it| it.name == *name).map(Spelled::spelled_configs),
        Owner::Topic(name) => scenario.topics.iter().find(|it| it.name == *name).map(|it| it.configs.clone()),
        Owner::Cluster => Some(scenario.spelled_configs()),
        Owner::Consumer(name) => scenario.consumers.iter().find(|it| it.name == *name).map(Spelled::spelled_configs),
    }
}

/// Edits what [`configs`] returns. Returns `None` if the owner does not exist.
fn edit_configs(scenario: &mut Scenario, owner: &Owner, edit: impl FnOnce(&mut Configs)) -> Option<()> {
    match owner {
        Owner::Producer(name) => scenario.producers.iter_mut().find(|it| it.name == *name)?.edit_configs(edit),
        Owner::Topic(name) => edit(&mut scenario.topics.iter_mut().find(|it| it.name == *name)?.configs),
        Owner::Cluster => scenario.edit_configs(edit),
        Owner::Consumer(name) => scenario.consumers.iter_mut().find(|it| it.name == *name)?.edit_configs(edit),
    }
    Some(())
}

/// Whether a scenario has no producer, or no consumer group.
pub fn lacks(scenario: &Scenario, side: Side) -> bool {
    let mut consumers = scenario.consumers.iter();
    match side {
        Side::Consumer => {
            !consumers.any(|spec| spec.configs.contains_key(GROUP_ID)) && scenario.share_consumers.is_empty()
        }
        _ => scenario.producers.is_empty() && !consumers.any(|spec| spec.application.is_pipeline()),
    }
}

pub fn broker_count(scenario: &Scenario) -> u32 {
    match &scenario.cluster.brokers {
        Brokers::Count(count) => *count,
        Brokers::List(brokers) => brokers.len() as u32,
    }
}

impl Sourced {
    /// Returns a copy with the edits applied. Fails if Kafka or a client rejects the result.
    pub fn edited<'a>(&self, edits: impl IntoIterator<Item = &'a Edit>) -> Result<Sourced, InputError> {
        let (mut edited, mut edits) = (self.clone(), Vec::from_iter(edits));
        // Apply these edits first, because they set defaults and determine which other configs exist.
        edits.sort_by_key(|edit| {
            [HOST, LIBRARY, LIBRARY_VERSION, PRODUCTION].iter().position(|it| *it == edit.name).unwrap_or(usize::MAX)
        });
        // An old release's defaults depend on whether idempotence is enabled, so apply the version again.
        let demands = |owner: &Owner| {
            edits.iter().any(|it| it.owner == *owner && [IDEMPOTENCE, TRANSACTIONAL_ID].contains(&&*it.name))
        };
        let versions = edits.iter().filter(|it| it.name == LIBRARY_VERSION && demands(&it.owner));
        edits.iter().chain(versions).try_for_each(|edit| edited.apply(edit))?;
        Simulation::new(&edited.scenario)?;
        Ok(edited)
    }

    /// If the configs of a client, topic or cluster come from an unreadable source, returns that source.
    pub fn unseen(&self, owner: &Owner) -> Option<&Origin> {
        self.origins.declaration(owner)?.unseen.as_ref()
    }

    /// Returns a value that is stored in `origins` instead of the scenario, such as the library version.
    pub fn noted(&self, owner: &Owner, name: &str) -> Option<&str> {
        self.origins.entry(owner, name)?.value.as_deref()
    }

    pub fn apply(&mut self, edit: &Edit) -> Result<(), InputError> {
        self.add_stand_in(&edit.owner);
        let edit = &self.with_version_number(edit);
        let Edit { owner, name, value } = edit;
        // If an application stores its own offsets, simulate that by putting the consumer in a group.
        if [COMMIT, COMMIT_STYLE].contains(&name.as_str()) && self.is_standalone(owner) {
            self.put(owner, GROUP_ID, Some(owner.name()));
        }
        match name.as_str() {
            LIBRARY => self.set_library(edit)?,
            LIBRARY_VERSION => self.set_version(edit)?,
            HOST => self.set_host(edit)?,
            COMMIT_STYLE => self.set_commit_style(edit)?,
            REPLICATION_FACTOR | PARTITIONS => self.resize_topic(edit)?,
            BROKERS => self.resize_cluster(edit.count(BROKERS_MAX)?),
            TOPIC => self.set_topics(edit),
            AWAY => _ = edit.duration()?,
            PRODUCTION if !edit.flag()? => self.replicate()?,
            PRODUCTION | REPUBLISHES => _ = edit.flag()?,
            PROCESSING => {
                let time = Some(edit.duration()?);
                let consumers = self.scenario.consumers.iter_mut().filter(|it| it.name == owner.name());
                consumers.for_each(|spec| spec.processing = time);
            }
            _ => self.set_config(edit)?,
        }
        let value = NOTED.contains(&name.as_str()).then(|| value.clone());
        self.origins.entries.push(Entry { owner: owner.clone(), name: name.clone(), origin: Origin::Set, value });
        Ok(())
    }

    /// Whether `owner` is a consumer without a group.
    pub fn is_standalone(&self, owner: &Owner) -> bool {
        matches!(owner, Owner::Consumer(_))
            && configs(&self.scenario, owner).is_some_and(|it| !it.contains_key(GROUP_ID))
    }

    /// Replaces `newest`, `older` or `oldest` in an edit with a version number.
    fn with_version_number(&self, edit: &Edit) -> Edit {
        let age =
            Key::ProducerVersion.row().samples.iter().position(|it| edit.name == LIBRARY_VERSION && *it == edit.value);
        let Some((age, library)) = age.zip(library(&self.scenario, &edit.owner)) else { return edit.clone() };
        let newest = Library::of(manifests::release(library.id, "").row).version;
        let [older, oldest] = manifests::old_versions(library.id).unwrap_or([newest; 2]);
        Edit::new(&edit.owner, &edit.name, [newest, older, oldest][age])
    }

    /// Returns the topics that have fewer than three replicas. Topics with an unknown number are excluded.
    pub fn small_topics(&self) -> Vec<Owner> {
        let default = self.scenario.cluster.configs.get(DEFAULT_FACTOR).and_then(|it| it.trim().parse().ok());
        let small = failures::as_searched(&self.scenario).topics.into_iter().filter(|topic| {
            let placed = topic.assignment.iter().flatten().map(|replicas| replicas.len() as u32).min();
            placed.or(topic.replication_factor).or(default).unwrap_or(1) < USUAL_REPLICAS
        });
        let is_known =
            |topic: &Owner| self.origins.entry(topic, REPLICATION_FACTOR).is_none_or(|it| !it.origin.is_unknown());
        small.map(|topic| Owner::Topic(topic.name)).filter(is_known).collect()
    }

    /// Raises the topics' replication factor to at least 3, and resets Kafka's internal topics to their defaults.
    fn replicate(&mut self) -> Result<(), InputError> {
        for topic in self.small_topics() {
            self.apply(&Edit::new(&topic, REPLICATION_FACTOR, &USUAL_REPLICAS.to_string()))?;
            self.origins.record(&topic, REPLICATION_FACTOR, Origin::Assumed);
        }
        if broker_count(&self.scenario) >= USUAL_REPLICAS {
            for name in [OFFSETS_FACTOR, TRANSACTIONS_FACTOR, TRANSACTIONS_MIN_ISR] {
                self.put(&Owner::Cluster, name, None);
            }
        }
        Ok(())
    }

    /// Adds a producer or topic that the search had only assumed, so that it can be edited.
    fn add_stand_in(&mut self, owner: &Owner) {
        if configs(&self.scenario, owner).is_some() {
            return;
        }
        let searched = failures::as_searched(&self.scenario);
        if let Owner::Topic(name) = owner {
            self.resize_cluster(broker_count(&searched).max(broker_count(&self.scenario)));
            self.scenario.topics.extend(searched.topics.into_iter().find(|it| it.name == *name));
        } else {
            self.scenario.producers.extend(searched.producers.into_iter().find(|it| it.name == owner.name()));
        }
    }

    /// Replaces or removes a config, including its aliases.
    fn put(&mut self, owner: &Owner, name: &str, value: Option<&str>) {
        let library = library(&self.scenario, owner);
        if let (Owner::Cluster, Brokers::List(brokers)) = (owner, &mut self.scenario.cluster.brokers) {
            brokers.iter_mut().for_each(|broker| broker.edit_configs(|configs| drop(configs.remove(name))));
        }
        let edited = edit_configs(&mut self.scenario, owner, |configs| {
            configs.retain(|own, _| !is_same(library, own, name));
            configs.extend(value.map(|value| (name.to_owned(), value.to_owned())));
        });
        if edited.is_some() {
            self.origins.entries.retain(|entry| entry.owner != *owner || !is_same(library, &entry.name, name));
        }
    }

    fn imply(&mut self, owner: &Owner, name: &str, value: &str) {
        self.put(owner, name, Some(value));
        self.origins.record(owner, name, Origin::Set);
    }

    fn set_config(&mut self, Edit { owner, name, value }: &Edit) -> Result<(), InputError> {
        if let Some(reason) = library(&self.scenario, owner).and_then(|library| library.why_lacking(name)) {
            return Err(InputError::new("setup.value", reason).at(name));
        }
        self.put(owner, name, Some(value));
        match (name.as_str(), value.to_lowercase().as_str()) {
            (AUTO_COMMIT, "true") => self.put(owner, COMMIT, None),
            (AUTO_STORE, "true") => self.put(owner, OFFSET_STORE, None),
            (COMMIT, _) => self.imply(owner, AUTO_COMMIT, "false"),
            _ => {}
        }
        Ok(())
    }

    fn set_commit_style(&mut self, edit: &Edit) -> Result<(), InputError> {
        let implied: &[(&str, &str)] = match edit.value.as_str() {
            "auto" => &[(AUTO_COMMIT, "true"), (AUTO_STORE, "true")],
            "store" => &[(AUTO_COMMIT, "true"), (AUTO_STORE, "false"), (OFFSET_STORE, "after")],
            order @ ("after" | "before") => &[(AUTO_COMMIT, "false"), (AUTO_STORE, "true"), (COMMIT, order)],
            _ => return Err(edit.refuse("auto, store, after or before")),
        };
        let has_store = library(&self.scenario, &edit.owner).is_some_and(Library::is_librdkafka);
        rows::COMMIT_CONFIGS.iter().for_each(|name| self.put(&edit.owner, name, None));
        for (name, value) in implied.iter().filter(|(name, _)| has_store || *name != AUTO_STORE) {
            self.imply(&edit.owner, name, value);
        }
        Ok(())
    }

    fn set_library(&mut self, edit: &Edit) -> Result<(), InputError> {
        let ids = LIBRARIES.iter().map(|library| library.id);
        if !ids.clone().any(|id| id == edit.value) {
            return Err(edit
                .refuse("a library whose delivery behavior is simulated")
                .hint(suggest::full_hint(&edit.value, ids)));
        }
        // The version stays unknown after the library is set, unless the library id refers to a specific old release.
        let is_open =
            manifests::old_versions(&edit.value).is_some() && manifests::release(&edit.value, "").row == edit.value;
        let version =
            self.origins.entry(&edit.owner, LIBRARY_VERSION).filter(|it| is_open && it.origin.is_unknown()).cloned();
        self.switch_library(&edit.owner, &edit.value);
        self.origins.entries.extend(version);
        Ok(())
    }

    /// Changes a client's library, and removes the old library's version and that version's defaults.
    fn switch_library(&mut self, owner: &Owner, id: &str) {
        if let (Some(old), Some(version)) = (library(&self.scenario, owner), self.noted(owner, LIBRARY_VERSION)) {
            let defaults = manifests::release(old.id, version).defaults;
            defaults.iter().for_each(|(_, name, _)| self.remove_default(owner, name));
        }
        self.put(owner, LIBRARY_VERSION, None);
        let Scenario { producers, consumers, .. } = &mut self.scenario;
        for spec in producers.iter_mut().filter(|it| it.name == owner.name()) {
            variation::set_library(spec, id);
        }
        for spec in consumers.iter_mut().filter(|it| it.name == owner.name()) {
            variation::set_consumer_library(spec, id);
        }
    }

    fn set_version(&mut self, edit: &Edit) -> Result<(), InputError> {
        let is_version = edit.value.trim_end_matches(".x").split('.').take(2).all(|part| part.parse::<u32>().is_ok());
        let library = library(&self.scenario, &edit.owner).filter(|_| is_version);
        let library = library.ok_or_else(|| edit.refuse("a version such as 2.8.1"))?;
        let release = manifests::release(library.id, &edit.value);
        self.switch_library(&edit.owner, release.row);
        let role = if matches!(edit.owner, Owner::Producer(_)) { Role::Producer } else { Role::Consumer };
        let demands_idempotence = configs(&self.scenario, &edit.owner).is_some_and(|configs| {
            configs.contains_key(TRANSACTIONAL_ID) || configs.get(IDEMPOTENCE).is_some_and(|value| value == "true")
        });
        for (_, name, value) in release.defaults.iter().filter(|(own, ..)| *own == role && !demands_idempotence) {
            self.add_default(&edit.owner, name, value, &format!("{} {}", library.name, edit.value));
        }
        Ok(())
    }

    fn set_host(&mut self, edit: &Edit) -> Result<(), InputError> {
        let host = HOSTS.iter().find(|host| host.id == edit.value);
        let host = host.ok_or_else(|| edit.refuse(&units::alternatives(HOSTS.iter().map(|host| host.id))))?;
        for (name, _) in HOSTS.iter().flat_map(|other| other.defaults) {
            self.remove_default(&Owner::Cluster, name);
        }
        for (name, value) in host.defaults {
            self.add_default(&Owner::Cluster, name, value, host.name);
        }
        for name in host.unknown {
            if self.origins.entry(&Owner::Cluster, name).is_none() {
                let cause = format!("set by {}", host.name);
                self.origins.record(&Owner::Cluster, name, Origin::Unknown { cause, place: None });
            }
        }
        Ok(())
    }

    fn remove_default(&mut self, owner: &Owner, name: &str) {
        if self.origins.entry(owner, name).is_some_and(|entry| matches!(entry.origin, Origin::Default(_))) {
            self.put(owner, name, None);
        }
    }

    fn add_default(&mut self, owner: &Owner, name: &str, value: &str, whose: &str) {
        let is_given = configs(&self.scenario, owner).is_some_and(|configs| configs.contains_key(name));
        let may_be_given = self.origins.declaration(owner).is_some_and(|it| it.unseen.is_some());
        if !is_given && !may_be_given && self.origins.entry(owner, name).is_none() {
            self.put(owner, name, Some(value));
            self.origins.record(owner, name, Origin::Default(whose.to_owned()));
        }
    }

    fn set_topics(&mut self, Edit { owner, value, .. }: &Edit) {
        let topics = Vec::from_iter(value.split(',').map(|name| name.trim().to_owned()));
        for spec in self.scenario.producers.iter_mut().filter(|it| it.name == owner.name()) {
            let workload = spec.workload.get_or_insert_with(|| Workload { count: Some(0), ..Workload::default() });
            workload.topic.clone_from(&topics[0]);
        }
        for spec in self.scenario.consumers.iter_mut().filter(|it| it.name == owner.name()) {
            (spec.subscribe, spec.assign, spec.pattern, spec.re2j) = (topics.clone(), Vec::new(), None, None);
            if !spec.configs.contains_key(GROUP_ID) {
                spec.assign.append(&mut spec.subscribe);
            }
        }
    }

    fn resize_topic(&mut self, edit: &Edit) -> Result<(), InputError> {
        let Some(topic) = self.scenario.topics.iter_mut().find(|it| it.name == edit.owner.name()) else {
            return Ok(());
        };
        if let Some(assignment) = topic.assignment.take() {
            topic.partitions = Some(assignment.len() as u32);
            topic.replication_factor = assignment.iter().map(|replicas| replicas.len() as u32).min();
        }
        if edit.name == PARTITIONS {
            topic.partitions = Some(edit.count(PARTITIONS_MAX)?);
            return Ok(());
        }
        let factor = *topic.replication_factor.insert(edit.count(BROKERS_MAX)?);
        if factor > broker_count(&self.scenario) {
            self.resize_cluster(factor);
            self.origins.record(&Owner::Cluster, BROKERS, Origin::Assumed);
        }
        Ok(())
    }

    fn resize_cluster(&mut self, count: u32) {
        failures::add_brokers(&mut self.scenario.cluster.brokers, count);
        match &mut self.scenario.cluster.brokers {
            Brokers::Count(own) => *own = count,
            Brokers::List(brokers) => brokers.truncate(count as usize),
        }
    }
}
