//! Decodes a text file without guessing: by its byte order mark, in the charset that the user has chosen, or as UTF-8.

use decode::{Decoder, Encoding, NotText};

use crate::{InputError, InvalidLine};

const BYTE_ORDER_MARKS: [&[u8]; 3] = [b"\xef\xbb\xbf", b"\xff\xfe", b"\xfe\xff"];
/// How much of an invalid line is kept for a preview, and how much of that comes before its first byte outside ASCII.
const SAMPLE_BYTES_MAX: usize = 80;
const SAMPLE_LEAD_BYTES_MAX: usize = 12;

/// The platform's decoder for an encoding that the user has chosen.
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
    has_byte_order_mark: bool,
    decoder: Decoder,
}

impl TextFile {
    pub fn new(start: &[u8], chosen: Option<Box<dyn Charset>>) -> Self {
        let has_byte_order_mark = BYTE_ORDER_MARKS.iter().any(|mark| start.starts_with(mark));
        let charset = if has_byte_order_mark { None } else { chosen };
        Self { charset, has_byte_order_mark, decoder: Decoder::strict() }
    }

    pub fn feed(&mut self, piece: &[u8], out: &mut String, line: u32) -> Result<(), InputError> {
        let result = match &mut self.charset {
            Some(charset) => {
                let text = charset.decode(piece).ok_or_else(|| InputError::NotInCharset(charset.name()))?;
                self.decoder.feed(text.as_bytes(), out)
            }
            None => self.decoder.feed(piece, out),
        };
        result.map_err(|error| refusal(error, self.has_byte_order_mark, out, line))
    }

    /// Returns a note if the file is not UTF-8.
    pub fn finish(mut self, out: &mut String, line: u32) -> Result<Option<String>, InputError> {
        if let Some(charset) = &mut self.charset {
            let rest = charset.finish().ok_or_else(|| InputError::NotInCharset(charset.name()))?;
            self.decoder.feed(rest.as_bytes(), out)?;
        }
        let found = self.decoder.finish(out).map_err(|error| refusal(error, self.has_byte_order_mark, out, line))?;
        let name = match self.charset {
            Some(charset) => charset.name(),
            None if found == Encoding::Utf16 => "UTF-16".to_owned(),
            None => return Ok(None),
        };
        Ok(Some(format!("The file was read as {name}. Its keys are hashed as UTF-8, Kafka's default.")))
    }
}

fn refusal(error: NotText, has_byte_order_mark: bool, decoded: &str, first_line: u32) -> InputError {
    let NotText::NotUtf8(bytes) = error else { return error.into() };
    let line = first_line + decoded.matches('\n').count() as u32;
    if has_byte_order_mark {
        InputError::DamagedUtf8 { line }
    } else {
        InputError::NotUtf8(InvalidLine::new(line, &bytes))
    }
}
