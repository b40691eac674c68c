//! A record as a tile, which looks the same in every view.

use std::collections::BTreeSet;

use engine::event::internal::InternalRecord;
use engine::event::{Record, RecordId};
use messages::tr;
use parts::record::Record as Tile;
use picture::marks::KeyStyle;

use super::{has_own_value, key_label, key_of, value_of};
use crate::Run;

/// Hands out item ids. A record keeps one id from `send()` to the log; a duplicate of it gets another.
#[derive(Debug, Default)]
pub struct RecordIds(BTreeSet<RecordId>, usize);

impl RecordIds {
    /// The id for a chip of this record.
    pub fn claim(&mut self, record: &Record) -> String {
        let id = format!("record:{}.{}", record.id.producer, record.id.number);
        if self.0.insert(record.id) {
            return id;
        }
        self.1 += 1;
        format!("{id}#{}", self.1)
    }
}

/// Whether a record only stands for one that a log holds at the start, so that it has no content to show.
pub fn is_placeholder(record: &Record) -> bool {
    record.producer.is_empty() && key_of(record) == Some("")
}

/// A record with its key, and with its value if the author has given it one.
pub fn tile(run: &Run<'_>, record: &Record) -> Tile {
    if is_placeholder(record) {
        return Tile::new("", KeyStyle::KEYLESS);
    }
    let key = key_of(record);
    match record.internal.as_deref() {
        Some(InternalRecord::Offset(commit)) => {
            let offset = commit.offset;
            let value = vec![tr!("{partition} at {offset}", partition = commit.partition), offset.to_string()];
            return Tile { value, ..Tile::new(&*commit.group, KeyStyle::KEYLESS) };
        }
        Some(_) => return Tile::new(tr!("group state"), KeyStyle::KEYLESS),
        None => {}
    }
    let is_tombstone = key.is_some() && record.value.is_none() && record.value_size == 0;
    let value = if is_tombstone { tr!("tombstone") } else { value_of(record) };
    let style = run.keys.of(key);

    // In a run without any key, only the values tell the records apart.
    if key.is_none() && run.keys.is_empty() && !value.is_empty() {
        return Tile::new(value, style);
    }
    let value = Vec::from_iter((has_own_value(record) && key != Some(value)).then(|| value.to_owned()));
    Tile { value, prefers_value: run.keys.is_single(), ..Tile::new(key_label(key), style) }
}
