//! A client's wake-up timers, without duplicates.

use std::collections::BTreeSet;

use protocol::ids::Target;
use protocol::time::Time;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

/// The pending wake-ups.
#[derive(Clone, Debug, Default)]
pub(crate) struct Alarm {
    ahead: BTreeSet<Time>,
}

impl Alarm {
    /// Wakes the client at `time`, unless an earlier wake-up is pending and can reschedule.
    pub fn set(&mut self, target: Target, time: Time, outbox: &mut Outbox) {
        let time = time.max(outbox.now());
        if self.ahead.first().is_none_or(|first| time < *first) {
            self.ahead.insert(time);
            outbox.wake(target, time, Timer::Wake);
        }
    }

    /// Removes the wake-ups that are due. After a freeze, several are due at once.
    pub fn fired(&mut self, now: Time) {
        while self.ahead.first().is_some_and(|first| *first <= now) {
            self.ahead.pop_first();
        }
    }
}
