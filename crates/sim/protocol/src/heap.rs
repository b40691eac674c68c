//! Estimates of heap memory, for the limits on checkpoints and runs. They never affect what happens in a run.

/// The bytes that an allocator takes for a block: a header, and rounding.
pub const fn block(bytes: usize) -> u64 {
    if bytes == 0 { 0 } else { (bytes + size_of::<usize>()).next_multiple_of(16) as u64 }
}

/// The bytes of a `Vec<T>` with capacity for `count` items.
pub const fn list<T>(count: usize) -> u64 {
    block(count * size_of::<T>())
}

/// The bytes of an `Rc<T>`, or of an `Rc<[T]>` with `count` items.
pub const fn shared<T>(count: usize) -> u64 {
    block(count * size_of::<T>() + 2 * size_of::<usize>())
}

/// The bytes of a `BTreeMap` with `count` entries of type `T`. A node has capacity for 11, and is at least half full.
pub const fn tree<T>(count: usize) -> u64 {
    let nodes = if count <= 11 { count.div_ceil(11) } else { count.div_ceil(6) + 1 };
    nodes as u64 * block(11 * size_of::<T>() + 16)
}
