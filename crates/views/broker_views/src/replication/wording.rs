//! Numbers and lists as the replication view writes them.

use engine::event::Record;

/// "1 record", "2,800 records".
pub fn records(count: u64) -> String {
    units::count(count, "record")
}

/// "back from offset 4 to 2", where `noun` is "offset ".
pub fn jump(noun: &str, from: u64, to: u64) -> String {
    let way = if to < from { "back" } else { "ahead" };
    format!("{way} from {noun}{} to {}", units::grouped(from), units::grouped(to))
}

/// Its key, or else its value.
pub fn record_name(record: &Record) -> &str {
    [&record.key_text, &record.value].into_iter().flatten().find(|name| !name.is_empty()).map_or("record", |name| name)
}

/// A duration that stays in seconds near zero, so that the tween can count it up or down.
pub fn seconds(micros: u64) -> String {
    units::duration(if micros < 100_000 { 0 } else { micros })
}

/// "1, 2 and 3", or "none".
pub fn ids(brokers: &[u32]) -> String {
    if brokers.is_empty() { "none".to_owned() } else { units::list(brokers) }
}

/// "broker 1", "brokers 1 and 2".
pub fn brokers(brokers: &[u32]) -> String {
    format!("{} {}", units::plural(brokers.len(), "broker"), ids(brokers))
}
