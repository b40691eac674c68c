//! Lines that name their key: `kafka-dump-log.sh`, ksqlDB's `PRINT`, `kcat -f` and application logs. This finds the
//! label that belongs to the record, and `labeled_value` reads what follows it.

use super::labeled_value::Value;
use super::rows::{Fields, Split};
use super::sample::most;
use super::{literal, names};
use crate::Reason;

/// Formats such as kcat's may spend several lines on a record, of which one has the key.
const LINES_PER_RECORD_MAX: usize = 8;
const RECORDS: [&str; 2] = ["ConsumerRecord(", "ProducerRecord("];
const LEVELS: [&str; 6] = ["TRACE", "DEBUG", "INFO", "WARN", "WARNING", "ERROR"];
/// What may come before "key" in the name of a record's key, without punctuation.
const OWNERS: [&str; 7] = ["", "message", "msg", "record", "kafka", "partition", "event"];
/// Words that make a key some other key.
const OTHER_OWNERS: [&str; 7] = ["api", "cache", "idempotency", "routing", "primary", "secret", "config"];
/// Fields whose content may have a `key` of its own.
const CONTENTS: [&str; 6] = ["headers", "header", "value", "payload", "body", "recordheader"];

pub fn detect(lines: &[&str]) -> Option<Split> {
    let keyed: Vec<&str> = lines.iter().copied().filter(|line| key(line).is_some()).collect();
    let has_count = count(keyed.first()?).is_some();
    let with_labels = lines.iter().filter(|line| line.contains([':', '=']) || is_log(line)).count();
    let is_dense = keyed.len() * LINES_PER_RECORD_MAX >= lines.len() && with_labels.max(keyed.len()) * 2 >= lines.len();
    // A log has any number of other lines, and a printed object any number of other fields.
    let is_field = |line: &&str| line.starts_with("  ") && line.contains(": ");
    let is_sparse = most(lines, |line| is_log(line) || is_field(line) || line.trim().len() < 3)
        || keyed.iter().any(|line| is_log(line) && is_record(line));
    (is_dense || is_sparse).then_some(Split::Labeled { has_count })
}

/// Where the first row of `text` ends: at the line end, or between two records of a printed batch.
pub fn row_end(text: &str) -> Option<usize> {
    let is_between_records = |at: usize| {
        let next = text[at..].strip_prefix(", ").filter(|_| text[..at].ends_with(')'));
        next.is_some_and(|next| RECORDS.iter().any(|record| next.starts_with(record)))
    };
    text.bytes().enumerate().position(|(at, byte)| byte == b'\n' || byte == b',' && is_between_records(at))
}

pub fn split(line: &str, has_count: bool, fields: &mut Fields) -> Result<(), Reason> {
    key(line).ok_or(Reason::Expected("a line with \"key:\" or \"key=\""))?.push(fields)?;
    if has_count {
        fields.push(count(line).unwrap_or_default(), false);
    }
    Ok(())
}

fn is_record(line: &str) -> bool {
    RECORDS.iter().any(|record| line.contains(record))
}

/// kafka-python's records have the same name, but they quote their topic and their key.
fn is_java_record(line: &str) -> bool {
    is_record(line) && ["RecordHeaders(", "Record(topic = "].iter().any(|mark| line.contains(mark))
}

/// Whether a log level appears before any JSON.
fn is_log(line: &str) -> bool {
    let start = line[..line.floor_char_boundary(160)].split('{').next().unwrap_or_default();
    start.contains("level=") || start.split([' ', '\t', '[', ']', ':', '|']).any(|word| LEVELS.contains(&word))
}

fn key(line: &str) -> Option<Value<'_>> {
    // `key:17` alone is a key, and so is a plain field before a tab, whatever its value says.
    let is_plain = line.split_once('\t').is_some_and(|(first, _)| !first.contains([':', '=']) && !is_log(first));
    if is_plain || !line.contains([' ', '\t']) {
        return None;
    }
    // Spring's messages have the key among their headers, and none if it is null.
    if line.contains("kafka_") {
        let spring = ["kafka_receivedMessageKey=", "kafka_messageKey="].iter().find_map(|label| line.split_once(label));
        if spring.is_some() || line.contains("kafka_receivedTopic=") {
            return Some(spring.map_or(Value::NULL, |(_, rest)| Value::map_entry(rest)));
        }
    }
    // `kafka-dump-log.sh` leaves the label out for a record without a key.
    if line.contains(" keySize: -1 ") {
        return Some(Value::NULL);
    }
    let label = find_key(line)?;
    let (before, rest) = (&line[..label.start], &line[label.end..]);
    Some(match rest.split_once(", value =").or_else(|| rest.split_once(", value=")) {
        // Java's `toString` prints the key as it is, whatever it contains.
        Some((key, _)) if is_java_record(before) => {
            Value::exact(key.strip_prefix(' ').filter(|_| line[..label.end].ends_with(" =")).unwrap_or(key))
        }
        _ if label.has_size || before.contains(" keySize: ") => Value::whole_field(rest),
        _ => Value::of(before, rest),
    })
}

fn count(line: &str) -> Option<&str> {
    let label = Words::of(line).find(|word| word.name.eq_ignore_ascii_case("count") && word.has_separator)?;
    Some(Value::whole_field(&line[label.end..]).text())
}

/// The number in `partition=3`, `partition 3`, `partition(3)` or `partition orders-3`.
pub fn partition(line: &str) -> Option<u32> {
    Words::of(line).filter(|word| word.name.contains(['p', 'P']) && names::is_partition(word.name)).find_map(|word| {
        let rest = line[word.end..].trim_start_matches([' ', '\t', '[', '(', '#', '"', '\'']);
        let value = rest.split(|it| !is_in_word(it)).next()?.trim_end_matches('.');
        value.rsplit_once('-').filter(|(topic, _)| !topic.is_empty()).map_or(value, |(_, number)| number).parse().ok()
    })
}

/// The first label that is clearly the record's key, or else the first that may be.
fn find_key(line: &str) -> Option<Word<'_>> {
    let (mut previous, mut doubtful) = ("", None);
    let is_in = |list: &[&str], word: &str| list.iter().any(|listed| listed.eq_ignore_ascii_case(word));
    for word in Words::of(line) {
        let previous = std::mem::replace(&mut previous, if word.has_separator { "" } else { word.name });
        if !names_key(word.name) || previous.eq_ignore_ascii_case("header") {
            continue;
        }
        if word.has_separator && !word.is_in_string && !is_in(&OTHER_OWNERS, previous) {
            return Some(word);
        }
        let rest = &line[word.end..];
        let is_possible = if word.is_quoted {
            // Outside a log or a Python dict, this is a field of a record's value.
            word.has_separator && (line.starts_with("{'") || is_log(line))
        } else {
            let is_quoted = rest.trim_start_matches([' ', 'b']).starts_with(['"', '\'', '[']);
            word.has_separator || rest.starts_with(' ') && (is_in(&["with", "for"], previous) || is_quoted)
        };
        if is_possible && doubtful.is_none() {
            doubtful = Some(word);
        }
    }
    doubtful
}

/// `key`, `messageKey`, `record_key`, `msg.Key` or `messaging.kafka.message.key`.
fn names_key(name: &str) -> bool {
    let Some((owner, key)) = name.split_at_checked(name.len().saturating_sub(3)) else { return false };
    key.eq_ignore_ascii_case("key") && {
        let owner = owner.trim_end_matches(['.', '_', '-']).rsplit(['.', '_', '-']).next().unwrap_or_default();
        OWNERS.iter().any(|known| known.eq_ignore_ascii_case(owner))
    }
}

#[derive(Clone, Copy)]
struct Word<'a> {
    name: &'a str,
    start: usize,
    /// Where the word ends, with its separator.
    end: usize,
    /// Whether it is a label: `name:`, `name = `, `name => ` or `name (6 bytes):`.
    has_separator: bool,
    has_size: bool,
    /// Whether it is a whole string, as in `"name":`.
    is_quoted: bool,
    is_in_string: bool,
}

/// The words of a line, without those in a record's headers and value.
struct Words<'a> {
    line: &'a str,
    at: usize,
    string_end: usize,
    /// After a quote or bracket that is never closed, no other is followed, which would take quadratic time.
    has_strings: bool,
    has_groups: bool,
}

impl<'a> Words<'a> {
    fn of(line: &'a str) -> Self {
        Self { line, at: 0, string_end: 0, has_strings: true, has_groups: true }
    }

    fn word(&self, start: usize) -> Word<'a> {
        let text = &self.line[start..];
        let (name, rest) = text.split_at(text.find(|it| !is_in_word(it)).unwrap_or(text.len()));
        let is_quoted = self.line[..start].ends_with(['"', '\'']) && start + name.len() + 1 == self.string_end;
        let after = rest[usize::from(is_quoted)..].trim_start_matches(' ');
        let size = after.strip_prefix('(').and_then(|size| {
            size.trim_start_matches(|it: char| it.is_ascii_digit() || it == '-').strip_prefix(" bytes)")
        });
        let value = ["=>", "->", ":", "="].iter().find_map(|separator| size.unwrap_or(after).strip_prefix(separator));
        let end = self.line.len() - value.unwrap_or(rest).len();
        let (has_separator, has_size) = (value.is_some(), size.is_some());
        Word { name, start, end, has_separator, has_size, is_quoted, is_in_string: start < self.string_end }
    }

    /// Passes over the string, the brackets or the `Name(...)` at the current position.
    fn skip_content(&mut self) {
        let text = self.line[self.at..].trim_start_matches(' ');
        let group = text.trim_start_matches(is_in_word);
        let skipped = if self.has_groups && group.starts_with(['(', '[', '{']) {
            literal::group_length(group).map(|length| &group[length..]).or_else(|| {
                self.has_groups = false;
                None
            })
        } else {
            self.has_strings.then(|| literal::string_length(text)).flatten().map(|length| &text[length..])
        };
        self.at = skipped.map_or(self.at, |rest| self.line.len() - rest.len());
    }
}

impl<'a> Iterator for Words<'a> {
    type Item = Word<'a>;

    fn next(&mut self) -> Option<Word<'a>> {
        loop {
            let at = self.at;
            let next = self.line[at..].chars().next()?;
            if is_in_word(next) {
                let word = self.word(at);
                self.at = word.end;
                let is_content = CONTENTS.iter().any(|name| name.eq_ignore_ascii_case(word.name));
                if is_content && (word.has_separator || self.line[word.end..].starts_with('(')) {
                    self.skip_content();
                }
                return Some(word);
            }
            let may_open = matches!(next, '"' | '\'') && self.has_strings && at >= self.string_end;
            if may_open && literal::opens_string(&self.line.as_bytes()[..at]) {
                let length = literal::string_length(&self.line[at..]);
                (self.has_strings, self.string_end) = (length.is_some(), at + length.unwrap_or(0));
            }
            self.at += next.len_utf8();
        }
    }
}

fn is_in_word(character: char) -> bool {
    character.is_alphanumeric() || matches!(character, '_' | '.' | '-' | '/')
}
