//! Draws the frames of the topics, and their empty lanes.

use super::clients::draw_wait;
use crate::Wait;
use messages::tr;
use parts::client;
use parts::frame::PADDING;
use parts::{lane, tag};
use picture::Align;
use picture::Segment;
use picture::{Area, Control, Font, Item, Part, Picture, marks};

use super::notes::{self, Hidden};
use crate::plan::topics::PlacedTopic;
use crate::{Lane, PlacedLane, Plan};

/// The width that the controls leave for a long title.
const TITLE_MIN: f32 = 96.0;
/// The width of a countdown's ring, with the gap after it.
const RING: f32 = 20.0;

pub fn draw(picture: &mut Picture, plan: &Plan<'_>) {
    for placed in &plan.stack.topics {
        draw_frame(picture, plan, placed);
        let lanes = Vec::from_iter(plan.lanes().iter().filter(|lane| lane.topic == placed.place));
        lanes.iter().for_each(|lane| picture.add(track(lane)));
        if let Some(area) = placed.note {
            picture.add(hidden_lanes(plan, placed, area, &lanes));
        }
    }
    if let Some((area, places)) = &plan.stack.note {
        picture.add(hidden_topics(plan, *area, places));
    }
}

/// Puts controls at the right end of a line for as long as `keep` of its width is left, and returns the rest.
pub fn place_controls(picture: &mut Picture, controls: &[Control], mut line: Area, keep: f32) -> Area {
    let first = picture.controls.len();
    for control in controls {
        let (area, rest) = line.split_right(control.natural_width(), 8.0);
        if rest.width >= keep {
            picture.controls.insert(first, control.clone().at(area));
            line = rest;
        }
    }
    line
}

fn draw_frame(picture: &mut Picture, plan: &Plan<'_>, placed: &PlacedTopic) {
    let topic = &plan.world.topics[placed.place];
    let Some(frame) = &topic.frame else { return picture.add(topic.item.clone().with(Part::rect(placed.frame, 0.0))) };
    let keep = frame.title_width().min(TITLE_MIN);
    let height = if topic.controls.is_empty() { 24.0 } else { 28.0 };
    let line = Area::new(
        placed.frame.x + PADDING + 2.0,
        placed.frame.y + 4.0,
        placed.frame.width - 2.0 * PADDING - 2.0,
        height,
    );
    let first = plan.lanes().iter().find(|lane| lane.topic == placed.place).filter(|_| plan.world.is_replicated);
    let (_, line) = line.split_left(first.map_or(0.0, |lane| lane.track.x - line.x + 4.0), 0.0);
    let mut line = place_controls(picture, &topic.controls, line, keep);
    let countdown = topic.wait.as_ref().and_then(|wait| {
        let place;
        (place, line) = line.split_right(countdown_width(wait, line.width - keep)?, 6.0);
        Some((wait, Area::around(place.center(), place.width, 24.0)))
    });

    let badge = topic.badge.as_ref().and_then(|(item, status)| {
        let words = Font::SMALL_BOLD.whole(line.center(), &status.wordings, line.width - keep - 20.0)?;
        let place;
        (place, line) = line.split_right(words.width() + 16.0, 6.0);
        let area = Area::around(place.center(), place.width, 19.0);
        Some(item.clone().with_all(marks::pill(area, &words.content(), 12.0, status.tone, status.is_alarming())))
    });
    picture.add(topic.item.clone().with_all(frame.parts(placed.frame, line).0));
    badge.into_iter().for_each(|badge| picture.add(badge));
    if let Some((wait, area)) = countdown {
        let (ring, words) = area.split_left(RING, 0.0);
        draw_wait(
            picture,
            wait,
            client::ring(ring.center().offset(-2.0, 0.0), 6.0, wait.left).into(),
            words,
            Align::Start,
        );
    }
}

/// The width of a countdown. It leaves half of the room to the title's note, unless it then had to lose its words.
fn countdown_width(wait: &Wait, room: f32) -> Option<f32> {
    let skip = wait.skip.as_ref().map_or(0.0, |skip| skip.natural_width() + 8.0);
    let mut widths = wait.wordings.iter().map(|words| RING + Font::SMALL_BOLD.width(words) + skip + 2.0);
    let shortest = widths.clone().next_back()?;
    let share = (room / 2.0).max(room.min(150.0));
    widths.find(|width| *width <= share).or(Some(shortest - skip)).filter(|width| *width <= room)
}

fn track(placed: &PlacedLane<'_>) -> Item {
    let own = placed.lane;
    let mut item = own.item.clone().with(Part::rect(placed.area, 12.0)).receding();
    let Some(state) = own.state else { return item };
    item = item.with(lane::track(placed.track, state));
    if let Some((name, state)) = &own.tag {
        item = item.with_all(tag::parts(placed.tag, name, *state));
    }
    item
}

fn hidden_lanes(plan: &Plan<'_>, placed: &PlacedTopic, area: Area, shown: &[&PlacedLane<'_>]) -> Item {
    let topic = &plan.world.topics[placed.place];
    let lanes = Vec::from_iter(topic.lanes.iter().filter(|lane| shown.iter().all(|other| other.key != lane.key)));

    // A click pages on from the last lane that is shown.
    let last = shown.last().map(|lane| lane.key);
    let next = lanes.iter().find(|lane| Some(lane.key) > last && lane.exists).or(lanes.first()).map(|lane| lane.key);
    let focus = |lane: &Lane| (Some(lane.key) == next).then(|| lane.name.clone());
    let hidden = lanes.iter().map(|lane| Hidden { item: &lane.item, exists: lane.exists, focus: focus(lane) });
    let is_first =
        plan.stack.topics.iter().find(|other| other.note.is_some()).is_some_and(|it| it.place == placed.place);
    let id = if is_first { "more-partitions".to_owned() } else { format!("more-partitions:{}", topic.name) };
    notes::add_bars(notes::note(id, "partition", area, &Vec::from_iter(hidden)), area, &lanes)
}

fn hidden_topics(plan: &Plan<'_>, area: Area, places: &[usize]) -> Item {
    // A click goes on from the last topic that is shown.
    let last = plan.stack.topics.iter().map(|topic| topic.place).max().unwrap_or(0);
    let (later, earlier): (Vec<usize>, Vec<usize>) = places.iter().partition(|place| **place > last);
    let topics = Vec::from_iter(later.into_iter().chain(earlier).map(|place| &plan.world.topics[place]));
    let hidden = topics.iter().map(|topic| {
        let exists = topic.lanes.iter().any(|lane| lane.exists);
        Hidden { item: &topic.item, exists, focus: (!plan.world.is_replicated).then(|| topic.name.clone()) }
    });
    let noun = if plan.world.is_replicated { "broker" } else { "topic" };
    let mut item = notes::note("folded-topics".to_owned(), noun, area, &Vec::from_iter(hidden));
    item.names.extend(topics.iter().flat_map(|topic| &topic.lanes).flat_map(|lane| lane.item.names.iter().cloned()));

    // No click can show another broker, so the note has the menus of all that it stands for.
    for topic in topics.iter().filter(|_| plan.world.is_replicated) {
        let title = topic.frame.iter().flat_map(|frame| frame.title.first()).next().unwrap_or(&topic.name);
        let own = |entry: &Segment| Segment {
            label: tr!("{label}: {value}", label = title, value = entry.label),
            name: entry.name.clone().map(|name| name.on(&topic.item.id)),
            ..entry.clone()
        };
        item = topic.item.menu.iter().map(own).fold(item, Item::offers);
    }
    item
}
