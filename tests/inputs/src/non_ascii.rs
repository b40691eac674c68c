//! Checks that a parser does not panic on a multi-byte character at any position.
//!
//! Random mutations rarely hit the exact byte at which a parser slices a string, so a sweep tries every position.

use std::panic::{AssertUnwindSafe, catch_unwind};

/// Characters that are two to four bytes long. `İ`, the Kelvin sign and `ŉ` change length when their case is converted.
/// Each seed selects one character, so `SEEDS=all` tries them all.
const CHARACTERS: [char; 10] = ['é', '\u{2003}', 'İ', '\u{212a}', 'ŉ', '\u{a0}', '٣', '”', '\u{feff}', '💥'];

/// Puts a multi-byte character at each position of an ASCII sample. The first variant replaces one byte. The second
/// variant keeps the sample's length in bytes, so that it passes any length check.
pub fn sweep(sample: &str, mut read: impl FnMut(&str)) {
    for seed in seeds::up_to(CHARACTERS.len() as u64) {
        let character = CHARACTERS[seed as usize % CHARACTERS.len()];
        for start in 0..=sample.len() {
            for replaced in [1, character.len_utf8()] {
                let text =
                    format!("{}{character}{}", &sample[..start], sample.get(start + replaced..).unwrap_or_default());
                assert!(catch_unwind(AssertUnwindSafe(|| read(&text))).is_ok(), "{text:?}");
            }
        }
    }
}
