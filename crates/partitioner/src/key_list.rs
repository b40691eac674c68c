//! Lists of keys as text: `alice,bob`, `user-1..30`, `"a,b"`, or one key per line.

use alloc::borrow::ToOwned;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

/// The maximum number of keys in a list.
pub const KEYS_MAX: usize = 10_000;

/// The maximum number of characters of the input that an error quotes.
const QUOTED_MAX: usize = 60;

/// Why a text is not a list of keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ListError {
    /// The list has more than [`KEYS_MAX`] keys.
    TooMany,
    /// The key that starts with this text does not end with a quote.
    UnmatchedQuote(String),
}

impl fmt::Display for ListError {
    fn fmt(&self, out: &mut fmt::Formatter) -> fmt::Result {
        match self {
            Self::TooMany => write!(out, "A list takes at most {KEYS_MAX} keys. The key lab takes up to a million."),
            Self::UnmatchedQuote(key) => {
                let hint = "Close the quote before the next comma, and write a quote inside a key twice.";
                write!(out, "The key {key} has an unmatched double quote. {hint}")
            }
        }
    }
}

impl core::error::Error for ListError {}

/// Parses a list of keys. If the text contains a line break, each line is taken verbatim as one key.
pub fn read(text: &str) -> Result<Vec<String>, ListError> {
    let keys = if text.contains('\n') { text.lines().map(str::to_owned).collect() } else { read_line(text)? };
    if keys.len() > KEYS_MAX { Err(ListError::TooMany) } else { Ok(keys) }
}

/// Formats keys as a single line that [`read`] can parse.
pub fn write<'a>(keys: impl IntoIterator<Item = &'a str>) -> String {
    let is_plain = |key: &str| {
        !key.is_empty() && key.trim() == key && !key.contains(',') && !key.starts_with('"') && range(key).is_none()
    };
    let written = |key: &str| if is_plain(key) { key.to_owned() } else { format!("\"{}\"", key.replace('"', "\"\"")) };
    keys.into_iter().map(written).collect::<Vec<_>>().join(",")
}

fn read_line(line: &str) -> Result<Vec<String>, ListError> {
    let mut keys = Vec::new();
    let mut rest = Some(line);
    while let Some(text) = rest.filter(|_| keys.len() <= KEYS_MAX) {
        if let Some(quoted) = text.trim_start().strip_prefix('"') {
            let (key, after) = unquote(quoted)
                .ok_or_else(|| ListError::UnmatchedQuote(text.trim().chars().take(QUOTED_MAX).collect()))?;
            keys.push(key);
            rest = after;
            continue;
        }
        let (part, after) = text.split_once(',').map_or((text, None), |(part, after)| (part, Some(after)));
        match range(part.trim()) {
            Some((_, first, last)) if last - first >= KEYS_MAX as u64 => return Err(ListError::TooMany),
            Some((prefix, first, last)) => keys.extend((first..=last).map(|number| format!("{prefix}{number}"))),
            None => keys.push(part.trim().to_owned()),
        }
        rest = after;
    }
    Ok(keys)
}

/// The key after an opening quote, and what follows the comma after it.
fn unquote(mut text: &str) -> Option<(String, Option<&str>)> {
    let mut key = String::new();
    loop {
        let (part, after) = text.split_once('"')?;
        key.push_str(part);
        match after.strip_prefix('"') {
            Some(after) => {
                key.push('"');
                text = after;
            }
            None if after.trim().is_empty() => return Some((key, None)),
            None => return after.trim_start().strip_prefix(',').map(|after| (key, Some(after))),
        }
    }
}

/// `user-1..30` and `user-1..user-30` as prefix, first and last number.
fn range(text: &str) -> Option<(&str, u64, u64)> {
    let (from, to) = text.split_once("..")?;
    let (prefix, first) = from.split_at(from.trim_end_matches(|sign: char| sign.is_ascii_digit()).len());
    let (first, last) = (first.parse().ok()?, to.strip_prefix(prefix).unwrap_or(to).parse().ok()?);
    (first <= last).then_some((prefix, first, last))
}

#[cfg(test)]
mod tests {
    use alloc::string::String;

    use super::{read, write};

    #[track_caller]
    fn check_keys(text: &str, expected: &[&str], again: &str) {
        let keys = read(text).expect(text);
        assert_eq!(keys, expected, "{text:?}");
        let written = write(keys.iter().map(String::as_str));
        assert_eq!(written, again, "{text:?}");
        assert_eq!(read(&written).expect(again), keys, "{written:?}");
    }

    #[test]
    fn keys_are_written_in_one_line_that_reads_back() {
        check_keys("a, b ,c", &["a", "b", "c"], "a,b,c");
        check_keys("a,,c", &["a", "", "c"], "a,\"\",c");
        check_keys("a,", &["a", ""], "a,\"\"");
        check_keys("\"x,y\" , z", &["x,y", "z"], "\"x,y\",z");
        check_keys("\"\"\" \"", &["\" "], "\"\"\" \"");
        check_keys("5\",\"\"\"5\"", &["5\"", "\"5"], "5\",\"\"\"5\"");
        check_keys("\"k1..3\",k1..2", &["k1..3", "k1", "k2"], "\"k1..3\",k1,k2");
        check_keys("a,b\n", &["a,b"], "\"a,b\"");
        check_keys(" a\r\n\n\"b\"\n", &[" a", "", "\"b\""], "\" a\",\"\",\"\"\"b\"\"\"");
    }
}
