//! The formatters of kafka-console-consumer.sh, and the columns of the default one.
//!
//! Follows `DefaultMessageFormatter` of 4.3.1: same order, same defaults.

use std::collections::BTreeMap;

use super::coordinator_json;
use super::deserializer::Deserializer;
use crate::Printed;
use crate::exception::Exception;
use crate::process::Message;

const PACKAGE: &str = "org.apache.kafka.tools.consumer.";

/// How records are printed.
#[derive(Clone, Debug)]
pub(super) enum Formatter {
    Columns(Box<Columns>),
    NoOp,
    /// The JSON of the coordinator records that it knows; other records are skipped.
    Json(fn(&Message) -> Option<String>),
}

/// Which columns a line has, and what is between them.
#[derive(Clone, Debug)]
pub(super) struct Columns {
    shown: Vec<Column>,
    key_separator: String,
    line_separator: String,
    headers_separator: String,
    null_literal: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Column {
    Timestamp,
    Partition,
    Offset,
    /// The tool passes neither the delivery count nor the leader epoch to its formatter.
    Absent(&'static str),
    Headers(Deserializer),
    Key(Deserializer),
    Value(Deserializer),
}

impl Formatter {
    /// The formatter of that class. The error is the tool's text for a class that it cannot load, and our hint.
    pub(super) fn new(
        class: Option<&str>,
        properties: &BTreeMap<String, String>,
        printed: &mut Printed,
    ) -> Result<Formatter, String> {
        Ok(match class.map(|class| class.strip_prefix(PACKAGE).unwrap_or_default()) {
            None | Some("DefaultMessageFormatter" | "LoggingMessageFormatter") => {
                Formatter::Columns(Box::new(Columns::new(properties, printed)))
            }
            Some("NoOpMessageFormatter") => Formatter::NoOp,
            Some("OffsetsMessageFormatter") => Formatter::Json(coordinator_json::offset),
            Some("GroupMetadataMessageFormatter") => Formatter::Json(coordinator_json::classic_group),
            Some("TransactionLogMessageFormatter") => Formatter::Json(coordinator_json::transaction),
            Some(_) => {
                return Err(format!(
                    "{}\nThe simulated formatters are {PACKAGE}DefaultMessageFormatter and, in the same package, \
                     LoggingMessageFormatter, NoOpMessageFormatter, OffsetsMessageFormatter, \
                     GroupMetadataMessageFormatter and TransactionLogMessageFormatter.",
                    class.unwrap_or_default()
                ));
            }
        })
    }

    pub(super) fn prints_timestamp(&self) -> bool {
        matches!(self, Formatter::Columns(columns) if columns.shown.contains(&Column::Timestamp))
    }

    /// Prints a record. When a deserializer throws, the columns before it have been printed.
    pub(super) fn write(&self, message: &Message, out: &mut String) -> Result<(), Exception> {
        match self {
            Formatter::Columns(columns) => columns.write(message, out)?,
            Formatter::NoOp => {}
            // Kafka prints nothing between two objects.
            Formatter::Json(json) => out.extend(json(message)),
        }
        Ok(())
    }
}

impl Columns {
    /// Unknown properties are ignored, as in Kafka.
    fn new(properties: &BTreeMap<String, String>, printed: &mut Printed) -> Columns {
        let mut deserializer = |name: &str| {
            let Some(class) = properties.get(name) else { return Deserializer::Text };
            Deserializer::named(class).unwrap_or_else(|| {
                printed.err(&format!(
                    "ERROR Unable to instantiate a deserializer from {class} ({PACKAGE}DefaultMessageFormatter)\n\
                     java.lang.ClassNotFoundException: {class}\n"
                ));
                Deserializer::Text
            })
        };
        let all = [
            ("print.timestamp", Column::Timestamp),
            ("print.partition", Column::Partition),
            ("print.offset", Column::Offset),
            ("print.delivery", Column::Absent("Delivery")),
            ("print.epoch", Column::Absent("Epoch")),
            ("print.headers", Column::Headers(deserializer("headers.deserializer"))),
            ("print.key", Column::Key(deserializer("key.deserializer"))),
            ("print.value", Column::Value(deserializer("value.deserializer"))),
        ];
        let is_shown = |name: &str| {
            properties.get(name).map_or(name == "print.value", |text| text.trim().eq_ignore_ascii_case("true"))
        };
        let text = |name: &str, default: &str| properties.get(name).cloned().unwrap_or_else(|| default.to_string());
        Columns {
            shown: all.into_iter().filter(|(name, _)| is_shown(name)).map(|(_, column)| column).collect(),
            key_separator: text("key.separator", "\t"),
            line_separator: text("line.separator", "\n"),
            headers_separator: text("headers.separator", ","),
            null_literal: text("null.literal", "null"),
        }
    }

    fn write(&self, message: &Message, out: &mut String) -> Result<(), Exception> {
        // Kafka passes the null literal through the deserializer like any other bytes.
        let null = self.null_literal.as_bytes();
        for (index, column) in self.shown.iter().enumerate() {
            out.push_str(&match column {
                Column::Timestamp if message.is_append_time => format!("LogAppendTime:{}", message.timestamp),
                Column::Timestamp => format!("CreateTime:{}", message.timestamp),
                Column::Partition => format!("Partition:{}", message.partition.partition),
                Column::Offset => format!("Offset:{}", message.offset),
                Column::Absent(name) => format!("{name}:NOT_PRESENT"),
                Column::Headers(deserializer) => self.headers(message, *deserializer)?,
                Column::Key(deserializer) => deserializer.show(message.key().unwrap_or(null))?,
                Column::Value(deserializer) => deserializer.show(message.value.as_deref().unwrap_or(null))?,
            });
            out.push_str(if index + 1 < self.shown.len() { &self.key_separator } else { &self.line_separator });
        }
        Ok(())
    }

    fn headers(&self, message: &Message, deserializer: Deserializer) -> Result<String, Exception> {
        let mut headers = Vec::new();
        for (name, value) in message.headers() {
            headers.push(format!("{name}:{}", deserializer.show(value.as_bytes())?));
        }
        Ok(if headers.is_empty() { "NO_HEADERS".to_string() } else { headers.join(&self.headers_separator) })
    }
}
