//! Keeps secrets out of variables, of what files and here-documents yield, and of the history.
//!
//! A secret is replaced before any command sees it, so no pipe or substitution can carry it into a record.

use kafka_tools::{Input, Invocation, scrub_arguments};
use secrets::{Dropped, HIDDEN, hide_url_credentials, is_secret, is_secret_name, redact};

use super::commands;
use super::snippet::Snippet;
use crate::limits::TEXT_BYTES_MAX;
use crate::syntax::{Kind, Script};

const PEM_BEGIN: &str = "-----BEGIN ";
const PEM_END: &str = "-----END ";

/// A text as it may be shown and kept in a history: the values of secrets are hidden. Records stay as typed,
/// except for credentials in URLs.
///
/// ```
/// let line = "kafka-configs.sh --add-config ssl.key.password=hunter2,num.io.threads=4";
/// assert_eq!(shell::without_secrets(line), "kafka-configs.sh --add-config ssl.key.password=***,num.io.threads=4");
/// ```
pub fn without_secrets(text: &str) -> String {
    let text = &text[..text.floor_char_boundary(TEXT_BYTES_MAX)];
    let text = &hide_url_credentials(text).unwrap_or_else(|| text.to_string());
    if redact(text).is_none() {
        return text.to_string();
    }
    let mut snippet = Snippet::new(text);
    let whole = snippet.rest().to_string();
    let position = |snippet: &Snippet| whole.len() - snippet.rest().len();
    let (mut shown, mut done) = (String::new(), 0);
    while snippet.seek_command() {
        let start = position(&snippet);
        let Ok(script) = snippet.parse_line() else { break };
        let source = &whole[start..position(&snippet)];
        if source.contains(PEM_BEGIN) && !source.contains(PEM_END) {
            break;
        }
        shown.push_str(&mask(&whole[done..start], &mut Dropped::default()));
        done = position(&snippet);
        let Some((name, invocation)) = lone_tool(&script) else {
            shown.push_str(&mask(source, &mut Dropped::default()));
            continue;
        };
        shown.push_str(&tool_line(source, &name, &invocation));
        if commands::reads_keyboard(&invocation) {
            snippet.take_records(&invocation.arguments);
            shown.push_str(&whole[done..position(&snippet)]);
            done = position(&snippet);
        }
    }
    // There is no way to know where a value ends in unparsed text.
    shown + &redact(&whole[done..]).unwrap_or_else(|| whole[done..].to_string())
}

/// The name and invocation of a line that is one Kafka tool with literal arguments.
fn lone_tool(script: &Script) -> Option<(String, Invocation)> {
    let [pipeline] = &script[..] else { return None };
    let [command] = &pipeline.commands[..] else { return None };
    let Kind::Simple { assignments, words } = &command.kind else { return None };
    if !assignments.is_empty() || !command.redirects.is_empty() {
        return None;
    }
    let mut arguments = words.iter().map(|word| word.literal()).collect::<Option<Vec<_>>>()?;
    let tool = commands::tool(arguments.first()?)?;
    Some((arguments.remove(0), Invocation { tool, arguments, input: Input::default() }))
}

/// The tool's own rules say where a secret ends, so the options after it are kept.
fn tool_line(source: &str, name: &str, invocation: &Invocation) -> String {
    let arguments = scrub_arguments(invocation, &mut Dropped::default());
    if arguments == invocation.arguments {
        return mask(source, &mut Dropped::default());
    }
    let words: Vec<String> = arguments.iter().map(|word| quoted(word)).collect();
    format!("{name} {}{}", words.join(" "), if source.ends_with('\n') { "\n" } else { "" })
}

fn quoted(word: &str) -> String {
    let is_plain = |letter: char| letter.is_alphanumeric() || "-_=.,:/*@+".contains(letter);
    if !word.is_empty() && word.chars().all(is_plain) {
        return word.to_string();
    }
    format!("'{}'", word.replace('\'', "'\\''"))
}

/// The value that a variable keeps.
pub(super) fn mask_variable(name: &str, value: &str, dropped: &mut Dropped) -> String {
    // `pass=2` counts the passes of a loop.
    let is_counter = value.len() < 4 && value.bytes().all(|byte| byte.is_ascii_digit());
    if is_secret_name(name) && !is_counter {
        dropped.add(name);
        return HIDDEN.to_string();
    }
    mask(value, dropped)
}

/// Hides the credentials in URLs, cuts each line off at any other secret, and removes the further lines of that secret.
pub(super) fn mask(text: &str, dropped: &mut Dropped) -> String {
    let (mut text, mut masked) = (text.to_string(), String::new());
    dropped.scrub_text(&mut text);
    let mut lines = text.split_inclusive('\n');
    while let Some(mut line) = lines.next() {
        let Some(kept) = before_secret(line) else {
            masked.push_str(line);
            continue;
        };
        let name = kept.rsplit(|letter: char| !letter.is_alphanumeric() && !"._-".contains(letter));
        dropped.add(name.take(3).find(|name| is_secret_name(name)).unwrap_or("credentials"));
        let mut open = Open::after(line);
        while open.continues(line) {
            let Some(next) = lines.next() else { break };
            line = next;
            open.read(line);
        }
        masked.extend([kept.as_str(), HIDDEN, if line.ends_with('\n') { "\n" } else { "" }]);
    }
    masked
}

/// The part of a line before its secret, if it has one. `token:abc` and JSON are records, not configs.
fn before_secret(line: &str) -> Option<String> {
    if !line.contains(['=', ':']) && !line.contains(PEM_BEGIN) && !line.contains("LoginModule") {
        return None;
    }
    let entry = line.split_once(':').map(|(name, value)| (name.trim(), value));
    let is_secret_entry = entry.is_some_and(|(name, value)| {
        // The entry may be the quoted argument of a command.
        let name = name.rsplit(['\'', '"']).next().unwrap_or(name);
        let is_config = name.contains('.') || value.starts_with(' ');
        is_config && name.starts_with(char::is_alphabetic) && !name.contains(' ') && is_secret_name(name)
    });
    let redacted = (is_secret_entry || is_secret("", line)).then(|| redact(line))??;
    redacted.strip_suffix(HIDDEN).map(str::to_string)
}

/// What a secret has opened and not yet closed.
#[derive(Default)]
struct Open {
    pem: bool,
    /// A login in a JAAS file, which ends with a semicolon.
    login: bool,
    quote: Option<char>,
}

impl Open {
    fn after(line: &str) -> Open {
        let login = line.contains("LoginModule") && !line.contains('=');
        let mut open = Open { login, ..Open::default() };
        open.read(line);
        // In a properties file, a quote inside a password is an ordinary character.
        open.quote.take_if(|quote| !line.contains(&format!("={quote}")) && !line.contains(&format!(" {quote}")));
        open
    }

    fn read(&mut self, line: &str) {
        self.pem = (self.pem || line.contains(PEM_BEGIN)) && !line.contains(PEM_END);
        self.login &= !line.contains(';');
        for letter in line.chars().filter(|letter| matches!(letter, '"' | '\'')) {
            self.quote = match self.quote {
                None => Some(letter),
                Some(open) => Some(open).filter(|open| *open != letter),
            };
        }
    }

    fn continues(&self, line: &str) -> bool {
        self.pem || self.login || self.quote.is_some() || line.trim_end().ends_with('\\')
    }
}
