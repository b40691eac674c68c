//! Producer metrics, with Kafka's names and sample windows.
//!
//! Follows `SenderMetricsRegistry`, `BufferPool` and `metrics.stats` of Kafka 4.3.1, with two 30 s samples and integer
//! arithmetic.
//! Simplified: producer metrics are totals over all topics and brokers. Kafka also reports them per topic and per
//! broker.

use std::collections::BTreeMap;

use protocol::time::{Duration, Time};

/// `metrics.sample.window.ms` and `metrics.num.samples`.
const WINDOW: Duration = Duration::from_secs(30);
const SAMPLES: u64 = 2;

/// The values recorded in one window.
#[derive(Clone, Copy, Debug, Default)]
struct Sample {
    start: Time,
    count: u64,
    sum: u64,
    max: u64,
}

/// `SampledStat`: the current and previous windows.
#[derive(Clone, Copy, Debug, Default)]
struct Stat {
    present: Sample,
    before: Option<Sample>,
    total: u64,
}

impl Stat {
    fn record(&mut self, value: u64, now: Time) {
        if now.since(self.present.start) >= WINDOW {
            self.before = Some(self.present);
            self.present = Sample { start: now, ..Sample::default() };
        }
        let present = &mut self.present;
        present.count += 1;
        present.sum += value;
        present.max = present.max.max(value);
        self.total += value;
    }

    /// The samples that have not expired.
    fn samples(&self, now: Time) -> impl Iterator<Item = &Sample> {
        let is_young = move |sample: &&Sample| now.since(sample.start).0 < SAMPLES * WINDOW.0;
        self.before.iter().chain([&self.present]).filter(is_young)
    }

    /// The average, in thousandths.
    fn average(&self, now: Time) -> Option<i64> {
        let (count, sum) =
            self.samples(now).fold((0, 0), |(count, sum), sample| (count + sample.count, sum + sample.sum));
        (count > 0).then(|| (u128::from(sum) * 1_000 / u128::from(count)) as i64)
    }

    fn max(&self, now: Time) -> Option<i64> {
        let some = self.samples(now).filter(|sample| sample.count > 0);
        some.map(|sample| sample.max as i64 * 1_000).max()
    }

    /// `Rate`: per second, in thousandths. An elapsed time shorter than a window is extended by one window.
    fn rate(&self, now: Time) -> i64 {
        let sum: u64 = self.samples(now).map(|sample| sample.sum).sum();
        let oldest = self.samples(now).map(|sample| sample.start).min().unwrap_or(now);
        let elapsed = now.since(oldest).0;
        let elapsed = if elapsed < WINDOW.0 { elapsed + WINDOW.0 } else { elapsed };
        (u128::from(sum) * 1_000_000_000 / u128::from(elapsed)) as i64
    }
}

#[derive(Clone, Debug, Default)]
pub struct Metrics {
    /// Microseconds that batches waited before they were sent.
    queue_time: Stat,
    batch_size: Stat,
    record_size: Stat,
    records_per_request: Stat,
    /// Microseconds from request to response.
    latency: Stat,
    retries: Stat,
    errors: Stat,
    splits: Stat,
    /// Microseconds that callers waited for memory.
    pool_wait: Stat,
    exhausted: Stat,
    /// Compressed size over plain size, in millionths.
    compression: Stat,
    flush_time: u64,
}

/// Values that are read from the producer's current state.
pub struct Gauges {
    pub buffer: Option<(u64, u64, u32)>,
    pub in_flight: u32,
    pub metadata_age: Option<Duration>,
}

impl Metrics {
    pub fn drained(&mut self, waited: Duration, size: u32, record_max: u32, ratio: u64, now: Time) {
        self.queue_time.record(waited.0, now);
        self.batch_size.record(u64::from(size), now);
        self.record_size.record(u64::from(record_max), now);
        self.compression.record(ratio, now);
    }

    pub fn requested(&mut self, records: u64, now: Time) {
        self.records_per_request.record(records, now);
    }

    pub fn responded(&mut self, latency: Duration, now: Time) {
        self.latency.record(latency.0, now);
    }

    pub fn retried(&mut self, records: u64, now: Time) {
        self.retries.record(records, now);
    }

    pub fn failed(&mut self, records: u64, now: Time) {
        self.errors.record(records, now);
    }

    pub fn split(&mut self, now: Time) {
        self.splits.record(1, now);
    }

    /// Records the time that a caller was blocked on the pool.
    pub fn waited(&mut self, time: Duration, now: Time) {
        self.pool_wait.record(time.0, now);
    }

    /// Records an allocation that timed out.
    pub fn exhausted(&mut self, now: Time) {
        self.exhausted.record(1, now);
    }

    pub fn flushed(&mut self, time: Duration) {
        self.flush_time += time.0;
    }

    /// All metrics by name, in thousandths of their unit.
    pub fn by_name(&self, gauges: &Gauges, now: Time) -> BTreeMap<&'static str, i64> {
        let mut named: BTreeMap<&'static str, i64> = BTreeMap::new();
        let mut add = |name: &'static str, value: Option<i64>| {
            if let Some(value) = value {
                named.insert(name, value);
            }
        };
        let whole = |number: u64| Some((number as i64).saturating_mul(1_000));
        if let Some((total, available, waiting)) = gauges.buffer {
            add("buffer-total-bytes", whole(total));
            add("buffer-available-bytes", whole(available));
            add("waiting-threads", whole(u64::from(waiting)));
            // Convert microseconds per second to a ratio.
            add("bufferpool-wait-ratio", Some(self.pool_wait.rate(now) / 1_000_000));
            add("bufferpool-wait-time-ns-total", whole(self.pool_wait.total * 1_000));
            add("buffer-exhausted-rate", Some(self.exhausted.rate(now)));
            add("buffer-exhausted-total", whole(self.exhausted.total));
        }
        let millis = |micros: Option<i64>| micros.map(|micros| micros / 1_000);
        add("record-queue-time-avg", millis(self.queue_time.average(now)));
        add("record-queue-time-max", millis(self.queue_time.max(now)));
        add("request-latency-avg", millis(self.latency.average(now)));
        add("request-latency-max", millis(self.latency.max(now)));
        add("batch-size-avg", self.batch_size.average(now));
        add("batch-size-max", self.batch_size.max(now));
        add("record-size-avg", self.record_size.average(now));
        add("record-size-max", self.record_size.max(now));
        add("compression-rate-avg", self.compression.average(now).map(|millionths| millionths / 1_000_000));
        add("records-per-request-avg", self.records_per_request.average(now));
        let rates = [
            ("record-send-rate", "record-send-total", &self.records_per_request),
            ("record-retry-rate", "record-retry-total", &self.retries),
            ("record-error-rate", "record-error-total", &self.errors),
            ("batch-split-rate", "batch-split-total", &self.splits),
        ];
        for (rate, total, stat) in rates {
            add(rate, Some(stat.rate(now)));
            add(total, whole(stat.total));
        }
        add("requests-in-flight", whole(u64::from(gauges.in_flight)));
        // Throttle time is not tracked, so it is always 0.
        add("produce-throttle-time-avg", self.latency.average(now).map(|_| 0));
        add("produce-throttle-time-max", self.latency.average(now).map(|_| 0));
        add("metadata-age", gauges.metadata_age.map(|age| (age.0 / 1_000) as i64));
        add("flush-time-ns-total", whole(self.flush_time * 1_000));
        named
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stat(values: &[(u64, u64)]) -> Stat {
        let mut stat = Stat::default();
        for (millis, value) in values {
            stat.record(*value, Time::from_millis(*millis));
        }
        stat
    }

    fn check(what: &str, values: &[(u64, u64)], millis: u64, expected: (Option<i64>, Option<i64>, i64)) {
        let (stat, now) = (stat(values), Time::from_millis(millis));
        assert_eq!((stat.average(now), stat.max(now), stat.rate(now)), expected, "{what}");
    }

    #[test]
    fn averages_and_rates_cover_two_windows() {
        check("nothing yet", &[], 1_000, (None, None, 0));
        check(
            "a young client is taken for 30 s older",
            &[(0, 62), (0, 31)],
            1_000,
            (Some(46_500), Some(62_000), 3_000),
        );
        check("two windows", &[(0, 60), (30_000, 120)], 60_000 - 1, (Some(90_000), Some(120_000), 3_000));
        check(
            "what is 60 s old is forgotten",
            &[(0, 60), (30_000, 120)],
            60_000,
            (Some(120_000), Some(120_000), 4_000),
        );
        check("everything is forgotten", &[(0, 60), (30_000, 120)], 90_000, (None, None, 0));
    }

    #[test]
    fn ratios_are_thousandths_too() {
        let mut metrics = Metrics::default();
        metrics.waited(Duration::from_secs(15), Time::from_millis(29_000));
        let gauges = Gauges { buffer: Some((1, 1, 0)), in_flight: 0, metadata_age: None };
        let named = metrics.by_name(&gauges, Time::from_millis(30_000));
        assert_eq!(named["bufferpool-wait-ratio"], 500);
        assert_eq!(named["bufferpool-wait-time-ns-total"], 15_000_000_000_000);
    }
}
