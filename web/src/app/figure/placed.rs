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

fn place(element: &HtmlElement, lengths: &[(&str, f32)]) {
    // Only a computed style is read-only.
    let style = element.style();
    for (name, pixels) in lengths {
        let _ = style.set_property(name, &format!("{pixels}px"));
    }
    let _ = style.set_property("visibility", "inherit");
}
