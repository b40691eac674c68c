//! The figure editor's drafts in the browser's storage: the list that all tabs share, and the text of each tab.

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::{examples, is_example, script_of, text_of};

/// The version of both stored values. Format 1 was bare text.
const VERSION: u32 = 2;
/// Beyond this number, the draft that was edited longest ago is dropped.
const DRAFTS_MAX: usize = 50;

/// The texts that the author has edited, the most recently edited first.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Drafts {
    texts: Vec<String>,
}

/// The text that one tab shows.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct TabText {
    pub text: String,
    /// False while the text is that of a link, a file or an example. Such text is no draft.
    pub is_edited: bool,
}

#[derive(Serialize, Deserialize)]
struct Versioned<T> {
    version: u32,
    content: T,
}

/// Returns the text under which [`Drafts`] or a [`TabText`] is stored.
pub fn write<T: Serialize>(content: &T) -> String {
    serde_json::to_string(&Versioned { version: VERSION, content }).expect("drafts are plain data")
}

/// Reads the result of [`write()`]. Returns `None` if it is damaged or has another version.
pub fn read<T: DeserializeOwned>(json: &str) -> Option<T> {
    let stored: Versioned<T> = serde_json::from_str(json).ok()?;
    (stored.version == VERSION).then_some(stored.content)
}

/// Converts a text that was stored in format 1. Every such text passes through here exactly once.
pub fn from_format_1(stored: &str) -> String {
    let script = script_of(stored).upgraded();
    text_of(&script)
}

impl Drafts {
    pub fn texts(&self) -> &[String] {
        &self.texts
    }

    /// Returns what a new tab shows: the latest draft, or the first example if there is none.
    pub fn for_new_tab(&self) -> TabText {
        match self.texts.first() {
            Some(text) => TabText { text: text.clone(), is_edited: true },
            None => TabText { text: examples()[0].text.to_owned(), is_edited: false },
        }
    }

    /// Adds a text as the latest draft. Returns false if it is blank, an example or in the list already.
    pub fn add(&mut self, text: &str) -> bool {
        if text.trim().is_empty() || is_example(text) || self.texts.iter().any(|known| known == text) {
            return false;
        }
        self.texts.insert(0, text.to_owned());
        self.texts.truncate(DRAFTS_MAX);
        true
    }

    pub fn remove(&mut self, text: &str) {
        self.texts.retain(|known| known != text);
    }

    /// Applies one tab's change of its text. `continued` is the draft that `after` is a newer version of, if any. It is
    /// set to the draft that the next edit will replace.
    pub fn follow(&mut self, before: &TabText, after: &TabText, continued: &mut Option<String>) {
        // Another tab may have replaced the text that this tab is leaving.
        if before.is_edited && continued.as_ref() != Some(&before.text) {
            self.add(&before.text);
        }
        if !after.is_edited || continued.as_ref() == Some(&after.text) {
            return;
        }
        if let Some(outdated) = continued.take() {
            self.remove(&outdated);
        }
        // Text that happens to equal another draft must not take that draft over.
        if self.add(&after.text) {
            *continued = Some(after.text.clone());
        }
    }
}
