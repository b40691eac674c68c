//! Reads the lines of one pod in one file. Recognized lines are kept. For other lines, only the timestamp is kept.

use std::collections::BTreeMap;

use super::author::{self, Author};
use super::envelope::Line;
use super::libraries::Libraries;
use super::patterns::Message;
use super::stamp::{STAMP_BYTES_MAX, Stamp, days_toward};
use super::statement::{Fragment, Statement};
use super::template::{find, head, labeled};
use crate::observation::{Clock, Fact, Library, OtherLibrary, Role, Span};
use crate::quote;

/// How many bytes to search for a timestamp at each end of a Kafka log line.
const LAYOUT_BYTES_MAX: usize = 300;
/// The number of bytes to search at the start of any other line. A timestamp further on is probably application data.
const OTHER_LAYOUT_BYTES_MAX: usize = 80;

/// A recognized log line.
#[derive(Debug)]
pub struct Item {
    pub line: u32,
    /// The lines of one log entry share this number.
    pub entry: u32,
    /// An index into [`Stream::writers`].
    pub writer: usize,
    /// The line's timestamp, or the timestamp of the first line of its log entry.
    pub stamp: Option<Stamp>,
    /// The line's timestamp, or the next timestamp below it. This is used if the file was reversed line by line.
    pub stamp_below: Option<Stamp>,
    pub generation: Option<i32>,
    pub member_id: Option<String>,
    pub instance_id: Option<String>,
    pub statement: Statement,
    pub text: String,
}

/// The times of a series of lines.
#[derive(Debug, Default)]
pub struct Times {
    /// The time range for each kind of timestamp. Different kinds cannot be compared.
    pub spans: BTreeMap<Clock, Span>,
    /// How often the time increased from one line to the next, minus how often it decreased.
    pub direction: i64,
    last: Option<Stamp>,
}

impl Times {
    fn add(&mut self, stamp: Stamp) {
        let Stamp { time_ms, clock, .. } = stamp;
        let span = self.spans.entry(clock).or_insert(Span { from_ms: time_ms, to_ms: time_ms });
        *span = Span { from_ms: span.from_ms.min(time_ms), to_ms: span.to_ms.max(time_ms) };
        if let Some(last) = self.last.replace(stamp).filter(|last| last.clock == clock) {
            self.direction += (time_ms - last.time_ms).signum();
        }
    }
}

/// A client or broker, with the information collected from all its lines.
#[derive(Debug, Default)]
pub struct Writer {
    pub author: Author,
    /// The group id, which librdkafka includes only in some messages.
    pub group: Option<String>,
    pub other_library: Option<OtherLibrary>,
    pub times: Times,
    /// The member id and epoch that the client last logged.
    identity: (Option<String>, Option<i32>),
}

#[derive(Debug, Default)]
pub struct Stream {
    pub items: Vec<Item>,
    pub writers: Vec<Writer>,
    pub times: Times,
    pub kept_bytes: usize,
    pub libraries: Libraries,
    indexes: BTreeMap<Author, usize>,
    entry: u32,
    /// The number of items whose `stamp_below` has been set.
    stamped_items: usize,
    last_stamped_line: u32,
}

impl Stream {
    pub fn writer(&mut self, author: Author) -> usize {
        *self.indexes.entry(author).or_insert_with_key(|author| {
            self.writers.push(Writer { author: author.clone(), group: author.group.clone(), ..Writer::default() });
            self.writers.len() - 1
        })
    }

    pub fn read(&mut self, line: Line<'_>) {
        let context = author::find(line.text).or_else(|| Some((author::find(line.handle?)?.0, 0)));
        let message = self.libraries.read(line, context.is_some());
        let start = message_start(line.text, context.as_ref().map(|(_, start)| *start), message.as_ref());
        let author = match (context, &message) {
            (Some((author, _)), _) if author.is_bystander() => None,
            (Some((author, _)), _) => Some(author),
            (None, Some(message)) if message.statement.is_some() => Some(author_of(message)),
            (None, _) => None,
        };
        let is_named = author.as_ref().is_some_and(Author::is_named);
        let own_stamp = find_stamp(line, start, is_named).map(|stamp| self.advance(stamp, line.number));
        self.entry += u32::from(!line.is_continued && (own_stamp.is_some() || is_named));
        let Some(author) = author else { return };

        // java.util.logging writes the time on a line of its own.
        let stamp = self.times.last.filter(|_| !is_named || line.number <= self.last_stamped_line + 1);
        let index = self.writer(author);
        let writer = &mut self.writers[index];
        if writer.author.library == Library::Other {
            writer.other_library = self.libraries.current;
        }
        if let Some(stamp) = stamp {
            writer.times.add(stamp);
        }
        let Some(message) = message.filter(|message| message.role == writer.author.role) else { return };
        if writer.group.is_none() {
            writer.group = message.fields.name("group");
        }
        let text = &line.text[start.unwrap_or(0)..];
        let Some(item) = item(message, text) else { return };
        if item.statement == Statement::Fact(Fact::Identified) {
            // Every heartbeat repeats the member id and epoch, so keep only changes.
            let identity = (item.member_id.clone(), item.generation);
            if std::mem::replace(&mut writer.identity, identity) == writer.identity {
                return;
            }
        }
        self.kept_bytes += text.len();
        let stamp_below = own_stamp;
        self.items.push(Item { line: line.number, entry: self.entry, writer: index, stamp, stamp_below, ..item });
    }

    /// Records a line's timestamp. A time without a date is adjusted if the log has passed midnight.
    fn advance(&mut self, mut stamp: Stamp, line: u32) -> Stamp {
        if let Some(last) = self.times.last.filter(|_| stamp.clock == Clock::TimeOfDay) {
            stamp.time_ms += days_toward(stamp.time_ms, last.time_ms);
        }
        self.times.add(stamp);
        for item in &mut self.items[self.stamped_items..] {
            item.stamp_below.get_or_insert(stamp);
        }
        (self.stamped_items, self.last_stamped_line) = (self.items.len(), line);
        stamp
    }
}

/// Returns where a line's message starts: after a prefix such as `[Consumer clientId=a]`, or otherwise at the word
/// where the pattern matched.
fn message_start(text: &str, context_end: Option<usize>, message: Option<&Message<'_>>) -> Option<usize> {
    let Some(message) = message.filter(|_| context_end.is_none_or(|end| end == 0)) else { return context_end };
    let before = &text[..message.start];
    let start = match before.rfind("Coordinator ").and_then(|at| Some(at + before[at..].find(']')? + 1)) {
        Some(context_end) => context_end,
        None => before.trim_end_matches(|sign: char| sign.is_alphanumeric() || ".-_".contains(sign)).len(),
    };
    Some(start)
}

fn find_stamp(line: Line<'_>, message_start: Option<usize>, is_named: bool) -> Option<Stamp> {
    let text = line.text;
    match message_start {
        _ if line.is_continued => line.stamp,
        Some(start) => {
            let layout =
                head(text, if start == 0 && is_named { LAYOUT_BYTES_MAX } else { start.min(LAYOUT_BYTES_MAX) });
            let end = &text[text.floor_char_boundary(text.len().saturating_sub(LAYOUT_BYTES_MAX))..];
            let in_field = || {
                labeled(text, &["timestamp", "time", "ts"])
                    .map(|value| head(value, STAMP_BYTES_MAX))
                    .and_then(Stamp::find)
            };
            Stamp::better(line.stamp, Stamp::find(layout))
                .or_else(in_field)
                .or_else(|| is_named.then(|| Stamp::find(end))?)
        }
        None if line.stamp.is_some() || text.starts_with('\t') => line.stamp,
        None => Stamp::find(head(text, OTHER_LAYOUT_BYTES_MAX)),
    }
}

/// Infers which client or broker wrote a line that has no prefix such as `[Consumer clientId=a]`.
fn author_of(message: &Message<'_>) -> Author {
    let Message { role, library, fields, .. } = message;
    Author {
        role: *role,
        library: *library,
        client_id: fields.name("client"),
        group: fields.name("group").filter(|_| *library != Library::Librdkafka),
        transactional_id: fields.name("transaction"),
        ..Author::default()
    }
}

/// Converts a message into an item, without setting its position and time.
fn item<'a>(message: Message<'a>, text: &'a str) -> Option<Item> {
    let Message { mut fields, statement, role, .. } = message;
    let statement = statement?;
    if role == Role::Consumer {
        fields.read("<_>Generation{generationId=<generation>, memberId='<member>'", text);
    }
    let is_evidence = !matches!(statement, Statement::Fragment(Fragment::Config { .. }));
    Some(Item {
        line: 0,
        entry: 0,
        writer: 0,
        stamp: None,
        stamp_below: None,
        generation: fields.number("generation").filter(|generation| (0..i32::MAX).contains(generation)),
        member_id: fields.name("member"),
        instance_id: fields.name("instance"),
        statement,
        text: if is_evidence { evidence(text) } else { String::new() },
    })
}

/// Returns the message to quote, without the logger name that Kafka's log format appends.
fn evidence(text: &str) -> String {
    let end = find(text, " (org.apache.kafka.").or_else(|| find(text, " (kafka.")).unwrap_or(text.len());
    quote::shortened(text[..end].trim_start_matches(':').trim())
}
