//! Accepts the ways in which people write a scenario by hand, and rewrites them to the one form that the engine reads.
//!
//! Anything ambiguous is left unchanged, so that deserialization reports it with its line.

use std::io::Read as _;

use json_comments::StripComments;
use serde_json::{Map, Value};
use units::{Rate, SECOND};

const DURATION_FIELDS: [&str; 14] = [
    "at",
    "batch_time",
    "controller_failover",
    "delay",
    "duration",
    "every",
    "jitter",
    "metadata_age",
    "processing",
    "produce_time",
    "reload",
    "run_to",
    "start",
    "time",
];
const COUNT_FIELDS: [&str; 14] = [
    "broker",
    "brokers",
    "burst",
    "count",
    "id",
    "loss_per_million",
    "partition",
    "partitions",
    "poll_ahead",
    "rate",
    "records",
    "replication_factor",
    "seed",
    "value_size",
];
const TEXT_FIELDS: [&str; 3] = ["key", "rack", "value"];
const TEXT_LIST_FIELDS: [&str; 4] = ["assign", "keys", "subscribe", "values"];

/// JSON with spaces in place of its comments and trailing commas, so that lines keep their numbers. `None` if the text
/// is not a JSON object.
pub(crate) fn plain_json(text: &str) -> Option<String> {
    // An unterminated string or comment fails here too, but the JSON parser gives a better message.
    let Some(mut bytes) = json_without_comments(text).map(String::into_bytes) else {
        return text.trim_start().starts_with('{').then(|| text.to_string());
    };
    if !bytes.trim_ascii_start().starts_with(b"{") {
        return None;
    }
    let (mut comma, mut is_in_string, mut is_escaped) = (None, false, false);
    for (at, original) in text.bytes().enumerate() {
        match bytes[at] {
            _ if original == b'\n' => bytes[at] = b'\n',
            byte if is_in_string => {
                (is_in_string, is_escaped) = (is_escaped || byte != b'"', !is_escaped && byte == b'\\');
            }
            b' ' | b'\t' => {}
            b',' => comma = Some(at),
            byte => {
                if let (Some(comma), b'}' | b']') = (comma.take(), byte) {
                    bytes[comma] = b' ';
                }
                is_in_string = byte == b'"';
            }
        }
    }
    String::from_utf8(bytes).ok()
}

/// JSON with a space in place of each byte of its comments. `None` if a string or a comment is not terminated.
pub(crate) fn json_without_comments(text: &str) -> Option<String> {
    let mut bytes = Vec::new();
    StripComments::new(text.as_bytes()).read_to_end(&mut bytes).ok()?;
    String::from_utf8(bytes).ok()
}

/// A time such as `1.5 s`, in the form that the engine reads.
pub(crate) fn strict_duration(text: &str) -> Option<String> {
    units::parse_duration(text).map(|micros| format!("{micros} us"))
}

/// Rewrites the values of a scenario's tree.
pub(crate) fn normalize(tree: &mut Value) {
    match tree {
        Value::Array(items) => items.iter_mut().for_each(normalize),
        Value::Object(fields) => fields.iter_mut().for_each(|(field, value)| normalize_field(field, value)),
        _ => {}
    }
}

pub(crate) fn normalize_field(field: &str, value: &mut Value) {
    let rewritten = match (field, &mut *value) {
        ("configs" | "disabled_configs" | "producer_configs" | "set" | "features", Value::Object(configs)) => {
            let mut flat = Map::new();
            flatten("", configs, field != "features", &mut flat).map(|()| Value::Object(flat))
        }
        // The keys of these maps are the user's names, not fields.
        ("choices" | "coordinators" | "offsets", _) => None,
        (_, Value::String(text)) if DURATION_FIELDS.contains(&field) => strict_duration(text).map(Value::from),
        ("bandwidth" | "batch_size" | "value_size", Value::String(text)) if units::may_mean_bits(text) => None,
        ("bandwidth", Value::String(text)) => match units::parse_rate(text, SECOND) {
            Some(Rate::Bytes(bytes)) => Some(format!("{bytes} B").into()),
            _ => units::parse_size(text).map(|bytes| format!("{bytes} B").into()),
        },
        ("batch_size", Value::String(text)) => {
            units::parse_size(text.trim_end_matches("/s")).map(|bytes| format!("{bytes} B").into())
        }
        (_, Value::String(text)) if COUNT_FIELDS.contains(&field) => whole_number(field, text).map(Value::from),
        (_, Value::Number(number)) if COUNT_FIELDS.contains(&field) => {
            number.to_string().strip_suffix(".0").and_then(|whole| whole.parse::<u64>().ok()).map(Value::from)
        }
        (_, scalar) if TEXT_FIELDS.contains(&field) => text_of(scalar).map(Value::from),
        (_, Value::Array(items)) if TEXT_LIST_FIELDS.contains(&field) => texts_of(items).map(Value::from),
        ("topic", Value::Array(topics)) => {
            topics.iter_mut().for_each(normalize);
            topics.iter_mut().filter_map(Value::as_object_mut).for_each(drop_implied_counts);
            None
        }
        (_, other) => {
            normalize(other);
            None
        }
    };
    if let Some(rewritten) = rewritten {
        *value = rewritten;
    }
}

/// Removes the counts of a topic that agree with its assignment.
fn drop_implied_counts(topic: &mut Map<String, Value>) {
    let Some(assignment) = topic.get("assignment").and_then(Value::as_array) else { return };
    let replicas = assignment.first().and_then(Value::as_array).map_or(0, Vec::len);
    for (field, implied) in [("partitions", assignment.len()), ("replication_factor", replicas)] {
        if topic.get(field).and_then(Value::as_u64) == Some(implied as u64) {
            topic.remove(field);
        }
    }
}

/// In TOML, `linger.ms = 5` without quotes around the name is a nested table. `None` if a name comes twice.
fn flatten(prefix: &str, configs: &Map<String, Value>, as_text: bool, flat: &mut Map<String, Value>) -> Option<()> {
    for (name, value) in configs {
        let name = format!("{prefix}{name}");
        let text = match value {
            Value::Object(nested) if !nested.is_empty() => {
                flatten(&format!("{name}."), nested, as_text, flat)?;
                continue;
            }
            Value::Array(items) => texts_of(items).map(|texts| texts.join(",")),
            scalar => text_of(scalar),
        };
        if flat.insert(name, text.filter(|_| as_text).map_or_else(|| value.clone(), Value::from)).is_some() {
            return None;
        }
    }
    Some(())
}

pub(crate) fn text_of(scalar: &Value) -> Option<String> {
    match scalar {
        Value::String(text) => Some(text.clone()),
        Value::Number(_) | Value::Bool(_) => Some(scalar.to_string()),
        _ => None,
    }
}

fn texts_of(items: &[Value]) -> Option<Vec<String>> {
    items.iter().map(text_of).collect()
}

/// An amount may have a unit, but an id may not.
fn whole_number(field: &str, text: &str) -> Option<u64> {
    if let Ok(number) = text.trim().parse() {
        return Some(number);
    }
    match field {
        "burst" | "count" | "partitions" | "records" => units::parse_count(text),
        "value_size" => units::parse_size(text),
        "rate" => match units::parse_rate(text, SECOND)? {
            Rate::Records(records) => Some(records),
            Rate::Bytes(_) => None,
        },
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use crate::scenario_from_text;

    #[track_caller]
    fn check(written: &str, strict: &str) {
        let read = |text: &str| scenario_from_text(&format!("name = 'x'\n{text}"));
        assert_eq!(read(written), Ok(read(strict).expect(strict)));
    }

    #[test]
    fn values_are_read_as_people_write_them() {
        for duration in ["1.5 s", "1,5s", "1,500 ms", "1500 MS", "0.025 minutes", "1.50 sec"] {
            check(&format!("duration = '{duration}'"), "duration = '1500 ms'");
        }
        check(
            "[cluster]\nbrokers = [{ id = '1', bandwidth = '1.5 MB/s' }]",
            "[cluster]\nbrokers = [{ id = 1, bandwidth = '1500 KB' }]",
        );
        check(
            "[[topic]]\nname = 't'\npartitions = 3.0\nconfigs = { retention.ms = 5, cleanup.policy = ['compact', 'delete'] }",
            "[[topic]]\nname = 't'\npartitions = 3\nconfigs = { 'retention.ms' = '5', 'cleanup.policy' = 'compact,delete' }",
        );
        check(
            "[[producer]]\nname = 'p'\nworkload = { rate = '120/min', count = '1.5k', value_size = '1 kib' }",
            "[[producer]]\nname = 'p'\nworkload = { rate = 2, count = 1500, value_size = 1024 }",
        );
        check(
            "[[producer]]\nname = 'p'\nworkload = { keys = [1, 2], value = 7 }",
            "[[producer]]\nname = 'p'\nworkload = { keys = ['1', '2'], value = '7' }",
        );
    }

    #[test]
    fn unclear_values_are_refused_with_their_line() {
        for line in [
            "duration = '1,5,0 ms'",
            "cluster.brokers = [{ id = 1, bandwidth = '100 Mb/s' }]",
            "cluster.brokers = [{ id = 1, bandwidth = '50 records/s' }]",
            "duration = '0.5 us'",
            "cluster.configs = { a.b = 1, 'a.b' = 2 }",
        ] {
            let error = scenario_from_text(&format!("name = 'x'\n{line}")).expect_err(line);
            assert!(error.path.starts_with("line 2"), "{error}");
        }
    }

    #[test]
    fn json_may_have_comments_and_trailing_commas() {
        let text = "\u{feff}/* é\r\n */ {\"name\": \"a//b\\\",}\", // c\r\n\"topic\": [{\"name\": \"t\"},],\r\n}";
        let scenario = scenario_from_text(text).expect("it is valid");
        assert_eq!((scenario.name.as_str(), scenario.topics.len()), ("a//b\",}", 1));
        let error = scenario_from_text(&text.replace("topic", "topik")).expect_err("it is misspelled");
        assert_eq!(error.path, "line 3, topik");
    }
}
