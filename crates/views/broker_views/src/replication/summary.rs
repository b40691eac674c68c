//! The summary of the replication view.

use messages::{sentences, tr, trn};

use super::model::Model;

/// Names the leader and the ISR, and says what consumers can see.
pub fn describe(model: &Model<'_>) -> String {
    let partition = &model.survey.partition;
    let Some(state) = model.state else {
        return tr!("{topic} and all of its replicas were deleted.", topic = partition.topic);
    };
    let Some(leader) = state.leader else {
        return tr!("{partition} has no leader, so clients cannot write to it or read from it.");
    };

    // The first sentence is about the replicas.
    let isr = analysis::replication::broker_list(&model.ids(|replica| replica.is_in_sync));
    let minimum = state.min_isr;
    let replicas = match (model.is_served(), model.has_enough()) {
        (true, true) => tr!("Broker {leader} leads {partition}, with {isr} in sync."),
        (true, false) => tr!("Broker {leader} leads {partition}, with {isr} in sync, fewer than the {minimum} needed."),
        (false, true) => tr!("Broker {leader} is down, but is still the leader of {partition}, with {isr} in sync."),
        (false, false) => tr!(
            "Broker {leader} is down, but is still the leader of {partition}, with {isr} in sync, fewer than the {minimum} needed."
        ),
    };

    // The second sentence says what consumers can see.
    let offset = messages::grouped(model.high_watermark);
    let visible = match model.end.saturating_sub(model.high_watermark) {
        0 => tr!("The high watermark is {offset}, so every record is visible."),
        records => trn!(
            records,
            "The high watermark is {offset}, so consumers cannot see {records} record yet.",
            "The high watermark is {offset}, so consumers cannot see {records} records yet."
        ),
    };
    sentences(&replicas, &visible)
}
