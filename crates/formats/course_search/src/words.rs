//! Splits a text into words, without the numbers, ids, log levels and stack frames of a pasted log.

/// The number after one of these is part of a name, as in `acks=1` and KIP-848.
const NUMBERED: [&str; 4] = ["acks", "kip", "fnv", "utf"];
const LEVELS: [&str; 7] = ["TRACE", "DEBUG", "INFO", "WARN", "WARNING", "ERROR", "FATAL"];
/// Fields of a log line whose values the user has named, besides those that end in `Id`.
const NAMED_FIELDS: [&str; 8] = ["topic", "partition", "group", "dir", "host", "broker", "logger", "thread"];
/// What libraries put around the name of an error.
const ERROR_AFFIXES: [&str; 7] = ["exception", "error", "err", "rd", "kafka", "resp", "js"];

/// The words of a text in lower case. Those of one name, such as `linger.ms` or `NotLeaderException`, share a list.
pub fn split(text: &str) -> Vec<Vec<String>> {
    let text = text.replace('’', "'").replace("\\n", " ").replace("\\t", " ").replace("\":\"", "=");
    let text = text.replace("can't", "not").replace("won't", "not").replace("n't", " not");
    let pieces = text.split_whitespace().filter(|piece| !is_stack_frame(piece));
    let tokens = pieces.flat_map(|piece| piece.split(|sign: char| !sign.is_alphanumeric() && !"._-=".contains(sign)));
    let mut names: Vec<Vec<String>> = Vec::new();
    for token in tokens.filter(|token| !is_named_field(token)).flat_map(|token| token.split('=')) {
        let token = token.trim_matches(['.', '-', '_']);
        let numbered = names.last_mut().filter(|name| name.len() == 1 && NUMBERED.contains(&&*name[0]));
        match numbered {
            Some(name) if token.parse::<u16>().is_ok() => name.push(token.to_owned()),
            _ if token.is_empty() || is_id(token) || LEVELS.contains(&token) => {}
            _ => names.push(parts(without_package(token))),
        }
    }
    names
}

fn is_stack_frame(piece: &str) -> bool {
    [".java:", ".scala:", ".kt:", ".js:", ".go:", ".py\"", ".jar"].iter().any(|file| piece.contains(file))
}

fn is_named_field(token: &str) -> bool {
    token.split_once('=').is_some_and(|(field, _)| field.ends_with("Id") || NAMED_FIELDS.contains(&field))
}

/// Numbers, times, addresses and names such as `orders-3`, but not `murmur2` or `compression.lz4.level`.
fn is_id(token: &str) -> bool {
    let digits = token.chars().filter(char::is_ascii_digit).count();
    let is_numbered = token.split_once('-').is_some_and(|(name, _)| NUMBERED.contains(&&*name.to_lowercase()));
    let is_word = digits <= 2 && token.starts_with(char::is_alphabetic) && !token.contains('-');
    let is_word = is_word && !(token.contains('.') && token.ends_with(char::is_numeric));
    digits > 0 && !is_word && !is_numbered
}

fn without_package(token: &str) -> &str {
    let is_class = |name: &&str| name.starts_with(|sign: char| sign.is_uppercase() || sign == '_');
    token.rsplit('.').next().filter(is_class).unwrap_or(token)
}

/// `NOT_COORDINATOR`, `NotCoordinatorException` and `ErrNotCoordinator` have the same parts.
fn parts(name: &str) -> Vec<String> {
    let signs: Vec<char> = name.chars().collect();
    let mut spaced = String::new();
    for (index, sign) in signs.iter().enumerate() {
        let starts_word =
            signs.get(index + 1..index + 3).is_some_and(|next| next.iter().all(|sign| sign.is_lowercase()));
        if index > 0 && sign.is_uppercase() && (signs[index - 1].is_lowercase() || starts_word) {
            spaced.push('-');
        }
        spaced.extend(sign.to_lowercase());
    }
    let parts = spaced.split(['.', '_', '-']).filter(|part| !part.is_empty());
    let is_command = name.starts_with("kafka-");
    let kept: Vec<String> =
        parts.filter(|part| is_command || !ERROR_AFFIXES.contains(part)).map(String::from).collect();
    if kept.is_empty() { vec![name.to_lowercase()] } else { kept }
}
