//! Clocks and rounds.
//!
//! It measures whatever it is given and knows none of the subjects.

use std::collections::BTreeMap;
use std::hint::black_box;
use std::time::{Duration, Instant};

/// Figures by name; units are part of the name, times a key are nanoseconds.
pub type Figures = BTreeMap<String, f64>;

/// Adds a time, unless the figure already has a shorter one.
pub fn keep_best(figures: &mut Figures, name: String, time: f64) {
    figures.entry(name).and_modify(|best| *best = best.min(time)).or_insert(time);
}

/// How long one pass repeats a hash, and an assignment.
const HASH_PATIENCE: Duration = Duration::from_millis(100);
const ASSIGN_PATIENCE: Duration = Duration::from_millis(20);

/// Nanoseconds for one of `count` hashes in the best round.
pub fn best_ns(count: usize, body: impl FnMut() -> u64) -> f64 {
    best_seconds(HASH_PATIENCE, body) * 1e9 / count as f64
}

/// Milliseconds for an assignment in the best round.
pub fn best_ms(body: impl FnMut() -> u64) -> f64 {
    best_seconds(ASSIGN_PATIENCE, body) * 1e3
}

/// The best round shows what the code costs; the others also show what else the machine was doing.
fn best_seconds(patience: Duration, mut body: impl FnMut() -> u64) -> f64 {
    let begin = Instant::now();
    let mut best = f64::INFINITY;
    while best.is_infinite() || begin.elapsed() < patience {
        let start = Instant::now();
        black_box(body());
        best = best.min(start.elapsed().as_secs_f64());
    }
    best
}

/// A number that the body returns, the seconds it took, and what it made.
pub fn timed<T>(body: impl FnOnce() -> (u64, T)) -> (u64, f64, T) {
    let start = Instant::now();
    let (number, made) = body();
    (number, start.elapsed().as_secs_f64(), made)
}

/// The values of each figure's rounds.
#[derive(Default)]
pub struct Rounds(BTreeMap<String, Vec<f64>>);

impl Rounds {
    pub fn add(&mut self, name: String, value: f64) {
        self.0.entry(name).or_default().push(value);
    }

    pub fn medians(self) -> impl Iterator<Item = (String, f64)> {
        self.0.into_iter().map(|(name, mut values)| {
            values.sort_by(f64::total_cmp);
            (name, values[values.len() / 2])
        })
    }
}
