//! The possible headlines (claims) of the replication view, and their text.
//!
//! A claim is a headline (the sentence above the picture) as a typed value, from which the text is built.

use audit::Harm;
use messages::{byte_rate, sentences, tr, trn};
use serde::Serialize;
use viewkit::explain::Color;
use viewkit::{Kind, Outcome, harm};

use super::bandwidth::Bandwidth;
use super::model::Model;
use super::wording::brokers;

/// The lowest throttle for which the remaining copy time can be estimated. A lower throttle has no further effect,
/// because Kafka's defaults always allow one fetch of 1 MiB every 11 s.
const THROTTLE_FLOOR: u64 = 1_048_576 / 11;

/// The rows show these, and the view's own warnings say what they mean for the records.
const IN_ROWS: &[Kind] =
    &[Kind::Action, Kind::BrokerDown, Kind::UnderReplicated, Kind::LeaderElected, Kind::IsrChanged];

#[derive(Clone, Copy, Serialize)]
#[serde(tag = "claim", rename_all = "kebab-case")]
pub enum Claim<'a> {
    Lost,
    TopicDeleted,
    // `leader` is set if the leader is unresponsive but has not been replaced yet.
    Offline { leader: Option<u32> },
    WriteRetried { error: &'a str },
    WriteFailed { error: &'a str },
    UnsafeWritesRefused,
    WritesRefused,
    TooFewInSync,
    LeaderChanging { broker: u32 },
    LeaderLacksRecords { records: u64 },
    OnOneBroker { broker: u32, records: u64 },
    OnlyLeaderInSync { broker: u32 },
    AwaitingFollowers { records: u64 },
    AtRisk { broker: u32, records: u64 },
    StaleLeader { broker: u32 },
    LeaderCutOff { broker: u32 },
    Reassigning { percent: u64, throttle: Option<u64> },
    Throttled { broker: u32, throttle: u64 },
    OneReplica,
    ThrottleLeftOver,
    NothingLost { are_acknowledged: bool },
}

/// A headline, together with the partition state that is needed to explain it.
#[derive(Serialize)]
#[serde(transparent)]
pub struct Finding<'a>(pub Claim<'a>, #[serde(skip)] pub &'a Model<'a>);

impl viewkit::Claim for Finding<'_> {
    fn words(&self) -> Outcome {
        let Finding(claim, model) = *self;
        let detail = if model.input.shows_future { details(claim, model) } else { Vec::new() };
        let names_isr = matches!(claim, Claim::NothingLost { .. });
        explained(claim, model, Outcome { detail, ..headline(claim, model) })
            .with_brokers_down(model.ids(|it| names_isr && it.is_in_sync && it.is_down()))
    }
}

/// Says how a claim relates to the shared explanations.
fn explained(claim: Claim<'_>, model: &Model<'_>, outcome: Outcome) -> Outcome {
    let is_troubled =
        |kind: Kind| model.input.explanations().iter().any(|it| it.kind == kind && it.color >= Color::Amber);
    match claim {
        Claim::Offline { .. }
        | Claim::WritesRefused
        | Claim::TooFewInSync
        | Claim::AwaitingFollowers { .. }
        | Claim::LeaderCutOff { .. } => outcome.fallback().despite(IN_ROWS),
        // A lesson on durability presents the refusal as the safe result.
        Claim::UnsafeWritesRefused => outcome.despite(IN_ROWS).despite(&[Kind::BelowMinIsr]),
        Claim::AtRisk { .. } | Claim::OnOneBroker { .. } => outcome.despite(IN_ROWS).despite(&[Kind::AwaitingFollower]),
        Claim::Lost | Claim::LeaderLacksRecords { .. } | Claim::StaleLeader { .. } => outcome.despite(IN_ROWS),
        Claim::Reassigning { .. } if is_troubled(Kind::Reassigning) => outcome.fallback(),
        Claim::Reassigning { .. } => outcome.telling(&[Kind::Reassigning]).despite(IN_ROWS),
        Claim::OnlyLeaderInSync { .. } | Claim::Throttled { .. } => {
            outcome.telling(&[Kind::UnderReplicated]).despite(&[Kind::Action, Kind::LeaderElected, Kind::IsrChanged])
        }
        _ => outcome,
    }
}

fn headline(claim: Claim<'_>, model: &Model<'_>) -> Outcome {
    match claim {
        Claim::Lost => harm::stated(model.input.run().audit, Harm::Lost),
        Claim::TopicDeleted => Outcome::bad(tr!("The topic was deleted")),
        Claim::Offline { .. } => {
            Outcome::bad(tr!("{partition} cannot be read or written", partition = model.titles()[1]))
                .or(tr!("Partition offline"))
        }
        Claim::WriteRetried { .. } => Outcome::warning(tr!("A write is being retried")),
        Claim::WriteFailed { .. } => Outcome::bad(tr!("A write failed")),
        Claim::UnsafeWritesRefused => Outcome::warning(tr!("Unsafe writes are refused")),
        Claim::WritesRefused => Outcome::bad(tr!("Writes with acks=all are refused")).or(tr!("Writes are refused")),
        Claim::TooFewInSync => Outcome::bad(tr!("Too few replicas are in sync")).or(tr!("Too few in sync")),
        Claim::LeaderChanging { broker } => {
            Outcome::warning(tr!("Broker {broker} is taking over as the leader")).or(tr!("The leader is changing"))
        }
        Claim::LeaderLacksRecords { records } => Outcome::bad(trn!(
            records,
            "The new leader is missing {records} acknowledged record",
            "The new leader is missing {records} acknowledged records"
        ))
        .or(trn!(records, "New leader lacks {records} record", "New leader lacks {records} records")),
        Claim::OnOneBroker { broker, records } => Outcome::bad(trn!(
            records,
            "{records} acknowledged record exists only on broker {broker}",
            "{records} acknowledged records exist only on broker {broker}"
        ))
        .or(trn!(records, "{records} record on one broker", "{records} records on one broker")),
        Claim::OnlyLeaderInSync { broker } => Outcome::warning(tr!("Only broker {broker} is in sync")),
        Claim::AwaitingFollowers { records } => {
            let brokers = brokers(&model.awaited());
            Outcome::warning(trn!(
                records,
                "{records} record is waiting for {brokers}",
                "{records} records are waiting for {brokers}"
            ))
            .or(trn!(records, "{records} record waiting", "{records} records waiting"))
        }
        Claim::AtRisk { records, .. } => Outcome::warning(trn!(
            records,
            "{records} acknowledged record is at risk",
            "{records} acknowledged records are at risk"
        ))
        .or(trn!(records, "{records} record at risk", "{records} records at risk")),
        Claim::StaleLeader { broker } => {
            Outcome::warning(tr!("Broker {broker} still acts as the leader")).or(tr!("A stale leader"))
        }
        Claim::LeaderCutOff { .. } => {
            Outcome::warning(tr!("The leader cannot reach the controller")).or(tr!("The leader is cut off"))
        }
        Claim::Reassigning { percent, .. } => {
            Outcome::warning(tr!("The reassignment has copied {percent}%")).or(tr!("{percent}% copied"))
        }
        Claim::Throttled { broker, .. } => Outcome::warning(tr!("Broker {broker} is out of sync")),
        Claim::OneReplica => Outcome::warning(tr!("Every record is on only one broker")).or(tr!("Only one replica")),
        Claim::ThrottleLeftOver => {
            Outcome::warning(tr!("A throttle is set, but no replica is moving")).or(tr!("A throttle is still set"))
        }
        Claim::NothingLost { are_acknowledged: false } => {
            Outcome::delivered(tr!("No record is lost")).or(tr!("Nothing is lost"))
        }
        Claim::NothingLost { .. } => {
            Outcome::delivered(tr!("No acknowledged record is lost")).or(tr!("Nothing is lost"))
        }
    }
}

/// Returns alternative texts for the line below the headline, longest first. What the list explains has none.
fn details(claim: Claim<'_>, model: &Model<'_>) -> Vec<String> {
    let election = model.election.zip(model.leader()).map(|(election, leader)| election.sentence(leader.id));
    let shortage = tr!(
        "{count} in sync, and min.insync.replicas is {minimum}.",
        count = model.in_sync_count(),
        minimum = model.min_isr()
    );
    let wordings: &[&str] = match claim {
        Claim::Lost
        | Claim::Offline { .. }
        | Claim::WritesRefused
        | Claim::TooFewInSync
        | Claim::LeaderCutOff { .. } => &[],
        Claim::NothingLost { .. } => return state_of_isr(model, election),
        Claim::LeaderChanging { .. } | Claim::LeaderLacksRecords { .. } => {
            return election.into_iter().chain([tr!("It has just been elected.").to_owned()]).collect();
        }
        Claim::TopicDeleted => &[tr!("All of its replicas were deleted too.")],
        Claim::WriteRetried { error } | Claim::WriteFailed { error } => &[&tr!("The producer got {error}."), error],
        Claim::UnsafeWritesRefused => &[&sentences(&shortage, &tr!("Consumers see no new records.")), &shortage],
        Claim::OnOneBroker { .. } => &[tr!("If that broker fails, data will be lost.")],
        Claim::OnlyLeaderInSync { .. } => &[tr!("New records are acknowledged by one replica.")],
        Claim::AwaitingFollowers { .. } => &[
            tr!("Consumers and acks=all producers wait for every in-sync replica."),
            tr!("Consumers wait for every in-sync replica."),
        ],
        Claim::AtRisk { broker, records } => {
            let risk = trn!(
                records,
                "If broker {broker} fails now, a follower that lacks it can become the leader.",
                "If broker {broker} fails now, a follower that lacks them can become the leader."
            );
            return vec![risk, tr!("Not yet replicated to {brokers}.", brokers = brokers(&model.awaited()))];
        }
        Claim::StaleLeader { .. } => &[
            tr!("It missed the election because it cannot reach the controller. Its new records will be discarded."),
            tr!("It missed the election."),
        ],
        Claim::Reassigning { throttle: None, .. } => &[tr!("Replication is not throttled.")],
        Claim::Reassigning { throttle: Some(rate @ ..THROTTLE_FLOOR), .. } => {
            &[&tr!("A single fetch can exceed the {rate} throttle.", rate = byte_rate(rate))]
        }
        Claim::Reassigning { throttle: Some(rate), .. } => {
            let rate = Bandwidth::of(model).map(|it| it.moving).filter(|moving| *moving > 0).unwrap_or(rate);
            let time = messages::short_duration(model.time_to_copy(rate).unwrap_or(0));
            &[&tr!("At {rate}, the copy will finish in about {time}.", rate = byte_rate(rate))]
        }
        Claim::Throttled { throttle, .. } => &[&tr!("It is throttled to {rate}.", rate = byte_rate(throttle))],
        Claim::OneReplica => &[tr!("The partition goes offline if that broker fails.")],
        Claim::ThrottleLeftOver => {
            &[tr!("It can slow down a follower that has to catch up."), tr!("It can slow down a recovery.")]
        }
    };
    wordings.iter().map(|wording| (*wording).to_owned()).collect()
}

fn state_of_isr(model: &Model<'_>, election: Option<String>) -> Vec<String> {
    let in_sync = model.in_sync_count();
    let total = model.state.map_or(0, |state| state.replicas.len());
    // A crashed follower counts as in sync until it is fenced or has lagged for too long.
    let state = match &model.ids(|it| it.is_in_sync && it.is_down())[..] {
        [] => trn!(in_sync, "{in_sync} of {total} replicas is in sync.", "{in_sync} of {total} replicas are in sync."),
        [id] => tr!("Broker {id} is down, but is still in the ISR."),
        down => trn!(
            brokers = down.len(),
            "{brokers} broker is down, but is still in the ISR.",
            "{brokers} brokers are down, but are still in the ISR."
        ),
    };
    let mut wordings = election.map_or(Vec::new(), |why| vec![sentences(&why, &state), why]);
    if let Some((leader, former)) = model.leader().zip(model.former_leader()) {
        let takeover = tr!("Broker {leader} took over from broker {former}.", leader = leader.id);
        wordings.push(sentences(&takeover, &state));
    } else if model.input.subject.adjustable.is_none() {
        wordings.push(
            tr!("To lose a record, set acks to 1, pause the followers, send a record and kill the leader.").to_owned(),
        );
    }
    wordings.push(state);
    wordings
}
