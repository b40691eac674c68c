//! Turns one view into another. What only the old view draws leaves, what both draw travels, and then the rest arrives.

use std::collections::BTreeMap;
use std::rc::Rc;

use picture::{Item, ItemId, Motion, Part, Picture, Tween};

/// How long a turn takes, in microseconds.
pub const LENGTH: u64 = 1_200_000;
/// The share of that time in which items leave, and also that in which others arrive.
const FADE: f32 = 0.22;

/// The frame at a share of the way.
pub fn frame(from: &Picture, to: &Picture, share: f32) -> Picture {
    // An item that both views draw is given its later id, so that it travels.
    let [before, after] = [from, to].map(by_identity);
    let mut pictures = [Picture::new(to.size), Picture::new(to.size)];
    let mut pairs = Vec::new();
    for (identity, old) in &before {
        let Some(new) = after.get(identity).filter(|new| is_alike(old, new)) else { continue };
        for (picture, item) in pictures.iter_mut().zip([old, new]) {
            picture.add(Item { id: new.id.clone(), motion: Motion::default(), ..Item::clone(item) });
        }
        pairs.push([old.id.as_str(), new.id.as_str()]);
    }
    let [start, end] = pictures.map(Rc::new);
    let travelling = Tween::new(start, end).without_controls((share - FADE) / (1.0 - 2.0 * FADE));

    // The nearer picture decides the order of painting, and fades with all its other items.
    let side = usize::from(share >= 0.5);
    let nearer = [from, to][side];
    let strength = 1.0 - share.min(1.0 - share).max(0.0) / FADE;
    let drawn = |item: &Rc<Item>| match pairs.iter().find(|ids| ids[side] == item.id) {
        Some([_, id]) => travelling.items.iter().find(|own| own.id == *id).cloned(),
        None if strength <= 0.0 => None,
        None => Some(Rc::new(Item { opacity: item.opacity * strength, is_moving: true, ..Item::clone(item) })),
    };
    let controls = if share < 1.0 - FADE { Vec::new() } else { to.controls.clone() };
    Picture { items: nearer.items.iter().filter_map(drawn).collect(), controls, ..to.clone() }
}

/// The first item for each thing that views have in common.
fn by_identity(picture: &Picture) -> BTreeMap<String, &Rc<Item>> {
    let mut items = BTreeMap::new();
    for item in picture.items.iter().filter(|item| item.opacity > 0.0) {
        if let Some(identity) = identity(item) {
            items.entry(identity).or_insert(item);
        }
    }
    items
}

/// What an item stands for in any view: a record, a partition, a client or a broker.
fn identity(item: &Item) -> Option<String> {
    if let Some(place) = &item.record {
        // A client's copy of a record is not the stored one.
        let owner = item.parent.as_deref().and_then(|parent| parent.parse().ok());
        let is_copy = matches!(owner, Some(ItemId::Producer(_) | ItemId::Consumer(_)));
        return (!is_copy).then(|| format!("record:{}@{}", place.partition, place.offset));
    }
    let names = || [&item.id].into_iter().chain(item.names.iter().map(|(name, _)| name));
    let is_shared = |name: &&String| {
        use ItemId::{Broker, Consumer, Partition, Producer};
        matches!(name.parse(), Ok(Partition(_) | Producer(_) | Consumer(_) | Broker(_)))
    };
    let record = names().skip(1).find(|name| name.starts_with("record:"));
    record.or_else(|| names().find(is_shared)).cloned()
}

/// Whether one item can become the other. A frame cannot become a line of text.
fn is_alike(one: &Item, other: &Item) -> bool {
    let kind = |part: &Part| std::mem::discriminant(&part.shape);
    one.parts.first().map(kind) == other.parts.first().map(kind)
}
