//! How kcat prints a record: by a format string (`-f`) or as JSON (`-J`).

use serde_json::Value;

use super::arguments::Arguments;
use super::fatal;
use super::unpack::Layout;
use crate::process::Message;
use crate::stop::Stop;

/// A parsed format string.
pub(super) struct Format {
    /// Each `%` letter with the text before it.
    fields: Vec<(String, char)>,
    /// The text after the last one. With `-J` it separates the objects.
    tail: String,
}

impl Format {
    pub(super) fn new(arguments: &Arguments) -> Result<Format, Stop> {
        let Some(mut rest) = arguments.format.as_deref() else {
            let fields = match &arguments.key_delimiter {
                Some(delimiter) => vec![(String::new(), 'k'), (delimiter.clone(), 's')],
                None => vec![(String::new(), 's')],
            };
            return Ok(Format { fields, tail: arguments.delimiter.clone() });
        };
        let mut fields = Vec::new();
        while let Some((before, after)) = rest.split_once('%') {
            match after.chars().next() {
                None => return fatal("Empty formatter"),
                Some(letter) if "okKsSRtpTh%".contains(letter) => fields.push((unescape(before), letter)),
                Some(letter) => return fatal(format!("Unsupported formatter: %{letter}")),
            }
            rest = &after[1..];
        }
        Ok(Format { fields, tail: unescape(rest) })
    }

    pub(super) fn prints_timestamp(&self) -> bool {
        self.fields.iter().any(|(_, letter)| *letter == 'T')
    }

    /// Prints a record. The error says why its key or value does not fit the layout of `-s`.
    pub(super) fn write(&self, message: &Message, arguments: &Arguments, out: &mut String) -> Result<(), String> {
        let key = || text(message.key(), arguments.key_layout.as_ref());
        let value = || text(message.value.as_deref(), arguments.value_layout.as_ref());
        if arguments.has('J') {
            out.push_str(&json(message, key()?, value()?));
            out.push_str(&self.tail);
            return Ok(());
        }
        let null = || if arguments.has('Z') { "NULL".to_string() } else { String::new() };
        let value_size = if message.value.is_some() { message.value_size as i32 } else { -1 };
        for (before, letter) in &self.fields {
            out.push_str(before);
            out.push_str(&match letter {
                'o' => message.offset.to_string(),
                'k' => key()?.filter(|key| !key.is_empty()).unwrap_or_else(null),
                'K' => message.key().map_or(-1, |key| key.len() as i64).to_string(),
                's' => value()?.filter(|value| !value.is_empty()).unwrap_or_else(null),
                'S' => value_size.to_string(),
                'R' => String::from_utf8_lossy(&value_size.to_be_bytes()).into_owned(),
                't' => message.partition.topic.to_string(),
                'p' => message.partition.partition.to_string(),
                'T' => message.timestamp.to_string(),
                'h' => join(message.headers().iter().map(|(name, value)| format!("{name}={value}"))),
                other => other.to_string(),
            });
        }
        out.push_str(&self.tail);
        Ok(())
    }
}

fn text(bytes: Option<&[u8]>, layout: Option<&Layout>) -> Result<Option<String>, String> {
    match (bytes, layout) {
        (Some(bytes), Some(layout)) => layout.unpack(bytes).map(Some),
        (bytes, _) => Ok(bytes.map(|bytes| String::from_utf8_lossy(bytes).into_owned())),
    }
}

fn json(message: &Message, key: Option<String>, value: Option<String>) -> String {
    let header = |name: &str, value: &str| format!("{},{}", Value::from(name), Value::from(value));
    let headers = join(message.headers().iter().map(|(name, value)| header(name, value)));
    format!(
        r#"{{"topic":{},"partition":{},"offset":{},"tstype":"{}","ts":{},"broker":{},{}"key":{},"payload":{}}}"#,
        Value::from(&*message.partition.topic),
        message.partition.partition,
        message.offset,
        if message.is_append_time { "logappend" } else { "create" },
        message.timestamp,
        message.broker.map_or(-1, i64::from),
        if headers.is_empty() { headers } else { format!(r#""headers":[{headers}],"#) },
        Value::from(key),
        Value::from(value),
    )
}

/// The items with commas between them.
pub(super) fn join(items: impl Iterator<Item = String>) -> String {
    items.collect::<Vec<_>>().join(",")
}

/// Resolves `\n`, `\r`, `\t` and `\xNN`. A backslash before any other character is dropped.
pub(super) fn unescape(mut rest: &str) -> String {
    let mut text = String::new();
    while let Some((before, after)) = rest.split_once('\\') {
        text.push_str(before);
        let hex = after.strip_prefix('x').and_then(|digits| u8::from_str_radix(digits.get(..2)?, 16).ok());
        let (letter, length) = match (hex, after.chars().next()) {
            (Some(byte), _) => (char::from(byte), 3),
            (_, Some('n')) => ('\n', 1),
            (_, Some('r')) => ('\r', 1),
            (_, Some('t')) => ('\t', 1),
            (_, Some(other)) => (other, other.len_utf8()),
            (_, None) => ('\\', 0),
        };
        text.push(letter);
        rest = &after[length..];
    }
    text + rest
}
