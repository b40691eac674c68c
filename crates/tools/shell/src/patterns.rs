//! Translates globs and POSIX regular expressions for `regex_lite`, and reads backslash escapes.

use std::iter::Peekable;
use std::str::Chars;

use regex_lite::{Regex, RegexBuilder, escape};

use crate::interrupt::Interrupt;
use crate::limits::REGEX_BYTES_MAX;

pub(crate) fn compile(regex: &str) -> Result<Regex, Interrupt> {
    let compiled = RegexBuilder::new(regex).size_limit(REGEX_BYTES_MAX).build();
    compiled.map_err(|error| Interrupt::Failed(2, format!("invalid regular expression: {error}")))
}

/// A glob as a regular expression without anchors.
pub(crate) fn glob(pattern: &str) -> String {
    let mut regex = String::new();
    let mut letters = pattern.chars().peekable();
    let has_class = pattern.contains(']');
    while let Some(letter) = letters.next() {
        match letter {
            '*' => regex.push_str(".*"),
            '?' => regex.push('.'),
            '[' if has_class => class(&mut letters, &['!', '^'], false, &mut regex),
            plain => regex.push_str(&escape(&plain.to_string())),
        }
    }
    regex
}

/// The syntax of a regular expression.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Syntax {
    /// `+ ? | ( ) { }` are operators only after a backslash.
    Basic,
    Extended,
    /// Extended, with escapes such as `\t` inside brackets too.
    Awk,
}

/// A POSIX regular expression, with GNU's extensions, in the syntax of `regex_lite`.
pub(crate) fn posix(pattern: &str, syntax: Syntax) -> String {
    let mut regex = String::new();
    let mut letters = pattern.chars().peekable();
    while let Some(mut letter) = letters.next() {
        let is_escaped = letter == '\\';
        if is_escaped {
            letter = letters.next().unwrap_or('\\');
        }
        let is_at_start = matches!(regex.as_str(), "" | "^" | "(") || (regex.ends_with('|') && !regex.ends_with("\\|"));
        let is_operator = match letter {
            '{' if syntax != Syntax::Basic => !is_escaped && letters.peek().is_some_and(char::is_ascii_digit),
            '+' | '?' | '|' | '(' | ')' | '{' | '}' => is_escaped == (syntax == Syntax::Basic),
            '*' => !is_escaped && !is_at_start,
            '$' if syntax == Syntax::Basic => !is_escaped && letters.peek().is_none_or(|next| *next == '\\'),
            '.' | '^' | '$' => !is_escaped,
            _ => false,
        };
        match letter {
            _ if is_operator => regex.push(letter),
            '[' if !is_escaped => class(&mut letters, &['^'], syntax == Syntax::Awk, &mut regex),
            // A back-reference is passed on, so that it is refused by name.
            'b' | 'B' | 'w' | 'W' | 's' | 'S' | 't' | 'n' | 'r' | '<' | '>' | '1'..='9' if is_escaped => {
                regex.extend(['\\', letter]);
            }
            plain => regex.push_str(&escape(&plain.to_string())),
        }
    }
    regex
}

/// Copies a bracket expression whose `[` has been taken.
fn class(letters: &mut Peekable<Chars<'_>>, negations: &[char], has_escapes: bool, regex: &mut String) {
    regex.push('[');
    regex.extend(letters.next_if(|next| negations.contains(next)).map(|_| '^'));
    if letters.next_if_eq(&']').is_some() {
        regex.push_str("\\]");
    }
    while let Some(letter) = letters.next() {
        match letter {
            ']' => return regex.push(']'),
            '[' if letters.peek() == Some(&':') => {
                regex.push('[');
                regex.extend(letters.by_ref().take_while(|letter| *letter != ']').chain([']']));
            }
            '\\' if has_escapes => regex.extend(['\\'].into_iter().chain(letters.next())),
            '\\' | '[' | '&' | '~' => regex.extend(['\\', letter]),
            plain => regex.push(plain),
        }
    }
}

/// Replaces the escapes of `printf` and `$'…'`: `\n`, `\t`, `\x41`, `\101`, `\u00e9` and so on.
pub(crate) fn unescape(text: &str) -> String {
    let mut plain = String::new();
    let mut letters = text.chars().peekable();
    while let Some(letter) = letters.next() {
        let Some(escaped) = letters.peek().copied().filter(|_| letter == '\\') else {
            plain.push(letter);
            continue;
        };
        let (radix, digits) = match escaped {
            '0' => (8, 4),
            '1'..='7' => (8, 3),
            'x' => (16, 2),
            'u' => (16, 4),
            _ => {
                letters.next();
                match "ntrabfve\\\"'".find(escaped) {
                    Some(place) => plain.push(char::from(b"\n\t\r\x07\x08\x0c\x0b\x1b\\\"'"[place])),
                    None => plain.extend(['\\', escaped]),
                }
                continue;
            }
        };
        letters.next_if(|_| radix == 16);
        let digits: String = (0..digits).map_while(|_| letters.next_if(|next| next.is_digit(radix))).collect();
        match u32::from_str_radix(&digits, radix).ok().and_then(char::from_u32) {
            Some(coded) => plain.push(coded),
            None => plain.push_str(&format!("\\{escaped}{digits}")),
        }
    }
    plain
}
