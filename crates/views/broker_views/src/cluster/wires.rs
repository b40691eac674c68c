//! Wires between clients and the replicas that they use, the rates on them, and the records that travel.

use engine::NodeId;
use engine::snapshot::BrokerState;
use picture::{Area, Dash, Item, Part, Picture, Point, Shade, Tone, marks, point, text};
use viewkit::font_size;

use super::layout::{ClientPlace, Layout};
use super::model::{Client, Model};
use super::traffic::{self, Flow, Traffic};
use super::{coordinators, curves};

pub const CROSS_RACK: Tone = Tone::Series(1);
/// The most clients with wires, and the most pairs of such a client and a broker. Marked clients always get wires.
const LANES_MAX: usize = 6;
const PAIRS_MAX: usize = 18;
/// A producer writes to most leaders, so unless it has a rack, it gets wires only among this many clients.
const FEW_CLIENTS: usize = 3;
/// Records in motion in one beat.
const DOTS_MAX: usize = 32;
const LABEL_HEIGHT: f32 = 20.0;

/// Where the wires of one client run.
#[derive(Clone, Copy)]
struct Lane {
    y: f32,
    /// From -0.5 to 0.5: keeps the wires of different clients apart where they leave a tile.
    shift: f32,
}

/// Returns the room that the wires take.
pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout, traffic: &Traffic) -> Vec<Area> {
    let wired = &layout.wired;
    let (mut labelled, mut dots, mut segments) = (Vec::new(), Vec::new(), Vec::new());
    for (place, &index) in layout.clients.iter().flat_map(|place| place.clients.iter().map(move |index| (place, index)))
    {
        let (client, flows) = (&model.clients[index], &traffic.flows[index]);
        let lane = layout.channel.zip(wired.iter().position(|other| *other == index)).map(|(channel, nth)| {
            let share = if layout.diagram.is_some() { 0.5 } else { (nth as f32 + 0.5) / wired.len() as f32 };
            Lane { y: channel.y + (channel.height - 10.0) * share + 2.0, shift: share - 0.5 }
        });
        let mut drawn: Vec<(&Flow, Vec<Point>)> = Vec::new();
        for flow in flows.iter().filter(|flow| lane.is_some() || flow.moved.is_some()) {
            let curved =
                layout.diagram.as_ref().and_then(|it| curves::route(model, it, traffic, (index, place.area), flow));
            let mut route = curved.unwrap_or_else(|| route(model, layout, flow, place.area, lane));
            if client.is_producer() {
                route.reverse();
            }
            if let Some(event) = flow.moved.filter(|_| dots.len() < DOTS_MAX) {
                dots.push(dot(format!("records:{event}:{}", model.name(flow.key)), &route, model.tone(flow.key)));
            }
            if lane.is_some() && drawn.iter().all(|(_, other)| *other != route) {
                picture.add(wire(model, client, flow, &route));
                segments.extend(route.windows(2).map(|ends| (index, segment(ends[0], ends[1]))));
                drawn.push((flow, route));
            }
        }
        let is_in_channel = layout.diagram.is_none() || !client.is_producer();
        if let Some((lane, channel)) = lane.zip(layout.channel).filter(|_| is_in_channel && model.rack_count() > 1) {
            let room = Area::around(point(channel.center().x, lane.y), channel.width, LABEL_HEIGHT);
            let mut room = Area { y: room.y.min(channel.bottom() - LABEL_HEIGHT - 10.0).max(channel.y), ..room };
            if let Some(rack) = place.rack.filter(|_| flows.iter().all(|flow| flow.crosses_racks == Some(false))) {
                (room.x, room.width) = (layout.grid.frames[rack].x, layout.grid.frames[rack].width);
            }
            labelled.push((index, drawn, room));
        }
    }
    dots.into_iter().for_each(|item| picture.add(item));
    let mut labels = Vec::new();
    for (index, drawn, room) in labelled {
        // A label on another client's wire would seem to join the two.
        let others = segments.iter().filter(|(client, _)| *client != index).map(|(_, area)| area);
        let taken: Vec<Area> = others.chain(&labels).copied().collect();
        if let Some(label) = label(model, &model.clients[index], &traffic.flows[index], &drawn, room, &taken) {
            labels.push(label.bounds());
            picture.add(label);
        }
    }
    segments.into_iter().map(|(_, area)| area).collect()
}

fn segment(from: Point, to: Point) -> Area {
    Area::new(from.x.min(to.x), from.y.min(to.y), (from.x - to.x).abs(), (from.y - to.y).abs()).inset(-4.0, -1.0)
}

/// The clients that get wires, as indexes into [`Model::clients`].
pub fn wired_clients(model: &Model<'_>, places: &[ClientPlace]) -> Vec<usize> {
    let single = |place: &ClientPlace| (place.is_wired && place.clients.len() == 1).then(|| place.clients[0]);
    let lanes = (PAIRS_MAX / model.brokers.len().max(1)).clamp(1, LANES_MAX);
    let few = if model.is_still { lanes } else { FEW_CLIENTS.min(lanes) };
    let are_few = model.clients.len() <= few && (model.is_still || model.rack_count() < 2);
    let has_room = are_few || model.clients.iter().all(Client::is_producer);
    let is_wanted = |client: &Client<'_>| has_room || !client.is_producer() || client.rack.is_some();
    let candidates = || places.iter().filter_map(single);
    let wanted: Vec<usize> = candidates().filter(|index| is_wanted(&model.clients[*index])).take(lanes).collect();
    candidates().filter(|index| wanted.contains(index) || model.is_marked(&model.clients[*index].id)).collect()
}

/// From the replica to the client. It starts at the card if other tiles are in the way, and goes around other cards.
fn route(model: &Model<'_>, layout: &Layout, flow: &Flow, client: Area, lane: Option<Lane>) -> Vec<Point> {
    let (grid, shift) = (&layout.grid, lane.map_or(0.0, |lane| lane.shift));
    let card = grid.cards[flow.broker];
    let tile = layout.tile(model, flow.broker, flow.key);
    let source = tile.filter(|tile| tile.height > card.height / 2.0 && tile.height >= 40.0).unwrap_or(card);
    let mut route = vec![source.at(0.5 + shift * 0.5, 1.0).offset(0.0, 1.0)];
    let Some(lane) = lane else { return vec![route[0], client.at(0.5, 0.0)] };
    let above_client = route[0].x.clamp(client.x + 16.0, client.right() - 16.0);
    if (above_client - route[0].x).abs() < source.width / 4.0 {
        route[0].x = above_client;
    }
    if grid.cards.iter().any(|other| other.x == card.x && other.y > card.y) {
        let (x, y) = (card.right() + grid.spacing.gap / 2.0, card.bottom() + grid.tab * 0.6 + grid.spacing.gap / 2.0);
        let own = tile.filter(|_| coordinators::give_way(model)).map(|tile| tile.center().x);
        let start = point(own.unwrap_or(card.right() - 12.0), card.bottom() + 1.0);
        route = vec![start, point(start.x, y), point(x, y)];
    }
    let (x, reach) = (route[route.len() - 1].x, client.inset(16.0, 0.0));
    // Wires that cross racks arrive further out than local ones.
    let reach = if flow.crosses_racks == Some(false) { reach.inset(10.0, 0.0) } else { reach };
    let end = match x {
        _ if (client.x + 12.0..client.right() - 12.0).contains(&x) => x,
        _ => x.clamp(reach.x, reach.right()),
    };
    if end != x {
        route.extend([point(x, lane.y), point(end, lane.y)]);
    }
    route.push(point(end, client.y - 2.0));
    route
}

fn wire(model: &Model<'_>, client: &Client<'_>, flow: &Flow, route: &[Point]) -> Item {
    let broker = model.brokers[flow.broker].state;
    let is_end = |node: &NodeId| match node {
        NodeId::Broker { id } => *id == broker.id,
        NodeId::Producer { name } | NodeId::Consumer { name } => **name == *client.name,
        _ => false,
    };
    let fails = model.is_cut(&is_end) || broker.state == BrokerState::Stopped || flow.is_refused(model, client);
    let arrow = match flow.crosses_racks {
        _ if fails => Part::arrow(route, Tone::Bad, 1.5).dash(Dash::Dashed),
        Some(true) => Part::arrow(route, CROSS_RACK, 2.5),
        _ if model.is_still => Part::arrow(route, Tone::Dim, 1.5),
        _ => Part::arrow(route, Tone::Faint, 1.25),
    };
    Item::new(format!("wire:{}:{}@{}", client.id, model.name(flow.key), broker.id)).with(arrow)
}

fn dot(id: String, route: &[Point], tone: Tone) -> Item {
    let last = route.len() - 1;
    let body = Part::circle(route[last], 4.0).fill(tone).stroke(tone.shade(Shade::Soft), 2.0);
    Item::new(id).with(body).enters_from(route[0]).via(&route[1..last]).cause()
}

/// The rate of a client's cross-rack wires, on the longest of them, or else the rate of its other wires.
fn label(
    model: &Model<'_>,
    client: &Client<'_>,
    flows: &[Flow],
    wires: &[(&Flow, Vec<Point>)],
    room: Area,
    taken: &[Area],
) -> Option<Item> {
    let ends = |route: &[Point]| (route[0].x, route[route.len() - 1].x);
    let working = wires.iter().filter(|(flow, _)| model.brokers[flow.broker].state.state != BrokerState::Stopped);
    let spans = working.map(|(flow, route)| (flow.crosses_racks, ends(route)));
    let (crosses_racks, (from, to)) = spans.max_by_key(|(crosses, (from, to))| (*crosses, (from - to).abs() as u32))?;
    let rate = units::byte_rate(traffic::total(flows, crosses_racks));
    let verb = if client.is_producer() { "produce" } else { "fetch" };
    let has_rate = !model.is_still || model.shows("rates");
    let (title, tone) = match crosses_racks {
        Some(true) if !has_rate => (format!("Cross-rack {verb}"), CROSS_RACK),
        Some(true) => (format!("Cross-rack {verb} · {rate}"), CROSS_RACK),
        Some(false) if !model.shows("rates") => (format!("Local {verb}"), Tone::Dim),
        Some(false) => (format!("Local {verb} · {rate}"), Tone::Dim),
        None if has_rate && client.rack.is_none() && !client.is_producer() => {
            (format!("No client.rack · {rate}"), Tone::Dim)
        }
        None => return None,
    };
    let xs = wires.iter().flat_map(|(_, route)| route).map(|at| at.x);
    let (left, right) = (xs.clone().fold(from, f32::min), xs.fold(from, f32::max));
    let place = |wording: &str| {
        let width = marks::pill_width(wording, 12.0);
        let on_wire = [0.5, 0.3, 0.7, 0.15, 0.85].map(|share| from + (to - from) * share - width / 2.0);
        let beside = [left - width - 6.0, right + 6.0, on_wire[0]];
        let places: &[f32] = if crosses_racks == Some(false) { &beside } else { &on_wire };
        let mut places = places.iter().map(|&x| Area { x, width, ..room });
        let is_free = |area: &Area| room.holds(*area) && taken.iter().all(|other| !other.overlaps(*area));
        places.find(is_free).filter(|_| crosses_racks == Some(false) || width < room.width / 2.0)
    };
    let (wording, area) = [&title, &rate]
        .into_iter()
        .take(1 + usize::from(has_rate))
        .find_map(|wording| Some((wording, place(wording)?)))?;
    let (body, words) =
        (Part::rect(area, LABEL_HEIGHT / 2.0), text(area.center(), wording).size(font_size::SMALL).middle().tone(tone));
    let item = Item::new(format!("rate:{}", client.id)).inside(&client.id).label(&title);
    Some(match crosses_racks {
        Some(true) => {
            item.with(body.fill(tone.shade(Shade::Tint)).stroke(tone.shade(Shade::Vivid), 1.0)).with(words.bold())
        }
        _ => item.with(body.fill(Tone::Panel).stroke(Tone::Line, 1.0)).with(words),
    })
}
