//! The consumers' steps: each delivery, and each position that passes the record without one.

use std::rc::Rc;

use engine::event::{Name, Record};
use engine::simulation::evidence::{Cursor, Evidence, Note, PolledPart};
use engine::snapshot::Fate;
use engine::{EventKind, Simulation};
use messages::tr;

use crate::entry::Entry;
use crate::readers::{Readers, reader};
use crate::storing::{Presence, Storing, Write};
use crate::target::Target;

/// One instance of a consumer before the entry.
#[derive(Clone, Copy, Default)]
struct Instance {
    position: Option<u64>,
    read_count: u64,
    /// It had a position while the record's transaction was open.
    has_waited: bool,
    /// It has polled the record into a framework's queue, from which the application has not taken it yet.
    has_queued: bool,
}

#[derive(Default)]
pub struct Reading {
    instances: Vec<Instance>,
}

impl Reading {
    pub fn is_settled(&self) -> bool {
        self.instances.iter().all(|instance| !instance.has_queued)
    }

    /// Catches up with the stretches that were left out.
    pub fn resume(&mut self, target: &Target, simulation: &Simulation) {
        // A consumer that begins the run beyond a preloaded record has yet to be noticed.
        if simulation.moment().sequence > 0 {
            for (index, cursor) in Evidence(simulation).cursors(&target.partition).enumerate() {
                let instance = self.instance(index);
                (instance.position, instance.read_count) = (cursor.position, cursor.read_count);
            }
        }
    }

    fn instance(&mut self, index: usize) -> &mut Instance {
        self.instances.resize(self.instances.len().max(index + 1), Instance::default());
        &mut self.instances[index]
    }

    pub fn take(
        &mut self,
        target: &Target,
        entry: Entry<'_>,
        storing: &Storing,
        fate: Option<Fate>,
        readers: &mut Readers,
    ) {
        let presence = storing.presence(target);
        let receivers = receivers(target, entry, &storing.writes);
        let is_beyond = |position: Option<u64>| position > Some(target.offset);
        for (index, cursor) in entry.evidence.cursors(&target.partition).enumerate() {
            let own = self.instance(index);
            let has_read = cursor.read_count > own.read_count;
            let has_passed = is_beyond(cursor.position) && !is_beyond(own.position);
            let has_jumped = has_passed && (own.position.is_none() || has_moved(target, cursor, entry));
            let is_dropped = fate == Some(Fate::Aborted) && cursor.is_read_committed;
            own.has_waited |= fate == Some(Fate::Open) && presence.is_some() && cursor.position.is_some();

            // Nothing but its position tells that a consumer without a group has read a record without content.
            let is_filler_there = target.is_filler() && matches!(presence, Some(Presence::Held | Presence::BelowStart));
            let deliveries = match receivers.iter().filter(|name| has_read && **name == cursor.consumer).count() {
                0 => usize::from(is_filler_there && has_read && has_passed && !has_jumped && !has_note(cursor, entry)),
                deliveries => deliveries,
            };
            for _ in 0..deliveries {
                readers.read(cursor.consumer, cursor.group, entry.moment, remark(cursor, fate, own.has_waited));
            }

            if has_passed && presence == Some(Presence::Held) {
                let reader = reader(cursor.consumer, cursor.group);
                own.has_queued = !has_jumped && !is_dropped;
                if !own.has_queued && !readers.is_done(&reader) {
                    let reason = match has_jumped {
                        true => jump(target, cursor, entry),
                        false => tr!("read_committed drops aborted records.").to_owned(),
                    };
                    readers.skip(reader, Some(cursor.consumer), entry.moment, &reason);
                }
            }
            own.has_queued &= deliveries == 0 && is_beyond(cursor.position);
            (own.position, own.read_count) = (cursor.position, cursor.read_count);
        }
    }
}

/// The consumers to which an entry delivers the record, once for each delivery.
fn receivers<'a>(target: &Target, entry: Entry<'a>, writes: &[Write]) -> Vec<&'a Name> {
    let notes = entry.evidence.notes().iter().filter_map(|note| match note {
        Note::Polled { consumer, part, .. } if part.partition == target.partition => Some((consumer, part)),
        _ => None,
    });
    let mut receivers =
        Vec::from_iter(notes.clone().filter(|(_, part)| is_in_part(target, part)).map(|(name, _)| name));
    for kind in entry.kinds() {
        if let EventKind::RecordsRead { consumer, partition, first_offset, records } = kind
            && *partition == target.partition
            && notes.clone().all(|(noted, _)| noted != consumer)
            && is_in_event(target, *first_offset, records, writes)
        {
            receivers.push(consumer);
        }
    }
    receivers
}

fn has_note(cursor: Cursor<'_>, entry: Entry<'_>) -> bool {
    entry
        .evidence
        .notes()
        .iter()
        .any(|note| matches!(note, Note::Polled { consumer, .. } if consumer == cursor.consumer))
}

fn is_in_part(target: &Target, part: &PolledPart) -> bool {
    if target.is_filler() {
        return (part.first_offset..part.first_offset + part.filler_count).contains(&target.offset);
    }
    part.records.iter().any(|(offset, record)| *offset == target.offset && target.is(record))
}

/// An event has only its first offset, so the copies of a record in it are matched with the writes in their order.
fn is_in_event(target: &Target, first_offset: u64, records: &[Rc<Record>], writes: &[Write]) -> bool {
    let Some(place) = records.iter().position(|record| target.is(record)) else { return false };
    if place == 0 && first_offset == target.offset {
        return true;
    }
    let count = records.iter().filter(|record| target.is(record)).count();
    let possible = writes.iter().filter(|write| write.offset >= first_offset + place as u64);
    let has_kept =
        possible.clone().any(|write| write.presence != Presence::Lost && (place > 0 || write.offset == first_offset));
    let possible = possible.filter(|write| !has_kept || write.presence != Presence::Lost);
    possible.take(count).skip(usize::from(place == 0)).any(|write| write.offset == target.offset)
}

fn remark(cursor: Cursor<'_>, fate: Option<Fate>, has_waited: bool) -> &'static str {
    match (fate, cursor.is_read_committed) {
        (Some(Fate::Committed), true) if has_waited => tr!("read_committed waited for the marker."),
        (Some(Fate::Open), false) => tr!("read_uncommitted does not wait."),
        (Some(Fate::Aborted), false) => tr!("With read_uncommitted, a consumer also receives aborted records."),
        _ => "",
    }
}

/// If an entry has reset a consumer's position, whether the application asked for it.
fn reset(target: &Target, cursor: Cursor<'_>, entry: Entry<'_>) -> Option<bool> {
    entry.kinds().find_map(|kind| match kind {
        EventKind::PositionReset { consumer, partition, position, error, .. }
            if consumer == cursor.consumer && *partition == target.partition && *position > target.offset =>
        {
            Some(error.is_none())
        }
        _ => None,
    })
}

/// The same for any position that a consumer's group was given.
fn positioned(target: &Target, cursor: Cursor<'_>, entry: Entry<'_>) -> Option<bool> {
    entry.evidence.notes().iter().find_map(|note| match note {
        Note::Positioned { group, partition, offset, is_deliberate }
            if Some(group) == cursor.group && *partition == target.partition && *offset > target.offset =>
        {
            Some(*is_deliberate)
        }
        _ => None,
    })
}

fn has_moved(target: &Target, cursor: Cursor<'_>, entry: Entry<'_>) -> bool {
    reset(target, cursor, entry).or(positioned(target, cursor, entry)).is_some()
}

/// Says how a consumer got beyond the record.
fn jump(target: &Target, cursor: Cursor<'_>, entry: Entry<'_>) -> String {
    let offset = cursor.position.unwrap_or_default();
    match (reset(target, cursor, entry), positioned(target, cursor, entry)) {
        (Some(true), _) | (None, Some(true)) => return tr!("A seek moved it to offset {offset}."),
        (Some(false), _) => return tr!("An offset reset moved it to offset {offset}."),
        (None, _) => {}
    }
    let snapshot = entry.snapshot();
    let offsets = snapshot.group_offsets.iter().filter(|offsets| Some(&offsets.group) == cursor.group);
    if offsets.flat_map(|offsets| &offsets.committed).any(|own| own.0 == target.partition && own.1 == offset) {
        return tr!("It started at the committed offset {offset}.");
    }
    tr!("It started at offset {offset}.")
}
