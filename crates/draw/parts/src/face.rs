//! What stands for a client on its avatar and on its bookmarks: an icon, or one or two letters.

use std::collections::BTreeSet;

use picture::{Font, Icon, Part, Point, Tone, font};

/// One icon on each line: its name and its path. They are from Tabler Icons 3.66.0, see `icons-license.txt`.
const ICONS: &str = include_str!("icons.txt");

/// The names that an author can choose from.
pub fn icon_names() -> impl Iterator<Item = &'static str> {
    ICONS.lines().filter_map(|line| line.split(' ').next())
}

/// The icon with this name.
pub fn icon(name: &str) -> Option<Icon> {
    let mut entries = ICONS.lines().filter_map(|line| line.split_once(' '));
    entries.find(|(own, _)| *own == name).map(|(_, path)| Icon::Face(path))
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Face {
    pub letters: String,
    /// Takes the place of the letters.
    pub icon: Option<Icon>,
}

impl Face {
    /// Gives each of these names letters that no earlier one has, so that a client keeps its face when others join.
    pub fn of_all<'a>(names: impl IntoIterator<Item = &'a str>) -> Vec<Face> {
        let mut faces: Vec<Face> = Vec::new();
        let names = Vec::from_iter(names);

        // A name of one letter has no other face, so that letter is kept for it.
        let mut kept = BTreeSet::from_iter(names.iter().copied().filter(|name| name.chars().count() == 1));
        let mut taken = BTreeSet::new();
        for name in names {
            kept.remove(name);
            let free =
                candidates(name).find(|letters| !kept.contains(letters.as_str()) && taken.insert(letters.clone()));
            let letters = free.unwrap_or_else(|| (faces.len() + 1).to_string());
            faces.push(Face { letters, icon: None });
        }
        faces
    }

    /// The width of its letters at a size.
    pub fn width(&self, size: f32) -> f32 {
        if self.icon.is_some() { size } else { Font::bold(size).width(&self.letters) }
    }

    /// Draws it in a square that is `room` wide.
    pub fn part(&self, center: Point, room: f32, tone: Tone) -> Part {
        if let Some(icon) = self.icon {
            return Part::icon(icon, center, room, tone).stroke(tone, 2.0);
        }
        let share = if self.letters.chars().count() > 1 { 0.62 } else { 0.76 };
        let size = (room * share).round().max(font::SIZE_MIN);
        Font::bold(size).text(center, &self.letters).middle().tone(tone).into()
    }
}

/// The letters that could stand for a name, the best first: "A" for "Worker A", "B2" for "billing-2", "S" or "Sh" for
/// "shipping".
fn candidates(name: &str) -> impl Iterator<Item = String> {
    let signs = name.chars().filter(|sign| sign.is_alphanumeric());
    let initial = String::from_iter(signs.clone().take(1).flat_map(char::to_uppercase));
    let last_word = name.rsplit(|sign: char| !sign.is_alphanumeric()).next().unwrap_or_default();
    let ending = match last_word.chars().count() {
        1 if last_word.chars().all(char::is_numeric) && last_word != name => Some(format!("{initial}{last_word}")),
        1 => Some(last_word.to_owned()),
        2 if last_word == name || last_word.chars().all(char::is_numeric) => Some(last_word.to_owned()),
        _ => None,
    };
    let alone = initial.clone();
    let last_initial = String::from_iter(last_word.chars().take(1).flat_map(char::to_uppercase));
    let initials = (last_word != name).then(|| format!("{initial}{last_initial}"));
    let pairs = signs.skip(1).map(move |second| format!("{initial}{second}"));
    let alone = (ending.is_none() || initials.is_none()).then_some(alone);
    ending.into_iter().chain(alone).chain(initials).chain(pairs).filter(|letters| !letters.is_empty())
}
