//! Drops secrets from a parsed JSON or TOML tree.
//!
//! This happens before the tree is read into a type, so that no type error can quote the value of a secret.

use secrets::Dropped;
use serde_json::{Map, Value};

use crate::settings::is_config;

/// Fields of scenarios, commands and settings whose text may hold a URL. A lesson's own text is not among them.
const DATA_FIELDS: [&str; 9] =
    ["headers", "key", "keys", "name", "output_topic", "prefix", "transactional_id_prefix", "value", "values"];

/// What happens to the values of unknown configs. Their names are reported either way.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Unknown {
    /// Keep them, so that a file or link opens unchanged.
    Keep,
    /// The tree is about to be stored, or is a command that will be.
    Replace,
}

/// Removes the secrets from every map of configs and every record in a scenario, a command or a link.
pub(crate) fn scrub(tree: &mut Value, unknown: Unknown, dropped: &mut Dropped) {
    Scrubber { unknown, dropped }.visit(tree, false);
}

struct Scrubber<'a> {
    unknown: Unknown,
    dropped: &'a mut Dropped,
}

impl Scrubber<'_> {
    fn visit(&mut self, tree: &mut Value, is_data: bool) {
        match tree {
            Value::String(text) if is_data => self.dropped.scrub_text(text),
            Value::Array(items) => items.iter_mut().for_each(|item| self.visit(item, is_data)),
            Value::Object(fields) => {
                self.topic_config(fields);
                fields.iter_mut().for_each(|(field, value)| self.field(field, value));
            }
            _ => {}
        }
    }

    fn field(&mut self, field: &str, value: &mut Value) {
        match (field, value) {
            ("configs" | "disabled_configs" | "producer_configs" | "set", Value::Object(configs)) => {
                self.configs("", configs)
            }
            ("configs" | "disabled_configs" | "producer_configs" | "set", Value::String(text)) => {
                if let Some(redacted) = secrets::redact(text) {
                    *text = redacted;
                }
            }
            ("settings", Value::Object(settings)) => settings.retain(|name, value| self.setting(name, value)),
            (_, value) => self.visit(value, DATA_FIELDS.contains(&field)),
        }
    }

    /// In TOML, `ssl.key.password = "x"` without quotes around the name is three nested tables.
    fn configs(&mut self, prefix: &str, configs: &mut Map<String, Value>) {
        for (key, mut value) in std::mem::take(configs) {
            let name = format!("{prefix}{key}");
            let kept = match value.as_object_mut().filter(|nested| !nested.is_empty()) {
                Some(nested) => {
                    self.configs(&format!("{name}."), nested);
                    (!nested.is_empty()).then_some(key)
                }
                None => self.config(&name, &mut value).map(|name| name.strip_prefix(prefix).unwrap_or(&key).into()),
            };
            configs.extend(kept.map(|key| (key, value)));
        }
    }

    /// The name under which a config is kept; `None` if it is dropped.
    fn config(&mut self, name: &str, value: &mut Value) -> Option<String> {
        let text = value.as_str().map_or_else(|| value.to_string(), str::to_string);
        let (stored_name, stored_text) = self.dropped.stored(name, &text)?;
        if self.unknown == Unknown::Keep {
            return Some(name.to_string());
        }
        if stored_text != text {
            *value = stored_text.into();
        }
        Some(stored_name.to_string())
    }

    /// Whether a setting is kept. Some, such as `producer.acks`, are configs.
    fn setting(&mut self, name: &str, value: &mut Value) -> bool {
        let Some((_, config)) = name.split_once('.').filter(|_| is_config(name)) else {
            self.field(name, value);
            return true;
        };
        !self.dropped.catches(name, text_of(value)) && self.config(config, value).is_some_and(|kept| kept == config)
    }

    /// The command `alter_topic_config` has the name and the value of its config in two fields.
    fn topic_config(&mut self, command: &mut Map<String, Value>) {
        if command.get("do").map(text_of) == Some("alter_topic_config")
            && let Some(name) = command.get("name").map(|name| text_of(name).to_string())
            && let Some(value) = command.get_mut("value").filter(|value| !value.is_null())
            && self.config(&name, value).is_none()
        {
            command.remove("value");
        }
    }
}

fn text_of(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}
