//! Deserializes TOML and JSON, with errors that name the line and the field. Scenarios, lessons, links and commands all
//! use these functions.

use engine::scenario::Brokers;
use engine::{InputError, Scenario};
use secrets::Dropped;
use serde::de::DeserializeOwned;
use serde_json::Value;
use toml::de::DeTable;

use crate::scrub::{Unknown, scrub};
use crate::tree::{Path, Segment};
use crate::{brokers, lenient, suggest, traced, tree};

/// A syntax or deserialization error.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Refused {
    /// What was wrong, in the deserializer's words, such as ``missing field `name` ``.
    pub message: String,
    /// The field, such as `topic[0].partitions`. Empty for the root and for syntax errors.
    pub path: String,
    /// The line in the text, from 1.
    pub line: Option<usize>,
}

/// Reads JSON into a value.
///
/// ```
/// let refused = course::read::json::<Vec<u8>>("[1,\n 256]").expect_err("256 is too large");
/// assert_eq!((refused.path.as_str(), refused.line), ("[1]", Some(2)));
/// assert_eq!(refused.input_error("numbers.invalid").path, "line 2, [1]");
/// ```
pub fn json<T: DeserializeOwned>(text: &str) -> Result<T, Refused> {
    typed_json(text, &json_tree(text)?)
}

/// Reads a command from JSON, without what must not be stored: secrets, and the values of unknown configs.
pub fn json_without_secrets<T: DeserializeOwned>(text: &str, dropped: &mut Dropped) -> Result<T, Refused> {
    let mut tree = json_tree(text)?;
    scrub(&mut tree, Unknown::Replace, dropped);
    typed_json(text, &tree)
}

/// Reads TOML into a value.
pub fn toml<T: DeserializeOwned>(text: &str) -> Result<T, Refused> {
    let (tree, table) = toml_tree(text)?;
    typed_toml(text, &tree, &table)
}

/// Reads a scenario from JSON or TOML as people write it, and drops the secrets among its configs.
pub(crate) fn scenario(text: &str, dropped: &mut Dropped) -> Result<Scenario, Refused> {
    let mut tree = any_tree(text)?;
    scrub(&mut tree, Unknown::Keep, dropped);
    lenient::normalize(&mut tree);
    let mut scenario: Scenario = typed(text, &tree)?;
    // Programs rely on the default of one broker. It changes only where clients would wait in vain for a coordinator.
    if !brokers::are_given(&tree) {
        let needs = brokers::Needs::new(&scenario);
        if needs.created_on_demand().next().is_some() {
            scenario.cluster.brokers = Brokers::Count(needs.brokers(&scenario.cluster));
        }
    }
    Ok(scenario)
}

/// The tree of a text that is TOML, or JSON with comments.
pub(crate) fn any_tree(text: &str) -> Result<Value, Refused> {
    match lenient::plain_json(text) {
        Some(json) => json_tree(&json),
        None => toml_tree(text).map(|(tree, _)| tree),
    }
}

/// Reads what [`any_tree`] made of a text, which may have been edited since.
pub(crate) fn typed<T: DeserializeOwned>(text: &str, tree: &Value) -> Result<T, Refused> {
    traced::read(tree).map_err(|(mut message, mut path)| {
        if is_in_flat_script_entry(tree, &path) {
            path.segments.pop();
            (message, path.ends_at_name) = ("missing field `command`".to_owned(), false);
        }
        Refused::new(message, &path, line_of(text, &path))
    })
}

/// Whether a field is in a script entry that has the command's own fields instead of `command`.
fn is_in_flat_script_entry(tree: &Value, path: &Path<'_>) -> bool {
    let [.., Segment::Key("script"), Segment::Index(index), _] = path.segments[..] else { return false };
    let entry = &tree.get("scenario").unwrap_or(tree)["script"][index];
    entry.get("do").is_some() && entry.get("command").is_none()
}

/// The line of a place in TOML or JSON, or of as much of its path as the text has.
pub(crate) fn line_of(text: &str, path: &Path<'_>) -> Option<usize> {
    Some(match lenient::plain_json(text) {
        Some(json) => tree::line_at(&json, tree::byte_in_json(&json, path)),
        None => tree::line_at(text, tree::byte_in_toml(&DeTable::parse(text).ok()?, path)),
    })
}

fn typed_json<T: DeserializeOwned>(text: &str, tree: &Value) -> Result<T, Refused> {
    traced::read(tree).map_err(|(message, path)| {
        let line = tree::line_at(text, tree::byte_in_json(text, &path));
        Refused::new(message, &path, Some(line))
    })
}

fn typed_toml<T: DeserializeOwned>(text: &str, tree: &Value, table: &toml::Spanned<DeTable<'_>>) -> Result<T, Refused> {
    traced::read(tree).map_err(|(message, path)| {
        let line = tree::line_at(text, tree::byte_in_toml(table, &path));
        Refused::new(message, &path, Some(line))
    })
}

/// Reads a tree, which has no lines.
pub(crate) fn value<T: DeserializeOwned>(tree: &Value) -> Result<T, Refused> {
    traced::read(tree).map_err(|(message, path)| Refused::new(message, &path, None))
}

fn json_tree(text: &str) -> Result<Value, Refused> {
    tree::of_json(text).map_err(|error| {
        let words = error.to_string();
        let message = words.rsplit_once(" at line ").map_or(words.as_str(), |(message, _)| message);
        Refused::new(message.to_string(), &Path::default(), Some(error.line()).filter(|line| *line > 0))
    })
}

fn toml_tree(text: &str) -> Result<(Value, toml::Spanned<DeTable<'_>>), Refused> {
    let refused = |message: String, byte: Option<usize>| {
        Refused::new(message, &Path::default(), byte.map(|byte| tree::line_at(text, byte)))
    };
    let table = DeTable::parse(text)
        .map_err(|error| refused(error.message().to_string(), error.span().map(|span| span.start)))?;
    let tree = tree::of_toml(table.get_ref()).map_err(|(message, byte)| refused(message, Some(byte)))?;
    Ok((Value::Object(tree), table))
}

impl Refused {
    fn new(message: String, path: &Path<'_>, line: Option<usize>) -> Refused {
        Refused { message, path: path.to_string(), line }
    }

    /// Converts it to a user-facing error. An unknown field gets the code `scenario.unknown_field`.
    pub fn input_error(&self, code: &'static str) -> InputError {
        let names = self.names();
        let message = self.message.as_str();
        let error = match names.as_slice() {
            [given, allowed @ ..] if message.starts_with("unknown field") => {
                let hint = suggest::full_hint(given, allowed.iter().copied());
                InputError::new("scenario.unknown_field", format!("\"{given}\" is not a field here.")).hint(hint)
            }
            [given, allowed @ ..] if message.starts_with("unknown variant") => {
                let hint = suggest::hint(given, allowed.iter().copied());
                InputError::new(code, format!("\"{given}\" is not an allowed value.")).hint(hint)
            }
            ["command"] if message.starts_with("missing field") && self.path.contains("script[") => {
                InputError::new(code, "The field \"command\" is missing.")
                    .hint("Write { at = \"20 s\", command = { do = ... } }.")
            }
            [given, ..] if message.starts_with("missing field") => {
                InputError::new(code, format!("The field \"{given}\" is missing."))
            }
            _ => InputError::new(code, sentence(message)),
        };
        error.at(self.place())
    }

    /// Whether an unknown name is close to an allowed one.
    pub(crate) fn is_typo(&self) -> bool {
        self.names().split_first().is_some_and(|(given, allowed)| suggest::nearest(given, allowed).is_some())
    }

    /// The names that the deserializer quotes: the given one, and then the allowed ones.
    fn names(&self) -> Vec<&str> {
        self.message.split('`').skip(1).step_by(2).collect()
    }

    fn place(&self) -> String {
        match self.line {
            Some(line) if self.path.is_empty() => format!("line {line}"),
            Some(line) => format!("line {line}, {}", self.path),
            None => self.path.clone(),
        }
    }
}

fn sentence(message: &str) -> String {
    let line = message.trim().replace('\n', "; ");
    let mut letters = line.chars();
    let first = letters.next().map(|letter| letter.to_uppercase().to_string()).unwrap_or_default();
    let end = if line.ends_with(['.', '!', '?']) { "" } else { "." };
    format!("{first}{}{end}", letters.as_str())
}
