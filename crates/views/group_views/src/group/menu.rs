//! What a user can do to the group and to each of its members.

use analysis::groups::Member;
use messages::tr;
use moves::actions;
use moves::actions::Verb;
use picture::{Action, ButtonStyle, ButtonVariant, Control, ControlKind, Item};
use viewkit::buttons::is_listed;
use viewkit::{Offers, Press, verb_entry};
use world::Client;

use super::model::Model;
use crate::ownership::{self, Aspect};

/// With more members than this, only the selected one has a menu.
const MENUS_MAX: usize = 24;
/// A group can grow to two consumers more than it has partitions, within these bounds.
const MEMBERS_MAX: (usize, usize) = (8, 24);

fn add_member(model: &Model<'_>) -> Option<Action> {
    let topic = model.ledger.rows.first().map_or("", |row| &row.partition.topic);
    let offers = Offers::of(model.input, |state| vec![actions::add_consumer(state, model.roster.group, topic)]);
    let action = offers.action(Verb::AddConsumer)?;
    let most = (model.ledger.count() + 2).clamp(MEMBERS_MAX.0, MEMBERS_MAX.1);
    let is_full = model.members.iter().filter(|member| !member.has_departed()).count() >= most;
    let reason = || tr!("This view supports up to {consumers} consumers. Remove a consumer first.", consumers = most);
    Some(if is_full { Action::Refuse(reason()) } else { action })
}

pub fn add_button(model: &Model<'_>) -> Option<Control> {
    let action = add_member(model).filter(|_| is_listed(model.input.subject, Verb::AddConsumer))?;
    let kind = ControlKind::Button(action, ButtonStyle::text(tr!("+ Consumer"), ButtonVariant::Link));
    Some(
        Control::new(format!("add:{}", model.roster.group), Verb::AddConsumer.label(), kind)
            .named(Press::of(Verb::AddConsumer)),
    )
}

/// The item of the group or of its coordinator, with a menu to add a member and to show another aspect.
pub fn for_group(mut item: Item, model: &Model<'_>) -> Item {
    item = add_member(model).into_iter().fold(item, |item, action| item.offers(verb_entry(Verb::AddConsumer, action)));
    let subject = model.input.subject;
    let others =
        Aspect::ALL.into_iter().filter(|aspect| subject.may_adjust("focus") && *aspect != ownership::aspect(subject));
    others.fold(item, |item, aspect| {
        let (press, label) = match aspect {
            Aspect::Ownership => (Press::SHOW_OWNERSHIP, tr!("Show ownership over time")),
            Aspect::Coordinator => (Press::SHOW_COORDINATOR, tr!("Show how the coordinator is found")),
            Aspect::Load => (Press::SHOW_LOAD, tr!("Show the load of each member")),
            Aspect::Protocols => (Press::SHOW_PROTOCOLS, tr!("Show what each member supports")),
        };
        item.offers(press.entry(label, ownership::show(aspect, model.roster.group)))
    })
}

/// What can be done to a member. Seeks and commits belong to the topic view, which draws offsets.
fn offers(model: &Model<'_>, member: &Member<'_>) -> Offers {
    Offers::of(model.input, |state| {
        let mut offers = actions::consumer(state, model.roster.names[member.place]);
        offers.retain(|offer| !matches!(offer.verb, Verb::Rewind | Verb::SeekToEnd | Verb::CommitOffsets));
        let is_moot = |verb: Verb| member.is_leaving() && !matches!(verb, Verb::Crash | Verb::Unfreeze | Verb::Restart);
        for offer in offers.iter_mut().filter(|offer| is_moot(offer.verb)) {
            offer.commands = Err(tr!("This consumer is already leaving."));
        }
        offers
    })
}

/// A menu of the ways to restart a stopped member with other assignors or another protocol.
pub fn migrations(model: &Model<'_>, member: &Member<'_>) -> Option<Control> {
    let entries = if member.client.has_ended() { offers(model, member).menu() } else { Vec::new() };
    let item = model.roster.id(member.place);
    let title = model.roster.title(member.place);
    let style = ButtonStyle::text(tr!("Restart with"), ButtonVariant::Primary);
    (entries.len() > 1).then(|| {
        Control::new(
            format!("{item}/migrate"),
            tr!("Restart with: {consumer}", consumer = title),
            ControlKind::Menu(entries, style),
        )
        .named(Press::MENU.on(&item))
    })
}

/// Gives a member its menu, and buttons for the most common actions.
pub fn for_member(client: &mut Client, model: &Model<'_>, member: &Member<'_>) {
    if !member.has_started || (model.members.len() > MENUS_MAX && !client.is_selected) {
        return;
    }
    let subject = model.input.subject;
    let offers = offers(model, member);
    client.item = offers.attach(client.item.clone());

    // A lesson that lists the pause first gives it the whole room.
    let first_listed = subject.options.buttons.iter().flatten().next();
    let pairs: &[[Verb; 2]] = match first_listed.is_some_and(|written| Press::of(Verb::StopPolling).begins(written)) {
        true => &[[Verb::StopPolling, Verb::ResumePolling]],
        false => &[[Verb::Leave, Verb::Unfreeze], [Verb::Crash, Verb::Restart]],
    };
    let listed = pairs.iter().filter(|verbs| verbs.iter().any(|verb| is_listed(subject, *verb)));
    let title = model.roster.title(member.place);
    client.buttons = listed.filter_map(|verbs| offers.button(&client.item.id, &title, verbs)).collect();
}
