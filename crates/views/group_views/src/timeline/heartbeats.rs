//! A tick for each heartbeat, on the rows that its sender owned or was waiting for.

use engine::event::{Api, NodeId};
use engine::{Event, EventKind, Time};
use picture::{Item, Part, Picture, Tone, point};
use viewkit::labels::Space;

use crate::group::{HEARTBEATS, Model};
use crate::ownership::{Bars, Kind, Row};

/// More heartbeats than this on the axis of one run would blur, so none are drawn.
const HEARTBEATS_MAX: usize = 80;
const ROWS_MAX: usize = 12;

/// The consumer that sends a heartbeat in this event.
pub fn sender(event: &Event) -> Option<&str> {
    let EventKind::MessageSent { message } = &event.kind else { return None };
    let NodeId::Consumer { name } = &message.from else { return None };
    matches!(message.api, Api::Heartbeat | Api::ConsumerGroupHeartbeat | Api::ShareGroupHeartbeat).then_some(&**name)
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, bars: &Bars<'_>) {
    let recent = model.input.run().past.iter().rev().take_while(|event| event.moment.time >= bars.axis.from);
    let sent = recent.filter_map(|event| Some((event, bars.roster.place(sender(event)?)?)));
    let sent: Vec<_> = sent.take(HEARTBEATS_MAX + 1).collect();
    if sent.len() > HEARTBEATS_MAX || bars.ledger.rows.len() > ROWS_MAX || bars.is_dense() {
        return;
    }
    let space = Space::between_words(picture);
    for (event, member) in sent {
        let time = event.moment.time;
        let rows = bars.ledger.rows.iter().enumerate().filter(|(_, row)| belongs_to(model, row, member, time));
        let ticks = rows.map(|(index, _)| {
            let foot = point(bars.axis.x(time), bars.lane(index).bottom());
            let tick = Part::line([foot, foot.offset(0.0, -(bars.lane(index).height / 3.0).min(6.0))], Tone::Ink, 1.5);
            // A tick on a label is hidden, not dropped, so that its item keeps its place.
            if space.is_free(tick.bounds().inset(-1.0, 1.0)) { tick } else { tick.opacity(0.0) }
        });
        let item = Item::new(format!("{}:heartbeat:{}", bars.id, event.index)).with_all(ticks);
        if !item.parts.is_empty() {
            picture.add(item.named(HEARTBEATS, Tone::Ink));
        }
    }
}

/// Whether the member owned the partition at `time`, or has since ended the gap that it was in.
fn belongs_to(model: &Model<'_>, row: &Row, member: usize, time: Time) -> bool {
    let Some(span) = row.within(time, model.input.now).iter().find(|span| span.owner.is_some()) else { return false };
    // Until a silent owner is removed, nobody else is waiting for its partition.
    let mut removals = model.past().iter().filter(|activity| activity.kind == Kind::IsRemoved);
    span.owners().any(|owner| owner == member) && !removals.any(|removal| (time..span.from).contains(&removal.time()))
}
