//! The lower part: who owned each partition over time, with pins for what happened and a playhead.

use engine::Time;
use engine::order::Order;
use picture::{Action, Area, Control, ControlKind, Face, Item, Part, Picture, Tone, font, marks, point, text};

use super::menu;
use super::model::Model;
use crate::ownership::{self, Axis, Bars, Change, Kind, TOGETHER};

const TITLE: f32 = 28.0;
const PINS: f32 = 19.0;
const TICKS: f32 = 22.0;
/// Candidates for pins; only those whose labels fit are drawn.
const PINS_MAX: usize = 60;

pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let input = model.input;
    let (title, rest) = area.split_top(TITLE, 0.0);
    let (ticks, rest) = rest.split_bottom(TICKS, 0.0);
    let has_pins = rest.height - PINS >= (model.ledger.rows.len() as f32 * 14.5).min(87.0);
    let (pins, rest) = rest.split_top(if has_pins { PINS } else { 0.0 }, 0.0);
    let rows = rest.split_left(Bars::gutter(&model.ledger), 0.0).1;
    let axis = model.axis.over(rows);
    let title = add_controls(picture, model, title);
    picture.add(heading(model, title));
    let seek = Item::new("axis").with(Part::rect(rows, 0.0)).on_click(Action::SeekAlong(axis.from.0, axis.to.0));
    picture.add(seek);
    let (ledger, roster) = (&model.ledger, model.roster);
    Bars {
        id: "bars",
        ledger,
        roster,
        axis,
        area: rows,
        now: input.now,
        shows_future: input.shows_future,
        avoids: None,
    }
    .draw(picture, "history");
    if has_pins {
        picture.add(add_pins(model, axis, Area { x: rows.x, width: rows.width, ..pins }));
    }
    let (x, clock) = (axis.x(input.now), units::duration(input.now.0));
    let width = marks::pill_width(&clock, 12.0);
    let pill = Area::around(point(axis.keep_inside(x, width), ticks.center().y + 1.5), width, 19.0);
    for (time, label) in axis.ticks(pill.center().y).into_iter().filter(|(_, label)| !label.bounds().overlaps(pill)) {
        picture.add(Item::new(format!("tick:{}", time.0)).with(label));
    }
    let line = Part::line([point(x, rows.y - 1.0), point(x, pill.y + 2.0)], Tone::Ink, 2.0);
    picture.add(Item::new("playhead").with(line).with_all(marks::pill(pill, &clock, 12.0, Tone::Ink, true)).counting());
}

/// Puts the controls at the right end of the title's line, and returns what is left of it.
fn add_controls(picture: &mut Picture, model: &Model<'_>, mut line: Area) -> Area {
    let room = line.split_right((line.width * 0.4).max(110.0), 0.0).0;
    if let Some(switch) = ownership::group_switch(model.input, model.roster.group, room) {
        line = line.split_right(switch.area.width, 8.0).1;
        picture.controls.push(switch);
    }
    if let Some(action) = menu::add_member(model).filter(|_| line.width >= 560.0) {
        let kind = ControlKind::button(action);
        let mut button = Control { id: "add".to_owned(), label: "Add a consumer".to_owned(), area: line, kind };
        (button.area, line) = line.split_right(button.natural_width(), 8.0);
        picture.controls.push(button);
    }
    line
}

fn heading(model: &Model<'_>, line: Area) -> Item {
    let total = model.ledger.cost(model.axis.from, Time::MAX, model.input.now).unowned;
    let size = if model.input.size.is_narrow() { 13.0 } else { 14.0 };
    let sum = units::duration(total);
    let sums = [format!("{sum} without an owner in total"), format!("{sum} unowned")];
    let sums = sums.into_iter().map(|sum| text(line.at(1.0, 0.5), sum).size(size - 1.0).bold().end().tone(Tone::Bad));
    let is_counting = total > 0 || model.partitions.iter().any(|place| place.unowned_since.is_some());
    let sum = sums
        .into_iter()
        .find(|sum| is_counting && sum.width() <= (line.width * 0.4).max(line.width - 185.0).min(260.0));
    let room = line.width - sum.as_ref().map_or(0.0, |sum| sum.width() + 4.0);
    let title = match model.hidden_count {
        0 => font::first_that_fits(&["Who owns each partition", "Ownership"], size, Face::Bold, room),
        count => font::first_that_fits(&[format!("{count} more members not shown")], size, Face::Bold, room),
    };
    let title = text(line.at(0.0, 0.5), title).size(size).bold();
    let topics = [model.ledger.topic_list(), String::new()];
    let topics = font::first_that_fits(&topics, 13.0, Face::Sans, room - title.width() - 6.0);
    let topics = text(title.at.offset(title.width(), 0.0), topics).dim();
    let label = format!("Ownership over time: {} without an owner in total", units::duration(total));
    Item::new("history").with(title).with(topics).with_all(sum).named("history", Tone::Bad).counting().label(label)
}

/// "C joins", "B gives up P5".
fn pin_label(model: &Model<'_>, change: &Change) -> String {
    let first = model.activities.partition_point(|activity| activity.time() < change.time);
    let near = model.activities[first..].iter().take_while(|activity| activity.time().since(change.time).0 <= TOGETHER);
    let partitions = near.filter(|activity| activity.kind == change.kind).flat_map(|activity| activity.partitions);
    let mut rows: Vec<usize> = partitions.filter_map(|partition| model.ledger.place(partition)).collect();
    rows.order();
    format!("{} {}", change.sentence(model.roster), model.ledger.list(&rows)).trim_end().to_owned()
}

/// Changes of membership get their labels first; handovers get the room that is left.
fn add_pins(model: &Model<'_>, axis: Axis, line: Area) -> Item {
    let input = model.input;
    let mut changes = ownership::changes(&model.activities, |kind| kind != Kind::Other);
    changes.retain(|change| axis.holds(change.time) && (input.shows_future || change.time <= input.now));
    changes.order_by_key(|change| (!change.kind.is_change(), axis.opens_with(change.time), change.kind == Kind::Gets));
    let mut taken: Vec<Area> = Vec::new();
    let mut item = Item::new("pins").with(Part::rect(line, 0.0));
    for change in changes.iter().take(PINS_MAX) {
        let tone = match change.members[..] {
            _ if change.time > input.now => Tone::Faint,
            [member] => model.roster.tone(member),
            _ => Tone::Dim,
        };
        let (head, words) = (point(axis.x(change.time), line.y + 7.5), pin_label(model, change));
        let label = |shift: f32| text(head.offset(shift, 0.0), &words).size(12.0).bold().tone(tone);
        let extent = |label: &picture::Text| label.bounds().union(Area::around(head, 10.0, 10.0));
        let is_clear = |label: &picture::Text| {
            line.holds(label.bounds()) && !taken.iter().any(|other| other.overlaps(extent(label)))
        };
        let Some(label) = [label(8.0), label(-8.0).end()].into_iter().find(is_clear) else { continue };
        taken.push(extent(&label));
        let stem = Part::line([head, point(head.x, line.bottom())], tone, 1.5);
        item = item.with(Part::circle(head, 3.5).fill(tone)).with(stem).with(label);
    }
    item
}
