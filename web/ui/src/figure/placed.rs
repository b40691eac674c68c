//! Positions HTML over a picture. The site's policy forbids style attributes, so this goes through the CSSOM.

use picture::{Area, Size};
use web_sys::HtmlElement;
use yew::{NodeRef, hook, use_effect, use_effect_with};

/// Between a popup and its anchor, and between a popup and the edge of the picture.
const GAP: f32 = 6.0;

/// Makes an element of the class `placed` cover an area.
#[hook]
pub fn use_area(node: &NodeRef, area: Area) {
    use_effect_with((node.clone(), area), |(node, area)| {
        if let Some(element) = node.cast::<HtmlElement>() {
            place(&element, &[("left", area.x), ("top", area.y), ("width", area.width), ("height", area.height)]);
        }
    });
}

/// Puts an element of the class `placed` below an anchor, or else above it, and inside the picture.
#[hook]
pub fn use_popup(node: &NodeRef, anchor: Area, picture: Size) {
    let node = node.clone();
    use_effect(move || {
        let Some(element) = node.cast::<HtmlElement>() else { return };
        let (width, height) = (element.offset_width() as f32, element.offset_height() as f32);
        let fits_below = anchor.bottom() + height + 2.0 * GAP <= picture.height;
        let top = if fits_below { anchor.bottom() + GAP } else { anchor.y - GAP - height };
        let left = anchor.x.min(picture.width - width - GAP);
        place(&element, &[("left", left.max(GAP)), ("top", top.max(GAP))]);
    });
}

/// Puts an element of the class `placed` on the first side of an anchor where it fits, or else where it covers least.
/// It stays inside `room`.
pub fn place_beside(element: &HtmlElement, anchor: Area, room: Area) {
    let room = room.inset(GAP, GAP);
    place(element, &[("max-height", room.height)]);
    let (width, height) = (element.offset_width() as f32, element.offset_height() as f32);
    let middle = anchor.center().offset(-width / 2.0, -height / 2.0);
    let inside = |(x, y): (f32, f32)| {
        Area::new(x.min(room.right() - width).max(room.x), y.min(room.bottom() - height).max(room.y), width, height)
    };
    let covered = |area: &Area| {
        let across = area.right().min(anchor.right()) - area.x.max(anchor.x);
        across.max(0.0) * (area.bottom().min(anchor.bottom()) - area.y.max(anchor.y)).max(0.0)
    };
    let sides = [
        (middle.x, anchor.bottom() + GAP),
        (anchor.x - GAP - width, middle.y),
        (anchor.right() + GAP, middle.y),
        (middle.x, anchor.y - GAP - height),
    ];
    let best = sides.map(inside).into_iter().min_by(|one, other| covered(one).total_cmp(&covered(other)));
    best.into_iter().for_each(|area| place(element, &[("left", area.x), ("top", area.y)]));
}

fn place(element: &HtmlElement, lengths: &[(&str, f32)]) {
    // Only a computed style is read-only.
    let style = element.style();
    for (name, pixels) in lengths {
        let _ = style.set_property(name, &format!("{pixels}px"));
    }
    let _ = style.set_property("visibility", "inherit");
}
