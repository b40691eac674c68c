//! A tick for each heartbeat, on the rows that its sender owned or was waiting for.

use engine::event::{Api, NodeId};
use engine::{Event, EventKind, Time};
use picture::{Area, Item, Part, Picture, Point, Shape, Tone, point, text};
use viewkit::font_size;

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

fn tick(foot: Point, height: f32) -> Part {
    Part::line([foot, foot.offset(0.0, -height)], Tone::Ink, 1.5)
}

/// Adds the ticks, and a key at the right end of `spare` if the picture has none yet and it fits.
pub fn draw(picture: &mut Picture, model: &Model<'_>, bars: &Bars<'_>, spare: Area) {
    let recent = model.input.run().past.iter().rev().take_while(|event| event.moment.time >= bars.axis.from);
    let sent = recent.filter_map(|event| Some((event, bars.roster.place(sender(event)?)?)));
    let sent: Vec<_> = sent.take(HEARTBEATS_MAX + 1).collect();
    if sent.len() > HEARTBEATS_MAX || bars.ledger.rows.len() > ROWS_MAX || bars.is_dense() {
        return;
    }
    let parts = picture.items.iter().flat_map(|item| &item.parts);
    let labels: Vec<Area> = parts.filter(|part| matches!(part.shape, Shape::Text(_))).map(Part::bounds).collect();
    // A tick on a label is hidden, not dropped, so that its item keeps its place.
    let unless_on_label = |tick: Part| match labels.iter().any(|label| label.contains(tick.bounds().center())) {
        true => tick.opacity(0.0),
        false => tick,
    };
    for (event, member) in sent {
        let time = event.moment.time;
        let rows = bars.ledger.rows.iter().enumerate().filter(|(_, row)| belongs_to(model, row, member, time));
        let lanes = rows.map(|(index, _)| bars.lane(index));
        let ticks = lanes.map(|lane| tick(point(bars.axis.x(time), lane.bottom()), (lane.height / 3.0).min(6.0)));
        let item = Item::new(format!("{}:heartbeat:{}", bars.id, event.index)).with_all(ticks.map(unless_on_label));
        if !item.parts.is_empty() {
            picture.add(item.named(HEARTBEATS, Tone::Ink));
        }
    }
    let key = text(spare.at(1.0, 0.5), "Ticks: heartbeats").size(font_size::SMALL).dim().end();
    if key.width() <= spare.width && picture.items.iter().all(|item| !item.id.starts_with(HEARTBEATS)) {
        // With an id for each run, it does not travel across the bars when a countdown displaces it.
        picture.add(Item::new(format!("{HEARTBEATS}:{}", bars.id)).with(key));
    }
}

/// Whether the member owned the partition at `time`, or has since ended the gap that it was in.
fn belongs_to(model: &Model<'_>, row: &Row, member: usize, time: Time) -> bool {
    let Some(span) = row.within(time, model.input.now).iter().find(|span| span.owner.is_some()) else { return false };
    // Until a silent owner is removed, nobody else is waiting for its partition.
    let mut removals = model.past().iter().filter(|activity| activity.kind == Kind::IsRemoved);
    span.owners().any(|owner| owner == member) && !removals.any(|removal| (time..span.from).contains(&removal.time()))
}
