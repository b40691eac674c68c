//! A choice in a control, or an entry of a menu.

use crate::action::Action;
use crate::move_id::MoveId;

/// One choice of [`crate::ControlKind::Segments`], or an entry of a menu.
#[derive(Clone, Debug, PartialEq)]
pub struct Segment {
    /// The displayed text.
    pub label: String,
    /// The action to perform when the user chooses this entry.
    pub action: Action,
    /// Whether it is the current choice.
    pub is_on: bool,
    /// The stable name by which lesson files refer to this entry. See [`crate::Control::name`].
    pub name: Option<MoveId>,
    /// The label of a control and the label of one of its values. Set if this menu entry offers that value because the
    /// control did not fit.
    pub parts: Option<Box<[String; 2]>>,
}

impl Segment {
    pub fn new(label: impl Into<String>, action: Action) -> Segment {
        Segment { label: label.into(), action, is_on: false, name: None, parts: None }
    }

    #[must_use]
    pub fn named(self, name: impl Into<MoveId>) -> Segment {
        Segment { name: Some(name.into()), ..self }
    }

    #[must_use]
    pub fn chosen(self, is_on: bool) -> Segment {
        Segment { is_on, ..self }
    }

    /// Returns the id that lesson files use for this entry. Without a `name`, the id is `SETTING=VALUE`.
    pub fn move_id(&self) -> Option<MoveId> {
        match (&self.name, &self.action) {
            (Some(name), _) => Some(name.clone()),
            (None, Action::Set(setting, value)) => Some(MoveId::setting(setting, value)),
            (None, _) => None,
        }
    }
}
