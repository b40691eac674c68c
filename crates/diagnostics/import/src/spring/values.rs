//! Converts the durations, data sizes, booleans and enum constants of Spring Boot to the values of Kafka's configs.

use config_keys::names::AUTO_COMMIT;
use units::{DAY, HOUR, MILLISECOND, MINUTE, SECOND};

use crate::names::Config;

/// In milliseconds.
const TIMES: [(&str, u64); 6] = [
    ("", 1),
    ("ms", 1),
    ("s", SECOND / MILLISECOND),
    ("m", MINUTE / MILLISECOND),
    ("h", HOUR / MILLISECOND),
    ("d", DAY / MILLISECOND),
];
const SIZES: [(&str, u64); 4] = [("b", 1), ("kb", 1 << 10), ("mb", 1 << 20), ("gb", 1 << 30)];

pub(super) fn converted(config: Config) -> Config {
    Config { value: config.value.map(|value| convert(&config.name, &value)), ..config }
}

/// A value that cannot be converted stays as it is, so that Kafka's own error names it.
fn convert(config: &str, value: &str) -> String {
    let lower = value.to_lowercase();
    let number = match (config, lower.as_str()) {
        // Spring numbers its transactional producers from 0.
        ("transactional.id", _) => return format!("{value}0"),
        ("isolation.level", _) => return lower.replace('-', "_"),
        ("auto.offset.reset", "earliest" | "latest" | "none") => return lower,
        (AUTO_COMMIT, "true" | "yes" | "on" | "1") => return "true".to_string(),
        (AUTO_COMMIT, "false" | "no" | "off" | "0") => return "false".to_string(),
        ("batch.size" | "buffer.memory" | "fetch.min.bytes", _) => scaled(&lower, &SIZES),
        _ if config.ends_with(".ms") => millis(value),
        _ => None,
    };
    number.map_or(value.to_string(), |number| number.to_string())
}

/// Reads `500`, `10s`, or `PT1M30S` of ISO 8601.
fn millis(value: &str) -> Option<u64> {
    let lower = value.to_lowercase();
    let Some(parts) = lower.strip_prefix('p') else { return scaled(&lower, &TIMES) };
    parts.replace('t', "").split_inclusive(['d', 'h', 'm', 's']).try_fold(0_u64, |sum, part| {
        let millis = match part.strip_suffix('s').and_then(|seconds| seconds.split_once('.')) {
            Some((whole, fraction)) => format!("{whole}{fraction:0<3.3}").parse().ok(),
            None => scaled(part, &TIMES),
        };
        sum.checked_add(millis?)
    })
}

fn scaled(value: &str, units: &[(&str, u64)]) -> Option<u64> {
    units.iter().find_map(|(unit, scale)| value.strip_suffix(unit)?.trim().parse::<u64>().ok()?.checked_mul(*scale))
}
