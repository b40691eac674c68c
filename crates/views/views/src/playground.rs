//! What the playground adds to every view: things with actions can be selected.

use std::rc::Rc;

use picture::{Action, ItemId, Picture};

/// Whether the playground shows a card of actions when the item with this id is selected.
pub fn has_card(id: &str) -> bool {
    id.parse::<ItemId>().is_ok_and(|id| !matches!(id, ItemId::Rack(_) | ItemId::Key(_)))
}

pub fn selectable(mut picture: Picture) -> Picture {
    for item in
        picture.items.iter_mut().filter(|item| item.click.is_none() && item.label.is_some() && has_card(&item.id))
    {
        Rc::make_mut(item).click = Some(Action::Select(item.id.clone()));
    }
    picture
}
