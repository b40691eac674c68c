//! Gives each consumer its isolation level, and marks the records that it has received again after an abort.

use analysis::transactions::deliveries::Deliveries;
use audit::Harm;
use engine::snapshot::ConsumerSnapshot;
use messages::{tr, trn};
use parts::client::State;
use parts::{Status, record};
use picture::Tone;
use viewkit::Find;
use world::{Client, World};

use super::model::Model;

/// The value of `isolation.level`.
pub fn level(is_read_committed: bool) -> &'static str {
    if is_read_committed { "read_committed" } else { "read_uncommitted" }
}

pub fn amend(model: &Model<'_>, world: &mut World) {
    let run = model.flow.run;
    for group in world.groups.iter_mut().filter(|group| group.is_reader && group.writes.is_empty()) {
        group.needs_copies = true;
        for client in &mut group.members {
            client.take_actions();
            let now = run.snapshot.consumer(&client.key);
            let Some(consumer) = now.or(run.last.consumer(&client.key)) else { continue };
            let level = level(consumer.is_read_committed);
            client.item.names.push((format!("consumers:{level}"), Tone::Ink));
            if let Some((label, now)) = client.item.label.as_mut().zip(now) {
                let count = trn!(records = now.read_count, "{records} record", "{records} records");
                *label = tr!(
                    "{heading}. {detail}",
                    heading = label,
                    detail = tr!("{label}: {value}", label = level, value = count)
                );
            }
            if model.ids.is_empty() {
                continue;
            }
            level.clone_into(&mut group.widest_status);
            client.status = Some(status(model, client, level));
            now.into_iter().for_each(|now| mark_repeats(model, client, now));
        }
    }
}

/// The isolation level, unless something is wrong with the consumer or its part in a record's journey is shown.
fn status(model: &Model<'_>, client: &Client, level: &str) -> Status {
    let Some(own) = client.status.clone() else { return Status::new(level, Tone::Dim) };
    if own.tone == Tone::Bad || client.state != Some(State::Running) || model.input.subject.path.is_some() {
        return own;
    }
    let is_held_back = viewkit::status::awaiting_commit(&model.input, &client.key).is_some();
    match own.is_alarming() && !is_held_back {
        true => own,
        false if is_held_back => Status::new(tr!("{level} waits"), Tone::Dim).or(level),
        false => Status::new(level, Tone::Dim),
    }
}

fn mark_repeats(model: &Model<'_>, client: &mut Client, now: &ConsumerSnapshot) {
    if client.copies.iter().all(|copy| copy.record.state != record::State::Aborted) {
        return;
    }
    let deliveries = Deliveries::new(&model.logs, &[now], now.is_read_committed);
    for receipt in deliveries.receipts.iter().filter(|receipt| deliveries.repeats_aborted(receipt)) {
        let at = &model.logs[receipt.lane].at;
        let source = model.flow.place_of_topic(&at.topic).map(|topic| ((topic, at.partition), receipt.record.offset));
        for copy in client.copies.iter_mut().filter(|copy| Some(copy.source) == source) {
            copy.record.badge = Some(flow::records::badge(Harm::Duplicated));
            copy.item.label = copy.item.label.take().map(|record| tr!("Received {record}, again"));
        }
    }
}
