//! The `compare` setting. The names in it are checked when it is applied to a scenario.

use engine::InputError;
use moves::variation;

use super::text::{NAMES, SEED_MAX, client, count, number, switch_value, wrong};
use crate::suggest;

/// Compared runs in addition to the first.
const OTHER_SIDES_MAX: usize = 2;

/// The other sides of a comparison: one setting, with one or two values.
///
/// It is written `NAME=a` or `NAME=a+b`. A client id or a partition count needs no name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Side {
    pub name: String,
    pub values: Vec<String>,
}

impl Side {
    /// One other side.
    pub fn new(name: &str, value: &str) -> Side {
        Side { name: name.to_owned(), values: vec![value.to_owned()] }
    }

    /// The value, if there is one other side and it differs in this setting.
    pub fn value_of(&self, name: &str) -> Option<&str> {
        self.values.first().filter(|_| self.name == name && self.values.len() == 1).map(String::as_str)
    }

    pub(super) fn text(&self) -> String {
        let bare = self.value_of("client").or(self.value_of("partitions"));
        bare.map_or_else(|| format!("{}={}", self.name, self.values.join("+")), str::to_owned)
    }
}

pub(super) fn side(text: &str) -> Result<Side, InputError> {
    // A config's value may contain the separator, and so may a producer's name.
    let split = if super::is_config(text) { text.split_once('=') } else { text.rsplit_once('=') };
    let is_count = text.bytes().all(|byte| byte.is_ascii_digit());
    let (name, list) = split.unwrap_or((if is_count { "partitions" } else { "client" }, text));
    let (kind, rest) = name.split_once('.').map_or((name, ""), |(kind, _)| (kind, ".NAME"));
    let comparable = || NAMES.into_iter().filter(|known| !matches!(*known, "compare" | "grow"));
    if !comparable().any(|known| known == name || known.strip_prefix(kind) == Some(rest)) {
        return Err(
            wrong("compare", name, "something that can be compared").hint(suggest::full_hint(name, comparable()))
        );
    }
    let read = |value: &str| match kind {
        "client" if split.is_none() => client("compare", value).map_err(|error| without_name(value, error)),
        "client" => client("compare", value),
        "partitions" => Ok(count("compare", value)?.to_string()),
        "seed" => Ok(number("compare", value, 0, SEED_MAX)?.to_string()),
        _ => switch_value(name, value).map_err(|error| error.at("compare")),
    };
    let values = list.split('+').map(|value| read(value.trim())).collect::<Result<Vec<String>, InputError>>()?;
    if values.len() > OTHER_SIDES_MAX {
        return Err(wrong("compare", list, "one value, or two with a plus sign between them"));
    }
    Ok(Side { name: name.to_owned(), values })
}

/// The error for a value that is no client, and so probably belongs to another setting.
fn without_name(value: &str, as_client: InputError) -> InputError {
    let lower = value.to_ascii_lowercase();
    let is_meant = |known: &str| known.replace('-', "") == lower.trim_end_matches("assignor").replace('-', "");
    let meant = variation::SWITCHES
        .iter()
        .find_map(|switch| Some((switch.name, switch.values.iter().find(|(known, _)| is_meant(known))?.0)));
    let clients: Vec<&str> = partitioner::clients().iter().map(|client| client.id).collect();
    match meant {
        Some((name, known)) => wrong("compare", value, "a comparison").hint(format!("Write \"{name}={known}\".")),
        None if suggest::nearest(value, &clients).is_some() => as_client,
        None => {
            let hint = format!("{} To compare another setting, write NAME=VALUE.", as_client.hint);
            as_client.hint(hint)
        }
    }
}
