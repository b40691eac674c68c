//! The summary and the facts of the cluster view.

use engine::snapshot::BrokerState;
use picture::Picture;
use units::{agree, count};

use super::coordinators;
use super::model::{Model, Role};
use super::traffic::Traffic;

pub fn describe(picture: &mut Picture, model: &Model<'_>, traffic: &Traffic) {
    let brokers = model.brokers.len();
    let racks = model.rack_count();
    let partitions = model.partitions().count();
    let leaderless = model.partitions().filter(|state| state.leader.is_none()).count();
    let under_replicated = model.partitions().filter(|state| crate::health::is_under_replicated(state)).count();
    let down = model.brokers.iter().filter(|broker| broker.state.state == BrokerState::Stopped).count();

    // Report the facts that lessons can check.
    picture.fact("brokers", brokers);
    picture.fact("brokers.down", down);
    picture.fact("racks", racks);
    picture.fact("partitions", partitions);
    picture.fact("leaderless", leaderless);
    picture.fact("under_replicated", under_replicated);
    picture.fact("controller", coordinators::controller(model).map_or("none".to_owned(), |id| id.to_string()));
    for broker in &model.brokers {
        let id = broker.state.id;
        let replicas = model.replicas(broker);
        picture.fact(format!("leaders.{id}"), replicas.iter().filter(|replica| replica.role == Role::Leader).count());
        picture.fact(format!("replicas.{id}"), replicas.len());
    }
    for (kind, rate) in traffic.cross_rack {
        picture.fact(format!("cross_rack.{kind}"), units::byte_rate(rate));
    }
    for (name, latency) in ["latency.leader", "latency.follower"].into_iter().zip(traffic.latencies(model)) {
        picture.fact(name, latency.as_deref().unwrap_or("none"));
    }

    // The summary starts with the size of the cluster.
    let place = if racks > 0 { format!(" in {}", count(racks, "rack")) } else { String::new() };
    let verb = agree(brokers, "holds", "hold");
    picture.summary = format!("{}{place} {verb} {}.", count(brokers, "broker"), count(partitions, "partition"));

    // A second sentence lists the problems and the cross-rack traffic, if there are any.
    let problems = [
        (down, "broker", "down"),
        (leaderless, "partition", "without a leader"),
        (under_replicated, "partition", "under-replicated"),
    ];
    let clause = |(number, noun, state)| format!("{} {} {state}", count(number, noun), agree(number, "is", "are"));
    let mut clauses: Vec<String> = problems.into_iter().filter(|(number, ..)| *number > 0).map(clause).collect();
    let crossing: u64 = traffic.cross_rack.iter().map(|(_, rate)| rate).sum();
    clauses.extend((crossing > 0).then(|| format!("{} of traffic crosses racks", units::byte_rate(crossing))));
    if !clauses.is_empty() {
        picture.summary += &format!(" {}.", units::list(&clauses));
    }
}
