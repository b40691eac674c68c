//! kafka-producer-perf-test.sh and kafka-consumer-perf-test.sh.
//!
//! Simplified: the perf-test tools measure simulated time, in which brokers and clients need no CPU or disk time. Their
//! figures show the effect of configs, network delay and faults, and say nothing about real hardware.

pub(crate) mod consumer;
mod latency;
pub(crate) mod producer;

#[cfg(test)]
mod tests;

use engine::Duration;

/// Records of one test. Each one is simulated and stays in memory.
const RECORDS_MAX: u64 = 1_000_000;

fn megabytes(bytes: u64) -> f64 {
    bytes as f64 / (1024.0 * 1024.0)
}

/// A rate over at least a millisecond, because without network delay a test can take no time at all.
fn per_second(amount: f64, elapsed: Duration) -> f64 {
    amount * 1_000.0 / elapsed.millis().max(1) as f64
}
