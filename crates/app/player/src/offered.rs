//! Everything that a user can do in a picture, by the names that lesson files use for it.

use picture::{Action, Area, Control, ControlKind, Picture};

/// A button, a choice, a menu entry or a click.
#[derive(Clone, Debug, PartialEq)]
pub struct Offered {
    /// As a move in a goal's solution.
    pub name: String,
    /// What the user reads on it.
    pub label: String,
    pub action: Action,
    /// The place of its control or item.
    pub area: Area,
}

/// What a picture offers, controls first. Disabled buttons and text fields are left out.
pub fn offered(picture: &Picture) -> Vec<Offered> {
    let mut all = Vec::new();
    let mut add = |name: String, label: &str, action: &Action, area: Area| {
        let name = match action {
            Action::Refuse(_) | Action::Drag(_) => return,
            Action::Set(setting, value) if setting != views::QUERY => format!("{setting}={value}"),
            _ => name,
        };
        all.push(Offered { name, label: label.to_owned(), action: action.clone(), area });
    };
    for Control { label, area, kind, .. } in &picture.controls {
        match kind {
            ControlKind::Button(action, _) => add(label.clone(), label, action, *area),
            ControlKind::Menu(entries, _) | ControlKind::Segments(entries) => {
                for entry in entries {
                    add(format!("{}: {label}", entry.label), &entry.label, &entry.action, *area);
                }
            }
            ControlKind::Stepper { less, more, .. } => {
                for (sign, action) in [('-', less), ('+', more)] {
                    let name = format!("{label} {sign}");
                    action.iter().for_each(|action| add(name.clone(), &name, action, *area));
                }
            }
            ControlKind::Field { .. } | ControlKind::Libraries { .. } => {}
        }
    }
    for item in &picture.items {
        for (label, action) in &item.menu {
            add(format!("{label}: {}", item.id), label, action, item.bounds());
        }
        if let Some(action) = &item.click {
            let label = if matches!(action, Action::Seek(..)) { "Move the playhead" } else { "Select" };
            add(format!("Click: {}", item.id), label, action, item.bounds());
        }
    }
    all
}

/// The offer with this name, or else the first whose name continues it, as "Skip ahead: session timeout" does.
pub(crate) fn find<'a>(offers: &'a [Offered], name: &str) -> Option<&'a Offered> {
    let continues = |offer: &&Offered| offer.name.strip_prefix(name).is_some_and(|rest| rest.starts_with([':', ' ']));
    offers.iter().find(|offer| offer.name.eq_ignore_ascii_case(name)).or_else(|| offers.iter().find(continues))
}

/// The control that changes a setting.
pub(crate) fn switch_for<'a>(picture: &'a Picture, name: &str) -> Option<&'a Control> {
    picture.controls.iter().find(|control| match &control.kind {
        ControlKind::Field { setting, .. } | ControlKind::Libraries { setting } => setting == name,
        _ => control.actions().iter().any(|action| matches!(action, Action::Set(setting, _) if setting == name)),
    })
}

/// The switches that had no room in the header and are in its menu, as a lesson's controls.
pub(crate) fn hidden_switches(picture: &Picture) -> Vec<course::Control> {
    let mut controls: Vec<course::Control> = Vec::new();
    let menu = picture.controls.iter().find(|control| control.id == "options").map(|control| &control.kind);
    let Some(ControlKind::Menu(entries, _)) = menu else { return controls };
    for entry in entries {
        let (Action::Set(setting, value), Some((label, words))) = (&entry.action, entry.label.split_once(": ")) else {
            continue;
        };
        if controls.last().is_none_or(|last| last.setting != *setting) {
            let (setting, label) = (setting.clone(), label.to_owned());
            controls.push(course::Control { setting, label, choices: Vec::new(), all_clients: false, embedded: None });
        }
        // A stepper has no entry for its current value, and becomes a field.
        let is_choice =
            entries.iter().any(|it| it.is_on && matches!(&it.action, Action::Set(name, _) if name == setting));
        if let Some(control) = controls.last_mut().filter(|_| is_choice) {
            control.choices.push(course::Choice { value: value.clone(), label: Some(words.to_owned()) });
        }
    }
    controls
}

/// Where a picture offers an action. A button or an item comes before a menu that has it too.
pub(crate) fn place_of(picture: &Picture, action: &Action) -> Option<Area> {
    let button = picture.controls.iter().find(|it| matches!(&it.kind, ControlKind::Button(own, _) if own == action));
    let item = || picture.items.iter().find(|item| item.click.as_ref() == Some(action)).map(|item| item.bounds());
    let any = || offered(picture).into_iter().find(|offer| offer.action == *action).map(|offer| offer.area);
    let exact = button.map(|button| button.area).or_else(item).or_else(any);
    let Action::Set(name, _) = action else { return exact };
    exact.or_else(|| Some(switch_for(picture, name)?.area))
}
