//! The reason for each warning in a run. `EventKind::Warned` is a released type and has no field for it.

use std::rc::Rc;

use protocol::event::WarningReason;

/// Run-length encoded: a reason applies to all warnings from its event index up to the next entry.
///
/// Only poll timeouts recur during a client's life, so the limits on client instances also bound this list.
#[derive(Clone, Debug, Default)]
pub struct Warnings(Rc<Vec<(u64, WarningReason)>>);

impl Warnings {
    pub(crate) fn push(&mut self, index: u64, reason: WarningReason) {
        if self.reason(index) != Some(reason) {
            Rc::make_mut(&mut self.0).push((index, reason));
        }
    }

    /// `index` must be that of a `Warned` event.
    pub fn reason(&self, index: u64) -> Option<WarningReason> {
        self.0.iter().rfind(|(first, _)| *first <= index).map(|(_, reason)| *reason)
    }
}
