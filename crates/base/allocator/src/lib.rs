//! The allocator of the site's wasm module and of the benchmarks' modules. Native programs use the system's.
//!
//! This is a crate of its own so that it is optimized for speed, while the module around it is optimized for size.

#![expect(unsafe_code, reason = "an allocator is unsafe to implement")]

mod size_classes;
#[cfg(target_arch = "wasm32")]
mod wasm;

pub use size_classes::SizeClasses;
