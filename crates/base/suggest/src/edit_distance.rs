//! Edit distance, for suggesting corrections of mistyped words.

/// What each kind of edit costs.
#[derive(Clone, Copy, Debug)]
pub struct Costs {
    /// Adding a missing character.
    pub insert: u32,
    /// Removing an extra character.
    pub delete: u32,
    /// Replacing a character.
    pub replace: u32,
    /// Swapping two adjacent characters, if that counts as one edit.
    pub swap: Option<u32>,
}

/// Levenshtein's costs: every insertion, deletion and replacement counts once.
pub const LEVENSHTEIN: Costs = Costs { insert: 1, delete: 1, replace: 1, swap: None };

impl Costs {
    /// The minimum cost of turning `typed` into `word`. The running time is proportional to the product of their
    /// lengths.
    pub fn distance(self, typed: &str, word: &str) -> usize {
        let (typed, word): (Vec<char>, Vec<char>) = (typed.chars().collect(), word.chars().collect());
        let mut before: Vec<u32> = Vec::new();
        let mut above: Vec<u32> = (0..=word.len() as u32).map(|column| column * self.insert).collect();
        for (row, letter) in typed.iter().enumerate() {
            let mut current = vec![above[0] + self.delete];
            for (column, other) in word.iter().enumerate() {
                let replaced = above[column] + if letter == other { 0 } else { self.replace };
                let best = replaced.min(current[column] + self.insert).min(above[column + 1] + self.delete);
                let is_swap = row > 0 && column > 0 && *letter == word[column - 1] && typed[row - 1] == *other;
                let swapped = self.swap.filter(|_| is_swap).map(|cost| before[column - 1] + cost);
                current.push(swapped.map_or(best, |swapped| swapped.min(best)));
            }
            before = std::mem::replace(&mut above, current);
        }
        above[word.len()] as usize
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_edit_has_its_cost() {
        assert_eq!(LEVENSHTEIN.distance("kitten", "sitting"), 3);
        assert_eq!(LEVENSHTEIN.distance("cleint", "client"), 2);
        assert_eq!(Costs { swap: Some(1), ..LEVENSHTEIN }.distance("cleint", "client"), 1);
        let uneven = Costs { delete: 4, ..LEVENSHTEIN };
        assert_eq!((uneven.distance("ab", ""), uneven.distance("", "ab")), (8, 2));
    }
}
