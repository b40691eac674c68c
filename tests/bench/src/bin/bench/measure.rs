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

const ROUNDS: usize = 101;
const WARM_UP: Duration = Duration::from_millis(500);

/// Nanoseconds for one of `count` operations: the best round after a warm-up. The best one says what the
/// code costs; the others say what else the machine was doing.
pub fn best_ns(count: usize, mut body: impl FnMut() -> u64) -> f64 {
    let start = Instant::now();
    while start.elapsed() < WARM_UP {
        black_box(body());
    }
    let mut round = || {
        let start = Instant::now();
        black_box(body());
        start.elapsed().as_nanos() as f64 / count as f64
    };
    (0..ROUNDS).map(|_| round()).fold(f64::INFINITY, f64::min)
}

/// Milliseconds of the best round of a body that may take long: at least three rounds, and more for a while.
pub fn best_ms(mut body: impl FnMut() -> u64) -> f64 {
    const PATIENCE: Duration = Duration::from_millis(100);
    let begin = Instant::now();
    let mut best = f64::INFINITY;
    for round in 0.. {
        if round >= 3 && begin.elapsed() > PATIENCE {
            break;
        }
        let start = Instant::now();
        black_box(body());
        best = best.min(start.elapsed().as_secs_f64() * 1_000.0);
    }
    best
}

/// A number that the body returns, the seconds it took, and what it made.
pub fn timed<T>(body: impl FnOnce() -> (u64, T)) -> (u64, f64, T) {
    let start = Instant::now();
    let (number, made) = body();
    (number, start.elapsed().as_secs_f64(), made)
}

/// The median of three rounds.
pub fn median_of_three(mut round: impl FnMut() -> f64) -> f64 {
    let mut rounds = [round(), round(), round()];
    rounds.sort_by(f64::total_cmp);
    rounds[1]
}
