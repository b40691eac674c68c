//! A replication throttle: the rate of throttled replicas' traffic, measured over a sliding window.
//!
//! Follows `ReplicationQuotaManager` and `SimpleRate` of Kafka 4.3.1. A fetch is never slowed down or shortened. It
//! passes whole unless the measured rate is already too high, and the window then forgets it after 11 s by default. So
//! a small move ends at once, and no throttle holds a partition much below 1 MiB per 11 s.

use std::collections::VecDeque;
use std::rc::Rc;

use protocol::batch::Batch;
use protocol::time::{Duration, Time};
use storage::Log;

use crate::configs::BrokerConfig;
use crate::throttle::Throttle;

/// A larger `replication.quota.window.num` counts as this many samples.
const SAMPLES_MAX: u32 = 1_000;

/// The leader's or the follower's throttle of one broker.
#[derive(Clone, Debug)]
pub(crate) struct ReplicationQuota {
    /// Holds the rate, and paces each [`Transfer::Bulk`].
    pub pace: Throttle,
    sample_length: Duration,
    sample_count: u32,
    /// Oldest first. There can be one more than `sample_count`, because the oldest overlaps the start of the window.
    samples: VecDeque<Sample>,
}

#[derive(Clone, Debug)]
struct Sample {
    first: Time,
    last: Time,
    bytes: u64,
}

/// The bytes of one partition in a fetch response, as a throttle counts them.
#[derive(Clone, Copy, Debug)]
pub enum Transfer {
    Fetch(u64),
    /// Simplified: a preloaded batch above `max.message.bytes` stands for many fetches, so it takes its size divided by
    /// the throttle. Kafka sends those fetches in bursts.
    Bulk(u64),
}

impl Transfer {
    /// If the leader `has_more`, it fills the response up to `replica.fetch.max.bytes` with part of the next batch.
    pub(crate) fn of(batches: &[Rc<Batch>], has_more: bool, log: &Log, config: &BrokerConfig) -> Transfer {
        let bytes = batches.iter().map(|batch| u64::from(batch.size_bytes)).sum();
        match batches {
            [first, ..]
                if u64::from(first.size_bytes) > log.settings().max_message_bytes && first.records.is_empty() =>
            {
                Transfer::Bulk(bytes)
            }
            [_, ..] if has_more => Transfer::Fetch(bytes.max(u64::from(config.fetch_bytes))),
            _ => Transfer::Fetch(bytes),
        }
    }
}

impl ReplicationQuota {
    pub fn new(rate: Option<u64>, config: &BrokerConfig) -> ReplicationQuota {
        ReplicationQuota {
            pace: Throttle::new(rate),
            sample_length: config.quota_sample_length,
            sample_count: config.quota_sample_count.min(SAMPLES_MAX),
            samples: VecDeque::new(),
        }
    }

    /// Forgets what was measured.
    pub fn clear(&mut self) {
        self.samples.clear();
    }

    fn window(&self) -> Duration {
        Duration(self.sample_length.0 * u64::from(self.sample_count))
    }

    /// Counts the bytes of a response, also those for in-sync replicas.
    pub fn record(&mut self, bytes: u64, now: Time) {
        match self.samples.back_mut() {
            Some(sample) if now.since(sample.first) < self.sample_length => {
                sample.last = now;
                sample.bytes += bytes;
            }
            _ => {
                if self.samples.len() > self.sample_count as usize {
                    self.samples.pop_front();
                }
                self.samples.push_back(Sample { first: now, last: now, bytes });
            }
        }
    }

    /// Counts the empty responses that a leader has sent after each `wait`, and that the simulation skips. They widen
    /// the measured time, so a leader that already has followers allows a burst of a whole window's bytes.
    pub fn record_empty_responses(&mut self, since: Time, wait: Duration, now: Time) {
        let step = wait.max(Duration(self.sample_length.0 / 2));
        let last = self.samples.back().map_or(since, |sample| sample.last.max(since));
        let mut time = (last + step).max(now - self.window());
        while time < now {
            self.record(0, time);
            time = time + step;
        }
    }

    /// Whether the measured rate is above the throttle.
    pub fn is_exceeded(&self, now: Time) -> bool {
        let Some(rate) = self.pace.rate() else { return false };
        let mut recent = self.samples.iter().skip_while(|sample| now.since(sample.last) >= self.window()).peekable();
        let Some(oldest) = recent.peek() else { return false };
        let elapsed = now.since(oldest.first).max(self.sample_length);
        let bytes: u64 = recent.map(|sample| sample.bytes).sum();
        u128::from(bytes) * 1_000_000 > u128::from(rate) * u128::from(elapsed.0)
    }
}
