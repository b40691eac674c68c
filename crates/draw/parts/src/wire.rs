//! The smooth lines on which records travel.

use picture::{Color, Dash, Part, Point, Shade, Tone, curve};

/// An arrow ends on a straight run of this length, so that its head is clean on a steep curve.
const RUN: f32 = 7.0;
const BEND: f32 = 0.55;

/// How a wire looks. A later one stands out more.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Look {
    /// Nothing travels on it any more.
    Unused,
    #[default]
    Resting,
    /// A record of this color travels on it.
    Carrying(Tone),
    /// This moment is about it.
    Accented,
    Slow,
    Cut,
}

/// Draws a wire through these points.
pub fn part(points: Vec<Point>, look: Look, has_head: bool) -> Part {
    let draw = if has_head && look != Look::Unused { Part::arrow } else { Part::line };
    let wire = draw(points, Tone::Wire, 1.75);
    match look {
        Look::Unused => wire.dash(Dash::Dotted),
        Look::Resting => wire,
        Look::Carrying(tone) => wire.stroke(tone.shade(Shade::Edge), 2.5),
        Look::Accented => wire.stroke(Tone::Accent, 2.5),
        Look::Slow => wire.stroke(Tone::Warn, 2.5).dash(Dash::Dotted),
        Look::Cut => wire.stroke(Tone::Bad, 2.0).dash(Dash::Dashed),
    }
}

/// The dotted arrow along which something has moved, or is to move.
pub fn moving(points: Vec<Point>, color: Color) -> [Part; 2] {
    let head = match points[..] {
        [.., before, tip] => vec![tip.toward(before, 2.0 / tip.distance(before).max(2.0)), tip],
        _ => Vec::new(),
    };
    [Part::line(points, color, 2.0).dash(Dash::Dotted), Part::arrow(head, color, 2.0)]
}

/// A curve that is level at both ends.
pub fn across(from: Point, to: Point) -> Vec<Point> {
    let end = to.offset(-RUN.copysign(to.x - from.x), 0.0);
    let bend = (end.x - from.x) * BEND;
    let mut points = curve([from, from.offset(bend, 0.0), end.offset(-bend, 0.0), end]);
    points.push(to);
    points
}

/// A curve that is upright at both ends.
pub fn down(from: Point, to: Point) -> Vec<Point> {
    let swapped = |at: Point| Point { x: at.y, y: at.x };
    across(swapped(from), swapped(to)).into_iter().map(swapped).collect()
}

/// An arc that rises by `height` on its way, as a record hops over the stored ones.
pub fn hop(from: Point, to: Point, height: f32) -> Vec<Point> {
    let rise = -height.min((to.x - from.x).abs() * 0.5) * 4.0 / 3.0;
    curve([from, from.toward(to, 0.1).offset(0.0, rise), from.toward(to, 0.9).offset(0.0, rise), to])
}
