//! The validated cluster of a scenario: what the controller and the brokers start from.

mod brokers;
mod coordinators;
mod preload;
mod topics;
mod totals;

use std::collections::BTreeMap;
use std::rc::Rc;

use protocol::error::InputError;
use protocol::ids::Name;
use protocol::limits::{JITTER_MAX, LOSS_PER_MILLION_MAX};
use protocol::message::{ClusterImage, NewTopic};
use protocol::scenario::{Network, Preload, Scenario, Storage};
use protocol::spelling::Spelled;
use protocol::time::Duration;

use crate::view::{ConfigView, StaticConfigs};

pub use brokers::{BrokerPlan, Features};

/// Everything in a scenario but its clients and its script.
#[derive(Clone, Debug)]
pub struct ClusterPlan {
    pub seed: u64,
    pub brokers: Vec<BrokerPlan>,
    pub placement: u64,
    pub partitions_default: u32,
    pub replication_default: u32,
    /// The contents of the brokers' `server.properties` files.
    pub fixed: Rc<StaticConfigs>,
    pub features: Features,
    /// How long the cluster is without a controller when the active one is lost.
    pub controller_failover: Duration,
    /// The cluster accepts one producer batch per this interval.
    pub batch_time: Duration,
    /// The coordinator that the scenario chooses for each transactional id or group.
    pub coordinators: Rc<BTreeMap<Name, u32>>,
    pub first_producer_id: u64,
    pub topics: Vec<NewTopic>,
    /// The preloaded records, each with the name of its topic.
    pub preloads: Vec<(Name, Preload)>,
    pub delay: Duration,
    pub jitter: Duration,
    pub loss_per_million: u32,
    /// Whether a broker that joins later has ephemeral storage.
    pub is_ephemeral: bool,
    /// The features and broker configs that have no effect.
    pub ignored: Vec<InputError>,
}

impl ClusterPlan {
    /// Validates the cluster, the topics and the network.
    pub fn new(scenario: &Scenario) -> Result<ClusterPlan, InputError> {
        let cluster = &scenario.cluster;
        scenario.check_spellings("cluster")?;
        check_network(&scenario.network)?;
        let brokers = brokers::brokers(cluster)?;
        let features = brokers::features(&cluster.features)?;
        let fixed = brokers::static_configs(cluster, features)?;
        let view = ConfigView { fixed: &fixed, image: &ClusterImage::default(), broker: brokers[0].id };
        let count = |name: &str| u32::try_from(view.broker_number(name)).unwrap_or(1);
        let partitions_default = count("num.partitions");
        let mut topics = topics::topics(&scenario.topics, partitions_default, features)?;
        topics.iter_mut().for_each(|topic| coordinators::complete(topic, &view));
        let replication_default = count("default.replication.factor");
        totals::check(&scenario.topics, &topics, partitions_default, replication_default)?;
        Ok(ClusterPlan {
            seed: scenario.seed,
            placement: cluster.placement.unwrap_or(scenario.seed ^ 0x9e37_79b9_7f4a_7c15),
            partitions_default,
            replication_default,
            features,
            controller_failover: cluster.controller_failover.unwrap_or_default(),
            batch_time: cluster.batch_time.unwrap_or_default(),
            coordinators: Rc::new(coordinators::chosen_coordinators(cluster, &brokers, &topics, &view)?),
            first_producer_id: coordinators::first_producer_id(cluster)?,
            topics,
            preloads: topics::preloads(&scenario.topics),
            delay: scenario.network.delay,
            jitter: scenario.network.jitter.unwrap_or_default(),
            loss_per_million: scenario.network.loss_per_million.unwrap_or(0),
            is_ephemeral: cluster.storage == Some(Storage::Ephemeral),
            ignored: crate::ignored::in_cluster(cluster),
            fixed: Rc::new(fixed),
            brokers,
        })
    }

    /// Whether a broker serves the consumer protocol. No dynamic config can change this.
    pub fn has_consumer_protocol(&self, broker: u32) -> bool {
        let view = ConfigView { fixed: &self.fixed, image: &ClusterImage::default(), broker };
        let mut protocols = view.broker("group.coordinator.rebalance.protocols").split(',');
        self.features.consumer_groups && protocols.any(|protocol| protocol.trim() == "consumer")
    }
}

fn check_network(network: &Network) -> Result<(), InputError> {
    if network.jitter > Some(JITTER_MAX) {
        let text = format!("The jitter is limited to {JITTER_MAX}.");
        return Err(InputError::new("scenario.config", text).at("network.jitter"));
    }
    if network.loss_per_million > Some(LOSS_PER_MILLION_MAX) {
        let text = format!("At most {LOSS_PER_MILLION_MAX} of a million transmissions can be lost.");
        return Err(InputError::new("scenario.config", text).at("network.loss_per_million"));
    }
    Ok(())
}
