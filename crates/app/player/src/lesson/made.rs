//! Records an action (a move) that was taken toward a goal, and describes it in English.

use course::{Lesson, Move, Slider};
use messages::tr;
use moves::actions::Verb;
use moves::variation;
use picture::Action;
use serde::{Deserialize, Serialize};
use views::{Press, Subject};

use crate::offered::Offered;

/// Verbs that take a direct object, as in "killed broker 1", with their past tense and past participle.
const VERBS: [(Verb, &str, &str); 13] = [
    (Verb::Kill, "killed", "killed"),
    (Verb::Stop, "stopped", "stopped"),
    (Verb::Start, "started", "started"),
    (Verb::Isolate, "isolated", "isolated"),
    (Verb::Reconnect, "reconnected", "reconnected"),
    (Verb::Crash, "crashed", "crashed"),
    (Verb::Restart, "restarted", "restarted"),
    (Verb::Freeze, "froze", "frozen"),
    (Verb::Unfreeze, "resumed", "resumed"),
    (Verb::Close, "closed", "closed"),
    (Verb::Leave, "shut down", "shut down"),
    (Verb::SlowDown, "slowed down", "slowed down"),
    (Verb::Rewind, "rewound", "rewound"),
];
/// The maximum number of actions listed in one sentence or label.
const NAMED_MAX: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MoveKind {
    Setting,
    Command,
    /// A command from outside the picture. Its text is not kept, because it may contain a secret.
    Typed,
    /// Waiting, skipping ahead or moving the playhead.
    Time,
    /// An action that changes only the picture and not the simulation, such as selecting an item.
    Choice,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MadeMove {
    pub kind: MoveKind,
    /// The action as written in a goal's solution. A terminal command is stored as just `$`.
    pub written: String,
    /// A short label, such as "Crash A".
    pub label: String,
    /// The action in the past tense, such as "crashed A". This field and `state` are empty if only a label exists.
    deed: String,
    /// The action in the passive voice, such as "A is crashed".
    state: String,
}

impl MadeMove {
    pub fn typed() -> MadeMove {
        MadeMove::quoted(MoveKind::Typed, "$", "Command")
    }

    pub fn pressed(offer: &Offered, offers: &[Offered], subject: &Subject) -> MadeMove {
        // A button and a menu entry may have different ids for the same action. The id of a click on a board is not
        // used, because the effect of that click depends on the selected tile.
        let is_second_tap = |it: &Offered| matches!(it.action, Action::Board(_)) && Press::CLICK.begins(it.id.verb);
        let offer = offers.iter().rfind(|it| it.action == offer.action && !is_second_tap(it)).unwrap_or(offer);
        let id = offer.id.to_string();
        let (words, target) = words_and_target(offer, offers, subject);
        let labelled = |label: &str| MadeMove::quoted(kind_of(&offer.action), &id, label);
        match VERBS.iter().find(|(verb, ..)| verb.id() == offer.id.verb).zip(target_name(offer, subject)) {
            Some(((_, past, participle), object)) => MadeMove {
                deed: format!("{past} {object}"),
                state: format!("{object} is {participle}"),
                ..labelled(format!("{words} {target}").trim_end())
            },
            None if target.is_empty() => labelled(&words),
            None => labelled(&format!("{words} ({target})")),
        }
    }

    pub fn setting(lesson: &Lesson, slider: Option<&Slider>, name: &str, value: &str) -> MadeMove {
        let kind = if name == views::QUERY { MoveKind::Choice } else { MoveKind::Setting };
        let written = format!("{name}={value}");
        let slider = slider.filter(|slider| slider.controls(name));
        let stop = slider.and_then(|it| Some((it.label(), it.stops[it.index_of(value)?].label.as_str())));
        let amount = with_unit(name, value);
        let choice = lesson.control(name).map(|control| {
            let choice = control.choices.iter().find(|choice| choice.value == value);
            (control.label.as_str(), choice.map_or(amount.as_str(), |choice| choice.label()))
        });
        let Some((label, chosen)) = stop.or(choice) else {
            return MadeMove::quoted(kind, &written, &variation::title(name, &amount));
        };
        let deed = format!("set “{label}” to {chosen}");
        let state = format!("“{label}” is {chosen}");
        MadeMove { kind, written, label: tr!("{label}: {value}", value = chosen), deed, state }
    }

    pub(super) fn quoted(kind: MoveKind, written: &str, label: &str) -> MadeMove {
        let deed = String::new();
        let state = String::new();
        MadeMove { kind, written: written.to_owned(), label: label.to_owned(), deed, state }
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
    let needs_target = (has_rival || is_on_process) && !matches!(offer.action, Action::Skip(_) | Action::Board(_));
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
        Action::Set(name, _) if name != views::QUERY => MoveKind::Setting,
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
    let skipped = labels.len().saturating_sub(2 * NAMED_MAX);
    format!("{}{}", if skipped > 0 { "… " } else { "" }, labels[skipped..].join(", "))
}

/// Describes how the lesson's solution differs from the learner's solution. `lead` starts the sentence about the
/// lesson. The sentences are in English and need a verb for each action, so the result is `None` if a verb is missing.
pub fn difference(own: &[MadeMove], written: &[MadeMove], lead: &str) -> Option<String> {
    let only = |moves: &[MadeMove], others: &[MadeMove], words: fn(&MadeMove) -> &String| {
        let others = in_force(others);
        let mut found = Vec::new();
        for made in in_force(moves).into_iter().filter(|made| made.changes_run()) {
            let is_shared = others.iter().any(|it| it.written == made.written);
            if !is_shared && !found.contains(&words(made)) {
                found.push(words(made));
            }
        }
        (!found.is_empty()).then(|| units::list_at_most(found, NAMED_MAX))
    };
    let has_words = own.iter().chain(written).all(|made| !made.changes_run() || !made.deed.is_empty());
    Some(match (only(own, written, |made| &made.deed), only(written, own, |made| &made.state)) {
        (Some(deeds), Some(states)) if has_words => format!("You {deeds}. {lead}, {states} instead."),
        (Some(deeds), None) if has_words => format!("You also {deeds}. {lead}, that action is not used."),
        (None, Some(states)) if has_words => format!("You needed fewer actions. {lead}, {states} as well."),
        _ => return None,
    })
}
