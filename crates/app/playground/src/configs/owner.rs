//! The things that have configs, and where the initial state keeps each one's.

use std::collections::BTreeMap;
use std::fmt;

use engine::client::libraries::Library;
use engine::scenario::{BrokerSpec, Brokers, Scripted};
use engine::spelling::Spelled;
use engine::{Command, Duration, InputError, Scenario, Snapshot, pipeline};

use super::{Configs, When};
use crate::Entity;

/// A scenario has a field for this config, and rejects it among the others.
pub const RACK: &str = "broker.rack";

/// Whose configs are edited.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Owner {
    /// The defaults of all brokers.
    Brokers,
    Broker(u32),
    Topic(String),
    Group(String),
    /// By its name in commands.
    Producer(String),
    /// By its name in commands.
    Consumer(String),
    /// By its name in commands.
    ShareConsumer(String),
}

impl Owner {
    /// Everything in a run that has configs. Internal topics come last.
    pub fn all(snapshot: &Snapshot) -> Vec<Owner> {
        let topics = |is_internal: bool| {
            let topics = snapshot.topics.iter().filter(move |topic| topic.is_internal == is_internal);
            topics.map(|topic| Owner::Topic(topic.name.to_string()))
        };
        let mut owners: Vec<Owner> = topics(false).collect();
        // An application's producer is configured through its consumer.
        let producers = snapshot.producers.iter().filter(|producer| pipeline::consumer_of(producer).is_none());
        owners.extend(producers.map(|producer| Owner::Producer(producer.name.to_string())));
        owners.extend(snapshot.consumers.iter().map(|consumer| Owner::Consumer(consumer.name.to_string())));
        owners.extend(snapshot.share_consumers.iter().map(|member| Owner::ShareConsumer(member.name.to_string())));
        owners.extend(crate::commands::group_ids(snapshot).into_iter().map(Owner::Group));
        owners.push(Owner::Brokers);
        owners.extend(snapshot.brokers.iter().map(|broker| Owner::Broker(broker.id)));
        owners.extend(topics(true));
        owners
    }

    /// Whether these are the configs to show for something that was clicked.
    pub fn is(&self, entity: &Entity) -> bool {
        match (self, entity) {
            (Owner::Broker(id), Entity::Broker(other)) => id == other,
            (Owner::Topic(name), Entity::Topic(other) | Entity::Partition(other, _))
            | (Owner::Group(name), Entity::Group(other))
            | (Owner::Producer(name), Entity::Producer(other))
            | (Owner::Consumer(name) | Owner::ShareConsumer(name), Entity::Consumer(other)) => name == other,
            (Owner::Consumer(name), Entity::Producer(other)) => pipeline::producer_name(name) == *other,
            _ => false,
        }
    }

    /// What applying an edit does, in one sentence.
    pub fn effect(&self, when: When) -> &'static str {
        match (when, self) {
            (When::FromStart, _) => {
                "Starts a new run with these configs. Changes that you made during this run are applied again."
            }
            (When::Now, Owner::Producer(_) | Owner::Consumer(_) | Owner::ShareConsumer(_)) => {
                "Closes the client and starts it again with the new configs."
            }
            (When::Now, _) => "Alters dynamic configs, as kafka-configs.sh --alter does.",
        }
    }

    /// The error for an owner that the run does not have at the playhead.
    pub(super) fn missing(&self) -> InputError {
        InputError::new("configs.missing", format!("{self} does not exist at this point of the run."))
    }

    /// Its configs in the initial state, and the library whose names they have.
    pub(crate) fn initial(&self, scenario: &Scenario) -> Result<(Configs, &'static Library), InputError> {
        let scenario = scenario.chosen();
        let java = |configs: &Configs| (configs.clone(), Library::of("java"));
        let found = match self {
            Owner::Brokers => Some(java(&scenario.spelled_configs())),
            Owner::Broker(id) => {
                broker_list(&scenario).into_iter().find(|broker| broker.id == *id).map(|mut broker| {
                    broker.configs.extend(broker.rack.take().map(|rack| (RACK.to_string(), rack)));
                    java(&broker.spelled_configs())
                })
            }
            Owner::Topic(name) => scenario.topics.iter().find(|it| it.name == *name).map(|it| java(&it.configs)),
            Owner::Group(id) => {
                let sets = scenario.script.iter().filter_map(|scripted| initial_group_configs(scripted, id));
                Some(java(&BTreeMap::from_iter(sets.flat_map(Configs::clone))))
            }
            Owner::Producer(name) => {
                let spec = scenario.producers.iter().find(|spec| spec.name == *name);
                spec.map(|spec| (spec.spelled_configs(), Library::of(&spec.client)))
            }
            Owner::Consumer(name) => {
                let spec = scenario.consumers.iter().find(|spec| spec.name == *name);
                spec.map(|spec| (spec.spelled_configs(), Library::of_consumer(spec.client.as_deref())))
            }
            Owner::ShareConsumer(name) => {
                scenario.share_consumers.iter().find(|spec| spec.name == *name).map(|spec| java(&spec.configs))
            }
        };
        found.ok_or_else(|| {
            InputError::new("configs.not_initial", format!("{self} is not part of the initial state."))
                .hint("It was created during the run, so choose \"Now\".")
        })
    }

    /// The scenario with its configs edited, in every variant that has it.
    pub(super) fn with_initial(&self, scenario: &Scenario, edit: &dyn Fn(&mut Configs)) -> Scenario {
        let mut next = scenario.clone();
        match self {
            Owner::Brokers => next.edit_configs(edit),
            Owner::Broker(id) => {
                let mut brokers = broker_list(scenario);
                for broker in brokers.iter_mut().filter(|broker| broker.id == *id) {
                    broker.configs.extend(broker.rack.take().map(|rack| (RACK.to_string(), rack)));
                    broker.edit_configs(edit);
                    broker.rack = broker.configs.remove(RACK);
                }
                next.cluster.brokers = Brokers::List(brokers);
            }
            Owner::Topic(name) => {
                next.topics.iter_mut().filter(|it| it.name == *name).for_each(|it| edit(&mut it.configs));
            }
            // A scenario has no list of groups, so their configs are a command at time 0.
            Owner::Group(id) => {
                let mut set = self.initial(scenario).map(|(configs, _)| configs).unwrap_or_default();
                edit(&mut set);
                next.script.retain(|scripted| initial_group_configs(scripted, id).is_none());
                if !set.is_empty() {
                    let command = Command::AlterGroupConfigs { group: id.clone(), set, delete: Vec::new() };
                    next.script.insert(0, Scripted::new(Duration::ZERO, None, command));
                }
            }
            Owner::Producer(name) => {
                next.producers.iter_mut().filter(|it| it.name == *name).for_each(|it| it.edit_configs(edit));
            }
            Owner::Consumer(name) => {
                for spec in next.consumers.iter_mut().filter(|it| it.name == *name) {
                    let had_reset = spec.configs.contains_key(moves::variation::OFFSET_RESET);
                    spec.edit_configs(edit);
                    if had_reset {
                        moves::variation::pin_default_reset(spec);
                    }
                }
            }
            Owner::ShareConsumer(name) => {
                next.share_consumers.iter_mut().filter(|it| it.name == *name).for_each(|it| edit(&mut it.configs));
            }
        }
        next
    }
}

impl fmt::Display for Owner {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Owner::Brokers => out.write_str("All brokers"),
            Owner::Broker(id) => write!(out, "Broker {id}"),
            Owner::Topic(name) => write!(out, "Topic {name}"),
            Owner::Group(id) => write!(out, "Group {id}"),
            Owner::Producer(name) => write!(out, "Producer {name}"),
            Owner::Consumer(name) => write!(out, "Consumer {name}"),
            Owner::ShareConsumer(name) => write!(out, "Share consumer {name}"),
        }
    }
}

fn broker_list(scenario: &Scenario) -> Vec<BrokerSpec> {
    match &scenario.cluster.brokers {
        Brokers::Count(count) => (1..=*count).map(|id| BrokerSpec { id, ..BrokerSpec::default() }).collect(),
        Brokers::List(list) => list.clone(),
    }
}

fn initial_group_configs<'a>(scripted: &'a Scripted, id: &str) -> Option<&'a Configs> {
    let is_initial = scripted.at == Duration::ZERO && scripted.only.is_empty();
    match &scripted.command {
        Command::AlterGroupConfigs { group, set, .. } if is_initial && group == id => Some(set),
        _ => None,
    }
}
