//! The pause before a retry. It is never zero, so no client can retry forever at one instant.

use protocol::time::Duration;
use runtime::rng::Stream;

/// Simplified: a backoff, heartbeat interval or auto-commit interval of 0 counts as 1 ms. Kafka's clients then repeat a
/// request as fast as the CPU and the network allow, but simulated work takes no time.
pub const SHORTEST_PAUSE: Duration = Duration::from_millis(1);

/// `ExponentialBackoff`: doubles from a first to a longest pause.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Backoff {
    first: Duration,
    longest: Duration,
}

impl Backoff {
    /// From `retry.backoff.ms` and `retry.backoff.max.ms`, which limits even the first pause.
    pub fn limited(first: Duration, longest: Duration) -> Backoff {
        Backoff::new(first.min(longest), longest)
    }

    /// If `first` is the longer of the two, every pause has that length.
    pub const fn new(first: Duration, longest: Duration) -> Backoff {
        let first = if first.0 < SHORTEST_PAUSE.0 { SHORTEST_PAUSE } else { first };
        Backoff { first, longest: if longest.0 < first.0 { first } else { longest } }
    }

    /// The pause of a retry that does not back off exponentially.
    pub const fn first(self) -> Duration {
        self.first
    }

    /// The pause does not grow beyond this.
    pub const fn longest(self) -> Duration {
        self.longest
    }

    /// The pause after that many earlier failures.
    pub fn doubled(self, failures: u32) -> Duration {
        Duration(self.first.0.saturating_mul(1 << failures.min(20)).min(self.longest.0))
    }

    /// [`Backoff::doubled`] with 20% jitter, up to the longest pause. A backoff that cannot grow has no jitter.
    pub fn pause(self, failures: u32, jitter: &mut Stream) -> Duration {
        if self.first == self.longest {
            return self.first;
        }
        Duration(self.doubled(failures).0.saturating_mul(80 + jitter.below(41)) / 100).min(self.longest)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_pause_exceeds_the_limit() {
        let (limit, mut jitter) = (Duration::from_secs(1), Stream::new(1, "test", ""));
        let growing = Backoff::limited(Duration::from_millis(100), limit);
        assert_eq!((0..100).map(|failures| growing.pause(failures, &mut jitter)).max(), Some(limit));
        let too_long = Backoff::limited(Duration::from_secs(10), limit);
        assert!((0..100).all(|failures| too_long.pause(failures, &mut jitter) == limit));
    }

    #[test]
    fn configs_of_zero_still_let_time_pass() {
        let backoff = Backoff::new(Duration::ZERO, Duration::ZERO);
        let mut jitter = Stream::new(1, "test", "");
        assert!((0..100).all(|failures| backoff.pause(failures, &mut jitter) >= Duration(800)));
    }
}
