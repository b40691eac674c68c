//! A sorted list as a map. For a few entries, such as one for each broker, it is much faster than a B-tree.

/// A map in the order of its keys.
#[derive(Clone, Debug)]
pub struct SmallMap<K, V> {
    list: Vec<(K, V)>,
}

impl<K, V> Default for SmallMap<K, V> {
    fn default() -> SmallMap<K, V> {
        SmallMap { list: Vec::new() }
    }
}

impl<K: Copy + Ord, V> SmallMap<K, V> {
    #[inline]
    fn place(&self, key: K) -> Result<usize, usize> {
        let (mut low, mut high) = (0, self.list.len());
        while low < high {
            let middle = (low + high) / 2;
            match self.list[middle].0 {
                other if other == key => return Ok(middle),
                other if other < key => low = middle + 1,
                _ => high = middle,
            }
        }
        Err(low)
    }

    pub fn get(&self, key: &K) -> Option<&V> {
        Some(&self.list[self.place(*key).ok()?].1)
    }

    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        let place = self.place(*key).ok()?;
        Some(&mut self.list[place].1)
    }

    pub fn contains_key(&self, key: &K) -> bool {
        self.place(*key).is_ok()
    }

    /// The value for a key, which is added if it is missing.
    pub fn or_default(&mut self, key: K) -> &mut V
    where
        V: Default,
    {
        let place = self.place(key).unwrap_or_else(|place| {
            self.list.insert(place, (key, V::default()));
            place
        });
        &mut self.list[place].1
    }

    pub fn insert(&mut self, key: K, value: V) {
        match self.place(key) {
            Ok(place) => self.list[place].1 = value,
            Err(place) => self.list.insert(place, (key, value)),
        }
    }

    pub fn remove(&mut self, key: &K) -> Option<V> {
        Some(self.list.remove(self.place(*key).ok()?).1)
    }

    pub fn retain(&mut self, mut is_kept: impl FnMut(&K, &mut V) -> bool) {
        self.list.retain_mut(|(key, value)| is_kept(key, value));
    }

    pub fn clear(&mut self) {
        self.list.clear();
    }

    pub fn len(&self) -> usize {
        self.list.len()
    }

    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }

    pub fn iter(&self) -> std::slice::Iter<'_, (K, V)> {
        self.list.iter()
    }

    pub fn keys(&self) -> impl Iterator<Item = &K> {
        self.list.iter().map(|(key, _)| key)
    }

    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.list.iter().map(|(_, value)| value)
    }

    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut V> {
        self.list.iter_mut().map(|(_, value)| value)
    }

    pub fn into_values(self) -> impl Iterator<Item = V> {
        self.list.into_iter().map(|(_, value)| value)
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::rng::Stream;

    #[test]
    fn it_behaves_like_a_b_tree() {
        let (mut map, mut tree, mut dice) = (SmallMap::default(), BTreeMap::new(), Stream::new(1, "test", ""));
        for value in 0..500 {
            let key = dice.below(12);
            assert_eq!(map.get(&key), tree.get(&key));
            match dice.below(3) {
                0 => assert_eq!(map.remove(&key), tree.remove(&key)),
                1 => assert_eq!(map.or_default(key), tree.entry(key).or_default()),
                _ => {
                    map.insert(key, value);
                    tree.insert(key, value);
                }
            }
            assert!(map.iter().copied().eq(tree.clone()));
        }
    }
}
