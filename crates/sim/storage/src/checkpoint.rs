//! The high watermark as it was last written to `replication-offset-checkpoint`.
//!
//! Kafka writes the file periodically. Its contents are computed lazily here, so no timer is needed.

use protocol::time::{Duration, Time};

/// The default of `replica.high.watermark.checkpoint.interval.ms`.
const INTERVAL: Duration = Duration::from_millis(5_000);

/// One partition's line in the checkpoint file.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Checkpoint {
    /// When the broker started. Checkpoint intervals are measured from this time.
    started: Time,
    interval: Duration,
    /// The checkpointed value when the high watermark last changed.
    written: u64,
    /// When the high watermark last changed.
    changed: Time,
}

impl Checkpoint {
    pub fn new(started: Time) -> Checkpoint {
        Checkpoint { started, interval: INTERVAL, written: 0, changed: started }
    }

    /// Must be called just before the high watermark changes from `before`.
    pub fn change(&mut self, before: u64, now: Time) {
        self.written = self.value(before, now);
        self.changed = now;
    }

    /// The checkpointed value, given the current high watermark.
    pub fn value(&self, high_watermark: u64, now: Time) -> u64 {
        // Written at every whole interval after the start, before anything else that happens then.
        let is_written_since = self.interval.0 > 0 && self.tick(now) > self.tick(self.changed);
        if is_written_since { high_watermark } else { self.written }
    }

    /// Sets the value that the file holds after a shutdown.
    pub fn write(&mut self, high_watermark: u64) {
        self.written = high_watermark;
    }

    /// Restarts the checkpoint schedule, keeping the last written value.
    pub fn restart(&mut self, now: Time, interval: Duration) {
        *self = Checkpoint { started: now, interval, written: self.written, changed: now };
    }

    fn tick(&self, time: Time) -> u64 {
        time.since(self.started).0 / self.interval.0
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_checkpoint_is_written_at_each_interval() {
        let mut file = Checkpoint::new(Time::from_millis(1_000));
        file.change(0, Time::from_millis(2_000));
        let cases = [(5_999, 0), (6_000, 7), (10_999, 7)];
        for (millis, value) in cases {
            assert_eq!(file.value(7, Time::from_millis(millis)), value, "at {millis}");
        }
        file.change(7, Time::from_millis(12_000));
        assert_eq!(file.value(9, Time::from_millis(12_500)), 7);
        file.write(9);
        file.restart(Time::from_millis(20_000), Duration::from_millis(500));
        assert_eq!(file.value(9, Time::from_millis(20_100)), 9);
    }
}
