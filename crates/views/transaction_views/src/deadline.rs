//! When a coordinator aborts an open transaction: at its first check after `transaction.timeout.ms`.

use config_keys::{Broker, Configured, Key};
use engine::snapshot::TransactionSnapshot;
use engine::{EventKind, Time};
use viewkit::Input;

/// That time, and the microseconds between checks. The view must keep `BrokerStarted`, from which checks are counted.
pub fn of(input: &Input<'_>, open: &TransactionSnapshot) -> Option<(Time, u64)> {
    let run = input.run();
    let broker = run.snapshot.brokers.iter().find(|broker| Some(broker.id) == open.coordinator)?;
    let every = Broker { scenario: run.scenario, state: Some(broker) }.number(Key::TransactionCheck)?.max(1) * 1_000;
    let start =
        run.past.iter().rfind(|it| matches!(it.kind, EventKind::BrokerStarted { broker: id } if id == broker.id));
    let origin = start.map_or(0, |event| event.moment.time.0);
    let due = (open.started? + open.timeout).0.max(input.now.0.saturating_sub(1));
    Some((Time(origin + (due.saturating_sub(origin) / every + 1) * every), every))
}
