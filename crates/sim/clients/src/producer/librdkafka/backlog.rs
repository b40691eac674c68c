//! A summary of a topic's queues. During an outage hundreds of partitions wait, and most passes change none of them.

use protocol::time::{Duration, Time};

use super::message::Message;
use super::topics::Partition;
use crate::alarm::Earliest;
use crate::producer::partition_set::PartitionSet;

#[derive(Clone, Debug, Default)]
pub(super) struct Backlog {
    /// Includes every partition whose queue is not empty.
    pub partitions: PartitionSet,
    /// False if a queue or a leader may have changed since the last update, which set the fields below.
    pub is_current: bool,
    /// The leaders of those partitions.
    pub leaders: Vec<u32>,
    /// When the next `linger.ms` or retry backoff ends.
    pub next_ready: Option<Time>,
    /// When the first of the messages at the front expires.
    pub first_expiry: Option<Time>,
}

impl Backlog {
    pub fn update(&mut self, partitions: &[Partition], linger: Duration, now: Time) {
        if std::mem::replace(&mut self.is_current, true) && self.next_ready.is_none_or(|at| at > now) {
            return;
        }
        let (mut ready, mut expiry) = (Earliest::after(now), Time::MAX);
        self.leaders.clear();
        self.partitions.retain(|number| {
            let Some(Partition { queue, leader, .. }) = partitions.get(number as usize) else { return false };
            let Some(&Message { not_before, enqueued, expires, .. }) = queue.front() else { return false };
            ready.add(Some(if not_before > now { not_before } else { enqueued + linger }));
            expiry = expiry.min(expires.unwrap_or(Time::MAX));
            self.leaders.extend(leader.filter(|leader| !self.leaders.contains(leader)));
            true
        });
        (self.next_ready, self.first_expiry) = (ready.get(), (expiry != Time::MAX).then_some(expiry));
    }
}
