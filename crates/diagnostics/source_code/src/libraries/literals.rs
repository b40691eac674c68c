//! Converts literals to config values. Invalid values become `None`, which keeps secrets out of the result.

/// The value that means "use the default".
pub(super) const UNSET: &str = "";

const NAME_CHARS_MAX: usize = 249;

pub(super) fn one_of(text: &str, values: &[&str]) -> Option<String> {
    values.iter().find(|value| value.eq_ignore_ascii_case(text.trim())).map(|value| (*value).to_owned())
}

pub(super) fn long(text: &str) -> Option<String> {
    text.trim().parse::<i64>().ok().map(|number| number.to_string())
}

/// Parses an integer. A value that is larger than a Java `int` means "unlimited", and is clamped.
pub(super) fn int(text: &str) -> Option<String> {
    let number = text.trim().parse::<f64>().ok().filter(|number| !number.is_nan())?;
    Some((number as i32).to_string())
}

/// Parses an integer for a Go option in which 0 means "use the default".
pub(super) fn nonzero(text: &str) -> Option<String> {
    if text == "0" { Some(UNSET.to_owned()) } else { int(text) }
}

pub(super) fn boolean(text: &str) -> Option<String> {
    either(text, "true", "false")
}

pub(super) fn either(text: &str, if_true: &str, if_false: &str) -> Option<String> {
    match text.trim().to_ascii_lowercase().as_str() {
        "true" | "1" => Some(if_true.to_owned()),
        "false" | "0" => Some(if_false.to_owned()),
        _ => None,
    }
}

pub(super) fn acks(text: &str) -> Option<String> {
    one_of(if text.trim() == "-1" { "all" } else { text }, &["all", "0", "1"])
}

pub(super) fn reset(text: &str) -> Option<String> {
    let lower = text.trim().to_ascii_lowercase();
    let policy = match lower.as_str() {
        "smallest" | "beginning" | "-2" => "earliest",
        "largest" | "end" | "-1" => "latest",
        other => other,
    };
    one_of(policy, &["earliest", "latest", "none", "error"])
}

pub(super) fn name(text: &str) -> Option<String> {
    let is_name = text.len() <= NAME_CHARS_MAX && text.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c));
    is_name.then(|| if text == "null" { UNSET } else { text }.to_owned())
}

pub(super) fn list(text: &str, item: impl Fn(&str) -> Option<String>) -> Option<String> {
    Some(text.split(',').map(|part| item(part.trim())).collect::<Option<Vec<_>>>()?.join(","))
}

pub(super) fn java_assignors(text: &str) -> Option<String> {
    const CLASSES: [&str; 4] = ["RangeAssignor", "RoundRobinAssignor", "StickyAssignor", "CooperativeStickyAssignor"];
    list(text, |class| one_of(class.rsplit('.').next()?, &CLASSES))
}

pub(super) fn librdkafka_assignors(text: &str) -> Option<String> {
    list(text, |name| one_of(name, &["range", "roundrobin", "cooperative-sticky"]))
}
