//! Adds brokers to a scenario's cluster.

use engine::scenario::{BrokerSpec, Brokers};

/// Copies the first broker until there are `needed` brokers. Each copy gets the lowest free id. If the first broker has
/// a rack, each copy gets a new rack.
pub fn add_brokers(brokers: &mut Brokers, needed: u32) {
    match brokers {
        Brokers::Count(count) => *count = needed.max(*count),
        Brokers::List(list) => {
            let (model, taken) =
                (list.first().cloned().unwrap_or_default(), Vec::from_iter(list.iter().map(|broker| broker.id)));
            let ids = (1..).filter(|id| !taken.contains(id)).take((needed as usize).saturating_sub(list.len()));
            let rack = |id| model.rack.as_ref().map(|_| format!("rack-{id}"));
            list.extend(ids.map(|id| BrokerSpec { id, rack: rack(id), ..model.clone() }));
        }
    }
}
