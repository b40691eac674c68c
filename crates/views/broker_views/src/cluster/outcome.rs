//! The outcome line of the cluster view: which partitions can be read and written, and why.

use audit::Availability;
use engine::event::TopicPartition;
use units::{agree, count, grouped};
use viewkit::Outcome;

use super::brokers::faults;
use super::model::Model;
use super::traffic::Traffic;

const NAMED_MAX: usize = 4;

pub fn of(model: &Model<'_>, traffic: &Traffic) -> Outcome {
    let Availability { partition_count: total, unreadable, unwritable, .. } = Availability::of(model.run.snapshot);
    let share = |part: usize| match total {
        1 => "The partition".to_owned(),
        _ => format!("{} of {}", grouped(part), count(total, "partition")),
    };
    let listed = |partitions: &[TopicPartition]| {
        let name = |partition: &TopicPartition| {
            model.key_of(partition).map_or(partition.to_string(), |key| model.short_name(key))
        };
        partitions.iter().map(name).collect::<Vec<_>>()
    };
    if total == 0 {
        Outcome::warning("There is no topic yet")
    } else if !unreadable.is_empty() {
        let outcome = Outcome::bad(format!("{} cannot be read or written", share(unreadable.len())))
            .or(format!("{} offline", count(unreadable.len(), "partition")));
        explained(model, outcome, &listed(&unreadable), "no running leader")
    } else if !unwritable.is_empty() {
        let outcome = Outcome::bad(format!("{} cannot be written with acks=all", share(unwritable.len())))
            .or(format!("{} not writable", count(unwritable.len(), "partition")));
        explained(model, outcome, &listed(&unwritable), "too few replicas in sync")
    } else {
        taking_over(model).unwrap_or_else(|| available(model, traffic, total))
    }
}

/// The controller has elected leaders that have not heard of it yet, so it is still open what their logs lack.
fn taking_over(model: &Model<'_>) -> Option<Outcome> {
    let elected = model.partitions().filter(|state| state.leader_epoch > 0);
    let changing =
        elected.filter(|state| state.logs.iter().any(|log| Some(log.broker) == state.leader && !log.is_leader));
    let number = Some(changing.count()).filter(|number| *number > 0)?;
    let headline = format!("{} {} changing leaders", count(number, "partition"), agree(number, "is", "are"));
    Some(Outcome::warning(headline).or("Leaders are changing").because("A broker leads once it hears of its election."))
}

fn available(model: &Model<'_>, traffic: &Traffic, total: usize) -> Outcome {
    let (mut stalled, mut short, mut sizes) = (Vec::new(), Vec::new(), Vec::new());
    for (index, topic) in model.topics.iter().enumerate() {
        for state in topic.now.iter().flat_map(|topic| &topic.partitions) {
            let is_held = |id: u32| model.broker_index(id).is_some_and(|at| model.brokers[at].state.fetches_held);
            let is_silent = |id: &u32| model.session(*id).is_some() || (state.leader != Some(*id) && is_held(*id));
            if state.isr.iter().any(is_silent) {
                stalled.push(model.short_name((index, state.partition)));
            } else if state.isr.len() + state.adding.len() < state.replicas.len() {
                short.push(model.short_name((index, state.partition)));
                sizes.push((state.isr.len(), state.replicas.len()));
            }
        }
    }
    if !stalled.is_empty() {
        let partitions = count(stalled.len(), "partition");
        let outcome = Outcome::warning(format!("Writes to {partitions} are delayed")).or("Writes are delayed");
        return explained(model, outcome, &stalled, "an unresponsive replica in the ISR");
    }
    if let Some(outcome) = locality(model, traffic).or_else(|| lopsided(model, total).filter(|_| short.is_empty())) {
        return if short.is_empty() {
            outcome
        } else {
            explained(model, outcome, &short, "replicas that are out of sync")
        };
    }
    let all = match total {
        1 => "The partition".to_owned(),
        2 => "Both partitions".to_owned(),
        _ => format!("All {}", count(total, "partition")),
    };
    let still = if short.is_empty() { "" } else { "still " };
    let outcome = Outcome::good(format!("{all} can {still}be read and written"))
        .or(format!("{all} {} available", agree(total, "is", "are")))
        .or("All available");
    sizes.dedup();
    let has_local = traffic.flows.iter().flatten().any(|flow| flow.crosses_racks == Some(false));
    let mut consumers = model.clients.iter().zip(&traffic.flows).filter(|(client, _)| !client.is_producer());
    match sizes[..] {
        [(in_sync, replicas)] => {
            explained(model, outcome, &short, &format!("{in_sync} of {replicas} replicas in sync"))
        }
        [_, ..] => explained(model, outcome, &short, "replicas that are out of sync"),
        [] if consumers.any(|(_, flows)| flows.iter().any(|flow| flow.crosses_racks != Some(false))) || !has_local => {
            outcome.because("No partition is under-replicated.")
        }
        [] => outcome.because("No consumer reads from another rack."),
    }
}

/// What fetching costs in traffic or latency. Reads across racks are normal, unless `rates` is named as the subject.
fn locality(model: &Model<'_>, traffic: &Traffic) -> Option<Outcome> {
    if !model.input.subject.names_layer("rates") {
        return None;
    }
    if let [(_, rate @ 1..), ..] = traffic.cross_rack {
        let rate = units::byte_rate(rate);
        let outcome = Outcome::warning(format!("Consumers fetch {rate} from other racks"));
        return Some(outcome.or(format!("{rate} across racks")).because("Traffic between zones usually costs money."));
    }
    for (client, flows) in model.clients.iter().zip(&traffic.flows).filter(|(client, _)| !client.is_producer()) {
        let mut racks = flows.iter().filter(|flow| flow.rate > 0).filter_map(|flow| model.brokers[flow.broker].rack);
        if racks.next().is_some_and(|first| racks.any(|rack| rack != first)) {
            let cause = format!("{} fetches from several racks.", model.input.subject.label(client.name));
            return Some(Outcome::warning("Reads cross racks").because(cause));
        }
    }
    let [leader, follower] = traffic.latencies(model);
    let (follower, outcome) =
        (follower?, Outcome::good("Followers serve the consumers in their racks").or("Followers serve local reads"));
    Some(match leader.filter(|leader| *leader != follower) {
        Some(leader) => outcome
            .because(format!("A record arrives after {leader} from a leader, and after {follower} from a follower."))
            .because(format!("Leader: {leader}. Follower: {follower}.")),
        None => outcome.because("Each replica is chosen by client.rack."),
    })
}

/// One broker leads everything, although some partitions prefer another.
fn lopsided(model: &Model<'_>, total: usize) -> Option<Outcome> {
    let leader = model.partitions().next()?.leader?;
    let leads_all = total > 1 && model.partitions().filter(|state| state.leader == Some(leader)).count() == total;
    (leads_all && model.partitions().any(|state| state.replicas.first() != Some(&leader))).then(|| {
        Outcome::warning(format!("Broker {leader} leads every partition"))
            .or(format!("Broker {leader} leads them all"))
            .because("The other brokers only follow.")
    })
}

/// Adds "Broker 4 is down, so P1 and P2 have ...".
fn explained(model: &Model<'_>, mut outcome: Outcome, partitions: &[String], what: &str) -> Outcome {
    let effect =
        format!("{} {} {what}.", units::list_at_most(partitions, NAMED_MAX), agree(partitions.len(), "has", "have"));
    let faulty = model.brokers.iter().filter_map(|it| Some((it.state.id, faults(model, it.state).first()?.word)));
    let (ids, mut words): (Vec<u32>, Vec<&str>) = faulty.unzip();
    words.dedup();
    if ids.is_empty() {
        return outcome.because(effect);
    }
    let state = match words[..] {
        [word] if !word.contains("link") => word,
        _ => "unhealthy",
    };
    let (noun, verb) = (units::plural(ids.len(), "Broker"), agree(ids.len(), "is", "are"));
    let cause = format!("{noun} {} {verb} {state}", units::list_at_most(&ids, NAMED_MAX));
    outcome.detail = vec![format!("{cause}, so {effect}"), effect, format!("{cause}.")];
    outcome
}
