//! What a page can do with a press. A view asks for the action that it needs, and offers none if the page has none.
//!
//! This decides which controls work and whether the run has an end. It never decides a picture's detail.

use picture::{Action, ItemId, ViewChange};

use crate::click;

/// What stands between the name and the target of a [live setting](crate::live).
pub(crate) const TARGET_SEPARATOR: char = '@';

/// How a change reaches the run.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Changes {
    /// The run is written in advance, so a changed setting starts another one.
    #[default]
    FromStart,
    /// The user writes the run while it plays. Settings, cards and additions all become its next lines.
    FromNow,
}

impl Changes {
    /// The name under which a control changes a setting of a topic, a client or a group. See [`crate::live`].
    pub fn setting(self, plain: &str, target: &ItemId) -> String {
        match self {
            Changes::FromStart => plain.to_owned(),
            Changes::FromNow => format!("{plain}{TARGET_SEPARATOR}{target}"),
        }
    }

    /// Whether the page can apply a setting of the run.
    pub(crate) fn accepts(self, setting: &str) -> bool {
        self == Changes::FromStart || setting.contains(TARGET_SEPARATOR)
    }

    /// The action that opens the card of the item with this id.
    pub fn card(self, id: impl ToString) -> Option<Action> {
        (self == Changes::FromNow).then(|| Action::View(ViewChange::Select(id.to_string())))
    }

    /// The action that adds a topic or a client, by its keyword in a script.
    pub fn addition(self, keyword: &'static str) -> Option<Action> {
        (self == Changes::FromNow).then(|| click::add(keyword))
    }

    /// Whether nobody knows how long the run and its logs will become.
    pub fn leave_end_open(self) -> bool {
        self == Changes::FromNow
    }
}
