//! When a coordinator aborts an open transaction: at its first check after `transaction.timeout.ms`.

use engine::snapshot::TransactionSnapshot;
use engine::{EventKind, Time};
use viewkit::Input;

/// How often a coordinator looks for transactions that have timed out, and Kafka's default.
const CHECK_INTERVAL: (&str, u64) = ("transaction.abort.timed.out.transaction.cleanup.interval.ms", 10_000);

/// That time, and the microseconds between checks. The view must keep `BrokerStarted`, from which checks are counted.
pub fn of(input: &Input<'_>, open: &TransactionSnapshot) -> Option<(Time, u64)> {
    let (run, (name, default)) = (input.run(), CHECK_INTERVAL);
    let broker = run.snapshot.brokers.iter().find(|broker| Some(broker.id) == open.coordinator)?;
    let own = broker.static_configs.get(name).map(|value| &**value);
    let set = own.or(run.scenario.cluster.configs.get(name).map(String::as_str));
    let every = set.and_then(|millis| millis.parse().ok()).unwrap_or(default).max(1) * 1_000;
    let start =
        run.past.iter().rfind(|it| matches!(it.kind, EventKind::BrokerStarted { broker: id } if id == broker.id));
    let origin = start.map_or(0, |event| event.moment.time.0);
    let due = (open.started? + open.timeout).0.max(input.now.0.saturating_sub(1));
    Some((Time(origin + (due.saturating_sub(origin) / every + 1) * every), every))
}
