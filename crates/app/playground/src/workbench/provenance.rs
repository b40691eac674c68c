//! Whether what is open is the user's own work, and what the browser's storage holds of it.

use std::cell::RefCell;
use std::rc::Rc;

/// Belongs to each version of the playground, so undo and redo restore it.
#[derive(Clone, Debug, Default)]
pub struct Provenance {
    /// False for a link, a file or an example as it was opened. Storing those never displaces the user's work.
    pub is_edited: bool,
    /// The stored link or draft that the next save replaces. All versions of one opening share it.
    pub stored: Rc<RefCell<Option<String>>>,
}

impl Provenance {
    /// For a link or a draft that comes from the browser's storage.
    pub fn of_stored(stored: &str, is_edited: bool) -> Provenance {
        Provenance { is_edited, stored: Rc::new(RefCell::new(Some(stored.to_owned()))) }
    }

    /// For what the user has built and is not stored yet.
    pub fn own() -> Provenance {
        Provenance { is_edited: true, ..Provenance::default() }
    }
}
