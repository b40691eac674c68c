//! Lists of keys as text: `alice,bob`, `user-1..30`, `"a,b"`, or one key per line.

use crate::SettingError;

/// The most keys in a list.
pub const KEYS_MAX: usize = 10_000;

/// The keys in a text. With a line break in it, every line is one key exactly as it is written.
pub fn read(text: &str) -> Result<Vec<String>, SettingError> {
    let keys = if text.contains('\n') { text.lines().map(str::to_owned).collect() } else { read_line(text)? };
    if keys.len() > KEYS_MAX { Err(too_many()) } else { Ok(keys) }
}

/// The keys on one line that [`read`] reads back.
pub fn write<'a>(keys: impl IntoIterator<Item = &'a str>) -> String {
    let is_plain = |key: &str| {
        !key.is_empty() && key.trim() == key && !key.contains(',') && !key.starts_with('"') && range(key).is_none()
    };
    let written = |key: &str| if is_plain(key) { key.to_owned() } else { format!("\"{}\"", key.replace('"', "\"\"")) };
    keys.into_iter().map(written).collect::<Vec<_>>().join(",")
}

fn read_line(line: &str) -> Result<Vec<String>, SettingError> {
    let mut keys = Vec::new();
    let mut rest = Some(line);
    while let Some(text) = rest.filter(|_| keys.len() <= KEYS_MAX) {
        if let Some(quoted) = text.trim_start().strip_prefix('"') {
            let (key, after) = unquote(quoted).ok_or_else(|| unclosed(text))?;
            keys.push(key);
            rest = after;
            continue;
        }
        let (part, after) = text.split_once(',').map_or((text, None), |(part, after)| (part, Some(after)));
        match range(part.trim()) {
            Some((_, first, last)) if last - first >= KEYS_MAX as u64 => return Err(too_many()),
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

fn unclosed(text: &str) -> SettingError {
    let hint = "Close the quote before the next comma, and write a quote inside a key twice.";
    SettingError::new("keys", format!("The key {} has an unmatched double quote. {hint}", text.trim()))
}

fn too_many() -> SettingError {
    SettingError::new("keys", format!("This view takes at most {KEYS_MAX} keys. The key lab takes up to a million."))
}
