//! Whether the topic keeps up: the outcome line, the summary and the facts.

use picture::Picture;
use units::{agree, byte_rate, count, grouped};
use viewkit::Outcome;

use super::costs;
use super::model::Model;

/// A topic with more than this many times the recommended count is oversized.
const OVERSIZED: u64 = 4;

pub fn of(model: &Model<'_>) -> Outcome {
    let (side, number, unavailable) = (model.bottleneck(), model.partitions(), model.unavailable());
    let (partitions, demand, capacity) = (count(number, "partition"), model.demand(), model.capacity(side));
    if unavailable > 0 {
        let (share, verb) = (grouped(unavailable), agree(unavailable, "is", "are"));
        return Outcome::bad(format!("{share} of {partitions} {verb} unavailable"))
            .or(format!("{share} {verb} unavailable"))
            .because("Each needs a running leader and enough in-sync replicas.")
            .because("They lack a leader or in-sync replicas.");
    }
    if capacity < demand {
        let backlog = format!("The backlog grows by {}.", byte_rate(demand - capacity));
        return Outcome::bad(format!("{partitions} can't keep up with {}", byte_rate(demand)))
            .or(format!("{partitions} can't keep up"))
            .or("Too few partitions")
            .because(backlog);
    }
    if model.hot_key() > side.rate.bytes {
        return Outcome::bad("One key overloads its partition")
            .or("One key is too busy")
            .because(format!("It carries {}, and more partitions won't split it.", byte_rate(model.hot_key())))
            .because("More partitions won't split it.");
    }
    for side in &model.sides {
        if let Some(members) = side.members.filter(|members| *members < model.need(side)) {
            return Outcome::warning("Enough partitions, but too few consumers")
                .or("Too few consumers")
                .because(format!("{} has {members} and needs {}.", side.title, grouped(model.need(side))));
        }
    }
    if number > OVERSIZED * model.recommended() {
        return Outcome::warning(format!("{partitions} are far more than needed"))
            .or("Too many partitions")
            .because(format!("{} would keep up.", count(model.need(side), "partition")));
    }
    let spare = if capacity > demand { byte_rate(capacity - demand) } else { "nothing".to_owned() };
    Outcome::good(format!("{partitions} can keep up with {}", byte_rate(demand)))
        .or(format!("{partitions} can keep up"))
        .or("Enough partitions")
        .because(format!("The bottleneck has {spare} to spare."))
}

pub fn describe(picture: &mut Picture, model: &Model<'_>, outcome: &Outcome) {
    let (bottleneck, partitions) = (model.bottleneck(), model.partitions());
    let need = model.need(bottleneck);
    picture.summary = format!("Topic {}: {}", model.topic.name, outcome.sentence());
    picture.fact("bottleneck", bottleneck.id);
    picture.fact("batch", units::bytes(costs::batch(model).bytes));
    for side in &model.sides {
        picture.fact(format!("{}.rate", side.id), byte_rate(side.rate.bytes));
        picture.fact(format!("{}.capacity", side.id), byte_rate(model.capacity(side)));
        picture.fact(format!("{}.need", side.id), model.need(side));
    }
    for (name, rate) in [
        ("peak", model.peak.bytes),
        ("demand", model.demand()),
        ("capacity", model.capacity(bottleneck)),
        ("per_partition", model.per_partition()),
    ] {
        picture.fact(name, byte_rate(rate));
    }
    let leaders = model.run.snapshot.brokers.iter().map(|broker| model.leaders(broker.id) as u64);
    for (name, number) in [
        ("growth", model.growth),
        ("partitions", partitions),
        ("need", need),
        ("recommended", model.recommended()),
        ("missing", need.saturating_sub(partitions)),
        ("spare", partitions.saturating_sub(need)),
        ("unavailable", model.unavailable()),
        ("replicas", costs::replicas(model)),
        ("elections", costs::elections(model)),
        ("leaders.most", leaders.clone().max().unwrap_or(0)),
        ("leaders.fewest", leaders.min().unwrap_or(0)),
    ] {
        picture.fact(name, number);
    }
}
