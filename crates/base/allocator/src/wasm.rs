//! Installs the allocator: `talc` behind the free lists, with a memory that grows in large steps.
//!
//! Above a few dozen megabytes, V8 takes about half a millisecond for every `memory.grow`, and both `talc` and Rust's
//! default allocator grow by 64 KiB at a time.

use std::alloc::Layout;
use std::arch::wasm32::{memory_grow, memory_size};
use std::ptr::NonNull;

use talc::base::Talc;
use talc::base::binning::Binning;
use talc::cell::TalcSyncCell;
use talc::source::Source;
use talc::wasm::WasmBinning;

use crate::SizeClasses;

const PAGE_BYTES: usize = 64 * 1024;
/// The memory grows by at least its size divided by this.
const GROWTH_DIVISOR: usize = 8;

#[global_allocator]
static ALLOCATOR: Allocator = SizeClasses::new(TalcSyncCell::new_wasm(Growth { end: None }));

type Allocator = SizeClasses<TalcSyncCell<Growth, WasmBinning>>;

// SAFETY: without atomics, a module has one thread.
#[cfg(not(target_feature = "atomics"))]
unsafe impl Sync for Allocator {}

#[derive(Debug)]
struct Growth {
    /// The end of the newest heap.
    end: Option<NonNull<u8>>,
}

// SAFETY: `acquire` does not allocate.
unsafe impl Source for Growth {
    fn acquire<B: Binning>(talc: &mut Talc<Growth, B>, layout: Layout) -> Result<(), ()> {
        // The extra page holds talc's metadata and any padding.
        let needed = (layout.size() + layout.align()).div_ceil(PAGE_BYTES) + 1;
        let grow = |pages| Some((memory_grow::<0>(pages), pages)).filter(|(first, _)| *first != usize::MAX);
        let (first, pages) = grow(needed.max(memory_size::<0>() / GROWTH_DIVISOR)).or_else(|| grow(needed)).ok_or(())?;
        // At 4 GiB the end would not fit in an address.
        let start = first * PAGE_BYTES;
        let (base, bytes) = (start as *mut u8, (pages * PAGE_BYTES).min(usize::MAX - start));
        // SAFETY: the new pages belong to nobody else, and `end` came from `claim` or `extend`.
        talc.source.end = unsafe {
            match talc.source.end.filter(|end| end.as_ptr() == base) {
                Some(end) => Some(talc.extend(end, base.wrapping_add(bytes))),
                None => talc.claim(base, bytes),
            }
        };
        Ok(())
    }
}
