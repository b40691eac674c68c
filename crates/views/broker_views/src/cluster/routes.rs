//! Routes the lines (wires) that connect clients to replicas in the cluster view.

use super::tiles::Places;
use picture::{Area, Point, curve, point};

use super::layout::Layout;
use super::model::{Model, PartitionKey};
use super::tiling::Tiling;
use super::traffic::{Flow, Traffic};

/// Returns the points of each line that connects a client's avatar to a replica that the client uses.
pub fn of(model: &Model<'_>, layout: &Layout, traffic: &Traffic, (client, seat): (usize, Area)) -> Vec<Vec<Point>> {
    let is_producer = model.clients[client].is_producer();
    let flows = &traffic.flows[client];
    if !layout.plan.has_wires {
        return flows.iter().map(|flow| vec![layout.cards[flow.broker].at(0.5, 1.0), seat.at(0.5, 0.0)]).collect();
    }

    // Clients of one kind that use the same replicas and have no racks share one horizontal line.
    let peers = Vec::from_iter((0..model.clients.len()).filter(|it| model.clients[*it].is_producer() == is_producer));
    let ends = |index: usize| traffic.flows[index].iter().map(|flow| (flow.key, flow.broker));
    let has_racks = peers.iter().any(|peer| model.clients[*peer].rack.is_some());
    let shares_bus = peers.len() > 1 && !has_racks && peers.iter().all(|peer| ends(*peer).eq(ends(client)));
    let (edge, end) =
        if is_producer { (layout.brokers.y, seat.bottom()) } else { (layout.brokers.bottom(), seat.y - 2.0) };

    // Each line leaves the cluster at its port, and then crosses the channel to the client's card.
    let route = |flow: &Flow| {
        let mut route = exit(model, layout, flow, is_producer, &|| track(model, traffic, &peers, flow));
        let port = point(route[route.len() - 1].x, edge);
        let x = seat.center().x;
        if shares_bus {
            // Repeating a point prevents the corner from being rounded, so the wires merge into one line.
            route.extend([port.x, port.x, x, x].map(|x| point(x, (edge + end) / 2.0)));
        } else if has_racks {
            // Each client's line runs at another height, so that the labels do not overlap.
            let level = (peers.partition_point(|peer| *peer < client) as f32 + 0.5) / peers.len() as f32;
            route.extend([port.x, x].map(|x| point(x, edge + (end - edge) * level * 0.8)));
        } else {
            let neck = point(x, end - if is_producer { -1.0 } else { 7.0 });
            let bend = (end - edge) * 0.35;
            route.extend(curve([port, port.offset(0.0, bend), neck.offset(0.0, -bend), neck]));
        }
        route.push(point(x, end));
        route
    };
    flows.iter().map(route).collect()
}

/// Returns the first points of the line from a replica to a client. From the last of these points, the line can run
/// straight up or down out of the cluster.
///
/// Producers connect to the left of a replica's tile, and consumers connect to the right. If other tiles are in the
/// way, the line starts at the edge of the broker's card.
fn exit(model: &Model<'_>, layout: &Layout, flow: &Flow, is_producer: bool, track: &dyn Fn() -> f32) -> Vec<Point> {
    let Tiling { columns, rows, margin, .. } = layout.plan.tiling;
    let card = layout.cards[flow.broker];

    // If another card is in the way, the line passes it in the gutter beside the card.
    let side = if is_producer { -1.0 } else { 1.0 };
    let grid = &layout.plan.grid;
    let gutter = card.center().x + side * (card.width + grid.gap) / 2.0;
    let is_blocked = layout.cards.iter().any(|other| other.x == card.x && (other.y - card.y) * side > 0.0);

    // In a single column of tiles, the line leaves from the side of its tile, unless it can go straight down.
    let tile = layout.tile(model, flow.broker, flow.key);
    let is_last = model.brokers[flow.broker].slots.last() == Some(&flow.key);
    let is_open_below = is_last && !is_producer && !is_blocked && !layout.plan.has_tabs;
    if columns == 1
        && !is_open_below
        && let Some(tile) = tile
    {
        let places = Places::new(model, tile);
        let end = if is_producer { places.tag } else { places.lane.unwrap_or(places.tag) };
        let start = end.at(0.5 + side / 2.0, 0.5).offset(2.0 * side, 0.0);
        let edge = tile.at(0.5 + side / 2.0, 0.0).x;
        if margin <= 10.0 || is_blocked {
            return vec![start, point(gutter, start.y)];
        }
        let share = if is_producer { track() } else { 1.0 - track() };
        return vec![start, point(edge + side * (9.0 + (margin.min(30.0) - 11.0) * share), start.y)];
    }

    // Otherwise a producer's line ends at the card's heading, and a consumer's line starts at the bottom.
    if is_producer {
        return [card.x + 6.0, gutter].map(|x| point(x, card.y + layout.heading - 3.0)).to_vec();
    }
    let source = if rows == 1 || columns == 1 { tile.unwrap_or(card) } else { card };
    let start = source.at(0.5, 1.0);
    let bypass = [start.x, gutter].map(|x| point(x, card.bottom() + layout.tab + grid.gap / 2.0));
    if is_blocked { vec![start, bypass[0], bypass[1]] } else { vec![start] }
}

/// Returns the position of a client's connection line, as a fraction of the margin of a broker's card. The lines of
/// replicas that have the same clients share one position.
fn track(model: &Model<'_>, traffic: &Traffic, peers: &[usize], flow: &Flow) -> f32 {
    let users = |key: &PartitionKey| {
        let uses = |peer: &&usize| traffic.flows[**peer].iter().any(|it| (it.key, it.broker) == (*key, flow.broker));
        Vec::from_iter(peers.iter().filter(uses))
    };
    let mut tracks = Vec::from_iter(model.brokers[flow.broker].slots.iter().map(users).filter(|it| !it.is_empty()));
    tracks.dedup();
    let own = users(&flow.key);
    (tracks.iter().position(|other| *other == own).unwrap_or(0) as f32 + 0.5) / tracks.len().max(1) as f32
}
