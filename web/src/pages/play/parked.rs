//! Keeps the playground and the figure editor in memory while another page is shown, with their undo history.

use std::cell::RefCell;

use player::Player;
use playground::recording::StoredRecording;
use playground::{Wanted, Workbench};

use super::handle::Storage;
use super::{draft, last_run};

/// The state of a page that was left.
pub struct Parked {
    pub bench: Workbench,
    pub player: Player,
    pub stored_recording: StoredRecording,
    pub recorded_link: Option<String>,
    /// What the page's address still named when it was left, so that Back leads there.
    pub origin: Option<Wanted>,
}

/// A parked page, and what a new page would have opened from storage at that time.
type Slot = RefCell<Option<(Parked, Option<String>)>>;

thread_local! {
    static RUN: Slot = const { RefCell::new(None) };
    static EDITOR: Slot = const { RefCell::new(None) };
}

/// Keeps a page in place of the last one of its kind.
pub fn park(storage: &Storage, parked: Parked) {
    match storage {
        Storage::Run => RUN.set(Some((parked, last_run::find()))),
        Storage::Draft(_) => EDITOR.set(Some((parked, draft::stored_text()))),
        Storage::Nothing => {}
    }
}

/// Takes the parked page if the address leads to it, and no other tab has continued its work.
pub fn take(storage: &Storage, wanted: &Wanted) -> Option<Parked> {
    let (slot, stored_now) = match storage {
        Storage::Run => (&RUN, last_run::find()),
        Storage::Draft(_) => (&EDITOR, draft::stored_text()),
        Storage::Nothing => return None,
    };
    let is_wanted = |parked: &Parked| *wanted == Wanted::Nothing || parked.origin.as_ref() == Some(wanted);
    let taken =
        slot.with_borrow_mut(|slot| slot.take_if(|(parked, stored)| *stored == stored_now && is_wanted(parked)));
    taken.map(|(parked, _)| parked)
}
