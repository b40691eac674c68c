//! Compares text with phrases that have placeholders, such as `Held at {offset}`.
//! All comparisons use the form that [`simplified`] returns.

/// The characters between the clauses of a label, as in "Slow · lag 3".
pub const SEPARATORS: [char; 7] = [',', ':', '(', ')', '=', '·', '\u{a0}'];

/// The name of a placeholder, and the text that stands in its place.
pub type Value<'a> = (&'a str, &'a str);

/// Returns a phrase in lowercase, with single spaces and without separators.
pub fn simplified(phrase: &str) -> String {
    let spaced = phrase.to_ascii_lowercase().replace(SEPARATORS, " ");
    Vec::from_iter(spaced.split_whitespace()).join(" ")
}

/// Simplifies text that an author may have written, whose braces must not be read as placeholders.
pub fn literal(text: &str) -> String {
    simplified(&text.replace(['{', '}'], " "))
}

/// Returns the text before, between and after the placeholders.
pub fn fixed_parts(phrase: &str) -> impl Iterator<Item = &str> {
    phrase.split(['{', '}']).step_by(2)
}

/// Splits a phrase into the text before its first placeholder, the placeholder's name, and the remaining phrase.
fn at_placeholder(phrase: &str) -> Option<(&str, &str, &str)> {
    let (fixed, opened) = phrase.split_once('{')?;
    let (name, remaining) = opened.split_once('}')?;
    Some((fixed, name, remaining))
}

/// Returns the values that turn `phrase` into `text`, in their order, or `None` if no values do.
pub fn values<'a>(phrase: &'a str, text: &'a str) -> Option<Vec<Value<'a>>> {
    let Some((fixed, name, remaining)) = at_placeholder(phrase) else { return (phrase == text).then(Vec::new) };
    let text = text.strip_prefix(fixed)?;
    (1..=text.len()).find_map(|length| {
        let (value, after) = text.split_at_checked(length)?;
        let mut values = values(remaining, after)?;
        values.insert(0, (name, value));
        Some(values)
    })
}

/// Replaces each placeholder with the next value of the same name. A placeholder without a value stays.
pub fn filled(phrase: &str, mut values: Vec<Value<'_>>) -> String {
    let Some((fixed, name, remaining)) = at_placeholder(phrase) else { return phrase.to_owned() };
    let value = match values.iter().position(|(own, _)| *own == name) {
        Some(index) => values.remove(index).1.to_owned(),
        None => format!("{{{name}}}"),
    };
    format!("{fixed}{value}{}", filled(remaining, values))
}

/// Whether `wanted` is a sequence of whole words that overlaps `phrase`, which stands between `before` and `after`.
/// A placeholder matches any text, so the sequence must include a word without a placeholder.
pub fn contains(before: &str, phrase: &str, after: &str, wanted: &str) -> bool {
    let words = Vec::from_iter([before, phrase, after].into_iter().flat_map(str::split_whitespace));
    let phrase_start = before.split_whitespace().count();
    let phrase_end = phrase_start + phrase.split_whitespace().count();
    (1..=wanted.split(' ').count()).any(|length| {
        words.windows(length).enumerate().any(|(start, sequence)| {
            let overlaps = start < phrase_end && start + length > phrase_start;
            let has_fixed_word = sequence.iter().any(|word| !word.contains('{'));
            overlaps && has_fixed_word && values(&sequence.join(" "), wanted).is_some()
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_move_from_one_wording_to_another() {
        let found = values("broker {id} is at {} of {}", "broker 2 is at 5 of 1 000").unwrap();
        assert_eq!(filled("{} of {} on {id} since {time}", found), "5 of 1 000 on 2 since {time}");
        assert_eq!(values("waits at {offset}", "waits at "), None);
        assert_eq!(values("{name} joins", "zoë joins"), Some(vec![("name", "zoë")]));
    }

    #[test]
    fn a_part_of_a_phrase_needs_whole_words_and_a_fixed_word() {
        let phrase = simplified("Gave up {partitions}");
        for (wanted, is_found) in
            [("Slow · gave", true), ("up P0, P1", true), ("Slow", false), ("ave up", false), ("P0", false)]
        {
            assert_eq!(contains("slow", &phrase, "", &literal(wanted)), is_found, "{wanted}");
        }
    }
}
