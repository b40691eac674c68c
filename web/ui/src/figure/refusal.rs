//! The reason why a figure did not carry out an action.

use engine::InputError;
use keymap::SettingError;
use messages::Language;

/// A message for the user, with its language, so that a screen reader pronounces it correctly.
#[derive(Clone, Debug, PartialEq)]
pub struct Refusal {
    pub message: String,
    pub language: Language,
}

/// The errors of Kafka, the simulator and the player are never translated.
impl From<InputError> for Refusal {
    fn from(error: InputError) -> Refusal {
        Refusal { message: error.to_string(), language: Language::ENGLISH }
    }
}

impl From<SettingError> for Refusal {
    fn from(error: SettingError) -> Refusal {
        Refusal { message: error.message, language: error.language }
    }
}
