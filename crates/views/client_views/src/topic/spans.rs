//! Stretches of a log that a group or consumer has skipped, or has processed twice.

use std::collections::BTreeMap;
use std::ops::Range;

use audit::Harm;
use engine::event::TopicPartition;
use engine::group::GroupEvent;
use engine::{Event, EventKind};
use messages::{tr, trn};
use picture::{Area, Item, Part, Picture, Shade, Swatch, Tone};
use viewkit::Font;
use viewkit::logs::{self, Log};

use super::layout::Layout;
use super::model::Model;
use super::{pipeline, words};

/// The latest events that are searched for repeated reads.
const EVENTS_MAX: usize = 2_000;

/// What happened to a stretch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// It lies before the first record that the reader read.
    BeforeStart,
    /// It was fetched again, and the audit finds no harm in that.
    Replayed,
    Harmed(Harm),
}

/// One stretch of one log, for one reader.
pub struct Span<'a> {
    pub kind: Kind,
    /// Its place in the model's readers. Duplicates that an application wrote into the log have none.
    pub reader: Option<usize>,
    pub partition: (&'a str, u32),
    pub offsets: Range<u64>,
}

impl Kind {
    pub fn is_unread(self) -> bool {
        matches!(self, Kind::BeforeStart | Kind::Harmed(Harm::Skipped))
    }

    pub fn name(self) -> &'static str {
        if self.is_unread() { "skipped" } else { "duplicates" }
    }

    pub fn tone(self) -> Tone {
        match self {
            Kind::BeforeStart => Tone::Warn,
            Kind::Replayed => Tone::Dim,
            Kind::Harmed(harm) => viewkit::harm::severity(harm).tone(),
        }
    }

    fn legend(self) -> &'static str {
        match self {
            _ if self.is_unread() => tr!("Skipped"),
            Kind::Replayed => tr!("Read again"),
            _ => tr!("Processed twice"),
        }
    }

    /// What to say of so many records, the longest wording first.
    pub fn wordings(self, records: u64) -> Vec<String> {
        let long = match self {
            _ if self.is_unread() => return vec![trn!(count = records, "{records} skipped", "{records} skipped")],
            Kind::Replayed => trn!(count = records, "{records} read again", "{records} read again"),
            _ => trn!(count = records, "{records} processed twice", "{records} processed twice"),
        };
        vec![long, words::twice(records)]
    }

    /// Like the first of [`Kind::wordings`], with the consumer's name.
    pub fn wording_with(self, records: u64, consumer: &str) -> String {
        match self {
            _ if self.is_unread() => {
                trn!(count = records, "{records} skipped by {consumer}", "{records} skipped by {consumer}")
            }
            Kind::Replayed => {
                trn!(count = records, "{records} read again by {consumer}", "{records} read again by {consumer}")
            }
            _ => trn!(
                count = records,
                "{records} processed twice by {consumer}",
                "{records} processed twice by {consumer}"
            ),
        }
    }
}

impl Span<'_> {
    pub fn count(&self) -> u64 {
        self.offsets.end - self.offsets.start
    }

    pub fn is_emptied(&self, model: &Model<'_>) -> bool {
        let log = logs::Topic::new(model.input.run(), self.partition.0).log(self.partition.1);
        self.kind == Kind::BeforeStart
            && log.record_count <= log.records.len() as u64
            && log.records.iter().all(|entry| entry.offset >= self.offsets.end)
    }

    pub fn is_in(&self, log: &Log<'_>) -> bool {
        self.partition == (log.topic, log.number)
    }
}

/// The spans of all readers in the topics in view.
pub fn find<'a>(model: &Model<'a>) -> Vec<Span<'a>> {
    let readers: BTreeMap<&str, usize> =
        BTreeMap::from_iter(model.consumers.iter().map(|each| (each.name, each.reader)));
    let mut spans = skipped(model);

    // Add the records that were read again. The engine reports them only for groups.
    let past = model.run.past;
    let recent = &past[past.len().saturating_sub(EVENTS_MAX)..];
    spans.extend(replayed_without_group(model, &readers, recent));
    for event in recent {
        let EventKind::Group(GroupEvent::RecordsReadAgain { consumer, partition, first_offset, count }) = &event.kind
        else {
            continue;
        };
        let reader @ Some(_) = readers.get(&**consumer).copied() else { continue };
        let offsets = *first_offset..first_offset + count;
        add(&mut spans, Span { kind: Kind::Replayed, reader, partition: key(partition), offsets });
    }

    // Separate the records that the audit found harmed from those that were skipped or reread without harm.
    let mut spans: Vec<Span<'a>> =
        spans.into_iter().flat_map(|span| judged(model, span)).filter(|span| span.count() > 0).collect();

    // Add the audit's own findings. Duplicates are marked only in the output topics of pipelines.
    for finding in [Harm::Skipped, Harm::Duplicated].into_iter().flat_map(|harm| model.run.audit.findings(harm)) {
        let is_own = |topic: &&logs::Topic<'a>| topic.name == &*finding.partition.topic;
        let topic = match finding.harm {
            Harm::Skipped => model.topics.iter().find(is_own),
            _ => pipeline::output_topics(model).find(is_own),
        };
        let (Some(topic), Some(offset)) = (topic, finding.offset) else { continue };
        let reader = model.readers.iter().position(|reader| Some(reader.name) == finding.group.as_deref());
        let partition = (topic.name, finding.partition.partition);
        add(&mut spans, Span { kind: Kind::Harmed(finding.harm), reader, partition, offsets: offset..offset + 1 });
    }
    spans
}

/// The engine reports repeats only for groups, so the reads of other consumers are compared here.
fn replayed_without_group<'a>(
    model: &Model<'a>,
    readers: &BTreeMap<&str, usize>,
    events: &'a [Event],
) -> Vec<Span<'a>> {
    let mut read = BTreeMap::<_, Vec<Range<u64>>>::new();
    let mut replayed = Vec::new();
    for event in events {
        let EventKind::RecordsRead { consumer, partition, first_offset, records } = &event.kind else { continue };
        let reader = readers.get(&**consumer).copied().filter(|reader| !model.readers[*reader].is_group);
        if reader.is_none() {
            continue;
        }
        let partition = key(partition);
        let new = *first_offset..first_offset + records.len() as u64;
        // In offset order, and without overlaps.
        let stretches = read.entry((reader, partition)).or_default();
        let first = stretches.partition_point(|old| old.end < new.start);
        let end = stretches.partition_point(|old| old.start <= new.end);

        // Merge the new range with those that it touches. Any overlap was read twice.
        let mut merged = new.clone();
        for old in stretches.drain(first..end) {
            merged = merged.start.min(old.start)..merged.end.max(old.end);
            let offsets = new.start.max(old.start)..new.end.min(old.end);
            if !offsets.is_empty() {
                add(&mut replayed, Span { kind: Kind::Replayed, reader, partition, offsets });
            }
        }
        stretches.insert(first, merged);
    }
    replayed
}

/// Adds a span, or extends one of its kind that it touches.
fn add<'a>(spans: &mut Vec<Span<'a>>, new: Span<'a>) {
    let Range { start, end } = new.offsets;
    let touches = |span: &&mut Span<'a>| {
        (span.kind, span.reader, span.partition) == (new.kind, new.reader, new.partition)
            && span.offsets.start <= end
            && start <= span.offsets.end
    };
    match spans.iter_mut().rfind(touches) {
        Some(span) => span.offsets = span.offsets.start.min(start)..span.offsets.end.max(end),
        None => spans.push(new),
    }
}

/// Splits a span into the records that the audit has found harmed, and the rest. A consumer processes records in
/// order, so the harmed ones come first.
fn judged<'a>(model: &Model<'a>, span: Span<'a>) -> [Span<'a>; 2] {
    let harm = if span.kind.is_unread() { Harm::Skipped } else { Harm::Reprocessed };
    let is_harmed = |offset: u64| model.run.audit.harm_at(span.partition.0, span.partition.1, offset) == Some(harm);
    let Range { start, end } = span.offsets;
    let mut low = start;
    let mut high = if is_harmed(start) { end } else { start };
    while low < high {
        let middle = low.midpoint(high);
        (low, high) = if is_harmed(middle) { (middle + 1, high) } else { (low, middle) };
    }
    [Span { kind: Kind::Harmed(harm), offsets: start..low, ..span }, Span { offsets: low..end, ..span }]
}

fn key(partition: &TopicPartition) -> (&str, u32) {
    (&partition.topic, partition.partition)
}

/// The records between the start of each log and the place where a reader started.
fn skipped<'a>(model: &Model<'a>) -> Vec<Span<'a>> {
    let clients = || model.consumers.iter().filter_map(|each| Some((each.reader, each.now?)));

    // A group started at the lowest offset that any of its members has read.
    let mut starts = BTreeMap::new();
    for (reader, client) in clients() {
        for (partition, offset) in client.first_reads.iter() {
            let start = starts.entry((reader, key(partition))).or_insert(*offset);
            *start = (*start).min(*offset);
        }
    }

    // Where it has read nothing yet, it will start at its position.
    for (reader, client) in clients() {
        for at in client.positions.iter().filter(|at| at.is_known) {
            starts.entry((reader, (&*at.topic, at.partition))).or_insert(at.position);
        }
    }

    // A `read_committed` consumer passes over aborted records without missing anything.
    for (reader, _) in clients().filter(|(_, client)| client.skipped_count > 0) {
        starts.retain(|(own, _), _| *own != reader);
    }

    let span = |((reader, partition), start): ((usize, (&'a str, u32)), u64)| {
        let log = model.topics.iter().find(|topic| topic.name == partition.0)?.log(partition.1);
        let offsets = log.start..start.min(log.end);
        (!offsets.is_empty()).then_some(Span { kind: Kind::BeforeStart, reader: Some(reader), partition, offsets })
    };
    starts.into_iter().filter(|(_, start)| *start > 0).filter_map(span).collect()
}

/// A box that says what its records are, if that fits. It is striped unless they were only replayed.
fn band(area: Area, kind: Kind, wordings: &[String]) -> Vec<Part> {
    let tone = kind.tone();
    let mut parts = vec![
        Part::rect(area, 6.0).fill(tone.shade(Shade::Wash)).stroke(tone, 1.5),
        Part::hatch(area, 6.0, tone.shade(Shade::Soft)).opacity(if kind == Kind::Replayed { 0.0 } else { 1.0 }),
    ];
    if area.height >= 16.0
        && let Some(label) = Font::BODY_BOLD.whole(area.center(), wordings, area.width - 10.0)
    {
        let plate = Area::around(area.center(), label.width() + 4.0, (area.height - 3.0).min(22.0));
        parts.extend([Part::rect(plate, 5.0).fill(tone.shade(Shade::Wash)), label.tone(tone).middle().into()]);
    }
    parts
}

/// Marks the spans in their logs: behind the records, or over the bar of a log that is drawn to scale.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    let mut drawn = Vec::new();
    for lane in &layout.lanes {
        let mut reached = 0;
        let mut spans: Vec<_> = model.spans.iter().filter(|span| span.is_in(&lane.log)).collect();
        spans.sort_by_cached_key(|span| span.offsets.start);
        for span in spans {
            // Clip the span to the visible records that no earlier span covers.
            let first = lane.first().max(lane.log.start).max(reached);
            let offsets = span.offsets.start.max(first)..span.offsets.end.min(lane.log.end);
            if offsets.is_empty() {
                continue;
            }
            reached = offsets.end;

            // A band shows its count only in a log that is drawn to scale, and only if it was not clipped.
            let kind = span.kind;
            let wordings = span.kind.wordings(span.count());
            let is_told = model.is_scaled && offsets == span.offsets;
            let parts = lane
                .by_line(offsets.clone())
                .flat_map(|line| band(lane.frame(line), kind, if is_told { &wordings } else { &[] }));
            let item =
                Item::new(format!("{}:{}@{}", kind.name(), lane.log.name, offsets.start.max(span.offsets.start)));
            let range = tr!("Offsets {first} to {last}", first = span.offsets.start, last = span.offsets.end - 1);
            let label = tr!("{label}: {value}", label = range, value = wordings[0]);
            picture.add(item.with_all(parts).named(kind.name(), kind.tone()).label(label).inside(lane.log.id()));

            // Each kind appears in the legend once.
            if !drawn.contains(&kind) {
                let swatch = if kind == Kind::Replayed { Swatch::Outline } else { Swatch::Hatched };
                picture.explain(swatch, kind.tone(), kind.legend());
                drawn.push(kind);
            }
        }
    }

    // Lessons can refer to these names and values even if there is no such span.
    for kind in [Kind::BeforeStart, Kind::Harmed(Harm::Reprocessed)] {
        logs::keep_name(picture, kind.name(), layout.logs, kind.tone());
        picture.fact(kind.name(), count(model, kind.name()));
    }
}

/// The records of the first topic that are in spans with this [name](Kind::name).
pub fn count(model: &Model<'_>, name: &str) -> u64 {
    let all = model.spans.iter().chain(&model.emptied);
    all.filter(|span| span.kind.name() == name && span.partition.0 == model.topic().name).map(Span::count).sum()
}
