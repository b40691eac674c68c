//! Recognizes any spelling of the "deciding" configs, which are those that affect the result of the setup check.

use config_keys::names::{AUTO_COMMIT, ISOLATION, REPLICATION_FACTOR, RETENTION_SIZE, RETENTION_TIME, RETRIES};
use config_keys::rows::{self, Row};

use crate::lines::is_name_letter;
use crate::names::letters;
use crate::report::{Mention, Report};

/// The maximum number of config mentions to record.
const MENTIONS_MAX: usize = 256;

/// Returns the config that matches the end of a name such as `app.kafka.requiredAcks` or `KAFKA_ACKS`.
pub(crate) fn named(written: &str) -> Option<&'static Row> {
    let written = written.trim_end_matches([']', '"']);
    let is_named = |row: &Row| row.aliases.iter().chain([&row.name]).any(|name| ends_in(written, name));
    rows::ALL.iter().find(|row| row.is_watched && is_named(row))
}

/// Returns a config's default in a Spring Boot application, where the listener container turns auto-commit off.
pub(crate) fn spring_default(config: &Row) -> Option<String> {
    if config.name == AUTO_COMMIT { Some("false".to_owned()) } else { config.default_value() }
}

/// Whether two values of a config mean the same.
pub(crate) fn is_same(config: &Row, left: &str, right: &str) -> bool {
    let plain = |value| rows::normalized(config.name, value).to_lowercase().replace('-', "_");
    plain(left) == plain(right)
}

pub(crate) fn mention(config: &Row, line: usize, overrides: bool, report: &mut Report) {
    if report.mentions.len() < MENTIONS_MAX || report.mentions.iter().all(|it| it.name != config.name) {
        report.mentions.push(Mention { line, name: config.name, side: config.side(), overrides });
    }
}

/// Whether `written` ends with the words of `name`.
fn ends_in(written: &str, name: &str) -> bool {
    let mut rest = written;
    for wanted in name.chars().rev().filter(char::is_ascii_alphanumeric) {
        match rest.trim_end_matches(['.', '-', '_']).strip_suffix([wanted, wanted.to_ascii_uppercase()]) {
            Some(before) => rest = before,
            None => return false,
        }
    }
    !rest.ends_with(char::is_alphabetic)
        || rest.ends_with(char::is_lowercase) && written[rest.len()..].starts_with(char::is_uppercase)
}

/// Guesses which Kafka config an application property such as `app.kafka.acks` sets. Names about retries, replicas or
/// retention need more evidence, because other systems and internal topics use them too.
pub(crate) fn behind(written: &str) -> Option<&'static Row> {
    let (config, own) = (named(written)?, letters(written));
    let has = |words: &[&str]| words.iter().any(|word| own.contains(word));
    let is_kafkas = match config.name {
        name if own == letters(name) => true,
        _ if has(&["offsets", "transactionstate", "storage", "confluent", "delete", "admin", "streams"]) => false,
        RETRIES => has(&["producer", "kafkaretries", "outgoing"]),
        REPLICATION_FACTOR | RETENTION_TIME | RETENTION_SIZE => has(&["kafka", "topic", "default", "logret"]),
        ISOLATION => has(&["kafka", "consumer", "incoming"]),
        _ => true,
    };
    is_kafkas.then_some(config)
}

/// Records a setting that looks like a Kafka config, although no client or broker reads that exact name.
pub(crate) fn mention_setting(line: usize, written: &str, report: &mut Report) {
    if let Some(config) = behind(written) {
        mention(config, line, false, report);
    }
}

/// Records a setting that has no effect because it is in the wrong place. Only unsafe values are recorded.
pub(crate) fn mention_if_harmful(line: usize, written: &str, value: &str, report: &mut Report) {
    if let Some(config) = behind(written).filter(|config| config.is_harmful(value)) {
        mention(config, line, false, report);
    }
}

/// Records the configs that an unparsable line appears to set.
pub(crate) fn mention_line(line: usize, text: &str, overrides: bool, report: &mut Report) {
    let is_separator = |letter: char| !is_name_letter(letter);
    let text = text.replace(" factor", ".factor").replace(" Factor", ".factor");
    let mut rest = text.trim_start_matches(is_separator);
    while !rest.is_empty() {
        let (word, after) = rest.split_at(rest.find(is_separator).unwrap_or(rest.len()));
        rest = after.trim_start_matches(is_separator);
        // A plain word such as "retries" may be ordinary English, so it must be followed by `=`, `:` or a quote.
        let has_value = word.trim_end_matches('.').contains(['.', '-', '_'])
            || after[..after.len() - rest.len()].contains(['=', ':', '"', '\''])
            || word.eq_ignore_ascii_case("acks");
        if let Some(config) = behind(word).filter(|_| has_value) {
            mention(config, line, overrides, report);
        }
    }
}
