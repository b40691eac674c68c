//! The brokers under the strip. The group rests on the leader of its partition, and travels when that changes.

use messages::{tr, trn};
use moves::actions;
use moves::actions::Verb;
use ordering::Order;
use parts::frame::{self, Frame};
use parts::wire::{self, Look};
use parts::{Status, tag};
use picture::{Area, Icon, Item, ItemId, Part, Picture, Tone, point};
use viewkit::layout::Attention;
use viewkit::{Find, Font, Offers, shapes};

use super::{Lookup, LookupPhase};
use crate::folding;

/// The narrowest card.
const CARD_MIN: f32 = 88.0;

/// Adds the brokers that fit, the replicas of the group's partition first, and the arrow to its leader from `slot`.
pub fn draw(picture: &mut Picture, lookup: &Lookup<'_>, area: Area, slot: Area) {
    let replicas = lookup.partition().map_or(&[][..], |partition| &partition.replicas);
    let host = lookup.partition().and_then(|partition| partition.leader.or(replicas.first().copied()));

    // If not all brokers fit, keep the leader, those that have attention and the other replicas. Count the rest.
    let mut ids: Vec<u32> = lookup.input.run().snapshot.brokers.iter().map(|broker| broker.id).collect();
    let total = ids.len();
    let most = (area.width / CARD_MIN) as usize;
    if total > most {
        let attention = Attention::new(lookup.input);
        let rank = |id: u32| folding::rank(&attention, &ItemId::Broker(id));
        ids.order_by_key(|id| if Some(*id) == host { 0 } else { 2 * rank(*id) + u32::from(!replicas.contains(id)) });
        ids.truncate(most);
    }
    ids.order();
    let (note, area) = area.split_bottom(if total > most { 16.0 } else { 0.0 }, 0.0);
    if total > most {
        picture.add(shapes::omitted("brokers", note, &[(total - most, "broker")]));
    }

    // Draw a card for each broker. When the lookup is complete, the group appears on the leader's card.
    let is_found = lookup.phase == LookupPhase::Leader;
    for (index, &id) in ids.iter().enumerate() {
        let card = area.column(index, ids.len(), (area.width * 0.02).min(18.0));
        let is_host = is_found && host == Some(id);
        let content = content_area(card);
        let line = Area::around(point(content.center().x, (card.y + content.y) / 2.0), content.width, 24.0);
        let title = tr!("Broker {id}");
        let offers = Offers::of(lookup.input, |state| actions::broker(state, id));
        let item = ItemId::Broker(id).to_string();
        let rest = offers.place(picture, (&item, &title), &[&[Verb::Kill, Verb::Start]], line, 40.0);
        picture.add(broker(lookup, id, card, rest, is_found && !is_host && replicas.contains(&id)));
        if is_host {
            add_group(picture, lookup, card, slot);
        }
    }

    // Without a coordinator to highlight, lesson text that refers to it highlights all brokers.
    if !is_found || host.is_none() {
        picture.add(Item::new("candidates").with(Part::rect(area, 0.0)).named("coordinator", Tone::Accent));
    }
}

/// The room on a card under the broker's name.
fn content_area(card: Area) -> Area {
    let padding = (card.width / 24.0).min(card.height / 11.0).min(14.0);
    card.inset(padding, padding).split_top((card.height * 0.22).max(22.0), 0.0).1
}

/// A follower's chances in an election, which takes the first in-sync replica of the list. The longest wording is
/// first.
fn follower_role(lookup: &Lookup<'_>, id: u32) -> [String; 3] {
    let may_lead = |other: u32| {
        lookup.is_up(other) && lookup.partition().is_some_and(|it| it.isr.contains(&other) && it.leader != Some(other))
    };
    let next = lookup.partition().and_then(|it| it.replicas.iter().copied().find(|other| may_lead(*other)));
    let partition = lookup.name();
    let (long, short) = if next == Some(id) {
        (tr!("Replica of {partition}, next in line"), tr!("Next in line"))
    } else if may_lead(id) {
        (tr!("Replica of {partition}, in sync"), tr!("In sync"))
    } else if lookup.is_up(id) {
        (tr!("Replica of {partition}, out of sync"), tr!("Out of sync"))
    } else {
        (tr!("Replica of {partition}, offline"), tr!("Offline"))
    };
    [long, short.to_owned(), tr!("Replica").to_owned()]
}

fn broker(lookup: &Lookup<'_>, id: u32, card: Area, title: Area, is_follower: bool) -> Item {
    let name = ItemId::Broker(id).to_string();
    let titles = lookup.input.subject.broker_titles(id);
    let mut frame = Frame { title: titles.to_vec(), icon: Some(Icon::Server), ..Frame::default() };
    let mut label = titles[0].clone();
    if !lookup.is_up(id) {
        let note = Some(Status::new(tr!("Down"), Tone::Bad));
        frame = Frame { note, icon: Some(Icon::Bolt), state: frame::State::Down, ..frame };
        label = tr!("{broker} is down", broker = label);
    }
    let mut item = Item::new(&name).with_all(frame.parts(card, title).0);
    if is_follower {
        let roles = follower_role(lookup, id);
        label = tr!("{heading}. {detail}", heading = label, detail = roles[0]);
        let (tag, line) = places(lookup, card);
        item = item.with_all(tag::parts(tag, &lookup.name(), tag::State::Follower));
        item = item.with(Font::SMALL.centered(line, &roles[1..]).dim());
    }
    item.named(name, Tone::Ink).label(label)
}

/// The places in a broker of the group's partition, and of the line below it.
fn places(lookup: &Lookup<'_>, card: Area) -> (Area, Area) {
    let room = content_area(card);
    let height = if room.height >= 80.0 { tag::HEIGHT } else { tag::LOW };
    let rise = if room.height >= 56.0 { 16.0 } else { 8.0 };
    let tag = Area::around(room.center().offset(0.0, -rise), tag::width(&lookup.name(), height), height);
    (tag, Area { y: tag.bottom() + 2.0, height: 16.0, ..card.inset(2.0, 0.0) })
}

/// The leader of the group's partition is the coordinator. Its tag comes from the strip, along an arrow.
fn add_group(picture: &mut Picture, lookup: &Lookup<'_>, card: Area, slot: Area) {
    let is_led = lookup.leader(lookup.number).is_some();
    let start = slot.at(0.5, 1.0);
    let end = card.at(0.5, 0.0).offset(0.0, -2.0);
    let turn = end.y - 14.0;
    let route = vec![start, point(start.x, turn), point(end.x, turn), end];
    let arrow = wire::part(route, if is_led { Look::Accented } else { Look::Unused }, true);
    picture.add(Item::new("leader").with(Part::rect(slot, 0.0)).with(arrow).cause());

    let (area, line) = places(lookup, card);
    let (state, tone, titles) = match is_led {
        true => (tag::State::Leader, Tone::Accent, [tr!("Group coordinator"), tr!("Coordinator")]),
        false => (tag::State::Harmed, Tone::Bad, [tr!("No coordinator"), tr!("Down")]),
    };
    let mut item = Item::new("coordinator").with_all(tag::parts(area, &lookup.name(), state));
    item = item.with(Font::SMALL_BOLD.centered(line, &titles).tone(tone));

    // Only a running coordinator knows the group's state and its members.
    let below = line.moved(0.0, line.height);
    if let Some(group) = lookup.input.run().snapshot.group(lookup.group).filter(|_| is_led && card.holds(below)) {
        let members = trn!(members = group.members.len(), "{members} member", "{members} members");
        let wordings = [format!("{} · {members}", group.state.name()), members, String::new()];
        item = item.with(Font::SMALL.centered(below, &wordings).dim());
    }
    let item = item.named("coordinator", tone).label(titles[0]);
    picture.add(item.enters_from(slot.center()).via([point(end.x, turn)]).floating());
}
