//! Numbers and lists as the replication view writes them.

use analysis::replication::Election;
use engine::event::Record;
use messages::{tr, trn};

/// "1 record", "2,800 records".
pub fn records(count: u64) -> String {
    trn!(records = count, "{records} record", "{records} records")
}

/// Its key, or else its value.
pub fn record_name(record: &Record) -> &str {
    [&record.key_text, &record.value]
        .into_iter()
        .flatten()
        .find(|name| !name.is_empty())
        .map_or(tr!("record"), |name| name)
}

/// A duration that stays in seconds near zero, so that the tween can count it up or down.
pub fn seconds(micros: u64) -> String {
    messages::duration(if micros < 100_000 { 0 } else { micros })
}

/// "1, 2 and 3", or "none".
pub fn ids(brokers: &[u32]) -> String {
    if brokers.is_empty() { tr!("none" as "brokers").to_owned() } else { messages::list(brokers) }
}

/// Why a leader was elected, as its row says it.
pub fn election(election: Election) -> &'static str {
    match election {
        Election::Preferred => tr!("Preferred replica"),
        Election::InSync => tr!("It was in sync"),
        Election::Eligible => tr!("It was in the ELR"),
        Election::LastKnown => tr!("Last known leader"),
        Election::Unclean => tr!("Unclean election"),
    }
}
