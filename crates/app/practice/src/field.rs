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
    /// Its value at first.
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
}

impl Field {
    /// What was typed or chosen, as the placeholder's value.
    pub(crate) fn accept(&self, typed: &str, values: &Values) -> Result<String, InputError> {
        let typed = typed.trim();
        if typed.chars().count() > VALUE_LENGTH_MAX {
            return Err(refused(&format!("Type at most {VALUE_LENGTH_MAX} characters.")));
        } else if !self.choices.is_empty() && self.choices.iter().all(|choice| choice.0 != typed) {
            return Err(refused("Choose one of the listed values."));
        }
        let Some((min, max)) = self.range else { return Ok(typed.to_owned()) };
        let typed = ungrouped(typed);
        let (converted, advice) = match template::fill(&self.unit, values).rsplit('.').next() {
            Some("ms") => (course::read_micros(&typed).map(|it| it.div_ceil(1_000)), " ms, or a time such as 30 s"),
            Some("bytes") => (
                course::read_bytes(&typed.to_uppercase().replace("IB", "iB").replace("BYTES", "B")),
                " bytes, or a size such as 4 MiB",
            ),
            Some("MB/s") => (course::read_bytes(&typed).map(|it| it.div_ceil(1_000_000)), " MB/s"),
            _ => (None, ""),
        };
        match typed.parse::<u64>().ok().or(converted).filter(|number| (min..=max).contains(number)) {
            Some(number) => Ok(number.to_string()),
            None => Err(refused(&format!("Type a whole number from {min} to {max}{advice}."))),
        }
    }
}

/// Removes commas that group digits. A decimal comma stays.
fn ungrouped(text: &str) -> String {
    let is_group = |rest: &str| rest.bytes().take_while(u8::is_ascii_digit).count() == 3;
    if !text.starts_with('0') && text.split(',').skip(1).all(is_group) {
        text.replace(',', "")
    } else {
        text.to_owned()
    }
}

pub(crate) fn refused(message: &str) -> InputError {
    InputError::new("practice.refused", message)
}
