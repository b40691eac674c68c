//! The setups in the browser's storage.

use serde::{Deserialize, Serialize};
use ui::store::{self, Refused};

/// Session storage contains this tab's setup. Local storage contains the latest setup from any tab.
const SETUP: &str = "setup";
const ANSWERS: &str = "setup-answers";
/// In local storage: the setups that an edited link has replaced, the newest first.
const EARLIER: &str = "earlier-setups";
const EARLIER_MAX: usize = 10;

/// A setup and its answers file, as text.
#[derive(PartialEq, Serialize, Deserialize)]
pub struct StoredSetup {
    pub setup: String,
    pub answers: String,
}

impl StoredSetup {
    /// Returns this tab's setup, or the latest one if the tab has none.
    pub fn load() -> Option<StoredSetup> {
        let get = if store::get_in_tab(SETUP).is_some() { store::get_in_tab } else { store::get };
        Some(StoredSetup { setup: get(SETUP)?, answers: get(ANSWERS).unwrap_or_default() })
    }

    pub fn save(&self) -> Result<(), Refused> {
        let set = |key, text: &str| store::set_in_tab(key, Some(text)).and(store::set(key, Some(text)));
        set(SETUP, &self.setup)?;
        set(ANSWERS, &self.answers)
    }
}

pub fn has_earlier() -> bool {
    store::get(EARLIER).is_some()
}

/// Adds the stored setup to the earlier ones, before another setup replaces it.
pub fn set_aside() -> Result<(), Refused> {
    let Some(current) = StoredSetup::load() else { return Ok(()) };
    let mut setups = earlier();
    setups.retain(|other| *other != current);
    setups.insert(0, current);
    setups.truncate(EARLIER_MAX);
    save_earlier(&setups)
}

/// Makes the newest earlier setup the stored one. The stored one goes to the end, so repeated calls reach each setup.
pub fn rotate() -> Result<(), Refused> {
    let mut setups = earlier();
    setups.extend(StoredSetup::load().filter(|current| !setups.contains(current)));
    let Some(restored) = setups.first() else { return Ok(()) };
    // The list holds both setups until the restored one is in its place.
    save_earlier(&setups)?;
    restored.save()?;
    save_earlier(&setups[1..])
}

fn earlier() -> Vec<StoredSetup> {
    store::get(EARLIER).and_then(|json| serde_json::from_str(&json).ok()).unwrap_or_default()
}

fn save_earlier(setups: &[StoredSetup]) -> Result<(), Refused> {
    let json = serde_json::to_string(setups).expect("setups are plain data");
    store::set(EARLIER, (!setups.is_empty()).then_some(&json))
}
