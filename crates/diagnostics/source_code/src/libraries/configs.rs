//! Helpers that read and change a client's configs, for use in each library's `finish` function.

use super::literals::UNSET;
use crate::reading::{Client, Config, Value};
use crate::table::{Call, Setting};

impl Client {
    pub(super) fn config(&self, name: &str) -> Option<&Config> {
        self.configs.iter().find(|config| config.name == name)
    }

    pub(super) fn has_value(&self, name: &str, value: &str) -> bool {
        self.config(name).is_some_and(|config| matches!(&config.value, Value::Known(known) if known == value))
    }

    /// Whether the config is certainly not set, so that the library's default applies.
    pub(super) fn omits(&self, name: &str) -> bool {
        self.config(name).is_none() && self.unseen.is_none()
    }

    pub(super) fn take(&mut self, name: &str) -> Option<Config> {
        let index = self.configs.iter().position(|config| config.name == name)?;
        Some(self.configs.remove(index))
    }

    pub(super) fn put(&mut self, name: &str, value: Value, line: usize) {
        self.take(name);
        self.configs.push(Config { line, name: name.to_owned(), value });
    }

    pub(super) fn put_known(&mut self, name: &str, value: &str, line: usize) {
        self.put(name, Value::Known(value.to_owned()), line);
    }

    pub(super) fn put_unknown(&mut self, name: &str, cause: &str, line: usize) {
        self.put(name, Value::Unknown(cause.to_owned()), line);
    }

    pub(super) fn put_argument(&mut self, setting: Setting, call: &Call, index: usize) {
        let value = match call.arguments.get(index) {
            Some((_, Value::Known(literal))) => (setting.convert)(literal).map(Value::Known),
            _ => None,
        };
        let value = value.unwrap_or_else(|| Value::Unknown(format!("an argument of {}", call.name)));
        self.put(setting.name, value, call.line);
    }

    /// Copies one config to another, for a library option that sets two Kafka configs.
    pub(super) fn copy(&mut self, from: Setting, to: Setting) {
        if let Some(config) = self.config(from.name).cloned() {
            self.put(to.name, config.value, config.line);
        }
    }

    pub(super) fn drop_unset(&mut self) {
        self.configs.retain(|config| !matches!(&config.value, Value::Known(value) if value == UNSET));
    }
}
