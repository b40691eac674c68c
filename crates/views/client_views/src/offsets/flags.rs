//! Flags are the labels below a log. They mark positions, committed offsets, the high watermark and the log end.

use std::ops::Range;

use engine::snapshot::ConsumerSnapshot;
use messages::{grouped, tr, trn};
use picture::{Area, Item, ItemId, Part, Point, Shade, Tone, marks};

use crate::topic::words;
use viewkit::logs::Log;
use viewkit::{Font, Input};

const LINE: f32 = 16.0;
const WIDTH_MAX: f32 = 240.0;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Position,
    /// The end of a log that no producer writes to.
    LogEnd,
    Other,
}

#[derive(Clone)]
pub struct Flag {
    pub kind: Kind,
    /// The names that lessons use to refer to this label. The label's id combines `names[0]` and the log's name.
    pub names: Vec<String>,
    log: String,
    title: String,
    pub group: Option<String>,
    pub detail: String,
    pub offset: u64,
    pub tone: Tone,
    /// The offsets, text and color of an optional bracket above the log. The bracket marks a range, such as the lag.
    pub bracket: Option<(Range<u64>, String, Tone)>,
}

/// An offset label (`Flag`) with its position in the picture.
pub struct Card {
    pub flag: Flag,
    pub area: Area,
    /// The arrows from the label to its offsets in the log.
    pub routes: Vec<Vec<Point>>,
}

impl Flag {
    fn new(log: &Log<'_>, name: impl Into<String>, title: &str, offset: u64, tone: Tone) -> Flag {
        let names = vec![name.into()];
        let log = log.name.clone();
        let title = title.to_owned();
        let detail = tr!("Offset {offset}", offset = grouped(offset));
        Flag { kind: Kind::Other, names, log, title, group: None, detail, offset, tone, bracket: None }
    }

    /// Adds the consumer lag to the label of a committed offset.
    fn with_lag(self, log: &Log<'_>) -> Flag {
        let lag = grouped(log.high_watermark.saturating_sub(self.offset));
        let bracket = Some((self.offset..log.high_watermark, tr!("Lag {lag}"), self.tone));
        Flag { detail: format!("{} · {}", self.detail, tr!("lag {lag}")), bracket, ..self }
    }

    /// Returns the lines of text below the title.
    fn lines(&self) -> Vec<String> {
        self.group.iter().map(words::group).chain([self.detail.clone()]).collect()
    }

    pub fn width(&self) -> f32 {
        (Font::SMALL.widest(self.lines()).max(Font::SMALL_BOLD.width(&self.title)) + 8.0).clamp(72.0, WIDTH_MAX)
    }

    pub fn height(&self) -> f32 {
        28.0 + LINE * self.lines().len() as f32
    }
}

/// Returns the consumer's group, unless the group has the same name as the consumer.
pub fn group(consumer: &ConsumerSnapshot) -> Option<&str> {
    consumer.membership.as_ref().map(|member| &*member.group).filter(|group| **group != *consumer.name)
}

/// Returns the labels for a log's consumer positions, committed offsets and ends, sorted by offset.
pub fn of(input: &Input<'_>, log: &Log<'_>) -> Vec<Flag> {
    let snapshot = input.run().snapshot;
    let tones = input.consumer_tones();
    let mut flags = Vec::<Flag>::new();
    let title = |with_role: String, name: &str| match input.subject.labels.get(name) {
        Some(label) => label.clone(),
        None if name.chars().count() > 3 => name.to_owned(),
        None => with_role,
    };

    // Each consumer of this log gets a label at its position. A committed offset that differs gets its own label.
    let is_here = |topic: &str, number: u32| topic == log.topic && number == log.number;
    for consumer in &snapshot.consumers {
        let Some(at) = consumer.positions.iter().find(|at| is_here(&at.topic, at.partition)) else { continue };
        let name = &*consumer.name;
        let tone = tones.of(&consumer.name);
        let mut flag = Flag::new(log, ItemId::consumer(name), &title(tr!("Consumer {name}"), name), at.position, tone);
        flag.kind = Kind::Position;
        flag.group = group(consumer).map(str::to_owned);
        if let Some(group) = consumer.membership.as_ref().map(|member| &*member.group) {
            flag.names.push(ItemId::group(group).into());
            let offsets = snapshot.group_offsets.iter().filter(|it| &*it.group == group).flat_map(|it| &it.committed);
            for (_, offset) in offsets.filter(|(partition, _)| log.is(partition)) {
                if *offset != at.position {
                    let committed =
                        Flag::new(log, format!("committed:{group}"), tr!("Committed" as "offset"), *offset, tone);
                    flags.retain(|other| other.names != committed.names);
                    flags.push(committed.with_lag(log));
                    flag.detail = tr!("Position {offset}", offset = grouped(at.position));
                    let (offsets, words) = if *offset < at.position {
                        (*offset..at.position, tr!("Read, not committed"))
                    } else {
                        (at.position..*offset, tr!("Committed, not read"))
                    };
                    flag.bracket = Some((offsets, words.to_owned(), Tone::Warn));
                } else if group != name && !input.subject.names_layer("no-lag") {
                    flag = flag.with_lag(log);
                }
            }
        }
        flags.push(flag);
    }

    // Replication always takes a moment, so show the high watermark only if a record has waited for 100 ms.
    let waiting = log.records.iter().find(|entry| entry.offset >= log.high_watermark);
    let has_watermark = waiting.is_some_and(|entry| entry.appended.time.0 + units::SECOND / 10 <= input.now.0);
    if has_watermark {
        flags.push(Flag::new(log, "watermark", tr!("High watermark"), log.high_watermark, Tone::Ink));
    }

    // A producer counts as writing here if its last record went to this log, or if it has sent nothing yet.
    let writers = snapshot.producers.iter().filter(|it| it.last.iter().all(|it| is_here(&it.topic, it.partition)));
    let writers = Vec::from_iter(writers.map(|it| &*it.name));
    let names = writers.iter().map(|name| ItemId::producer(name).to_string());
    let labels = Vec::from_iter(writers.iter().map(|name| input.subject.label(name))).join(", ");
    let edge = |name, title, offset| Flag { detail: grouped(offset), ..Flag::new(log, name, title, offset, Tone::Dim) };
    // A single label represents both the log end and all producers that write to the log.
    let mut end = edge("log-end", tr!("Log end offset"), log.end);
    end.names.splice(..0, names);
    let count = writers.len();
    let offset = grouped(log.end);
    match writers[..] {
        [] => end.kind = Kind::LogEnd,
        _ if has_watermark => {
            end.detail =
                trn!(count, "{producers} writes {offset} next", "{producers} write {offset} next", producers = labels);
        }
        _ => {
            end.title = if let [name] = writers[..] { title(tr!("Producer {name}"), name) } else { labels };
            // Translators: Follows the names of the producers that will write this offset.
            end.detail = trn!(count, "Writes {offset} next", "Write {offset} next");
        }
    }
    if has_watermark || !writers.is_empty() || flags.iter().any(|flag| flag.bracket.is_some()) {
        flags.push(end);
    }

    // The log start offset is only worth a label once it has advanced.
    flags.extend((log.start > 0).then(|| edge("log-start", tr!("Log start offset"), log.start)));
    flags.sort_by_cached_key(|flag| flag.offset);
    flags
}

impl Card {
    pub fn new(flag: &Flag, area: Area, route: Vec<Point>) -> Card {
        Card { flag: flag.clone(), area, routes: vec![route] }
    }

    fn id(&self) -> String {
        format!("{}@{}", self.flag.names[0], self.flag.log)
    }

    pub fn arrows(&self) -> Item {
        let arrows = self.routes.iter().map(|route| Part::arrow(route.clone(), self.flag.tone.shade(Shade::Text), 1.5));
        Item::new(format!("arrow:{}", self.id())).with_all(arrows)
    }

    pub fn item(&self) -> Item {
        let flag = &self.flag;
        let area = self.area;
        let lines = self.flag.lines();
        let y = |index: usize| LINE * (index as f32 - lines.len() as f32 / 2.0);
        let line = |y: f32, words: &str| Font::SMALL.text(area.center().offset(0.0, y), words).middle();
        let item = Item::new(self.id())
            .inside(ItemId::partition(&flag.log))
            .with(marks::tinted_card(area, flag.tone))
            .with(line(y(0), &flag.title).bold().tone(flag.tone).fit(area.width - 6.0))
            .with_all(lines.iter().zip(1..).map(|(words, index)| line(y(index), words).dim().fit(area.width - 6.0)))
            .label(tr!("{label}: {value}", label = flag.title, value = lines.join(", ")));
        flag.names.iter().fold(item, |item, name| item.named(name, flag.tone))
    }
}
