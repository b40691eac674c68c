//! The path of the record whose card is open: what a view needs to know about it.

mod highlight;

use std::ops::RangeInclusive;
use std::rc::Rc;

use engine::Time;
use engine::event::Record;
use picture::{Action, Item, ItemId, RecordPlace, Tone, ViewChange};

pub use highlight::highlight;

/// What the picture highlights for the followed record. Only `place` is known until its journey has been computed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Path {
    pub place: Rc<RecordPlace>,
    /// The color of the record's key, or of a marker.
    pub tone: Tone,
    /// The clients, brokers and partitions that take part.
    pub stops: Vec<Stop>,
    /// The other offsets of its partition that take part: the deciding marker, duplicates, or a marker's first record.
    pub offsets: Vec<u64>,
    /// A marker's records in all partitions: their producer and the numbers of their sends, as in a record's identity.
    pub decided: Option<(u32, RangeInclusive<u64>)>,
    /// When the record was sent.
    pub sent: Option<Time>,
}

/// A client, broker or partition on a [`Path`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stop {
    pub item: ItemId,
    /// Whether the record has got there at the playhead.
    pub is_reached: bool,
    /// The wordings of what a consumer has done with the record, longest first.
    pub note: Vec<String>,
}

impl Path {
    pub fn new(place: Rc<RecordPlace>) -> Path {
        Path { place, tone: Tone::Accent, stops: Vec::new(), offsets: Vec::new(), decided: None, sent: None }
    }

    /// Whether another record or marker takes part.
    fn includes(&self, other: &RecordPlace) -> bool {
        let is_decided = match (&self.decided, other.identity) {
            (Some((producer, numbers)), Some((sender, number))) => sender == *producer && numbers.contains(&number),
            _ => false,
        };
        let is_listed = other.shares_log_with(&self.place) && self.offsets.contains(&other.offset);
        is_listed || (is_decided && other.run == self.place.run)
    }

    pub fn stop(&self, item: &ItemId) -> Option<&Stop> {
        self.stops.iter().find(|stop| stop.item == *item)
    }
}

/// The place of a record whose content is known. Markers and preloaded records have no send to identify them.
pub fn place_of(partition: &str, offset: u64, record: &Record) -> RecordPlace {
    let identity = (!record.producer.is_empty()).then_some((record.id.producer, record.id.number));
    RecordPlace { identity, ..RecordPlace::new(partition, offset) }
}

/// What a click on an item does, in order, on a page that offers the cards of records.
///
/// Without the card, a click on a record selects all records with its key. The card takes the place of that click, and
/// accompanies any other, such as the one that selects a moved key.
pub fn clicks(item: &Item) -> Vec<Action> {
    let Some(place) = &item.record else { return Vec::from_iter(item.click.clone()) };
    let selects_key = |action: &Action| match action {
        Action::View(ViewChange::Select(id)) => id == "keyless" || ItemId::key_in(id).is_some(),
        _ => false,
    };
    let own = item.click.clone().filter(|action| !selects_key(action));
    own.into_iter().chain([Action::View(ViewChange::Follow(Rc::clone(place)))]).collect()
}
