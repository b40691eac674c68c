//! Reports delivery-related options that the analysis could not link to a client or a topic. This check runs last.

use std::collections::BTreeSet;

use config_keys::Side;
use config_keys::rows::{self, Row};

use super::file::File;
use crate::language::Language;
use crate::reading::Role::{Consumer, Producer};
use crate::reading::{Client, Reading, UnreadableCode, Value};
use crate::table::Makes;
use crate::tokens::{Token, walk};

/// The options that the analysis has already handled, as pairs of a line number and a normalized name.
pub(super) type Keys = BTreeSet<(usize, String)>;

/// Normalizes an option name, so that `acks`, `Acks` and `ACKS_CONFIG` are equal.
pub(super) fn spelling(name: &str) -> String {
    name.trim_end_matches("_CONFIG").replace(['.', '_'], "").to_ascii_lowercase()
}

pub(super) fn deciding(name: &str) -> Option<&'static Row> {
    let spelling = spelling(name);
    rows::ALL.iter().find(|row| row.options.contains(&&*spelling))
}

pub(super) fn mentions_kafka(text: &str) -> bool {
    const SIGNS: &[&str] = &[
        "kafka",
        "sarama",
        "kgo.",
        "franz-go",
        "bootstrap.servers",
        "bootstrap_servers",
        "bootstrapservers",
        "broker.list",
        "producerconfig",
        "consumerconfig",
        "producerbuilder",
        "consumerbuilder",
        "'acks'",
        "\"acks\"",
        "required.acks",
        "requiredacks",
        "idempotence",
        "offset.reset",
        "offset_reset",
        "enable.auto.",
        "enable_auto_commit",
        "eachmessage",
        "frombeginning",
        "topicbuilder",
        "newtopic(",
    ];
    let text = text.to_ascii_lowercase();
    let has_acks = text.match_indices("acks").any(|(at, _)| !text[..at].ends_with(char::is_alphabetic));
    let has_call = ["producer.send({", "consumer.subscribe({"].iter().any(|call| text.contains(call));
    SIGNS.iter().any(|sign| text.contains(sign))
        || (has_call && text.contains("topic"))
        || (has_acks && (text.contains("topic") || text.contains("producer")))
}

pub(super) fn check_code(tokens: &[Token], keys: &Keys, reading: &mut Reading) {
    walk(tokens, None, &mut |list, before| {
        let callee = before.and_then(Token::word).unwrap_or_default().to_ascii_lowercase();
        let only_reads = ["get", "print", "log", "info", "debug", "warn", "error", "assert"];
        let is_statements = list.iter().any(|token| token.is(";"));
        if !is_statements && only_reads.iter().any(|start| callee.starts_with(start)) {
            return;
        }
        for index in 0..list.len() {
            if let Some((name, line)) = option_set_at(list, index, before.is_some())
                && let Some(option) = deciding(name)
                && !keys.contains(&(line, spelling(name)))
            {
                doubt(reading, option, line);
            }
        }
    });
}

/// If the tokens at `index` set an option, returns the option's name and line.
fn option_set_at<'t>(list: &'t [Token], index: usize, is_nested: bool) -> Option<(&'t str, usize)> {
    let (previous, token, next) = (list[..index].last(), &list[index], list.get(index + 1)?);
    let as_key = |token: &'t Token| token.text().or(token.word().filter(|word| word.ends_with("_CONFIG")));
    if let Some([.., key]) = token.group("[") {
        return Some((as_key(key)?, key.line)).filter(|_| next.is("="));
    }
    if let Some(key) = as_key(token) {
        let is_compared = previous.is_some_and(|it| it.is_any(&["case", "==", "!=", "==="]));
        let name = key.trim_start_matches("kafka.");
        return (next.is_any(&[",", ":", "to"]) && !is_compared).then_some((name, token.line));
    }
    let name = token.word()?;
    let is_member = previous.is_some_and(|it| it.is("."));
    if is_member && next.group("(").is_some_and(|inner| !inner.is_empty() || name.starts_with("Disable")) {
        return Some((
            name.trim_start_matches("set").trim_start_matches("with").trim_start_matches("With"),
            token.line,
        ));
    }
    let types = ["number", "string", "boolean", "int", "str", "bool", "String", "Int", "Boolean", "Optional", "Union"];
    let is_typed = list.get(index + 2).is_some_and(|value| value.is_any(&types));
    let is_own_field = is_member && list[..index - 1].last().is_some_and(|it| it.is_any(&["self", "this"]));
    let is_item = previous.map_or(is_nested, |it| it.is(",") && (is_nested || next.is(":")));
    let is_set =
        if is_member { next.is("=") && !is_own_field } else { is_item && next.is_any(&["=", ":"]) && !is_typed };
    is_set.then_some((name, token.line))
}

/// Reports client classes that are extended or passed to a function, because the resulting clients cannot be analyzed.
pub(super) fn check_classes(file: &File, tokens: &[Token], doubts: &mut Vec<UnreadableCode>) {
    let role = |class: &Token| {
        let (name, import) = (class.word()?, file.import_of(class.word()?)?);
        let libraries = file.candidates.iter().map(|it| it.library).filter(|it| import.is_of(it.imports));
        let constructor = libraries.flat_map(|it| it.constructors).find(|it| file.names(name, it.name))?;
        if let Makes::Client(role) = constructor.makes { Some(role) } else { None }
    };
    walk(tokens, None, &mut |list, _| {
        for (index, window) in list.windows(2).enumerate() {
            let is_python_call = file.language == Language::Python
                && window[0].word().is_some()
                && !window[0].is_any(&["import", "isinstance", "issubclass", "cast"]);
            let mut arguments =
                window[1].group("(").filter(|_| is_python_call).unwrap_or_default().split(|it| it.is(","));
            let found = match window {
                [keyword, class] if keyword.is("extends") => role(class),
                [class, mark] if mark.is("::") && list.get(index + 2).is_some_and(|it| it.is("new")) => role(class),
                _ => arguments.find_map(|argument| if let [class] = argument { role(class) } else { None }),
            };
            if found.is_some() && !doubts.iter().any(|doubt| doubt.role == found) {
                doubts.push(UnreadableCode::new(
                    window[0].line,
                    found,
                    "it extends a client class, or passes the class to other code",
                ));
            }
        }
    });
}

/// Looks for config values in the ordinary text between the code blocks of pasted Markdown.
pub(super) fn check_prose(prose: &str, reading: &mut Reading) {
    let is_in_name = |letter: char| letter.is_alphanumeric() || "._-".contains(letter);
    for (index, line) in prose.lines().enumerate() {
        for before in line.split(['=', ':']).rev().skip(1) {
            let name =
                before.split(|it| !is_in_name(it)).rfind(|it| !it.is_empty()).unwrap_or_default().replace('-', "");
            let option = deciding(&name).or_else(|| deciding(name.rsplit('.').next()?));
            let is_in_code = |name: &str| reading.clients.iter().flat_map(|it| &it.configs).any(|it| it.name == name);
            if let Some(option) = option.filter(|option| !is_in_code(option.name)) {
                doubt(reading, option, index + 1);
            }
        }
    }
}

fn doubt(reading: &mut Reading, option @ Row { name, .. }: &Row, line: usize) {
    let role = match option.side() {
        Side::Producer => Some(Producer),
        Side::Consumer => Some(Consumer),
        Side::Cluster => None,
    };
    let is_unknown = |client: &Client| Some(client.role) == role && client.is_unknown(name);
    let mut of_topics = reading.topics.iter().flat_map(|topic| &topic.configs);
    if reading.clients.iter().any(is_unknown)
        || of_topics.any(|config| config.name == *name && matches!(config.value, Value::Unknown(_)))
    {
        return;
    }
    match reading.doubts.iter_mut().find(|doubt| doubt.role.is_none() || doubt.role == role) {
        Some(doubt) if doubt.configs.is_empty() || doubt.configs.contains(name) => {}
        Some(doubt) => doubt.configs.push(name),
        None => {
            let reason = format!("it sets {name} in a way that could not be analyzed");
            reading.doubts.push(UnreadableCode { line, role, reason, configs: vec![name] });
        }
    }
}
