//! Shorthands for rectangles and lines of text.

use std::rc::Rc;

use crate::class::Class;
use crate::display::{Anchor, Face, Item, Shape};
use crate::stage::Area;

pub(crate) fn rect(area: Area, radius: f32) -> Shape {
    Shape::Rect { x: area.x, y: area.y, width: area.width, height: area.height, radius }
}

pub(crate) fn line(
    class: impl Into<Class>,
    (x, y): (f32, f32),
    text: Rc<str>,
    size: f32,
    face: Face,
    anchor: Anchor,
) -> Item {
    Item::new(class, Shape::Text { x, y, text, size, face, anchor })
}
