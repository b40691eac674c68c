//! The events that one picture reads, so that its cost does not grow with the length of the run.

use engine::transaction::{ClientState, TransactionEvent, TransactionState};
use engine::{Event, EventKind};
use viewkit::Run;

/// Events that are read on each side of the playhead, and at each end of the run.
const EVENTS_MAX: usize = 768;

/// The run with only the events around the playhead.
pub fn near<'a>(run: &Run<'a>) -> Run<'a> {
    let past = &run.past[run.past.len().saturating_sub(EVENTS_MAX)..];
    Run { past, future: &run.future[..run.future.len().min(EVENTS_MAX)], ..*run }
}

/// The events at the start of the run that [`near`] leaves out, and those at its end. They tell what to reserve room
/// for, wherever the playhead is.
pub fn ends<'a>(run: &Run<'a>) -> [&'a [Event]; 2] {
    let earlier = &run.past[..run.past.len().saturating_sub(EVENTS_MAX)];
    let later = &run.future[run.future.len().min(EVENTS_MAX)..];
    [&earlier[..earlier.len().min(EVENTS_MAX)], &later[later.len().saturating_sub(EVENTS_MAX)..]]
}

/// The events of both, oldest first: all of a short run.
pub fn events<'a>(run: &Run<'a>) -> impl Iterator<Item = &'a Event> + use<'a> {
    let [start, end] = ends(run);
    start.iter().chain(near(run).events()).chain(end)
}

/// The latest calls, starts and ends of transactions, oldest first. They matter however many records have followed.
pub fn history<'a>(run: &Run<'a>) -> Vec<&'a Event> {
    let matters = |event: &&Event| {
        matches!(
            event.kind,
            EventKind::CommandApplied { .. }
                | EventKind::ProducerStarted { .. }
                | EventKind::BrokerStarted { .. }
                | EventKind::Transaction(
                    TransactionEvent::TransactionTimedOut { .. }
                        | TransactionEvent::TransactionStateLogged { state: TransactionState::PrepareCommit, .. }
                        | TransactionEvent::ClientStateChanged { state: ClientState::Initializing, .. }
                        | TransactionEvent::ClientStateChanged { state: ClientState::AbortingTransaction, .. }
                )
        )
    };
    let mut events: Vec<_> = run.past.iter().rev().filter(matters).take(EVENTS_MAX).collect();
    events.reverse();
    events
}
