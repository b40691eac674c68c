//! Draws the lists of outputs that a lesson can ask for: the committed ones, and all attempts.

use analysis::transactions::fate;
use audit::Harm;
use engine::snapshot::Fate;
use ordering::Order;
use parts::frame::Frame;
use picture::{Area, Font, Item, Picture, Tone};

use super::chain::Chain;

pub const DELIVERED: &str = "delivered";
pub const EFFECTS: &str = "effects";
const LISTS: [(&str, &str); 2] = [(DELIVERED, "read_committed gets"), (EFFECTS, "Side effects ran for")];
const ROW: f32 = 34.0;
const GAP: f32 = 4.0;
/// The room for the number of outputs that do not fit.
const EARLIER_WIDTH: f32 = 30.0;

fn lists(chain: &Chain<'_>) -> Vec<(&'static str, &'static str)> {
    LISTS.into_iter().filter(|(layer, _)| chain.flow.input.subject.names_layer(layer)).collect()
}

pub fn height(chain: &Chain<'_>) -> f32 {
    ((ROW + GAP) * lists(chain).len() as f32 - GAP).max(0.0)
}

pub fn draw(picture: &mut Picture, chain: &Chain<'_>, area: Area) {
    let lists = lists(chain);
    for (index, list) in lists.iter().enumerate() {
        draw_list(picture, chain, *list, area.row(index, lists.len(), GAP));
    }
}

/// Draws the newest outputs that fit, in the order in which they were appended.
fn draw_list(picture: &mut Picture, chain: &Chain<'_>, (id, title): (&str, &str), area: Area) {
    let Some(stage) = chain.stages.last() else { return };
    let mut outputs = stage.progress.derived.clone();
    outputs.retain(|(_, entry)| id == EFFECTS || fate(entry).is_none_or(|fate| fate == Fate::Committed));
    outputs.order_by_key(|(_, entry)| entry.appended.time.0);
    let tiles = Vec::from_iter(outputs.iter().map(|(source, entry)| chain.tile(&entry.record, *source)));

    // Tiles lose their keys before any is hidden.
    let (head, row) = area.inset(10.0, 5.0).split_left(Font::SMALL_BOLD.widest(LISTS.map(|(_, title)| title)), GAP);
    let whole = Font::SMALL_BOLD.widest(tiles.iter().map(|tile| &tile.key[0])) + 24.0;
    let has_glyphs = tiles.iter().all(|tile| tile.style.sign.is_some());
    let pitch = (row.width / tiles.len().max(1) as f32).min(whole).max(if has_glyphs { 22.0 } else { whole - 14.0 });
    let is_whole = pitch * tiles.len() as f32 <= row.width + 0.5;
    let row = row.split_left(if is_whole { 0.0 } else { EARLIER_WIDTH }, 0.0).1;
    let earlier = if is_whole { 0 } else { tiles.len() - (row.width / pitch) as usize };

    let keys = Vec::from_iter(tiles[earlier..].iter().map(|tile| tile.key[0].as_str()));
    let label = format!("{title} {}", if keys.is_empty() { "nothing".to_owned() } else { keys.join(", ") });
    let count =
        (earlier > 0).then(|| Font::SMALL.text(head.at(1.0, 0.5).offset(GAP, 0.0), format!("+{earlier}")).dim());
    let item = Item::new(id).with(Frame::default().outline(area)).with(Font::SMALL_BOLD.left(head, &[title]));
    picture.add(item.with_all(count).named(id, Tone::Ink).omitting(earlier as u64, "offset").label(label));

    // An output is a repeat if an earlier one has the same input, even if that one is hidden.
    for (place, (mut tile, (source, entry))) in tiles.into_iter().zip(&outputs).enumerate().skip(earlier) {
        let is_repeat = outputs[..place].iter().any(|(other, _)| other == source);
        tile.badge = is_repeat.then(|| flow::records::badge(Harm::Duplicated));
        let slot = Area { x: row.x + pitch * (place - earlier) as f32, width: pitch - GAP, ..row };
        let record = &entry.record.id;
        picture.add(
            Item::new(format!("{id}:{}.{}@{}", record.producer, record.number, entry.offset))
                .with_all(tile.parts(slot)),
        );
    }
}
