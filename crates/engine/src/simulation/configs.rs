//! Describes the configs and quotas of a running cluster.

use config::view::{ConfigEntry, ConfigsOf};
use litemap::LiteMap;
use protocol::decimal::Decimal;
use protocol::ids::Name;
use protocol::quota::{Entity, Quotas};

use super::Simulation;

impl Simulation {
    /// Configs with their sources, sorted by name. `None` if the topic or broker does not exist.
    ///
    /// ```
    /// use engine::config_view::ConfigsOf;
    ///
    /// let mut simulation = engine::Simulation::new(&engine::Scenario::empty(1)).unwrap();
    /// simulation.run_until(engine::Time::ZERO, &mut Vec::new());
    /// let defaults = simulation.configs(&ConfigsOf::Brokers).unwrap();
    /// assert_eq!(defaults[0].name, "min.insync.replicas");
    /// assert!(simulation.configs(&ConfigsOf::Broker(2)).is_none());
    /// ```
    pub fn configs(&self, of: &ConfigsOf) -> Option<Vec<ConfigEntry>> {
        match of {
            ConfigsOf::Topic(topic) => {
                let topic = self.controller.image().topics.get(topic.as_str())?;
                Some(self.controller.configs(None).topic_entries(topic))
            }
            ConfigsOf::Broker(broker) => {
                let is_known = self.controller.image().brokers.contains_key(broker);
                is_known.then(|| self.controller.configs(Some(*broker)).broker_entries())
            }
            ConfigsOf::Brokers => Some(self.controller.configs(None).default_entries()),
            ConfigsOf::Group(group) => Some(self.controller.configs(None).group_entries(group)),
        }
    }

    /// The sorted ids of the groups that have config overrides.
    pub fn configured_groups(&self) -> Vec<Name> {
        let groups = self.controller.image().group_configs.iter();
        groups.filter(|(_, settings)| !settings.is_empty()).map(|(group, _)| group.clone()).collect()
    }

    /// Every entity that has a quota, users first.
    pub fn quotas(&self) -> Vec<Quotas> {
        let mut entities: LiteMap<Entity, Vec<(String, String)>> = LiteMap::new();
        for (key, value) in self.controller.image().quotas.iter() {
            let (entity, quota) = Entity::split_key(key).expect("the controller checked the key");
            let value = Decimal::parse(value.trim()).expect("the controller checked the value");
            entities.entry(entity).or_default().push((quota.to_string(), value.java_text()));
        }
        entities.into_iter().map(|(entity, values)| Quotas { entity, values }).collect()
    }
}
