//! The state of each record in a share group: available, acquired by a member, acknowledged or archived.

use std::rc::Rc;

use engine::EventKind;
use engine::share::{AcknowledgeType, RecordState, ShareEvent};
use engine::snapshot::{InFlightRecord, SharePartitionSnapshot};
use messages::{Message, msg, tr};
use parts::Status;
use parts::record::State;
use picture::{Icon, Tone};
use viewkit::logs::Log;
use world::{Content, Entry};

use flow::model::{Consumer, Model};

/// Returns the consumer that has acquired or accepted a record.
fn member<'a, 'b>(model: &'b Model<'a>, record: &InFlightRecord) -> Option<&'b Consumer<'a>> {
    let own = model.run.snapshot.share_consumers.iter().find(|it| Some(&it.member) == record.member.as_ref())?;
    model.consumers.iter().find(|consumer| *consumer.name == *own.name)
}

/// Shows a record's state in the focused share group, or else in the first one. Only a record below the high watermark
/// can be delivered, so only that has a state.
pub fn mark(model: &Model<'_>, log: &Log<'_>, offset: u64, Entry { item, content, .. }: &mut Entry) {
    let (Content::Record(tile) | Content::Unknown(tile)) = content else { return };
    let shares = model.run.snapshot.share_partitions.iter().filter(|share| log.is(&share.partition));
    let Some(share) = shares.min_by_key(|share| !model.is_focused(&share.group)) else { return };
    let Some(record) = record_at(model, share, offset).filter(|_| offset < log.high_watermark) else { return };
    let (icon, tone, state, short) = look(record.state);
    let holder = member(model, &record).map(|member| (model.input.subject.label(member.name), &member.face.letters));

    // The second line names the member that has the record, or that has accepted it.
    let mut words = state.text().to_owned();
    tile.prefers_value = false;
    tile.value = vec![words.clone(), short.to_owned(), String::new()];
    if let Some((consumer, letters)) = holder {
        // Translators: The line below "acquired" or "acknowledged" on a record.
        tile.value = vec![tr!("by {consumer}"), tr!("by {consumer}", consumer = letters), letters.clone()];
    }
    tile.sign = (record.state != RecordState::Available).then_some((icon, tone));
    item.names.push((state.english().to_owned(), tone));
    match (record.state, holder) {
        (RecordState::Acquired, holder) => {
            words = holder.map_or(words, |(consumer, _)| tr!("acquired by {consumer}"));
            item.names.push(("locked".to_owned(), tone));
            tile.is_selected = true;
        }
        (RecordState::Acknowledged | RecordState::Archived, _) if tile.state == State::Settled => {
            tile.state = State::Pale
        }
        _ => {}
    }

    if let Some((_, count)) = redeliveries(model, share).into_iter().rfind(|(own, _)| *own == offset) {
        // Translators: The number of times that a record has been delivered, as in "delivery 2".
        let delivery = tr!("delivery {count}");
        words += &tr!(", {detail}", detail = delivery);
        tile.badge = Some(Status::new(delivery, Tone::Warn).or(format!("×{count}")));
    }
    item.label = item.label.take().map(|label| tr!("{first}, {second}", first = label, second = words));
}

/// Returns a record's state, or `None` if the group started reading at a later offset.
///
/// The broker tracks only the records in flight. The state of earlier records is reconstructed from events. Later
/// records are always in the available state.
fn record_at(model: &Model<'_>, share: &SharePartitionSnapshot, offset: u64) -> Option<InFlightRecord> {
    if let Some(record) = share.in_flight.iter().find(|record| record.offset == offset) {
        let done = final_state(model, share, offset).filter(|(state, _)| *state == record.state);
        let member = done.map_or(record.member.clone(), |(_, member)| member);
        return Some(InFlightRecord { member, ..record.clone() });
    }
    let (state, member) =
        if offset >= share.start_offset? { (RecordState::Available, None) } else { final_state(model, share, offset)? };
    Some(InFlightRecord { offset, state, delivery_count: 0, member, locked_until: None })
}

/// Returns a record's final state and the member that accepted it.
fn final_state(
    model: &Model<'_>,
    share: &SharePartitionSnapshot,
    offset: u64,
) -> Option<(RecordState, Option<Rc<str>>)> {
    model.run.past.iter().rev().find_map(|event| {
        let EventKind::Share(event) = &event.kind else { return None };
        let (range, state) = match event {
            ShareEvent::RecordsArchived { range, .. } => (range, (RecordState::Archived, None)),
            ShareEvent::RecordsAcknowledged { range, acknowledgement: AcknowledgeType::Accept, member } => {
                (range, (RecordState::Acknowledged, Some(member.clone())))
            }
            _ => return None,
        };
        let is_inside = (range.first_offset..=range.last_offset).contains(&offset);
        (is_inside && range.group == share.group && range.partition == share.partition).then_some(state)
    })
}

/// Returns the offset and delivery count of each redelivery, oldest first.
fn redeliveries(model: &Model<'_>, share: &SharePartitionSnapshot) -> Vec<(u64, u16)> {
    let is_member = |name: &str| {
        let own = model.run.snapshot.consumers.iter().filter(|it| &*it.name == name);
        own.filter_map(|it| it.membership.as_ref()).any(|membership| membership.group == share.group)
    };
    let polls = model.run.past.iter().filter_map(|event| match &event.kind {
        EventKind::Share(ShareEvent::RecordsPolled { consumer, records }) if is_member(consumer) => Some(records),
        _ => None,
    });
    let repeated = polls.flatten().filter(|it| it.delivery_count > 1 && it.partition == share.partition);
    repeated.map(|it| (it.offset, it.delivery_count)).collect()
}

/// Returns the icon, the color, the name and the short name of a record's state.
fn look(state: RecordState) -> (Icon, Tone, Message, &'static str) {
    match state {
        RecordState::Available => {
            (Icon::Clock, Tone::Dim, msg!("available" as "record state"), tr!("avail." as "short record state"))
        }
        RecordState::Acquired => {
            (Icon::Lock, Tone::Accent, msg!("acquired" as "record state"), tr!("locked" as "short record state"))
        }
        RecordState::Acknowledged => {
            (Icon::Check, Tone::Good, msg!("acknowledged" as "record state"), tr!("acked" as "short record state"))
        }
        RecordState::Archived => {
            (Icon::Cross, Tone::Warn, msg!("archived" as "record state"), tr!("arch." as "short record state"))
        }
    }
}
