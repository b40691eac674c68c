//! The headline of the producer view, which says where the newest record went and why.
//!
//! The headline is the sentence above the picture.

use engine::event::Decision;
use engine::snapshot::ClientProcess;
use messages::{tr, trn};
use serde::Serialize;
use viewkit::explain::Color;
use viewkit::{Claim as _, Context, Kind, Outcome, Severity, events};

use super::model::{Model, SendState};
use crate::topic;

#[derive(Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
enum Claim<'a> {
    NotSending { producer: &'a str, has_crashed: bool },
    NothingSent,
    Blocked,
    NotSent { error: &'a str },
    Picking,
    Routed { key: Option<&'a str>, partition: u32, name: String, has_landed: bool, reason: Context<Reason> },
    Batched { records: u64, name: String, has_landed: bool },
}

/// Why a record went to its partition, or why it is still waiting.
enum Reason {
    NoLeader,
    StaleMetadata { known: u32, count: usize },
    Explicit,
    OtherBytes { partition: String },
    Hashed { divisor: u32 },
    KeyIgnored,
    Keyless,
}

pub fn of(model: &Model<'_>) -> Outcome {
    let producer = model.input.subject.label(&model.source.producer.name);
    if let Some(now) = model.now.filter(|now| now.process != ClientProcess::Running) {
        return Claim::NotSending { producer, has_crashed: now.process == ClientProcess::Crashed }.outcome();
    }
    let outcome =
        topic::failed_sends(&model.input, &model.source.producer.name).unwrap_or_else(|| newest(model).outcome());
    // The view is asked where a record goes, which matters more than harmless news such as a restart.
    let is_harmless = model.input.leading().is_some_and(|leading| leading.color < Color::Amber);
    if is_harmless && !outcome.is_unworded { outcome.pinned() } else { outcome }
}

fn newest<'a>(model: &'a Model<'_>) -> Claim<'a> {
    // Until the record has a partition, the headline gives the state of the send.
    let (partition, decision) = match model.state {
        SendState::Unsent => return Claim::NothingSent,
        SendState::Blocked => return Claim::Blocked,
        SendState::Failed(error) => return Claim::NotSent { error: events::exception(error) },
        SendState::Placed { .. } if model.partition().is_none() => return Claim::Picking,
        SendState::Placed { partition, decision } => (partition, decision),
    };

    // A problem takes priority over the partitioner's rule. Keyless records in batches have their own headline.
    let has_landed = model.bundles.iter().all(|bundle| bundle.partition != partition);
    let known = model.divisor();
    let count = model.topic.partition_count();
    let others = super::forms::others(model);
    let name = |number: u32| model.run.partition_name(model.topic.name, number);
    let reason = match decision {
        _ if !has_landed && model.topic.log(partition).is_offline() => Reason::NoLeader,
        _ if (known as usize) < count => Reason::StaleMetadata { known, count },
        Decision::Explicit => Reason::Explicit,
        Decision::Hashed { .. } if !others.is_empty() => Reason::OtherBytes { partition: name(others[0]) },
        Decision::Hashed { .. } => Reason::Hashed { divisor: known },
        Decision::Keyless { .. } if model.key.is_some() => Reason::KeyIgnored,
        Decision::Keyless { .. } => match (super::sent_batches::largest(model), count) {
            (records @ 2.., _) | (records @ 1, 1) => {
                return Claim::Batched { records, name: name(partition), has_landed };
            }
            _ => Reason::Keyless,
        },
    };
    Claim::Routed { key: model.key.as_deref(), partition, name: name(partition), has_landed, reason: Context(reason) }
}

impl viewkit::Claim for Claim<'_> {
    fn words(&self) -> Outcome {
        match *self {
            Claim::NotSending { producer, has_crashed } => Outcome::warning(tr!("No records are being sent"))
                .because(if has_crashed { tr!("{producer} has crashed.") } else { tr!("{producer} is frozen.") })
                .telling(&[Kind::ProducerDown]),
            Claim::NothingSent => Outcome::neutral(tr!("Nothing has been sent yet")),
            Claim::Blocked => {
                Outcome::warning(tr!("send() is blocked")).because(tr!("It is waiting for metadata or free memory."))
            }
            Claim::NotSent { error } => Outcome::bad(tr!("The record was not sent")).because(error),
            Claim::Picking => {
                Outcome::neutral(tr!("The producer is picking a partition")).or(tr!("Picking a partition"))
            }
            Claim::Routed { key, ref name, has_landed, reason: Context(ref reason), .. } => {
                reason.explain(route(key, name, has_landed))
            }
            Claim::Batched { records, name: ref partition, has_landed } => {
                let newest = if has_landed {
                    tr!("The newest batch went to {partition}.")
                } else {
                    tr!("The newest batch goes to {partition}.")
                };
                Outcome::neutral(trn!(records, "{records} record per batch", "Up to {records} records per batch"))
                    .because(newest)
            }
        }
    }
}

/// Returns the headline that says where a record goes.
fn route(key: Option<&str>, partition: &str, has_landed: bool) -> Outcome {
    let long = match (key.map(|_| viewkit::logs::key_label(key)), has_landed) {
        (Some(key), true) => tr!("Key {key} went to {partition}"),
        (Some(key), false) => tr!("Key {key} goes to {partition}"),
        (None, true) => tr!("The record went to {partition}"),
        (None, false) => tr!("The record goes to {partition}"),
    };
    let short =
        if has_landed { tr!("It went to {partition}" as "record") } else { tr!("It goes to {partition}" as "record") };
    Outcome::neutral(long).or(short)
}

impl Reason {
    fn explain(&self, outcome: Outcome) -> Outcome {
        let warning = Outcome { severity: Severity::Warning, ..outcome.clone() };
        match self {
            Reason::NoLeader => warning.because(tr!("It is waiting because the partition is offline." as "record")),
            Reason::StaleMetadata { known, count } => warning.because(trn!(
                count = *count,
                "The producer saw only {known} of {count} partition.",
                "The producer saw only {known} of {count} partitions."
            )),
            Reason::Explicit => outcome.because(tr!("The application specified the partition.")),
            Reason::OtherBytes { partition } => warning.because(tr!("{partition} has this key in another encoding.")),
            Reason::Hashed { divisor } => outcome.because(tr!("The partition is the key's hash modulo {divisor}.")),
            Reason::KeyIgnored => outcome.because(tr!("This client does not hash the key.")),
            Reason::Keyless => outcome.because(tr!("With no key, the client can use any partition.")),
        }
    }
}
