//! The way of a lookup by offset or by timestamp, in one form.

use engine::log_view::{BatchInSegment, SegmentView};
use picture::Picture;
use units::{count, grouped};

use crate::storage::claim::Claim;
use crate::storage::model::Model;
use crate::storage::query::Target;
use crate::storage::wording::clock;

pub struct Search<'a> {
    pub target: Target,
    /// The place of the segment in the log.
    pub place: usize,
    pub segment: &'a SegmentView,
    /// The place of the last index entry that is not past the target.
    pub entry: Option<usize>,
    pub batches: Vec<BatchInSegment>,
    /// The places of the batches where the scan starts and ends.
    pub first: usize,
    pub found: usize,
    /// The offset that was looked for, or that the timestamp leads to.
    pub offset: u64,
    /// `index.interval.bytes`.
    pub interval_bytes: u64,
}

impl Target {
    /// "52,000" or "23:43:21".
    pub fn short(self) -> String {
        match self {
            Target::Offset(offset) => grouped(offset),
            Target::Timestamp(millis) => clock(millis),
        }
    }

    /// The ending of the index that it is searched in.
    pub fn index(self) -> &'static str {
        if let Target::Offset(_) = self { "index" } else { "timeindex" }
    }
}

impl<'a> Search<'a> {
    /// `None` if the local disk holds no such record.
    pub fn new(model: &'a Model<'_>, target: Target) -> Option<Search<'a>> {
        let timeline = model.run.timeline();
        let log = &model.log;
        let (base, skipped, position, offset) = match target {
            Target::Offset(offset) => timeline
                .lookup(log.broker, &log.topic, log.partition, offset)
                .map(|way| (way.segment, way.batches_scanned, way.position, offset))?,
            Target::Timestamp(millis) => timeline
                .lookup_timestamp(log.broker, &log.topic, log.partition, millis)
                .map(|way| (way.segment, way.batches_scanned, way.position, way.found.1))?,
        };
        let place = log.segments.iter().position(|segment| segment.base_offset == base)?;
        let segment = &log.segments[place];
        let batches = model.batches(base);
        let not_past = match target {
            Target::Offset(_) => segment.offset_index.partition_point(|entry| base + u64::from(entry.0) <= offset),
            Target::Timestamp(millis) => segment.time_index.partition_point(|entry| entry.0 <= millis),
        };
        let found = batches.iter().position(|batch| batch.position == position)?;
        let first = found.checked_sub(skipped as usize)?;
        let interval_bytes = model.number("index.interval.bytes").map_or(0, i64::unsigned_abs);
        let entry = not_past.checked_sub(1);
        Some(Search { target, place, segment, entry, batches, first, found, offset, interval_bytes })
    }

    /// Wordings for the way from a time index entry to a position, as in `LogSegment.findOffsetByTimestamp`.
    pub fn second_lookup(&self) -> Vec<String> {
        let (Target::Timestamp(_), Some(entry)) = (self.target, self.entry) else { return Vec::new() };
        let offset = grouped(self.entry_offset(entry));
        let byte = grouped(self.batches[self.first].position);
        vec![format!("The .index file then maps offset {offset} to byte {byte}"), format!("Then .index: byte {byte}")]
    }

    /// The place of the entry in the offset index that the time index leads to.
    pub fn position_entry(&self) -> Option<usize> {
        let (Target::Timestamp(_), Some(_)) = (self.target, self.entry) else { return None };
        self.segment.offset_index.iter().position(|entry| u64::from(entry.1) == self.batches[self.first].position)
    }

    /// [`Search::entry_words`] for the offset index.
    pub fn position_words(&self, place: usize) -> [[String; 2]; 2] {
        let (relative, byte) = self.segment.offset_index[place];
        let offset = grouped(self.segment.base_offset + u64::from(relative));
        let byte = grouped(byte);
        [[format!("Offset {offset}"), offset], [format!("at byte {byte}"), format!("byte {byte}")]]
    }

    pub fn entry_count(&self) -> usize {
        match self.target {
            Target::Offset(_) => self.segment.offset_index.len(),
            Target::Timestamp(_) => self.segment.time_index.len(),
        }
    }

    /// The most bytes of the segment that lie between two entries of its offset index.
    fn longest_scan(&self) -> u64 {
        let mut longest = 0;
        let mut start = 0;
        for end in self.segment.offset_index.iter().map(|entry| u64::from(entry.1)).chain([self.segment.size_bytes]) {
            longest = end.saturating_sub(start).max(longest);
            start = end;
        }
        longest
    }

    /// The offset in an index entry.
    pub fn entry_offset(&self, place: usize) -> u64 {
        let relative = match self.target {
            Target::Offset(_) => self.segment.offset_index[place].0,
            Target::Timestamp(_) => self.segment.time_index[place].1,
        };
        self.segment.base_offset + u64::from(relative)
    }

    /// Wordings of what an entry is searched by, and of what it points to.
    pub fn entry_words(&self, place: usize) -> [[String; 2]; 2] {
        match self.target {
            Target::Offset(_) => self.position_words(place),
            Target::Timestamp(_) => {
                let offset = grouped(self.entry_offset(place));
                let time = clock(self.segment.time_index[place].0);
                [[format!("Time {time}"), time], [format!("at offset {offset}"), offset]]
            }
        }
    }

    /// The entries that a binary search has left at each of its rounds, as ranges.
    pub fn halvings(&self) -> Vec<(usize, usize)> {
        let halve = |&(low, high): &(usize, usize)| {
            let middle = low.midpoint(high);
            (high - low > 1).then(|| if self.entry.unwrap_or(0) >= middle { (middle, high) } else { (low, middle) })
        };
        std::iter::successors(Some((0, self.entry_count())), halve).collect()
    }

    /// Adds the facts and a summary of the first `steps` steps, and returns what is known after them.
    pub fn describe(&self, picture: &mut Picture, steps: u8) -> Claim {
        let target = self.target.short();
        let segment = self.segment.base_offset;
        let offset = self.offset;
        let start = self.batches[self.first].position;
        let byte = self.batches[self.found].position;

        // The facts cover the whole lookup, however many steps are shown.
        picture.fact("target", self.target.short());
        picture.fact("offset", grouped(self.offset));
        picture.fact("segment", grouped(self.segment.base_offset));
        picture.fact("entries", grouped(self.entry_count()));
        let entry_offset = self.entry.map_or(self.segment.base_offset, |place| self.entry_offset(place));
        picture.fact("entry_offset", grouped(entry_offset));
        picture.fact("entry_byte", grouped(start));
        picture.fact("skipped", self.found - self.first);
        picture.fact("longest_scan", units::bytes(self.longest_scan()));
        picture.fact("byte", grouped(byte));

        // The summary has one sentence for each step that is shown, and the claim is that of the last one.
        let noun = if let Target::Offset(_) = self.target { "offset" } else { "the first record at or after" };
        let skipped = count(self.found - self.first, "batch");
        let sentences = [
            format!("To find {noun} {target}, the broker picks segment {}.", grouped(segment)),
            format!("The index points to byte {}.", grouped(start)),
            format!("The broker skips {skipped} and finds offset {} at byte {}.", grouped(self.offset), grouped(byte)),
        ];
        picture.summary = sentences[..usize::from(steps)].join(" ");
        match steps {
            1 => Claim::SegmentPicked { target, segment },
            2 => Claim::EntryFound { byte: start },
            _ => Claim::Found { offset, byte, segment, read: self.found - self.first + 1, batches: self.batches.len() },
        }
    }
}
