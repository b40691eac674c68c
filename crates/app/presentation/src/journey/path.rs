//! Turns the steps of a journey into the path that the picture highlights.

use std::rc::Rc;

use engine::Moment;
use explain::RunEntity;
use journey::{Kind, Step};
use messages::tr;
use picture::ItemId;
use views::item_of;
use views::path::{Path, Stop};

use super::{Card, has_happened};

pub fn of(card: &Card, playhead: Moment) -> Path {
    let steps = &card.journey.steps;
    let place = Rc::clone(&card.origin.place);
    let own_partition = ItemId::partition(&place.partition);
    let is_marker = card.journey.marker.is_some();

    let mut stops: Vec<Stop> = Vec::new();
    for step in steps {
        let is_reached = has_happened(step, playhead);
        for item in items_of(step, is_marker, &own_partition) {
            let stop = Stop { is_reached, note: note(card, step, is_reached), item };
            match stops.iter_mut().find(|known| known.item == stop.item) {
                None => stops.push(stop),
                // A later step replaces what an earlier one says, once it has happened.
                Some(known) if is_reached => *known = stop,
                Some(_) => {}
            }
        }
    }

    // A consumer that has skipped the record has not received it, so its wire stays dashed.
    for step in steps.iter().filter(|step| step.kind == Kind::Skipped) {
        let has_read = |other: &Step| other.kind == Kind::Read && other.by == step.by && has_happened(other, playhead);
        let consumer = step.by.as_ref().map(item_of).filter(|_| !steps.iter().any(has_read));
        stops.iter_mut().filter(|stop| Some(&stop.item) == consumer.as_ref()).for_each(|stop| stop.is_reached = false);
    }

    let offsets = steps.iter().filter_map(|step| step.offset).filter(|offset| *offset != place.offset).collect();
    let sent = steps.iter().find(|step| step.kind == Kind::Sent && !is_marker).and_then(|step| step.moment);
    let decided = card.journey.decided.clone().map(|sends| (sends.producer, sends.numbers));
    Path { tone: card.heading.tone(), stops, offsets, decided, sent: sent.map(|moment| moment.time), place }
}

/// Who acts in a step, and the partitions that it writes to. A record's path has only its own partition.
fn items_of(step: &Step, is_marker: bool, own_partition: &ItemId) -> Vec<ItemId> {
    let mut items = Vec::from_iter(step.by.as_ref().map(item_of));
    for subject in &step.subjects {
        let item = item_of(subject);
        let takes_part = match subject {
            RunEntity::Partition(_) => is_marker || (item == *own_partition && step.kind == Kind::Stored),
            // The other brokers of a write are only its followers, but that of a decision is the coordinator.
            RunEntity::Broker(_) => step.kind != Kind::Stored,
            _ => false,
        };
        if takes_part {
            items.push(item);
        }
    }
    items
}

/// What a consumer's card says about a step of reading, longest wording first.
fn note(card: &Card, step: &Step, is_reached: bool) -> Vec<String> {
    let steps = &card.journey.steps;
    let decision = steps.iter().find(|other| matches!(other.kind, Kind::Committed | Kind::Aborted));
    let wordings = match step.kind {
        Kind::Read if is_reached => match decision.map(|decision| (decision.kind, step.moment < decision.moment)) {
            Some((Kind::Committed, true)) => vec![tr!("Read it before the commit"), tr!("Has read it")],
            Some((Kind::Committed, false)) => vec![tr!("Read it after the commit"), tr!("Has read it")],
            _ => vec![tr!("Has read it")],
        },
        Kind::Skipped if is_reached => vec![tr!("Skipped it")],
        Kind::Unread if card.is_gone() => vec![tr!("Has not read it"), tr!("Not read")],
        Kind::Read | Kind::Skipped | Kind::Unread => vec![tr!("Has not read it yet"), tr!("Not read")],
        _ => Vec::new(),
    };
    wordings.into_iter().map(str::to_owned).collect()
}
