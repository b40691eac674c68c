//! Controls that a view places in its picture. A page lays real HTML controls over these places.

use crate::action::Action;
use crate::color::{Shade, Tone};
use crate::font::{self, Face};
use crate::geometry::Area;
use crate::item::Item;
use crate::part::{Part, text};

/// A control and its place.
#[derive(Clone, Debug, PartialEq)]
pub struct Control {
    /// Unique in its picture and stable, so that the control keeps the keyboard focus.
    pub id: String,
    /// Its accessible name. A button shows it, and a field shows it as its placeholder.
    pub label: String,
    /// Exactly where it is. It should be 28 to 36 pixels high, and [`Control::natural_width`] wide.
    pub area: Area,
    /// What it is.
    pub kind: ControlKind,
}

/// The kinds of control.
#[derive(Clone, Debug, PartialEq)]
pub enum ControlKind {
    /// A push button.
    Button(Action),
    /// One of a few, side by side.
    Segments(Vec<Segment>),
    /// A number between a minus and a plus button. A button without an action is disabled.
    Stepper {
        /// The number as it is shown.
        value: String,
        /// What minus does.
        less: Option<Action>,
        /// What plus does.
        more: Option<Action>,
    },
    /// A text field. Enter sets `setting` to `prefix` followed by what was typed.
    Field {
        /// The setting's name.
        setting: String,
        /// Often empty. For a list that the field appends to, the list so far with its separator.
        prefix: String,
    },
}

/// One choice of [`ControlKind::Segments`].
#[derive(Clone, Debug, PartialEq)]
pub struct Segment {
    /// The text on it.
    pub label: String,
    /// What choosing it does.
    pub action: Action,
    /// Whether it is the current choice.
    pub is_on: bool,
}

/// Font size in controls.
const SIZE: f32 = 13.0;

fn padded(label: &str) -> f32 {
    font::width(label, SIZE, Face::Sans) + 16.0
}

impl Control {
    /// The width that its content needs.
    pub fn natural_width(&self) -> f32 {
        match &self.kind {
            ControlKind::Button(_) => padded(&self.label) + 8.0,
            ControlKind::Segments(segments) => segments.iter().map(|segment| padded(&segment.label)).sum::<f32>() + 4.0,
            ControlKind::Stepper { value, .. } => padded(value).max(32.0) + 64.0,
            ControlKind::Field { .. } => padded(&self.label) + 32.0,
        }
    }

    /// A drawing of it, for a file that has no HTML.
    pub fn still(&self) -> Item {
        let item = Item::new(format!("control:{}", self.id));
        let tray = Part::rect(self.area, 9.0).fill(Tone::Ink.shade(Shade::Wash));
        let knob = |area: Area| Part::rect(area, 7.0).fill(Tone::Panel);
        let word = |area: Area, label: &str| text(area.center(), label).middle().fit(area.width - 4.0);
        let inner = self.area.inset(2.0, 2.0);
        match &self.kind {
            ControlKind::Button(_) | ControlKind::Field { .. } => {
                item.with(knob(self.area).stroke(Tone::Wire, 1.0)).with(word(self.area, &self.label).dim())
            }
            ControlKind::Stepper { value, .. } => item
                .with(tray)
                .with(knob(inner.inset(30.0, 0.0)))
                .with(word(inner.split_left(30.0, 0.0).0, "−"))
                .with(word(inner.inset(30.0, 0.0), value))
                .with(word(inner.split_right(30.0, 0.0).0, "+")),
            ControlKind::Segments(segments) => {
                let (scale, mut rest) = (inner.width / (self.natural_width() - 4.0), inner);
                segments.iter().fold(item.with(tray), |item, segment| {
                    let (area, after) = rest.split_left(padded(&segment.label) * scale, 0.0);
                    rest = after;
                    let tone = if segment.is_on { Tone::Ink } else { Tone::Dim };
                    item.with_all(segment.is_on.then(|| knob(area))).with(word(area, &segment.label).tone(tone))
                })
            }
        }
    }
}
