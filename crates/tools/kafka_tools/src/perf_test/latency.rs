//! The statistics that kafka-producer-perf-test.sh prints.

use std::collections::BTreeMap;

use engine::Time;

use super::{megabytes, per_second};

/// The records that were acknowledged in a period.
#[derive(Debug, Default)]
pub(super) struct Latencies {
    start: Time,
    end: Time,
    count: u64,
    bytes: u64,
    /// How many records took each number of milliseconds.
    histogram: BTreeMap<u64, u64>,
}

impl Latencies {
    pub(super) fn starting(start: Time) -> Latencies {
        Latencies { start, end: start, ..Latencies::default() }
    }

    pub(super) fn add(&mut self, sent: Time, acknowledged: Time, bytes: u32) {
        *self.histogram.entry(acknowledged.since(sent).millis()).or_default() += 1;
        self.end = acknowledged;
        self.count += 1;
        self.bytes += u64::from(bytes);
    }

    pub(super) fn start(&self) -> Time {
        self.start
    }

    /// When the last record was acknowledged.
    pub(super) fn end(&self) -> Time {
        self.end
    }

    /// The line for one reporting interval.
    pub(super) fn progress(&self) -> String {
        let (count, [records, megabytes, average, max]) = (self.count, self.figures());
        format!(
            "{count} records sent, {records:.1} records/sec ({megabytes:.2} MB/sec), {average:.1} ms avg latency, \
             {max:.1} ms max latency.\n"
        )
    }

    /// The last line. `what` names the records.
    pub(super) fn summary(&self, what: &str) -> String {
        let (count, [records, megabytes, average, max]) = (self.count, self.figures());
        let [p50, p95, p99, p999] = [500, 950, 990, 999].map(|permille| self.percentile(permille));
        format!(
            "{count} {what} sent, {records:.6} records/sec ({megabytes:.2} MB/sec), {average:.2} ms avg latency, \
             {max:.2} ms max latency, {p50} ms 50th, {p95} ms 95th, {p99} ms 99th, {p999} ms 99.9th.\n"
        )
    }

    /// Records and megabytes per second, average and maximum latency.
    fn figures(&self) -> [f64; 4] {
        let elapsed = self.end.since(self.start);
        let total: u64 = self.histogram.iter().map(|(millis, count)| millis * count).sum();
        [
            per_second(self.count as f64, elapsed),
            per_second(megabytes(self.bytes), elapsed),
            total as f64 / self.count.max(1) as f64,
            self.histogram.keys().next_back().map_or(0.0, |max| *max as f64),
        ]
    }

    fn percentile(&self, permille: u64) -> u64 {
        let (rank, mut seen) = (self.count * permille / 1_000, 0);
        let found = self.histogram.iter().find(|(_, count)| {
            seen += **count;
            seen > rank
        });
        found.map_or(0, |(millis, _)| *millis)
    }
}
