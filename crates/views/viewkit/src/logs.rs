//! Partition logs as the views read them.

mod controls;
mod tiles;

use analysis::topics::StoredLog;
use engine::event::{Record, TopicPartition};
use engine::snapshot::{LogRecord, PartitionSnapshot, TopicSnapshot};
use messages::{tr, trn};
use ordering::Order;
use picture::{Area, Dash, Item, ItemId, Part, Picture, Tone, marks};

pub use analysis::bundles::Bundle;
pub use analysis::topics::{focused_topic, key_label};
pub use controls::{place_right, switcher};
pub use tiles::{RecordIds, is_placeholder, tile};

use crate::{Find, Input, Press, Run, click, offer_entry};

/// A topic now and at the end of the look-ahead. It may be missing from either.
#[derive(Clone, Copy, Debug)]
pub struct Topic<'a> {
    pub name: &'a str,
    pub now: Option<&'a TopicSnapshot>,
    last: Option<&'a TopicSnapshot>,
    /// How many lanes it has at least.
    lanes_min: usize,
}

/// The leader's log of a partition, or the longest replica while there is no leader.
#[derive(Clone, Debug, Default)]
pub struct Log<'a> {
    pub topic: &'a str,
    pub number: u32,
    /// Such as `orders-3`.
    pub name: String,
    /// `None` until the partition is created.
    pub state: Option<&'a PartitionSnapshot>,
    pub start: u64,
    pub end: u64,
    pub high_watermark: u64,
    pub record_count: u64,
    /// The newest records, oldest first.
    pub records: &'a [LogRecord],
    /// The log end offset to reserve room for.
    pub final_end: u64,
}

impl<'a> Topic<'a> {
    /// The topic with this name.
    pub fn new(run: &Run<'a>, name: &'a str) -> Topic<'a> {
        Topic { name, now: run.snapshot.topic(name), last: run.last.topic(name), lanes_min: 0 }
    }

    /// Keeps at least this many lanes, also for partitions that it never has.
    #[must_use]
    pub fn with_lanes(self, lanes_min: usize) -> Topic<'a> {
        Topic { lanes_min, ..self }
    }

    /// How many partitions it has now.
    pub fn partition_count(&self) -> usize {
        self.now.map_or(0, |topic| topic.partitions.len())
    }

    /// How many partitions to reserve room for.
    pub fn lane_count(&self) -> usize {
        self.partition_count().max(self.last.map_or(0, |topic| topic.partitions.len())).max(self.lanes_min)
    }

    /// The logs of the partitions that exist now.
    pub fn logs(self) -> impl Iterator<Item = Log<'a>> {
        self.lanes().take(self.partition_count())
    }

    /// The logs to reserve room for.
    pub fn lanes(self) -> impl Iterator<Item = Log<'a>> {
        (0..self.lane_count() as u32).map(move |number| self.log(number))
    }

    /// The log of one partition.
    pub fn log(&self, number: u32) -> Log<'a> {
        let partition = |topic: Option<&'a TopicSnapshot>| topic?.partitions.get(number as usize);
        let mut log = Log { topic: self.name, number, name: format!("{}-{number}", self.name), ..Log::default() };
        if let Some(state) = partition(self.now) {
            let StoredLog { start, end, high_watermark, record_count, records } = StoredLog::of(state);
            log = Log { state: Some(state), start, end, high_watermark, record_count, records, ..log };
        }
        log.final_end = log.end.max(partition(self.last).map_or(0, |last| last.log_end_offset));
        log
    }

    /// At most `capacity` partitions to draw, in order: the `preferred` ones, then those that get records.
    pub fn pick(&self, capacity: usize, preferred: impl IntoIterator<Item = u32>) -> Vec<u32> {
        let count = self.lane_count() as u32;
        let partitions = self.last.or(self.now).into_iter().flat_map(|topic| &topic.partitions);
        let used = partitions.filter(|state| state.log_end_offset > 0).map(|state| state.partition);
        let mut picked = Vec::new();
        for number in preferred.into_iter().chain(used).chain(0..count) {
            if picked.len() < capacity && number < count && !picked.contains(&number) {
                picked.push(number);
            }
        }
        picked.order();
        picked
    }
}

impl Log<'_> {
    /// Whether it exists and has no leader.
    pub fn is_offline(&self) -> bool {
        self.state.is_some_and(|state| state.leader.is_none())
    }

    /// Whether it is the log of this partition.
    pub fn is(&self, partition: &TopicPartition) -> bool {
        self.number == partition.partition && self.topic == &*partition.topic
    }

    /// The id and name of its lane.
    pub fn id(&self) -> String {
        ItemId::partition(&self.name).to_string()
    }

    /// What a screen reader says of its lane.
    pub fn label(&self) -> String {
        let leader = self.state.and_then(|state| state.leader);
        let leader = leader.map_or(tr!("no leader").to_owned(), |broker| tr!("led by broker {broker}"));
        let partition = &self.name;
        let start = self.start;
        let end = self.end;
        // Translators: {leader} is "led by broker 1" or "no leader".
        trn!(
            records = self.record_count,
            "Partition {partition}: {records} record, log start {start}, log end {end}, {leader}",
            "Partition {partition}: {records} records, log start {start}, log end {end}, {leader}"
        )
    }
}

/// The records that have a partition but are not in its log yet, up to the cue.
pub fn bundles<'a>(input: &Input<'a>) -> Vec<Bundle<'a>> {
    analysis::bundles::bundles(input.run().present(), input.cue.map(|cue| cue.event))
}

/// The key of a record as text.
pub fn key_of(record: &Record) -> Option<&str> {
    record.key_text.as_deref()
}

/// Empty for a value that has only a size.
pub fn value_of(record: &Record) -> &str {
    record.value.as_deref().map_or("null", |value| if value.len() == record.value_size as usize { value } else { "" })
}

/// Returns the text of a record's value, or a label such as "1000 bytes" for a value that has only a size.
pub fn described_value(record: &Record) -> Option<String> {
    let value = record.value.as_deref()?;
    let bytes = record.value_size;
    // The simulator gives such a value this English text.
    let is_size = value == format!("{bytes} bytes");
    Some(if is_size { trn!(count = bytes, "{bytes} byte", "{bytes} bytes") } else { value.to_owned() })
}

/// Whether its value is more than a size or a default such as `v1`.
pub fn has_own_value(record: &Record) -> bool {
    let value = value_of(record);
    !value.is_empty() && !value.strip_prefix('v').is_some_and(|rest| rest.bytes().all(|sign| sign.is_ascii_digit()))
}

/// The place of something that does not exist yet. It has its name already, and an outline if that may be shown.
pub fn reserved(id: &str, area: Area, tone: Tone, is_outlined: bool) -> Item {
    let outline = Part::rect(area, 10.0).stroke(Tone::Line, 1.0).dash(Dash::Dashed);
    Item::new(id).with(if is_outlined { outline } else { Part::rect(area, 10.0) }).named(id, tone)
}

/// Lets a caption name something that the picture does not have at present.
pub fn keep_name(picture: &mut Picture, name: &str, area: Area, tone: Tone) {
    if picture.tone_of(name).is_none() {
        picture.add(Item::new(format!("absent:{name}")).with(Part::rect(area, 10.0)).named(name, tone));
    }
}

/// The picture of a cluster without a topic, with an offer to create one.
pub fn no_topic(input: &Input<'_>) -> Picture {
    let create = moves::actions::new_topic(input.run().snapshot, "orders", 3);
    let action = input.subject.changes.addition("topic").unwrap_or_else(|| click::run(&[create]));
    let offer = input.subject.may_adjust("commands").then(|| Press::CREATE_TOPIC.entry(tr!("Create a topic"), action));
    let detail = tr!("Producers write records to a topic, and consumers read them.");
    let title =
        if input.run().scenario.topics.is_empty() { tr!("There is no topic yet") } else { tr!("There is no topic") };
    marks::notice(input.size, title, detail, offer)
}

/// The picture of a run that lacks a producer, with an offer to add one.
pub fn no_producer(input: &Input<'_>, title: &str, detail: &str) -> Picture {
    let Some(topic) = input.run().snapshot.user_topics().next() else { return no_topic(input) };
    let offer = || offer_entry(&moves::actions::add_producer(input.run().state(), &topic.name));
    marks::notice(input.size, title, detail, input.subject.may_adjust("commands").then(offer))
}
