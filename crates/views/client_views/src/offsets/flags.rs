//! The flags below a log: positions, committed offsets, the high watermark, and where producers write.

use engine::snapshot::ConsumerSnapshot;
use engine::sorting::Order;
use picture::{Area, Face, Item, ItemId, Part, Picture, Point, Shade, Tone, font, marks, point, text};
use units::grouped;
use viewkit::logs::Log;
use viewkit::{Input, font_size};

use super::bracket::Bracket;

pub const HEIGHT: f32 = 44.0;
const LINE: f32 = 16.0;
const WIDTH_MAX: f32 = 240.0;
const SPACING: f32 = 4.0;
/// Between a log and its flags.
const ARROW: f32 = 18.0;

#[derive(Clone)]
pub struct Flag {
    /// The first also makes its id.
    pub names: Vec<String>,
    pub title: String,
    pub group: Option<String>,
    pub detail: String,
    pub offset: u64,
    pub tone: Tone,
    /// The stretches that start or end at it.
    pub brackets: Vec<Bracket>,
}

impl Flag {
    fn new(name: impl Into<String>, title: String, offset: u64, tone: Tone) -> Flag {
        Flag {
            names: vec![name.into()],
            title,
            group: None,
            detail: format!("Offset {}", grouped(offset)),
            offset,
            tone,
            brackets: Vec::new(),
        }
    }

    /// For a flag at a committed offset.
    fn with_lag(self, log: &Log<'_>) -> Flag {
        let lag = grouped(log.high_watermark.saturating_sub(self.offset));
        let brackets =
            vec![Bracket { offsets: self.offset..log.high_watermark, words: format!("Lag {lag}"), tone: self.tone }];
        Flag { detail: format!("{} · lag {lag}", self.detail), brackets, ..self }
    }

    pub fn id(&self, log: &str) -> String {
        format!("{}@{log}", self.names[0])
    }

    pub fn arrow(&self, id: &str, route: Vec<Point>) -> Item {
        Item::new(format!("arrow:{id}")).with(Part::arrow(route, self.tone.shade(Shade::Text), 1.5))
    }

    /// Below the title.
    fn lines(&self) -> Vec<String> {
        self.group.iter().map(|name| format!("Group {name}")).chain([self.detail.clone()]).collect()
    }

    fn width(&self) -> f32 {
        let lines = self.lines().into_iter().map(|line| font::width(&line, font_size::SMALL, Face::Sans));
        (lines.fold(font::width(&self.title, font_size::SMALL, Face::Bold), f32::max) + 8.0).clamp(72.0, WIDTH_MAX)
    }
}

/// Its group, unless the figure has only implied one.
pub fn group(consumer: &ConsumerSnapshot) -> Option<&str> {
    consumer.membership.as_ref().map(|member| &*member.group).filter(|group| **group != *consumer.name)
}

/// Where a flag's arrow ends. Those of one offset share the width of its cell.
pub fn tip(flag: &Flag, all: &[Flag], cell: Area) -> Point {
    let peers = || all.iter().filter(|it| it.offset == flag.offset);
    let place = peers().take_while(|it| it.names != flag.names).count();
    cell.at((place as f32 + 0.5) / peers().count() as f32, 1.0).offset(0.0, 4.0)
}

/// In the order of their offsets.
pub fn of(input: &Input<'_>, log: &Log<'_>) -> Vec<Flag> {
    let (snapshot, mut flags) = (input.run().snapshot, Vec::new());
    let title = |role: &str, name: &str| match input.subject.labels.get(name) {
        Some(label) => label.clone(),
        None if name.chars().count() > 3 => name.to_owned(),
        None => format!("{role} {name}"),
    };
    let is_here = |topic: &str, number: u32| topic == log.topic && number == log.number;
    for (index, consumer) in snapshot.consumers.iter().enumerate() {
        let Some(at) = consumer.positions.iter().find(|at| is_here(&at.topic, at.partition)) else { continue };
        let (name, tone) = (&*consumer.name, marks::member_tone(index));
        let mut flag = Flag::new(ItemId::consumer(name), title("Consumer", name), at.position, tone);
        flag.group = group(consumer).map(str::to_owned);
        if let Some(group) = consumer.membership.as_ref().map(|member| &*member.group) {
            flag.names.push(ItemId::group(group).into());
            let offsets = snapshot.group_offsets.iter().filter(|it| &*it.group == group).flat_map(|it| &it.committed);
            for (_, offset) in offsets.filter(|(partition, _)| log.is(partition)) {
                if *offset != at.position {
                    let committed = Flag::new(format!("committed:{group}"), "Committed".into(), *offset, tone);
                    flags.push(committed.with_lag(log));
                    flag.detail = format!("Position {}", grouped(at.position));
                    let (offsets, words) = match *offset < at.position {
                        true => (*offset..at.position, "Read, not committed"),
                        false => (at.position..*offset, "Committed, not read"),
                    };
                    flag.brackets.push(Bracket { offsets, words: words.to_owned(), tone: Tone::Warn });
                } else if group != name && !input.subject.names_layer("no-lag") {
                    flag = flag.with_lag(log);
                }
            }
        }
        flags.push(flag);
    }
    // Followers need a moment for every record, which is not worth a flag.
    let waiting = log.records.iter().find(|entry| entry.offset >= log.high_watermark);
    if waiting.is_some_and(|entry| entry.appended.time.0 + units::SECOND / 10 <= input.now.0) {
        flags.push(Flag::new("watermark", "High watermark".into(), log.high_watermark, Tone::Ink));
    }
    let writers = snapshot.producers.iter().filter(|it| it.last.iter().all(|it| is_here(&it.topic, it.partition)));
    let writers = Vec::from_iter(writers.map(|it| &*it.name));
    let names = writers.iter().map(|name| ItemId::producer(name).to_string());
    let labels = Vec::from_iter(writers.iter().map(|name| input.subject.label(name))).join(", ");
    // One flag stands for the end and for all who write there.
    let mut end =
        Flag { detail: grouped(log.end), ..Flag::new("log-end", "Log end offset".into(), log.end, Tone::Dim) };
    end.names.splice(..0, names);
    let has_watermark = flags.iter().any(|flag| flag.names[0] == "watermark");
    let verb = if writers.len() == 1 { "writes" } else { "write" };
    match writers[..] {
        [] => {}
        _ if has_watermark => end.detail = format!("{labels} {verb} {} next", end.detail),
        [name] => (end.title, end.detail) = (title("Producer", name), format!("Writes {} next", end.detail)),
        _ => (end.title, end.detail) = (labels, format!("Write {} next", end.detail)),
    }
    if has_watermark || !writers.is_empty() || flags.iter().any(|flag| !flag.brackets.is_empty()) {
        flags.push(end);
    }
    if log.start > 0 {
        flags.push(Flag {
            detail: grouped(log.start),
            ..Flag::new("log-start", "Log start offset".into(), log.start, Tone::Dim)
        });
    }
    flags.order_by_key(|flag| flag.offset);
    flags
}

/// Draws them below a lane, and returns where they end. `tip` finds the end of a flag's arrow.
pub fn draw(picture: &mut Picture, log: &Log<'_>, flags: &[Flag], lane: Area, tip: &dyn Fn(&Flag) -> Point) -> f32 {
    let (mut rest, mut bottom, mut cards) = (flags, lane.bottom(), Vec::<Item>::new());
    while !rest.is_empty() {
        let fits = |count: &usize| rest[..*count].iter().map(|flag| flag.width() + SPACING).sum::<f32>() <= lane.width;
        let row;
        (row, rest) = rest.split_at((1..=rest.len()).take_while(fits).count().max(1));
        let height = HEIGHT + if row.iter().any(|flag| flag.group.is_some()) { LINE } else { 0.0 };
        for (flag, area) in row.iter().zip(spread(row, Area { y: bottom + ARROW, height, ..lane }, tip)) {
            let (id, tip) = (flag.id(&log.name), tip(flag));
            if cards.iter().any(|other| other.id == id) {
                continue;
            }
            let tail = point(tip.x.max(area.x + 12.0).min(area.right() - 12.0), area.y);
            picture.add(flag.arrow(&id, vec![tail, tip]));
            cards.push(card(id, flag, area).inside(log.id()));
        }
        bottom += ARROW + height;
    }
    cards.into_iter().for_each(|card| picture.add(card));
    bottom
}

/// Each flag of a row as near to its offset as its neighbors allow.
fn spread(flags: &[Flag], row: Area, tip: &dyn Fn(&Flag) -> Point) -> Vec<Area> {
    let (mut areas, mut left, mut right) = (Vec::new(), row.x, row.right());
    for flag in flags {
        // Neighbors at one offset stand on both sides of it.
        let shared: f32 = flags.iter().filter(|it| it.offset == flag.offset).map(Flag::width).sum();
        let area = Area { x: (tip(flag).x - shared / 2.0).max(left), width: flag.width(), ..row };
        left = area.right() + SPACING;
        areas.push(area);
    }
    for area in areas.iter_mut().rev() {
        area.x = area.x.min(right - area.width);
        right = area.x - SPACING;
    }
    areas
}

pub fn card(id: String, flag: &Flag, area: Area) -> Item {
    let lines = flag.lines();
    let y = |index: usize| LINE * (index as f32 - lines.len() as f32 / 2.0);
    let line = |y: f32, words: &str| text(area.center().offset(0.0, y), words).size(font_size::SMALL).middle();
    let item = Item::new(id)
        .with(marks::tinted_card(area, flag.tone))
        .with(line(y(0), &flag.title).bold().tone(flag.tone).fit(area.width - 6.0))
        .with_all(lines.iter().zip(1..).map(|(words, index)| line(y(index), words).dim().fit(area.width - 6.0)))
        .label(format!("{}: {}", flag.title, lines.join(", ")));
    flag.names.iter().fold(item, |item, name| item.named(name, flag.tone))
}
