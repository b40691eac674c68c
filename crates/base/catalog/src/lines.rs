//! What `ferrocat_po` does not report: the lines of each message, and two mistakes that it reads as other text.

use crate::problem::Problem;

/// The line numbers of a message's `msgid`, and of each `msgstr`.
pub struct Place {
    pub id: usize,
    pub forms: Vec<usize>,
}

/// Returns the places of the header and all messages, including obsolete ones.
pub fn places(text: &str) -> Vec<Place> {
    let mut places = Vec::new();
    for (line, number) in text.lines().zip(1..) {
        let line = line.trim_start().trim_start_matches("#~").trim_start();
        if line.starts_with("msgid") && !line.starts_with("msgid_plural") {
            places.push(Place { id: number, forms: Vec::new() });
        } else if let Some(place) = places.last_mut().filter(|_| line.starts_with("msgstr")) {
            place.forms.push(number);
        }
    }
    places
}

/// Refuses a text without its quotes, which the parser takes for empty, and escaped bytes, which it takes for Latin-1.
pub fn check_strings(text: &str) -> Result<(), Problem> {
    for (line, number) in text.lines().map(str::trim).zip(1..).filter(|(line, _)| !line.starts_with('#')) {
        let has_text = line.contains([' ', '"']);
        if has_text && line.matches('"').count() < 2 {
            let message = "The text must start and end with a straight double quote (\").";
            return Err(Problem::error(Some(number), message));
        }
        if has_escaped_byte(line) {
            let message = "Escaped bytes such as \\303 are not supported. Convert the file with msgconv -t UTF-8.";
            return Err(Problem::error(Some(number), message));
        }
    }
    Ok(())
}

fn has_escaped_byte(line: &str) -> bool {
    let is_outside_ascii = |escape: &str| matches!(escape.as_bytes(), [b'2' | b'3', b'0'..=b'7', b'0'..=b'7', ..] | [b'x', b'8' | b'9' | b'a'..=b'f' | b'A'..=b'F', ..]);
    line.split("\\\\").flat_map(|part| part.split('\\').skip(1)).any(is_outside_ascii)
}
