//! Writes the selected switch values into a figure's text, because a script always uses the first value of a switch.
//! A switch is an option with several values, such as `acks=1 | all`, from which the reader chooses.

use std::ops::Range;

use super::editing::Lines;
use super::line::next_term;
use crate::syntax::{INVISIBLE, Term};

/// Moves the selected value of each switch to the front, and reorders the values in `expect` lines to match.
///
/// An exercise is returned unchanged, because its questions and goals start from the first values.
pub fn with_choices(text: &str, choices: &[usize]) -> String {
    let Some(figure) = crate::parse(text).ok().filter(|figure| !figure.is_exercise()) else { return text.to_owned() };
    // Normalize the text as the parser does, so that the parser's line and column numbers are valid.
    let mut lines = Lines::new(&text.replace("\r\n", "\n").replace(['\r', '\u{2028}'], "\n").replace(INVISIBLE, ""));
    for term in figure.statements.iter().flat_map(|statement| &statement.terms) {
        let chosen = term.switch.and_then(|switch| choices.get(switch)).filter(|chosen| **chosen > 0);
        let line = &mut lines.0[term.place.line - 1];
        if let Some(swapped) = chosen.and_then(|chosen| swap_with_first(line, term, *chosen)) {
            *line = swapped;
        }
    }
    lines.text()
}

/// Swaps the value at `index` with the first value, so that `acks=1 | all` becomes `acks=all | 1`.
fn swap_with_first(line: &str, term: &Term, index: usize) -> Option<String> {
    let first = value_span(line, term, 0)?;
    let mut swapped = line.to_owned();

    // The numbers that the dots in `1|..|8` stand for have no text of their own, so the whole list is written out.
    let whole = first.start..value_span(line, term, term.values.len() - 1)?.end;
    if line.get(whole.clone())?.split('|').any(|value| value.trim().starts_with("..") || value.trim() == "…") {
        let mut values = Vec::from_iter(term.values.iter().map(|value| value.text.as_str()));
        values.swap(0, index);
        swapped.replace_range(whole, &values.join("|"));
        return Some(swapped);
    }
    let chosen = value_span(line, term, index)?;
    swapped.replace_range(chosen.clone(), line.get(first.clone())?);
    swapped.replace_range(first, line.get(chosen)?);
    Some(swapped)
}

/// Returns the byte range in `line` of one alternative value, such as `all` in `acks=1 | all`.
fn value_span(line: &str, term: &Term, index: usize) -> Option<Range<usize>> {
    let start_of = |index: usize| Some(line.char_indices().nth(term.values.get(index)?.place.column - 1)?.0);
    let start = start_of(index)?;
    let end = match start_of(index + 1) {
        Some(next) => start + line.get(start..next)?.rsplit_once('|')?.0.trim_end().len(),
        None => next_term(line, start)?.span.end,
    };
    Some(start..end)
}
