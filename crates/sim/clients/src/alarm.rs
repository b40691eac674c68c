//! A client's wake-up timers, without duplicates.

use protocol::ids::Target;
use protocol::time::Time;
use runtime::outbox::Outbox;
use runtime::queue::Timer;

/// The pending wake-ups.
#[derive(Clone, Debug, Default)]
pub(crate) struct Alarm {
    /// The earliest is last.
    ahead: Vec<Time>,
    /// The time that was set last.
    wanted: Time,
}

impl Alarm {
    /// Wakes the client at `time`, unless an earlier wake-up is pending and can reschedule.
    pub fn set(&mut self, target: Target, time: Time, outbox: &mut Outbox) {
        let time = time.max(outbox.now());
        self.wanted = time;
        if self.ahead.last().is_none_or(|first| time < *first) {
            self.ahead.push(time);
            outbox.wake(target, time, Timer::Wake);
        }
    }

    /// Goes back to sleep if the time that was set last is still ahead. Returns whether it is.
    pub fn snooze(&mut self, target: Target, outbox: &mut Outbox) -> bool {
        let is_early = self.wanted > outbox.now();
        if is_early {
            self.set(target, self.wanted, outbox);
        }
        is_early
    }

    /// Removes the wake-ups that are due. After a freeze, several are due at once.
    pub fn fired(&mut self, now: Time) {
        while self.ahead.last().is_some_and(|first| *first <= now) {
            self.ahead.pop();
        }
    }
}

/// Finds the first of several deadlines that is still ahead. Clients do that after every entry.
pub(crate) struct Earliest {
    now: Time,
    first: Time,
}

impl Earliest {
    #[inline]
    pub fn after(now: Time) -> Earliest {
        Earliest { now, first: Time::MAX }
    }

    #[inline(always)]
    pub fn add(&mut self, deadline: Option<Time>) {
        if let Some(at) = deadline
            && at.0 > self.now.0
            && at.0 < self.first.0
        {
            self.first = at;
        }
    }

    #[inline]
    pub fn get(&self) -> Option<Time> {
        (self.first != Time::MAX).then_some(self.first)
    }
}
