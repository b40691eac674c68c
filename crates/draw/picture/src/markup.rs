//! Parts as SVG elements. The page, its canvas worker and the SVG export all draw exactly these.

use std::fmt::Write;

use crate::color::{Color, Tone};
use crate::geometry::{Area, Point, point};
use crate::item::Item;
use crate::part::{Align, Dash, Outline, Part, Shape, Span, Text};

/// The largest radius of a line's corners.
const CORNER: f32 = 12.0;
/// Distance between two stripes of a hatch, along an edge.
const HATCH_PITCH: f32 = 8.0;

/// An SVG element. Its root has round line caps and joins, and no fill.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Element {
    /// `rect`, `circle`, `path`, `text` or `tspan`.
    pub tag: &'static str,
    /// Geometry and other plain attributes. `class="mono"` asks for the monospaced font.
    pub attributes: Vec<(&'static str, String)>,
    /// Left to the painter, which knows the theme.
    pub fill: Option<Color>,
    /// Left to the painter, which knows the theme.
    pub stroke: Option<Color>,
    /// Characters, not escaped.
    pub content: String,
    /// The spans of a text in several styles.
    pub children: Vec<Element>,
}

/// A number to a tenth of a pixel.
pub fn number(value: f32) -> String {
    let mut text = String::new();
    push_number(&mut text, value);
    text
}

/// A moving picture has thousands of numbers in each frame, for which `format!` is too slow.
fn push_number(text: &mut String, value: f32) {
    let tenths = (value * 10.0).round() as i32;
    if tenths < 0 {
        text.push('-');
    }
    push_digits(text, tenths.unsigned_abs() / 10);
    if tenths % 10 != 0 {
        text.push('.');
        push_digits(text, tenths.unsigned_abs() % 10);
    }
}

fn push_digits(text: &mut String, number: u32) {
    if number >= 10 {
        push_digits(text, number / 10);
    }
    text.push(char::from(b'0' + (number % 10) as u8));
}

/// The `transform` of an item's group; empty if it needs none.
pub fn transform(item: &Item) -> String {
    let mut transform = String::new();
    if item.shift != Point::default() {
        transform = format!("translate({})", pair(item.shift));
    }
    if item.tilt != 0.0 {
        let pivot = item.position().offset(-item.shift.x, -item.shift.y);
        transform += &format!("rotate({} {})", number(item.tilt), pair(pivot));
    }
    transform
}

/// The element of a part.
pub fn element(part: &Part) -> Element {
    let numbers = |pairs: &[(&'static str, f32)]| pairs.iter().map(|(name, value)| (*name, number(*value))).collect();

    // The shape determines the tag and the geometry. Text has its own colors and no stroke.
    let (tag, attributes) = match &part.shape {
        Shape::Text(text) => return with_opacity(text_element(text), part.opacity),
        Shape::Rect(Area { x, y, width, height }, radius) => {
            let radius = radius.min(width / 2.0).min(height / 2.0);
            ("rect", numbers(&[("x", *x), ("y", *y), ("width", *width), ("height", *height), ("rx", radius)]))
        }
        Shape::Circle(at, radius) => ("circle", numbers(&[("cx", at.x), ("cy", at.y), ("r", radius.max(0.0))])),
        Shape::Hatch(area, radius) => ("path", vec![("d", hatch(*area, *radius))]),
        Shape::Outline(area, outline) => ("path", vec![("d", outline_path(*area, *outline))]),
        Shape::Diamond(at, radius) => ("path", vec![("d", diamond(*at, *radius))]),
        Shape::Line(points, has_head) => ("path", vec![("d", line(points, *has_head))]),
        Shape::Icon(icon, at, size) => {
            let corner = pair(at.offset(-size / 2.0, -size / 2.0));
            let place = format!("translate({corner})scale({})", size / icon.grid());
            ("path", vec![("d", icon.path().to_owned()), ("transform", place)])
        }
    };

    // Fill, stroke and opacity work the same way for all other shapes.
    let mut element = Element { tag, attributes, fill: part.fill, ..Element::default() };
    if let Some(stroke) = part.stroke {
        element.stroke = Some(stroke.color);
        element.attributes.push(("stroke-width", number(stroke.width)));
        match stroke.dash {
            Dash::Solid => {}
            Dash::Dashed => element.attributes.push(("stroke-dasharray", "3 4".to_owned())),
            Dash::Dotted => element.attributes.push(("stroke-dasharray", ".5 5".to_owned())),
        }
    }
    with_opacity(element, part.opacity)
}

fn with_opacity(mut element: Element, opacity: f32) -> Element {
    if opacity < 1.0 {
        element.attributes.push(("opacity", format!("{opacity:.2}")));
    }
    element
}

fn text_element(text: &Text) -> Element {
    let mut element = match &text.spans[..] {
        [only] => span_element(only),
        spans => Element {
            fill: Some(Tone::Ink.into()),
            children: spans.iter().map(span_element).collect(),
            ..Element::default()
        },
    };
    element.tag = "text";
    element.attributes.extend([("x", number(text.at.x)), ("y", number(text.at.y + text.height() * 0.36))]);
    match text.align {
        Align::Start => {}
        Align::Middle => element.attributes.push(("text-anchor", "middle".to_owned())),
        Align::End => element.attributes.push(("text-anchor", "end".to_owned())),
    }
    element
}

fn span_element(span: &Span) -> Element {
    let mut attributes = vec![("font-size", number(span.size))];
    attributes.extend(span.face.is_bold().then(|| ("font-weight", "600".to_owned())));
    attributes.extend(span.face.is_mono().then(|| ("class", "mono".to_owned())));
    Element { tag: "tspan", attributes, fill: Some(span.color), content: span.content.clone(), ..Element::default() }
}

fn pair(at: Point) -> String {
    let mut text = String::with_capacity(16);
    push_number(&mut text, at.x);
    text.push(' ');
    push_number(&mut text, at.y);
    text
}

fn hatch(area: Area, radius: f32) -> String {
    let margin = 1.0 + radius.min(area.height / 2.0) * 0.3;
    let Area { x, y, width, height } = area.inset(margin, margin);
    let mut path = String::new();
    for stripe in 1..((width + height) / HATCH_PITCH).ceil().min(512.0) as u16 {
        // On a stripe, the distances from the left and the top edge add up to this.
        let sum = f32::from(stripe) * HATCH_PITCH;
        let low = sum.min(height);
        let high = (sum - width).max(0.0);
        let _ = write!(path, "M{}L{}", pair(point(x + sum - low, y + low)), pair(point(x + sum - high, y + high)));
    }
    path
}

fn diamond(at: Point, radius: f32) -> String {
    let corners = [at.offset(0.0, -radius), at.offset(radius, 0.0), at.offset(0.0, radius), at.offset(-radius, 0.0)];
    polygon(&corners, radius * 0.2)
}

fn outline_path(area: Area, outline: Outline) -> String {
    let [top_left, top_right] = [0.0, 1.0].map(|x| area.at(x, 0.0));
    let [bottom_left, bottom_right] = [0.0, 1.0].map(|x| area.at(x, 1.0));
    match outline {
        Outline::Signpost => {
            let tip = -area.height * 0.36;
            let corners =
                [top_left, top_right.offset(tip, 0.0), area.at(1.0, 0.5), bottom_right.offset(tip, 0.0), bottom_left];
            polygon(&corners, area.height * 0.16)
        }
        Outline::Flag => polygon(&[top_left, top_right, bottom_right, area.at(0.5, 0.82), bottom_left], 2.0),
    }
}

/// A closed path, which begins to turn `rounding` before each corner.
fn polygon(corners: &[Point], rounding: f32) -> String {
    let mut path = String::new();
    for (index, corner) in corners.iter().enumerate() {
        let near = |step: usize| {
            let other = corners[(index + step) % corners.len()];
            pair(corner.toward(other, rounding / corner.distance(other).max(0.01)))
        };
        let start = if index == 0 { 'M' } else { 'L' };
        let _ = write!(path, "{start}{}Q{} {}", near(corners.len() - 1), pair(*corner), near(1));
    }
    path + "Z"
}

fn line(points: &[Point], has_head: bool) -> String {
    let (Some(first), Some(last)) = (points.first(), points.last()) else { return String::new() };
    let near = |corner: Point, other: Point| corner.toward(other, (CORNER / corner.distance(other).max(0.01)).min(0.5));
    let mut path = format!("M{}", pair(*first));
    for bend in points.windows(3) {
        let _ = write!(path, "L{}Q{} {}", pair(near(bend[1], bend[0])), pair(bend[1]), pair(near(bend[1], bend[2])));
    }
    let _ = write!(path, "L{}", pair(*last));
    if let Some(before) = points.iter().rev().find(|at| has_head && at.distance(*last) > 1.0) {
        let length = before.distance(*last);
        let x = (before.x - last.x) / length * 5.0;
        let y = (before.y - last.y) / length * 5.0;
        let wings = [last.offset(x - y * 0.8, y + x * 0.8), last.offset(x + y * 0.8, y - x * 0.8)];
        let _ = write!(path, "M{}L{}L{}", pair(wings[0]), pair(*last), pair(wings[1]));
    }
    path
}
