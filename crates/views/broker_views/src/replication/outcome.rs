//! The outcome line of the replication view: whether acknowledged records are lost, at risk or safe.

use audit::Harm;
use engine::snapshot::BrokerState;
use engine::{Event, EventKind};
use moves::variation::acks_of;
use picture::Tone;
use units::{agree, count};
use viewkit::{Outcome, harm};

use super::bandwidth::Bandwidth;
use super::clients::{Card, Link};
use super::model::Model;
use super::wording::{brokers, record_name, records};

/// By default, one fetch of 1 MiB passes any throttle every 11 s. Below that rate, size divided by rate is no estimate.
const THROTTLE_FLOOR: u64 = 1_048_576 / 11;

pub fn of(model: &Model<'_>, cards: &[Card]) -> Outcome {
    let mut outcome = lost(model)
        .or_else(|| unavailable(model, cards))
        .or_else(|| taking_over(model))
        .or_else(|| at_risk(model))
        .or_else(|| unheard_leader(model))
        .unwrap_or_else(|| safe(model));
    if !model.input.shows_future {
        outcome.detail.clear();
    }
    outcome
}

fn lost(model: &Model<'_>) -> Option<Outcome> {
    let outcome = harm::outcome(model.input.run().audit, Harm::Lost)?;
    let Some(loss) = &model.loss else { return Some(outcome.because("The loss was in another partition.")) };
    let name = loss
        .record
        .as_deref()
        .filter(|_| loss.count == 1)
        .map_or(records(loss.count as u64), |it| format!("“{}”", record_name(it)));
    let cause = match loss.broker {
        _ if loss.offset.is_none() => format!("No broker stored {name}."),
        Some(broker) if !loss.was_replicated && loss.count > 1 => format!("{name} were only on broker {broker}."),
        Some(broker) if !loss.was_replicated => format!("Only broker {broker} had {name}."),
        _ => format!("The new leader did not have {name}."),
    };
    let sequel = match loss.offset.filter(|offset| *offset < model.end) {
        Some(offset) => format!(" The new leader gave offset {} to another record.", units::grouped(offset)),
        None => String::new(),
    };
    let outcome =
        election(model).iter().fold(outcome, |outcome, why| outcome.because(format!("{cause}{sequel} {why}")));
    Some(outcome.because(format!("{cause}{sequel}")).because(cause))
}

fn election(model: &Model<'_>) -> Option<String> {
    Some(model.election?.sentence(model.leader()?.id))
}

/// The controller has elected a leader that has not heard of it yet. The audit counts a loss only once it has.
fn taking_over(model: &Model<'_>) -> Option<Outcome> {
    let leader = model.leader().filter(|leader| leader.log.is_some_and(|log| !log.is_leader))?;
    model.state.filter(|state| state.leader_epoch > 0)?;
    let beyond_end = |event: &&Event| match &event.kind {
        EventKind::BatchAcknowledged { batch, base_offset, .. } if *base_offset >= Some(leader.end()) => {
            batch.records.len()
        }
        _ => 0,
    };
    let outcome = match model.past.iter().map(beyond_end).sum::<usize>() {
        0 => {
            Outcome::warning(format!("Broker {} is taking over as the leader", leader.id)).or("The leader is changing")
        }
        lacking => Outcome::bad(format!("The new leader lacks {}", count(lacking, "acknowledged record")))
            .or(format!("New leader lacks {}", count(lacking, "record"))),
    };
    Some(election(model).into_iter().fold(outcome, Outcome::because).because("It has just been elected."))
}

fn unavailable(model: &Model<'_>, cards: &[Card]) -> Option<Outcome> {
    let partition = &model.survey.partition;
    if model.is_deleted {
        return Some(Outcome::bad("The topic was deleted").because("Every replica was deleted with it."));
    }
    let offline = Outcome::bad(format!("{partition} cannot be read or written")).or("Partition offline");
    let Some(leader) = model.leader() else { return Some(offline.because("No running replica is eligible to lead.")) };
    if !model.is_served() || leader.broker.state == BrokerState::Paused {
        let long =
            format!("Broker {} does not respond, but it remains the leader until its session expires.", leader.id);
        return Some(offline.because(long).because(format!("The leader, broker {}, does not respond.", leader.id)));
    }
    let error = cards.iter().find_map(|card| if let Link::Failed(error) = &card.link { Some(error) } else { None });
    if model.has_enough() {
        let outcome = match model.input.run().audit.failed_sends().is_empty() {
            true => Outcome::warning("A write is being retried"),
            false => Outcome::bad("A write failed"),
        };
        return error.map(|error| outcome.because(format!("The producer got {error}.")).because(error));
    }
    // A minimum that needs every replica refuses safe writes too.
    let tolerates_failure = model.state.is_some_and(|state| (state.min_isr as usize) < state.replicas.len());
    let outcome = match error {
        Some(_) if model.isr_tone() == Tone::Warn && tolerates_failure => Outcome::warning("Unsafe writes are refused"),
        Some(_) => Outcome::bad("Writes with acks=all are refused").or("Writes are refused"),
        None => Outcome::bad("Too few replicas are in sync").or("Too few in sync"),
    };
    let cause = format!("{} in sync, and min.insync.replicas is {}.", model.in_sync_count(), model.min_isr());
    Some(outcome.because(format!("{cause} Consumers see no new records.")).because(cause))
}

fn at_risk(model: &Model<'_>) -> Option<Outcome> {
    let awaited = model.awaited();
    let (leader, pending) = (model.leader()?.id, model.end - model.high_watermark);
    if let exposed @ 1.. = model.exposed() {
        let outcome = Outcome::bad(format!("Only broker {leader} has {}", count(exposed, "acknowledged record")));
        return Some(outcome.or(format!("{} on one broker", records(exposed))).because("One more failure loses data."));
    }
    if awaited.is_empty() {
        let alone = Outcome::warning(format!("Only broker {leader} is in sync"));
        return (model.isr_tone() == Tone::Warn)
            .then(|| alone.because("New records are acknowledged with one replica."));
    }
    let term = model.past.iter().rev().take_while(|event| !matches!(event.kind, EventKind::LeaderElected { .. }));
    let early = term.filter_map(|event| match &event.kind {
        EventKind::BatchAcknowledged { batch, base_offset, .. } if *base_offset >= Some(model.high_watermark) => {
            Some(batch.records.len())
        }
        _ => None,
    });
    Some(match early.sum::<usize>() {
        0 => Outcome::warning(format!(
            "{} {} waiting for {}",
            records(pending),
            agree(pending, "is", "are"),
            brokers(&awaited)
        ))
        .or(format!("{} waiting", records(pending)))
        .because("Consumers and acks=all wait for every in-sync replica.")
        .because("Consumers wait for every in-sync replica."),
        early => {
            Outcome::warning(format!("{} {} at risk", count(early, "acknowledged record"), agree(early, "is", "are")))
                .or(format!("{} at risk", count(early, "record")))
                .because(format!(
                    "If broker {leader} fails now, a follower without {} can become the leader.",
                    agree(early, "it", "them")
                ))
                .because(format!("Not yet replicated to {}.", brokers(&awaited)))
        }
    })
}

/// A leader whose heartbeats do not arrive is about to be replaced, and will not notice.
fn unheard_leader(model: &Model<'_>) -> Option<Outcome> {
    if let Some(stale) = model.replicas.iter().find(|it| it.is_stale_leader() && model.is_cut_from_controller(it)) {
        let outcome = Outcome::warning(format!("Broker {} still acts as the leader", stale.id)).or("A stale leader");
        return Some(
            outcome
                .because("It cannot reach the controller, so it missed the election. What it accepts now is not kept.")
                .because("It missed the election."),
        );
    }
    let id = model.leader().filter(|leader| model.is_cut_from_controller(leader))?.id;
    Some(
        Outcome::warning("The leader cannot reach the controller")
            .or("The leader is cut off")
            .because(format!("The controller will fence broker {id} when its session expires."))
            .because(format!("Broker {id} will be fenced.")),
    )
}

/// A crashed follower counts as in sync until it is fenced or has lagged for too long.
fn isr_state(model: &Model<'_>, total: usize) -> String {
    let down: Vec<u32> = model.replicas.iter().filter(|it| it.is_in_sync && it.is_down()).map(|it| it.id).collect();
    let in_sync = model.in_sync_count();
    match down.len() {
        0 => format!("{in_sync} of {total} replicas {} in sync.", agree(in_sync, "is", "are")),
        1 => format!("Broker {} is down, but still counts as in sync.", down[0]),
        number => format!("{number} brokers are down, but still count as in sync."),
    }
}

fn safe(model: &Model<'_>) -> Outcome {
    if let Some(percent) = model.copied_percent() {
        let throttle = model.replicas.iter().find_map(|replica| model.throttle(replica));
        let left = model.state.map_or(0, |state| state.size_bytes) / 100 * (100 - percent);
        let pace = throttle.map_or("Replication is not throttled.".to_owned(), |rate| {
            if rate < THROTTLE_FLOOR {
                return format!("Whole fetches can exceed the throttle of {}.", units::byte_rate(rate));
            }
            let rate = Bandwidth::of(model).map(|it| it.moving).filter(|moving| *moving > 0).unwrap_or(rate);
            let time = units::short_duration(left.div_ceil(rate.max(1)).saturating_mul(1_000_000));
            format!("At {}, the rest takes about {time}.", units::byte_rate(rate))
        });
        return Outcome::warning(format!("The reassignment has copied {percent}%"))
            .or(format!("{percent}% copied"))
            .because(pace);
    }
    let running = || model.replicas.iter().filter(|replica| !replica.is_down());
    if let Some((id, rate)) = running().find_map(|replica| Some((replica.id, model.throttle(replica)?))) {
        return Outcome::warning(format!("Broker {id} is out of sync"))
            .because(format!("It is throttled to {}.", units::byte_rate(rate)));
    }
    let total = model.state.map_or(0, |state| state.replicas.len());
    if total == 1 {
        return Outcome::warning("Every record is on only one broker")
            .or("Only one replica")
            .because("The partition goes offline if that broker fails.");
    }
    let mut partitions = model.snapshot.topics.iter().flat_map(|topic| &topic.partitions);
    if model.has_throttle() && partitions.all(|partition| partition.adding.is_empty()) {
        return Outcome::warning("A throttle is set, but no replica is moving")
            .or("A throttle is still set")
            .because("It can slow down a follower that has to catch up.")
            .because("It can slow down a recovery.");
    }
    let (state, subject) = (isr_state(model, total), model.input.subject);
    let is_unconfirmed = model.snapshot.producers.iter().any(|producer| acks_of(producer) == "0");
    let headline = if is_unconfirmed { "No record is lost" } else { "No acknowledged record is lost" };
    let mut outcome = Outcome::delivered(headline).or("Nothing is lost");
    outcome.detail.extend(election(model).into_iter().flat_map(|why| [format!("{why} {state}"), why]));
    match model.leader().zip(model.former_leader()) {
        Some((leader, former)) => {
            outcome.because(format!("Broker {} took over from broker {former}. {state}", leader.id))
        }
        None if subject.is_playground => {
            outcome.because("To lose one, set acks to 1, pause the followers, send a record and kill the leader.")
        }
        None => outcome,
    }
    .because(state)
}
