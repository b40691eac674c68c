//! Builds the records of `__share_group_state`, with exact keys, display text, and sizes computed from their schemas.
//!
//! Follows `ShareCoordinatorRecordHelpers` and the coordinator's record schemas of Kafka 4.3.1.
//! Simplified: in `__share_group_state` records, the 16 bytes of a topic id are taken from the topic's name.

use std::rc::Rc;

use protocol::ids::Name;
use protocol::record::Record;
use protocol::record::internal::{InternalRecord, ShareKey, ShareState, ShareStateRecord};

use crate::transactions::state_record::Writer;

pub fn record(content: InternalRecord, writer: Writer) -> Rc<Record> {
    let InternalRecord::Share(record) = &content else { panic!("only states of share partitions are written here") };
    let (version, key, value) = match record {
        ShareStateRecord::Snapshot { key, value } => {
            // A snapshot also has a state epoch and two timestamps.
            (0, key, value.as_ref().map(|value| (text(value), size(value) + 4 + 8 + 8)))
        }
        ShareStateRecord::Update { key, value } => (1, key, Some((text(value), size(value)))),
    };
    let value = value.map(|(text, size)| (Name::from(text), size));
    let key_text = format!("{} {}", key.group, key.partition);
    writer.record(key_bytes(version, key).into(), key_text.into(), value, Some(content))
}

/// Version, group, topic id, partition.
fn key_bytes(version: u16, key: &ShareKey) -> Vec<u8> {
    let mut bytes = version.to_be_bytes().to_vec();
    bytes.extend((key.group.len() as u16).to_be_bytes());
    bytes.extend(key.group.bytes());
    let mut id: Vec<u8> = key.partition.topic.bytes().take(16).collect();
    id.resize(16, 0);
    bytes.extend(id);
    bytes.extend(key.partition.partition.to_be_bytes());
    bytes
}

fn text(state: &ShareState) -> String {
    let start = state.start_offset.map_or_else(|| "none".to_string(), |offset| offset.to_string());
    let batch = |batch: &protocol::record::internal::StateBatch| {
        format!("{}-{} {} {}", batch.first_offset, batch.last_offset, batch.state.name(), batch.delivery_count)
    };
    let batches: Vec<String> = state.batches.iter().map(batch).collect();
    format!("start {start} complete {} [{}]", state.delivery_complete_count, batches.join(", "))
}

/// Version, snapshot epoch, leader epoch, start offset, delivery-complete count, 19-byte batches, and empty tags.
fn size(state: &ShareState) -> u32 {
    2 + 4 + 4 + 8 + 4 + 1 + 20 * state.batches.len() as u32 + 1
}
