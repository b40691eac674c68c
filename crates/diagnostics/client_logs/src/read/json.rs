//! Extracts the message, time and pod from a JSON log record, using the field names of common loggers and collectors.

use std::borrow::Cow;
use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, MapAccess, SeqAccess, Visitor};

use super::patterns::has_message;
use super::stamp::{STAMP_BYTES_MAX, Stamp};
use crate::observation::Clock;

/// The field names for the message. In this and the following lists, earlier names take precedence and case is ignored.
const MESSAGES: &[&str] = &[
    "message",
    "msg",
    "@m",
    "@message",
    "formattedMessage",
    "short_message",
    "log",
    "textPayload",
    "body",
    "line",
    "event",
    "_raw",
];
const TIMES: &[&str] =
    &["@timestamp", "timestamp", "time", "ts", "@t", "timeMillis", "asctime", "date", "_time", "timeUnixNano"];
const PODS: &[&str] = &["pod_name", "podName", "pod", "logStreamName", "container_name", "hostname", "host"];
const LOGGERS: &[&str] = &["logger", "logger_name", "name"];
const TRACES: &[&str] = &["stack_trace", "stacktrace", "exception", "thrown", "throwable", "error", "err", "@x"];

/// The field in which Loki lists its entries, each as a timestamp and a line.
const ROWS: &str = "values";

/// A value, with the precedence of the field name that it came from.
type Ranked<T> = Option<(usize, T)>;

#[derive(Default)]
pub struct Record<'a> {
    message: Ranked<Cow<'a, str>>,
    stamp: Ranked<Stamp>,
    pod: Ranked<Cow<'a, str>>,
    /// Log4j 2 writes the time in two fields.
    instant: (Option<u64>, u64),
    /// librdkafka's name for the client, if it is in a field of its own.
    pub handle: Option<Cow<'a, str>>,
    pub traces: Vec<Cow<'a, str>>,
    logger: Ranked<Cow<'a, str>>,
    /// The first timestamp that was found in an unrecognized field.
    pub guessed_stamp: Option<Stamp>,
    /// The Kafka messages that were found in unrecognized fields.
    pub strays: Vec<Cow<'a, str>>,
    /// The records in this record's arrays, as in a query response from a log store.
    pub children: Vec<Record<'a>>,
}

impl<'a> Record<'a> {
    /// Parses the record at the start of `text`, and returns it with the remaining text. The record must contain a
    /// message.
    pub fn read(text: &'a str) -> Option<(Record<'a>, &'a str)> {
        let mut records = serde_json::Deserializer::from_str(text).into_iter::<Record<'a>>();
        let record = records.next()?.ok().filter(Record::has_text)?;
        Some((record, text.get(records.byte_offset()..)?))
    }

    fn has_text(&self) -> bool {
        self.message.is_some() || !self.strays.is_empty() || !self.children.is_empty()
    }

    pub fn logger(&self) -> Option<&str> {
        self.logger.as_ref().map(|(_, name)| name.as_ref())
    }

    pub fn message(&self) -> &str {
        self.message.as_ref().map_or("", |(_, text)| text)
    }

    pub fn pod(&self) -> Option<&str> {
        self.pod.as_ref().map(|(_, name)| name.as_ref())
    }

    pub fn stamp(&self) -> Option<Stamp> {
        match self.instant {
            (Some(seconds), nanos) => Stamp::find(&format!("{seconds}.{nanos:09}")),
            _ => self.stamp.map(|(_, stamp)| stamp),
        }
    }
}

impl<'a> serde::Deserialize<'a> for Record<'a> {
    fn deserialize<D: Deserializer<'a>>(deserializer: D) -> Result<Self, D::Error> {
        let mut record = Record::default();
        Field { record: &mut record, parent: "", name: "" }.deserialize(deserializer)?;
        Ok(record)
    }
}

/// Visits one value at any depth, and keeps only what a record needs.
struct Field<'r, 'a> {
    record: &'r mut Record<'a>,
    parent: &'r str,
    name: &'r str,
}

impl<'a> Field<'_, 'a> {
    fn take(self, text: Cow<'a, str>) {
        let Field { record, parent, name } = self;
        if rank(TRACES, name).or(rank(TRACES, parent)).is_some() {
            record.traces.push(text);
        } else if let Some(rank) = rank(MESSAGES, name) {
            record.strays.extend(offer(&mut record.message, rank, text).filter(|text| has_message(text)));
        } else if let Some((rank, stamp)) = rank(TIMES, name).and_then(|rank| Some((rank, Stamp::find(&text)?))) {
            offer(&mut record.stamp, rank, stamp);
        } else if let Some(rank) = rank(PODS, if name == "name" { parent } else { name }) {
            offer(&mut record.pod, rank, text);
        } else if text.rsplit_once('#').is_some_and(|(_, end)| matches!(end.get(..9), Some("consumer-" | "producer-")))
            && !has_message(&text)
        {
            record.handle = Some(text);
        } else if let Some(stamp) = whole_stamp(&text) {
            if name == ROWS {
                offer(&mut record.stamp, TIMES.len(), stamp);
            } else {
                record.guessed_stamp.get_or_insert(stamp);
            }
        } else if name == ROWS {
            offer(&mut record.message, MESSAGES.len(), text);
        } else if text.contains(' ') && has_message(&text) {
            record.strays.push(text);
        } else if let Some(rank) = rank(LOGGERS, name) {
            offer(&mut record.logger, rank, text);
        }
    }

    fn take_number(self, number: &dyn fmt::Display) {
        if rank(TIMES, self.name).is_some() || ["time", "Time", "created"].iter().any(|word| self.name.contains(word)) {
            self.take(number.to_string().into());
        }
    }
}

fn rank(names: &[&str], name: &str) -> Option<usize> {
    names.iter().position(|known| known.eq_ignore_ascii_case(name))
}

/// Parses `text` as a timestamp if it contains only a date and a time.
fn whole_stamp(text: &str) -> Option<Stamp> {
    let may_be_stamp = text.len() <= STAMP_BYTES_MAX && text.starts_with(|sign: char| sign.is_ascii_digit());
    may_be_stamp.then(|| Stamp::find(text))?.filter(|stamp| stamp.clock > Clock::TimeOfDay && !has_message(text))
}

/// Stores `value` in `place` if its rank takes precedence over the stored value. Returns the discarded value.
fn offer<T>(place: &mut Ranked<T>, rank: usize, value: T) -> Option<T> {
    if place.as_ref().is_some_and(|(held, _)| *held <= rank) {
        return Some(value);
    }
    place.replace((rank, value)).map(|(_, displaced)| displaced)
}

impl<'a> DeserializeSeed<'a> for Field<'_, 'a> {
    type Value = ();

    fn deserialize<D: Deserializer<'a>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

#[derive(serde::Deserialize)]
struct Key<'a>(#[serde(borrow)] Cow<'a, str>);

impl<'a> Visitor<'a> for Field<'_, 'a> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("any value")
    }

    fn visit_map<A: MapAccess<'a>>(self, mut map: A) -> Result<(), A::Error> {
        while let Some(Key(key)) = map.next_key()? {
            // `host.name` means the same as `name` inside `host`.
            let mut path = key.rsplit('.');
            let (name, parent) = (path.next().unwrap_or_default(), path.next().unwrap_or(self.name));
            // OTLP wraps each value in an object whose key is the value's type.
            let name = if name == "stringValue" { parent } else { name };
            map.next_value_seed(Field { record: &mut *self.record, parent, name })?;
        }
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'a>>(self, mut items: A) -> Result<(), A::Error> {
        let Field { record, parent, name } = self;
        let mut item = Record::default();
        while items.next_element_seed(Field { record: &mut item, parent, name })?.is_some() {
            let item = std::mem::take(&mut item);
            if item.has_text() {
                record.children.push(item);
            } else {
                // In a row of a table, the time is in a cell next to the message.
                record.stamp = record.stamp.or(item.stamp.map(|(_, stamp)| (TIMES.len(), stamp)));
                record.guessed_stamp = record.guessed_stamp.or(item.guessed_stamp);
            }
        }
        Ok(())
    }

    fn visit_borrowed_str<E>(self, text: &'a str) -> Result<(), E> {
        self.take(text.into());
        Ok(())
    }

    fn visit_str<E>(self, text: &str) -> Result<(), E> {
        self.take(text.to_owned().into());
        Ok(())
    }

    fn visit_u64<E>(self, number: u64) -> Result<(), E> {
        match self.name {
            "epochSecond" => self.record.instant.0 = Some(number),
            "nanoOfSecond" => self.record.instant.1 = number,
            _ => self.take_number(&number),
        }
        Ok(())
    }

    fn visit_f64<E>(self, number: f64) -> Result<(), E> {
        self.take_number(&number);
        Ok(())
    }

    fn visit_i64<E>(self, _: i64) -> Result<(), E> {
        Ok(())
    }

    fn visit_bool<E>(self, _: bool) -> Result<(), E> {
        Ok(())
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        Ok(())
    }
}
