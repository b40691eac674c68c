//! Draws the arrows between the shapes of a sketch. A sketch is a diagram that is not simulated.

mod labels;
mod lines;
mod paths;
mod routing;

use picture::{Area, Icon, Item, Part, Point, Tone};

use crate::model::{Arrow, ArrowKind, End, Sketch};
use crate::shapes::frames;
use crate::sheet::{Compromise, Sheet};
use routing::Route;

/// The width of an arrow's line. It must be above 1.5, because annotations may be placed over thinner lines.
const THICKNESS: f32 = 1.6;
const CROSS: f32 = 14.0;

pub fn add(sheet: &mut Sheet, sketch: &Sketch, width: f32) {
    // First route the arrows. Then move frame titles out of their way, and reroute arrows that still cross a title.
    let mut routes = vec![Route::default(); sketch.arrows.len()];
    routing::complete(&mut routes, sheet, sketch, width);
    let meets = |route: &Route, title: Area| lines::enters(&route.points, title.inset(-4.0, 0.0));
    let first_title = sheet.words.len();
    frames::add_titles(sheet, sketch, &|title| routes.iter().filter(|route| meets(route, title)).count());
    for route in routes.iter_mut().filter(|route| sheet.words[first_title..].iter().any(|it| meets(route, *it))) {
        route.points.clear();
    }
    routing::complete(&mut routes, sheet, sketch, width);
    for (index, route) in routes.iter().enumerate() {
        sheet.items.push(item(sketch, index).with_all(parts(&sketch.arrows[index], &route.points)));
        sheet.compromises.extend(route.is_blocked.then_some(Compromise::ArrowCrosses(index)));
    }
    labels::add(sheet, sketch, &routes, width);
}

/// Returns an arrow's picture item with its id and label, but without any shapes.
pub fn item(sketch: &Sketch, index: usize) -> Item {
    let called = |end: End| {
        let thing = &sketch.things[end.thing];
        match end.cell.map(|cell| thing.first_number() + cell as u64) {
            None => thing.called().to_owned(),
            Some(number) if end.further == 0 => format!("{} at {number}", thing.called()),
            Some(first) => format!("{} at {first} through {}", thing.called(), first + end.further as u64),
        }
    };
    let arrow = &sketch.arrows[index];
    let from = called(arrow.from);
    let to = called(arrow.to);
    let way = match arrow.kind {
        _ if arrow.from == arrow.to => from,
        ArrowKind::OneWay => format!("From {from} to {to}"),
        ArrowKind::BothWays | ArrowKind::Link => format!("Between {from} and {to}"),
        ArrowKind::Lost => format!("From {from} to {to}, failed"),
    };
    let label = if arrow.label.is_empty() { way } else { format!("{way}: {}", arrow.label) };
    Item::new(format!("sketch-arrow:{index}")).label(label)
}

/// Returns an arrow's shapes. `points` must contain at least two points.
pub fn parts(arrow: &Arrow, points: &[Point]) -> Vec<Part> {
    let tone = arrow.style.tone.unwrap_or(Tone::Dim);
    let last = points.len() - 1;
    let back_from = |tip: Point, other: Point, length: f32| tip.toward(other, length / tip.distance(other).max(length));
    // The arrowhead is a separate shape, so that it stays solid on a dashed line.
    let head = |tip: Point, other: Point| Part::arrow([back_from(tip, other, 3.0), tip], tone, THICKNESS);
    let mut shaft = points.to_vec();
    let ends = match arrow.kind {
        ArrowKind::OneWay => vec![head(points[last], points[last - 1])],
        ArrowKind::BothWays => vec![head(points[last], points[last - 1]), head(points[0], points[1])],
        ArrowKind::Link => Vec::new(),
        ArrowKind::Lost => {
            shaft[last] = back_from(points[last], points[last - 1], CROSS * 0.7);
            vec![Part::icon(Icon::Cross, shaft[last], CROSS, tone).stroke(tone, 2.5)]
        }
    };
    [vec![Part::line(shaft, tone, THICKNESS).dash(arrow.style.dash())], ends].concat()
}
