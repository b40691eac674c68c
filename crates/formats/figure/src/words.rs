//! The text that an author adds to a picture with `heading`, `note` and `sides` lines.

use std::rc::Rc;

use crate::chart::Chart;
use crate::limits;
use crate::names::is_one_of;
use crate::problem::Reporter;
use crate::syntax::prose::Prose;
use crate::variants::Titles;

/// The heading, notes and labels that the author adds to a picture.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Words {
    /// The text that replaces the view's headline. It is empty for `heading none`.
    pub heading: Option<String>,
    pub notes: Vec<Note>,
    /// The names of the sides of a comparison. Empty unless the figure has a `sides` line.
    pub sides: Vec<String>,
    pub titles: Titles,
    /// The key that an open question is about.
    pub asked_key: Option<String>,
    /// The chart below the picture.
    pub chart: Option<Rc<Chart>>,
}

impl Words {
    /// Whether the picture has the view's own headline. A heading replaces it, except that the result of the reader's
    /// switch is reported below the heading. `heading none` always hides it.
    pub fn shows_headline(&self, follows_switch: bool) -> bool {
        self.heading.as_ref().is_none_or(|heading| follows_switch && !heading.is_empty())
    }
}

/// A text callout that points to an item in the picture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The name of the item, as the author wrote it, such as `broker-2`.
    pub target: String,
    pub text: String,
    /// If the figure shows several simulations side by side, the index of the one that shows the note. Defaults to the
    /// first one in which the target is drawn.
    pub side: Option<usize>,
    pub line: usize,
    pub column: usize,
}

/// Collects the heading and notes that precede the first step, and those within `step`.
pub fn of(prose: &[Prose], step: Option<usize>) -> Words {
    let mut words = Words { sides: shown_sides(prose, step).to_vec(), ..Words::default() };
    let is_shown = |index: usize| index == 0 || Some(index - 1) == step;
    let sections = prose.split(Prose::starts_section).enumerate().filter(|(index, _)| is_shown(*index));
    for line in sections.flat_map(|(_, lines)| lines) {
        if line.keyword == "heading" {
            let is_hidden = !line.text.is_quoted && is_one_of(&line.text.text, "none");
            words.heading = Some(if is_hidden { String::new() } else { line.text.text.clone() });
        }
        words.notes.extend(notes(line));
    }
    words
}

fn notes(line: &Prose) -> Vec<Note> {
    let (Some(subject), texts) = (&line.subject, &line.text.items) else { return Vec::new() };
    let mut notes = Vec::new();
    for (side, text) in texts.iter().enumerate().filter(|(_, text)| !text.trim().is_empty()) {
        notes.extend(subject.items.iter().take(limits::NOTES + 1).map(|target| Note {
            target: target.clone(),
            text: text.clone(),
            side: (texts.len() > 1).then_some(side),
            line: subject.place.line,
            column: subject.place.column,
        }));
    }
    notes
}

pub fn sides(prose: &[Prose]) -> &[String] {
    prose.iter().rfind(|line| line.keyword == "sides").map_or(&[], |line| &line.text.items)
}

/// Returns the names of the sides in the picture of `step`. Names below a question or a goal wait for its answer.
fn shown_sides(prose: &[Prose], step: Option<usize>) -> &[String] {
    let above = prose.iter().rposition(|line| line.keyword == "sides").unwrap_or(0);
    let sections = prose[..above].iter().filter(|line| line.starts_section());
    let last_task = sections.enumerate().filter(|(_, line)| line.keyword != "step").map(|(index, _)| index).last();
    if last_task <= step { sides(prose) } else { &[] }
}

/// Returns the index of the section that contains a line, or `None` for a line above the first section.
pub fn section_at(prose: &[Prose], line: usize) -> Option<usize> {
    prose.iter().filter(|it| it.starts_section() && it.place.line < line).count().checked_sub(1)
}

/// Validates the `heading`, `note` and `sides` lines. The argument `sides` is 1 if the figure has no `vs`.
pub fn check(prose: &[Prose], sides: usize, report: &mut Reporter) {
    for section in prose.split(Prose::starts_section) {
        let mut note_count = 0;
        for (index, line) in section.iter().enumerate().filter(|(_, line)| line.keyword != "hint") {
            check_texts(line, sides, report);
            note_count += notes(line).len();
            if line.keyword == "note" && note_count > limits::NOTES {
                let message = format!("A figure or a step can have at most {} notes.", limits::NOTES);
                return report.error(line.place.problem(message, "Divide the notes among several steps."));
            }
            if line.keyword != "note" && section[index + 1..].iter().any(|later| later.keyword == line.keyword) {
                let message =
                    format!("This line has no effect, because a later \"{}\" line replaces it.", line.keyword);
                report.warn(line.place.problem(message, "Remove one of them."));
            }
        }
    }
}

fn check_texts(line: &Prose, sides: usize, report: &mut Reporter) {
    let texts = &line.text.items;
    let is_per_side = line.keyword == "sides" || texts.len() > 1;
    let (message, hint) = if is_per_side && sides == 1 {
        (
            "This line needs a \"vs\" comparison, but the figure has none.".to_owned(),
            "Compare two values, as in: producer p acks=1 vs all",
        )
    } else if is_per_side && texts.len() != sides {
        let hint = match line.keyword {
            "sides" => {
                "Write one name for each side, separated by the ASCII comma \",\". A full-width comma is not a \
                 separator."
            }
            _ => "Write one text for each side, with vs between them.",
        };
        let given = units::count(texts.len(), "text");
        (format!("The comparison has {sides} sides, but this line contains {given}."), hint)
    } else if texts.iter().any(|text| text.chars().count() > limits::TEXT_CHARACTERS) {
        let message = format!("Text in the picture can have at most {} characters.", limits::TEXT_CHARACTERS);
        (message, "Move the rest to a caption.")
    } else {
        return;
    };
    report.error(line.place.problem(message, hint));
}

pub fn has_note_on_broker(prose: &[Prose]) -> bool {
    let mut targets = prose.iter().flat_map(|line| &line.subject).flat_map(|subject| &subject.items);
    targets.any(|target| crate::names::broker(target).is_some())
}
