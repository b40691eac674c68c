//! An exact byte rate, such as the bandwidth of a broker. Replication throttles are in `quota.rs`.

use protocol::time::{Duration, Time};

/// A byte rate limiter.
#[derive(Clone, Debug, Default)]
pub struct Throttle {
    /// Bytes per second. `None` means unlimited.
    rate: Option<u64>,
    /// When the current uninterrupted transfer started.
    start: Time,
    /// The bytes in that transfer.
    bytes: u64,
}

impl Throttle {
    pub fn new(rate: Option<u64>) -> Throttle {
        Throttle { rate, ..Throttle::default() }
    }

    /// Sets the rate from now on.
    pub fn set_rate(&mut self, rate: Option<u64>, now: Time) {
        if self.rate != rate {
            *self = Throttle { rate, start: self.free_at().max(now), bytes: 0 };
        }
    }

    /// Bytes per second, if there is a limit.
    pub fn rate(&self) -> Option<u64> {
        self.rate
    }

    /// When all queued bytes will have been transferred.
    pub fn free_at(&self) -> Time {
        self.start + self.time_for(self.bytes)
    }

    /// How long a transfer takes if nothing else is queued.
    pub fn time_for(&self, bytes: u64) -> Duration {
        let Some(rate) = self.rate else { return Duration(0) };
        let micros = u128::from(bytes) * 1_000_000 / u128::from(rate.max(1));
        Duration(micros.min(u128::from(u64::MAX)) as u64)
    }

    /// Queues a transfer that starts no earlier than `since`, and returns its completion time.
    pub fn take(&mut self, now: Time, since: Time, bytes: u64) -> Time {
        if self.rate.is_none() {
            return now;
        }
        if self.free_at() <= since {
            self.start = since;
            self.bytes = 0;
        }
        self.bytes += bytes;
        self.free_at().max(now)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rounding_errors_do_not_accumulate_over_a_long_transfer() {
        let mut throttle = Throttle::new(Some(50_000_000));
        let mut passed = Time::ZERO;
        for _ in 0..500_000 {
            passed = throttle.take(passed, passed, 1_000_000);
        }
        assert_eq!(passed, Time::from_millis(10_000_000), "500 GB at 50 MB/s");
        let later = passed + Duration::from_secs(1);
        assert_eq!(throttle.take(later, later, 50_000_000), later + Duration::from_secs(1));
        assert_eq!(Throttle::default().take(later, later, 1 << 60), later);
    }
}
