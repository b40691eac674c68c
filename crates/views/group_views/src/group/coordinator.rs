//! The line above the group: its coordinator with the group's epoch, and where the group is in its cycle of states.

use engine::EventKind;
use engine::group::{GroupEvent, GroupState, GroupType};
use messages::tr;
use parts::Status;
use parts::frame::Frame;
use picture::{Area, Font, Icon, Item, ItemId, Part, Picture, Tone, marks, text};
use viewkit::gap;

use super::model::Model;
use super::{EPOCHS, HEARTBEATS, STATES, heartbeats, menu};

const HEIGHT: f32 = 32.0;
/// The room for the arrow between two states.
const ARROW: f32 = 24.0;
/// The room that the coordinator keeps before the whole cycle of states is drawn.
const WORDS_MIN: f32 = 350.0;

pub fn height(model: &Model<'_>) -> f32 {
    if [HEARTBEATS, EPOCHS, STATES].iter().any(|layer| model.shows(layer)) { HEIGHT + gap::LARGE } else { 0.0 }
}

/// Draws it directly above what the picture already has, within `line`'s width.
pub fn draw(picture: &mut Picture, model: &Model<'_>, line: Area) {
    if line.height == 0.0 {
        return;
    }
    let below = picture.items.iter().filter_map(|item| item.body()).reduce(Area::union).unwrap_or(line);
    let right = (below.right() + heartbeats::rail_width(model)).min(line.right());
    let mut room = Area::new(line.x, (below.y - line.height).max(line.y), right - line.x, HEIGHT);
    if model.shows(STATES) {
        room = draw_states(picture, model, room, below.x);
    }

    // The frame is only as wide as the longest words that fit.
    let frame = frame(model);
    let notes = frame.note.iter().flat_map(|note| &note.wordings);
    let mut widths = notes.map(|note| frame.title_width() + Font::BODY.width(note) + 32.0);
    let width = widths.find(|width| *width <= room.width).unwrap_or(room.width);
    let (area, _) = room.split_right(width, 0.0);
    let (parts, _) = frame.parts(area, area.inset(10.0, 4.0));
    picture.add(item(model).with_all(parts));
}

/// The same in one line, for the title of a frame.
pub fn words(model: &Model<'_>) -> String {
    let broker = model.group.and_then(|group| group.coordinator);
    let host = broker.map_or(tr!("Group coordinator").to_owned(), |broker| tr!("Group coordinator on broker {broker}"));
    match details(model).first() {
        Some(detail) => tr!("{heading}. {detail}", heading = host),
        None => host,
    }
}

fn item(model: &Model<'_>) -> Item {
    let broker = model.group.and_then(|group| group.coordinator);
    let mut item = Item::new("coordinator").named("coordinator", Tone::Ink).label(words(model));
    item.names.extend(broker.map(|id| (ItemId::Broker(id).into(), Tone::Ink)));
    menu::for_group(item, model)
}

fn frame(model: &Model<'_>) -> Frame {
    // Translators: Follows the name of a broker.
    let role = tr!("coordinator" as "after a name");
    let details = details(model);
    let whole = details.first().map(|details| format!("{role} · {details}"));
    let wordings = whole.into_iter().chain(details).chain([role.to_owned()]).collect();
    match model.group.and_then(|group| group.coordinator) {
        Some(broker) => Frame {
            title: model.input.subject.broker_titles(broker).into(),
            note: Some(Status { wordings, tone: Tone::Dim, icon: None }),
            icon: Some(Icon::Server),
            ..Frame::default()
        },
        None => Frame::new(tr!("Coordinator"), Some(Status::new(tr!("Not formed"), Tone::Dim))),
    }
}

/// The wordings of the generation or epoch, the assignor and the round, the longest first.
fn details(model: &Model<'_>) -> Vec<String> {
    let Some(group) = model.group.filter(|_| model.shows(EPOCHS) || model.shows(STATES)) else { return Vec::new() };
    let count = (group.epoch > 0 && model.shows(EPOCHS)).then(|| match group.group_type {
        GroupType::Classic => tr!("generation {generation}", generation = group.epoch),
        _ => tr!("epoch {epoch}", epoch = group.epoch),
    });
    let strategy = Some(&*group.assignor).filter(|name| !name.is_empty());
    let assignor = strategy.map(|assignor| tr!("{assignor} assignor"));
    let round = round(model);
    let [count, assignor, round] = [&count, &assignor, &round].map(Option::as_deref);
    let join = |parts: &[Option<&str>]| Vec::from_iter(parts.iter().flatten().copied()).join(" · ");
    let all = [join(&[count, assignor, round]), join(&[round.or(count), strategy]), join(&[round.or(count)])];
    all.into_iter().filter(|words| !words.is_empty()).collect()
}

/// "round 2": a cooperative rebalance revokes partitions in one round and assigns them in the next.
fn round(model: &Model<'_>) -> Option<String> {
    model.group.filter(|group| &*group.assignor == "cooperative-sticky")?;
    let since = model.latest_change();
    let starts = model.past().iter().filter(|activity| {
        let EventKind::Group(GroupEvent::GroupStateChanged { state, .. }) = &activity.event.kind else { return false };
        *state == GroupState::PreparingRebalance && activity.time() >= since
    });
    Some(starts.count())
        .filter(|count| *count > 0 && model.axis.holds(since))
        .map(|count| tr!("round {number}", number = count))
}

fn pill_width(state: GroupState) -> f32 {
    marks::pill_width(state.name(), 13.0).max(66.0)
}

/// Draws the states from `left` on if they fit there, and returns the rest of the line.
fn draw_states(picture: &mut Picture, model: &Model<'_>, line: Area, left: f32) -> Area {
    // Show the protocol's whole cycle of states if it fits, and otherwise only the current state.
    let state = model.state();
    let mut cycle = match model.protocol() {
        GroupType::Classic => vec![GroupState::PreparingRebalance, GroupState::CompletingRebalance, GroupState::Stable],
        GroupType::Consumer => vec![GroupState::Assigning, GroupState::Reconciling, GroupState::Stable],
        GroupType::Share => vec![state],
    };
    let width = |cycle: &[GroupState]| cycle.iter().map(|state| pill_width(*state) + ARROW).sum::<f32>() - ARROW;
    let indent = (left - line.x).min(line.width - width(&cycle) - WORDS_MIN).max(0.0);
    if width(&cycle) + WORDS_MIN > line.width || !cycle.contains(&state) {
        cycle = vec![state];
    }
    let (states, room) = line.split_left(indent, 0.0).1.split_left(width(&cycle), gap::LARGE);

    // The current state is an item of its own, so that it moves from one place to the next.
    let mut rest = states.inset(0.0, 3.0);
    let mut others = Item::new("states");
    for (index, &other) in cycle.iter().enumerate() {
        let area;
        (area, rest) = rest.split_left(pill_width(other), ARROW);
        let arrow = Part::icon(Icon::Arrow, area.at(0.0, 0.5).offset(-ARROW / 2.0, 0.0), 13.0, Tone::Faint);
        let name = text(area.center(), if other == state { "" } else { other.name() }).middle().dim();
        others = others.with_all((index > 0).then_some(arrow)).with(name);
        if other == state {
            let tone = if state == GroupState::Stable { Tone::Ink } else { Tone::Accent };
            let pill = Item::new("state").with_all(marks::pill(area, state.name(), 13.0, tone, true));
            let pill = pill.named("state", tone).label(tr!("State: {state}", state = state.name()));
            picture.add(pill.inside("coordinator").floating());
        }
    }
    if cycle.len() > 1 {
        picture.add(others);
    }
    room
}
