//! The lower part: who owned each partition over time, with pins for what happened and a playhead.

use engine::Time;
use messages::{Language, tr};
use ordering::Order;
use picture::{Action, Area, Item, Part, Picture, Tone, point};
use viewkit::labels::Space;
use viewkit::shapes::Pill;
use viewkit::{Font, font_size, gap};

use super::model::Model;
use crate::ownership::pins::{self, Pin};
use crate::ownership::{self, Axis, Bars, Change, FUTURE, Kind, TOGETHER, topics};

const TITLE: f32 = 20.0;
const PINS: f32 = 19.0;
const TICKS: f32 = 22.0;
/// The height of a row that has a label, and the number of labels that take priority over the ticks.
const ROW: f32 = 14.5;
const LABELS_MIN: usize = 3;
/// The height of the title and those rows.
pub const HEIGHT_MIN: f32 = TITLE + ROW * LABELS_MIN as f32;
/// Candidates for pins; only those whose labels fit are drawn.
const PINS_MAX: usize = 60;
/// Without the future, the bars show this many microseconds up to now.
const RECENT: u64 = 60_000_000;

pub fn draw(picture: &mut Picture, model: &Model<'_>, area: Area) {
    let input = model.input;
    let has_future = model.shows(FUTURE);

    // Divide the area into the title, the pins, the rows and the ticks.
    let (title, rest) = area.split_top(TITLE, 0.0);
    let has_ticks = rest.height - TICKS >= ROW * model.ledger.rows.len().min(LABELS_MIN) as f32;
    let (ticks, rest) = rest.split_bottom(if has_ticks { TICKS } else { 0.0 }, 0.0);
    let has_pins = has_future && rest.height - PINS >= (model.ledger.rows.len() as f32 * ROW).min(87.0);
    let (pins, rest) = rest.split_top(if has_pins { PINS } else { 0.0 }, 0.0);
    let rows = rest.split_left(Bars::gutter(&model.ledger, rest.height), 0.0).1;
    let axis = if has_future { model.axis } else { model.axis.until(input.now, RECENT) }.over(rows);

    // Without the future, the pins share the heading's line.
    let heading = heading(model, title);
    let pins = if has_future {
        has_pins.then_some(Area { x: rows.x, width: rows.width, ..pins })
    } else {
        Some(title.split_left(heading.bounds().width, gap::MEDIUM).1)
    };
    picture.add(heading);

    // A click on the rows seeks to that time.
    let seek = Item::new("axis").with(Part::rect(rows, 0.0)).on_click(Action::SeekAlong(axis.from.0, axis.to.0));
    // A sandbox has no time bar on which to come back.
    if !input.subject.has_reset || has_future {
        picture.add(seek);
    }

    // Draw the bars, and the pins above them.
    let ledger = &model.ledger;
    let roster = model.roster;
    let shows_future = input.shows_future && has_future;
    Bars { id: "bars", ledger, roster, axis, area: rows, now: input.now, shows_future }.draw(picture, "history");
    pins.into_iter().for_each(|line| add_pins(picture, model, axis, line));

    // Draw the playhead, and the ticks that its label does not cover.
    let x = axis.x(input.now);
    let playhead = |bottom: f32| {
        Item::new("playhead").with(Part::line([point(x, rows.y - 1.0), point(x, bottom)], Tone::Ink, 2.0))
    };
    if !has_ticks {
        return picture.add(playhead(rows.bottom()).counting());
    }
    let clock = if has_future { messages::duration(input.now.0) } else { tr!("Now").to_owned() };
    let pill = Pill::near(x, Area { y: ticks.y + 3.0, height: 19.0, ..rows }, &[clock]);
    let space = Space::unbounded().avoiding([pill.area]);
    for (time, label) in axis.ticks(pill.area.center().y).into_iter().filter(|(_, label)| space.is_free(label.bounds()))
    {
        picture.add(Item::new(format!("tick:{}", time.0)).with(label));
    }
    picture.add(playhead(pill.area.y + 2.0).with_all(pill.solid(Tone::Ink)).counting());
}

/// The time without an owner in several wordings: since the latest change, if that is only a part of it, and in all.
fn sums(model: &Model<'_>) -> Vec<String> {
    let cost = |from: Time| model.ledger.cost(from.max(model.counted_from), Time::MAX, model.input.now);
    let total = cost(Time::ZERO);
    let last = cost(model.latest_change());
    let [long, short] = total.phrases();
    let [last_long, last_short] = last.phrases();
    let all = total.total();
    match last.micros {
        _ if total.micros == 0 => Vec::new(),
        micros if micros == 0 || micros == total.micros => {
            vec![tr!("Without an owner: {cost}", cost = long), tr!("No owner: {cost}", cost = short), short]
        }
        _ => vec![
            tr!("Without an owner since the last change: {cost} (all changes: {total})", cost = last_long, total = all),
            tr!("Last change: {cost} (all changes: {total})", cost = last_short, total = all),
            tr!("Last change: {cost}", cost = last_short),
        ],
    }
}

fn heading(model: &Model<'_>, line: Area) -> Item {
    let size = if model.input.size.is_narrow() { font_size::SMALL } else { font_size::BODY };
    let sums = sums(model);
    let has_future = model.shows(FUTURE);
    let mut written = sums.iter().map(|sum| Font::SMALL_BOLD.text(line.at(1.0, 0.5), sum).end().tone(Tone::Accent));
    let sum = written.find(|sum| has_future && sum.width() <= line.width - 84.0);
    let room = line.width - sum.as_ref().map_or(0.0, |sum| sum.width() + 4.0);
    let title = Font::bold(size).choose(&[tr!("Who owns each partition"), tr!("Ownership")], room);
    let title = Font::bold(size).text(line.at(0.0, 0.5), title);
    let topics = [if has_future { topics::list(&model.ledger.topic_names()) } else { String::new() }, String::new()];
    let topics = Font::BODY.fit(title.at.offset(title.width(), 0.0), &topics, room - title.width() - 6.0).dim();
    let name = tr!("Ownership over time");
    let label = sums.first().map_or(name.to_owned(), |sum| tr!("{heading}. {detail}", heading = name, detail = sum));
    Item::new("history").with(title).with(topics).with_all(sum).named("history", Tone::Ink).counting().label(label)
}

/// "C joins", "B gives up P5".
fn pin_label(model: &Model<'_>, change: &Change) -> String {
    let first = model.activities.partition_point(|activity| activity.time() < change.time);
    let near = model.activities[first..].iter().take_while(|activity| activity.time().since(change.time).0 <= TOGETHER);
    let partitions = near.filter(|activity| activity.kind == change.kind).flat_map(|activity| activity.partitions);
    let mut rows: Vec<usize> = partitions.filter_map(|partition| model.ledger.place(partition)).collect();
    rows.order();
    change.kind.sentence_with(&model.roster.list(&change.members), change.members.len(), &model.ledger.list(&rows))
}

/// Changes of membership get their labels first; handovers get the room that is left.
fn add_pins(picture: &mut Picture, model: &Model<'_>, axis: Axis, line: Area) {
    let input = model.input;
    let has_future = model.shows(FUTURE);

    // Collect the changes on the axis. Without the future, the most recent ones have priority.
    let mut changes =
        ownership::changes(&model.activities, |kind| kind.is_pinned() || (has_future && kind != Kind::Other));
    changes
        .retain(|change| axis.holds(change.time) && ((input.shows_future && has_future) || change.time <= input.now));
    if !has_future {
        changes.reverse();
    }
    changes.order_by_key(|change| (!change.kind.is_change(), axis.opens_with(change.time), change.kind == Kind::Gets));

    // The id is in English, so that it is the same in every language.
    let pin = |change: &Change| {
        let tone = match change.kind {
            _ if change.time > input.now => Tone::Faint,
            Kind::Crashes => Tone::Bad,
            _ => model.roster.tone_of(change),
        };
        Pin {
            id: Language::ENGLISH.within(|| pin_label(model, change)),
            time: change.time,
            wordings: vec![pin_label(model, change), change.brief(model.roster)],
            tone,
            is_solid: false,
            names: model.roster.departures(change),
        }
    };

    let pins = Vec::from_iter(changes.iter().take(PINS_MAX).map(pin));
    pins::place(&pins, axis, Area { height: 16.0, ..line }, line.bottom()).into_iter().for_each(|pin| picture.add(pin));
}
