//! Collections whose clones share their storage, because the audit is part of every checkpoint.

mod chunks;
mod numbers;
mod ranges;
mod table;

use std::rc::Rc;

use engine::simulation::evidence::heap;

pub use chunks::Chunks;
pub use numbers::Numbers;
pub use ranges::{Ranges, Span, length};
pub use table::Table;

/// The bytes of a shared list, unless it is the earlier one.
pub fn list_bytes<T>(list: &Rc<Vec<T>>, earlier: &Rc<Vec<T>>) -> u64 {
    if Rc::ptr_eq(list, earlier) { 0 } else { heap::shared::<Vec<T>>(1) + heap::list::<T>(list.capacity()) }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use engine::rng::Stream;

    use super::*;

    #[test]
    fn ranges_and_numbers_hold_what_a_set_holds() {
        let (mut ranges, mut numbers, mut set) = (Ranges::default(), Numbers::default(), BTreeSet::new());
        let mut random = Stream::new(1, "collections", "");
        for round in 1..6_000 {
            let first = random.below(round);
            let end = first + random.below(6);
            let held = set.range(first..end).count() as u64;
            assert_eq!(length(&ranges.missing(&[(first, end)])), end - first - held);
            if random.below(3) == 0 {
                assert_eq!(length(&ranges.remove((first, end))), held);
                for number in first..end {
                    numbers.remove(number);
                    set.remove(&number);
                }
            } else {
                ranges.insert((first, end));
                (first..end).for_each(|number| assert_eq!(numbers.add(number), set.insert(number)));
            }
        }
        assert!((0..9_000).filter(|number| numbers.contains(*number)).eq(set.iter().copied()));
        assert!(ranges.within((0, u64::MAX)).into_iter().flat_map(|(first, end)| first..end).eq(set));

        let earlier = ranges.clone();
        assert_eq!(ranges.bytes_beyond(&earlier), 0);
        ranges.add(10_000);
        assert!(!earlier.contains(10_000));
        assert!((1..ranges.bytes_beyond(&Ranges::default()) / 4).contains(&ranges.bytes_beyond(&earlier)));
    }
}
