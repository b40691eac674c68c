//! Fits a finished picture to a height. A view would leave things out, but a sketch has only what its author wants.

use std::rc::Rc;

use picture::{Area, Picture, Point, Shape, point};

/// The picture at this height, scaled down around the middle of its top edge if it is higher.
pub fn fitted(mut picture: Picture, height: f32) -> Picture {
    let (factor, middle) = (height / picture.size.height, picture.size.width / 2.0);
    picture.size.height = height;
    if factor >= 1.0 {
        return picture;
    }
    let moved = |at: Point| point(middle + (at.x - middle) * factor, at.y * factor);
    for part in picture.items.iter_mut().flat_map(|item| &mut Rc::make_mut(item).parts) {
        match &mut part.shape {
            Shape::Rect(area, radius) | Shape::Hatch(area, radius) => {
                *area = Area::around(moved(area.center()), area.width * factor, area.height * factor);
                *radius *= factor;
            }
            Shape::Circle(at, size) | Shape::Diamond(at, size) | Shape::Icon(_, at, size) => {
                (*at, *size) = (moved(*at), *size * factor);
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
