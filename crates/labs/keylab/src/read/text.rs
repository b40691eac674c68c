//! Turns the pieces of a text file into text with `\n` for every line end: as UTF-8, or with the platform's decoder.

use crate::{InputError, InvalidLine};

/// How much of an invalid line is kept for a preview, and how much of that comes before its first byte outside ASCII.
const SAMPLE_BYTES_MAX: usize = 80;
const SAMPLE_LEAD_BYTES_MAX: usize = 12;

/// Returns the decoder for a file that starts with these bytes, or `None` for UTF-8.
pub type ChooseCharset = Box<dyn FnOnce(&[u8]) -> Option<Box<dyn Charset>>>;

/// The platform's decoder for an encoding other than UTF-8.
pub trait Charset {
    /// Such as `windows-1251`.
    fn name(&self) -> String;

    /// Decodes the next piece of the file, which may end inside a character. Returns `None` for invalid bytes.
    fn decode(&mut self, piece: &[u8]) -> Option<String>;

    /// Returns what is left at the end of the file, or `None` if the file ends inside a character.
    fn finish(&mut self) -> Option<String>;
}

impl InvalidLine {
    fn new(number: u32, line: &[u8]) -> Self {
        let ascii_length = line.iter().take_while(|byte| byte.is_ascii()).count();
        let start = ascii_length.saturating_sub(SAMPLE_LEAD_BYTES_MAX);
        let sample = line[start..].trim_ascii().iter().take(SAMPLE_BYTES_MAX);
        Self { number, sample: sample.copied().collect() }
    }
}

/// Decodes one file, piece by piece. `line` is always the number of the line on which `out` begins.
pub struct TextFile {
    charset: Option<Box<dyn Charset>>,
    /// The bytes from the first one that is not UTF-8 so far: the start of a character, or of a preview.
    undecoded: Vec<u8>,
    /// `None` until the first character has been decoded.
    has_byte_order_mark: Option<bool>,
    ends_in_carriage_return: bool,
}

impl TextFile {
    pub fn new(charset: Option<Box<dyn Charset>>) -> Self {
        Self { charset, undecoded: Vec::new(), has_byte_order_mark: None, ends_in_carriage_return: false }
    }

    pub fn feed(&mut self, piece: &[u8], out: &mut String, line: u32) -> Result<(), InputError> {
        if let Some(charset) = &mut self.charset {
            let text = charset.decode(piece).ok_or_else(|| InputError::NotInCharset(charset.name()))?;
            self.write(&text, out);
            return Ok(());
        }
        let mut bytes = std::mem::take(&mut self.undecoded);
        bytes.extend_from_slice(piece);
        let text = match std::str::from_utf8(&bytes) {
            Ok(text) => text,
            Err(error) => std::str::from_utf8(&bytes[..error.valid_up_to()]).expect("it is valid up to there"),
        };
        self.write(text, out);
        self.undecoded = bytes[text.len()..].to_vec();
        if self.undecoded.len() > SAMPLE_BYTES_MAX { Err(self.refusal(out, line)) } else { Ok(()) }
    }

    /// Returns a note if the file is not UTF-8.
    pub fn finish(mut self, out: &mut String, line: u32) -> Result<Option<String>, InputError> {
        let Some(mut charset) = self.charset.take() else {
            return if self.undecoded.is_empty() { Ok(None) } else { Err(self.refusal(out, line)) };
        };
        let name = charset.name();
        let rest = charset.finish().ok_or_else(|| InputError::NotInCharset(name.clone()))?;
        self.write(&rest, out);
        Ok(Some(format!("The file was read as {name}. Its keys are hashed as UTF-8, Kafka's default.")))
    }

    fn write(&mut self, mut text: &str, out: &mut String) {
        if text.is_empty() {
            return;
        }
        if self.has_byte_order_mark.is_none() {
            self.has_byte_order_mark = Some(text.starts_with('\u{feff}'));
            text = text.trim_start_matches('\u{feff}');
        }
        // The line feed after a carriage return ends the same line, even if it comes in the next piece.
        let rest = text.strip_prefix('\n').filter(|_| self.ends_in_carriage_return).unwrap_or(text);
        let mut start = 0;
        for end in memchr::memchr_iter(b'\r', rest.as_bytes()) {
            out.push_str(&rest[start..end]);
            start = end + 1;
            if !rest[start..].starts_with('\n') {
                out.push('\n');
            }
        }
        out.push_str(&rest[start..]);
        self.ends_in_carriage_return = text.ends_with('\r');
    }

    fn refusal(&self, decoded: &str, first_line: u32) -> InputError {
        let line = first_line + decoded.matches('\n').count() as u32;
        if self.has_byte_order_mark == Some(true) {
            return InputError::DamagedUtf8 { line };
        }
        let start = decoded.rsplit('\n').next().unwrap_or_default();
        let end = self.undecoded.split(|byte| matches!(byte, b'\n' | b'\r')).next().unwrap_or_default();
        InputError::NotUtf8(InvalidLine::new(line, &[start.as_bytes(), end].concat()))
    }
}
