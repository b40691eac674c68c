//! Recognizes files that are not text, so that they are refused by name instead of being hashed.

use crate::InputError;

/// Bytes that the longest signature needs.
pub const SIGNATURE_BYTES: usize = 16;
/// The signature of a zip archive, such as an .xlsx workbook.
pub const ZIP: &[u8] = b"PK\x03\x04";

const SIGNATURES: [(&[u8], &str); 11] = [
    (b"\xd0\xcf\x11\xe0", "an .xls workbook or a password-protected Office file"),
    (b"\x1f\x8b", "a gzip archive"),
    (b"\x28\xb5\x2f\xfd", "a Zstandard archive"),
    (b"PAR1\x15", "a Parquet file"),
    (b"Obj\x01", "an Avro container file"),
    (b"SQLite format 3\0", "an SQLite database"),
    (b"%PDF-", "a PDF document"),
    (b"{\\rtf", "a rich text document"),
    (b"\x89PNG", "a PNG image"),
    (b"\xff\xd8\xff", "a JPEG image"),
    (b"\xff\xfe\0\0", "UTF-32 text"),
];

pub fn check_signature(start: &[u8]) -> Result<(), InputError> {
    let found = SIGNATURES.iter().find(|(signature, _)| start.starts_with(signature));
    found.map_or(Ok(()), |(_, name)| Err(InputError::Unsupported(name)))
}

/// Refuses a file with NUL in every other byte of its start. It is valid UTF-8, so its keys would be hashed with them.
pub fn check_unmarked_utf16(start: &[u8]) -> Result<(), InputError> {
    match start {
        [1..=255, 0, 1..=255, 0, ..] | [0, 1..=255, 0, 1..=255, ..] => Err(InputError::NotText),
        _ => Ok(()),
    }
}

/// Refuses layouts that would be misread, and text that is full of control characters. What follows a tab is not judged: the console
/// consumer prints binary values there.
pub fn check_text(head: &str) -> Result<(), InputError> {
    let start = head.trim_start().chars().take(SIGNATURE_BYTES).collect::<String>().to_ascii_lowercase();
    if ["<?xml", "<!doctype", "<html", "<table"].iter().any(|tag| start.starts_with(tag)) {
        return Err(InputError::Unsupported("an XML or HTML document"));
    }
    if head.lines().take(3).any(|line| line.starts_with("-[ RECORD 1 ]")) {
        return Err(InputError::Unsupported("psql's expanded output (\\x)"));
    }
    let bytes = || head.lines().flat_map(|line| line.bytes().take_while(|byte| *byte != b'\t'));
    let controls = bytes().filter(|byte| byte.is_ascii_control() && *byte != 0x1b).count();
    let is_binary = head.contains('\0') && controls > 1 && controls * 20 > bytes().count();
    if is_binary { Err(InputError::NotText) } else { Ok(()) }
}
