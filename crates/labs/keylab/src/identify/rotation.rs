//! The alternative to every hash: a round-robin writer that ignores keys, while the keys count up.

use crate::samples::{Sample, least_count};

/// Fewer samples follow some pattern too often by accident.
const SAMPLES_MIN: usize = 6;

/// If the partition of a key mostly follows from that of the key before, how often it does not.
pub fn misses(samples: &[Sample<'_>]) -> Option<usize> {
    let count = least_count(samples);
    let mut sizes = vec![0.0_f64; count as usize];
    samples.iter().for_each(|sample| sizes[sample.partition as usize] += 1.0);
    let alike: f64 = sizes.iter().map(|size| (size / samples.len() as f64).powi(2)).sum();
    let misses = Counter::ALL
        .into_iter()
        .map(|it| by_counter(samples, count, it))
        .fold(by_successor(samples, count), usize::min);
    let by_chance = (samples.len() as f64 - 1.0) * (1.0 - alike);
    (samples.len() >= SAMPLES_MIN && (misses as f64) < by_chance / 2.0).then_some(misses)
}

/// The partition advances as far as the number in the key. This also holds when keys are missing from the sample.
fn by_counter(samples: &[Sample<'_>], count: u32, counter: Counter) -> usize {
    let lead = |sample: &Sample<'_>| (counter.read(sample.key, count) + count - sample.partition) % count;
    samples.iter().map(lead).collect::<Vec<_>>().windows(2).filter(|pair| pair[0] != pair[1]).count()
}

/// The part of a key that may count up.
#[derive(Clone, Copy)]
enum Counter {
    FirstNumber,
    LastNumber,
    LastHexNumber,
    Bytes,
}

impl Counter {
    const ALL: [Self; 4] = [Self::FirstNumber, Self::LastNumber, Self::LastHexNumber, Self::Bytes];

    /// Its value modulo `count`.
    fn read(self, key: &[u8], count: u32) -> u32 {
        let radix = match self {
            Self::FirstNumber | Self::LastNumber => 10,
            Self::LastHexNumber => 16,
            Self::Bytes => return key.iter().fold(0, |number, byte| (number * 256 + u32::from(*byte)) % count),
        };
        let digit = |byte: &u8| char::from(*byte).to_digit(radix);
        let mut numbers = key.split(|byte| digit(byte).is_none()).filter(|digits| !digits.is_empty());
        let digits = if matches!(self, Self::FirstNumber) { numbers.next() } else { numbers.next_back() };
        digits.into_iter().flatten().filter_map(digit).fold(0, |number, digit| (number * radix + digit) % count)
    }
}

/// Each partition is followed by the same one as last time, or at first by a step of the same size as the last one.
fn by_successor(samples: &[Sample<'_>], count: u32) -> usize {
    let (mut successors, mut step, mut misses) = (vec![None; count as usize], None, 0);
    for pair in samples.windows(2) {
        let (from, to) = (pair[0].partition, pair[1].partition);
        let expected = successors[from as usize].replace(to).or(step.map(|step| (from + step) % count));
        misses += usize::from(expected.is_some_and(|expected| expected != to));
        step = Some((to + count - from) % count);
    }
    misses
}
