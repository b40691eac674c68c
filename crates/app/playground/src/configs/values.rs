//! The values that an owner has set itself, and those that it inherits from the brokers.

use std::collections::BTreeMap;

use engine::client::configs;
use engine::client::libraries::Library;
use engine::config_view::{ConfigEntry, ConfigSource, ConfigsOf};
use engine::scenario::TopicSpec;
use engine::spelling::Spelled;
use engine::{InputError, Observer, Scenario, Simulation, Time, Timeline};

use super::change::running;
use super::{Configs, Owner};

/// Values that apply where the owner has none, with their source; highest precedence first.
pub(super) type Inherited = Vec<(&'static str, Configs)>;

/// The owner's own configs at the playhead, its library, and what it inherits.
pub(super) fn current<O: Observer>(
    timeline: &Timeline<O>,
    owner: &Owner,
) -> Result<(Configs, &'static Library, Inherited), InputError> {
    let scenario = timeline.scenario();
    let owned = |configs: &std::collections::BTreeMap<engine::event::Name, engine::event::Name>| {
        BTreeMap::from_iter(configs.iter().map(|(name, value)| (name.to_string(), value.to_string())))
    };
    let described = |of: ConfigsOf| {
        let (own, of_brokers) = split(timeline.configs(&of).ok_or_else(|| owner.missing())?);
        Ok::<_, InputError>((own, vec![of_brokers]))
    };
    let of_cluster = ("Static broker config", scenario.spelled_configs());
    let (own, inherited) = match owner {
        Owner::Brokers => (owned(&timeline.snapshot(0).broker_defaults), vec![of_cluster]),
        Owner::Broker(id) => {
            let snapshot = timeline.snapshot(0);
            let own = snapshot.brokers.iter().find(|broker| broker.id == *id).map(|broker| owned(&broker.configs));
            let of_all = ("Dynamic config of all brokers", owned(&snapshot.broker_defaults));
            // A broker that joined later has no static configs of its own.
            let initial = owner.initial(scenario).map(|(configs, _)| configs).unwrap_or_default();
            (own.unwrap_or_default(), vec![of_all, (of_cluster.0, initial), of_cluster])
        }
        Owner::Topic(name) => described(ConfigsOf::Topic(name.clone()))?,
        Owner::Group(id) => described(ConfigsOf::Group(id.clone()))?,
        Owner::Producer(_) | Owner::Consumer(_) | Owner::ShareConsumer(_) => {
            return running(timeline, owner).map(|(own, library)| (own, library, Vec::new()));
        }
    };
    Ok((own, Library::of("java"), inherited))
}

/// What the owner inherits in the initial state.
pub(super) fn initially_inherited(scenario: &Scenario, owner: &Owner) -> Result<Inherited, InputError> {
    let of = match owner {
        Owner::Broker(_) => return Ok(vec![("Config of all brokers", scenario.spelled_configs())]),
        Owner::Topic(_) => ConfigsOf::Topic("blank".to_string()),
        Owner::Group(id) => ConfigsOf::Group(id.clone()),
        _ => return Ok(Vec::new()),
    };
    // The engine knows the broker synonym of each topic or group config.
    let topics = vec![TopicSpec { name: "blank".to_string(), ..TopicSpec::default() }];
    let mut simulation = Simulation::new(&Scenario { topics, ..brokers_only(scenario) })?;
    simulation.run_until(Time::ZERO, &mut Vec::new());
    Ok(vec![split(simulation.configs(&of).unwrap_or_default()).1])
}

/// The scenario's cluster with nothing on it.
pub(super) fn brokers_only(scenario: &Scenario) -> Scenario {
    Scenario { cluster: scenario.cluster.clone(), ..Scenario::empty(1) }
}

/// A topic's or a group's own configs, and those that it gets from the brokers.
fn split(entries: Vec<ConfigEntry>) -> (Configs, (&'static str, Configs)) {
    let (mut own, mut of_brokers) = (Configs::new(), Configs::new());
    for ConfigEntry { name, value, source, .. } in entries {
        let value = value.unwrap_or_default();
        // Kafka reports a retention that comes from `log.retention.hours` as a default.
        let definition = configs::topic_definitions().iter().find(|known| known.name == name);
        let is_default = definition.is_none_or(|known| configs::printed(known, known.default) == value);
        match source {
            ConfigSource::DynamicTopicConfig | ConfigSource::DynamicGroupConfig => own.insert(name, value),
            ConfigSource::DefaultConfig if is_default => None,
            _ => of_brokers.insert(name, value),
        };
    }
    (own, ("From the brokers", of_brokers))
}
