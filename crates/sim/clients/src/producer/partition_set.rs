//! A set of the partitions of one topic, as bits.

/// A producer tracks the partitions that have data in this set, so that a send pass skips the others.
#[derive(Clone, Debug, Default)]
pub(super) struct PartitionSet {
    words: Vec<u64>,
}

impl PartitionSet {
    pub fn insert(&mut self, partition: u32) {
        let word = partition as usize / 64;
        if self.words.len() <= word {
            self.words.resize(word + 1, 0);
        }
        self.words[word] |= 1 << (partition % 64);
    }

    pub fn remove(&mut self, partition: u32) {
        if let Some(word) = self.words.get_mut(partition as usize / 64) {
            *word &= !(1 << (partition % 64));
        }
    }

    pub fn retain(&mut self, mut is_kept: impl FnMut(u32) -> bool) {
        for (first, word) in (0..).step_by(64).zip(&mut self.words) {
            let mut bits = *word;
            while bits != 0 {
                let bit = bits.trailing_zeros();
                *word &= !(u64::from(!is_kept(first + bit)) << bit);
                bits &= bits - 1;
            }
        }
    }

    /// The partitions, in ascending order.
    pub fn iter(&self) -> impl Iterator<Item = u32> {
        let (mut words, mut end, mut bits) = (self.words.iter(), 0, 0_u64);
        std::iter::from_fn(move || {
            while bits == 0 {
                bits = *words.next()?;
                end += 64;
            }
            let partition = end - 64 + bits.trailing_zeros();
            bits &= bits - 1;
            Some(partition)
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn partitions_come_in_order() {
        let mut set = PartitionSet::default();
        [4_095, 64, 0, 63, 64, 7].into_iter().for_each(|partition| set.insert(partition));
        [7, 9_000].into_iter().for_each(|partition| set.remove(partition));
        assert!(set.iter().eq([0, 63, 64, 4_095]));
        set.retain(|partition| partition % 2 == 1);
        assert!(set.iter().eq([63, 4_095]));
    }
}
