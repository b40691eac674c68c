//! The listeners of a session, each notified of changes at its own rate.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use small_maps::SmallMap;

/// How often a listener is notified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rate {
    /// In every frame that changed something.
    Frame,
    /// At most ten times a second while playing: tables and lists.
    Table,
    /// At most every two seconds while playing: screen reader announcements.
    Speech,
}

impl Rate {
    /// Intervals count from the same zero as those of a `Throttle`, so that the page is laid out once for all changes.
    fn is_due(self, notified_ms: f64, now_ms: f64) -> bool {
        let interval_ms = match self {
            Rate::Frame => return true,
            Rate::Table => 100.0,
            Rate::Speech => 2_000.0,
        };
        (now_ms / interval_ms) as u64 != (notified_ms / interval_ms) as u64
    }
}

struct Listener {
    rate: Rate,
    notified_ms: Cell<f64>,
    is_pending: Cell<bool>,
    notify: Box<dyn Fn(u64)>,
}

#[derive(Default)]
pub(super) struct Listeners {
    all: RefCell<SmallMap<u32, Rc<Listener>>>,
    notified_revision: Cell<u64>,
    is_urgent: Cell<bool>,
}

impl Listeners {
    pub fn add(&self, id: u32, rate: Rate, notify: Box<dyn Fn(u64)>) {
        let listener = Listener { rate, notified_ms: Cell::new(0.0), is_pending: Cell::new(false), notify };
        self.all.borrow_mut().insert(id, Rc::new(listener));
    }

    pub fn remove(&self, id: u32) {
        self.all.borrow_mut().remove(&id);
    }

    pub fn clear(&self) {
        self.all.borrow_mut().clear();
    }

    /// The user has acted, so every listener is notified in the next frame, whatever its rate.
    pub fn mark_urgent(&self) {
        self.is_urgent.set(true);
    }

    /// Notifies the listeners that have missed a revision and are due. While nothing plays, all are due.
    pub fn notify(&self, revision: u64, is_playing: bool, now_ms: f64) {
        let is_new = self.notified_revision.replace(revision) != revision;
        let is_urgent = self.is_urgent.replace(false) || !is_playing;
        // A listener may add or remove others.
        let listeners: Vec<_> = self.all.borrow().values().cloned().collect();
        for listener in listeners {
            listener.is_pending.set(listener.is_pending.get() || is_new);
            let is_due = is_urgent || listener.rate.is_due(listener.notified_ms.get(), now_ms);
            if listener.is_pending.get() && is_due {
                listener.is_pending.set(false);
                listener.notified_ms.set(now_ms);
                (listener.notify)(revision);
            }
        }
    }
}
