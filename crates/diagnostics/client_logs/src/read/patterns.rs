//! Finds a known Kafka message in a line, in any log format.
//!
//! The leftmost match wins, and ties go to the pattern that is listed first. This way, a reason that is quoted inside a
//! message is not mistaken for a separate message.
//! Each pattern has a template, which is the text of a message with placeholders for the parts that vary.

mod broker;
mod java;
mod librdkafka;
mod others;

use std::sync::LazyLock;

use super::statement::{Fragment, Pattern, Statement};
use super::template::{Fields, head};
use crate::limits::NAME_BYTES_MAX;
use crate::observation::{Fact, Library, OtherLibrary, Role};
use crate::quote;

/// The number of leading bytes by which message templates are looked up.
const KEY_BYTES: usize = 4;
const BUCKET_BITS: u32 = 13;
/// The maximum number of templates to try per line. This limits the work if a line repeats a template's prefix.
const ATTEMPTS_MAX: usize = 64;

static INDEX: LazyLock<Vec<Vec<Entry>>> = LazyLock::new(index);

/// A known message.
pub struct Message<'a> {
    /// The offset in the line at which the known message starts.
    pub start: usize,
    pub role: Role,
    pub library: Library,
    pub fields: Fields<'a>,
    pub statement: Option<Statement>,
}

/// The result of searching a line for known messages.
#[derive(Default)]
pub struct Scan<'a> {
    pub message: Option<Message<'a>>,
    /// The partly supported library that wrote the line, as detected from the message or the logger name.
    pub other_library: Option<OtherLibrary>,
}

struct Entry {
    template: &'static str,
    /// The template's text before its first placeholder.
    opening: &'static [u8],
    role: Role,
    library: Library,
    other_library: Option<OtherLibrary>,
    reading: Reading,
}

#[derive(Clone, Copy)]
enum Reading {
    Fact(fn(&mut Fields<'_>) -> Option<Fact>),
    /// A message that is preceded by the group id, as in Spring Kafka's logs.
    AfterGroup(fn(&mut Fields<'_>) -> Option<Fact>),
    Fragment(fn(&mut Fields<'_>) -> Option<Fragment>),
    Config,
    /// The match only identifies a library, so the search continues.
    Mark,
}

fn index() -> Vec<Vec<Entry>> {
    let facts = |table: &[Pattern]| table.iter().map(|&(text, read)| (text, Reading::Fact(read))).collect();
    let fragments =
        |table: &[Pattern<Fragment>]| table.iter().map(|&(text, read)| (text, Reading::Fragment(read))).collect();
    let spring = java::SPRING.iter().map(|&(text, read)| (text, Reading::AfterGroup(read))).collect();
    let tables: [(_, _, Vec<(&'static str, Reading)>); _] = [
        (Role::Consumer, Library::Java, facts(java::CONSUMER)),
        (Role::Consumer, Library::Java, spring),
        (Role::Producer, Library::Java, facts(java::PRODUCER)),
        (Role::Consumer, Library::Java, fragments(java::FRAGMENTS)),
        (Role::Consumer, Library::Java, java::CONFIGS.iter().map(|&name| (name, Reading::Config)).collect()),
        (Role::Consumer, Library::Librdkafka, fragments(librdkafka::FRAGMENTS)),
        (Role::Consumer, Library::Librdkafka, facts(librdkafka::CONSUMER)),
        (Role::Producer, Library::Librdkafka, facts(librdkafka::PRODUCER)),
        (Role::Broker, Library::Java, facts(broker::COORDINATORS)),
    ];
    let mut buckets: Vec<Vec<Entry>> = (0..1 << BUCKET_BITS).map(|_| Vec::new()).collect();
    let marks =
        others::MARKS.iter().map(|&(other, marks)| (other, marks.iter().map(|&it| (it, Reading::Mark)).collect()));
    let others = marks.chain(others::CONSUMERS.iter().map(|&(other, table)| (other, facts(table))));
    // These patterns come first, because some of them are longer forms of a Java message.
    let others = others.map(|(other, table)| (Some(other), (Role::Consumer, Library::Other, table)));
    for (other_library, (role, library, table)) in others.chain(tables.map(|table| (None, table))) {
        for (template, reading) in table {
            let opening = template.split('<').next().unwrap_or_default().as_bytes();
            let key = opening.first_chunk::<KEY_BYTES>().expect("a template starts with a literal");
            let entry = Entry { template, opening, role, library, other_library, reading };
            buckets[bucket(u32::from_be_bytes(*key))].push(entry);
        }
    }
    buckets
}

/// Maps the first bytes of a template to a bucket, using Fibonacci hashing.
fn bucket(key: u32) -> usize {
    (key.wrapping_mul(0x9e37_79b1) >> (u32::BITS - BUCKET_BITS)) as usize
}

pub fn has_message(text: &str) -> bool {
    scan(text).message.is_some()
}

pub fn scan(line: &str) -> Scan<'_> {
    let mut found = Scan::default();
    let (buckets, bytes) = (INDEX.as_slice(), line.as_bytes());
    let (mut key, mut attempts) = (0, 0);
    for (end, &byte) in bytes.iter().enumerate() {
        key = key << 8 | u32::from(byte);
        for entry in &buckets[bucket(key)] {
            let start = (end + 1).saturating_sub(KEY_BYTES);
            if !bytes[start..].starts_with(entry.opening) {
                continue;
            }
            attempts += 1;
            if let Some(message) = entry.read(line, start) {
                let is_vaguer = entry.other_library == Some(OtherLibrary::Python) && found.other_library.is_some();
                found.other_library = entry.other_library.filter(|_| !is_vaguer).or(found.other_library);
                found.message = Some(message).filter(|_| !matches!(entry.reading, Reading::Mark));
            }
            if found.message.is_some() || attempts == ATTEMPTS_MAX {
                return found;
            }
        }
    }
    found
}

fn is_in_name(sign: char) -> bool {
    sign.is_alphanumeric() || matches!(sign, '.' | '-' | '_')
}

impl Entry {
    fn read<'a>(&self, line: &'a str, start: usize) -> Option<Message<'a>> {
        let (before, text) = line.split_at(start);
        let is_inside_word = self.opening[0].is_ascii_alphabetic() && before.ends_with(char::is_alphabetic);
        let mut fields = Fields::default();
        if is_inside_word || !fields.read(self.template, text) {
            return None;
        }
        let statement = match self.reading {
            Reading::Fact(read) => read(&mut fields).map(Statement::Fact),
            Reading::AfterGroup(read) => {
                fields.read("<group>", before.rsplit([' ', '\t', '"']).next()?);
                read(&mut fields).map(Statement::Fact)
            }
            Reading::Fragment(read) => read(&mut fields).map(Statement::Fragment),
            Reading::Mark => {
                let runs_on = self.template.ends_with(char::is_alphabetic)
                    && text.strip_prefix(self.template).is_some_and(|rest| rest.starts_with(is_in_name));
                if runs_on || (self.template.starts_with(is_in_name) && before.ends_with(is_in_name)) {
                    return None;
                }
                None
            }
            Reading::Config if before.ends_with('.') => return None,
            Reading::Config => {
                let value = text[self.template.len()..].strip_prefix(" = ")?;
                // A quote ends the message in a structured log.
                let value = head(value, NAME_BYTES_MAX).split('"').next()?.trim();
                // Do not redact a single word, such as the id `auth-token:1`, because it must match the client's other
                // lines.
                let value = if value.contains([' ', '\t', '=', '/']) {
                    quote::without_secrets(value)
                } else {
                    value.to_owned()
                };
                Some(Statement::Fragment(Fragment::Config { name: self.template, value }))
            }
        };
        Some(Message { start, role: self.role, library: self.library, fields, statement })
    }
}
