//! Records an action (a move) that was taken toward a goal, and describes it in English.

use course::{Lesson, Move, Slider};
use messages::tr;
use moves::actions::Verb;
use moves::variation;
use picture::{Action, ViewChange};
use serde::{Deserialize, Serialize};
use views::{Press, Subject};

use crate::offered::Offered;

/// Verbs that take a direct object, as in "Kill broker 1".
const TRANSITIVE_VERBS: [Verb; 13] = [
    Verb::Kill,
    Verb::Stop,
    Verb::Start,
    Verb::Isolate,
    Verb::Reconnect,
    Verb::Crash,
    Verb::Restart,
    Verb::Freeze,
    Verb::Unfreeze,
    Verb::Close,
    Verb::Leave,
    Verb::SlowDown,
    Verb::Rewind,
];
/// The maximum number of actions listed in one sentence or label.
const NAMED_MAX: usize = 4;
/// The maximum number of options in the outline of a command line.
const OPTIONS_MAX: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MoveKind {
    Setting,
    Command,
    /// A command from outside the picture. Only an outline of its text is kept, because it may contain a secret.
    Typed,
    /// Waiting, skipping ahead or moving the playhead.
    Time,
    /// An action that changes only the picture and not the simulation, such as selecting an item.
    Choice,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MadeMove {
    pub kind: MoveKind,
    /// The action as written in a goal's solution. A terminal command is stored as `$` and its outline.
    pub written: String,
    /// A short label, such as "Crash A".
    pub label: String,
}

impl MadeMove {
    /// A command whose text is not known.
    pub fn from_outside() -> MadeMove {
        MadeMove::quoted(MoveKind::Typed, "$", "Command")
    }

    /// A command line that the learner has made by editing the line `given`.
    pub fn typed(line: &str, given: &str) -> MadeMove {
        let outline = outline(line, given);
        if outline.is_empty() {
            return MadeMove::from_outside();
        }
        MadeMove::quoted(MoveKind::Typed, &format!("$ {outline}"), &command_label(&outline))
    }

    pub fn pressed(offer: &Offered, offers: &[Offered], subject: &Subject) -> MadeMove {
        // A button and a menu entry may have different ids for the same action. The id of a click on a board is not
        // used, because the effect of that click depends on the selected tile.
        let is_second_tap =
            |it: &Offered| matches!(it.action, Action::View(ViewChange::Board(_))) && Press::CLICK.begins(it.id.verb);
        let offer = offers.iter().rfind(|it| it.action == offer.action && !is_second_tap(it)).unwrap_or(offer);
        let id = offer.id.to_string();
        let (words, target) = words_and_target(offer, offers, subject);
        let labelled = |label: &str| MadeMove::quoted(kind_of(&offer.action), &id, label);
        let is_transitive = TRANSITIVE_VERBS.iter().any(|verb| verb.id() == offer.id.verb);
        if target.is_empty() {
            labelled(&words)
        } else if is_transitive {
            labelled(&format!("{words} {target}"))
        } else {
            labelled(&format!("{words} ({target})"))
        }
    }

    pub fn setting(lesson: &Lesson, slider: Option<&Slider>, name: &str, value: &str) -> MadeMove {
        let written = format!("{name}={value}");
        if name == picture::QUERY {
            return MadeMove::quoted(MoveKind::Choice, &written, &query_label(value));
        }
        let amount = with_unit(name, value);
        let label = match named_value(lesson, slider, name, value) {
            Some((label, chosen)) => tr!("{label}: {value}", value = chosen.unwrap_or(&amount)),
            None => variation::title(name, &amount),
        };
        MadeMove { kind: MoveKind::Setting, written, label }
    }

    pub(super) fn quoted(kind: MoveKind, written: &str, label: &str) -> MadeMove {
        MadeMove { kind, written: written.to_owned(), label: label.to_owned() }
    }

    /// Whether the action only moves the playhead.
    pub fn is_seek(&self) -> bool {
        self.kind == MoveKind::Time && Press::CLICK.begins(&self.written)
    }

    /// Returns the setting name and value, if this action changes a setting.
    pub fn switch(&self) -> Option<(&str, &str)> {
        if self.kind == MoveKind::Setting { Move::read(&self.written).setting() } else { None }
    }

    pub fn changes_run(&self) -> bool {
        !matches!(self.kind, MoveKind::Time | MoveKind::Choice)
    }

    /// Whether two actions are equal, ignoring the value of a numeric setting.
    pub fn is_like(&self, other: &MadeMove) -> bool {
        let is_number = |value: &str| value.parse::<u64>().is_ok();
        let numbers = self.switch().zip(other.switch()).filter(|(one, two)| is_number(one.1) && is_number(two.1));
        self.written == other.written || numbers.is_some_and(|(one, two)| one.0 == two.0)
    }
}

/// Returns the label of the lesson's slider or control for a setting, and its label for the value if it lists the value.
pub fn named_value<'a>(
    lesson: &'a Lesson,
    slider: Option<&'a Slider>,
    name: &str,
    value: &str,
) -> Option<(&'a str, Option<&'a str>)> {
    if let Some(slider) = slider.filter(|slider| slider.controls(name))
        && let Some(stop) = slider.index_of(value)
    {
        return Some((slider.label(), Some(&slider.stops[stop].label)));
    }
    let control = lesson.control(name)?;
    let choice = control.choices.iter().find(|choice| choice.value == value);
    Some((&control.label, choice.map(|choice| choice.label())))
}

/// Returns the options of a command line that the line `given` lacks, or its last option if there are none. Values
/// are left out, except for numbers and the names of JSON files, because other values may be secret.
fn outline(line: &str, given: &str) -> String {
    let is_word = |word: &str| word.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"-.".contains(&byte));
    let is_harmless = |value: &&str| value.parse::<i64>().is_ok() || (is_word(value) && value.ends_with(".json"));
    let shortened = |option: &str| {
        let mut words = option.split([' ', '=']);
        let name = words.next().filter(|name| is_word(name))?;
        Some(words.next().filter(is_harmless).map_or(format!("--{name}"), |value| format!("--{name} {value}")))
    };
    let options = Vec::from_iter(line.split(" --").skip(1).map(str::trim));
    let is_new = |option: &&str| given.split(" --").all(|old| old != *option);
    let mut named = Vec::from_iter(options.iter().copied().filter(is_new).take(OPTIONS_MAX));
    if named.is_empty() {
        named.extend(options.last());
    }
    Vec::from_iter(named.into_iter().filter_map(shortened)).join(" ")
}

/// Returns the label of a command line that has this outline.
pub fn command_label(outline: &str) -> String {
    // Translators: The options are those of a command line, such as "--partitions 6".
    tr!("Run with {options}", options = outline)
}

/// Returns the label of a selection in the storage view, such as `offset:17/3`.
fn query_label(query: &str) -> String {
    match query.split('/').next().and_then(|target| target.split_once(':')) {
        Some(("offset", offset)) => tr!("Look up offset {offset}"),
        Some((_, timestamp)) => tr!("Look up timestamp {timestamp}"),
        None if query.parse::<u64>().is_ok() => tr!("Look up offset {offset}", offset = query),
        None => tr!("Select" as "action").to_owned(),
    }
}

/// Returns the name of an action's target, such as "A" or "broker 1".
fn target_name(offer: &Offered, subject: &Subject) -> Option<String> {
    Some(match offer.target()? {
        ("consumer" | "producer", name) => subject.label(name).to_owned(),
        ("partition", name) => name.to_owned(),
        (kind, name) => format!("{kind} {name}"),
    })
}

/// Returns an action's label and target for use outside the picture. The target is empty if the label is unambiguous.
pub fn words_and_target(offer: &Offered, offers: &[Offered], subject: &Subject) -> (String, String) {
    // Use the longest label. For example, a button may say "Send fare" while the menu only says "Send".
    let same = offers.iter().filter(|other| other.action == offer.action && other.id.verb == offer.id.verb);
    let words = same.map(|other| &other.words).max_by_key(|words| words.len()).unwrap_or(&offer.words);
    let has_rival = offers.iter().any(|other| other.words == *words && other.action != offer.action);
    let is_on_process = matches!(offer.target(), Some(("consumer" | "producer" | "broker", _)));
    // A countdown needs no target, and the label of a board action already includes its target.
    let needs_target =
        (has_rival || is_on_process) && !matches!(offer.action, Action::Skip(_) | Action::View(ViewChange::Board(_)));
    let target = if needs_target { target_name(offer, subject) } else { None };
    (words.clone(), target.unwrap_or_default())
}

/// Formats a time or a size with its unit. Other values are returned unchanged.
fn with_unit(name: &str, value: &str) -> String {
    let is_size = name.ends_with(".memory") || name.ends_with(".bytes") || name.ends_with("batch.size");
    match value.trim_end_matches(" us").parse::<u64>() {
        Ok(micros) if value.ends_with(" us") => messages::short_duration(micros),
        Ok(bytes) if is_size => messages::bytes(bytes),
        _ => value.to_owned(),
    }
}

pub fn kind_of(action: &Action) -> MoveKind {
    match action {
        Action::Run(_) | Action::Insert(_) => MoveKind::Command,
        Action::Skip(_) | Action::Seek(..) => MoveKind::Time,
        Action::Set(..) => MoveKind::Setting,
        _ => MoveKind::Choice,
    }
}

/// Returns the actions that still apply. A setting change is omitted if a later action overrides it.
pub fn in_force(moves: &[MadeMove]) -> Vec<&MadeMove> {
    let name = |place: usize| moves[place].switch().map(|(name, _)| name);
    let stays = |place: &usize| name(*place).is_none() || (place + 1..moves.len()).all(|it| name(it) != name(*place));
    (0..moves.len()).filter(stays).map(|place| &moves[place]).collect()
}

/// Summarizes the most recent actions, such as "Send × 3, Kill broker 1".
pub fn summary(moves: &[&MadeMove]) -> String {
    summary_of_labels(&Vec::from_iter(moves.iter().map(|made| made.label.clone())))
}

pub fn summary_of_labels(labels: &[String]) -> String {
    let counted = |same: &[String]| match same.len() {
        1 => same[0].clone(),
        count => format!("{} × {count}", same[0]),
    };
    let labels: Vec<String> = labels.chunk_by(String::eq).map(counted).collect();
    let skipped = labels.len().saturating_sub(NAMED_MAX);
    format!("{}{}", if skipped > 0 { "… " } else { "" }, labels[skipped..].join(", "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_command_is_named_by_its_new_options_and_never_by_a_secret() {
        let given = "tool --topic a --partitions 8";
        for (line, label) in [
            (given, "Run with --partitions 8"),
            ("tool --topic a --partitions 12", "Run with --partitions 12"),
            ("tool --file current.json --execute", "Run with --file current.json --execute"),
            ("tool --add-config ssl.key.password=hunter2", "Run with --add-config"),
            ("tool --password=hunter2", "Run with --password"),
            ("echo hunter2", "Command"),
        ] {
            let made = MadeMove::typed(line, given);
            assert_eq!(made.label, label);
            assert!(!made.written.contains("hunter2"));
        }
    }

    #[test]
    fn a_lookup_is_named_in_words() {
        assert_eq!(query_label("offset:50604/3"), "Look up offset 50604");
    }
}
