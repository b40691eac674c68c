//! Finds a byte in a text as short as a key, eight bytes at a time.
//!
//! `memchr` and `str::find` go byte by byte below 16 bytes, and cannot look for a class of bytes.

const WIDTH: usize = 8;

/// The position of the first byte that is one of `wanted` or less than `below`, which is at most 128.
#[inline(always)]
pub fn position<const N: usize>(bytes: &[u8], wanted: [u8; N], below: u8) -> Option<usize> {
    let Some(last) = bytes.len().checked_sub(WIDTH) else {
        return bytes.iter().position(|byte| wanted.iter().fold(*byte < below, |found, it| found | (it == byte)));
    };
    let mut start = 0;
    loop {
        let word = u64::from_le_bytes(*bytes[start..].first_chunk()?);
        match wanted.iter().fold(less_than(word, below), |marks, byte| marks | less_than(word ^ repeated(*byte), 1)) {
            0 if start == last => return None,
            // The last word overlaps the one before.
            0 => start = last.min(start + WIDTH),
            marks => return Some(start + marks.trailing_zeros() as usize / 8),
        }
    }
}

#[inline(always)]
pub fn find_byte(text: &str, wanted: u8) -> Option<usize> {
    position(text.as_bytes(), [wanted], 0)
}

/// Sets the top bit of the first byte that is less than `limit`. A borrow may set that of later bytes too.
fn less_than(word: u64, limit: u8) -> u64 {
    word.wrapping_sub(repeated(limit)) & !word & repeated(0x80)
}

fn repeated(byte: u8) -> u64 {
    u64::from(byte) * 0x0101_0101_0101_0101
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_match_is_found_at_every_position_and_length() {
        for length in 0..40 {
            assert_eq!(find_byte(&"é".repeat(length), b','), None);
            for first in 0..length {
                let text = "a".repeat(first) + &",".repeat(length - first);
                assert_eq!(find_byte(&text, b','), Some(first), "{text}");
            }
        }
    }

    #[test]
    fn every_pair_of_neighbors_gives_the_result_of_a_plain_search() {
        for [one, other] in (0..=u16::MAX).map(u16::to_le_bytes) {
            let bytes = [b'a', b'a', b'a', one, other, b'a', b'a', b'a', b'a', b'a'];
            for bytes in [&bytes[..], &bytes[..5]] {
                let expected = bytes.iter().position(|byte| matches!(byte, b'<' | b'&' | ..b' '));
                assert_eq!(position(bytes, *b"<&", b' '), expected, "{bytes:?}");
            }
        }
    }
}
