//! The `cluster` view: what is on every broker, and what survives a failure?
//!
//! Racks hold brokers, and brokers hold a tag and a lane for each replica. The leader's tag travels in an election, and a
//! tab under a broker marks the active controller or a coordinator. Producers stand above and consumers below, in their
//! `client.rack` if all have one. As room runs out, partitions lose their rows, tags lose their lanes and then their
//! names, and finally counts replace them.
//!
//! The focus may name a topic or one of its partitions, which hides the other topics. The selected item gets a ring
//! with the id `selected:ID`. The clients and partitions that
//! have the picture's [`viewkit::layout::Attention`] are aggregated last.
//!
//! Layers: `offsets` (log end offsets, keys and record counts), `producers` (always shown in a run without consumers),
//! `coordinators` (the controller, and the transaction and share coordinators), and `rates` (of local
//! fetches, and the cross-rack totals). Where `rates` is named, the headline is about fetch traffic and latency
//! too. `groups` (a box around the members of each group) is drawn only where it is named, or with `coordinators`.
//!
//! The label `zone:N` puts broker N, if it has no `broker.rack`, in a zone that Kafka does not know of.
//!
//! Names and ids: `rack:NAME`, `broker:N`, `topic:T`, `partition:T-N` (on the leader), `replica:T-N@BROKER`,
//! `producer:NAME`, `consumer:NAME`, `controller`, and the coordinators `group:G`, `transaction:ID` and
//! `share:G:BROKER`. An item that stands for several things has all their names.

mod beats;
mod brokers;
mod clients;
mod coordinators;
mod footer;
mod grid;
mod groups;
mod layout;
mod logs;
mod model;
mod routes;
mod rows;
mod seats;
mod summary;
mod tiles;
mod tiling;
mod traffic;
mod wires;

use messages::tr;
use moves::variation;
use picture::{Control, Item, Part, Picture, Tone};
use viewkit::{Definition, Input, header, switches};

use layout::{Layout, Plan};
use model::Model;
use traffic::Traffic;

/// The header, and the least room for 64 brokers. It is less than [`viewkit::SIZE_MIN`], so that the switch between
/// compared runs always has room.
pub const HEIGHT_MIN: f32 = 28.0 + 218.0;

pub const LAYERS: &[&str] = &["offsets", "producers", "coordinators", "rates", "groups"];

pub const DEFINITION: Definition = Definition {
    keeps: beats::keeps,
    beats: beats::beats,
    has_clock: true,
    section: &values::views::cluster::SECTION,
    draw,
    measure,
};

fn draw(input: &Input<'_>) -> Picture {
    header::above(input, Vec::from_iter(source_switch(input)), layers(input), &body)
}

fn measure(input: &Input<'_>) -> f32 {
    let has_switches = source_switch(input).or_else(|| header::details(input, layers(input))).is_some();
    header::measure(input, Plan::fitting(&Model::new(input)).height(), has_switches)
}

fn layers(input: &Input<'_>) -> &'static [&'static str] {
    if input.run().last.groups.is_empty() { &LAYERS[..LAYERS.len() - 1] } else { LAYERS }
}

fn source_switch(input: &Input<'_>) -> Option<Control> {
    let values = [("leader", tr!("Leader")), ("rack", tr!("Same rack"))];
    let label = if input.size.width < 760.0 { tr!("Read from") } else { tr!("Consumers read from") };
    let current = variation::current(input.run().scenario, "fetch_from")?;
    Some(crate::buttons::compact(input, switches::choice(input, "fetch_from", label, &values, &current)?, ""))
}

fn body(input: &Input<'_>) -> Picture {
    let model = Model::new(input);
    let layout = Layout::new(&model);
    let traffic = Traffic::new(&model);
    let mut picture = Picture::new(input.size);
    brokers::draw(&mut picture, &model, &layout);
    tiles::draw(&mut picture, &model, &layout);
    rows::draw(&mut picture, &model, &layout);
    groups::draw(&mut picture, &model, &layout);
    let avatars = clients::draw(&mut picture, &model, &layout, &traffic);
    let wires = wires::draw(&mut picture, &model, &layout, &traffic, &avatars);
    coordinators::draw(&mut picture, &model, &layout, &wires);
    footer::draw(&mut picture, &model, &layout, &traffic);
    // A client draws its own ring.
    input.subject.selection.iter().for_each(|id| ring(&mut picture, id));
    summary::describe(&mut picture, &model, &traffic);
    picture
}

/// Draws a ring around the item with this id, or around the item that stands for it.
fn ring(picture: &mut Picture, id: &str) {
    let named = || picture.items.iter().map(AsRef::as_ref).find(|item: &&Item| item.tone_as(id).is_some());
    let Some(body) = picture.item(id).or_else(named).and_then(|item| item.parts.first()) else { return };
    let radius = if let picture::Shape::Rect(_, radius) = body.shape { radius } else { 4.0 };
    let outline = Part::rect(body.bounds().inset(-2.5, -2.5), radius + 2.5).stroke(Tone::Accent, 2.5);
    let id = format!("selected:{id}");
    if picture.item(&id).is_none() {
        picture.add(Item::new(id).with(outline).floating());
    }
}
