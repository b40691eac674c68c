//! When the producer looks for messages and requests that have timed out.
//!
//! Follows `rd_kafka_broker_producer_serve`, `rd_kafka_broker_timeout_scan` and `rd_kafka_topic_scan_all` of librdkafka
//! 2.16.0. They scan once a second, so a timeout is only noticed at the next scan.

use protocol::time::{Duration, Time};

/// The interval between timeout scans.
const SCAN: Duration = Duration::from_secs(1);
/// Simplified: librdkafka's scan for timeouts runs 100 ms before each full second of the producer's life, a value tuned
/// to the recordings. In the real library the phase depends on when its threads started.
const HEAD_START: Duration = Duration::from_millis(100);

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ScanTimer {
    pub started: Time,
    /// The time of the last scan.
    scanned: Option<Time>,
}

impl ScanTimer {
    pub fn start(&mut self, now: Time) {
        self.started = now;
    }

    /// The first scan at or after `time`.
    pub fn scan_at(&self, time: Time) -> Time {
        let passed = (time + HEAD_START).since(self.started).0.div_ceil(SCAN.0);
        Time((self.started.0 + passed * SCAN.0).saturating_sub(HEAD_START.0))
    }

    /// When the main thread next looks for unreachable leaders: at a full second of the producer's life. The broker
    /// threads start after it, so it misses a disconnect by that second's scan for timeouts.
    pub fn next_topic_scan(&self, now: Time) -> Time {
        self.scan_at(now + Duration(1)) + HEAD_START
    }

    /// Returns whether a scan is due, and if so counts it as done.
    pub fn take_due(&mut self, now: Time) -> bool {
        let is_due = self.scanned.is_none_or(|last| self.scan_at(Time(last.0 + 1)) <= now);
        if is_due {
            self.scanned = Some(now);
        }
        is_due
    }
}
