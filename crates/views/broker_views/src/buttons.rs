//! Controls that adapt to little room, and keep their place when their action turns into its opposite.

use messages::{Language, Message, msg, tr};
use moves::actions::Verb;
use picture::Area;
use picture::{ButtonStyle, ButtonVariant, Control, ControlKind, Icon};
use viewkit::{Input, Offers, Press};

/// The width of a button that shows only an icon.
pub const ICON_WIDTH: f32 = 28.0;

/// An action with its text, and the icon that replaces the text in a narrow button.
pub type Choice = (Verb, Message, Icon);

pub const KILL: [Choice; 2] =
    [(Verb::Kill, msg!("Kill" as "action"), Icon::Bolt), (Verb::Start, msg!("Start" as "action"), Icon::Restart)];

/// A button for the first of the choices that is offered. See [`Offers::button`]. `title` names the item.
pub fn first_of(offers: &Offers, (item, title): (&str, &str), choices: &[Choice], has_words: bool) -> Option<Control> {
    let verbs: Vec<Verb> = choices.iter().map(|(verb, ..)| *verb).collect();
    let (verb, action, words, icon) =
        choices.iter().find_map(|(verb, words, icon)| Some((*verb, offers.action(*verb)?, words.text(), *icon)))?;
    let button = offers.button(item, title, &verbs)?;

    // The accessible name must contain the visible text. In English, the labels of the other verbs begin with it.
    let is_renamed = matches!(verb, Verb::Freeze | Verb::Unfreeze) || !Language::current().is_english();
    let label = if is_renamed { tr!("{label}: {value}", label = words, value = title) } else { button.label };
    let style = if has_words { ButtonStyle::text(words, ButtonVariant::Plain) } else { ButtonStyle::icon(icon) };
    Some(Control::new(button.id, label, ControlKind::Button(action, style)).named(Press::of(verb).on(item)))
}

/// Whether a lesson's step allows any of these choices.
pub fn are_listed(input: &Input<'_>, choices: &[Choice]) -> bool {
    choices.iter().any(|(verb, ..)| viewkit::buttons::is_listed(input.subject, *verb))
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

/// The same in an area, with an icon if the words do not fit there.
pub fn fitted(offers: &Offers, names: (&str, &str), choices: &[Choice], area: Area) -> Option<Control> {
    let button = |has_words| first_of(offers, names, choices, has_words);
    let worded = button(true).filter(|button| area.width > ICON_WIDTH && button.natural_width() <= area.width + 0.5);
    Some(worded.or_else(|| button(false))?.at(area))
}
