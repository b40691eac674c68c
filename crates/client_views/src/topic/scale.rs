//! Whole logs as bars on one scale, for questions about how many records there are rather than which.

use std::collections::BTreeSet;

use picture::{Area, Face, Item, Part, Picture, Shade, Swatch, Tone, font, text};
use viewkit::logs::{self, Lane};

use super::layout::Layout;
use super::model::Model;

/// Ends a focus that asks for whole logs, as in `orders:whole`. No topic has a colon in its name.
pub const SUFFIX: &str = ":whole";
/// The room at the right of the bars for their lengths.
pub const COUNT_WIDTH: f32 = 46.0;
/// Bars show their single records from this many pixels each, up to so many in all.
const TICKS: (f32, u64) = (4.0, 320);
/// The most keys that are written on a bar.
const KEYS_MAX: usize = 3;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    let lanes = || layout.lanes.iter().filter(|lane| lane.log.state.is_some());
    let has_ticks = lanes().map(|lane| lane.log.final_end).sum::<u64>() <= TICKS.1;

    for lane in lanes() {
        let log = &lane.log;
        let bar = lane.frame(log.start.min(log.end)..log.end);
        let body = Part::rect(bar, 4.0).fill(Tone::Dim.shade(Shade::Soft));
        picture.add(Item::new(format!("bar:{}", log.name)).with(body));
        keys(model, lane, bar).into_iter().for_each(|keys| picture.add(keys));
        if let Some(lag) = lag(model, lane) {
            picture.add(lag);
        }
        let is_ticked = has_ticks && lane.slot(0).width >= TICKS.0 && !model.spans.iter().any(|span| span.is_in(log));
        let tick = |offset: u64| {
            let slot = lane.slot(offset);
            Part::line([slot.at(0.0, 0.85), slot.at(0.0, 1.0)], Tone::Panel, 1.0)
        };
        let ticks = log.start + 1..log.end;
        let count = text(bar.at(1.0, 0.5).offset(5.0, 0.0), log.end.to_string()).size(12.0).mono().dim();
        picture.add(Item::new(format!("length:{}", log.name)).with(count.fit(COUNT_WIDTH - 5.0)));
        if is_ticked && log.end > log.start + 1 {
            picture.add(
                Item::new(format!("ticks:{}", log.name)).with(Part::rect(lane.row, 0.0)).with_all(ticks.map(tick)),
            );
        }
    }
    picture.explain(Swatch::Filled, Tone::Dim, "Records, up to the log end offset");
    if let Some(tone) = picture.tone_of("lag") {
        picture.explain(Swatch::Filled, tone, "Lag, in its consumer's color");
    }
    logs::keep_name(picture, "lag", layout.logs, Tone::Warn);
}

/// The keys of a log's newest records, if they are few. Consumers need the bar for their lag.
fn keys(model: &Model<'_>, lane: &Lane<'_>, bar: Area) -> Option<Item> {
    let keys: BTreeSet<&str> =
        lane.log.records.iter().map(|entry| logs::key_of(&entry.record)).collect::<Option<_>>()?;
    let is_few = (1..=KEYS_MAX).contains(&keys.len());
    let words = text(bar.at(0.0, 0.45).offset(6.0, 0.0), Vec::from_iter(keys).join(", ")).size(13.0).bold();
    let is_shown = is_few && model.readers.is_empty() && bar.holds(words.bounds());
    is_shown.then(|| Item::new(format!("keys:{}", lane.log.name)).with(words))
}

/// The records that the only reader of a log has yet to read. It has no width while there are none.
fn lag<'a>(model: &Model<'a>, lane: &Lane<'a>) -> Option<Item> {
    let (log, mut readers) = (&lane.log, model.readers_of(&lane.log));
    let reader = readers.next().filter(|_| readers.next().is_none())?;
    let (owner, position) = model.owner(log, reader)?;
    let tone = model.consumers[owner].tone;
    let committed = model.committed(model.readers[reader].name, log).filter(|_| position == 0);
    let end = log.high_watermark.min(log.end);
    let offsets = committed.unwrap_or(position).max(log.start).min(end)..end;
    let (count, area) = (offsets.end - offsets.start, lane.frame(offsets.clone()));
    let is_marked = model.spans.iter().any(|span| span.is_in(log) && span.offsets.end > offsets.start);
    let wordings = [format!("lag {count}"), String::new()];
    let wording = font::first_that_fits(&wordings, 13.0, Face::Bold, if is_marked { 0.0 } else { area.width - 6.0 });
    let label = text(area.center(), if area.height >= 16.0 { &wording } else { "" }).size(13.0).bold().middle();
    let item = Item::new(format!("lag:{}", log.name)).with(Part::rect(area, 4.0).fill(tone.shade(Shade::Strong)));
    let item = item.with(label);
    Some(if count > 0 { item.named("lag", tone) } else { item })
}
