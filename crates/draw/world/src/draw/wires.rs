//! Draws the wires between clients and topics, and the hash dials on them.

use ordering::Order;
use parts::dial;
use parts::wire::{self, Look};
use picture::{Area, Font, Item, Part, Picture, Point, point};

use crate::plan::Bearing;
use crate::plan::block::{DIAL_LINE, Side};
use crate::plan::crowd::PlacedClient;
use crate::plan::topics::PlacedTopic;
use crate::{Connection, LaneKey, Plan, Wire};

pub fn draw(picture: &mut Picture, plan: &Plan<'_>) {
    // The wires that stand out are drawn last, over the rails that they share.
    let mut items: Vec<(Look, Item)> = Vec::new();
    let mut rails = Vec::new();
    let mut trunks = Vec::new();
    for placed in plan.clients() {
        for connection in &placed.client.connections {
            let Some(topic) = plan.topic(connection.topic) else { continue };
            let side = plan.bearing(placed, topic);
            let is_beside = matches!(side, Bearing::Left | Bearing::Right);
            let has_rail = is_beside && plan.has_rail(topic, connection.is_writing);
            if has_rail && !rails.contains(&(topic.place, side)) {
                rails.push((topic.place, side));
                items.push((Look::Resting, rail(plan, topic, side, connection.is_writing)));
            }

            // The members of a group share their wire to a rail, and one wire stands for all lanes of a topic above.
            let wires = lane_wires(plan, placed, topic, connection, is_beside, has_rail);
            let trunk = (placed.group, topic.place, connection.is_writing);
            let is_single_lane = plan.world.topics[topic.place].lanes.len() == 1;
            let is_shared = placed.frame.is_some() && trunks.contains(&trunk) && (has_rail || !is_single_lane);
            let has_hidden_lane = connection.lanes.iter().any(|(key, _)| plan.lane(*key).is_none());
            let has_whole = match (is_beside, has_rail) {
                (false, _) => !is_shared && !plan.is_behind_others(placed, side),
                (true, true) => !is_shared,
                (true, false) => has_hidden_lane || connection.lanes.is_empty(),
            };
            if has_whole {
                trunks.push(trunk);
                let mut whole = connection.whole.clone();
                if !is_beside {
                    whole.look = connection.lanes.iter().map(|(_, wire)| wire.look).max().unwrap_or(whole.look);
                }
                let has_head = if connection.is_writing { !has_rail } else { !is_beside };
                items.push(drawn(&whole, plan.way(placed, topic, None, connection.is_writing), connection, has_head));
            }
            items.extend(wires);
        }
    }
    items.order_by_key(|(look, _)| u16::from(*look > Look::Resting));
    items.into_iter().for_each(|(_, item)| picture.add(item));
    plan.clients().for_each(|placed| draw_dial(picture, plan, placed));
}

/// The wires to single lanes. On a rail, only those that stand out are painted, and the others can still be selected.
fn lane_wires(
    plan: &Plan<'_>,
    placed: &PlacedClient<'_>,
    topic: &PlacedTopic,
    connection: &Connection,
    is_beside: bool,
    has_rail: bool,
) -> Vec<(Look, Item)> {
    let draw = |(key, wire): &(LaneKey, Wire)| {
        let lane = plan.lane(*key)?;
        if has_rail && wire.look <= Look::Resting {
            let branch = plan.branch(topic, lane, plan.bearing(placed, topic)).split_off(2);
            let unpainted = wire::part(branch, wire.look, false).opacity(0.0);
            return wire.item.click.is_some().then(|| (wire.look, wire.item.clone().with(unpainted)));
        }
        let way = plan.way(placed, topic, Some(lane), connection.is_writing);
        Some(drawn(wire, way, connection, connection.is_writing))
    };
    connection.lanes.iter().filter(|_| is_beside).filter_map(draw).collect()
}

fn drawn(wire: &Wire, mut way: Vec<Point>, connection: &Connection, has_head: bool) -> (Look, Item) {
    if !connection.is_writing {
        way.reverse();
    }
    let item = wire.item.clone().with(wire::part(way, wire.look, has_head));
    (wire.look, if matches!(wire.look, Look::Carrying(_)) { item.cause() } else { item })
}

fn rail(plan: &Plan<'_>, topic: &PlacedTopic, side: Bearing, has_heads: bool) -> Item {
    let lanes = plan.lanes().iter().filter(|lane| lane.topic == topic.place && lane.lane.exists);
    let branches = lanes.map(|lane| wire::part(plan.branch(topic, lane, side), Look::Resting, has_heads));
    let end = if side == Bearing::Left { "in" } else { "out" };
    let item = Item::new(format!("wires:{end}:{}", plan.world.topics[topic.place].name));
    item.with(Part::rect(topic.lanes, 0.0)).with_all(branches)
}

/// Draws a producer's dial, and its calculation above it.
fn draw_dial(picture: &mut Picture, plan: &Plan<'_>, placed: &PlacedClient<'_>) {
    let Some(own) = placed.client.dial.as_ref().filter(|_| !placed.client.connections.is_empty()) else { return };
    let block = &placed.block;
    let mut item = own.item.clone().cause();
    let dial = plan.dial(placed);
    if let Some((center, radius)) = dial {
        let target = |key| Some(plan.lane(key)?.area.at(0.0, 0.5));
        let decision = own.decision.map(|(style, key)| (style, target(key).unwrap_or(center.offset(radius, 0.0))));
        item = item.with(Part::rect(Area::around(center, 2.0 * radius, 2.0 * radius), radius));
        item = item.with_all(dial::parts(center, radius, decision));
    } else {
        item = item.with(Part::rect(Area::around(block.center, 1.0, 1.0), 0.0));
    }

    // The lines stand as near to the dial as the topics allow.
    if block.side == Side::Below {
        let frames = plan.stack.topics.iter().map(|topic| topic.frame.x).filter(|x| *x > block.area.right());
        let right = frames.reduce(f32::min).map_or(block.area.right(), |x| x - 16.0);
        let font = Font::mono(12.0);
        let words = Vec::from_iter(own.lines.iter().map(|wordings| font.choose(wordings, right - block.area.x)));
        let half = font.widest(&words) / 2.0;
        let x = dial.map_or(block.center.x, |(center, _)| center.x - 14.0).min(right - half).max(block.area.x + half);
        for (index, line) in words.iter().enumerate() {
            let text = font.text(point(x, block.area.y + DIAL_LINE * (index as f32 + 0.5)), line).middle();
            item = item.with(if index + 1 == words.len() { text.bold().tone(own.tone) } else { text.dim() });
        }
    }
    picture.add(item);
}
