//! Converts names from logs to valid names that are not reserved in figure text.
//! Figure text is the small language in which an author describes a simulation and its picture.

use std::collections::BTreeSet;

/// The maximum name length. It leaves space for a prefix and a number within the limit of 64 characters.
const LENGTH_MAX: usize = 57;

/// The names used in one figure. They must be unique, because actions identify topics and clients only by name.
#[derive(Default)]
pub struct Names {
    taken: BTreeSet<String>,
    /// The names that differ from those in the logs.
    pub changed: Vec<String>,
}

impl Names {
    /// Reserves an unused name that is similar to `wanted`, and returns it in quotes.
    pub fn claim(&mut self, wanted: &str) -> String {
        let stem = plain(wanted);
        let (mut name, mut number) = (stem.clone(), 1);
        while !self.taken.insert(name.clone()) {
            number += 1;
            name = format!("{stem}_{number}");
        }
        let quoted = format!("\"{name}\"");
        self.changed.extend((name != wanted).then_some(name));
        quoted
    }
}

/// Converts a name to a valid topic name. The result never matches a broker, the cluster or an internal topic.
pub fn plain(name: &str) -> String {
    let allowed = |sign: char| if sign.is_ascii_alphanumeric() || "._".contains(sign) { sign } else { '-' };
    let name: String = name.chars().take(LENGTH_MAX).map(allowed).collect();
    let letters = name.replace(|sign: char| !sign.is_ascii_alphabetic(), "").to_ascii_lowercase();
    let is_reserved = matches!(letters.as_str(), "" | "broker" | "cluster") || name.starts_with("__");
    if is_reserved { format!("my-{name}") } else { name }
}
