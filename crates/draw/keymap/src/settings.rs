//! Changes a key map by attribute or by what a user does in the picture.

use std::collections::BTreeSet;
use std::fmt;

use messages::Language;
use partitioner::encoding::Encoding;
use partitioner::{Client, key_list};
use picture::{Action, ItemId, ViewChange};

use crate::descriptions;
use crate::map::{Baseline, Key, KeyMap, Mapping, SAMPLE_KEYS};

/// The same limit as in a simulation.
pub(crate) const PARTITIONS_MAX: u32 = 4_096;
/// Kafka's limit.
const TOPIC_LENGTH_MAX: usize = 249;

/// Why a setting was refused. Nothing has changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettingError {
    /// The name of the setting.
    pub setting: String,
    /// What is wrong and what to write instead.
    pub message: String,
    /// The language of the message. Errors in typed keys are translated, and errors for authors are English.
    pub language: Language,
}

impl SettingError {
    pub(crate) fn new(setting: &str, message: String) -> SettingError {
        SettingError { setting: setting.to_owned(), message, language: Language::ENGLISH }
    }
}

impl fmt::Display for SettingError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.message)
    }
}

impl std::error::Error for SettingError {}

impl KeyMap {
    /// The names that [`KeyMap::set`] takes.
    pub const SETTINGS: [&str; 5] = ["client", "partitions", "keys", "topic", "key_encoding"];

    /// Changes a setting and leaves the baseline alone. An empty value restores the default.
    pub fn set(&mut self, name: &str, value: &str) -> Result<(), SettingError> {
        let trimmed = value.trim();
        let default = Mapping::default();
        let refused = |message: String| SettingError::new(name, message);
        match (name, trimmed.is_empty()) {
            ("client", true) => self.mapping.client = default.client,
            ("client", false) => self.mapping.client = client(trimmed).map_err(refused)?,
            ("partitions", true) => self.mapping.partitions = default.partitions,
            ("partitions", false) => self.mapping.partitions = partitions(trimmed).map_err(refused)?,
            ("key_encoding", true) => self.mapping.encoding = default.encoding,
            ("key_encoding", false) => self.mapping.encoding = encoding(trimmed).map_err(refused)?,
            ("keys", true) => self.keys = Key::styled(SAMPLE_KEYS.map(str::to_owned)),
            ("keys", false) => {
                let mut seen = BTreeSet::new();
                self.keys = Key::styled(keys(value)?.into_iter().filter(|key| seen.insert(key.clone())));
            }
            ("topic", true) => self.topic = None,
            ("topic", false) => self.topic = Some(topic(trimmed).map_err(refused)?),
            _ => {
                let known = KeyMap::SETTINGS.join(", ");
                return Err(refused(format!("\"{name}\" is not a setting of the keys view. Use one of: {known}.")));
            }
        }
        Ok(())
    }

    /// Does what a user asked for. A change of the mapping makes the previous one the baseline, and a key that was
    /// added is selected. Actions that need a simulation do nothing.
    pub fn perform(&mut self, action: &Action) -> Result<(), SettingError> {
        match action {
            Action::Set(name, value) => {
                let previous = self.mapping;
                self.set(name, value)?;
                if self.mapping != previous {
                    self.baseline = Some(Baseline::Earlier(previous));
                }
                if name == "keys" {
                    self.selected = keys(value)?.pop();
                }
            }
            Action::View(ViewChange::Select(id)) => {
                let key = ItemId::key_in(id);
                let was_selected = self.selected.as_deref() == key;
                self.selected = if was_selected { None } else { key.map(str::to_owned) };
            }
            _ => {}
        }
        Ok(())
    }
}

fn client(id: &str) -> Result<&'static Client, String> {
    partitioner::client(id).ok_or_else(|| {
        let lower = id.to_ascii_lowercase();
        let shared = |client: &Client| client.id.chars().zip(lower.chars()).take_while(|(a, b)| a == b).count();
        let similar = partitioner::clients().iter().filter(|client| shared(client) >= 3);
        match similar.min_by_key(|client| (usize::MAX - shared(client), client.id.len())) {
            Some(client) => format!("\"{id}\" is not a known client. Did you mean \"{}\"?", client.id),
            None => format!("\"{id}\" is not a known client. {}", suggest::CLIENT_IDS),
        }
    })
}

fn partitions(text: &str) -> Result<u32, String> {
    let count = text.parse().ok().filter(|count| (1..=PARTITIONS_MAX).contains(count));
    count.ok_or_else(|| {
        format!("\"{text}\" is not a number of partitions. Use a whole number from 1 to {PARTITIONS_MAX}.")
    })
}

fn encoding(id: &str) -> Result<Encoding, String> {
    let known = || Encoding::IDS.join(", ");
    Encoding::from_id(id).ok_or_else(|| format!("\"{id}\" is not a key encoding. Use one of: {}.", known()))
}

fn topic(name: &str) -> Result<String, String> {
    let is_legal = name.chars().all(|sign| sign.is_ascii_alphanumeric() || "._-".contains(sign));
    if is_legal && name.len() <= TOPIC_LENGTH_MAX && name != "." && name != ".." {
        return Ok(name.to_owned());
    }
    Err(format!(
        "\"{name}\" is not a topic name. Use up to {TOPIC_LENGTH_MAX} ASCII letters, digits, '.', '_' and '-'."
    ))
}

fn keys(value: &str) -> Result<Vec<String>, SettingError> {
    key_list::read(value).map_err(|error| SettingError {
        setting: "keys".to_owned(),
        message: descriptions::list_error(&error),
        language: Language::current(),
    })
}
