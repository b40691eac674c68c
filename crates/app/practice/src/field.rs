//! A challenge's fields, and the values that they accept.

use engine::InputError;
use serde::Deserialize;

use crate::template::{self, Values};

/// The longest value of a field, in characters.
const VALUE_LENGTH_MAX: usize = 100;

/// The value of a placeholder. Changing it runs the system again from the start.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Field {
    /// The name of the placeholder.
    pub id: String,
    /// Plain text.
    pub label: String,
    /// The initial value.
    pub value: String,
    /// Values and their labels. Without any, the value is typed.
    #[serde(default)]
    pub choices: Vec<(String, String)>,
    /// The smallest and the largest value of a whole number.
    pub range: Option<(u64, u64)>,
    /// What that number counts: `ms`, `bytes` or `MB/s`, or a placeholder for a config whose name ends in one of them.
    /// A value in another unit is converted.
    #[serde(default)]
    pub unit: String,
    /// Another value gives a topic other partitions or replicas from the start, which its control has to say.
    #[serde(default)]
    pub recreates_topic: bool,
    /// What it does in Kafka. This is the reply to a change that none of the goal's mistakes is about.
    #[serde(default)]
    pub effect: String,
}

impl Field {
    /// Validates the typed or selected text, and converts it to the placeholder's value.
    pub(crate) fn accept(&self, typed: &str, values: &Values) -> Result<String, InputError> {
        let typed = typed.trim();
        if typed.chars().count() > VALUE_LENGTH_MAX {
            return Err(refused(&format!("Type at most {VALUE_LENGTH_MAX} characters.")));
        } else if !self.choices.is_empty() && self.choices.iter().all(|choice| choice.0 != typed) {
            return Err(refused("Choose one of the listed values."));
        }
        let Some((min, max)) = self.range else { return Ok(typed.to_owned()) };
        let (converted, advice) = match template::fill(&self.unit, values).rsplit('.').next() {
            Some("ms") => (units::parse_duration(typed).map(|it| it.div_ceil(1_000)), " ms, or a time such as 30 s"),
            Some("bytes") => (units::parse_size(typed), " bytes, or a size such as 4 MiB"),
            Some("MB/s") => (megabytes_per_second(typed), " MB/s"),
            _ => (None, ""),
        };
        match units::parse_count(typed.trim_start_matches('+'))
            .or(converted)
            .filter(|number| (min..=max).contains(number))
        {
            Some(number) => Ok(number.to_string()),
            None => Err(refused(&format!("Type a whole number from {min} to {max}{advice}."))),
        }
    }
}

fn megabytes_per_second(text: &str) -> Option<u64> {
    match units::parse_rate(text, units::SECOND)? {
        units::Rate::Bytes(bytes) if !units::may_mean_bits(text) => Some(bytes.div_ceil(1_000_000)),
        _ => None,
    }
}

pub(crate) fn refused(message: &str) -> InputError {
    InputError::new("practice.refused", message)
}
