//! Parses values like `ConfigDef` in the Java client and the broker, with the same error messages.
//!
//! `together.rs` validates combinations of configs.

use std::collections::BTreeSet;

use protocol::decimal::Decimal;
use protocol::time::Duration;

use super::{ConfigRefusal, Definition, Kind, Valid, Value};

/// The only partitioner class that ships with the 4.3.1 Java client, apart from its built-in partitioning.
const ROUND_ROBIN: &str = "org.apache.kafka.clients.producer.RoundRobinPartitioner";

/// Classes that older clients had, removed in 4.0.
const REMOVED: [&str; 2] = [
    "org.apache.kafka.clients.producer.internals.DefaultPartitioner",
    "org.apache.kafka.clients.producer.UniformStickyPartitioner",
];

/// Parses a value as `ConfigDef.parseType` does and checks it with the config's validator. The messages were verified
/// against a running broker unless a comment says otherwise.
pub fn java(definition: &Definition, given: &str) -> Result<Value, ConfigRefusal> {
    let text = given.trim();
    let value = match definition.kind {
        Kind::Boolean if text.eq_ignore_ascii_case("true") => Value::Boolean(true),
        Kind::Boolean if text.eq_ignore_ascii_case("false") => Value::Boolean(false),
        Kind::Boolean => {
            return Err(refuse(definition, given, "Expected value to be either true or false"));
        }
        Kind::Int => whole(definition, given, i64::from(i32::MIN), i64::from(i32::MAX), "INT")?,
        Kind::Short => whole(definition, given, i64::from(i16::MIN), i64::from(i16::MAX), "SHORT")?,
        Kind::Long => whole(definition, given, i64::MIN, i64::MAX, "LONG")?,
        // Simplified: decimal configs do not accept NaN, Infinity or hexadecimal notation. Java does.
        Kind::Double if Decimal::parse(text).is_some() => Value::Text(text.to_string()),
        Kind::Double => return Err(refuse(definition, given, "Not a number of type DOUBLE")),
        Kind::List if text.is_empty() => Value::List(Vec::new()),
        Kind::List => Value::List(list(definition, text)),
        Kind::String | Kind::Class | Kind::Password => Value::Text(text.to_string()),
    };
    check(definition, &value)?;
    Ok(value)
}

/// `Integer.parseInt` and related methods accept an optional sign and ASCII digits, nothing else.
fn whole(definition: &Definition, given: &str, min: i64, max: i64, kind: &str) -> Result<Value, ConfigRefusal> {
    let number = given.trim().parse::<i64>().ok().filter(|number| (min..=max).contains(number));
    number.map(Value::Int).ok_or_else(|| refuse(definition, given, &format!("Not a number of type {kind}")))
}

fn check(definition: &Definition, value: &Value) -> Result<(), ConfigRefusal> {
    match (definition.valid, value) {
        (Valid::Range { min, max }, Value::Int(number)) => {
            if *number < min {
                return Err(refuse(definition, number, &format!("Value must be at least {min}")));
            }
            match max.filter(|max| number > max) {
                Some(max) => Err(refuse(definition, number, &format!("Value must be no more than {max}"))),
                None => Ok(()),
            }
        }
        (Valid::Decimal { min, max }, Value::Text(text)) => check_decimal(definition, text, min, max),
        (Valid::OneOf(allowed), Value::Text(text)) => one_of(definition, text, allowed),
        (Valid::OneOf(allowed), Value::List(entries)) => {
            entries.iter().try_for_each(|entry| one_of(definition, entry, allowed))
        }
        (Valid::OneOfIgnoringCase(allowed), Value::Text(text)) => {
            if allowed.iter().any(|one| one.eq_ignore_ascii_case(text)) {
                return Ok(());
            }
            // Kafka lists the values in hash set order, which has not been verified.
            let all = allowed.join(", ");
            Err(refuse(definition, text, &format!("String must be one of (case insensitive): {all}")))
        }
        // The message is from the source of `ConfigDef.NonEmptyString`, not from a recording.
        (Valid::NonEmpty, Value::Text(text)) if text.is_empty() => {
            Err(refuse(definition, text, "String must be non-empty"))
        }
        // The message is from the source of `ConfigDef.ValidList`, not from a recording.
        (Valid::NonEmpty, Value::List(entries)) if entries.is_empty() => Err(plain(
            definition,
            format!("Configuration '{}' must not be empty. Valid values include: any non-empty value", definition.name),
        )),
        // The message is from the source of `GzipCompression.LevelValidator`, not from a recording.
        (Valid::GzipLevel, Value::Int(level)) if *level != -1 && !(1..=9).contains(level) => {
            Err(refuse(definition, level, "Value must be between 1 and 9 or equal to -1"))
        }
        (Valid::OffsetReset, Value::Text(text))
            if definition.name.starts_with("share.") && (text == "none" || !is_offset_reset(text)) =>
        {
            let wanted = format!(
                "Invalid value `{text}` for configuration {}. The value must be either 'earliest', 'latest' or of the format 'by_duration:<PnDTnHnMn.nS>'.",
                definition.name
            );
            Err(refuse(definition, text, &wanted))
        }
        (Valid::OffsetReset, Value::Text(text)) if !is_offset_reset(text) => {
            let name = definition.name;
            let wanted = format!(
                "Invalid value `{text}` for configuration {name}. The value must be either 'earliest', 'latest', 'none' or of the format 'by_duration:<PnDTnHnMn.nS.>'."
            );
            Err(refuse(definition, text, &wanted))
        }
        (Valid::ThrottledReplicas, Value::List(entries)) => throttled_replicas(definition, entries),
        (Valid::PartitionerClass, Value::Text(class)) => partitioner_class(definition, class),
        _ => Ok(()),
    }
}

/// `AutoOffsetResetStrategy.fromString`.
fn is_offset_reset(text: &str) -> bool {
    let by_duration = text.strip_prefix("by_duration:");
    matches!(text, "earliest" | "latest" | "none") || by_duration.is_some_and(|length| iso_duration(length).is_some())
}

/// `java.time.Duration.parse` for a non-negative duration: `PnDTnHnMn.nS`. Simplified: ISO 8601 durations in configs
/// cannot have a sign.
pub fn iso_duration(text: &str) -> Option<Duration> {
    let upper = text.to_ascii_uppercase();
    let rest = upper.strip_prefix('P')?;
    let (days, time) = rest.split_once('T').map_or((rest, None), |(days, time)| (days, Some(time)));
    let mut micros = 0_u64;
    let mut add = |number: &str, scale: u64| {
        let whole = number.parse::<u64>().ok().filter(|_| number.bytes().all(|byte| byte.is_ascii_digit()))?;
        micros = micros.checked_add(whole.checked_mul(scale)?)?;
        Some(())
    };
    if !days.is_empty() {
        add(days.strip_suffix('D')?, 86_400_000_000)?;
    }
    let Some(mut time) = time else { return (!days.is_empty()).then_some(Duration(micros)) };
    if time.is_empty() {
        return None;
    }
    for (unit, scale) in [('H', 3_600_000_000), ('M', 60_000_000)] {
        if let Some((number, rest)) = time.split_once(unit) {
            add(number, scale)?;
            time = rest;
        }
    }
    if !time.is_empty() {
        let (whole, fraction) = time.strip_suffix('S')?.split_once('.').unwrap_or((time.strip_suffix('S')?, ""));
        add(whole, 1_000_000)?;
        if fraction.len() > 9 || !fraction.bytes().all(|byte| byte.is_ascii_digit()) {
            return None;
        }
        add(&format!("{fraction:0<6}")[..6], 1)?;
    }
    Some(Duration(micros))
}

fn check_decimal(definition: &Definition, text: &str, min: &str, max: &str) -> Result<(), ConfigRefusal> {
    let parse = |text| Decimal::parse(text).expect("the tables and a value that was read hold decimals");
    let number = parse(text);
    if number < parse(min) {
        return Err(refuse(definition, number.java_text(), &format!("Value must be at least {min}")));
    }
    if number > parse(max) {
        return Err(refuse(definition, number.java_text(), &format!("Value must be no more than {max}")));
    }
    Ok(())
}

fn one_of(definition: &Definition, text: &str, allowed: &[&str]) -> Result<(), ConfigRefusal> {
    if allowed.contains(&text) {
        return Ok(());
    }
    Err(refuse(definition, text, &format!("String must be one of: {}", allowed.join(", "))))
}

/// A list with a fixed choice of entries loses its duplicates (KIP-1161).
fn list(definition: &Definition, text: &str) -> Vec<String> {
    let mut seen = BTreeSet::new();
    let is_choice = matches!(definition.valid, Valid::OneOf(_));
    text.split(',').map(str::trim).filter(|entry| !is_choice || seen.insert(*entry)).map(str::to_string).collect()
}

/// ThrottledReplicaListValidator.
fn throttled_replicas(definition: &Definition, entries: &[String]) -> Result<(), ConfigRefusal> {
    let is_number = |text: &str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit());
    let is_pair = |entry: &String| {
        entry.split_once(':').is_some_and(|(partition, broker)| is_number(partition) && is_number(broker))
    };
    if entries.iter().all(is_pair) || entries == ["*"] {
        return Ok(());
    }
    let wanted = format!(
        "{} must be the literal '*' or a list of replicas in the following format: [partitionId]:[brokerId],[partitionId]:[brokerId],...",
        definition.name
    );
    Err(refuse(definition, format!("[{}]", entries.join(", ")), &wanted))
}

fn partitioner_class(definition: &Definition, class: &str) -> Result<(), ConfigRefusal> {
    if class.is_empty() || class == ROUND_ROBIN {
        return Ok(());
    }
    let refusal = refuse(definition, class, &format!("Class {class} could not be found."));
    Err(if REMOVED.contains(&class) {
        refusal.hint("Kafka 4.0 removed this class; leave the setting empty for the built-in rule.")
    } else {
        refusal.hint(format!("Leave it empty for the built-in rule, or use {ROUND_ROBIN}."))
    })
}

/// `ConfigException(name, value, message)`.
fn refuse(definition: &Definition, value: impl std::fmt::Display, message: &str) -> ConfigRefusal {
    plain(definition, format!("Invalid value {value} for configuration {}: {message}", definition.name))
}

fn plain(definition: &Definition, message: String) -> ConfigRefusal {
    ConfigRefusal::new(definition.name, "INVALID_CONFIG", "ConfigException", message)
}
