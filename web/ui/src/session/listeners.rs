//! The listeners of a session, each notified of changes at its own rate.

use std::cell::{Cell, RefCell};
use std::rc::Rc;

use litemap::LiteMap;

/// How often a listener is notified.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Rate {
    /// In every frame, even while the picture waits for work. Such a listener must not read the player's look-ahead,
    /// because that would finish the work at once.
    Always,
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
            Rate::Always | Rate::Frame => return true,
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
    all: RefCell<LiteMap<u32, Rc<Listener>>>,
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

    /// Notifies the listeners with [`Rate::Always`].
    pub fn notify_always(&self, revision: u64) {
        for listener in self.matching(true) {
            (listener.notify)(revision);
        }
    }

    /// Returns a copy of the listeners with or without [`Rate::Always`], because a listener may add or remove others.
    fn matching(&self, is_always: bool) -> Vec<Rc<Listener>> {
        let all = self.all.borrow();
        all.values().filter(|listener| (listener.rate == Rate::Always) == is_always).cloned().collect()
    }

    /// Notifies the other listeners that have missed a revision and are due. While nothing plays, all are due.
    pub fn notify(&self, revision: u64, is_playing: bool, now_ms: f64) {
        let is_new = self.notified_revision.replace(revision) != revision;
        let is_urgent = self.is_urgent.replace(false) || !is_playing;
        for listener in self.matching(false) {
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
