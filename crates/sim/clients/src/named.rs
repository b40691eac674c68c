//! A small map keyed by topic name, for per-record lookups.
//!
//! Names are shared, so a lookup nearly always compares pointers instead of strings. It is meant for one client's
//! topics; other maps are B-trees.

use std::cmp::Ordering;
use std::rc::Rc;

use protocol::ids::Name;

/// A map sorted by name.
#[derive(Clone, Debug, PartialEq)]
pub struct Named<T> {
    list: Vec<(Name, T)>,
}

impl<T> Default for Named<T> {
    fn default() -> Named<T> {
        Named { list: Vec::new() }
    }
}

impl<T> Named<T> {
    #[inline(always)]
    fn place(&self, name: &Name) -> Result<usize, usize> {
        match self.list.first() {
            Some((first, _)) if Rc::ptr_eq(first, name) => Ok(0),
            _ => self.search(name),
        }
    }

    #[inline(never)]
    fn search(&self, name: &Name) -> Result<usize, usize> {
        self.list.binary_search_by(|(own, _)| compare(own, name))
    }

    pub fn get(&self, name: &Name) -> Option<&T> {
        self.place(name).ok().map(|place| &self.list[place].1)
    }

    pub fn get_mut(&mut self, name: &Name) -> Option<&mut T> {
        self.place(name).ok().map(|place| &mut self.list[place].1)
    }

    /// The value for a name, inserted with `make` if it is missing.
    pub fn entry(&mut self, name: &Name, make: impl FnOnce() -> T) -> &mut T {
        let place = match self.place(name) {
            Ok(place) => place,
            Err(place) => {
                self.list.insert(place, (Rc::clone(name), make()));
                place
            }
        };
        &mut self.list[place].1
    }

    pub fn insert(&mut self, name: Name, value: T) {
        match self.place(&name) {
            Ok(place) => self.list[place].1 = value,
            Err(place) => self.list.insert(place, (name, value)),
        }
    }

    pub fn remove(&mut self, name: &Name) {
        if let Ok(place) = self.place(name) {
            self.list.remove(place);
        }
    }

    pub fn contains_key(&self, name: &Name) -> bool {
        self.place(name).is_ok()
    }

    pub fn retain(&mut self, mut test: impl FnMut(&Name, &mut T) -> bool) {
        self.list.retain_mut(|(name, value)| test(name, value));
    }

    /// The entries, sorted by name.
    pub fn iter(&self) -> impl Iterator<Item = (&Name, &T)> {
        self.list.iter().map(|(name, value)| (name, value))
    }

    pub fn iter_mut(&mut self) -> impl Iterator<Item = (&Name, &mut T)> {
        self.list.iter_mut().map(|(name, value)| (&*name, value))
    }

    /// The names, in order.
    pub fn keys(&self) -> impl Iterator<Item = &Name> {
        self.list.iter().map(|(name, _)| name)
    }

    /// The values, in the order of their names.
    pub fn values(&self) -> impl Iterator<Item = &T> {
        self.list.iter().map(|(_, value)| value)
    }

    pub fn values_mut(&mut self) -> impl Iterator<Item = &mut T> {
        self.list.iter_mut().map(|(_, value)| value)
    }

    /// The values, in the order of their names.
    pub fn into_values(self) -> impl Iterator<Item = T> {
        self.list.into_iter().map(|(_, value)| value)
    }

    pub fn len(&self) -> usize {
        self.list.len()
    }

    pub fn is_empty(&self) -> bool {
        self.list.is_empty()
    }
}

/// Compares names, and skips the string comparison if they share an allocation.
pub(crate) fn compare(one: &Name, other: &Name) -> Ordering {
    if Rc::ptr_eq(one, other) { Ordering::Equal } else { one.cmp(other) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_found_by_their_text_wherever_it_lies() {
        let mut map = Named::default();
        for (name, number) in [("orders", 1), ("events", 2), ("views", 3), ("orders", 4)] {
            map.insert(name.into(), number);
        }
        assert!(map.keys().map(|name| &**name).eq(["events", "orders", "views"]));
        assert_eq!(map.get(&"orders".into()), Some(&4));
        assert_eq!((map.get(&"order".into()), map.len()), (None, 3));
        *map.entry(&"clicks".into(), || 0) += 5;
        map.remove(&"views".into());
        assert!(map.iter().map(|(name, number)| (&**name, *number)).eq([("clicks", 5), ("events", 2), ("orders", 4)]));
        map.retain(|_, number| *number > 2);
        assert!(map.into_values().eq([5, 4]));
    }
}
