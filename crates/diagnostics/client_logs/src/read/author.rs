//! Identifies the client that wrote a line, from Java's log context or librdkafka's client name.

use super::template::{after, head, present};
use crate::limits::NAME_BYTES_MAX;
use crate::observation::{Library, Role};

/// The number of bytes at the start of a line that are searched for the log context.
const CONTEXT_BYTES_MAX: usize = 4_000;

/// Identifies who wrote a line within one pod. A broker counts as a separate author for each group and transactional
/// id.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Author {
    pub role: Role,
    pub library: Library,
    pub client_id: Option<String>,
    /// The number that librdkafka assigns to each client in a process.
    pub number: u32,
    pub group: Option<String>,
    pub instance_id: Option<String>,
    pub transactional_id: Option<String>,
}

impl Author {
    pub fn is_named(&self) -> bool {
        self.client_id.is_some() || self.role == Role::Broker
    }

    /// Whether the client is known to use neither a group nor transactions.
    pub fn is_bystander(&self) -> bool {
        let is_java_client = self.library == Library::Java && self.client_id.is_some();
        is_java_client && self.group.is_none() && self.transactional_id.is_none()
    }
}

/// Returns the client that wrote a line, and the offset at which the message starts.
pub fn find(line: &str) -> Option<(Author, usize)> {
    let line = head(line, CONTEXT_BYTES_MAX);
    let java = line.match_indices('[').find_map(|(at, _)| java_context(&line[at + 1..]));
    let (author, message) = java.or_else(|| {
        let author = line.match_indices('#').find_map(|(at, _)| handle(&line[..at], &line[at + 1..]))?;
        Some((author, after(line, "[thrd:").and_then(|rest| after(rest, "]: ")).unwrap_or(line)))
    })?;
    Some((author, line.len() - message.len()))
}

/// Parses a Java log context after its `[`, such as `Consumer clientId=b, groupId=c] message`.
fn java_context(text: &str) -> Option<(Author, &str)> {
    // Kafka Connect's workers use the same group protocol.
    let kinds = ["Consumer ", "Producer ", "Worker ", "ShareConsumer ", "AdminClient "];
    let kind = kinds.into_iter().find(|kind| text.starts_with(kind))?;
    let text = Some(&text[kind.len()..]).filter(|it| it.starts_with("clientId=") || it.starts_with("instanceId="))?;
    let end = text.match_indices(']').map(|(at, _)| at).find(|at| !text[at + 1..].starts_with([',', ']', '-']))?;
    let mut author = Author::default();
    if kind == "Producer " {
        author.role = Role::Producer;
    }
    for (name, value) in text[..end].split(',').filter_map(|pair| pair.trim_start().split_once('=')) {
        let place = match name {
            "clientId" => &mut author.client_id,
            "groupId" if kind != "ShareConsumer " => &mut author.group,
            "instanceId" => &mut author.instance_id,
            "transactionalId" => &mut author.transactional_id,
            _ => continue,
        };
        *place = present(value).map(str::to_owned);
    }
    Some((author, &text[end + 1..]))
}

/// Parses a librdkafka client name such as `billing#consumer-1`, given the text before and after the `#`.
fn handle(before: &str, rest: &str) -> Option<Author> {
    let kinds = [("consumer-", Role::Consumer), ("producer-", Role::Producer)];
    let (rest, role) = kinds.into_iter().find_map(|(kind, role)| Some((rest.strip_prefix(kind)?, role)))?;
    let digits = rest.bytes().take_while(u8::is_ascii_digit).count();
    let number = rest[..digits].parse().ok()?;
    // A client id may contain spaces if it is between `|` characters, as in librdkafka's own log format.
    let has_bars = rest[digits..].starts_with('|') && before.contains('|');
    let delimiters: &[char] = if has_bars { &['|'] } else { &['|', '[', '(', ' ', '\t', '"', '\'', '=', ','] };
    let name = before.rsplit(delimiters).next()?;
    // A pasted excerpt may start in the middle of the client id. Do not use such a partial id.
    let is_cut = name == before && rest[digits..].starts_with(['|', ']']);
    let client_id = (!is_cut).then(|| head(name, NAME_BYTES_MAX).to_owned());
    Some(Author { role, library: Library::Librdkafka, client_id, number, ..Author::default() })
}
