//! kcat's `-s`: numbers and text unpacked from a key or value.

use super::fatal;
use crate::stop::Stop;

/// A pack string such as `>q s`: `<` and `>` set the byte order; `bhiq` are signed integers of 1, 2, 4 and 8 bytes and
/// `BHIQ` unsigned ones; `c` is a character, `s` the rest as text, and `$` the end.
#[derive(Clone, Debug)]
pub(super) struct Layout {
    /// `key` or `value`.
    field: &'static str,
    letters: String,
}

impl Layout {
    pub(super) fn new(field: &'static str, letters: &str) -> Result<Layout, Stop> {
        match letters.chars().find(|letter| !" <>bBhHiIqQcs$".contains(*letter)) {
            _ if letters == "avro" => fatal("This build of kcat lacks Avro/Schema-Registry support"),
            _ if letters.is_empty() => fatal(format!("{field} pack-format must not be empty")),
            Some(letter) => fatal(format!("Invalid token '{letter}' in {field} pack-format")),
            None => Ok(Layout { field, letters: letters.to_string() }),
        }
    }

    pub(super) fn unpack(&self, mut bytes: &[u8]) -> Result<String, String> {
        let (mut text, mut is_little_endian) = (String::new(), false);
        for letter in self.letters.chars() {
            let size = match letter.to_ascii_lowercase() {
                'b' | 'c' => 1,
                'h' => 2,
                'i' => 4,
                'q' => 8,
                's' => bytes.len(),
                _ => 0,
            };
            let Some((taken, rest)) = bytes.split_at_checked(size) else {
                let (field, left) = (self.field, bytes.len());
                return Err(format!(
                    "{field} truncated, expected {size} bytes to unpack {letter} but only {left} bytes remaining"
                ));
            };
            bytes = rest;
            match letter {
                ' ' => text.push(' '),
                '<' | '>' => is_little_endian = letter == '<',
                '$' if bytes.is_empty() => {}
                '$' => return Err(format!("expected end-of-input, but {} bytes remaining", bytes.len())),
                'c' | 's' => text.push_str(&String::from_utf8_lossy(taken)),
                _ => text.push_str(&integer(taken, is_little_endian, letter.is_ascii_lowercase())),
            }
        }
        Ok(text)
    }
}

fn integer(bytes: &[u8], is_little_endian: bool, is_signed: bool) -> String {
    let append = |number: u64, byte: &u8| number << 8 | u64::from(*byte);
    let number = if is_little_endian { bytes.iter().rev().fold(0, append) } else { bytes.iter().fold(0, append) };
    let unused_bits = 64 - 8 * bytes.len();
    if is_signed { (((number << unused_bits) as i64) >> unused_bits).to_string() } else { number.to_string() }
}
