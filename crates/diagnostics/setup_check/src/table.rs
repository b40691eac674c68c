//! Lists the values of a setup that affect delivery, each with its origin.
//! The owner of a value is the client, topic or cluster that the value belongs to.

mod ran;

use engine::client::configs::SYNONYMS;
use engine::scenario::Brokers;
use engine::spelling::Spelled;
pub use engine::spelling::is_of_pipeline;
use engine::{InputError, Scenario};
use import::origins::{Entry, Origin, Origins, Owner};
use serde::{Deserialize, Serialize};

use crate::edit::{self, Sourced};
use crate::names::*;
use crate::rows;
pub use ran::EffectiveSetup;

/// These values are not Kafka configs, so they stay known even if a client's configs cannot be read.
const NOT_CONFIGS: [&str; 9] = [LIBRARY, LIBRARY_VERSION, TOPIC, PARTITIONS, HOST, BROKERS, STORAGE, AWAY, PROCESSING];

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Value {
    pub owner: Owner,
    pub name: String,
    /// The value, or `None` if it is unknown.
    pub value: Option<String>,
    pub origin: Origin,
}

/// Returns the broker configs that a topic inherits a value from, in order of precedence.
pub fn broker_names(name: &str) -> Vec<&'static str> {
    match name {
        REPLICATION_FACTOR => vec![DEFAULT_FACTOR],
        PARTITIONS => vec!["num.partitions"],
        _ => SYNONYMS.iter().filter(|(own, _)| *own == name).flat_map(|(_, all)| *all).map(|(name, _)| *name).collect(),
    }
}

/// Returns every value that a scenario sets explicitly. The scenario must have no script.
pub fn written(scenario: &Scenario) -> Vec<(Owner, String, String)> {
    let mut all = Vec::new();
    let mut add = |owner: Owner, configs: &edit::Configs, fields: &[(&str, Option<String>)]| {
        let fields = fields.iter().filter_map(|(name, value)| Some(((*name).to_owned(), value.clone()?)));
        all.extend(fields.chain(configs.clone()).map(|(name, value)| (owner.clone(), name, value)));
    };
    for spec in &scenario.producers {
        let fields = [(LIBRARY, Some(spec.client.clone())), (TOPIC, spec.workload.as_ref().map(|it| it.topic.clone()))];
        add(Owner::Producer(spec.name.clone()), &spec.spelled_configs(), &fields);
    }
    for spec in &scenario.topics {
        let fewest = spec.assignment.iter().flatten().map(|replicas| replicas.len() as u32).min();
        let partitions = spec.assignment.as_ref().map(|all| all.len() as u32).or(spec.partitions);
        let counts = [(REPLICATION_FACTOR, fewest.or(spec.replication_factor)), (PARTITIONS, partitions)];
        let fields = counts.map(|(name, count)| (name, count.map(|count| count.to_string())));
        add(Owner::Topic(spec.name.clone()), &spec.configs, &fields);
    }
    for spec in &scenario.consumers {
        let topics = (!spec.subscribe.is_empty()).then(|| spec.subscribe.join(","));
        let processing = spec.processing.map(|time| units::period(time.0));
        let fields = [(LIBRARY, spec.client.clone()), (TOPIC, topics), (PROCESSING, processing)];
        add(Owner::Consumer(spec.name.clone()), &spec.spelled_configs(), &fields);
    }
    add(Owner::Cluster, &scenario.spelled_configs(), &[(BROKERS, Some(edit::broker_count(scenario).to_string()))]);
    if let Brokers::List(brokers) = &scenario.cluster.brokers {
        brokers.iter().for_each(|broker| add(Owner::Cluster, &broker.spelled_configs(), &[]));
    }
    all
}

pub fn values(setup: &Sourced) -> Result<Vec<Value>, InputError> {
    let table = Table { setup, written: written(&setup.scenario), ran: EffectiveSetup::new(&setup.scenario)? };
    let mut values = Vec::new();
    for owner in table.ran.owners() {
        values.extend(rows::of(&owner).filter_map(|row| table.value(&owner, row.name, row.is_optional())));
        let configs = edit::configs(&table.ran.scenario, &owner).unwrap_or_default();
        let names = configs.keys();
        values.extend(names.filter(|name| is_of_pipeline(name)).filter_map(|name| table.value(&owner, name, true)));
    }
    Ok(values)
}

struct Table<'a> {
    setup: &'a Sourced,
    written: Vec<(Owner, String, String)>,
    ran: EffectiveSetup,
}

impl Table<'_> {
    fn origins(&self) -> &Origins {
        &self.setup.origins
    }

    fn value(&self, owner: &Owner, name: &str, is_optional: bool) -> Option<Value> {
        if is_optional && self.stated(owner, name).or_else(|| self.inherited(owner, name)).is_none() {
            return None;
        }
        let noted = self.setup.noted(owner, name).filter(|_| edit::NOTED.contains(&name));
        let value = noted.map(str::to_owned).or_else(|| self.ran.value(owner, name));
        let origin = if name == COMMIT_STYLE { self.commit_origin(owner) } else { self.origin(owner, name) };
        let exists = value.is_some() || is_optional && origin.is_unknown();
        let value = value.filter(|_| !origin.is_unknown());
        exists.then(|| Value { owner: owner.clone(), name: name.to_owned(), value, origin })
    }

    fn origin(&self, owner: &Owner, name: &str) -> Origin {
        let library = edit::library(&self.ran.scenario, owner);
        let default = Origin::Default(library.map_or("Kafka", |library| library.name).to_owned());
        if library.is_some_and(|library| library.why_lacking(name).is_some()) {
            return default;
        }
        let is_config = !NOT_CONFIGS.contains(&name);
        let unseen = |owner| self.origins().declaration(owner)?.unseen.clone().filter(|_| is_config);
        let own = self.stated(owner, name).or_else(|| unseen(owner));
        let of_brokers = || self.inherited(owner, name).or_else(|| unseen(&Owner::Cluster));
        let origin = if let Owner::Topic(_) = owner { own.or_else(of_brokers) } else { own };
        let is_stand_in = library.is_some() && edit::configs(&self.setup.scenario, owner).is_none();
        let has_default = is_config && name != REPLICATION_FACTOR && !is_stand_in;
        origin.unwrap_or(if has_default { default } else { Origin::Assumed })
    }

    fn entry(&self, owner: &Owner, name: &str) -> Option<&Entry> {
        let library = edit::library(&self.ran.scenario, owner);
        self.origins().entries.iter().rfind(|it| it.owner == *owner && edit::is_same(library, &it.name, name))
    }

    /// Returns where a value comes from, if `owner` sets the value directly instead of inheriting it.
    fn stated(&self, owner: &Owner, name: &str) -> Option<Origin> {
        match self.entry(owner, name) {
            Some(entry) if entry.origin.is_unknown() || !self.is_replaced(owner, name, owner, name) => {
                Some(entry.origin.clone())
            }
            Some(_) => Some(Origin::Assumed),
            None => edit::configs(&self.ran.scenario, owner)?.contains_key(name).then_some(Origin::Assumed),
        }
    }

    fn inherited(&self, owner: &Owner, name: &str) -> Option<Origin> {
        let names = if let Owner::Topic(_) = owner { broker_names(name) } else { Vec::new() };
        let (source, origin) = names.into_iter().find_map(|it| Some((it, self.stated(&Owner::Cluster, it)?)))?;
        let is_count = [REPLICATION_FACTOR, PARTITIONS].contains(&name);
        let is_replaced = is_count && !origin.is_unknown() && self.is_replaced(owner, name, &Owner::Cluster, source);
        Some(if is_replaced { Origin::Assumed } else { origin })
    }

    /// Whether the search overrides the value that `source` sets.
    fn is_replaced(&self, owner: &Owner, name: &str, source: &Owner, source_name: &str) -> bool {
        let written = self.written.iter().filter(|(own, key, _)| own == source && key == source_name);
        let written = Vec::from_iter(written.map(|(.., value)| rows::normalized(name, value)));
        !written.is_empty() && self.ran.value(owner, name).is_some_and(|value| !written.contains(&value))
    }

    /// Returns the origin of a consumer's commit style. It is unknown if any config that affects commits is unknown.
    fn commit_origin(&self, owner: &Owner) -> Origin {
        let stated = rows::COMMIT_CONFIGS.iter().filter_map(|name| self.stated(owner, name));
        let origins = Vec::from_iter(stated.chain([self.origin(owner, AUTO_COMMIT)]));
        origins.iter().find(|origin| origin.is_unknown()).unwrap_or(&origins[0]).clone()
    }
}
