//! Chooses the claim of the cluster view, which says which partitions can be read and written.
//!
//! The shared explanations say why a partition cannot, so they are the headline of such a claim.

use audit::Availability;
use engine::snapshot::PartitionSnapshot;

use super::brokers::faults;
use super::claim::{Claim, Finding};
use super::model::Model;
use super::traffic::Traffic;
use crate::health::{is_changing_leader, is_under_replicated};

pub fn of<'a>(model: &Model<'a>, traffic: &Traffic) -> Finding<'a> {
    let Availability { partition_count: total, unreadable, unwritable, .. } = Availability::of(model.run.snapshot);
    let those = |test: &dyn Fn(&PartitionSnapshot) -> bool| model.partitions().filter(|state| test(state)).count();
    let short = those(&is_under_replicated);

    // The most severe problem becomes the headline.
    let claim = if total == 0 {
        Claim::NoTopic
    } else if !unreadable.is_empty() {
        Claim::Offline { partitions: unreadable.len(), total }
    } else if !unwritable.is_empty() {
        Claim::Unwritable { partitions: unwritable.len(), total }
    } else if let partitions @ 1.. = those(&is_changing_leader) {
        Claim::LeadersChanging { partitions }
    } else if let partitions @ 1.. = those(&|state| is_stalled(model, state)) {
        Claim::WritesDelayed { partitions }
    } else {
        let consumers = model.clients.iter().zip(&traffic.flows).filter(|(client, _)| !client.is_producer());
        let crosses_racks = common(consumers.flat_map(|(_, flows)| flows).map(|flow| flow.crosses_racks));
        let reads_locally = crosses_racks.flatten() == Some(false);
        let sole_leader = || if short == 0 { only_leader(model, total) } else { None };
        let notable = locality(model, traffic).or_else(sole_leader);
        notable.unwrap_or(Claim::Available { total, under_replicated: short, reads_locally })
    };

    // Every claim also reports the faulty brokers and the ISR size of the under-replicated partitions.
    let sizes = model.partitions().filter(|it| is_under_replicated(it)).map(|it| (it.isr.len(), it.replicas.len()));
    let worst = model.brokers.iter().filter_map(|it| Some((it.state.id, faults(model, it.state).first()?.state)));
    let (faulty, states): (Vec<u32>, Vec<_>) = worst.unzip();

    Finding {
        claim,
        sizes: common(sizes),
        first_faulty: faulty.first().copied(),
        faulty,
        fault: common(states.into_iter()).flatten(),
    }
}

/// Returns the common value if all values are equal.
fn common<T: PartialEq>(mut values: impl Iterator<Item = T>) -> Option<T> {
    values.next().filter(|first| values.all(|other| other == *first))
}

/// Returns whether a replica in the ISR is unresponsive or has stopped fetching.
fn is_stalled(model: &Model<'_>, state: &PartitionSnapshot) -> bool {
    let is_held = |id: u32| state.leader != Some(id) && model.broker(id).is_some_and(|broker| broker.fetches_held);
    state.isr.iter().any(|id| model.session(*id).is_some() || is_held(*id))
}

/// Returns a headline about cross-rack traffic or fetch latency, but only if the `rates` layer was requested.
fn locality<'a>(model: &Model<'a>, traffic: &Traffic) -> Option<Claim<'a>> {
    if !model.input.subject.names_layer("rates") {
        return None;
    }
    if let [(_, rate @ 1..), ..] = traffic.cross_rack {
        return Some(Claim::CrossRackTraffic { rate });
    }
    for (client, flows) in model.clients.iter().zip(&traffic.flows).filter(|(client, _)| !client.is_producer()) {
        let mut racks = flows.iter().filter(|flow| flow.rate > 0).filter_map(|flow| model.brokers[flow.broker].rack);
        if racks.next().is_some_and(|first| racks.any(|rack| rack != first)) {
            return Some(Claim::ReadsCrossRacks { consumer: model.input.subject.label(client.name) });
        }
    }
    let [leader_latency, follower_latency] = traffic.latencies(model);
    Some(Claim::LocalReads { leader_latency, follower_latency: follower_latency? })
}

/// Returns a headline if one broker leads every partition, although some partitions prefer another leader.
fn only_leader<'a>(model: &Model<'a>, total: usize) -> Option<Claim<'a>> {
    let broker = common(model.partitions().map(|state| state.leader))??;
    let prefers_other = model.partitions().any(|state| state.replicas.first() != Some(&broker));
    (total > 1 && model.partitions().count() == total && prefers_other).then_some(Claim::OneLeader { broker })
}
