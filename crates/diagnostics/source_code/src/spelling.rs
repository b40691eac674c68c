//! Generates the code for a suggested config change, in the same style as the surrounding code.

mod calls;
mod keys;
mod options;
#[cfg(test)]
mod tests;

use config_keys::names::AUTO_COMMIT;

use crate::language::Language;
use crate::libraries::LIBRARIES;
use crate::syntax::Syntax;
use crate::table::{Library, Scope, Setting};

/// One line of code, without indentation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Spelled {
    /// The line number at which the code belongs. `None` means next to the other configs.
    pub line: Option<usize>,
    pub text: String,
}

impl Syntax {
    /// Returns the lines of code that set a config. The list is empty if the library does not support the config.
    pub fn spell(&self, name: &str, value: &str) -> Vec<Spelled> {
        let Some(library) = LIBRARIES.iter().find(|library| library.key == self.library) else { return Vec::new() };
        if let Some((line, texts)) = calls::spell(self, name, value) {
            return texts.into_iter().map(|text| Spelled { line, text }).collect();
        }
        let value = if name == "acks" && value == "-1" { "all" } else { value };
        let mut settings = library.settings.iter().copied().flatten();
        let Some(setting) = settings.find(|it| it.name == name || it.option == name) else { return Vec::new() };
        let line = match setting.option.split_once('.') {
            Some(("send" | "run", _)) => self.use_line,
            Some(("subscribe", _)) => self.subscribe_line,
            _ => None,
        };
        vec![Spelled { line, text: self.spell_setting(library, setting, value) }]
    }

    /// Returns a config's default if a call implies it. For example, kafka-go's `ReadMessage` implies auto-commit.
    pub fn spelled_default(&self, name: &str) -> Option<&'static str> {
        (self.library == "kafka-go" && name == AUTO_COMMIT && self.use_line.is_some()).then_some("true")
    }

    fn spell_setting(&self, library: &Library, setting: &Setting, value: &str) -> String {
        let name = setting.name;
        let has_keys = library.settings.iter().copied().flatten().any(|it| it.option == "enable.idempotence");
        match (setting.scope, self.constructor.as_str()) {
            (Scope::Topic, _) if setting.option.contains('.') && name != "replication.factor" => {
                keys::topic_config(self, name, value)
            }
            (Scope::Topic, _) => options::topic_option(self, setting, value),
            (_, ":KafkaTemplate") => {
                format!("// In application.properties: spring.kafka.producer.properties.{name}={value}")
            }
            (_, "@KafkaListener") if self.language == Language::Kotlin => format!("properties = [\"{name}={value}\"],"),
            (_, "@KafkaListener") => format!("properties = \"{name}={value}\","),
            _ if has_keys && !options::has_properties(self) => keys::client_config(self, setting, value),
            _ => options::client_option(self, library, setting, value),
        }
    }
}
