//! Checks that a plain picture explains with its shapes, and not with text.

use std::collections::BTreeSet;

use picture::{Severity, Text};

use super::screen::{Breach, Screen, own_id, texts, words};

/// The most words below the headline, besides names, keys, values and numbers.
const WORDS_MAX: usize = 25;
/// These views are documents: their text is what they show.
const TEXTUAL_VIEWS: [&str; 2] = ["sequence", "sizing"];
/// It shows the values of the switches that have no room.
const VALUES: &str = "values";
const UNITS: [&str; 10] = ["s", "ms", "min", "h", "d", "B", "KiB", "MiB", "GiB", "MB"];

/// `case` is the figure's source, which has the names, keys and values.
pub fn check(case: &str, screen: &Screen<'_>) -> Vec<Breach> {
    let is_plain = screen.subject.layers.as_ref().is_some_and(Vec::is_empty) && !screen.subject.options.shows_details;

    // What an explanation of a harm depends on is shown in any form.
    let is_troubled = screen.picture.headline.as_ref().is_some_and(|headline| headline.severity == Severity::Bad);
    if !is_plain || is_troubled || TEXTUAL_VIEWS.contains(&screen.view) {
        return Vec::new();
    }

    // A word that labels several things of one kind is read only once.
    let names = BTreeSet::from_iter(words(case));
    let is_word = |word: &&str| {
        let is_number = word.chars().any(|sign| sign.is_ascii_digit());
        let is_name = names.contains(word) || word.contains(['…', '.']) || word.ends_with("Exception");
        word.chars().count() > 1 && !is_number && !is_name && !UNITS.contains(word)
    };
    let is_header = |id: &str| ["outcome", "subline"].contains(&id) || id.starts_with("caption:") || id == VALUES;
    let body = screen.items.iter().filter(|item| !is_header(own_id(item)));
    let lines = Vec::from_iter(body.flat_map(|item| texts(item)).map(Text::content));
    let phrases = BTreeSet::from_iter(lines.iter().map(|line| Vec::from_iter(words(line).filter(is_word))));
    let count: usize = phrases.iter().map(Vec::len).sum();
    let listed = || Vec::from_iter(phrases.iter().map(|phrase| phrase.join(" "))).join(" | ");
    Vec::from_iter((count > WORDS_MAX).then(|| ("too many words", format!("{count}: {}", listed()))))
}
