//! Stable sorts that all assignors share. The standard sort is compiled again for each element type and each
//! comparison, which adds about 1 KB to a compressed download each time.

use alloc::vec::Vec;
use core::cmp::Ordering;

/// Sorts by up to three numbers, the most significant first. Computes each key once.
pub(crate) fn by_key<T: Copy, const N: usize>(list: &mut [T], key: impl Fn(&T) -> [u32; N]) {
    const { assert!(N <= 3) };
    if list.len() < 2 {
        return;
    }
    let pack = |element: &T| key(element).iter().fold(0_u128, |packed, part| packed << 32 | u128::from(*part));
    let mut order: Vec<u128> = list.iter().zip(0..).map(|(element, place)| pack(element) << 32 | place).collect();
    order.sort_unstable();
    let before = list.to_vec();
    for (element, packed) in list.iter_mut().zip(order) {
        *element = before[packed as u32 as usize];
    }
}

/// Sorts indexes by a comparison of what they stand for.
#[inline(never)]
pub(crate) fn indexes(list: &mut [u32], compare: &dyn Fn(u32, u32) -> Ordering) {
    list.sort_by(|one, other| compare(*one, *other));
}
