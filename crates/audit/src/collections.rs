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
