//! Controls that adapt to little room, and keep their place when their action turns into its opposite.

use moves::actions::Verb;
use picture::{Area, ButtonStyle, ButtonVariant, Control, ControlKind, Icon};
use viewkit::{Input, Offers, Press};

/// The width of a button that shows only an icon.
pub const ICON_WIDTH: f32 = 28.0;

/// An action with its text, and the icon that replaces the text in a narrow button.
pub type Choice = (Verb, &'static str, Icon);

pub const KILL: [Choice; 2] = [(Verb::Kill, "Kill", Icon::Bolt), (Verb::Start, "Start", Icon::Restart)];

/// A button for the first of the choices that is offered. See [`Offers::button`].
pub fn first_of(offers: &Offers, (item, title): (&str, &str), choices: &[Choice], area: Area) -> Option<Control> {
    let verbs: Vec<Verb> = choices.iter().map(|(verb, ..)| *verb).collect();
    let (verb, action, words, icon) =
        choices.iter().find_map(|(verb, words, icon)| Some((*verb, offers.action(*verb)?, *words, *icon)))?;
    let style =
        if area.width > ICON_WIDTH { ButtonStyle::text(words, ButtonVariant::Plain) } else { ButtonStyle::icon(icon) };
    let button = offers.button(item, title, &verbs)?;
    // The accessible name must contain the visible text.
    let label = if button.label.starts_with(words) { button.label } else { format!("{words}: {title}") };
    let press = match verb {
        Verb::Freeze => Press::PAUSE,
        Verb::Unfreeze => Press::RESUME,
        _ => Press::of(verb),
    };
    Some(
        Control::new(button.id, label, ControlKind::Button(action, style)).named(press.on(item).titled(title)).at(area),
    )
}

/// Where the header has no room for a switch, turns it into a menu that shows its value after `prefix`.
pub fn compact(input: &Input<'_>, switch: Control, prefix: &str) -> Control {
    match switch.kind {
        ControlKind::Segments(mut values) if input.size.is_narrow() && input.size.height < 430.0 => {
            let current = values.iter().find(|value| value.is_on).map_or("…", |value| &value.label);
            let style = ButtonStyle::text(format!("{prefix}{current}"), ButtonVariant::Plain);
            values.iter_mut().for_each(|value| value.label = format!("{prefix}{}", value.label));
            Control { kind: ControlKind::Menu(values, style), ..switch }
        }
        _ => switch,
    }
}
