//! Finds the target of a note that quotes words which only an earlier release drew.
//!
//! `aliases.txt` pairs each such phrase with today's phrase. If a picture draws today's phrase, its values are filled
//! into the released phrase, and the note is compared with the result. A note therefore appears only in the situations
//! in which the earlier release would have drawn it.

use picture::{Item, Part};

use super::phrase::{self, SEPARATORS};
use super::target::{PHRASE_MIN, in_run, words};

const TABLE: &str = include_str!("aliases.txt");
/// The length of the longest target that can be a label, in bytes. Matching placeholders is slow for long text.
const TARGET_LENGTH_MAX: usize = 160;
/// The maximum number of words in a phrase, including its values.
const WORDS_MAX: usize = 20;

/// The item that has replaced a released label.
pub struct Successor<'a> {
    pub item: &'a Item,
    /// The line with today's words, or `None` if the alias names the whole item.
    pub line: Option<&'a Part>,
}

/// A released phrase and one of its replacements.
struct Alias {
    /// In simplified form.
    released: String,
    replacement: Replacement,
}

enum Replacement {
    /// Today's phrase, in simplified form.
    Phrase(String),
    /// The start of an item's id.
    Item(&'static str),
}

/// How much of a released phrase a note quotes.
#[derive(Clone, Copy)]
enum Quote {
    Whole,
    Part,
}

/// A drawn word, in simplified form.
struct Word<'a> {
    line: &'a Part,
    text: String,
    /// Whether the word starts its line, follows a separator, or starts the time of a countdown.
    starts_clause: bool,
}

/// Returns the item that an earlier release labelled with `target`. Whole phrases are preferred to parts of phrases.
pub fn find<'a>(items: &[&'a Item], target: &str) -> Option<Successor<'a>> {
    if !(PHRASE_MIN..=TARGET_LENGTH_MAX).contains(&target.len()) {
        return None;
    }
    let wanted = phrase::literal(target);
    let aliases = related_to(&wanted);
    if aliases.is_empty() {
        return None;
    }
    let drawn = Vec::from_iter(items.iter().map(|item| (*item, words_of(item))));
    [Quote::Whole, Quote::Part].into_iter().find_map(|quote| {
        aliases
            .iter()
            .find_map(|alias| drawn.iter().find_map(|(item, words)| alias.successor(item, words, &wanted, quote)))
    })
}

/// Returns the aliases whose released phrase has a word in common with `wanted`. A note whose target is not drawn yet
/// is looked up for every picture, so the other aliases are dropped early.
fn related_to(wanted: &str) -> Vec<Alias> {
    // A word must match a whole word of the target, but digits and signs may appear anywhere in it.
    let is_shared = |word: &str| {
        if word.contains(char::is_alphabetic) {
            wanted.split(' ').any(|own| own == word)
        } else {
            wanted.contains(word)
        }
    };

    // Each row of the table has a released phrase and its replacements. Each replacement becomes one alias.
    let mut aliases = Vec::new();
    let rows = TABLE.lines().filter(|line| !line.starts_with("//")).filter_map(|line| line.split_once(" => "));
    for (released, replacements) in rows {
        let released = phrase::simplified(released);
        if !phrase::fixed_parts(&released).flat_map(str::split_whitespace).any(is_shared) {
            continue;
        }
        for replacement in replacements.split(" | ").filter(|replacement| *replacement != "(none)") {
            let replacement = match replacement.strip_prefix('@') {
                Some(id) => Replacement::Item(id),
                None => Replacement::Phrase(phrase::simplified(replacement)),
            };
            aliases.push(Alias { released: released.clone(), replacement });
        }
    }
    aliases
}

/// Returns the words of all lines of an item, because a phrase may be wrapped.
fn words_of(item: &Item) -> Vec<Word<'_>> {
    let mut all = Vec::new();
    for line in &item.parts {
        for clause in words(line).unwrap_or_default().split(SEPARATORS).map(phrase::literal) {
            for (index, text) in clause.split_whitespace().enumerate() {
                all.push(Word { line, text: text.to_owned(), starts_clause: index == 0 || text == "in" });
            }
        }
    }
    all
}

fn joined(words: &[Word<'_>]) -> String {
    Vec::from_iter(words.iter().map(|word| word.text.as_str())).join(" ")
}

impl Alias {
    /// Returns the place in `item` where the earlier release would have drawn `wanted`.
    fn successor<'a>(&self, item: &'a Item, words: &[Word<'a>], wanted: &str, quote: Quote) -> Option<Successor<'a>> {
        match &self.replacement {
            Replacement::Phrase(current) => {
                let line = self.line_with(current, words, wanted, quote)?;
                Some(Successor { item, line: Some(line) })
            }
            Replacement::Item(id) => {
                let is_target = in_run(&item.id).1.starts_with(id) && quote.matches("", &self.released, "", wanted);
                is_target.then_some(Successor { item, line: None })
            }
        }
    }

    /// Returns the line on which the phrase `current` starts, if `wanted` quotes its released wording.
    fn line_with<'a>(&self, current: &str, words: &[Word<'a>], wanted: &str, quote: Quote) -> Option<&'a Part> {
        // Most items lack the phrase's fixed words, so they are rejected before the slow search.
        let whole = joined(words);
        if !phrase::fixed_parts(current).all(|part| whole.contains(part)) {
            return None;
        }

        // Try every sequence of consecutive words, shortest first.
        let is_single_word = !current.contains(' ');
        for count in 1..=WORDS_MAX {
            for (start, sequence) in words.windows(count).enumerate() {
                let before = &words[..start];
                let after = &words[start + count..];

                // A single word must fill a clause, so that "Waiting" is not found in "Waiting for a leader".
                let is_clause = sequence[0].starts_clause && after.first().is_none_or(|next| next.starts_clause);
                if is_single_word && !is_clause {
                    continue;
                }

                // Fill the drawn values into the released phrase, and compare the result with the note's target.
                let text = joined(sequence);
                let Some(values) = phrase::values(current, &text) else { continue };
                if quote.matches(&joined(before), &phrase::filled(&self.released, values), &joined(after), wanted) {
                    return Some(sequence[0].line);
                }
            }
        }
        None
    }
}

impl Quote {
    /// Whether `wanted` quotes the released phrase. A partial quote may include the text before and after the phrase.
    fn matches(self, before: &str, released: &str, after: &str, wanted: &str) -> bool {
        match self {
            Quote::Whole => phrase::values(released, wanted).is_some() && phrase::contains("", released, "", wanted),
            Quote::Part => phrase::contains(before, released, after, wanted),
        }
    }
}
