//! Drops secrets from a parsed JSON or TOML tree.
//!
//! This happens before the tree is read into a type, so that no type error can quote the value of a secret.

use secrets::Dropped;
use serde_json::{Map, Value};

use crate::settings::is_config;

/// Removes the secrets from every map of configs in a scenario, a command or a link.
pub(crate) fn scrub(tree: &mut Value, dropped: &mut Dropped) {
    match tree {
        Value::Array(items) => items.iter_mut().for_each(|item| scrub(item, dropped)),
        Value::Object(fields) => {
            scrub_topic_config(fields, dropped);
            for (field, value) in fields {
                match (field.as_str(), value) {
                    ("configs" | "set", Value::Object(configs)) => scrub_configs("", configs, dropped),
                    ("configs" | "set", Value::String(text)) => {
                        if let Some(redacted) = secrets::redact(text) {
                            *text = redacted;
                        }
                    }
                    ("settings", Value::Object(settings)) => {
                        settings.retain(|name, value| !(is_config(name) && dropped.catches(name, text_of(value))));
                    }
                    (_, value) => scrub(value, dropped),
                }
            }
        }
        _ => {}
    }
}

/// In TOML, `ssl.key.password = "x"` without quotes around the name is three nested tables.
fn scrub_configs(prefix: &str, configs: &mut Map<String, Value>, dropped: &mut Dropped) {
    configs.retain(|name, value| {
        let name = format!("{prefix}{name}");
        let Some(nested) = value.as_object_mut().filter(|nested| !nested.is_empty()) else {
            return !dropped.catches(&name, text_of(value));
        };
        scrub_configs(&format!("{name}."), nested, dropped);
        !nested.is_empty()
    });
}

/// The command `alter_topic_config` has the name and the value of its config in two fields.
fn scrub_topic_config(command: &mut Map<String, Value>, dropped: &mut Dropped) {
    if command.get("do").map(text_of) == Some("alter_topic_config")
        && let (Some(name), Some(value)) = (command.get("name"), command.get("value"))
        && dropped.catches(text_of(name), text_of(value))
    {
        command.remove("value");
    }
}

fn text_of(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
