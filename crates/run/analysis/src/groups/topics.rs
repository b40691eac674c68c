//! Abbreviates topic names for small tiles and thin rows.

/// The maximum number of characters that an abbreviation keeps from a name.
const KEPT_MAX: usize = 4;

/// Returns a short prefix for each topic's partition numbers. If there is one topic, the prefix is "P". Otherwise, it
/// is the shortest unique start or end of the topic's name, such as "o-", "paym-" or "…eu-".
pub fn prefixes(topics: &[&str]) -> Vec<String> {
    if topics.len() == 1 {
        return vec!["P".to_owned()];
    }
    let each = |shorten: &dyn Fn(&str) -> String| Vec::from_iter(topics.iter().map(|name| shorten(name) + "-"));
    let starts = (1..=KEPT_MAX).map(|kept| each(&|name| name.chars().take(kept).collect()));
    let ends = (2..=KEPT_MAX).map(|kept| each(&|name| ending(name, kept)));
    let are_distinct = |all: &Vec<String>| ordering::set(all.iter().map(String::as_str)).len() == topics.len();
    starts.chain(ends).find(are_distinct).unwrap_or_else(|| each(&str::to_owned))
}

fn ending(name: &str, kept: usize) -> String {
    match name.chars().count().saturating_sub(kept) {
        0 => name.to_owned(),
        dropped => std::iter::once('…').chain(name.chars().skip(dropped)).collect(),
    }
}
