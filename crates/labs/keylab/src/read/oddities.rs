//! Things about single keys and counts that are easy to overlook and that change the result.

use crate::error::excerpt;

#[derive(Clone, Copy, Debug)]
pub enum Oddity {
    Spaced,
    Trimmed,
    Unwrapped,
    Unquoted,
    Invisible,
    Decomposed,
    Rounded,
    Structured,
    AmbiguousCount,
    Total,
    Formatted,
    RegionalDate,
    Unformatted,
    Fraction,
    Inexact,
    WordsDropped,
    WordsKept,
    ByteList,
    PythonBytes,
    PrintedObject,
}

/// In the order of [`Oddity`].
const SENTENCES: [&str; 20] = [
    "Leading or trailing whitespace was kept as part of the key, so it changes the hash",
    "The whitespace around the keys was read as padding and removed",
    "Punctuation around the keys was read as formatting and removed",
    "The quotes around keys were read as CSV quoting and removed",
    "Control or invisible characters were kept as part of the key, so they change the hash",
    "Accents are stored as separate characters (Unicode NFD), which changes the hash",
    "Keys in scientific notation were hashed as written; a spreadsheet may have rounded the original numbers",
    "Keys that are JSON objects were hashed as written; a serializer may produce other bytes",
    "A period or comma followed by three digits was read as a thousands separator",
    "A row that looks like a total was read as a key",
    "Cells were hashed with their number format applied (US English); a producer may send the unformatted value \
     instead",
    "Dates that use a regional format were hashed in ISO 8601 format; a producer may write them \
     differently",
    "A cell's number format could not be applied, so its stored value was hashed",
    "Fractions were hashed as text with up to 15 digits and a decimal point; a spreadsheet may show them differently",
    "A spreadsheet keeps only 15 digits of a number, so longer keys may have been rounded; store them as text",
    "An unquoted key was read only up to a space, because the words after the space look like the rest of a sentence",
    "An unquoted key contains a space; its last words may be part of the log message instead of the key",
    "A list of numbers was read as the bytes of the key",
    "A Python bytes literal (b'…') was read as the bytes of the key",
    "Keys that look like printed objects (toString) were hashed as text; a serializer may produce different bytes",
];

struct Seen {
    rows: u32,
    line: u32,
    text: String,
}

/// For each oddity, how many rows have it and the first of them.
#[derive(Default)]
pub struct Oddities([Option<Seen>; SENTENCES.len()]);

impl Oddities {
    pub fn add(&mut self, oddity: Oddity, line: u32, text: &str) {
        self.0[oddity as usize].get_or_insert_with(|| Seen { rows: 0, line, text: excerpt(text) }).rows += 1;
    }

    /// Looks at a key that is hashed as text.
    pub fn inspect(&mut self, key: &str, line: u32) {
        let mut add = |oddity, is_found: bool| {
            if is_found {
                self.add(oddity, line, key);
            }
        };
        if !key.bytes().all(|byte| byte.is_ascii_graphic()) {
            let is_invisible =
                |it: char| it.is_control() || matches!(it, '\u{200b}' | '\u{200e}' | '\u{200f}' | '\u{feff}');
            add(Oddity::Spaced, key.trim().len() < key.len());
            add(Oddity::Invisible, key.trim().contains(is_invisible));
            add(Oddity::Decomposed, key.contains(|it| ('\u{300}'..='\u{36f}').contains(&it)));
        }
        add(Oddity::Rounded, matches!(key.as_bytes(), [b'1'..=b'9', b'.' | b',', .., b'E', b'+', _, _]));
    }

    pub fn notes(&self) -> impl Iterator<Item = String> {
        self.0.iter().zip(SENTENCES).filter_map(|(seen, sentence)| {
            let Seen { rows, line, text } = seen.as_ref()?;
            let others = if *rows > 1 { format!(", and {} more", rows - 1) } else { String::new() };
            Some(format!("{sentence} (line {line}: \"{text}\"{others})."))
        })
    }
}
