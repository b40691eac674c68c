//! Producers and readers in the inspector. Messages between them and the brokers are in the file above.

use engine::Snapshot;
use engine::event::{Decision, Event, NodeId};
use engine::snapshot::{ClientProcess, PositionSnapshot, ProducerSnapshot};
use engine::spelling::Spelled;
use moves::actions::Starts;
use ordering::Order;
use player::event_filter::{KindGroup, concerns, is_notable};
use presentation::panels::inspector::buffer;
use presentation::panels::log::sentence;
use yew::{Html, html};

use super::{facts, groups, items, shares, text};
use crate::panels::key_chip;
use crate::panels::strip::client_name;
use crate::session::Session;

/// How many of a client's errors are listed.
const ERRORS_MAX: usize = 3;
/// How many of the latest events are searched for them.
const SEARCHED_MAX: u64 = 20_000;

fn starts(player: &player::Player, side: usize) -> Starts {
    Starts::new(player.timeline(side).scenario(), player.timeline(side).commands())
}

/// A client's latest errors and warnings, as the event log words them.
fn errors(session: &Session, side: usize, client: &NodeId) -> Html {
    let is_own = |event: &Event| KindGroup::Errors.holds(event) && is_notable(event) && concerns(event, client);
    let (first, snapshot) = (session.event_count(side).saturating_sub(SEARCHED_MAX), session.snapshot(side));
    let line = |event: &Event| format!("{}: {}", units::clock(event.moment.time.0, 1), sentence(event, &snapshot));
    items(&Vec::from_iter(session.recent_from(side, first, ERRORS_MAX, &is_own).iter().map(line)), "none")
}

/// A producer: what it knows, holds and was given.
pub(super) fn producer(session: &Session, side: usize, snapshot: &Snapshot, name: &str) -> Option<Html> {
    let found: &ProducerSnapshot = snapshot.producers.iter().rev().find(|known| &*known.name == name)?;
    let client = partitioner::client(&found.client);
    let knows = found
        .metadata
        .iter()
        .map(|(topic, count)| format!("{topic}: {}", units::count(*count, "partition")))
        .collect::<Vec<_>>()
        .join(", ");
    let refresh = match (found.metadata_refreshed, found.metadata_due) {
        (Some(at), Some(due)) => format!("refreshed at {at}, next refresh at {due}"),
        (Some(at), None) => format!("refreshed at {at}"),
        _ => "not fetched yet".to_owned(),
    };
    let batches: Html = found.batches.iter().map(|batch| {
        let way = if batch.is_in_flight { "in flight" } else { "open" };
        html! { <li>{ format!("{}-{}: {}, {}, {way}", batch.topic, batch.partition, units::count(batch.record_count, "record"), units::bytes(batch.size_bytes.into())) }</li> }
    }).collect();
    let last = found.last.as_ref().map_or_else(|| text("nothing yet"), |last| {
        let why = match &last.decision {
            Decision::Explicit => "the partition was set explicitly".to_owned(),
            Decision::Hashed { explanation } => explanation.sentence(),
            Decision::Keyless { partitions, .. } => format!("chosen from {} without hashing a key", units::count(*partitions, "partition")),
        };
        html! { <>{ key_chip(&session.key_styles(), &last.record) }{ format!(" to {}-{}: {why}", last.topic, last.partition) }</> }
    });
    let now = session.read(player::Player::now);
    let configs: Vec<String> = found.configs.iter().map(|(name, value)| format!("{name}={value}")).collect();
    let workload = session.read(|player| starts(player, side).last_workload(name, player.timeline(side).moment()));
    let mut rows = vec![("client", text(client_name(&found.client))), ("configs", items(&configs, "the defaults"))];
    rows.extend(workload.and_then(|workload| workload.key_encoding).map(|encoding| ("key serializer", text(encoding))));
    rows.push(("latest errors", errors(session, side, &NodeId::Producer { name: found.name.clone() })));
    rows.extend(identity(found));
    rows.extend([
        ("library", text(client.map_or("unknown", |client| client.library))),
        ("state", text(format!("{:?}", found.state).to_uppercase())),
        (
            "records",
            text(format!(
                "{} sent, {} acknowledged, {} failed, {} waiting for metadata",
                found.sent_count, found.acknowledged_count, found.failed_count, found.waiting_count
            )),
        ),
        ("last record", last),
        ("metadata", text(if knows.is_empty() { refresh } else { format!("{knows}; {refresh}") })),
        (
            "batches",
            if found.batches.is_empty() {
                text("none")
            } else {
                html! { <ul>{ batches }</ul> }
            },
        ),
        ("buffer", text(buffer::words(&found.buffer))),
        ("buffered batches", items(&held(found), "none")),
        (
            "blocked calls",
            items(&found.calls.iter().map(|call| buffer::waits(&found.client, call, now)).collect::<Vec<_>>(), "none"),
        ),
    ]);
    Some(facts(text(format!("Producer {name}")), rows))
}

/// Its process, its ids, and its transaction manager.
fn identity(found: &ProducerSnapshot) -> Vec<(&'static str, Html)> {
    let process = match found.process {
        ClientProcess::Running => "running",
        ClientProcess::Frozen => "frozen",
        ClientProcess::Crashed => "crashed",
    };
    let mut rows = vec![("process", text(process))];
    if let Some((id, epoch)) = found.producer_id.zip(found.producer_epoch) {
        rows.push(("producer id", text(format!("{id}, epoch {epoch}"))));
    }
    let Some(state) = found.client_state else { return rows };
    let error =
        found.client_error.as_ref().map_or_else(|| text("none"), |error| html! { <code>{ error.to_string() }</code> });
    let partitions: Vec<String> = found.transaction_partitions.iter().map(ToString::to_string).collect();
    rows.extend([
        ("transactional.id", text(found.transactional_id.as_deref().unwrap_or("none"))),
        ("transaction manager", text(state.name())),
        ("transaction error", error),
        ("partitions in transaction", items(&partitions, "none")),
    ]);
    rows
}

/// Partitions whose batches hold memory: the largest first, as many as matter.
fn held(found: &ProducerSnapshot) -> Vec<String> {
    let mut held: Vec<_> = found.buffer.batches.iter().collect();
    held.order_by_key(|(_, count)| std::cmp::Reverse(*count));
    held.into_iter()
        .take(8)
        .map(|(partition, count)| format!("{partition}: {}", units::count(*count, "batch")))
        .collect()
}

/// A reader or a member: where it stands and from where it reads.
pub(super) fn consumer(session: &Session, side: usize, snapshot: &Snapshot, name: &str) -> Option<Html> {
    if let Some(member) = snapshot.share_consumers.iter().find(|known| &*known.name == name) {
        return Some(shares::member(snapshot, member));
    }
    let reader = snapshot.consumers.iter().find(|known| &*known.name == name)?;
    let position = |at: &PositionSnapshot| {
        let from = at.read_from.map_or_else(String::new, |broker| format!(", fetching from broker {broker}"));
        format!("{}-{} at offset {}{from}", at.topic, at.partition, at.position)
    };
    let positions: Vec<String> = reader.positions.iter().map(position).collect();
    let state = match (&reader.error, reader.is_paused) {
        (Some(error), _) => format!("failed with {error}"),
        _ if reader.process == ClientProcess::Crashed => "crashed".to_owned(),
        _ if reader.process == ClientProcess::Frozen => "frozen".to_owned(),
        (None, true) => "not polling".to_owned(),
        (None, false) => "polling".to_owned(),
    };
    let (near, far) = reader.read_bytes;
    let spec = session.read(|player| starts(player, side).consumer(name, player.timeline(side).moment()));
    let configs: Vec<String> =
        spec.iter().flat_map(Spelled::spelled_configs).map(|(name, value)| format!("{name}={value}")).collect();
    let errors = errors(session, side, &NodeId::Consumer { name: reader.name.clone() });
    let mut rows =
        vec![("state", text(state)), ("latest errors", errors), ("configs", items(&configs, "the defaults"))];
    rows.extend(groups::membership(snapshot, reader));
    rows.extend([
        ("isolation.level", text(if reader.is_read_committed { "read_committed" } else { "read_uncommitted" })),
        ("aborted records skipped", text(reader.skipped_count)),
        ("client.rack", text(reader.rack.as_deref().unwrap_or("none"))),
        ("records read", text(reader.read_count)),
        (
            "bytes read",
            text(format!("{} from its own rack, {} from other racks", units::bytes(near), units::bytes(far))),
        ),
        ("positions", items(&positions, "none")),
    ]);
    Some(facts(text(format!("Consumer {name}")), rows))
}
