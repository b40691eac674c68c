//! The tabs under a broker that is the active controller or a coordinator.

use picture::Shade;
use std::collections::BTreeMap;

use messages::tr;
use picture::{Action, Area, Item, ItemId, Part, Picture, Tone, ViewChange};
use viewkit::labels::Space;
use viewkit::{Font, gap};

use super::layout::Layout;
use super::model::Model;

const GAP: f32 = gap::TIGHT;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Controller,
    Group,
    Transaction,
    Share,
}

/// A role of a broker, and the groups or transactional ids that it has that role for.
type Tab<'a> = (Kind, &'a [&'a str]);

impl Kind {
    /// The longest first.
    fn titles(self) -> [&'static str; 4] {
        match self {
            Kind::Controller => [tr!("Controller"), tr!("Controller"), tr!("Ctrl" as "controller"), "C"],
            Kind::Group => [tr!("Group coordinator"), tr!("Group coord."), tr!("Group"), "G"],
            Kind::Transaction => [tr!("Transaction coordinator"), tr!("Txn coord."), tr!("Txn"), "T"],
            Kind::Share => [tr!("Share coordinator"), tr!("Share coord."), tr!("Share" as "coordinator"), "S"],
        }
    }

    fn id(self, name: &str, broker: u32) -> String {
        match self {
            Kind::Controller => "controller".to_owned(),
            Kind::Group => ItemId::group(name).to_string(),
            Kind::Transaction => format!("transaction:{name}"),
            Kind::Share => format!("share:{name}:{broker}"),
        }
    }
}

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, space: &Space) {
    // Find the broker that hosts each role.
    let state = model.run.snapshot;
    let mut hosts = ordering::map([((Kind::Controller, "", None), analysis::cluster::controller(model.run.present()))]);
    hosts.extend(state.group_offsets.iter().map(|of| ((Kind::Group, &*of.group, None), of.coordinator)));
    hosts.extend(state.groups.iter().map(|of| ((Kind::Group, &*of.group, None), of.coordinator)));
    hosts
        .extend(state.transactions.iter().map(|of| ((Kind::Transaction, &*of.transactional_id, None), of.coordinator)));
    // Each partition of a share group has its own coordinator.
    hosts.extend(state.share_partitions.iter().map(|of| ((Kind::Share, &*of.group, of.coordinator), of.coordinator)));
    hosts.retain(|(kind, ..), _| *kind == Kind::Group || model.shows("coordinators"));

    // Each broker gets one tab for each kind of role that it hosts.
    for (broker, card) in model.brokers.iter().zip(&layout.cards) {
        let mut roles: BTreeMap<Kind, Vec<&str>> = BTreeMap::new();
        for ((kind, name, _), _) in hosts.iter().filter(|(_, host)| **host == Some(broker.state.id)) {
            roles.entry(*kind).or_default().push(name);
        }
        let tabs: Vec<Tab<'_>> = roles.iter().map(|(kind, names)| (*kind, &names[..])).collect();
        let row = Area::new(card.x, card.bottom(), card.width, layout.tab).inset(3.0, 0.0);
        for (tab, place) in tabs.iter().zip(places(&tabs, row, space)) {
            let item = item(model, *tab, broker.state.id);
            // Without room for a tab, the role is still there for screen readers and rings.
            picture.add(if row.height > 0.0 {
                item.with_all(place)
            } else {
                Item { click: None, ..item }.with(Part::rect(*card, 4.0))
            });
        }
    }
}

/// The shapes of tabs in a row, with the longest titles that fit. They keep clear of wires if they can, because
/// records would seem to pass through the coordinator.
fn places(tabs: &[Tab<'_>], row: Area, space: &Space) -> Vec<[Part; 2]> {
    // A form is an index into a kind's titles, so a higher form is shorter.
    let title = |(kind, names): &Tab<'_>, form: usize| match names.len() {
        count @ 2.. if form < 3 => format!("{} ×{count}", kind.titles()[form]),
        _ => kind.titles()[form].to_owned(),
    };
    let width = |tab: &Tab<'_>, form| Font::SMALL.width(&title(tab, form)) + 8.0 + GAP;
    let total = |form| tabs.iter().map(|tab| width(tab, form)).sum::<f32>();

    // Try the two longest forms at several positions between the wires, and otherwise center the row.
    let clear_of_wires = |form| {
        let slack = row.width - total(form);
        let areas =
            [0.5, 0.75, 0.25, 1.0, 0.0].map(|share| Area { x: row.x + slack * share, width: total(form), ..row });
        let area = areas.into_iter().find(|area| slack >= 0.0 && space.is_free(*area))?;
        Some((form, area.center().x))
    };
    let centered = || ((0..3).find(|form| total(*form) <= row.width).unwrap_or(3), row.center().x);
    let (form, center) = (0..2).find_map(clear_of_wires).unwrap_or_else(centered);

    // The tabs shrink if even the shortest titles are too wide.
    let scale = (row.width / total(form)).min(1.0);
    let mut x = center - (total(form) * scale - GAP) / 2.0;
    let place = |tab: &Tab<'_>| {
        let area = Area { x, width: width(tab, form) * scale - GAP, ..row };
        x = area.right() + GAP;
        let title = Font::SMALL.text(area.center(), title(tab, form)).middle().fit(area.width);
        [
            Part::rect(area.inset(0.0, 1.0), area.height / 2.0).fill(Tone::Accent.shade(Shade::Wash)),
            title.tone(Tone::Accent).into(),
        ]
    };
    tabs.iter().map(place).collect()
}

/// Clicks select the tab's groups or transactional ids in turn, and then clear the selection.
fn item(model: &Model<'_>, (kind, names): Tab<'_>, broker: u32) -> Item {
    let target = |name: &&str| if kind == Kind::Share { Kind::Group } else { kind }.id(name, broker);
    let selected = names.iter().position(|name| Some(target(name)) == model.input.subject.selection);
    let next = &names[selected.map_or(0, |index| (index + 1).min(names.len() - 1))];
    let mut item = Item::new(kind.id(names[0], broker)).inside(ItemId::Broker(broker));
    item.names = names.iter().map(|name| (kind.id(name, broker), Tone::Ink)).collect();
    let names = messages::list_at_most(names, 8);
    let label = match kind {
        Kind::Controller => return item.label(tr!("Active controller")),
        Kind::Group => tr!("Group coordinator of {names}"),
        Kind::Transaction => tr!("Transaction coordinator of {names}"),
        Kind::Share => tr!("Share coordinator of {names}"),
    };
    item.on_click(Action::View(ViewChange::Select(target(next)))).label(label)
}
