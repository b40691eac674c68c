//! Reads a properties file into entries, keeping all the lines of a multi-line secret together.
//!
//! Follows `java.util.Properties` for separators, comments, escapes and continued lines. The `java-properties` crate
//! would add `regex` and `encoding_rs` to the wasm module, and cannot keep the lines of a secret together.

use std::ops::RangeInclusive;

use secrets::is_secret;

const PEM_BEGIN: &str = "-----BEGIN ";
const PEM_END: &str = "-----END ";

/// One logical line.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry<'a> {
    /// The numbers of its lines, from 1.
    pub lines: RangeInclusive<usize>,
    /// Its first line as written.
    pub text: &'a str,
    /// The text before the separator.
    pub name: String,
    /// `None` if the line is a single word.
    pub value: Option<String>,
}

/// The entries of a text, in order.
pub fn entries(text: &str) -> impl Iterator<Item = Entry<'_>> {
    let mut lines = (1..).zip(text.lines()).peekable();
    std::iter::from_fn(move || {
        let (first, text) = lines.find(|(_, line)| !line.trim().is_empty() && !line.trim().starts_with(['#', '!']))?;
        let (mut logical, mut last) = (text.trim().to_string(), first);
        while is_continued(&logical) {
            logical.pop();
            let Some((number, line)) = lines.next() else { break };
            logical.push_str(line.trim());
            last = number;
        }
        let (name, value) = split(&logical);
        // People also paste PEM blocks and JAAS logins without the backslashes that Java needs.
        if let Some(value) = value.as_ref().filter(|value| is_secret(&name, value)) {
            let mut previous = value.clone();
            let mut is_in_pem = opens_pem(value);
            while let Some((number, line)) = lines.next_if(|(_, line)| continues_secret(&previous, is_in_pem, line)) {
                is_in_pem = opens_pem(line) || is_in_pem && !line.contains(PEM_END);
                (previous, last) = (line.trim().to_string(), number);
            }
        }
        Some(Entry { lines: first..=last, text, name, value: value.as_deref().map(unescape) })
    })
}

/// Whether a line ends with an odd number of backslashes.
fn is_continued(line: &str) -> bool {
    line.bytes().rev().take_while(|byte| *byte == b'\\').count() % 2 == 1
}

/// A name ends at the first `=`, `:` or blank. Lines from shell scripts and Compose files start with one more word.
fn split(line: &str) -> (String, Option<String>) {
    if line.starts_with(PEM_BEGIN) {
        return ("PEM".to_string(), Some(line.to_string()));
    }
    let line = ["export ", "- "].iter().find_map(|word| line.strip_prefix(word)).unwrap_or(line);
    let Some(end) = line.find(['=', ':', ' ', '\t']) else { return (line.to_string(), None) };
    let rest = line[end..].trim_start();
    (line[..end].to_string(), Some(rest.strip_prefix(['=', ':']).unwrap_or(rest).trim().to_string()))
}

/// Decodes `\:`, `\t`, `\u00e9` and so on, which `Properties.store` writes.
fn unescape(value: &str) -> String {
    let mut units = Vec::with_capacity(value.len());
    let mut letters = value.chars();
    while let Some(mut letter) = letters.next() {
        if letter == '\\' {
            let rest = letters.as_str();
            if let Some(unit) = rest.strip_prefix('u').and_then(|hex| u16::from_str_radix(hex.get(..4)?, 16).ok()) {
                units.push(unit);
                letters = rest[5..].chars();
                continue;
            }
            letter = match letters.next() {
                Some('t') => '\t',
                Some('n') => '\n',
                Some('r') => '\r',
                Some('f') => '\u{c}',
                other => other.unwrap_or(letter),
            };
        }
        units.extend_from_slice(letter.encode_utf16(&mut [0; 2]));
    }
    String::from_utf16_lossy(&units)
}

fn opens_pem(text: &str) -> bool {
    text.rfind(PEM_BEGIN) > text.rfind(PEM_END)
}

/// Whether a line is more of a secret's value, and not the next entry.
fn continues_secret(previous: &str, is_in_pem: bool, line: &str) -> bool {
    let trimmed = line.trim();
    let (name, _) = split(trimmed);
    let is_config = name.contains(['.', '_']) && !name.starts_with("user_") && !name.ends_with("LoginModule");
    if is_in_pem || trimmed.starts_with(PEM_BEGIN) {
        return !is_config;
    }
    let is_login_option = trimmed.contains("LoginModule") || trimmed.contains("=\"") || trimmed.ends_with(';');
    !is_config && !previous.ends_with(';') && is_login_option
}

#[cfg(test)]
mod tests {
    use super::*;

    #[track_caller]
    fn check(text: &str, expected: &[(&str, RangeInclusive<usize>)]) {
        let found: Vec<_> = entries(text).collect();
        let found: Vec<_> = found.iter().map(|entry| (entry.name.as_str(), entry.lines.clone())).collect();
        assert_eq!(found, expected);
    }

    #[test]
    fn separators_and_continued_lines_are_those_of_java() {
        let found: Vec<_> = entries("a=1\nb : 2\nc 3\n# d=4\ne=x,\\\n  y\nf=\\:\\u00e9\\\\\ng").collect();
        let pairs: Vec<_> = found.iter().map(|entry| (entry.name.as_str(), entry.value.as_deref())).collect();
        let values = [Some("1"), Some("2"), Some("3"), Some("x,y"), Some(":é\\"), None];
        assert_eq!(pairs, ["a", "b", "c", "e", "f", "g"].into_iter().zip(values).collect::<Vec<_>>());
    }

    #[test]
    fn a_secret_keeps_its_lines_even_without_backslashes() {
        let pem = "-----BEGIN PRIVATE KEY-----\nMIIE\nvQ==\n-----END PRIVATE KEY-----";
        check(&format!("ssl.keystore.key={pem}\n{pem}\nacks=1"), &[("ssl.keystore.key", 1..=8), ("acks", 9..=9)]);
        check(&format!("{pem}\nacks=1"), &[("PEM", 1..=4), ("acks", 5..=5)]);
        let login = "sasl.jaas.config=\na.PlainLoginModule required\nusername=\"a\"\nuser_a=\"b\";\nacks=1";
        check(login, &[("sasl.jaas.config", 1..=4), ("acks", 5..=5)]);
        check("ssl.key.password=a\nacks=1", &[("ssl.key.password", 1..=1), ("acks", 2..=2)]);
    }
}
