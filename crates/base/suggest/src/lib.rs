//! "Did you mean" hints, from the closest valid name.

pub mod edit_distance;

use edit_distance::{Costs, LEVENSHTEIN};

/// Swapping two adjacent characters counts as one edit.
pub const TYPING: Costs = Costs { swap: Some(1), ..LEVENSHTEIN };
/// At most this many names are listed in a hint.
const LISTED_MAX: usize = 12;

/// The hint for a client id that is not near any of the catalogue's, which are too many to list.
pub const CLIENT_IDS: &str =
    "Try java, librdkafka or sarama. The documentation lists every id on the page \"Client libraries\".";

/// A hint for an unknown client id: the nearest of `ids`, or where to find all of them.
pub fn client_hint<'a>(given: &str, ids: impl IntoIterator<Item = &'a str>) -> String {
    did_you_mean(given, &Vec::from_iter(ids)).unwrap_or_else(|| CLIENT_IDS.to_owned())
}

/// A hint such as `Did you mean "client"?`, or the list of names if none is near.
pub fn hint<'a>(given: &str, allowed: impl IntoIterator<Item = &'a str>) -> String {
    hint_with(given, &Vec::from_iter(allowed), listed)
}

/// Like [`hint`], but it leaves no name out.
pub fn full_hint<'a>(given: &str, allowed: impl IntoIterator<Item = &'a str>) -> String {
    hint_with(given, &Vec::from_iter(allowed), |names| names.join(", "))
}

fn hint_with(given: &str, names: &[&str], list: fn(&[&str]) -> String) -> String {
    did_you_mean(given, names).unwrap_or_else(|| format!("Allowed: {}.", list(names)))
}

/// The question alone, if a name is near.
pub fn did_you_mean(given: &str, names: &[&str]) -> Option<String> {
    nearest(given, names).map(|name| format!("Did you mean \"{name}\"?"))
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
    let edits_max = 1 + given.chars().count() / 4;
    let tolerance = Tolerance { costs: TYPING, edits_max, normalize: str::to_ascii_lowercase };
    tolerance.closest(given, names).first().copied()
}

/// How far a typo may be from the name that was meant.
#[derive(Clone, Copy, Debug)]
pub struct Tolerance {
    pub costs: Costs,
    pub edits_max: usize,
    /// Removes the differences that cost nothing, such as case.
    pub normalize: fn(&str) -> String,
}

impl Tolerance {
    /// The names that tie for the smallest tolerated distance, in their order. The caller limits the length of `given`.
    pub fn closest<'a>(self, given: &str, names: &[&'a str]) -> Vec<&'a str> {
        let given = (self.normalize)(given);
        let mut smallest = self.edits_max;
        let mut closest = Vec::new();
        for name in names {
            let distance = self.costs.distance(&given, &(self.normalize)(name));
            if distance < smallest {
                smallest = distance;
                closest.clear();
            }
            if distance == smallest {
                closest.push(*name);
            }
        }
        closest
    }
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
    fn only_the_closest_tolerated_names_are_found() {
        let tolerance = Tolerance { costs: LEVENSHTEIN, edits_max: 2, normalize: str::to_ascii_lowercase };
        assert_eq!(tolerance.closest("ACK", &["racks", "rack", "seed", "acks"]), ["rack", "acks"]);
        assert!(tolerance.closest("ack", &["seed"]).is_empty());
    }

    #[test]
    fn a_long_list_is_cut_and_says_so() {
        let names: Vec<String> = (0..15).map(|number| format!("name-{number}")).collect();
        let text = hint("zebra", names.iter().map(String::as_str));
        assert!(text.ends_with("name-11 and 3 more."), "{text}");
    }
}
