//! Draws the headings and backgrounds of the input and output logs, and the arrows from input to output.

use picture::{Item, ItemId, Part, Picture, Tone, marks, point};
use viewkit::logs::Log;
use viewkit::{Font, font_size};

use super::lane;
use super::layout::{ApplicationLayout, Side};
use super::model::Model;

pub fn draw(picture: &mut Picture, model: &Model<'_>, stage: &ApplicationLayout) {
    if !stage.is_chained {
        side(picture, model, "input", &model.application.inputs, &model.inputs, &stage.input);
    }
    side(picture, model, "output", std::slice::from_ref(&model.application.output), &model.outputs, &stage.output);
    let arrow = |ends: [f32; 2]| Part::arrow(ends.map(|y| point(stage.cards.x + 6.0, y)), Tone::Ink, 2.0);
    let ends = [[stage.flag.y, stage.cards.y - 3.0], [stage.cards.bottom() + 3.0, stage.output.heading.bottom() - 3.0]];
    picture.add(Item::new("flow").with_all(ends.map(arrow)));
}

fn side(picture: &mut Picture, model: &Model<'_>, role: &str, topics: &[String], logs: &[Log<'_>], side: &Side) {
    let heading = heading(role, &topics.join(", "), logs, side).named(role, Tone::Ink);
    picture.add(topics.iter().fold(heading, |item, topic| item.named(ItemId::topic(topic), Tone::Ink)));
    for lane in &side.lanes {
        let log = &logs[lane.index];
        // If an application reads its own output, the log is drawn twice and needs a second id.
        let id = if picture.item(&log.id()).is_some() { format!("{role}:{}", log.name) } else { log.id() };
        let body = if log.is_offline() { marks::tinted_card(lane.area, Tone::Bad) } else { marks::lane(lane.area) };
        let at = point(lane.area.x + 6.0, lane.cells.center().y);
        let name = Font::SMALL.fit(at, &[lane::name(model, logs, log)], lane.cells.x - at.x).dim();
        picture.add(Item::new(id).with(body).with(name).named(log.id(), Tone::Ink).label(log.label()).inside(role));
    }
}

/// Draws the heading of the input or output, with a count of the hidden items.
fn heading(role: &str, title: &str, logs: &[Log<'_>], Side { heading, lanes, others }: &Side) -> Item {
    // Count the offsets before and after the visible part of each log.
    let earlier: u64 = lanes.iter().map(|lane| lane.offsets.start - logs[lane.index].start).sum();
    let later: u64 = lanes.iter().map(|lane| logs[lane.index].end.saturating_sub(lane.offsets.end)).sum();
    let mut item = Item::new(role).omitting(earlier + later, "offset");

    // Describe the hidden partitions, offsets and other items, in a long form and a brief form.
    let mut notes = Vec::new();
    let mut briefs = Vec::new();
    if lanes.len() < logs.len() {
        let drawn = lanes.iter().filter(|lane| logs[lane.index].end > 0).count();
        item = item.omitting((logs.iter().filter(|log| log.end > 0).count() - drawn) as u64, "partition");
        briefs.push(format!("{} of {}", lanes.len(), logs.len()));
        notes.push(format!("{} partitions", briefs[0]));
    }
    notes.extend((earlier > 0).then(|| format!("{} earlier", units::grouped(earlier))));
    notes.extend((later > 0).then(|| format!("{} later", units::grouped(later))));
    briefs.extend((earlier + later > 0).then(|| format!("+{}", units::grouped(earlier + later))));
    for &(count, noun) in others.iter().filter(|(count, _)| *count > 0) {
        item = item.omitting(count as u64, noun);
        notes.push(units::count(count, &format!("more {noun}")));
        briefs.push(format!("+{}", units::count(count, noun)));
    }
    let wordings = [notes.join(", "), briefs.join(", ")];

    // The title leaves space for the brief form, and is followed by its role if that fits.
    let width = heading.width - 26.0;
    let room = (width - Font::SMALL.width(&wordings[1])).max(width * 0.3);
    let name = Font::bold(font_size::LARGE).fit(heading.at(0.0, 0.4).offset(18.0, 0.0), &[title], room);
    let with_role = name.clone().then(format!("  {}", if title == role { "topic" } else { role }));
    let with_role = with_role.size(font_size::SMALL).dim();
    let name = if with_role.width() <= room { with_role } else { name };

    // The description of the hidden items takes the remaining width.
    let note = Font::SMALL.fit(heading.at(1.0, 0.4), &wordings, width - name.width()).tone(Tone::Faint).end();
    item.with(name).with(note).label(format!("The {role}: {title}. {}", wordings[0]).trim_end())
}
