//! Describes a group as a frame with its members.

use analysis::groups::Member;
use messages::tr;
use messages::trn;
use parts::Face;
use parts::client::State;
use picture::{Area, Item, ItemId, Picture, Tone};
use viewkit::layout::Attention;
use viewkit::{Find, groups};
use world::{Client, Group, Rank, World};

use super::model::Model;
use super::{barrier, coordinator, menu, status, waits};
use crate::folding;

/// The most members that are drawn. The others are counted.
const DRAWN_MAX: usize = 48;
/// With more members, the title gives their number.
const COUNTED_FROM: usize = 12;

/// The group with its members, which have no tags yet.
pub fn group(model: &Model<'_>, is_only: bool) -> Group {
    let name = model.roster.group;
    let id = ItemId::group(name).to_string();
    let (mut item, mut frame) = groups::frame(model.input, Item::new(&id).named(&id, Tone::Ink), name, is_only, false);
    let count = model.members.len();
    let size = (count > COUNTED_FROM).then(|| trn!(consumers = count, "{consumers} consumer", "{consumers} consumers"));
    frame.note = barrier::note(model).or(frame.note);
    if let Some(size) = size.filter(|_| frame.note.as_ref().is_none_or(|note| note.tone == Tone::Dim)) {
        frame.note = Some(parts::Status::new(size, Tone::Dim));
    }
    if !is_only || coordinator::height(model) == 0.0 {
        item = item.named("coordinator", Tone::Ink);
    }
    let members = clients(model, &id);

    // A picture that plays keeps room for whatever a member may say, and for the button of a countdown.
    let waits = members.iter().flat_map(|member| &member.wait).map(|wait| &wait.wordings[0]);
    let statuses = members.iter().flat_map(|member| &member.status).map(|status| &status.wordings[0]);
    let widest_status = match model.input.subject.options.is_still {
        true => waits.chain(statuses).max_by_key(|words| words.len()).cloned().unwrap_or_default(),
        false if model.input.subject.may_adjust("commands") => {
            [tr!("Blocks the rebalance"), tr!("Skip ahead")].concat()
        }
        false => tr!("Blocks the rebalance").to_owned(),
    };
    Group {
        frame: Some((menu::for_group(item, model), frame)),
        addition: menu::add_button(model),
        members,
        is_reader: true,
        is_subject: true,
        gutter: barrier::width(model),
        widest_status,
        ..Group::default()
    }
}

/// A world that has nothing but one group.
pub fn world(model: &Model<'_>, group: Group) -> World {
    let subject = model.input.subject;
    World {
        groups: vec![group],
        has_controls: subject.may_adjust("commands"),
        is_final: subject.is_final(),
        needs_buttons: viewkit::buttons::are_limited(subject),
        ..World::default()
    }
}

/// Draws the members and their buttons in a line, for a picture that shows the partitions elsewhere.
pub fn draw_strip(picture: &mut Picture, model: &Model<'_>, line: Area) {
    let mut group = group(model, true);
    group.frame = None;
    group.widest_status.clear();
    for member in &mut group.members {
        member.item.parent = None;
        member.wait = None;

        // The accent would pass for the member's own color in the bars.
        member.state = member.state.map(|state| if state == State::New { State::Running } else { state });
    }
    let (button, rest) = line.split_right(group.addition.as_ref().map_or(0.0, |button| button.natural_width()), 8.0);
    let button = Area::around(button.center(), button.width, 28.0);
    let addition = group.addition.take().map(|addition| addition.at(button));
    world(model, group).draw_clients(picture, rest);
    picture.controls.extend(addition);
}

fn clients(model: &Model<'_>, parent: &str) -> Vec<Client> {
    // The faces are chosen among all members at any time, so that each keeps its own.
    let roster = model.roster;
    let subject = model.input.subject;
    let faces = Face::of_all((0..roster.names.len()).map(|place| roster.label(place)));
    let names = Vec::from_iter(model.members.iter().map(|member| roster.names[member.place]));
    let ranks = folding::member_ranks(model.input, &Attention::new(model.input), &names);
    let drawn = folding::lowest(&ranks, DRAWN_MAX);

    let mut clients = Vec::new();
    for (index, member) in model.members.iter().enumerate() {
        let icon = subject.icons.get(names[index]).and_then(|icon| parts::icon(icon));
        let rank = drawn.binary_search(&index).ok().map(|_| ranks[index] as u16);
        let mut client = describe(model, member, Face { icon, ..faces[member.place].clone() }, rank);
        client.item.parent = client.item.label.as_ref().map(|_| parent.to_owned());
        clients.push(client);
    }
    waits::attach(model, &mut clients);
    clients
}

fn describe(model: &Model<'_>, member: &Member<'_>, face: Face, rank: Rank) -> Client {
    let roster = model.roster;
    let id = roster.id(member.place);
    let name = roster.names[member.place];
    let mut client = Client::new(Item::new(&id).named(&id, Tone::Ink), name, roster.label(member.place), face, rank);
    client.has_started = member.has_started;

    // While the future is hidden, a consumer that has not started only reserves its room.
    if rank.is_none() || (!member.has_started && !model.input.shows_future) {
        return client;
    }
    let now = model.input.run().snapshot.consumer(name);
    let look = now.map_or(State::Absent, |now| viewkit::status::look(model.input, now));
    client.state = Some(if look == State::Running && is_new(model, member) { State::New } else { look });
    client.status = status::of(model, member);
    client.is_selected = model.input.subject.selection.as_ref() == Some(&id);

    let consumer = roster.title(member.place);
    let owns = match member.held.len() {
        0 => tr!("{consumer} owns no partition"),
        _ => tr!("{consumer} owns {partitions}", partitions = model.ledger.list(&member.held)),
    };
    let label = match &client.status {
        Some(status) => tr!("{heading}. {detail}", heading = owns, detail = status.wordings[0]),
        None => owns,
    };
    client.item = client.item.label(label).selectable();
    menu::for_member(&mut client, model, member);
    client
}

/// Whether it has joined a running group in the latest change.
fn is_new(model: &Model<'_>, member: &Member<'_>) -> bool {
    let since = model.latest_membership_change();
    let mut changes = model.later_changes().filter(|change| change.time() == since && since >= model.axis.from);
    changes.any(|change| change.kind == crate::ownership::Kind::Joins && change.member == Some(member.place))
}
