//! Draws each broker as a frame with the tags of its partitions.

use parts::{client, tag};
use picture::{Align, Area, Color, Font, Item, Part, Picture, Tone};

use super::clients::draw_wait;
use super::notes::{self, Hidden};
use super::tags::draw_tags;
use super::topics::place_controls;
use crate::plan::brokers::{self, RACK_TITLE, TWO_LINES};
use crate::{Broker, Plan, World};

/// In a shorter line, a note that matters leaves no room for tags.
const TAGS_AND_NOTE_FROM: f32 = 240.0;

pub fn draw(picture: &mut Picture, plan: &Plan<'_>) {
    match plan.brokers {
        Some(area) => plan.world.draw_brokers(picture, area),
        None if plan.world.brokers.is_empty() => {}
        // Without any room, they are only reported as left out.
        None => {
            let note = hidden(Area::default(), &Vec::from_iter(&plan.world.brokers));
            picture.add(Item { parts: vec![Part::rect(plan.size.area(), 0.0)], ..note });
        }
    }
}

fn hidden(area: Area, brokers: &[&Broker]) -> Item {
    let hidden = brokers.iter().map(|broker| Hidden { item: &broker.item, exists: true, focus: None });
    notes::note("more-brokers".to_owned(), "broker", area, &Vec::from_iter(hidden))
}

impl World {
    /// Draws only the brokers, in a strip.
    pub fn draw_brokers(&self, picture: &mut Picture, area: Area) {
        let strip = brokers::place(self, area);
        for (broker, area) in &strip.racks {
            let Some((item, _)) = &broker.rack else { continue };
            let line = area.inset(10.0, 0.0).split_top(RACK_TITLE, 0.0).0;
            let title = Font::SMALL_BOLD.left(line, &Vec::from_iter(&item.label));
            picture.add(item.clone().with(Part::rect(*area, 12.0).fill(Color::LANE)).with(title));
        }
        strip.brokers.iter().for_each(|(broker, area)| draw_broker(picture, broker, *area));
        if let Some((brokers, area)) = &strip.hidden {
            picture.add(hidden(*area, brokers));
        }
    }
}

fn draw_broker(picture: &mut Picture, broker: &Broker, area: Area) {
    let has_two_lines = area.height >= TWO_LINES;
    let inner = area.inset(if area.width < 140.0 { 5.0 } else { 11.0 }, 4.0);
    let (line, below) = inner.split_top(24.0, 0.0);
    let line = place_controls(
        picture,
        &broker.buttons,
        line,
        broker.frame.title_width() + if has_two_lines { 0.0 } else { 40.0 },
    );

    // In one line, the note gives way to the tags.
    let tags_width: f32 = broker.tags.iter().map(|own| tag::width(&own.wordings[0], tag::LOW) + 4.0).sum();
    let wanted = if broker.wait.is_some() { 110.0 } else { tags_width.min(line.width * 0.45) };
    let tone = broker.frame.note.as_ref().map_or(Tone::Dim, |note| note.tone);
    let is_urgent = matches!(tone, Tone::Warn | Tone::Bad) || (tone == Tone::Accent && line.width < TAGS_AND_NOTE_FROM);
    let kept =
        if has_two_lines || is_urgent { 0.0 } else { wanted.min(line.width - broker.frame.title_width()).max(0.0) };
    let (parts, rest) = broker.frame.parts(area, line.split_right(kept, 0.0).1);
    let item = broker.item.clone().with_all(parts);
    picture.add(if tone == Tone::Accent { item.cause() } else { item });

    let room = if has_two_lines { below } else { Area { width: line.right() - rest.x - 4.0, ..rest }.moved(4.0, 0.0) };
    if let Some(wait) = broker.wait.as_ref().filter(|_| room.width >= 56.0) {
        let (ring, words) = room.split_left(16.0, 4.0);
        draw_wait(picture, wait, client::ring(ring.center(), 6.0, wait.left).into(), words, Align::Start);
    } else if tags_width <= room.width + 4.0 || room.width >= 120.0 {
        let row = Area::around(room.center(), room.width, tag::LOW);
        draw_tags(picture, &broker.tags, row, tag::LOW, Align::Start, &broker.item.id);
    } else if let Some(words) = Font::SMALL.whole(room.at(0.0, 0.5), &broker.summary, room.width) {
        picture.add(Item::new(format!("summary:{}", broker.item.id)).with(words.dim()));
    }
}
