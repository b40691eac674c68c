//! Sorted lists as maps and sets.
//!
//! Use them where the number of entries has a low limit, such as one for each broker, topic, member or pending request.
//! At that size a list is faster than a B-tree, and each new element type adds far less code to a lesson's download.
//! An insertion or a removal moves all later entries, so a map of records or of all partitions needs a B-tree.

mod map;
mod set;

pub use map::{Entry, SmallMap};
pub use set::SmallSet;

/// Pseudo-random numbers below 12, so that a test meets the same keys again and again.
#[cfg(test)]
fn test_numbers() -> impl FnMut() -> u64 {
    let mut state: u64 = 1;
    move || {
        state = state.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) % 12
    }
}
