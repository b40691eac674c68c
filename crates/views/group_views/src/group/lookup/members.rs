//! Draws the group's consumers in the picture of the coordinator lookup.

use messages::{tr, trn};
use moves::actions::has_ended;
use parts::Face;
use parts::client::{self, State};
use picture::Tone;
use picture::{Area, Item, Picture};
use viewkit::{Font, gap};

use super::{Lookup, LookupPhase};
use crate::ownership::Roster;

/// Draws the consumers' name or count, and a note that says which broker receives their heartbeats and commits.
pub fn draw(picture: &mut Picture, lookup: &Lookup<'_>, line: Area) {
    let run = lookup.input.run();
    let roster = Roster::new(lookup.group, [(run.scenario, run.last)], lookup.input.subject);

    // Name a single consumer, or count several. Draw nothing if no title fits.
    let (id, titles) = match roster.names.len() {
        0 => return,
        1 => (roster.id(0), [roster.title(0), roster.label(0).to_owned()]),
        count => (
            "consumers".to_owned(),
            [
                trn!(consumers = count, "{consumers} consumer", "{consumers} consumers"),
                trn!(clients = count, "{clients} client", "{clients} clients"),
            ],
        ),
    };
    let width = |title: &str| line.height + gap::MEDIUM + Font::BODY_BOLD.width(title);
    let Some(title) = titles.iter().find(|title| width(title) <= line.width) else { return };

    // The consumers know their coordinator only after the last phase of the lookup.
    let is_running = run.snapshot.consumers.iter().any(|it| roster.names.contains(&&*it.name) && !has_ended(it));
    let coordinator = if lookup.phase == LookupPhase::Leader { lookup.leader(lookup.number) } else { None };
    let (long, short) = match coordinator {
        _ if !is_running => (tr!("Not running").to_owned(), String::new()),
        Some(broker) => (tr!("Heartbeats and commits go to broker {broker}"), tr!("Uses broker {broker}")),
        None => (tr!("Looking for the coordinator with FindCoordinator").to_owned(), tr!("Searching").to_owned()),
    };

    // Draw the first member's avatar, the title, and the longest note that fits beside it.
    let (avatar, rest) = line.split_left(line.height, gap::MEDIUM);
    let (name, rest) = rest.split_left(Font::BODY_BOLD.width(title), gap::MEDIUM);
    let face = Face::of_all([roster.label(0)]).remove(0);
    let state = if is_running { State::Running } else { State::Absent };
    let item = Item::new(&id).with_all(client::avatar(&face, avatar.center(), line.height / 2.0, state, None));
    let item = item.with(Font::BODY_BOLD.left(name, &[title]));
    let item = item.with(Font::BODY.left(rest, &[long.as_str(), short.as_str(), ""]).dim()).named(id, Tone::Ink);
    picture.add(item.label(tr!("{heading}. {detail}", heading = titles[0], detail = long)));
}
