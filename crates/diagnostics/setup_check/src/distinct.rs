//! Removes duplicates from short lists whose items implement neither `Ord` nor `Hash`.

/// Returns the first occurrence of each item, in the original order.
pub fn distinct<T: PartialEq>(items: impl IntoIterator<Item = T>) -> Vec<T> {
    let mut kept = Vec::new();
    for item in items {
        if !kept.contains(&item) {
            kept.push(item);
        }
    }
    kept
}
