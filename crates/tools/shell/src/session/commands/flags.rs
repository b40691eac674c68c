//! Reads the options of a built-in program as GNU getopt does.

use crate::interrupt::Interrupt;

/// The options of one call, each under its first name in the specification, and the other arguments.
#[derive(Default)]
pub(super) struct Flags {
    found: Vec<(String, String)>,
    pub operands: Vec<String>,
}

impl Flags {
    /// `spec` has one word for each option: its names with `|` between them, and `:` at the end if it takes an
    /// argument, as in `n|lines: q`. The name `#` stands for a number such as `-5`.
    pub(super) fn read(spec: &str, arguments: &[String]) -> Result<Flags, Interrupt> {
        let mut flags = Flags::default();
        let mut rest = arguments.iter();
        while let Some(word) = rest.next() {
            if word == "--" {
                flags.operands.extend(rest.by_ref().cloned());
            } else if let Some(long) = word.strip_prefix("--") {
                let (name, inline) = long.split_once('=').map_or((long, None), |(name, value)| (name, Some(value)));
                let (key, takes_argument) = find(spec, name).ok_or_else(|| unknown(&format!("--{name}")))?;
                let value =
                    if takes_argument && inline.is_none() { argument(name, &mut rest)? } else { inline.unwrap_or("") };
                flags.found.push((key.to_string(), value.to_string()));
            } else if let Some(letters) = word.strip_prefix('-').filter(|letters| !letters.is_empty()) {
                flags.read_letters(spec, letters, &mut rest)?;
            } else {
                flags.operands.push(word.clone());
            }
        }
        Ok(flags)
    }

    fn read_letters(
        &mut self,
        spec: &str,
        letters: &str,
        rest: &mut std::slice::Iter<'_, String>,
    ) -> Result<(), Interrupt> {
        if let Some((key, _)) = find(spec, "#").filter(|_| letters.bytes().all(|byte| byte.is_ascii_digit())) {
            self.found.push((key.to_string(), letters.to_string()));
            return Ok(());
        }
        for (at, letter) in letters.char_indices() {
            let (name, attached) = letters[at..].split_at(letter.len_utf8());
            let (key, takes_argument) = find(spec, name).ok_or_else(|| unknown(&format!("-{name}")))?;
            if takes_argument {
                let value = if attached.is_empty() { argument(name, rest)? } else { attached };
                self.found.push((key.to_string(), value.to_string()));
                break;
            }
            self.found.push((key.to_string(), String::new()));
        }
        Ok(())
    }

    pub(super) fn has(&self, key: &str) -> bool {
        self.value(key).is_some()
    }

    /// The last argument of an option.
    pub(super) fn value(&self, key: &str) -> Option<&str> {
        self.values(key).pop()
    }

    pub(super) fn values(&self, key: &str) -> Vec<&str> {
        self.found.iter().filter(|(found, _)| found == key).map(|(_, value)| value.as_str()).collect()
    }

    pub(super) fn number(&self, key: &str) -> Result<Option<usize>, Interrupt> {
        self.value(key).map(number).transpose()
    }
}

pub(super) fn number(text: &str) -> Result<usize, Interrupt> {
    text.parse().map_err(|_| Interrupt::failed(format!("invalid number: '{text}'")))
}

/// The first name of an option, and whether it takes an argument.
fn find<'a>(spec: &'a str, name: &str) -> Option<(&'a str, bool)> {
    let option =
        spec.split_whitespace().find(|option| option.trim_end_matches(':').split('|').any(|known| known == name))?;
    Some((option.split(['|', ':']).next()?, option.ends_with(':')))
}

fn argument<'a>(name: &str, rest: &mut std::slice::Iter<'a, String>) -> Result<&'a str, Interrupt> {
    rest.next()
        .map(String::as_str)
        .ok_or_else(|| Interrupt::Failed(2, format!("option requires an argument -- '{name}'")))
}

fn unknown(option: &str) -> Interrupt {
    Interrupt::unsupported(&format!("the option {option}"))
}
