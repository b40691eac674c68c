//! Expands `${...}` by the rules of Compose, Spring or Quarkus, which differ in how they write a default.

use std::collections::BTreeMap;

use crate::names::{self, Config, SECRET, letters};
use crate::origins::{INVALID, Origin};
use crate::settings::Setting;
use crate::{Report, templates};

/// Placeholders that are expanded for one value. A cycle ends here too.
const EXPANSIONS_MAX: usize = 32;
/// Bytes of a value. Replicas of a service and placeholders copy it.
const VALUE_BYTES_MAX: usize = 4_096;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Syntax {
    /// `$NAME`, `${NAME}`, `${NAME:-default}` and the shell's other forms. `$$` is a dollar sign.
    Compose,
    /// `${name}` and `${name:default}`, so the default of `${name:-1}` is -1. Names are relaxed.
    Spring,
    /// The same, but names are exact.
    Quarkus,
}

/// What placeholders can refer to. It holds no secrets.
pub(crate) struct Variables {
    syntax: Syntax,
    values: BTreeMap<String, String>,
    /// Why a setting may have another value, by the letters of its name.
    pub doubts: BTreeMap<String, String>,
    /// A source of variables that was not read, so that no fallback can be trusted.
    pub unread: Option<String>,
}

/// One value that is being expanded.
#[derive(Default)]
struct Expansion {
    /// A placeholder without a value is written as its name.
    text: String,
    /// The first placeholder without a value.
    missing: Option<String>,
    /// The first placeholder whose fallback is used.
    fallback: Option<String>,
    doubt: Option<String>,
    count: usize,
}

impl Variables {
    pub fn new(syntax: Syntax, settings: &[Setting]) -> Variables {
        let mut variables = Variables { syntax, values: BTreeMap::new(), doubts: BTreeMap::new(), unread: None };
        for Setting { name, value, .. } in settings {
            if value.len() <= VALUE_BYTES_MAX && !secrets::is_secret(name, value) {
                variables.values.insert(variables.key(name), value.clone());
                if syntax == Syntax::Spring {
                    variables.values.insert(letters(name), value.clone());
                }
            }
        }
        variables
    }

    /// In Spring, `${a.b}` finds `A_B`, but `${A_B}` does not find `a.b`, because
    /// `ConfigurationPropertySourcesPropertySource` does not relax a name in upper case.
    fn key(&self, name: &str) -> String {
        let is_relaxed = self.syntax == Syntax::Spring && name.contains(char::is_lowercase);
        if is_relaxed { letters(name) } else { name.to_string() }
    }

    /// The text with the name of each variable that is not set in its place.
    pub fn expand(&self, text: &str) -> String {
        self.expansion(text).text
    }

    /// Whether every variable that a text needs is set.
    pub fn is_complete(&self, text: &str) -> bool {
        self.expansion(text).missing.is_none()
    }

    /// Whether a text is complete without any fallback.
    pub fn is_certain(&self, text: &str) -> bool {
        let Expansion { text, missing, fallback, .. } = self.expansion(text);
        missing.or(fallback).or(templates::cause(&text)).is_none()
    }

    /// A setting as the config `name`. It is unknown if a variable is not set, and assumed if a fallback is used.
    pub fn config(&self, setting: &Setting, name: &str, report: &mut Report) -> Config {
        let line = setting.line;
        let Expansion { text, missing, fallback, doubt, .. } = self.expansion(&setting.value);
        if [&setting.value, &text].into_iter().any(|value| report.dropped.catches(&setting.name, value)) {
            return Config::unknown(line, name, SECRET);
        }
        if text.len() > VALUE_BYTES_MAX {
            report.skip(line, &setting.name, format!("The value of {name} is longer than {VALUE_BYTES_MAX} bytes."));
            return Config::unknown(line, name, INVALID);
        }
        let doubt = self.doubts.get(&letters(&setting.name)).cloned().or(doubt);
        let unread = fallback.as_ref().zip(self.unread.as_ref()).map(|(it, source)| format!("{it} from {source}"));
        let origin = match (missing, doubt.or(unread)) {
            (Some(_), _) if names::is_id(name) => {
                report.note(format!("{name} needs a variable that is not set, so {text} is used."));
                Origin::Assumed
            }
            (Some(cause), _) => {
                report.skip(line, &setting.name, format!("{name} needs a variable that is not set."));
                return Config::unknown(line, name, cause);
            }
            (None, Some(cause)) => Origin::unknown(line, cause),
            (None, None) if fallback.is_some() => Origin::Assumed,
            (None, None) => Origin::read(line),
        };
        let config = Config::new(line, name.to_string(), Some(text), report);
        if config.origin.is_unknown() { config } else { Config { origin, ..config } }
    }

    fn expansion(&self, text: &str) -> Expansion {
        let mut expansion = Expansion::default();
        self.append(text, &mut expansion);
        expansion
    }

    fn append(&self, mut text: &str, out: &mut Expansion) {
        let is_compose = self.syntax == Syntax::Compose;
        while let Some((before, rest)) = text.split_once('$').filter(|_| out.count < EXPANSIONS_MAX) {
            out.text.push_str(before);
            out.count += 1;
            let name_length = rest.find(|letter| !is_variable_letter(letter)).unwrap_or(rest.len());
            text = if let Some(end) = closing_brace(rest) {
                self.append_placeholder(&rest[1..end], out);
                &rest[end + 1..]
            } else if is_compose && name_length > 0 && !rest.starts_with(|letter: char| letter.is_ascii_digit()) {
                self.append_placeholder(&rest[..name_length], out);
                &rest[name_length..]
            } else {
                out.text.push('$');
                rest.strip_prefix('$').filter(|_| is_compose).unwrap_or(rest)
            };
        }
        if let Some((_, rest)) = text.split_once("${") {
            out.missing.get_or_insert_with(|| templates::variable(rest));
        }
        out.text.push_str(text);
    }

    fn append_placeholder(&self, inside: &str, out: &mut Expansion) {
        let end = match self.syntax {
            Syntax::Compose => inside.find(|letter| !is_variable_letter(letter)),
            Syntax::Spring | Syntax::Quarkus => inside.find(':'),
        };
        let (name, modifier) = inside.split_at(end.unwrap_or(inside.len()));
        let value = self.values.get(&self.key(name)).map(String::as_str);
        let chosen = match (self.syntax, modifier.strip_prefix(':')) {
            (Syntax::Spring | Syntax::Quarkus, default) => value.or(default),
            // After a colon, an empty variable counts as not set.
            (Syntax::Compose, Some(operator)) => shell_choice(value.filter(|value| !value.is_empty()), operator),
            (Syntax::Compose, None) => shell_choice(value, modifier),
        };
        if value.is_none() {
            out.fallback.get_or_insert_with(|| templates::variable(name));
        }
        out.doubt = out.doubt.take().or_else(|| self.doubts.get(&letters(name)).cloned());
        match chosen.filter(|_| !secrets::is_secret_name(name)) {
            Some(text) => self.append(text, out),
            None => {
                out.missing.get_or_insert_with(|| templates::variable(name));
                out.text.push_str(name);
            }
        }
    }
}

fn shell_choice<'a>(value: Option<&'a str>, operator: &'a str) -> Option<&'a str> {
    match operator.split_at_checked(1) {
        Some(("-", default)) => value.or(Some(default)),
        Some(("+", replacement)) => Some(value.map_or("", |_| replacement)),
        _ => value,
    }
}

fn is_variable_letter(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}

/// The position of the brace that closes the one at the start of a text.
fn closing_brace(text: &str) -> Option<usize> {
    let mut depth = 0;
    text.starts_with('{').then_some(())?;
    text.bytes().position(|byte| {
        depth += i32::from(byte == b'{') - i32::from(byte == b'}');
        depth == 0
    })
}
