//! Queues the commands of a scenario's script.

use protocol::ids::Target;
use protocol::scenario::Scripted;
use protocol::sorting::Order;
use protocol::time::Time;
use runtime::queue::{Body, Queue, Timer};

/// The scripted commands that have a position within their instant. Each enters the queue once it is next.
#[derive(Clone, Debug, Default)]
pub(super) struct Positioned {
    /// The time, position and index of each, latest first.
    waiting: Vec<(Time, u64, u32)>,
    instant: Time,
    /// Entries that have been processed at that instant.
    entries: u64,
}

impl Positioned {
    /// Queues all other commands at once.
    pub fn new(script: &[Scripted], queue: &mut Queue) -> Positioned {
        let mut waiting = Vec::new();
        for (index, scripted) in (0..).zip(script) {
            let time = Time::ZERO + scripted.at;
            match scripted.position() {
                Some(position) => waiting.push((time, position, index)),
                None => queue.push(time, Target::Admin, Body::Timer(Timer::Scripted { index })),
            }
        }
        waiting.order_by(|one, other| other.cmp(one));
        Positioned { waiting, ..Positioned::default() }
    }

    /// Counts an entry that has just been processed.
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
