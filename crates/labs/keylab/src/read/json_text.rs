//! Takes JSON text apart without building values. `serde_json` reads the tokens; objects are walked here, so that a
//! document never has to fit into memory and a key that is itself JSON keeps the text that was hashed.

use std::borrow::Cow;

use serde::de::IgnoredAny;

/// Why there is no token: the text ends, or it is invalid at this distance from its end.
pub enum Stop {
    End,
    Invalid { left: usize },
}

/// The length of the JSON object that `text` starts with.
pub fn object_length(text: &str) -> Option<usize> {
    text.starts_with('{').then(|| token(text).ok()).flatten().map(|(object, _)| object.len())
}

/// Commas count as white space, which also forgives a trailing one.
pub fn gap(text: &str) -> &str {
    text.trim_start_matches([' ', '\t', '\n', ','])
}

/// The JSON value that `text` starts with, and the rest.
pub fn token(text: &str) -> Result<(&str, &str), Stop> {
    let mut values = serde_json::Deserializer::from_str(text).into_iter::<IgnoredAny>();
    match values.next() {
        Some(Ok(_)) => Ok(text.split_at(values.byte_offset())),
        Some(Err(error)) if !error.is_eof() => {
            // A line break inside a string is reported at column 0 of the next line.
            let lines = text.split_inclusive('\n').take(error.line().saturating_sub(1));
            Err(Stop::Invalid { left: text.len() - lines.map(str::len).sum::<usize>() })
        }
        _ => Err(Stop::End),
    }
}

/// The name of a member, with its quotes, and the text from its value on.
pub fn name(text: &str) -> Result<(&str, &str), Stop> {
    if !text.is_empty() && !text.starts_with('"') {
        return Err(Stop::Invalid { left: text.len() });
    }
    let (name, rest) = token(text)?;
    match gap(rest) {
        "" => Err(Stop::End),
        rest => Ok((name, gap(rest.strip_prefix(':').ok_or(Stop::Invalid { left: rest.len() })?))),
    }
}

pub fn member(text: &str) -> Result<(&str, &str, &str), Stop> {
    let (name, rest) = name(text)?;
    token(rest).map(|(value, rest)| (name, value, rest))
}

/// Visits the members of an object or the items of an array, and returns what follows it.
pub fn walk<'a>(text: &'a str, visit: &mut dyn FnMut(&'a str, &'a str)) -> Result<&'a str, Stop> {
    let is_object = text.starts_with('{');
    let mut rest = gap(&text[1..]);
    while !rest.starts_with(if is_object { '}' } else { ']' }) {
        let (name, value, after) = if is_object { member(rest)? } else { token(rest).map(|it| ("", it.0, it.1))? };
        visit(name, value);
        rest = gap(after);
    }
    Ok(&rest[1..])
}

pub fn unquote(token: &str) -> Cow<'_, str> {
    let Some(inner) = token.strip_prefix('"').and_then(|rest| rest.strip_suffix('"')) else { return token.into() };
    // Half a surrogate pair, which kcat can print for binary data, stays as it was written.
    let unescaped = inner.contains('\\').then(|| serde_json::from_str::<String>(token).ok()).flatten();
    unescaped.map_or(inner.into(), Cow::Owned)
}
