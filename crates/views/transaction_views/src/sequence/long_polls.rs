//! Infers the Fetch requests of consumers and followers from their responses, because the requests emit no events.

use config_keys::{Broker, Configured, Key};
use engine::event::{Api, BatchView, MessageView};
use engine::transaction::TransactionEvent;
use engine::{Command, Event, EventKind, NodeId};
use viewkit::Run;

/// A write needs three network hops to be committed: to the leader, to the followers and back to the leader.
const TRIPS_TO_COMMIT: u64 = 3;

#[derive(Debug)]
pub struct LongPoll<'a> {
    /// The request's arrow is drawn just above the event with this index.
    pub above: u64,
    pub request: u64,
    pub response: (&'a Event, &'a MessageView),
    pub contents: Vec<String>,
    /// The reason why the broker responds now, if `fetch.min.bytes` is greater than 1.
    pub reason: Option<String>,
}

impl<'a> LongPoll<'a> {
    /// Infers the request that `event` responds to. Real clients repeat empty fetches, but the simulation lets one
    /// fetch wait. To match Kafka, the request is drawn at most `fetch.max.wait.ms` before its response.
    pub fn answered_by(run: &Run<'_>, event: &'a Event, events: &[&Event]) -> Option<LongPoll<'a>> {
        let message = super::scope::sent(event).filter(|it| it.api == Api::Fetch && it.is_response)?;

        // Look up how long the broker may hold the fetch. Consumers and followers have different configs for that.
        let spec = match &message.to {
            NodeId::Consumer { name } => run.scenario.consumers.iter().find(|it| *it.name == **name),
            _ => None,
        };
        let wait_ms = match (spec, &message.to) {
            (Some(spec), _) => spec.number(Key::FetchWait)?,
            (None, NodeId::Broker { .. }) => {
                Broker { scenario: run.scenario, state: None }.number(Key::ReplicaFetchWait)?
            }
            (None, _) => Key::FetchWait.default_number(),
        };
        let wait = wait_ms * 1_000;

        // Draw the request above the first message that was sent after it, but no earlier than the wait allows.
        let earliest = event.moment.time.0.saturating_sub(wait + TRIPS_TO_COMMIT * run.scenario.network.delay.0);
        let request = run.archive.details(message).request?;
        let is_later = |it: &Event| matches!(&it.kind, EventKind::MessageSent { message } if message.id > request);
        let above = events.iter().find(|it| it.moment.time.0 >= earliest && is_later(it))?.index;
        if is_halted(run, &message.to, above) {
            return None;
        }

        // Say whether `fetch.min.bytes` was reached or the wait ran out.
        let bytes: u64 = message.batches.iter().map(|batch| u64::from(batch.size_bytes)).sum();
        let least = spec.and_then(|spec| spec.number(Key::FetchMinBytes));
        let reason = least.filter(|least| *least > 1 && bytes > 0).map(|least| {
            if bytes < least {
                format!("Only {} after {}", units::bytes(bytes), units::duration(wait))
            } else {
                format!("{} is enough", units::bytes(bytes))
            }
        });

        // Infer the fetch offset from the first record of the response.
        let offset = match message.to {
            NodeId::Broker { .. } => first_replicated(run, message).map(|(offset, append)| {
                let waits = append.moment == event.moment && above < append.index;
                format!("offset {offset}{}", if waits { " (waits)" } else { "" })
            }),
            // A consumer fetches markers and aborted records without returning them, so its fetch offset cannot be
            // inferred.
            _ if !run.last.transactions.is_empty() => None,
            _ => first_read(message, events).map(|offset| format!("offset {offset}")),
        };
        let contents = Vec::from_iter(offset);
        Some(LongPoll { above, request, response: (event, message), contents, reason })
    }
}

/// Whether a node has stopped fetching before the event with this index. Its last request may still be answered.
fn is_halted(run: &Run<'_>, node: &NodeId, index: u64) -> bool {
    let of_broker = |id: &u32, halts: bool| (*node == NodeId::Broker { id: *id }).then_some(halts);
    let halts = |event: &Event| match &event.kind {
        EventKind::BrokerStopped { broker, .. } | EventKind::BrokerPaused { broker } => of_broker(broker, true),
        EventKind::BrokerStarted { broker } | EventKind::BrokerResumed { broker } => of_broker(broker, false),
        EventKind::CommandApplied { command, .. } => match &**command {
            Command::HoldFetches { broker } => of_broker(broker, true),
            Command::ReleaseFetches { broker } => of_broker(broker, false),
            _ => None,
        },
        EventKind::Transaction(
            TransactionEvent::ClientCrashed { client } | TransactionEvent::ClientFrozen { client },
        ) => (client == node).then_some(true),
        EventKind::Transaction(TransactionEvent::ClientThawed { client }) => (client == node).then_some(false),
        // A restarted consumer emits no start event, so any request shows that it is running.
        EventKind::MessageSent { message } if matches!(node, NodeId::Consumer { .. }) => {
            (message.from == *node).then_some(false)
        }
        _ => None,
    };
    super::history::before(run, index).find_map(halts).unwrap_or(false)
}

/// Returns the first batch of a response, if all of its batches belong to the same partition.
fn first_batch(response: &MessageView) -> Option<&BatchView> {
    response.batches.first().filter(|first| response.batches.iter().all(|it| it.partition == first.partition))
}

/// Finds the first record in a fetch response to a follower, and returns its offset and its append event. Returns
/// `None` if the leader appended that record more than once.
fn first_replicated<'a>(run: &Run<'a>, response: &MessageView) -> Option<(u64, &'a Event)> {
    let record = first_batch(response)?.records.first()?.id;
    let mut appends = run.events().filter(|it| it.moment <= response.sent).filter_map(|event| {
        let EventKind::BatchAppended { batch, base_offset, .. } = &event.kind else { return None };
        (batch.records.first()?.id == record).then_some((*base_offset, event))
    });
    let first = appends.next()?;
    if appends.next().is_none() { Some(first) } else { None }
}

/// Returns the first offset that the consumer reads from a single-partition response.
fn first_read(response: &MessageView, events: &[&Event]) -> Option<u64> {
    let batch = first_batch(response)?;
    events.iter().filter(|it| it.moment > response.sent).find_map(|event| match (&event.kind, &response.to) {
        (EventKind::RecordsRead { consumer, first_offset, records, .. }, NodeId::Consumer { name })
            if consumer == name =>
        {
            let first = records.first()?;
            batch.records.iter().any(|it| it.id == first.id).then_some(*first_offset)
        }
        _ => None,
    })
}
