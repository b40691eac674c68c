//! Makes the items of a picture, such as brokers, selectable if they have actions. Selecting such an item opens a box
//! (card) that lists its actions.

use std::rc::Rc;

use picture::{ItemId, Picture};
use viewkit::Input;

/// Whether the item with this id has a card of actions.
pub fn has_card(id: &str) -> bool {
    id.parse::<ItemId>().is_ok_and(|id| !matches!(id, ItemId::Rack(_) | ItemId::Key(_)))
}

pub fn selectable(mut picture: Picture, input: &Input<'_>) -> Picture {
    for item in &mut picture.items {
        if item.click.is_none()
            && item.label.is_some()
            && let Some(card) = input.subject.changes.card(&item.id).filter(|_| has_card(&item.id))
        {
            Rc::make_mut(item).click = Some(card);
        }
    }
    picture
}
