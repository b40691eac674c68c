//! Brace expansion: `{1..5}`, `{01..10..2}`, `{a..e}` and `{a,b}`.

use crate::interrupt::Interrupt;
use crate::limits::{WORDS_MAX, check, check_text};
use crate::syntax::{Piece, Word};

/// Every way to choose a text for each pair of braces in a word. A word without braces has one, which is empty.
pub(super) fn combinations(word: &Word) -> Result<Vec<Vec<String>>, Interrupt> {
    let mut combinations: Vec<Vec<String>> = vec![Vec::new()];
    for part in &word.0 {
        let Piece::Braces(inside) = &part.piece else { continue };
        let choices = choices(inside)?;
        check(combinations.len().saturating_mul(choices.len()), WORDS_MAX, "words in one command")?;
        let (mut longer, mut bytes) = (Vec::new(), 0);
        for before in &combinations {
            for choice in &choices {
                bytes += before.iter().chain([choice]).map(|text| text.len() + 1).sum::<usize>();
                check_text(bytes)?;
                longer.push(before.iter().chain([choice]).cloned().collect());
            }
        }
        combinations = longer;
    }
    Ok(combinations)
}

fn choices(inside: &str) -> Result<Vec<String>, Interrupt> {
    if inside.contains(',') {
        return Ok(inside.split(',').map(str::to_string).collect());
    }
    let unchanged = || Ok(vec![format!("{{{inside}}}")]);
    let (first, last, step) = match inside.split("..").collect::<Vec<_>>()[..] {
        [first, last] => (first, last, Some(1)),
        [first, last, step] => (first, last, step.parse::<i32>().ok()),
        _ => return unchanged(),
    };
    let letter = |text: &str| text.parse::<char>().ok().filter(char::is_ascii_alphabetic).map(|letter| letter as i64);
    let numbers = first.parse::<i64>().ok().zip(last.parse::<i64>().ok());
    let (Some((from, to)), Some(step)) = (numbers.or(letter(first).zip(letter(last))), step) else {
        return unchanged();
    };
    let step = u64::from(step.unsigned_abs().max(1));
    let steps = from.abs_diff(to) / step;
    check(usize::try_from(steps).unwrap_or(usize::MAX), WORDS_MAX, "words in one command")?;
    let is_padded = [first, last].iter().any(|end| end.len() > 1 && end.starts_with('0'));
    let width = if is_padded { first.len().max(last.len()) } else { 0 };
    check(width, usize::from(u8::MAX), "digits in a number")?;
    let text = |index: u64| {
        let value = from + (index * step) as i64 * if to < from { -1 } else { 1 };
        if numbers.is_some() { format!("{value:0width$}") } else { char::from(value as u8).to_string() }
    };
    Ok((0..=steps).map(text).collect())
}
