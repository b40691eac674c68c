//! What can be pressed in a picture, under names that a case can refer to.

use picture::{Action, Control, ControlKind, Picture};

use crate::sampling::Dice;

/// A button, or one entry of a switch or a menu.
pub struct Offer {
    pub name: String,
    pub action: Action,
}

/// Returns a random control or, one time in four, an entry of an item's menu.
pub fn choose(picture: &Picture, dice: &mut Dice) -> Option<Offer> {
    let mut offers = Vec::new();
    for control in &picture.controls {
        let choices = of_control(control, || dice.below(100_000));
        offers.extend(pick(choices, dice));
    }
    let entries = of_menus(picture);
    if !entries.is_empty() && (offers.is_empty() || dice.below(4) == 0) {
        offers = entries;
    }
    pick(offers, dice)
}

pub fn find(picture: &Picture, name: &str) -> Option<Offer> {
    let typed = name.rsplit(' ').next().and_then(|word| word.parse().ok()).unwrap_or(0);
    let of_controls = picture.controls.iter().flat_map(|control| of_control(control, || typed));
    of_controls.chain(of_menus(picture)).find(|offer| offer.name == name)
}

fn pick(mut offers: Vec<Offer>, dice: &mut Dice) -> Option<Offer> {
    (!offers.is_empty()).then(|| offers.swap_remove(dice.below(offers.len() as u64) as usize))
}

/// The current value of a switch is left out. `typed` returns the number to type into a field.
fn of_control(control: &Control, typed: impl FnOnce() -> u64) -> Vec<Offer> {
    let part =
        |label: &str, action: &Action| Offer { name: format!("{} > {label}", control.id), action: action.clone() };
    match &control.kind {
        ControlKind::Button(action, _) => vec![Offer { name: control.id.clone(), action: action.clone() }],
        ControlKind::Segments(entries) | ControlKind::Menu(entries, _) => {
            entries.iter().filter(|entry| has_effect(entry)).map(|entry| part(&entry.label, &entry.action)).collect()
        }
        ControlKind::Stepper { less, more, .. } => {
            let less = less.iter().map(|action| part("less", action));
            less.chain(more.iter().map(|action| part("more", action))).collect()
        }
        ControlKind::Field { setting, prefix } => {
            let number = typed().to_string();
            vec![part(&number, &Action::Set(setting.clone(), format!("{prefix}{number}")))]
        }
        ControlKind::Libraries { .. } => Vec::new(),
    }
}

/// The search of libraries is a dialog of the page, so it leaves the picture as it is.
fn has_effect(entry: &picture::Segment) -> bool {
    !entry.is_on && !matches!(entry.action, Action::FindLibrary(_))
}

fn of_menus(picture: &Picture) -> Vec<Offer> {
    let mut offers = Vec::new();
    for item in &picture.items {
        for entry in item.menu.iter().filter(|entry| has_effect(entry)) {
            offers.push(Offer { name: format!("{} > {}", item.id, entry.label), action: entry.action.clone() });
        }
    }
    offers
}
