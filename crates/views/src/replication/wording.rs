//! Numbers and lists as the replication view writes them.

use picture::{Face, Point, Text, font, text};

use crate::words;

/// "250,000".
pub fn number(value: u64) -> String {
    match value {
        0..1_000 => value.to_string(),
        _ => format!("{},{:03}", number(value / 1_000), value % 1_000),
    }
}

/// "1 record", "2,800 records".
pub fn records(count: u64) -> String {
    format!("{} record{}", number(count), if count == 1 { "" } else { "s" })
}

/// "100 KB", "1.5 MB", "500 GB".
pub fn bytes(count: u64) -> String {
    let units = [(1_000_000_000_000, "TB"), (1_000_000_000, "GB"), (1_000_000, "MB"), (1_000, "KB")];
    let Some((unit, name)) = units.into_iter().find(|(unit, _)| count >= *unit) else { return format!("{count} B") };
    match count / (unit / 10) {
        tenths @ ..100 if tenths % 10 != 0 => format!("{}.{} {name}", tenths / 10, tenths % 10),
        tenths => format!("{} {name}", tenths / 10),
    }
}

/// A duration that stays in seconds near zero, so that the tween can count it up or down.
pub fn seconds(micros: u64) -> String {
    words::duration(if micros < 100_000 { 0 } else { micros })
}

/// "1, 2 and 3", or "none".
pub fn ids(brokers: &[u32]) -> String {
    if brokers.is_empty() {
        return "none".to_owned();
    }
    words::list(&brokers.iter().map(u32::to_string).collect::<Vec<_>>())
}

/// "broker 1", "brokers 1 and 2".
pub fn brokers(brokers: &[u32]) -> String {
    format!("broker{} {}", if brokers.len() == 1 { "" } else { "s" }, ids(brokers))
}

/// The first of the wordings that fits `room`.
pub fn fitting<S: AsRef<str>>(at: Point, wordings: &[S], size: f32, face: Face, room: f32) -> Text {
    let line = text(at, font::first_that_fits(wordings, size, face, room)).size(size);
    let line = if face.is_bold() { line.bold() } else { line };
    if face.is_mono() { line.mono() } else { line }
}
