//! Prepares the motion from one run's picture to the next run's.

use std::rc::Rc;

use engine::event::Record;
use picture::{Item, ItemId, Picture};

/// Begins a [`sent_name`].
const SEND: &str = "send:";

/// The name that a record has in every run of the same workload.
pub fn sent_name(record: &Record) -> String {
    format!("{SEND}{}.{}", record.id.producer, record.id.number)
}

/// Whether an item is a record, also after [`match_sends`].
pub(super) fn is_record(item: &Item) -> bool {
    item.id.starts_with("record:") || item.id.starts_with(SEND)
}

fn send_of(item: &Item) -> Option<&str> {
    item.names.iter().map(|(name, _)| name.as_str()).find(|name| name.starts_with(SEND))
}

/// Gives each record of one run's picture the id that its [`sent_name`] has in the next run's, so that it glides there.
pub fn match_sends(from: &mut Picture, to: &Picture) {
    for item in &mut from.items {
        let Some(name) = send_of(item) else { continue };
        let same = to.items.iter().find(|other| other.tone_as(name).is_some());
        let id = same.map_or_else(|| name.to_owned(), |same| same.id.clone());
        Rc::make_mut(item).id = id;
    }
}

/// Whether a picture marks keys or partitions that the other run has elsewhere.
pub fn has_marks(picture: &Picture) -> bool {
    picture.tone_of(super::NAME).or(picture.tone_of(super::BEFORE)).is_some()
}

/// Leaves only the records in motion, because nothing else has happened between two runs.
pub fn clear_way(from: &mut Picture, to: &Picture) {
    // What only the earlier run has, such as its markers, would stand in the records' way until they have arrived.
    from.items.retain(|item| is_record(item) || to.item(&item.id).is_some());

    // A new lane must be there before its records are, and a new marker has not just been sent. Both fade in.
    for item in &to.items {
        let is_lane = matches!(item.id.parse(), Ok(ItemId::Partition(_)));
        if (is_lane || item.motion.from.is_some()) && from.item(&item.id).is_none() {
            from.items.push(Rc::new(Item { opacity: 0.0, ..Item::clone(item) }));
        }
    }
}
