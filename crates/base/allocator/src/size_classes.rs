//! Free lists of small blocks, by size, in front of a general allocator.
//!
//! The simulation frees most messages and events soon after it makes them. Reusing such a block takes a few
//! instructions, and it is still in the processor's cache. `talc` alone slows playback by more than the benchmarks
//! allow. See "Custom optimizations" in `tests/bench/README.md`.

use std::alloc::{GlobalAlloc, Layout};
use std::cell::Cell;
use std::ptr;

/// The distance between two classes, which is the unit of talc's chunks.
const STEP: usize = 16;
/// Talc stores a word after each block, so sizes that are this much below a step waste nothing.
const TAIL: usize = 4;
const CLASSES: usize = 64;
const ALIGN: usize = 8;
/// Bytes that one list keeps, which is enough for what a chunk of the trace frees at once. More go back to the general
/// allocator, which can merge them.
const KEPT_BYTES_MAX: usize = 256 << 10;

/// An allocator for one thread.
pub struct SizeClasses<A> {
    general: A,
    lists: [FreeList; CLASSES],
}

/// Each free block starts with a pointer to the next.
struct FreeList {
    first: Cell<*mut u8>,
    len: Cell<u32>,
}

impl<A> SizeClasses<A> {
    /// With empty lists.
    pub const fn new(general: A) -> SizeClasses<A> {
        let lists = [const { FreeList { first: Cell::new(ptr::null_mut()), len: Cell::new(0) } }; CLASSES];
        SizeClasses { general, lists }
    }
}

fn class_of(size: usize, align: usize) -> Option<usize> {
    let class = (size + TAIL - 1) / STEP;
    (class < CLASSES && align <= ALIGN).then_some(class)
}

/// The layout of every block of a class.
fn block(class: usize) -> Layout {
    // SAFETY: the alignment is a power of two, and the size is small.
    unsafe { Layout::from_size_align_unchecked((class + 1) * STEP - TAIL, ALIGN) }
}

// SAFETY: a block of a class is allocated and freed with that class's layout, which fits every request in the class and
// a pointer. A block is on a list only between `dealloc` and `alloc`.
unsafe impl<A: GlobalAlloc> GlobalAlloc for SizeClasses<A> {
    #[inline(never)]
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        unsafe {
            let Some(class) = class_of(layout.size(), layout.align()) else { return self.general.alloc(layout) };
            let list = &self.lists[class];
            let first = list.first.get();
            if first.is_null() {
                return self.general.alloc(block(class));
            }
            list.first.set(first.cast::<*mut u8>().read());
            list.len.set(list.len.get() - 1);
            first
        }
    }

    #[inline(never)]
    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        unsafe {
            let Some(class) = class_of(layout.size(), layout.align()) else {
                return self.general.dealloc(pointer, layout);
            };
            let list = &self.lists[class];
            if list.len.get() as usize * (class + 1) * STEP >= KEPT_BYTES_MAX {
                return self.general.dealloc(pointer, block(class));
            }
            pointer.cast::<*mut u8>().write(list.first.replace(pointer));
            list.len.set(list.len.get() + 1);
        }
    }

    #[inline(never)]
    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, new_size: usize) -> *mut u8 {
        unsafe {
            match (class_of(layout.size(), layout.align()), class_of(new_size, layout.align())) {
                (None, None) => self.general.realloc(pointer, layout, new_size),
                (old, new) if old == new => pointer,
                _ => {
                    let moved = self.alloc(Layout::from_size_align_unchecked(new_size, layout.align()));
                    if !moved.is_null() {
                        ptr::copy_nonoverlapping(pointer, moved, layout.size().min(new_size));
                        self.dealloc(pointer, layout);
                    }
                    moved
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::alloc::System;
    use std::cell::RefCell;
    use std::collections::BTreeMap;

    use super::*;

    /// The system's allocator, with the layout of each block that is in use.
    #[derive(Default)]
    struct Checked(RefCell<BTreeMap<*mut u8, Layout>>);

    unsafe impl GlobalAlloc for Checked {
        unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
            let pointer = unsafe { System.alloc(layout) };
            self.0.borrow_mut().insert(pointer, layout);
            pointer
        }

        unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
            assert_eq!(self.0.borrow_mut().remove(&pointer), Some(layout));
            unsafe { System.dealloc(pointer, layout) }
        }
    }

    #[test]
    fn a_block_keeps_its_bytes_and_alignment_through_every_size() {
        let allocator = SizeClasses::new(Checked::default());
        for align in [1, 4, 8, 16, 64] {
            let layout = |size| Layout::from_size_align(size, align).unwrap();
            let (mut pointer, mut size) = (unsafe { allocator.alloc(layout(1)) }, 1);
            for next in (1..1_200).chain((1..1_200).rev()) {
                unsafe { pointer.write_bytes(size as u8, size) };
                pointer = unsafe { allocator.realloc(pointer, layout(size), next) };
                let kept = unsafe { std::slice::from_raw_parts(pointer, size.min(next)) };
                assert!(kept.iter().all(|byte| *byte == size as u8), "{size} to {next} bytes");
                assert!(allocator.general.0.borrow()[&pointer].size() >= next && pointer.addr() % align == 0);
                size = next;
            }
        }
    }

    #[test]
    fn freed_blocks_are_reused_once_each_and_a_surplus_goes_back() {
        let (allocator, layout) = (SizeClasses::new(Checked::default()), Layout::new::<[u64; 5]>());
        let allocate = |count| (0..count).map(|_| unsafe { allocator.alloc(layout) }).collect::<Vec<_>>();
        allocate(10_000).into_iter().for_each(|pointer| unsafe { allocator.dealloc(pointer, layout) });
        let kept: Vec<_> = allocator.general.0.borrow().keys().copied().collect();
        let mut reused = allocate(KEPT_BYTES_MAX.div_ceil(3 * STEP));
        reused.sort();
        assert_eq!(reused, kept);
    }
}
