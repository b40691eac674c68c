//! Describes where each group or consumer stands in a log, and the offsets that limit it.

use std::ops::Range;

use engine::snapshot::SharePartitionSnapshot;
use messages::{grouped, tr};
use ordering::Order;
use parts::bookmark::Bookmark;
use parts::{Face, Status};
use picture::{Item, ItemId, Tone};
use viewkit::Subject;
use viewkit::logs::Log;
use viewkit::terms::Term;
use world::{Bracket, Lane, Limit, Mark};

use crate::backlog;
use crate::layers::Layers;
use crate::model::Model;
use crate::records::is_unreplicated;
use crate::spans::{self, Marking, is_in};
use crate::tags::Tenures;

/// The most groups and lone consumers that have bookmarks in one lane.
const READERS_MAX: usize = 8;

/// Whether every committed offset has a bookmark. Otherwise only that of a partition without an owner has one.
pub fn shows_commits(subject: &Subject, layers: Layers) -> bool {
    layers.commits || layers.positions || subject.named.iter().any(|name| name.starts_with("committed"))
}

pub fn add<'a>(model: &Model<'a>, tenures: &Tenures<'_>, lane: &mut Lane, log: &Log<'a>) {
    // What was skipped or repeated matters more than the lag, so its brackets come first.
    let spans = model.spans.iter().rev().filter(|span| is_in(span, log) && !model.is_scaled && !model.layers.positions);
    for span in spans.filter(|span| span.offsets.end > log.start).take(READERS_MAX) {
        let kind = span.kind;
        let mut caption = Status { wordings: kind.wordings(span.count()), tone: kind.tone(), icon: None };
        if let Some(reader) = span.reader.filter(|_| model.readers.len() > 1) {
            caption.wordings.insert(0, kind.wording_with(span.count(), reader_label(model, log, reader)));
        }
        let id = format!("{}:{}@{}:{}", kind.name(), log.name, span.offsets.start, lane.brackets.len());
        let item = Item::new(id).named(kind.name(), kind.tone()).label(spans::label(span));
        lane.brackets.push(Bracket { item, offsets: span.offsets.start.max(log.start)..span.offsets.end, caption });
    }

    for reader in model.readers_of(log).take(READERS_MAX) {
        match share_of(model, log, reader) {
            Some(share) => add_share(model, lane, log, reader, share),
            None => add_reader(model, tenures, lane, log, reader),
        }
    }
    lane.marks.order_by_key(|mark| mark.offset);
    add_limits(model, lane, log);
}

/// What to call a group in a log: the member that reads it, or else the group.
fn reader_label<'a>(model: &Model<'a>, log: &Log<'a>, name: &'a str) -> &'a str {
    let reader = model.readers.iter().position(|reader| reader.name == name);
    let owner = reader.and_then(|reader| model.owner(log, reader));
    model.input.subject.label(owner.map_or(name, |(place, _)| model.consumers[place].name))
}

fn share_of<'a>(model: &Model<'a>, log: &Log<'_>, reader: usize) -> Option<&'a SharePartitionSnapshot> {
    let reader = Some(&model.readers[reader]).filter(|reader| reader.is_group)?;
    let mut shares = model.run.snapshot.share_partitions.iter();
    shares.find(|share| log.is(&share.partition) && &*share.group == reader.name)
}

/// A share group has no position. Its bookmark stands at its start offset, before which everything is done.
fn add_share(model: &Model<'_>, lane: &mut Lane, log: &Log<'_>, reader: usize, share: &SharePartitionSnapshot) {
    let group = model.readers[reader].name;
    let Some(offset) = share.start_offset.or(share.persisted.map(|state| state.start_offset)) else { return };
    let item = Item::new(format!("position:{}:{reader}", log.name)).named(format!("position:{group}"), Tone::Ink);
    let item = item.label(tr!("{consumer} is at offset {offset}", consumer = group));
    let bookmark = Bookmark {
        face: if viewkit::groups::is_generated(group) { Face::default() } else { Face::of_all([group]).remove(0) },
        is_hollow: false,
        tone: Tone::Ink,
    };
    let caption = Vec::from_iter(model.layers.backlog.then(|| tr!("Start offset").to_owned()));
    lane.marks.push(Mark { item, offset, bookmark, client: None, caption });
    if let Some(end) = share.end_offset.filter(|end| model.layers.backlog && *end > offset) {
        let caption = Status::new(tr!("In flight"), Tone::Dim);
        lane.brackets.push(bracket("window", log, reader, offset..end, caption));
    }
}

fn bracket(name: &str, log: &Log<'_>, reader: usize, offsets: Range<u64>, caption: Status) -> Bracket {
    let item = Item::new(format!("{name}:{}:{reader}", log.name)).named(name, caption.tone);
    Bracket { item, offsets, caption }
}

fn add_reader<'a>(model: &Model<'a>, tenures: &Tenures<'_>, lane: &mut Lane, log: &Log<'a>, reader: usize) {
    let group = model.readers[reader].name;
    let committed = if model.readers[reader].is_group { model.committed(group, log) } else { None };
    let owner = model.owner(log, reader).map(|(place, offset)| (&model.consumers[place], offset));
    let owner = owner.filter(|(owner, _)| owner.now.is_some_and(|now| !model.is_gone(now)));
    let position = owner.map(|(_, offset)| offset);
    let names_offsets = model.layers.positions;

    // The hollow bookmark comes first, so that it stands on the left of a position at the same offset.
    let is_implied = position == committed && !model.layers.lag && !model.is_named("committed");
    let is_shown = position.is_none() || (shows_commits(model.input.subject, model.layers) && !is_implied);
    if let Some(offset) = committed.filter(|_| is_shown) {
        let item = Item::new(format!("committed:{}:{reader}", log.name)).named(format!("committed:{group}"), Tone::Ink);
        let item = item.named("committed", Tone::Ink).label(tr!("Group {group} has committed offset {offset}"));
        let member = owner.map(|(owner, _)| owner).or_else(|| model.consumers.iter().find(|it| it.reader == reader));
        let face = member.filter(|_| model.readers_of(log).count() > 1).map(|member| member.face.clone());
        let bookmark = Bookmark { face: face.unwrap_or_default(), is_hollow: true, tone: Tone::Ink };
        let numbered = names_offsets.then(|| tr!("committed {offset}"));
        let caption = numbered.into_iter().chain([tr!("committed" as "offset").to_owned()]).collect();
        lane.marks.push(Mark { item, offset, bookmark, client: None, caption });
    }
    if let Some((owner, offset)) = owner {
        let consumer = model.input.subject.label(owner.name);
        let lag = log.high_watermark.saturating_sub(offset.max(log.start));
        let tone = if tenures.is_new(reader, log) { Tone::Accent } else { Tone::Ink };
        let item = Item::new(format!("position:{}:{reader}", log.name)).named("position", tone);
        let item = item.named(format!("position:{}", owner.name), tone);
        let item = item.label(tr!("{consumer} is at offset {offset}, lag {lag}"));
        let bookmark = Bookmark { face: owner.face.clone(), is_hollow: false, tone };
        let caption = if names_offsets {
            vec![tr!("Position {offset}", offset = grouped(offset)), grouped(offset)]
        } else {
            Vec::new()
        };
        lane.marks.push(Mark { item, offset, bookmark, client: Some(ItemId::consumer(owner.name).into()), caption });
    }

    // With the positions, the lag counts from the committed offset, as Kafka's tools report it.
    if names_offsets && let Some((position, committed)) = position.zip(committed) {
        let (offsets, words) = match committed < position {
            true => (committed..position, tr!("Read, not committed")),
            false => (position..committed, tr!("Committed, not read")),
        };
        let between = bracket("uncommitted", log, reader, offsets.clone(), Status::new(words, Tone::Dim));
        lane.brackets.extend((!offsets.is_empty()).then_some(between));
    }
    let polled = owner.and_then(|(owner, _)| owner.now).map_or(0, |now| backlog::unprocessed_in(model, now, log));
    let first = if names_offsets { committed } else { position.or(committed) };
    let first = first.map(|offset| offset.saturating_sub(polled).max(log.start));
    let is_in_bar = model.is_scaled && owner.is_some() && model.readers_of(log).count() == 1;
    let is_wanted = match names_offsets {
        true => !model.input.subject.names_layer("no-lag"),
        false => model.layers.backlog || model.is_scaled || (model.layers.lag && model.knows(Term::Lag)),
    };
    if let Some(first) = first.filter(|first| is_wanted && !is_in_bar && *first < log.high_watermark) {
        let lag = log.high_watermark - first;
        let words = if names_offsets { tr!("Lag {lag}", lag = grouped(lag)) } else { backlog::words(model, lag) };
        let mut behind = bracket("lag", log, reader, first..log.high_watermark, Status::new(words, Tone::Dim));
        let names = [group].into_iter().chain(owner.map(|(owner, _)| owner.name));
        behind.item.names.extend(names.map(|name| (format!("lag:{name}"), Tone::Dim)));
        lane.brackets.push(behind);
    }
}

/// A line across a log with a name for captions, such as `lso`.
pub fn limit(log: &Log<'_>, name: &str, title: &str, offset: u64) -> Limit {
    let caption = Status::new(format!("{title} {}", grouped(offset)), Tone::Ink).or(title).or(grouped(offset));
    let item = Item::new(format!("{name}:{}", log.name)).named(name, Tone::Ink).label(&caption.wordings[0]);
    Limit { item, offset, caption }
}

fn add_limits(model: &Model<'_>, lane: &mut Lane, log: &Log<'_>) {
    let mut add = |name: &str, offset: u64, title: &str| lane.limits.push(limit(log, name, title, offset));
    if let Some(state) = log.state.filter(|state| model.layers.transactions && state.leader.is_some())
        && state.last_stable_offset < state.high_watermark
    {
        add("lso", state.last_stable_offset, tr!("Last stable offset"));
    }
    if !model.layers.positions {
        return;
    }
    if log.records.iter().any(|entry| is_unreplicated(model, log, entry)) {
        add("watermark", log.high_watermark, tr!("High watermark"));
    }
    add("log-end", log.end, tr!("Log end offset"));
    if log.start > 0 {
        add("log-start", log.start, tr!("Log start offset"));
    }
}
