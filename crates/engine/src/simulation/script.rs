//! Queues the commands of a scenario's script.
//!
//! A command may have a position, which is the number of event queue entries with the same timestamp that run before
//! it.

use ordering::Order;
use protocol::ids::Target;
use protocol::scenario::Scripted;
use protocol::time::Time;
use runtime::queue::{Body, Queue, Timer};

/// Scripted commands that must run after a given number of queue entries with the same timestamp. That number is the
/// command's position. Each command is added to the event queue only when its position is reached.
#[derive(Clone, Debug, Default)]
pub(super) struct Positioned {
    /// The time, position and script index of each waiting command, latest first.
    waiting: Vec<(Time, u64, u32)>,
    instant: Time,
    /// The number of queue entries that have been processed at the time `instant`.
    entries: u64,
}

impl Positioned {
    /// Keeps the commands that specify a position, and adds all other commands to `queue` immediately.
    pub fn new(script: &[Scripted], queue: &mut Queue) -> Positioned {
        let mut waiting = Vec::new();
        for (index, scripted) in (0..).zip(script) {
            let time = Time::ZERO + scripted.at;
            match scripted.after_entries {
                Some(position) => waiting.push((time, position, index)),
                None => queue.push(time, Target::Admin, Body::Timer(Timer::Scripted { index })),
            }
        }
        waiting.order_by(|one, other| other.cmp(one));
        Positioned { waiting, ..Positioned::default() }
    }

    /// Counts a processed queue entry, and queues the next waiting command if its position has been reached.
    #[inline]
    pub fn follow(&mut self, now: Time, queue: &mut Queue) {
        let Some(&(time, position, index)) = self.waiting.last() else { return };
        self.entries = if now == self.instant { self.entries + 1 } else { 1 };
        self.instant = now;
        let passed = if now == time { self.entries } else { 0 };
        if passed >= position || queue.peek().is_none_or(|next| next.time > time) {
            self.waiting.pop();
            queue.push_first(time, Target::Admin, Body::Timer(Timer::Scripted { index }));
        }
    }
}
