//! The notes that stand for things without room. Each has the names of those things, and a click shows the next one.

use messages::trn;
use picture::{Action, Area, Color, Font, Item, Part, Shade, Tone, ViewChange};

use crate::Lane;

/// Bars in the row of hidden partitions. With more partitions, neighbors share a bar.
const BARS_MAX: usize = 48;

/// A thing that is not drawn.
pub struct Hidden<'a> {
    pub item: &'a Item,
    /// Whether it is counted. One that does not exist yet only lends its names.
    pub exists: bool,
    /// The focus that brings it into sight.
    pub focus: Option<String>,
}

fn more(count: usize, noun: &str) -> String {
    match noun {
        "broker" => trn!(count, "{count} more broker", "{count} more brokers"),
        "consumer" => trn!(count, "{count} more consumer", "{count} more consumers"),
        "partition" => trn!(count, "{count} more partition", "{count} more partitions"),
        "producer" => trn!(count, "{count} more producer", "{count} more producers"),
        _ => trn!(count, "{count} more topic", "{count} more topics"),
    }
}

/// Counts hidden things. A click shows the first of them.
pub fn note(id: String, noun: &'static str, area: Area, hidden: &[Hidden<'_>]) -> Item {
    let count = hidden.iter().filter(|thing| thing.exists).count();
    let mut item = Item::new(id).omitting(count as u64, noun);
    item.names.extend(hidden.iter().flat_map(|thing| thing.item.names.iter().cloned()));
    let body = Part::rect(area, 8.0);
    if count == 0 {
        return item.with(body);
    }
    let wordings = [more(count, noun), trn!(more = count, "{more} more", "{more} more"), format!("+{count}")];
    let next = hidden.iter().filter(|thing| thing.exists).find_map(|thing| thing.focus.clone());
    let words = Font::SMALL.centered(area.inset(3.0, 0.0), &wordings);
    item.click = next.map(|focus| Action::View(ViewChange::Focus(focus)));
    let tone = if item.click.is_some() { Tone::Accent } else { Tone::Dim };
    item.with(body.fill(Color::LANE)).with(words.tone(tone)).label(&wordings[0])
}

/// Adds a bar for the records of each hidden partition to their note, or says that they are empty.
pub fn add_bars(mut item: Item, area: Area, lanes: &[&Lane]) -> Item {
    let counts = Vec::from_iter(lanes.iter().filter(|lane| lane.exists).map(|lane| lane.record_count));
    if counts.is_empty() {
        return item;
    }
    let records: u64 = counts.iter().sum();
    let stay_empty = lanes.iter().all(|lane| lane.rank.is_none() && lane.content.final_end == 0);
    let partitions = match stay_empty {
        true => trn!(partitions = counts.len(), "{partitions} empty partition", "{partitions} empty partitions"),
        false => more(counts.len(), "partition"),
    };
    let caption = Font::SMALL.left(area.inset(10.0, 0.0), &[&partitions, &format!("+{}", counts.len())]).dim();
    let chart = area.inset(10.0, 3.0).split_left(caption.width(), 10.0).1;
    item.parts.splice(1.., [caption.into()]);
    if stay_empty {
        return item.label(partitions);
    }

    // The bars are scaled to the highest one, and left out if each would have less than a pixel.
    let sums = Vec::from_iter(counts.chunks(counts.len().div_ceil(BARS_MAX)).map(|some| some.iter().sum::<u64>()));
    let highest = sums.iter().copied().fold(1, u64::max);
    let pitch = (chart.width / sums.len() as f32).min(14.0);
    for (index, sum) in sums.iter().enumerate().filter(|_| pitch >= 1.0 && records > 0) {
        let height = 1.5 + (chart.height - 1.5) * *sum as f32 / highest as f32;
        let bar = Area::new(chart.x + pitch * index as f32, chart.bottom() - height, pitch * 0.75, height);
        item.parts.push(Part::rect(bar, 1.0).fill(Tone::Dim.shade(Shade::Strong)));
    }
    // Translators: {partitions} is a text such as "3 more partitions".
    item.label(trn!(records, "{partitions} with {records} record", "{partitions} with {records} records"))
}
