//! Explains the answer to a question in words, including the cause if the simulation shows it.

mod clients;
mod evidence;
mod groups;
mod harms;
mod keys;
mod partitions;

use engine::Time;
use engine::snapshot::{BrokerState, ClientProcess};
use messages::{tr, trn};

use crate::expect::Readings;
use evidence::Evidence;
pub use evidence::Reason;
pub use keys::Hashing;

/// Explains why the queried value `name` is what it is now. Returns `None` if there is no explanation. `asked` is the
/// time of the question.
pub fn of(view: &str, name: &str, readings: &Readings, asked: Time) -> Option<Reason> {
    let Some((path, recording)) = readings.source(name) else { return of_picture(view, name, readings) };
    let run = Evidence::new(recording, asked);
    match Vec::from_iter(path.split('/'))[..] {
        ["audit", harm] => harms::reason(&run, harm),
        ["group", group, "lag"] => groups::lag(&run, group),
        ["group", group, "idle"] => groups::idle(&run, group),
        ["group", group, "members"] => groups::members(&run, group),
        ["consumer", consumer, "owned_count"] => groups::owned(&run, consumer),
        ["consumer", consumer, "read_count"] => clients::read(&run, consumer),
        ["producer", producer, field] => clients::sent(&run, producer, field),
        ["partition", partition, "owner"] => groups::owner(&run, partition, None),
        ["group", group, "owner", partition] => groups::owner(&run, partition, Some(group)),
        ["partition", partition, field] => partitions::reason(&run, partition, field),
        ["topic", topic, "partitions"] => {
            let partitions = run.partitions(topic).len();
            let fact = trn!(
                partitions,
                "Topic {topic} has {partitions} partition.",
                "Topic {topic} has {partitions} partitions."
            );
            Some(Reason::new(fact, None))
        }
        _ => None,
    }
}

/// Whether the queried value `name` is a leader or an owner whose process is not running.
pub fn is_down(name: &str, value: &str, readings: &Readings) -> bool {
    let Some((path, recording)) = readings.source(name) else { return false };
    let run = Evidence::new(recording, Time::ZERO);
    match Vec::from_iter(path.split('/'))[..] {
        ["partition", _, "leader"] => {
            let leader = value.parse().ok().and_then(|id| run.broker(id));
            leader.is_some_and(|broker| broker.state != BrokerState::Running)
        }
        ["partition", _, "owner"] | ["group", _, "owner", _] => {
            run.consumer(value).is_some_and(|consumer| consumer.process != ClientProcess::Running)
        }
        _ => false,
    }
}

fn of_picture(view: &str, name: &str, readings: &Readings) -> Option<Reason> {
    let number = |name: &str| readings.fact(name).and_then(units::parse_count);
    let fact = match (view, name, number(name)?) {
        ("keys", "moved", moved) => return moved_keys(moved, number("keys")?, readings),
        ("group" | "timeline", "moved", 0) => tr!("No partitions moved to another owner.").to_owned(),
        ("group" | "timeline", "moved", count) => {
            trn!(count, "{count} partition moved to another owner.", "{count} partitions moved to another owner.")
        }
        ("group" | "timeline", "stopped", 0) => tr!("No partitions stopped being read.").to_owned(),
        ("group" | "timeline", "stopped", count) => {
            trn!(count, "{count} partition stopped being read.", "{count} partitions stopped being read.")
        }
        _ => return None,
    };
    Some(Reason::new(fact, None))
}

fn moved_keys(moved: u64, keys: u64, readings: &Readings) -> Option<Reason> {
    let fact = match (moved, keys) {
        (0, 1) => tr!("The key stays in its partition.").to_owned(),
        (_, 1) => tr!("The key goes to another partition.").to_owned(),
        _ => trn!(
            moved,
            "{moved} of {keys} keys goes to another partition.",
            "{moved} of {keys} keys go to another partition.",
            keys = messages::grouped(keys)
        ),
    };
    let (before, now) = (readings.fact("before_partitions")?, readings.fact("partitions")?);
    let has_same_hash = readings.fact("hash").filter(|hash| *hash != "none") == readings.fact("before_hash");
    let cause = tr!("A key's partition depends on its hash and on the number of partitions.").to_owned();
    Some(Reason::new(fact, (moved > 0 && before != now && has_same_hash).then_some(cause)))
}
