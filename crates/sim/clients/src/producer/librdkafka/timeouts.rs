//! When the producer looks for messages and requests that have timed out.
//!
//! Follows `rd_kafka_broker_producer_serve`, `rd_kafka_broker_timeout_scan` and `rd_kafka_topic_scan_all` of librdkafka
//! 2.16.0. They scan once a second, so a timeout is only noticed at the next scan.

use protocol::time::{Duration, Time};

/// The interval between timeout scans.
const SCAN: Duration = Duration::from_secs(1);
/// Simplified: librdkafka's scan for timeouts runs 100 ms before each full second of the producer's life, a value tuned
/// to the recordings, or whole seconds after it got its producer id. In the real library each broker has its own
/// phase, which a new connection or a flush also resets.
const HEAD_START: Duration = Duration::from_millis(100);
/// A woken thread starts its loop before the application can react, even on a network without latency.
const WAKE_LEAD: Duration = Duration::from_millis(1);

#[derive(Clone, Copy, Debug, Default)]
pub(super) struct ScanTimer {
    pub started: Time,
    /// When the broker threads were last woken, which restarts their one-second loop.
    woken: Option<Time>,
    /// The time of the last scan.
    scanned: Option<Time>,
}

impl ScanTimer {
    pub fn start(&mut self, now: Time) {
        self.started = now;
    }

    /// `rd_kafka_all_brokers_wakeup`.
    pub fn wake_threads(&mut self, now: Time) {
        self.woken = Some(Time(now.0.saturating_sub(WAKE_LEAD.0)));
    }

    /// The first scan at or after `time`.
    pub fn scan_at(&self, time: Time) -> Time {
        match self.woken {
            Some(woken) => next_tick(woken, time),
            None => Time(next_tick(self.started, time + HEAD_START).0.saturating_sub(HEAD_START.0)),
        }
    }

    /// When the main thread next looks for unreachable leaders: at a full second of the producer's life. The broker
    /// threads start after it, so it misses a disconnect by that second's scan for timeouts.
    pub fn next_topic_scan(&self, now: Time) -> Time {
        let missed = if self.woken.is_none() && self.scan_at(now) == now { HEAD_START } else { Duration::ZERO };
        next_tick(self.started, now + missed + Duration(1))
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

/// The first time at or after `time` that is a whole number of intervals after `origin`.
fn next_tick(origin: Time, time: Time) -> Time {
    origin + Duration(time.0.saturating_sub(origin.0).div_ceil(SCAN.0) * SCAN.0)
}
