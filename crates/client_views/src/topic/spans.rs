//! Stretches of a log that a group or consumer has skipped, or has processed twice.

use std::collections::BTreeMap;
use std::ops::Range;

use engine::event::TopicPartition;
use engine::group::GroupEvent;
use engine::order::{self, Order};
use engine::{Command, EventKind};
use picture::{Area, Face, Item, Part, Picture, Shade, Swatch, Tone, font, text};
use viewkit::logs::{self, Log};

use super::layout::Layout;
use super::model::Model;
use super::pipeline;

/// The events at the start of the past that are searched for first reads, and those at its end for repeated ones.
const EVENTS_MAX: usize = 2_000;

/// What is wrong with a stretch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// It lies before the first record that the reader read.
    Skipped,
    Duplicates,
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
    pub fn name(self) -> &'static str {
        if self == Kind::Skipped { "skipped" } else { "duplicates" }
    }

    pub fn tone(self) -> Tone {
        if self == Kind::Skipped { Tone::Warn } else { Tone::Bad }
    }

    /// What to say of so many records, the longest wording first.
    pub fn wordings(self, count: u64) -> Vec<String> {
        match self {
            Kind::Skipped => vec![format!("{count} skipped")],
            Kind::Duplicates => {
                vec![format!("{count} processed twice"), units::count(count, "duplicate"), format!("{count} twice")]
            }
        }
    }
}

impl Span<'_> {
    pub fn count(&self) -> u64 {
        self.offsets.end - self.offsets.start
    }

    pub fn is_in(&self, log: &Log<'_>) -> bool {
        self.partition == (log.topic, log.number)
    }
}

/// The spans of all readers in the topics in view.
pub fn find<'a>(model: &Model<'a>) -> Vec<Span<'a>> {
    let readers: BTreeMap<&str, usize> = order::map(model.consumers.iter().map(|each| (each.name, each.reader)));
    let mut spans = skipped(model, &readers);
    let past = model.run.past;
    for event in &past[past.len().saturating_sub(EVENTS_MAX)..] {
        let EventKind::Group(GroupEvent::RecordsReadAgain { consumer, partition, first_offset, count }) = &event.kind
        else {
            continue;
        };
        let reader @ Some(_) = readers.get(&**consumer).copied() else { continue };
        let (partition, offsets) = (key(partition), *first_offset..first_offset + count);
        let touches = |span: &&mut Span<'a>| {
            (span.kind, span.reader, span.partition) == (Kind::Duplicates, reader, partition)
                && span.offsets.start <= offsets.end
                && offsets.start <= span.offsets.end
        };
        match spans.iter_mut().rev().find(touches) {
            Some(span) => span.offsets = span.offsets.start.min(offsets.start)..span.offsets.end.max(offsets.end),
            None => spans.push(Span { kind: Kind::Duplicates, reader, partition, offsets }),
        }
    }
    spans.extend(pipeline::duplicates(model));
    spans
}

fn key(partition: &TopicPartition) -> (&str, u32) {
    (&partition.topic, partition.partition)
}

/// No event reports where a reader starts, so this goes by its first read, or by its position until it has read.
fn skipped<'a>(model: &Model<'a>, readers: &BTreeMap<&str, usize>) -> Vec<Span<'a>> {
    let (run, mut first_reads) = (model.run, BTreeMap::new());
    let (mut is_whole, mut has_ended) = (false, false);
    for event in run.past.iter().take(EVENTS_MAX) {
        match &event.kind {
            EventKind::TopicCreated { .. } => is_whole = true,
            EventKind::Group(GroupEvent::ConsumerClosed { .. }) => has_ended = true,
            EventKind::CommandApplied { command, .. } => has_ended |= matches!(**command, Command::Crash { .. }),
            EventKind::RecordsRead { consumer, partition, first_offset, .. } => {
                if let Some(reader) = readers.get(&**consumer) {
                    let first = first_reads.entry((*reader, key(partition))).or_insert(*first_offset);
                    *first = (*first).min(*first_offset);
                }
            }
            _ => {}
        }
    }
    let mut reads = vec![0; model.readers.len()];
    let running = || model.consumers.iter().filter_map(|each| Some((each.reader, each.now?)));
    running().for_each(|(reader, now)| reads[reader] += now.read_count);
    for (reader, now) in running().filter(|(reader, _)| reads[*reader] == 0) {
        for at in now.positions.iter().filter(|at| at.position > 0) {
            first_reads.entry((reader, (&*at.topic, at.partition))).or_insert(at.position);
        }
    }
    // A `read_committed` consumer passes over aborted records without missing anything.
    first_reads.retain(|(own, _), first| {
        is_whole && *first > 0 && !running().any(|(reader, now)| reader == *own && now.skipped_count > 0)
    });
    let span = |((reader, partition), first): ((usize, (&'a str, u32)), u64)| {
        let log = model.topics.iter().find(|topic| topic.name == partition.0)?.log(partition.1);
        let spec = run.scenario.topics.iter().find(|spec| spec.name == log.topic);
        let mut preloads = spec.into_iter().flat_map(|spec| &spec.preloads);
        // Reading filler leaves no event, so any consumer that has read or has ended may have read it.
        let has_filler = preloads.any(|preload| preload.partition == log.number && preload.records.is_some());
        let is_unknown = has_filler && (reads[reader] > 0 || has_ended);
        let offsets = log.start..first.min(log.end);
        (!is_unknown && !offsets.is_empty()).then_some(Span {
            kind: Kind::Skipped,
            reader: Some(reader),
            partition,
            offsets,
        })
    };
    first_reads.into_iter().filter_map(span).collect()
}

/// A striped box that says what its records are, if that fits.
pub fn band(area: Area, tone: Tone, wordings: &[String]) -> Vec<Part> {
    let mut parts = vec![
        Part::rect(area, 6.0).fill(tone.shade(Shade::Wash)).stroke(tone, 1.5),
        Part::hatch(area, 6.0, tone.shade(Shade::Soft)),
    ];
    let fits = |wording: &&String| font::width(wording, 13.0, Face::Bold) + 10.0 <= area.width && area.height >= 16.0;
    if let Some(wording) = wordings.iter().find(fits) {
        let label = text(area.center(), wording).size(13.0).bold().tone(tone).middle();
        let plate = Area::around(area.center(), label.width() + 4.0, (area.height - 3.0).min(22.0));
        parts.extend([Part::rect(plate, 5.0).fill(tone.shade(Shade::Wash)), label.into()]);
    }
    parts
}

/// Marks the spans in their logs: behind the records, or over the bar of a log that is drawn to scale.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    let mut drawn = Vec::new();
    for lane in &layout.lanes {
        let mut reached = 0;
        let mut spans: Vec<_> = model.spans.iter().filter(|span| span.is_in(&lane.log)).collect();
        spans.order_by_key(|span| span.offsets.start);
        for span in spans {
            let first = lane.first().max(lane.log.start).max(reached);
            let offsets = span.offsets.start.max(first)..span.offsets.end.min(lane.log.end);
            if offsets.is_empty() {
                continue;
            }
            reached = offsets.end;
            let (kind, wordings) = (span.kind, span.kind.wordings(span.count()));
            let is_told = model.is_scaled && offsets == span.offsets;
            let parts = band(lane.frame(offsets.clone()), kind.tone(), if is_told { &wordings } else { &[] });
            let item =
                Item::new(format!("{}:{}@{}", kind.name(), lane.log.name, offsets.start.max(span.offsets.start)));
            let label = format!("Offsets {} to {}: {}", span.offsets.start, span.offsets.end - 1, wordings[0]);
            picture.add(item.with_all(parts).named(kind.name(), kind.tone()).label(label).inside(lane.log.id()));
            drawn.push(kind);
        }
    }
    for (kind, legend) in [(Kind::Skipped, "Skipped"), (Kind::Duplicates, "Processed twice")] {
        if drawn.contains(&kind) {
            picture.explain(Swatch::Hatched, kind.tone(), legend);
        }
        logs::keep_name(picture, kind.name(), layout.logs, kind.tone());
        let shown = model.spans.iter().filter(|span| span.kind == kind && span.partition.0 == model.topic().name);
        picture.fact(kind.name(), shown.map(Span::count).sum::<u64>());
    }
}
