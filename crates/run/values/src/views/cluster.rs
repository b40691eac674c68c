//! The values of the `cluster` view.

use analysis::cluster::{self, Traffic, partitions};
use analysis::{Scene, health};
use engine::snapshot::{BrokerSnapshot, BrokerState};

use crate::reading::Reading;
use crate::table::{Row, Section};

pub static SECTION: Section = Section { story: &explain::stories::cluster::STORY, needs: cluster::needs, rows: ROWS };

const ROWS: &[Row] = &[
    Row { name: "brokers", read: |scene, _| Some(scene.run().snapshot.brokers.len().into()) },
    Row {
        name: "brokers.down",
        read: |scene, _| Some(brokers(scene).filter(|it| it.state == BrokerState::Stopped).count().into()),
    },
    Row { name: "controller", read: |scene, _| Some(cluster::controller(scene.run()).into()) },
    Row { name: "cross_rack.fetch", read: |scene, _| cross_rack(scene, "fetch") },
    Row { name: "cross_rack.produce", read: |scene, _| cross_rack(scene, "produce") },
    Row { name: "cross_rack.replication", read: |scene, _| cross_rack(scene, "replication") },
    Row { name: "latency.follower", read: |scene, _| Some(Traffic::of(scene).latency(false).into()) },
    Row { name: "latency.leader", read: |scene, _| Some(Traffic::of(scene).latency(true).into()) },
    Row {
        name: "leaderless",
        read: |scene, _| Some(partitions(scene).filter(|it| it.leader.is_none()).count().into()),
    },
    Row { name: "leaders.BROKER", read: |scene, id| leaders(scene, id) },
    Row { name: "partitions", read: |scene, _| Some(partitions(scene).count().into()) },
    Row { name: "racks", read: |scene, _| racks(scene) },
    Row { name: "replicas.BROKER", read: |scene, id| replicas(scene, id) },
    Row {
        name: "under_replicated",
        read: |scene, _| Some(partitions(scene).filter(|it| health::is_under_replicated(it)).count().into()),
    },
];

fn brokers<'a>(scene: &Scene<'a>) -> std::slice::Iter<'a, BrokerSnapshot> {
    scene.run().snapshot.brokers.iter()
}

fn broker<'a>(scene: &Scene<'a>, id: &str) -> Option<&'a BrokerSnapshot> {
    brokers(scene).find(|broker| id.parse() == Ok(broker.id))
}

fn cross_rack(scene: &Scene<'_>, kind: &str) -> Option<Reading> {
    let (_, rate) = Traffic::of(scene).cross_rack.into_iter().find(|(own, _)| *own == kind)?;
    Some(units::byte_rate(rate).into())
}

/// A stopped broker leads nothing, even before it is replaced.
fn leaders(scene: &Scene<'_>, id: &str) -> Option<Reading> {
    let broker = broker(scene, id)?;
    let is_running = broker.state != BrokerState::Stopped;
    Some(partitions(scene).filter(|state| is_running && state.leader == Some(broker.id)).count().into())
}

fn replicas(scene: &Scene<'_>, id: &str) -> Option<Reading> {
    let broker = broker(scene, id)?;
    Some(partitions(scene).filter(|state| state.replicas.contains(&broker.id)).count().into())
}

fn racks(scene: &Scene<'_>) -> Option<Reading> {
    Some(ordering::set(brokers(scene).filter_map(|it| cluster::rack(it, &scene.viewpoint))).len().into())
}
