//! The brokers under the strip. The group rests on the leader of its partition, and travels when that changes.

use messages::{tr, trn};
use moves::actions;
use moves::actions::Verb;
use ordering::Order;
use picture::{Area, Dash, Icon, Item, ItemId, Part, Picture, Tone, marks, point};
use viewkit::layout::Attention;
use viewkit::{Find, Font, Offers, font_size, shapes};

use super::{Lookup, LookupPhase};
use crate::folding;
use crate::ownership::unowned;

/// The narrowest card.
const CARD_MIN: f32 = 88.0;

/// The color of a broker and of the partitions that it leads. Blue is left to the group, and red to trouble.
pub fn tone(broker: u32) -> Tone {
    const ORDER: [u8; 6] = [7, 2, 1, 3, 6, 5];
    Tone::Series(ORDER[broker as usize % ORDER.len()])
}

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
        picture.add(broker(lookup, id, card, rest.width, is_found && !is_host && replicas.contains(&id)));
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
    let partition = viewkit::names::short_partition(lookup.number as u32);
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

fn broker(lookup: &Lookup<'_>, id: u32, card: Area, title_room: f32, is_follower: bool) -> Item {
    let name = ItemId::Broker(id).to_string();
    let is_up = lookup.is_up(id);
    let content_area = content_area(card);
    let (tone, icon) = if is_up { (tone(id), Icon::Server) } else { (Tone::Bad, Icon::Bolt) };
    let body = if is_up {
        marks::tinted_card(card, tone)
    } else {
        Part::rect(card, 12.0).stroke(tone, 1.5).dash(Dash::Dashed)
    };
    let at = point(content_area.x + 9.0, (card.y + content_area.y) / 2.0);
    let size = if card.width < 160.0 { 13.0 } else { 15.0 };
    let [long, short] = lookup.input.subject.broker_titles(id);
    let titles = [if is_up { long.clone() } else { tr!("{broker} is down", broker = long) }, long, short];
    let title = Font::bold(size).fit(at.offset(12.0, 0.0), &titles, title_room - 20.0).tone(tone);
    let roles = follower_role(lookup, id);
    let role = Font::BODY.fit(content_area.center(), &roles, content_area.width - 4.0).dim().middle();
    let outline = Part::rect(content_area, 9.0).stroke(Tone::Faint, 1.0).dash(Dash::Dashed);
    let replica = is_follower.then(|| [outline, role.into()]).into_iter().flatten();
    let item = Item::new(&name).with(body).with(Part::icon(icon, at, 15.0, tone)).with(title).with_all(replica);
    item.named(name, tone).label(&titles[0])
}

fn add_group(picture: &mut Picture, lookup: &Lookup<'_>, card: Area, slot: Area) {
    let content_area = content_area(card);
    let is_led = lookup.leader(lookup.number).is_some();
    let tone = if is_led { Tone::Accent } else { Tone::Bad };

    // An arrow leads from the group's partition to the broker. It is dotted if the partition has no running leader.
    let start = slot.at(0.5, 1.0);
    let end = card.at(0.5, 0.0).offset(0.0, -2.0);
    let turn = start.y + (end.y - start.y) * 0.4;
    let route = [start, point(start.x, turn), point(end.x, turn), end];
    let dash = if is_led { Dash::Solid } else { Dash::Dotted };
    picture.add(Item::new("leader").with(Part::rect(slot, 0.0)).with(Part::arrow(route, tone, 2.0).dash(dash)).cause());

    // Only a running coordinator knows the group's state and its members.
    let group = lookup.input.run().snapshot.group(lookup.group);
    let status = if is_led && let Some(group) = group {
        let members = trn!(members = group.members.len(), "{members} member", "{members} members");
        [format!("{} · {members}", group.state.name()), members, String::new()]
    } else {
        [String::new(), String::new(), String::new()]
    };
    let titles = if is_led {
        [tr!("Group coordinator"), tr!("Coordinator"), tr!("Leader")]
    } else {
        [tr!("No coordinator"), tr!("Down"), tr!("Down")]
    };

    // Fit the text to the box. Only a tall box has room for the icon.
    let room = content_area.width - 6.0;
    let is_tall = content_area.height >= 76.0;
    let size = if room >= 170.0 && content_area.height >= 42.0 { font_size::TITLE } else { font_size::SMALL };
    let at = content_area.center().offset(0.0, if is_tall { 4.0 } else { -8.0 });
    let title = Font::bold(size).fit(at, &titles, room);
    let status = Font::SMALL.fit(at.offset(0.0, size + 4.0), &status, room);
    let sign = Part::icon(if is_led { Icon::Crown } else { Icon::Cross }, at.offset(0.0, -24.0), 22.0, Tone::Panel);

    // The box enters from the partition, along the arrow. It is striped if there is no coordinator.
    let [body, stripes] = unowned(content_area, 9.0);
    let item = Item::new("coordinator").with(body.fill(tone)).with(stripes.opacity(if is_led { 0.0 } else { 0.2 }));
    let item = item.with(sign.opacity(if is_tall { 1.0 } else { 0.0 }));
    let item = item.with_all([title, status].map(|line| line.middle().tone(Tone::Panel))).named("coordinator", tone);
    picture.add(item.enters_from(slot.center()).via([point(end.x, turn)]).floating().label(titles[0]));
}
