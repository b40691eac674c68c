//! Plurals and lists.

use crate::{Unsigned, grouped};

/// "1 record", "2,048 batches", "3 index entries".
pub fn count(number: impl Unsigned, noun: &str) -> String {
    grouped(number) + " " + &plural(number, noun)
}

/// A regular noun in the form that goes with `number`: "broker" or "brokers".
pub fn plural(number: impl Unsigned, noun: &str) -> String {
    if number.widen() == 1 { noun.to_owned() } else { pluralize(noun) }
}

fn pluralize(noun: &str) -> String {
    match noun.as_bytes() {
        // The "ch" of "epoch" sounds like "k".
        [.., b'o', b'c', b'h'] | [.., b'a' | b'e' | b'o' | b'u', b'y'] => [noun, "s"],
        [.., b's' | b'x'] | [.., b'c' | b's', b'h'] => [noun, "es"],
        [stem @ .., b'y'] => [&noun[..stem.len()], "ies"],
        _ => [noun, "s"],
    }
    .concat()
}

/// The wording that agrees with `number`, for verbs and irregular nouns: `agree(n, "is", "are")`.
pub fn agree<'a>(number: impl Unsigned, one: &'a str, many: &'a str) -> &'a str {
    if number.widen() == 1 { one } else { many }
}

/// "a", "a and b", "a, b and c". No items give an empty string.
pub fn list(items: impl IntoIterator<Item = impl ToString>) -> String {
    list_at_most(items, usize::MAX)
}

/// A list that names `named_max` items and counts the others: "a, b and 3 more".
pub fn list_at_most(items: impl IntoIterator<Item = impl ToString>, named_max: usize) -> String {
    join(&mut items.into_iter().map(|item| item.to_string()), named_max, "and")
}

/// "a, b or c".
pub fn alternatives(items: impl IntoIterator<Item = impl ToString>) -> String {
    join(&mut items.into_iter().map(|item| item.to_string()), usize::MAX, "or")
}

/// Takes a trait object so that it is compiled once.
fn join(items: &mut dyn Iterator<Item = String>, named_max: usize, conjunction: &str) -> String {
    let mut named: Vec<String> = items.take(named_max).collect();
    let more = items.count();
    let last = if more > 0 { grouped(more) + " more" } else { named.pop().unwrap_or_default() };
    if named.is_empty() { last } else { format!("{} {conjunction} {last}", named.join(", ")) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_agree_with_their_number() {
        assert_eq!([0_u32, 1, 2_048].map(|number| count(number, "batch")), ["0 batches", "1 batch", "2,048 batches"]);
        assert_eq!([0_u32, 1, 2].map(|number| agree(number, "is", "are")), ["are", "is", "are"]);
        let plurals = ["record", "key", "retry", "epoch", "hash", "index", "process"].map(pluralize);
        assert_eq!(plurals, ["records", "keys", "retries", "epochs", "hashes", "indexes", "processes"]);
    }

    #[test]
    fn lists_end_with_a_conjunction() {
        assert_eq!([0, 1, 2, 3].map(|last| list(1..=last)), ["", "1", "1 and 2", "1, 2 and 3"]);
        assert_eq!([2, 1_002].map(|last| list_at_most(1..=last, 2)), ["1 and 2", "1, 2 and 1,000 more"]);
        assert_eq!(alternatives(["a", "b", "c"]), "a, b or c");
    }
}
