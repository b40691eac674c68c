//! "Did you mean" hints, from the closest valid name.

use engine::edit_distance::{Costs, LEVENSHTEIN};

/// Swapping two adjacent characters counts as one edit.
const TYPING: Costs = Costs { swap: Some(1), ..LEVENSHTEIN };
/// At most this many names are listed in a hint.
const LISTED_MAX: usize = 12;

/// A hint such as `Did you mean "client"?`, or the list of names if none is near.
pub fn hint<'a>(given: &str, allowed: impl IntoIterator<Item = &'a str>) -> String {
    hint_with(given, &Vec::from_iter(allowed), listed)
}

/// Like [`hint`], but it leaves no name out.
pub fn full_hint<'a>(given: &str, allowed: impl IntoIterator<Item = &'a str>) -> String {
    hint_with(given, &Vec::from_iter(allowed), |names| names.join(", "))
}

fn hint_with(given: &str, names: &[&str], list: fn(&[&str]) -> String) -> String {
    match nearest(given, names) {
        Some(name) => format!("Did you mean \"{name}\"?"),
        None => format!("Allowed: {}.", list(names)),
    }
}

/// The names separated by commas, shortened if there are many.
pub fn listed(names: &[&str]) -> String {
    let shown = names.iter().take(LISTED_MAX).copied().collect::<Vec<_>>().join(", ");
    match names.len().checked_sub(LISTED_MAX) {
        Some(more) if more > 0 => format!("{shown} and {more} more"),
        _ => shown,
    }
}

/// The closest name, if it is close enough for a typo.
pub fn nearest<'a>(given: &str, names: &[&'a str]) -> Option<&'a str> {
    // Longer input is not a typo, and the edit distance takes quadratic time.
    if given.is_empty() || given.len() > 64 {
        return None;
    }
    let given = given.to_ascii_lowercase();
    let distances = names.iter().map(|name| (TYPING.distance(&given, &name.to_ascii_lowercase()), *name));
    let (distance, name) = distances.min_by_key(|(distance, _)| *distance)?;
    (distance <= 1 + given.chars().count() / 4).then_some(name)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(given: &str, expected: &str) {
        assert_eq!(hint(given, ["client", "partitions", "seed"]), expected);
    }

    #[test]
    fn a_slip_of_the_finger_finds_its_name() {
        check("cleint", "Did you mean \"client\"?");
        check("Partition", "Did you mean \"partitions\"?");
        check("sed", "Did you mean \"seed\"?");
    }

    #[test]
    fn anything_else_lists_what_is_allowed() {
        check("", "Allowed: client, partitions, seed.");
        check("broker", "Allowed: client, partitions, seed.");
        check(&"c".repeat(10_000), "Allowed: client, partitions, seed.");
    }

    #[test]
    fn a_long_list_is_cut_and_says_so() {
        let names: Vec<String> = (0..15).map(|number| format!("name-{number}")).collect();
        let text = hint("zebra", names.iter().map(String::as_str));
        assert!(text.ends_with("name-11 and 3 more."), "{text}");
    }
}
