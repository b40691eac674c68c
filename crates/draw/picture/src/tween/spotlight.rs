//! Dims the lanes that have no part in a movement.

use std::rc::Rc;

use super::Change;
use crate::geometry::mix;
use crate::item::Item;

/// What is left of a dimmed item's opacity.
const DIMMED: f32 = 0.4;
/// The share of the motion that dimming takes, and the same for coming back.
const RAMP: f32 = 0.2;

/// Marks each [receding](crate::Motion::recedes) item that holds still, and its children, if something is delivered.
pub fn dim_the_rest(changes: &mut [Change]) {
    if !changes.iter().any(Change::is_delivery) {
        return;
    }

    // An item has a part if it changes, if one of its children does, or if something sets out from it.
    let changing = changes.iter().filter(|change| !matches!(change, Change::Stays(_))).map(Change::item);
    let related = changing.flat_map(|item| [Some(&item.id), item.parent.as_ref(), item.motion.awaits.as_ref()]);
    let busy = ordering::set(related.flatten().map(String::as_str));
    let receding = changes.iter().map(Change::item).filter(|item| item.motion.recedes);
    let (subjects, rest): (Vec<&Item>, Vec<&Item>) = receding.partition(|item| busy.contains(item.id.as_str()));
    if subjects.is_empty() {
        return;
    }

    let rest = ordering::set(rest.into_iter().map(|item| item.id.clone()));
    for change in changes {
        let Change::Stays(item) = change else { continue };
        if rest.contains(&item.id) || item.parent.as_ref().is_some_and(|parent| rest.contains(parent)) {
            let dimmed = Rc::new(Item { opacity: item.opacity * DIMMED, ..Item::clone(item) });
            *change = Change::Dims(Rc::clone(item), dimmed);
        }
    }
}

/// An item at a share of the motion. Most frames share the dimmed version, so a painter can skip it by pointer.
pub fn at(item: &Item, dimmed: &Rc<Item>, share: f32) -> Rc<Item> {
    let depth = share.min(1.0 - share) / RAMP;
    if depth >= 1.0 {
        return Rc::clone(dimmed);
    }
    Rc::new(Item { opacity: mix(item.opacity, dimmed.opacity, depth), ..item.clone() })
}
