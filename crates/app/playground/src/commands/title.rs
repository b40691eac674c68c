//! Finds the picker's entry for a command that has been given.

use engine::Command;
use serde_json::{Value, json};

use super::field::Names;
use super::{Entry, Kind, SECTIONS};

/// What the picker calls a command. Of the entries with its `do`, that is the first whose fields fit best.
pub fn title(command: &Command) -> Option<&'static str> {
    let json = json!(command);
    let entries = SECTIONS.iter().flat_map(|(_, entries)| *entries).filter(|entry| json["do"] == entry.command);
    entries.min_by_key(|entry| misfit(entry, &json)).map(|entry| entry.title)
}

/// Whether the entry is for another request, and how many more of its required fields are absent than present.
fn misfit(entry: &Entry, command: &Value) -> (bool, i32) {
    let value = |path: &str| path.split_once('.').map_or(&command[path], |(table, name)| &command[table][name]);
    let is_absent = |value: &Value| value.is_null() || value.as_array().is_some_and(Vec::is_empty);
    let is_other = entry.fields.iter().any(|field| field.kind == Kind::Fixed && value(field.path) != field.default);
    // A choice from a list has a default, so it says nothing.
    let required = entry.fields.iter().filter(|field| {
        !field.is_optional && !matches!(field.kind, Kind::OneOf(_) | Kind::Pick(Names::ConsumerLibraries))
    });
    let absent = required.map(|field| if is_absent(value(field.path)) { 1 } else { -1 }).sum();
    (is_other || (entry.api == "AlterClientQuotas") != names_quota(command), absent)
}

/// Quotas have the same fields as broker configs, but their names are paths.
fn names_quota(command: &Value) -> bool {
    let set = command["set"].as_object().into_iter().flatten().map(|(name, _)| name.as_str());
    let deleted = command["delete"].as_array().into_iter().flatten().filter_map(Value::as_str);
    set.chain(deleted).any(|name| name.contains('/'))
}
