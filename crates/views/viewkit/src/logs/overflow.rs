//! The row that stands for the partitions that have no lane of their own.

use messages::trn;
use picture::{Area, Item, ItemId, Part, Shade, Tone, marks};

use super::Topic;
use crate::{Font, shapes};

/// Bars in the row. With more partitions, neighbors share a bar.
const BARS_MAX: usize = 48;

/// The hidden partitions of a topic, and their row.
#[derive(Clone, Debug)]
pub struct Overflow {
    pub area: Area,
    pub hidden: Vec<u32>,
}

impl Overflow {
    /// The row for the partitions that are not `shown`.
    pub fn new(area: Area, topic: &Topic<'_>, shown: &[u32]) -> Overflow {
        Overflow { area, hidden: (0..topic.lane_count() as u32).filter(|number| !shown.contains(number)).collect() }
    }

    /// Their number, and a bar for the records of each. A caption can point at it by any of their names.
    pub fn item(&self, topic: &Topic<'_>) -> Item {
        // Partitions that do not exist yet already have their names, but they are not counted.
        let partition = |number: &u32| topic.now?.partitions.get(*number as usize);
        let counts: Vec<u64> = self.hidden.iter().filter_map(partition).map(|state| state.record_count).collect();
        let mut item = Item::new("more-partitions").with(marks::lane(self.area));
        item.names.extend(self.hidden.iter().map(|it| (ItemId::partition_of(topic.name, *it).to_string(), Tone::Ink)));
        if counts.is_empty() {
            return item;
        }

        // The caption is on the left, and the bar chart takes the remaining width.
        let partitions = shapes::more(counts.len(), "partition");
        let caption = Font::SMALL.text(self.area.at(0.0, 0.5).offset(10.0, 0.0), &partitions).dim();
        let caption = caption.fit(self.area.width - 20.0);
        let chart = self.area.inset(10.0, 3.0).split_left(caption.width(), 10.0).1;

        // Bars are scaled to the highest one, and are left out if each would have less than one pixel.
        let sums: Vec<u64> = counts.chunks(counts.len().div_ceil(BARS_MAX)).map(|some| some.iter().sum()).collect();
        let highest = sums.iter().copied().fold(1, u64::max);
        let pitch = (chart.width / sums.len() as f32).min(14.0);
        let bar = |(index, sum): (usize, &u64)| {
            let height = 1.5 + (chart.height - 1.5) * *sum as f32 / highest as f32;
            let area = Area::new(chart.x + pitch * index as f32, chart.bottom() - height, pitch * 0.75, height);
            Part::rect(area, 1.0).fill(Tone::Dim.shade(Shade::Strong))
        };
        item = item.with(caption);
        if pitch >= 1.0 {
            item = item.with_all(sums.iter().enumerate().map(bar));
        }

        // Screen readers get the total instead of the bars.
        let records: u64 = counts.iter().sum();
        // Translators: {partitions} is a text such as "3 more partitions".
        let label = trn!(records, "{partitions} with {records} record", "{partitions} with {records} records");
        item.label(label).omitting(counts.len() as u64, "partition")
    }
}
