//! Controls that a view places in its picture. A page lays real HTML controls over these places.

use messages::tr;

use crate::action::Action;
use crate::color::{Shade, Tone};
use crate::font::{self, Face};
use crate::geometry::Area;
use crate::icon::Icon;
use crate::item::Item;
use crate::move_id::MoveId;
use crate::part::{Dash, Part, text};
use crate::segment::Segment;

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
    /// What files call it. A control that only changes a setting needs no name.
    pub name: Option<MoveId>,
    /// It starts the run again with another topic, rather than altering the one on the brokers. Its edge is dashed.
    pub recreates_topic: bool,
    /// If it follows a text, how far it may move to the left where that text is set in our own font.
    pub slack: f32,
}

/// The kinds of control.
#[derive(Clone, Debug, PartialEq)]
pub enum ControlKind {
    /// A push button.
    Button(Action, ButtonStyle),
    /// A button that opens a list of choices or actions.
    Menu(Vec<Segment>, ButtonStyle),
    /// "More": a button that opens a search of all client libraries. Choosing one sets `setting` to its id.
    Libraries { setting: String },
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

impl ControlKind {
    /// A plain button that shows the control's label.
    pub fn button(action: Action) -> ControlKind {
        ControlKind::Button(action, ButtonStyle::default())
    }
}

/// How a button looks.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ButtonStyle {
    /// Shown instead of the control's label, as "Crash" is for "Crash Consumer A". Empty for an icon alone.
    pub text: Option<String>,
    pub icon: Option<Icon>,
    pub variant: ButtonVariant,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ButtonVariant {
    #[default]
    Plain,
    /// Filled with the accent color.
    Primary,
    /// Text in the accent color, without a border.
    Link,
    /// A link in a dashed outline: the place where something can be added.
    Placeholder,
    /// A switch that is on or off.
    Toggle(bool),
}

impl ButtonStyle {
    pub fn icon(icon: Icon) -> ButtonStyle {
        ButtonStyle { text: Some(String::new()), icon: Some(icon), variant: ButtonVariant::Plain }
    }

    pub fn text(text: impl Into<String>, variant: ButtonVariant) -> ButtonStyle {
        ButtonStyle { text: Some(text.into()), icon: None, variant }
    }
}

impl Segment {
    /// The same move as a plain button.
    pub fn into_button(self, id: &str) -> Control {
        Control { name: self.name, ..Control::new(id, self.label, ControlKind::button(self.action)) }
    }
}

/// Font size in controls.
const SIZE: f32 = 13.0;

fn padded(label: &str) -> f32 {
    font::width(label, SIZE, Face::Sans) + 16.0
}

impl Control {
    /// A control that has no place yet.
    pub fn new(id: impl Into<String>, label: impl Into<String>, kind: ControlKind) -> Control {
        Control {
            id: id.into(),
            label: label.into(),
            area: Area::default(),
            kind,
            name: None,
            recreates_topic: false,
            slack: 0.0,
        }
    }

    /// Returns a label with a note that the control recreates a topic.
    pub fn recreating_label(label: &str) -> String {
        tr!("{label} (recreates topic)")
    }

    /// Marks it as one that recreates a topic.
    #[must_use]
    pub fn recreating(self) -> Control {
        Control { label: Control::recreating_label(&self.label), recreates_topic: true, ..self }
    }

    #[must_use]
    pub fn named(self, name: impl Into<MoveId>) -> Control {
        Control { name: Some(name.into()), ..self }
    }

    #[must_use]
    pub fn at(self, area: Area) -> Control {
        Control { area, ..self }
    }

    #[must_use]
    pub fn moved(self, x: f32, y: f32) -> Control {
        Control { area: Area { x: self.area.x + x, y: self.area.y + y, ..self.area }, ..self }
    }

    /// The text on a button, or the placeholder of a field.
    pub fn text(&self) -> &str {
        match &self.kind {
            ControlKind::Button(_, style) | ControlKind::Menu(_, style) => style.text.as_ref().unwrap_or(&self.label),
            ControlKind::Libraries { .. } => tr!("More" as "client libraries"),
            _ => &self.label,
        }
    }

    /// The actions of its buttons or entries, in order.
    pub fn actions(&self) -> Vec<&Action> {
        match &self.kind {
            ControlKind::Button(action, _) => vec![action],
            ControlKind::Segments(entries) | ControlKind::Menu(entries, _) => {
                entries.iter().map(|entry| &entry.action).collect()
            }
            ControlKind::Stepper { less, more, .. } => less.iter().chain(more).collect(),
            ControlKind::Field { .. } | ControlKind::Libraries { .. } => Vec::new(),
        }
    }

    /// The width that its content needs.
    pub fn natural_width(&self) -> f32 {
        const ICON: f32 = 16.0;
        match &self.kind {
            ControlKind::Button(..) | ControlKind::Menu(..) if self.text().is_empty() => 28.0,
            ControlKind::Button(_, ButtonStyle { variant: ButtonVariant::Link, .. }) => padded(self.text()) - 12.0,
            ControlKind::Button(_, style) => padded(self.text()) + style.icon.map_or(0.0, |_| ICON),
            ControlKind::Menu(..) => padded(self.text()) + ICON,
            ControlKind::Libraries { .. } => padded(self.text()),
            ControlKind::Segments(segments) => segments.iter().map(|segment| padded(&segment.label)).sum::<f32>() + 4.0,
            ControlKind::Stepper { value, .. } => padded(value).max(32.0) + 64.0,
            ControlKind::Field { .. } => padded(&self.label) + 32.0,
        }
    }

    /// A drawing of it, for a file that has no HTML.
    pub fn still(&self) -> Item {
        let item = Item::new(format!("control:{}", self.id));

        // Several kinds of control share these parts: a gray background, a raised box and a centered label.
        let tray = Part::rect(self.area, 9.0).fill(Tone::Ink.shade(Shade::Wash));
        let knob = |area: Area| Part::rect(area, 7.0).fill(Tone::Panel);
        let word = |area: Area, label: &str| text(area.center(), label).middle().fit(area.width - 4.0);
        let inner = self.area.inset(2.0, 2.0);

        match &self.kind {
            ControlKind::Button(action, style) => {
                let opacity = if matches!(action, Action::Refuse(_)) { 0.5 } else { 1.0 };
                self.button_still(item, style).opacity(opacity)
            }
            ControlKind::Menu(_, style) => self.button_still(item, style),
            ControlKind::Field { .. } | ControlKind::Libraries { .. } => {
                item.with(knob(self.area).stroke(Tone::Wire, 1.0)).with(word(self.area, self.text()).dim())
            }
            ControlKind::Stepper { value, .. } => item
                .with(if self.recreates_topic { tray.stroke(Tone::Accent, 1.0).dash(Dash::Dashed) } else { tray })
                .with(knob(inner.inset(30.0, 0.0)))
                .with(word(inner.split_left(30.0, 0.0).0, "−"))
                .with(word(inner.inset(30.0, 0.0), value))
                .with(word(inner.split_right(30.0, 0.0).0, "+")),
            ControlKind::Segments(segments) => {
                // The segments share the actual width in proportion to their natural widths.
                let scale = inner.width / (self.natural_width() - 4.0);
                let mut rest = inner;
                segments.iter().fold(item.with(tray), |item, segment| {
                    let (area, after) = rest.split_left(padded(&segment.label) * scale, 0.0);
                    rest = after;
                    let tone = if segment.is_on { Tone::Ink } else { Tone::Dim };
                    item.with_all(segment.is_on.then(|| knob(area))).with(word(area, &segment.label).tone(tone))
                })
            }
        }
    }

    fn button_still(&self, item: Item, style: &ButtonStyle) -> Item {
        let body = Part::rect(self.area, 7.0);
        let (body, ink) = match style.variant {
            ButtonVariant::Plain | ButtonVariant::Toggle(false) => {
                (body.fill(Tone::Panel).stroke(Tone::Wire, 1.0), Tone::Ink)
            }
            ButtonVariant::Toggle(true) => {
                (body.fill(Tone::Accent.shade(Shade::Wash)).stroke(Tone::Accent, 1.0), Tone::Accent)
            }
            ButtonVariant::Primary => (body.fill(Tone::Accent), Tone::Panel),
            ButtonVariant::Link => (body, Tone::Accent),
            ButtonVariant::Placeholder => (body.stroke(Tone::Dim, 1.0).dash(Dash::Dashed), Tone::Accent),
        };
        let center = self.area.center();
        let word = text(center.offset(style.icon.map_or(0.0, |_| 8.0), 0.0), self.text()).middle().tone(ink);
        let icon = style.icon.map(|icon| Part::icon(icon, center.offset(-word.width() / 2.0, 0.0), 14.0, ink));
        item.with(body).with_all(icon).with(word.fit(self.area.width))
    }
}
