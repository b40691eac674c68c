//! The row of brokers, each with its replicas of the partitions in view.

use engine::snapshot::{BrokerSnapshot, BrokerState, PartitionSnapshot};
use picture::{Area, Dash, Icon, Item, Part, Picture, Point, Swatch, Tone, marks, text};

use super::actions;
use super::layout::Layout;
use super::model::Model;
use crate::logs::Topic;
use crate::words;

const CARD_MIN: f32 = 84.0;
const CARD_MAX: f32 = 340.0;
/// The pitch of replicas with and without their partition's number.
const NUMBERED: f32 = 25.0;
const DOT: f32 = 11.0;

/// What a replica is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Role {
    Leader,
    InSync,
    OutOfSync,
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout<'_>) {
    let Some(row) = layout.brokers else { return };
    let all = &model.run.snapshot.brokers;
    let slots = (((row.width + 6.0) / (CARD_MIN + 6.0)) as usize).min(all.len());
    let row = Area::around(row.center(), row.width.min(CARD_MAX * slots as f32), row.height);
    let mut shown: Vec<&BrokerSnapshot> = all.iter().collect();
    if slots < all.len() {
        shown.sort_by_key(|broker| broker.state == BrokerState::Running);
        let hidden = shown.split_off(slots - 1);
        shown.sort_by_key(|broker| broker.id);
        let ids: Vec<String> = hidden.iter().map(|broker| broker.id.to_string()).collect();
        let hidden = ids.iter().map(|id| (id.as_str(), Tone::Ink, true)).collect();
        picture.add(super::producers::rest_card("broker", row.column(slots - 1, slots, 6.0), hidden));
    }
    for (index, broker) in shown.into_iter().enumerate() {
        picture.add(card(model, broker, row.column(index, slots, 6.0)));
    }
    picture.explain(Swatch::Dot, Tone::Ink, "Leader");
    picture.explain(Swatch::Dot, Tone::Wire, "In-sync follower");
    picture.explain(Swatch::Outline, Tone::Bad, "Out of sync");
}

fn replicas(topic: &Topic<'_>, id: u32) -> Vec<(u32, Role)> {
    let partitions = topic.now.iter().flat_map(|topic| &topic.partitions);
    let role = |state: &PartitionSnapshot| match () {
        () if state.leader == Some(id) => Role::Leader,
        () if state.isr.contains(&id) => Role::InSync,
        () => Role::OutOfSync,
    };
    partitions.filter(|state| state.replicas.contains(&id)).map(|state| (state.partition, role(state))).collect()
}

fn card(model: &Model<'_>, broker: &BrokerSnapshot, area: Area) -> Item {
    let snapshot = model.run.snapshot;
    let trouble = match broker.state {
        BrokerState::Stopped => Some(("Down", Icon::Bolt)),
        BrokerState::ShuttingDown => Some(("Stopping", Icon::Clock)),
        BrokerState::Paused => Some(("Frozen", Icon::Pause)),
        BrokerState::Running => actions::is_cut_off(snapshot, broker.id).then_some(("Isolated", Icon::Cross)),
    };
    let (tone, id) = (if trouble.is_some() { Tone::Bad } else { Tone::Ink }, format!("broker:{}", broker.id));
    let body = if trouble.is_some() { marks::tinted_card(area, tone) } else { marks::card(area) };
    let is_wide = area.width >= 170.0;
    let mut room = area.inset(if is_wide { 12.0 } else { 7.0 }, 0.0);
    let mut item = Item::new(&id).with(body).named(&id, tone).selectable();
    if is_wide || trouble.is_some() {
        let icon = trouble.map_or(Icon::Server, |(_, icon)| icon);
        item = item.with(Part::icon(icon, room.at(0.0, 0.5).offset(6.0, 0.0), 14.0, tone));
        room = room.split_left(14.0, if is_wide { 6.0 } else { 1.0 }).1;
    }
    let name = text(room.at(0.0, 0.5), format!("Broker {}", broker.id)).size(if is_wide { 13.0 } else { 12.0 });
    let name = name.bold().tone(tone).fit(room.width);
    room = room.split_left(name.width(), 2.0).1;
    let replicas: Vec<_> = model.topics.iter().flat_map(|topic| replicas(topic, broker.id)).collect();
    let led = replicas.iter().filter(|(_, role)| *role == Role::Leader).count();
    let is_short = replicas.iter().all(|(number, _)| *number < 100) && model.topics.len() == 1;
    let fits = |pitch: &f32| replicas.len() as f32 * pitch <= room.width && (is_short || *pitch == DOT);
    item = item.with(name);
    if let Some(pitch) = [NUMBERED, DOT].into_iter().find(fits) {
        let at = |index: usize| room.at(1.0, 0.5).offset(-pitch * ((replicas.len() - index) as f32 - 0.5), 0.0);
        item = item.with_all(replicas.iter().enumerate().flat_map(|(index, each)| replica(at(index), pitch, *each)));
    } else {
        let count = text(room.at(1.0, 0.5), format!("leads {led}")).size(12.0).dim().end();
        item = item.with_all((count.width() <= room.width).then_some(count));
    }
    if model.may_command() {
        item.menu = actions::of_broker(snapshot, broker);
    }
    let state = trouble.map(|(word, _)| format!("{word}, ")).unwrap_or_default();
    let (led, followed) = (words::count(led as u64, "partition"), replicas.len() - led);
    item.label(format!("Broker {}: {state}leader of {led}, follower of {followed}", broker.id))
}

fn replica(at: Point, pitch: f32, (number, role): (u32, Role)) -> [Part; 2] {
    let circle = Part::circle(at, pitch / 2.0 - 1.5);
    let (circle, ink) = match role {
        Role::Leader => (circle.fill(Tone::Ink), Tone::Panel),
        Role::InSync => (circle.stroke(Tone::Faint, 1.25), Tone::Dim),
        Role::OutOfSync => (circle.stroke(Tone::Bad, 1.25).dash(Dash::Dashed), Tone::Bad),
    };
    let number = if pitch == NUMBERED { number.to_string() } else { String::new() };
    [circle, text(at, number).size(12.0).bold().middle().tone(ink).into()]
}
