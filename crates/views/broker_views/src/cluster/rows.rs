//! Draws a partition's row in the cluster view: a track from the leader to its followers, and the state of the ISR.

use super::tiles::Places;
use engine::NodeId;
use engine::snapshot::{BrokerState, PartitionSnapshot};
use messages::tr;
use parts::tag;
use parts::wire::{self, Look};
use picture::Text;
use picture::{Area, Item, Picture, Point, Tone, point};
use viewkit::Font;

use super::layout::Layout;
use super::model::{Model, PartitionKey};
use super::tiling::Detail;
use analysis::health::is_under_min_isr;

const LINE: f32 = 15.0;

pub fn draw(picture: &mut Picture, model: &Model<'_>, layout: &Layout) {
    if layout.plan.tiling.detail != Detail::Rows {
        return;
    }
    for &key in &model.keys {
        let Some(state) = model.partition(key) else { continue };
        let tile = |id: &u32| Some((*id, layout.tile(model, model.broker_index(*id)?, key)?));
        let tiles: Vec<(u32, Area)> = state.replicas.iter().filter_map(tile).collect();
        for (id, area) in model.first_replicas(key).iter().filter(|id| !state.replicas.contains(id)).filter_map(tile) {
            picture.add(vacancy(model, key, id, area));
        }
        draw_arrows(picture, model, (key, state), &tiles, layout.tile_gap);
        if let Some(area) = tiles.first().and_then(|(_, tile)| layout.health(*tile)) {
            picture.add(health(model, (key, state), area));
        }
    }
}

/// The place of a replica that a reassignment has removed.
fn vacancy(model: &Model<'_>, key: PartitionKey, broker: u32, slot: Area) -> Item {
    let tag = Places::new(model, slot).tag;
    let at = tag.at(1.0, 0.5).offset(8.0, 0.0);
    let word = Font::SMALL.whole(at, &[tr!("removed"), tr!("gone")], slot.right() - at.x);
    let item = Item::new(format!("removed:{}@{broker}", model.name(key)));
    item.with_all(tag::parts(tag, &model.title(key), tag::State::Left)).with_all(word.map(Text::dim))
}

type Partition<'a> = (PartitionKey, &'a PartitionSnapshot);

/// Draws an arrow from the leader to each follower that is fetching.
fn draw_arrows(picture: &mut Picture, model: &Model<'_>, (key, state): Partition<'_>, tiles: &[(u32, Area)], gap: f32) {
    let working = |id: u32| {
        let broker = model.broker(id)?;
        let is_up = !matches!(broker.state, BrokerState::Stopped | BrokerState::Paused);
        (is_up && model.session(id).is_none()).then_some(broker)
    };
    let Some(&(leader, from)) = tiles.iter().find(|(id, _)| state.leader == Some(*id) && working(*id).is_some()) else {
        return;
    };
    for &(follower, to) in tiles.iter().filter(|(id, _)| *id != leader && state.replicas.contains(id)) {
        let is_cut = analysis::health::is_cut(model.run.snapshot, leader, NodeId::Broker { id: follower });
        if !is_cut && working(follower).is_some_and(|broker| !broker.fetches_held) {
            let look = if state.adding.contains(&follower) { Look::Accented } else { Look::Resting };
            let arrow = wire::part(route(model, from, to, gap), look, true);
            let item = Item::new(format!("replication:{}@{follower}", model.name(key))).with(arrow);
            picture.add(item.named(format!("broker:{follower}:wire"), Tone::Dim));
        }
    }
}

/// Followers fetch from the leader and never from each other, so the track passes below their slots.
fn route(model: &Model<'_>, from: Area, to: Area, gap: f32) -> Vec<Point> {
    let [start, end] = [from, to].map(|slot| Places::new(model, slot).tag.at(0.45, 1.0).offset(0.0, 1.5));
    let y = from.bottom() + gap * 0.45;
    vec![start, point(start.x, y), point(end.x, y), end]
}

fn health(model: &Model<'_>, (key, state): Partition<'_>, area: Area) -> Item {
    let in_sync = state.isr.len();
    let leader = state.leader.and_then(|id| model.broker(id)).map(|broker| broker.state);

    // Only the most severe problem is named.
    let verdict = if state.leader.is_none() {
        Some((tr!("Offline"), Tone::Bad))
    } else if leader == Some(BrokerState::Stopped) {
        Some((tr!("Leader is down"), Tone::Bad))
    } else if is_under_min_isr(state) {
        Some((tr!("Under min ISR"), Tone::Bad))
    } else if !state.adding.is_empty() {
        Some((tr!("Reassigning"), Tone::Ink))
    } else if in_sync < state.replicas.len() {
        Some((tr!("Under-replicated"), Tone::Warn))
    } else {
        None
    };

    // The problem replaces the list of replicas unless there is room for three lines.
    let listed = |title: &str, ids: &[u32]| {
        // Translators: This separates the ids in "Replicas 3,5". Add a space if that would read as a fraction.
        let separator = tr!("," as "between broker ids");
        let ids = Vec::from_iter(ids.iter().map(u32::to_string)).join(separator);
        let ids = if ids.is_empty() { tr!("empty") } else { &ids };
        Font::SMALL.text(area.center(), format!("{title} {ids}")).dim()
    };
    let mut lines = Vec::from_iter(verdict.map(|(word, tone)| Font::SMALL_BOLD.text(area.center(), word).tone(tone)));
    lines.extend((verdict.is_none() || area.height >= 3.0 * LINE).then(|| listed(tr!("Replicas"), &state.replicas)));
    lines.push(listed(tr!("ISR"), &state.isr));

    // Center the lines that fit on the partition's row.
    lines.retain(|line| line.width() <= area.width);
    let top = area.center().y - (lines.len() as f32 - 1.0) * LINE / 2.0;
    lines.iter_mut().enumerate().for_each(|(row, line)| line.at = point(area.x, top + row as f32 * LINE));
    Item::new(format!("health:{}", model.name(key))).with_all(lines)
}
