//! Draws the lines (wires) between clients and replicas, with their data rates and the records in flight.

use super::logs;
use engine::NodeId;
use engine::snapshot::BrokerState;
use messages::tr;
use parts::wire::{self, Look};
use picture::{Area, Item, Part, Picture, Point, Shade, Tone, marks, point};
use viewkit::Font;
use viewkit::labels::Space;

use super::layout::Layout;
use super::model::{Client, Model};
use super::routes;
use super::traffic::{self, Flow, Traffic};
use analysis::health;

pub const CROSS_RACK: Tone = Tone::Accent;
/// The maximum number of moving records in one animation step.
const TRAVELING_MAX: usize = 32;
const LABEL_HEIGHT: f32 = 20.0;
const RECORD: f32 = 20.0;

struct Wire<'a> {
    /// An index into [`Model::clients`].
    client: usize,
    flow: &'a Flow,
    route: Vec<Point>,
}

/// Draws the lines between clients and replicas. Returns the space that these lines leave free.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, traffic: &Traffic, avatars: &[Area]) -> Space {
    // Flows with the same route share one wire. The moving records are drawn on top of all wires.
    let mut wires = Vec::<Wire<'_>>::new();
    let mut records = Vec::new();
    let seats = layout.seats.iter().zip(avatars);
    for (client, seat) in seats.flat_map(|(seat, avatar)| seat.clients.iter().map(|client| (*client, *avatar))) {
        for (flow, mut route) in traffic.flows[client].iter().zip(routes::of(model, layout, traffic, (client, seat))) {
            if model.clients[client].is_producer() {
                route.reverse();
            }
            if records.len() < TRAVELING_MAX
                && let Some(event) = flow.moved
            {
                records.push(traveling(model, flow, event, &route));
            }
            if layout.plan.has_wires && wires.iter().all(|other| other.route != route) {
                picture.add(wire(model, &model.clients[client], flow, &route));
                wires.push(Wire { client, flow, route });
            }
        }
    }
    records.into_iter().for_each(|item| picture.add(item));
    let pieces = |wire: &Wire<'_>| Vec::from_iter(wire.route.windows(2).map(|ends| segment(ends[0], ends[1])));

    // With several racks, each client gets a label that says whether its traffic crosses racks.
    let mut labels = Vec::new();
    if model.rack_count() > 1 {
        for own in wires.chunk_by(|one, next| one.client == next.client) {
            let client = own[0].client;
            let channel = layout.channels[usize::from(!model.clients[client].is_producer())];

            // Keep the label away from other clients' lines, because a label that covers two lines seems to join them.
            let others = wires.iter().filter(|other| other.client != client);
            let others = others.filter_map(|other| pieces(other).into_iter().reduce(Area::union));
            let space = Space::new(channel).avoiding(others).avoiding(labels.iter().map(Item::bounds));
            labels.extend(label(model, &traffic.flows[client], own, channel, space));
        }
    }
    labels.into_iter().for_each(|item| picture.add(item));
    Space::unbounded().avoiding(wires.iter().flat_map(pieces))
}

fn segment(from: Point, to: Point) -> Area {
    Area::new(from.x.min(to.x), from.y.min(to.y), (from.x - to.x).abs(), (from.y - to.y).abs()).inset(-4.0, -1.0)
}

fn wire(model: &Model<'_>, client: &Client<'_>, flow: &Flow, route: &[Point]) -> Item {
    let broker = model.brokers[flow.broker].state;
    let name = client.name.into();
    let node = if client.is_producer() { NodeId::Producer { name } } else { NodeId::Consumer { name } };
    let is_cut = health::is_cut(model.run.snapshot, broker.id, node);
    let fails = is_cut || broker.state == BrokerState::Stopped || flow.is_refused(model, client);
    let look = match flow.crosses_racks {
        _ if fails => Look::Cut,
        Some(true) => Look::Accented,
        // Where the question is who serves a client, its wires stand out from those of replication.
        Some(false) if model.shows("rates") => Look::Carrying(Tone::Ink),
        _ => Look::Resting,
    };
    let arrow = wire::part(route.to_vec(), look, true);
    let item = Item::new(format!("wire:{}:{}@{}", client.id, model.name(flow.key), broker.id)).with(arrow);
    item.named(format!("broker:{}:wire", broker.id), Tone::Dim)
}

/// A partition's newest record stands for those that move on a wire.
fn traveling(model: &Model<'_>, flow: &Flow, event: u64, route: &[Point]) -> Item {
    let last = route.len() - 1;
    let tile = logs::tile(model, model.partition(flow.key).and_then(logs::newest));
    let item = Item::new(format!("records:{event}:{}", model.name(flow.key)));
    let item = item.with_all(tile.parts(Area::around(route[last], RECORD, RECORD)));
    item.enters_from(route[0]).via(&route[1..last]).absorbed().floating()
}

/// Returns the label for a client's cross-rack traffic, or for its other traffic if nothing crosses racks.
fn label(model: &Model<'_>, flows: &[Flow], wires: &[Wire<'_>], channel: Area, mut space: Space) -> Option<Item> {
    // The label goes on the widest wire to a broker that is not stopped, and cross-rack wires come first.
    let ends = |wire: &Wire<'_>| (wire.route[0].x, wire.route[wire.route.len() - 1].x);
    let working = wires.iter().filter(|wire| model.brokers[wire.flow.broker].state.state != BrokerState::Stopped);
    let longest = working.max_by_key(|wire| (wire.flow.crosses_racks, (ends(wire).0 - ends(wire).1).abs() as u32))?;
    let client = &model.clients[longest.client];
    let crosses_racks = longest.flow.crosses_racks;
    // A rate is not meaningful if only a few individual records are sent.
    let has_rate = model.shows("rates") || model.run.scenario.producers.iter().any(|spec| spec.workload.is_some());
    let (title, has_rate) = match crosses_racks {
        Some(true) if client.is_producer() => (tr!("Cross-rack produce"), has_rate),
        Some(true) => (tr!("Cross-rack fetch"), has_rate),
        Some(false) if client.is_producer() => (tr!("Local produce"), model.shows("rates")),
        Some(false) => (tr!("Local fetch"), model.shows("rates")),
        None if has_rate && client.rack.is_none() && !client.is_producer() => (tr!("No client.rack"), true),
        None => return None,
    };
    let rate = messages::byte_rate(traffic::total(flows, crosses_racks));
    let wordings = if has_rate { vec![format!("{title} · {rate}"), rate] } else { vec![title.to_owned()] };

    // Use the longest wording that has a free place on the wire or beside it.
    let levels = channel.inset(0.0, LABEL_HEIGHT / 2.0 + 2.0);
    let (from, to) = ends(longest);
    let corner = longest.route.iter().find(|at| channel.inset(0.0, 3.0).contains(**at) && crosses_racks.is_some());
    let y = corner.unwrap_or(&channel.center()).y.clamp(levels.y, levels.bottom());
    let (wording, area) = wordings.iter().find_map(|wording| {
        let width = marks::pill_width(wording, 12.0);
        let on_wire = [0.5, 0.3, 0.7, 0.15, 0.85].map(|share| from + (to - from) * share);
        let beside = [from.max(to) + width / 2.0 + 6.0, from.min(to) - width / 2.0 - 6.0];

        // A label that takes half the channel gets no place, so that a shorter wording is tried.
        let is_short_enough = width < channel.width / 2.0;
        if !is_short_enough {
            return None;
        }
        let places = on_wire.into_iter().chain(beside);
        Some((wording, space.place(places.map(|x| Area::around(point(x, y), width, LABEL_HEIGHT)))?))
    })?;

    // A cross-rack label has the color of its wire.
    let body = Part::rect(area, LABEL_HEIGHT / 2.0);
    let words = Font::SMALL.text(area.center(), wording).middle();
    let item = Item::new(format!("rate:{}", client.id)).inside(&client.id).label(&wordings[0]);
    Some(if crosses_racks == Some(true) {
        let body = body.fill(CROSS_RACK.shade(Shade::Wash)).stroke(CROSS_RACK.shade(Shade::Vivid), 1.0);
        item.with(body).with(words.bold().tone(CROSS_RACK))
    } else {
        item.with(body.fill(Tone::Panel).stroke(Tone::Line, 1.0)).with(words.dim())
    })
}
