//! Scales a finished picture to another size.

use std::rc::Rc;

use crate::geometry::{Area, Point, Size, point};
use crate::part::Shape;
use crate::picture::Picture;

/// Scales the picture to fit `size`, centered horizontally and aligned to the top.
pub fn scaled_to(mut picture: Picture, size: Size) -> Picture {
    // One factor applies to both axes, so that the shapes keep their proportions.
    let factor = (size.width / picture.size.width).min(size.height / picture.size.height);
    let left = (size.width - picture.size.width * factor) / 2.0;
    let moved = |at: Point| point(left + at.x * factor, at.y * factor);
    let scaled = |area: Area| Area::around(moved(area.center()), area.width * factor, area.height * factor);

    // The controls and the animation paths must follow the shapes.
    picture.size = size;
    picture.controls.iter_mut().for_each(|control| control.area = scaled(control.area));
    for motion in picture.items.iter_mut().map(|item| &mut Rc::make_mut(item).motion) {
        let route = motion.from.iter_mut().chain(&mut motion.via).chain(&mut motion.exit);
        route.for_each(|at| *at = moved(*at));
    }
    for shift in picture.items.iter_mut().map(|item| &mut Rc::make_mut(item).shift) {
        *shift = point(shift.x * factor, shift.y * factor);
    }

    // Scale the position and size of each shape. Stroke widths stay the same.
    for part in picture.items.iter_mut().flat_map(|item| &mut Rc::make_mut(item).parts) {
        match &mut part.shape {
            Shape::Rect(area, radius) | Shape::Hatch(area, radius) => {
                *area = scaled(*area);
                *radius *= factor;
            }
            Shape::Outline(area, _) => *area = scaled(*area),
            Shape::Circle(at, size) | Shape::Diamond(at, size) | Shape::Icon(_, at, size) => {
                *at = moved(*at);
                *size *= factor;
            }
            Shape::Line(points, _) => points.iter_mut().for_each(|at| *at = moved(*at)),
            Shape::Text(text) => {
                text.at = moved(text.at);
                text.spans.iter_mut().for_each(|span| span.size *= factor);
            }
        }
    }
    picture
}
