//! Outlines of where keys went before the last change of client, serializer or partition count.

use messages::tr;
use std::collections::BTreeSet;

use engine::sorting::Order;
use partitioner::encoding::Encoding;
use picture::marks::{self, Emphasis};
use picture::{Item, Picture, Swatch, Tone};
use viewkit::{Find, Font, logs};

use super::layout::Layout;
use super::model::Model;

/// Records whose keys are compared.
const RECORDS_MAX: usize = 64;

/// Draws the keys that have moved after the records of their old lanes, as far as there are free slots.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    let moved = moved(model);
    let mut is_drawn = false;
    for lane in &layout.lanes {
        let keys = moved.iter().filter(|(old, ..)| *old == lane.log.number);
        // A record that is on its way has a slot too, even if the run ends before the record arrives.
        let is_awaiting = model.bundles.iter().any(|bundle| bundle.partition == lane.log.number);
        let is_first_taken = is_awaiting && lane.log.end == lane.log.final_end;
        for ((_, key), slot) in keys.zip(lane.free_slots().skip(usize::from(is_first_taken))) {
            let name = logs::key_label(Some(key));
            let label = Font::SMALL.choose(&[&*tr!("Before: {key}", key = name), name], slot.width - 4.0);
            let chip = marks::key_chip(slot, &label, model.run.keys.of(Some(key)), 12.0, Emphasis::Ghost);
            let item = Item::new(format!("before:{key}")).with_all(chip).named("before", Tone::Dim);
            picture.add(item.label(tr!("{key} went here before the change")).inside(lane.log.id()));
            is_drawn = true;
        }
    }
    if is_drawn {
        picture.explain(Swatch::Outline, Tone::Dim, tr!("Before the change"));
    } else {
        picture.add(logs::reserved("before", layout.title, Tone::Dim, false));
    }
}

/// The keys in the logs that the baseline's producer sent elsewhere, each with its old partition.
fn moved<'a>(model: &Model<'a>) -> Vec<(u32, &'a str)> {
    let mut moved = Vec::new();
    if model.explicit().is_some() {
        return moved;
    }
    let Some(rule) = old_rule(model) else { return moved };
    let partitions = model.topic.now.iter().flat_map(|topic| &topic.partitions);
    let mut records: Vec<_> =
        partitions.flat_map(|state| state.records.iter().map(|entry| (state.partition, entry))).collect();
    records.retain(|(_, entry)| entry.record.producer == model.source.producer.name);
    records.order_by_key(|(_, entry)| entry.record.id);
    let mut seen = BTreeSet::new();
    for (partition, entry) in records.into_iter().take(RECORDS_MAX) {
        let Some(key) = logs::key_of(&entry.record).filter(|key| seen.insert(*key)) else { continue };
        if let Some(old) = rule(key).filter(|old| *old != partition) {
            moved.push((old, key));
        }
    }
    moved
}

/// How the baseline's producer placed a key, if it hashed its keys.
fn old_rule(model: &Model<'_>) -> Option<impl Fn(&str) -> Option<u32>> {
    let baseline = model.input.baseline?;
    let spec = baseline.scenario.producers.iter().find(|spec| spec.name == *model.source.producer.name)?;
    let workload =
        spec.workload.as_ref().filter(|workload| workload.partition.is_none() && workload.partitions.is_none())?;
    if workload.keys.is_empty() && workload.key_pattern.is_none() {
        return None;
    }
    let encoding = workload.key_encoding.as_deref().map_or(Some(Encoding::Utf8), Encoding::from_id)?;
    let producer = baseline.snapshot.producer(&model.source.producer.name)?;
    let client = partitioner::client(&producer.client)?.with_configs(|name| producer.configs.get(name).map(|it| &**it));
    let count = baseline.snapshot.topic(model.topic.name)?.partitions.len() as u32;
    Some(move |key: &str| client.partition(Some(&encoding.encode(key).ok()?), count))
}
