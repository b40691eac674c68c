//! Repairs a typed query: an unfinished word, a typo, or a name without its capitals.

use std::collections::HashMap;

/// Shorter words are too close to too many others.
const TYPO_LENGTH_MIN: usize = 6;

/// The words and names of the indexed texts, by their letters alone: each with how often it occurs, and its parts.
#[derive(Default)]
pub struct Spellings(HashMap<String, (u32, Vec<String>)>);

impl Spellings {
    pub fn add(&mut self, names: &[Vec<String>]) {
        for name in names {
            self.0.entry(name.concat()).or_insert_with(|| (0, name.clone())).0 += 1;
        }
    }

    /// What an unknown name most likely stands for. Only the last of a query can be unfinished.
    pub fn repair(&self, name: &[String], is_last: bool) -> Option<&Vec<String>> {
        let typed = name.concat();
        let typed = typed.trim_end_matches("exception");
        let most_common = |fits: &dyn Fn(&str) -> bool| {
            let fitting = self.0.iter().filter(|(known, _)| fits(known));
            fitting.map(|(_, spelling)| spelling).max()
        };
        let completed = || most_common(&|known| is_last && known.starts_with(typed));
        let corrected =
            || most_common(&|known| typed.len() >= TYPO_LENGTH_MIN && is_typo(typed.as_bytes(), known.as_bytes()));
        self.0.get(typed).or_else(completed).or_else(corrected).map(|(_, parts)| parts)
    }
}

/// Whether one letter after the first is missing, extra, wrong, or swapped with the next.
fn is_typo(typed: &[u8], known: &[u8]) -> bool {
    let same = typed.iter().zip(known).take_while(|(one, other)| one == other).count();
    let (typed, known) = (&typed[same..], &known[same..]);
    let is_swapped = matches!((typed, known), ([a, b, rest @ ..], [c, d, other @ ..]) if (a, b, rest) == (d, c, other));
    same > 0 && (is_swapped || [(0, 1), (1, 0), (1, 1)].into_iter().any(|(a, b)| typed.get(a..) == known.get(b..)))
}
