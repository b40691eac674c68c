//! What a diagram adds to the row of a partition: arrows from the leader to its followers, and the state of its ISR.

use engine::NodeId;
use engine::snapshot::{BrokerState, PartitionSnapshot};
use picture::{Area, Dash, Face, Item, Part, Picture, Point, Shade, Tone, font, point, text};
use viewkit::font_size;

use super::layout::Layout;
use super::model::{Model, PartitionKey, is_under_min_isr};

/// How far below its row an arrow passes other replicas.
const DETOUR: f32 = 12.0;
const LINE: f32 = 15.0;
/// How the id of such an arrow starts.
pub const ARROW: &str = "replication:";

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    let Some(diagram) = &layout.diagram else { return };
    for (index, topic) in model.topics.iter().enumerate() {
        for state in topic.now.iter().flat_map(|topic| &topic.partitions) {
            let key = (index, state.partition);
            let tile = |id: &u32| Some((*id, layout.tile(model, model.broker_index(*id)?, key)?));
            let mut tiles: Vec<(u32, Area)> = state.replicas.iter().filter_map(tile).collect();
            for (id, area) in
                model.first_replicas(key).iter().filter(|id| !state.replicas.contains(id)).filter_map(tile)
            {
                picture.add(vacancy(format!("removed:{}@{id}", model.name(key)), area));
                tiles.push((id, area));
            }
            draw_arrows(picture, model, (key, state), &tiles);
            if let Some((column, (_, tile))) = diagram.health.zip(tiles.first()) {
                picture.add(health(
                    model,
                    (key, state),
                    Area { x: column.x + 8.0, width: column.width - 4.0, ..*tile },
                ));
            }
        }
    }
}

/// Where a reassignment has removed a replica.
fn vacancy(id: String, area: Area) -> Item {
    let word = font::first_that_fits(&["removed"], font_size::SMALL, Face::Sans, area.width);
    let outline = Part::rect(area, 10.0).stroke(Tone::Faint, 1.0).dash(Dash::Dashed);
    Item::new(id).with(outline).with(text(area.center(), word).size(font_size::SMALL).middle().dim())
}

type Partition<'a> = (PartitionKey, &'a PartitionSnapshot);

/// Only to the followers that fetch.
fn draw_arrows(picture: &mut Picture, model: &Model<'_>, (key, state): Partition<'_>, tiles: &[(u32, Area)]) {
    let working = |id: u32| {
        let broker = model.brokers[model.broker_index(id)?].state;
        let is_up = !matches!(broker.state, BrokerState::Stopped | BrokerState::Paused);
        (is_up && model.session(id).is_none()).then_some(broker)
    };
    let Some(&(leader, from)) = tiles.iter().find(|(id, _)| state.leader == Some(*id) && working(*id).is_some()) else {
        return;
    };
    for &(follower, to) in tiles.iter().filter(|(id, _)| *id != leader && state.replicas.contains(id)) {
        let is_cut = model.is_cut(&|node| matches!(node, NodeId::Broker { id } if [leader, follower].contains(id)));
        if !is_cut && working(follower).is_some_and(|broker| !broker.fetches_held) {
            let width = if state.adding.contains(&follower) { 2.5 } else { 1.5 };
            let arrow = Part::arrow(route(from, to, tiles), model.tone(key).shade(Shade::Vivid), width);
            picture.add(Item::new(format!("{ARROW}{}@{follower}", model.name(key))).with(arrow));
        }
    }
}

fn route(from: Area, to: Area, tiles: &[(u32, Area)]) -> Vec<Point> {
    let side = if to.x > from.x { 1.0 } else { -1.0 };
    if tiles.iter().all(|(_, other)| (other.x - from.x) * (other.x - to.x) >= 0.0) {
        return vec![from.at(0.5 + side / 2.0, 0.5), to.at(0.5 - side / 2.0, 0.5).offset(-2.0 * side, 0.0)];
    }
    let (start, end) = (from.at(0.5 + side / 4.0, 1.0), to.at(0.5 - side / 4.0, 1.0));
    vec![start, start.offset(0.0, DETOUR), end.offset(0.0, DETOUR), end.offset(0.0, 1.0)]
}

fn health(model: &Model<'_>, (key, state): Partition<'_>, area: Area) -> Item {
    let in_sync = state.isr.len();
    let leader = state.leader.and_then(|id| model.broker_index(id)).map(|index| model.brokers[index].state.state);
    let verdict = match () {
        () if state.leader.is_none() => Some(("Offline", Tone::Bad)),
        () if leader == Some(BrokerState::Stopped) => Some(("Leader is down", Tone::Bad)),
        () if is_under_min_isr(state) => Some(("Under min ISR", Tone::Bad)),
        () if !state.adding.is_empty() => Some(("Reassigning", Tone::Ink)),
        () if in_sync < state.replicas.len() => Some(("Under-replicated", Tone::Warn)),
        () => None,
    };
    let listed = |title: &str, ids: &[u32]| match Vec::from_iter(ids.iter().map(u32::to_string)).join(",") {
        ids if ids.is_empty() => (format!("{title} empty"), Tone::Dim),
        ids => (format!("{title} {ids}"), Tone::Dim),
    };
    let mut lines = Vec::from_iter(verdict.map(|(word, tone)| (word.to_owned(), tone)));
    lines.extend([listed("Replicas", &state.replicas), listed("ISR", &state.isr)]);
    let mut item = Item::new(format!("health:{}", model.name(key)));
    let mut at = point(area.x, area.center().y - (lines.len() - 1) as f32 * LINE / 2.0);
    for (words, tone) in lines {
        let line = text(at, words).size(font_size::SMALL).tone(tone);
        let line = if tone == Tone::Dim { line } else { line.bold() };
        if line.width() <= area.width {
            (item, at) = (item.with(line), at.offset(0.0, LINE));
        }
    }
    item
}
