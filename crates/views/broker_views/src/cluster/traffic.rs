//! The wires between the clients and the brokers of the picture, with their rates.

use analysis::health::{self, is_under_min_isr};
use engine::{Event, EventKind};
use moves::variation::acks_of;
use ordering::Order;

use super::beats::TOGETHER;
use super::clients;
use super::model::{Client, ClientState, Model, PartitionKey};

/// The records of one partition between a client and a broker.
pub struct Flow {
    pub key: PartitionKey,
    /// An index into [`Model::brokers`].
    pub broker: usize,
    /// `None` unless both ends have a rack.
    pub crosses_racks: Option<bool>,
    /// In bytes per second.
    pub rate: u64,
    /// The event, if records moved in the beat that is being drawn.
    pub moved: Option<u64>,
}

impl Flow {
    /// Whether the leader has too few in-sync replicas for this client's writes.
    pub fn is_refused(&self, model: &Model<'_>, client: &Client<'_>) -> bool {
        let id = model.brokers[self.broker].state.id;
        model.input.shows_future
            && model.partition(self.key).is_some_and(|it| it.leader == Some(id) && is_under_min_isr(it))
            && matches!(client.state, ClientState::Producer(state) if acks_of(state) == "all")
    }
}

pub struct Traffic {
    /// For each of [`Model::clients`].
    pub flows: Vec<Vec<Flow>>,
    /// Bytes per second for `fetch`, `produce` and `replication`.
    pub cross_rack: [(&'static str, u64); 3],
}

impl Traffic {
    pub fn new(model: &Model<'_>) -> Traffic {
        let measured = analysis::cluster::Traffic::of(&model.input.scene());
        let routes = measured.routes.iter().map(|route| ((route.is_producer, route.client), &route.flows[..]));
        let routes = ordering::map(routes);
        let of_client = |client: &Client<'_>| {
            flows(model, client, routes.get(&(client.is_producer(), client.name)).copied().unwrap_or_default())
        };
        Traffic { flows: model.clients.iter().map(of_client).collect(), cross_rack: measured.cross_rack }
    }
}

fn flows(model: &Model<'_>, client: &Client<'_>, measured: &[analysis::cluster::Flow<'_>]) -> Vec<Flow> {
    if !client.exists || clients::has_ended(client) {
        return Vec::new();
    }
    let is_in_beat = |event: &&Event| model.input.cue.is_some() && model.input.now.0 < event.moment.time.0 + TOGETHER;
    let flow = |key: PartitionKey, broker: u32, rate: u64, latest: Option<&Event>| {
        // A producer whose last write went to a stale leader is still connected to that broker.
        let stale = if client.is_producer() { stale_target(model, client, key) } else { None };
        let broker = model.broker_index(stale.unwrap_or(broker))?;
        let crosses_racks = client.rack.zip(model.brokers[broker].rack).map(|(own, other)| own != other);
        Some(Flow { key, broker, crosses_racks, rate, moved: latest.filter(is_in_beat).map(|event| event.index) })
    };

    // A producer that only stands for an application is wired to every leader.
    if client.is_producer() && measured.is_empty() && model.is_placeholder(client) {
        return model.keys.iter().filter_map(|key| flow(*key, model.partition(*key)?.leader?, 0, None)).collect();
    }
    let drawn =
        measured.iter().filter_map(|it| flow(model.key(it.topic, it.partition)?, it.broker, it.rate, it.latest));
    let mut flows = Vec::from_iter(drawn);
    if client.is_producer() {
        flows.order_by_key(|flow| flow.key);
    }
    flows
}

/// The stale leader that took a producer's last write to a partition.
fn stale_target(model: &Model<'_>, client: &Client<'_>, key: PartitionKey) -> Option<u32> {
    let partition = model.partition(key)?;
    let stale = model.run.snapshot.brokers.iter().find(|broker| health::is_stale_leader(partition, broker))?.id;
    let last = model.run.past.iter().rev().find_map(|event| {
        let EventKind::BatchAppended { broker, batch, .. } = &event.kind else { return None };
        (model.key_of(&batch.partition)? == key && *batch.records.first()?.producer == *client.name).then_some(*broker)
    });
    last.filter(|id| *id == stale)
}

/// The rate of the flows that cross racks, that do not, or of which it is unknown.
pub fn total(flows: &[Flow], crosses_racks: Option<bool>) -> u64 {
    flows.iter().filter(|flow| flow.crosses_racks == crosses_racks).map(|flow| flow.rate).sum()
}
