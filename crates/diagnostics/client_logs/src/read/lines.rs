//! Splits a file into lines of a bounded length, and decodes them lossily: one bad byte must not refuse a log.

use std::borrow::Cow;

use super::template::head;
use crate::limits::LINE_BYTES_MAX;

/// The number of bytes that the choice of a decoder needs.
const START_BYTES: usize = 4;
/// A line is collected up to this length, which leaves room for the rest of a character at the limit.
const COLLECTED_BYTES_MAX: usize = LINE_BYTES_MAX + 4;

/// Decodes the next piece of a file that is not UTF-8. `None` ends the file.
pub type Decoder = Box<dyn FnMut(Option<&[u8]>) -> String>;

/// Returns the decoder for a file that starts with these bytes, or `None` for UTF-8.
pub type ChooseDecoder = fn(&[u8]) -> Option<Decoder>;

#[derive(Default)]
pub struct Lines {
    /// `None` once it has been called.
    choose: Option<ChooseDecoder>,
    start: Vec<u8>,
    decoder: Option<Decoder>,
    unfinished: Vec<u8>,
    follows_carriage_return: bool,
    is_unmarked_utf16: bool,
    long_lines: usize,
    invalid_lines: usize,
}

impl Lines {
    pub fn new(choose: ChooseDecoder) -> Lines {
        Lines { choose: Some(choose), ..Lines::default() }
    }

    pub fn push(&mut self, bytes: &[u8], sink: &mut dyn FnMut(&str)) {
        let Some(choose) = self.choose else { return self.decode(bytes, sink) };
        self.start.extend_from_slice(bytes);
        if self.start.len() >= START_BYTES {
            let start = std::mem::take(&mut self.start);
            self.choose = None;
            self.decoder = choose(&start);
            self.is_unmarked_utf16 = matches!(start[..], [1..=255, 0, 1..=255, 0, ..] | [0, 1..=255, 0, 1..=255, ..]);
            self.decode(&start, sink);
        }
    }

    pub fn finish(&mut self, sink: &mut dyn FnMut(&str)) {
        let rest = match &mut self.decoder {
            Some(decode) => decode(None).into_bytes(),
            None => std::mem::take(&mut self.start),
        };
        self.split(&rest, sink);
        if !self.unfinished.is_empty() {
            self.end_line(sink);
        }
    }

    fn decode(&mut self, bytes: &[u8], sink: &mut dyn FnMut(&str)) {
        match self.decoder.as_mut().map(|decode| decode(Some(bytes))) {
            Some(text) => self.split(text.as_bytes(), sink),
            None => self.split(bytes, sink),
        }
    }

    fn split(&mut self, bytes: &[u8], sink: &mut dyn FnMut(&str)) {
        let mut start = 0;
        for end in memchr::memchr2_iter(b'\n', b'\r', bytes) {
            self.collect(&bytes[start..end]);
            let is_same_line_end = self.follows_carriage_return && bytes[end] == b'\n' && self.unfinished.is_empty();
            if !is_same_line_end {
                self.end_line(sink);
            }
            self.follows_carriage_return = bytes[end] == b'\r';
            start = end + 1;
        }
        self.collect(&bytes[start..]);
    }

    fn collect(&mut self, bytes: &[u8]) {
        // A file that was truncated while it was open starts with zeros.
        let zeros = bytes.iter().take_while(|byte| **byte == 0).count();
        let content = &bytes[zeros..];
        let room = COLLECTED_BYTES_MAX - self.unfinished.len();
        self.unfinished.extend_from_slice(&content[..content.len().min(room)]);
    }

    fn end_line(&mut self, sink: &mut dyn FnMut(&str)) {
        // `from_utf8` is several times faster than `from_utf8_lossy` for a valid line.
        let text = match std::str::from_utf8(&self.unfinished) {
            Ok(text) => Cow::Borrowed(text),
            Err(_) => String::from_utf8_lossy(&self.unfinished),
        };
        if text.len() > LINE_BYTES_MAX {
            self.long_lines += 1;
        } else if matches!(text, Cow::Owned(_)) {
            self.invalid_lines += 1;
        }
        sink(head(&text, LINE_BYTES_MAX));
        self.unfinished.clear();
    }

    /// Returns what could not be read, as text to show after the file name.
    pub fn problem(&self) -> Option<String> {
        if self.is_unmarked_utf16 {
            Some("is a binary file, or UTF-16 without a byte order mark. Save it as UTF-8 text.".to_owned())
        } else if self.long_lines > 0 {
            let lines = units::count(self.long_lines, "line");
            Some(format!("has {lines} longer than {}. The excess was not read.", units::bytes(LINE_BYTES_MAX as u64)))
        } else if self.invalid_lines > 0 {
            let lines = units::count(self.invalid_lines, "line");
            Some(format!("has invalid UTF-8 in {lines}. The invalid bytes were replaced."))
        } else {
            None
        }
    }
}
