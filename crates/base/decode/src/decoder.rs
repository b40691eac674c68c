//! Decodes a file piece by piece, so that a large one needs neither its size in memory nor one long pause.

use crate::{Encoding, NotText};

/// The encoding is chosen per line, so a line is held back until it ends or is this long.
const HELD_BYTES_MAX: usize = 64 << 10;
/// Bytes that it takes to recognize UTF-16.
const START_BYTES: usize = 4;

/// The characters for the bytes 0x80 to 0x9F. Every other byte of Windows-1252 is its own code point.
const WINDOWS_1252: [char; 32] = [
    '€', '\u{81}', '‚', 'ƒ', '„', '…', '†', '‡', 'ˆ', '‰', 'Š', '‹', 'Œ', '\u{8d}', 'Ž', '\u{8f}', '\u{90}', '‘', '’',
    '“', '”', '•', '–', '—', '˜', '™', 'š', '›', 'œ', '\u{9d}', 'ž', 'Ÿ',
];

type ByteOrder = fn([u8; 2]) -> u16;

/// Feed it pieces of any size, then finish it. Unlike [`file`](crate::file()), it lets NUL through.
#[derive(Debug, Default)]
pub struct Decoder {
    is_strict: bool,
    held: Vec<u8>,
    is_started: bool,
    utf16: Option<ByteOrder>,
    has_windows_1252: bool,
    has_written: bool,
    after_carriage_return: bool,
}

impl Decoder {
    /// A decoder that refuses a line that is not UTF-8, instead of guessing Windows-1252.
    pub fn strict() -> Decoder {
        Decoder { is_strict: true, ..Decoder::default() }
    }

    /// Appends to `out` as much text as is certain.
    pub fn feed(&mut self, piece: &[u8], out: &mut String) -> Result<(), NotText> {
        self.held.extend_from_slice(piece);
        if self.is_started || self.held.len() >= START_BYTES { self.decode(false, out) } else { Ok(()) }
    }

    /// Appends the rest to `out`.
    pub fn finish(mut self, out: &mut String) -> Result<Encoding, NotText> {
        self.decode(true, out)?;
        Ok(match self.utf16 {
            Some(_) => Encoding::Utf16,
            None if self.has_windows_1252 => Encoding::Windows1252,
            None => Encoding::Utf8,
        })
    }

    fn decode(&mut self, at_end: bool, out: &mut String) -> Result<(), NotText> {
        let mut held = std::mem::take(&mut self.held);
        if !std::mem::replace(&mut self.is_started, true) {
            self.utf16 = utf16_order(&held);
            if held.starts_with(b"\xef\xbb\xbf") {
                held.drain(..3);
            }
        }
        let used = match self.utf16 {
            Some(order) => self.decode_utf16(&held, order, at_end, out)?,
            None => self.decode_lines(&held, at_end, out)?,
        };
        held.drain(..used);
        self.held = held;
        Ok(())
    }

    fn decode_utf16(
        &mut self,
        bytes: &[u8],
        order: ByteOrder,
        at_end: bool,
        out: &mut String,
    ) -> Result<usize, NotText> {
        let (mut pairs, _) = bytes.as_chunks();
        if let [before @ .., last] = pairs
            && (0xd800..0xdc00).contains(&order(*last))
        {
            // The other half of this character is in the next piece.
            pairs = before;
        }
        if at_end && pairs.len() * 2 < bytes.len() {
            return Err(NotText::BrokenUtf16);
        }
        let text: Result<String, _> = char::decode_utf16(pairs.iter().copied().map(order)).collect();
        self.write(&text.or(Err(NotText::BrokenUtf16))?, out);
        Ok(pairs.len() * 2)
    }

    fn decode_lines(&mut self, bytes: &[u8], at_end: bool, out: &mut String) -> Result<usize, NotText> {
        let is_line_end = |byte: &u8| matches!(byte, b'\n' | b'\r');
        let is_character_start = |byte: &u8| !(0x80..0xc0).contains(byte);
        let end = match bytes.iter().rposition(is_line_end) {
            _ if at_end => bytes.len(),
            Some(last) => last + 1,
            None if bytes.len() < HELD_BYTES_MAX => 0,
            None => bytes.len() - 1 - bytes.iter().rev().take(4).position(is_character_start).unwrap_or(0),
        };
        if let Ok(text) = std::str::from_utf8(&bytes[..end]) {
            self.write(text, out);
            return Ok(end);
        }
        self.has_windows_1252 = true;
        for line in bytes[..end].split_inclusive(is_line_end) {
            match std::str::from_utf8(line) {
                Ok(text) => self.write(text, out),
                Err(_) if self.is_strict => return Err(NotText::NotUtf8(line.to_vec())),
                Err(_) => self.write(&line.iter().copied().map(windows_1252).collect::<String>(), out),
            }
        }
        Ok(end)
    }

    fn write(&mut self, mut text: &str, out: &mut String) {
        if !self.has_written {
            text = text.trim_start_matches('\u{feff}');
        }
        if text.is_empty() {
            return;
        }
        self.has_written = true;
        for (index, part) in text.split('\r').enumerate() {
            if index > 0 {
                out.push('\n');
            }
            let follows_return = index > 0 || self.after_carriage_return;
            out.push_str(part.strip_prefix('\n').filter(|_| follows_return).unwrap_or(part));
        }
        self.after_carriage_return = text.ends_with('\r');
    }
}

/// Without a byte order mark, UTF-16 is recognized by two Latin characters at its start.
fn utf16_order(bytes: &[u8]) -> Option<ByteOrder> {
    match bytes {
        [0xff, 0xfe, ..] | [1..=255, 0, 1..=255, 0, ..] => Some(u16::from_le_bytes),
        [0xfe, 0xff, ..] | [0, 1..=255, 0, 1..=255, ..] => Some(u16::from_be_bytes),
        _ => None,
    }
}

fn windows_1252(byte: u8) -> char {
    match byte {
        0x80..=0x9f => WINDOWS_1252[usize::from(byte - 0x80)],
        _ => char::from(byte),
    }
}
