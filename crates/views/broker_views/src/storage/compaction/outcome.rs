//! The headline and reported values for compaction: what the cleaner has removed, and what it is waiting for.
//!
//! The headline is the sentence above the picture. Reported values are named values that lessons can check.

use picture::Picture;
use units::{count, grouped};

use super::slots::{self, Slot};
use super::table::Table;
use crate::storage::claim::{Claim, Reason};
use crate::storage::model::Model;

/// A key that also exists in another partition: the key, its latest value there, and that partition's number.
type SplitKey<'a> = (&'a str, &'a str, u32);

/// Finds the keys that also exist in another partition. Only each partition's newest records are searched.
fn split_keys<'a>(model: &'a Model<'_>, slots: &'a [Slot]) -> Vec<SplitKey<'a>> {
    let is_latest = |slot: &&Slot| !slot.is_gap() && !slot.is_tombstone() && !is_replaced(slot, slots);
    let elsewhere = |key: &'a str| {
        let mut others = model.replica.topic.partitions.iter().filter(|it| it.partition != model.log.partition);
        others.find_map(|other| {
            let latest = other.records.iter().rfind(|it| it.record.key_text.as_deref() == Some(key))?;
            Some((key, latest.record.value.as_deref()?, other.partition))
        })
    };
    slots.iter().filter(is_latest).filter_map(Slot::key).filter_map(elsewhere).collect()
}

fn is_replaced(slot: &Slot, slots: &[Slot]) -> bool {
    slots.iter().any(|later| later.offset > slot.offset && later.key() == slot.key())
}

pub fn describe(picture: &mut Picture, model: &Model<'_>) -> Claim {
    let log = &model.log;
    let slots = slots::newest(model);
    for key in slots.iter().filter_map(Slot::key) {
        let records = slots.iter().filter(|slot| !slot.is_gap() && slot.key() == Some(key));
        picture.fact(format!("values.{key}"), records.clone().filter(|slot| !slot.is_tombstone()).count());
        picture.fact(format!("records.{key}"), records.count());
    }
    let stale = Table::received(model, &slots).stale;
    let gaps = (log.log_end_offset - log.local_log_start_offset).saturating_sub(model.record_count());
    picture.fact("stale", stale.len());
    picture.fact("gaps", gaps);
    picture.fact("tombstones", slots.iter().filter(|slot| slot.is_tombstone()).count());
    picture.summary = format!("{} contains {}. ", model.name, count(model.record_count(), "record"));
    if !model.has_policy("compact") {
        picture.summary += "Its cleanup.policy does not include compact.";
        return Claim::NotCompacted;
    }
    picture.summary += &format!("Compaction has removed {}.", grouped(gaps));
    claim(model, &slots, gaps, &stale)
}

fn claim(model: &Model<'_>, slots: &[Slot], removed: u64, stale: &[&str]) -> Claim {
    let reason = match slots.iter().find_map(Slot::delete_horizon) {
        Some(horizon) if horizon <= model.now_ms() => Reason::TombstoneExpired,
        _ if model.log.dirty_bytes.0 > 0 => Reason::AwaitsCleaner,
        Some(_) => Reason::TombstoneRetained,
        None => Reason::SegmentActive,
    };
    let gone = slots.iter().filter(|slot| slot.is_gap() && !is_replaced(slot, slots)).filter_map(Slot::key);
    let gone = Vec::from_iter(gone.map(str::to_owned));
    let split = split_keys(model, slots);
    let is_outdated = slots.iter().any(|slot| slot.key().is_some() && !slot.is_gap() && is_replaced(slot, slots));
    match split.first() {
        _ if !stale.is_empty() => Claim::DeletionMissed { names: stale.iter().map(|&key| key.to_owned()).collect() },
        Some(&(key, value, partition)) => {
            let name = model.run.partition_name(&model.log.topic, partition);
            Claim::ValueElsewhere { key: key.to_owned(), value: value.to_owned(), partition, name, keys: split.len() }
        }
        None if !gone.is_empty() => Claim::KeysRemoved { names: gone, reason },
        None if removed == 0 && is_outdated => Claim::OldValuesRemain { reason },
        None => Claim::Compacted { records: removed, reason },
    }
}
