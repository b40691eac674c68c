//! Hides things in any view's picture, or dims everything but a few.
//!
//! An item belongs to a thing if its id or one of its names mentions that thing, as `wire:orders-0:shop` mentions a
//! partition and a producer. It also belongs to whatever its parent belongs to, and to the lane or frame that it lies in.

use std::rc::Rc;

use crate::item::Item;
use crate::item_id::ItemId;
use crate::picture::Picture;

/// The opacity of what lies outside a spotlight.
const DIMMED: f32 = 0.35;
/// The ids of the words that are about the whole picture.
const HEADINGS: [&str; 3] = ["outcome", "subline", "run:"];

/// What an author wants the audience to see.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Direction {
    pub hidden: Vec<ItemId>,
    /// Those of `hidden` that need no room, because they stay hidden for as long as this view is shown.
    pub unused: Vec<ItemId>,
    /// Everything else is dimmed, unless this is empty.
    pub spotlight: Vec<ItemId>,
}

impl Direction {
    pub fn apply(&self, picture: &mut Picture) {
        if !self.hidden.is_empty() {
            let mut is_hidden = belonging(picture, &self.hidden).into_iter();
            picture.items.retain(|item| is_hidden.next() != Some(true) || is_heading(item));
            picture.controls.retain(|control| !self.hidden.iter().any(|thing| mentions(&control.id, thing)));
        }
        if !self.spotlight.is_empty() {
            let mut is_lit = belonging(picture, &self.spotlight);
            light_unread(picture, &self.spotlight, &mut is_lit);
            for (item, is_lit) in picture.items.iter_mut().zip(is_lit) {
                if !is_lit && !is_heading(item) {
                    Rc::make_mut(item).opacity *= DIMMED;
                }
            }
        }
    }

    /// Whether an item belongs to a thing that needs no room.
    pub fn leaves_out(&self, item: &Item) -> bool {
        self.unused.iter().any(|thing| is_about(item, thing))
    }
}

impl Picture {
    /// Whether any of its items belongs to a thing.
    pub fn draws(&self, thing: &ItemId) -> bool {
        self.items.iter().any(|item| is_about(item, thing))
    }
}

/// For each item of the picture, whether it belongs to one of the things.
fn belonging(picture: &Picture, things: &[ItemId]) -> Vec<bool> {
    let items = &picture.items;
    let mut belongs = Vec::from_iter(items.iter().map(|item| things.iter().any(|thing| is_about(item, thing))));

    // A parent is drawn before its children.
    let mut owned: Vec<&str> = Vec::new();
    for (item, belongs) in items.iter().zip(&mut belongs) {
        *belongs |= item.parent.as_deref().is_some_and(|parent| owned.contains(&parent));
        if *belongs && item.label.is_some() {
            owned.push(&item.id);
        }
    }

    let is_container = |thing: &&ItemId| matches!(thing, ItemId::Topic(_) | ItemId::Partition(_) | ItemId::Broker(_));
    let ids = Vec::from_iter(things.iter().filter(is_container).map(ItemId::to_string));
    let containers = items.iter().filter(|item| ids.iter().any(|id| id == in_run(&item.id)));
    let areas = Vec::from_iter(containers.filter_map(|item| item.body()));
    for (item, belongs) in items.iter().zip(&mut belongs) {
        *belongs |= areas.iter().any(|area| area.inset(-1.0, -1.0).holds(item.bounds()));
    }
    belongs
}

/// A spotlight on a consumer includes the records after its bookmarks or above its lag, and their offsets.
fn light_unread(picture: &Picture, things: &[ItemId], is_lit: &mut [bool]) {
    let consumers = Vec::from_iter(things.iter().filter(|thing| matches!(thing, ItemId::Consumer(_))));
    let is_kind = |item: &Item, kind: &str| in_run(&item.id).starts_with(kind);
    for mark in picture.items.iter().filter(|item| consumers.iter().any(|consumer| is_about(item, consumer))) {
        // A bookmark's second part is its stem, which stays in place when the flag is pushed aside.
        let start = match &mark.parts[..] {
            [_, stem, ..] if is_kind(mark, "position:") => stem.bounds().center().x,
            [span, ..] if is_kind(mark, "lag:") => span.bounds().x,
            _ => continue,
        };
        for (item, is_lit) in picture.items.iter().zip(&mut *is_lit) {
            let is_stored = is_kind(item, "record:") || is_kind(item, "number:");
            *is_lit |= is_stored && item.parent == mark.parent && item.position().x > start;
        }
    }
}

fn is_heading(item: &Item) -> bool {
    HEADINGS.iter().any(|id| in_run(&item.id).starts_with(id))
}

fn is_about(item: &Item, thing: &ItemId) -> bool {
    mentions(&item.id, thing) || item.names.iter().any(|(name, _)| mentions(name, thing))
}

/// Whether an id or a name is that of a thing, or has the thing's name among its parts.
fn mentions(id: &str, thing: &ItemId) -> bool {
    let id = in_run(id);
    let is_in_topic = |partition: &str, topic: &str| {
        partition.rsplit_once('-').is_some_and(|(own, number)| own == topic && number.parse::<u32>().is_ok())
    };
    match (id.parse(), thing) {
        (Ok(ItemId::Partition(own)), ItemId::Topic(topic)) => is_in_topic(&own, topic),
        (Ok(ItemId::BrokerPart(own, _)), ItemId::Broker(broker)) => own == *broker,
        (Ok(ItemId::Link { .. }) | Err(_), _) => id.split([':', '@']).skip(1).any(|part| match thing {
            ItemId::Topic(topic) => part == topic || is_in_topic(part, topic),
            ItemId::Partition(name) | ItemId::Producer(name) | ItemId::Consumer(name) | ItemId::Group(name) => {
                part == name
            }
            _ => false,
        }),
        (Ok(own), _) => own == *thing,
    }
}

/// Removes a prefix such as `run-1/`, which tells the sides of a comparison apart.
fn in_run(id: &str) -> &str {
    id.split_once('/').filter(|(prefix, _)| !prefix.contains(':')).map_or(id, |(_, own)| own)
}
