//! Generates candidate paths for an arrow between two areas, ignoring obstacles.

use picture::{Area, Point, point};

use super::lines;

/// The distance that a path travels from a shape before its first turn.
pub const STUB: f32 = 16.0;
/// The penalty for each bend. All costs are in pixels of path length.
const BEND_COST: f32 = 40.0;
const SLANT_COST: f32 = 25.0;
/// The penalty for an arrow that meets a shape's top or bottom edge at 45 degrees. It is tripled for the sides.
const GRAZING_COST: f32 = 30.0;
/// The penalty per pixel between a path's end and the ideal point on that edge.
const OFF_CENTER_COST: f32 = 1.2;
/// The distance that a path keeps from a rounded corner.
const CORNER: f32 = 6.0;
/// The maximum slant of a line, in pixels sideways per pixel forward.
const FLATNESS_MAX: f32 = 4.0;
/// Paths are built in batches, cheapest first, because usually only a few are tried. This is the range of costs that
/// one batch covers.
const BATCH_COST: usize = 32;

pub struct Path {
    pub points: Vec<Point>,
    pub cost: f32,
}

/// The coordinates of the free corridors between and around the shapes.
#[derive(Default)]
pub struct Channels {
    pub xs: Vec<f32>,
    pub ys: Vec<f32>,
}

/// Returns the possible straight paths. If several arrows connect the same areas, each uses a different `lane` from 0
/// to 1. A single arrow uses 0.5.
pub fn direct(from: Area, to: Area, lane: f32) -> Vec<Path> {
    let mirrored = |area: Area| Area::new(area.y, area.x, area.height, area.width);
    let mut paths = up_or_down(mirrored(from), mirrored(to), lane, 3.0 * GRAZING_COST);
    paths.iter_mut().flat_map(|path| &mut path.points).for_each(|at| *at = point(at.y, at.x));
    paths.extend(up_or_down(from, to, lane, GRAZING_COST));
    cheapest_first(paths)
}

fn cheapest_first(mut paths: Vec<Path>) -> Vec<Path> {
    paths.sort_by_key(|path| (path.cost + 0.5) as u32);
    paths.dedup_by(|one, other| one.points == other.points);
    paths
}

fn up_or_down(from: Area, to: Area, lane: f32, grazing_cost: f32) -> Vec<Path> {
    // The line runs between the edges that face each other, so they must be far enough apart.
    let (start, end) = if from.y < to.y { (from.bottom(), to.y) } else { (from.y, to.bottom()) };
    let gap = if from.y < to.y { end - start } else { start - end };
    let line = |from_x: f32, to_x: f32, extra: f32| {
        let points = vec![point(from_x, start), point(to_x, end)];
        Path { cost: lines::length(&points) + extra, points }
    };
    let mut paths = Vec::new();
    let low = from.x.max(to.x);
    let high = from.right().min(to.right());
    if gap < 2.0 * CORNER - 1.0 {
        return paths;
    }

    // If the areas overlap horizontally, a vertical line connects them. Other positions cost more than the best one.
    if high - low >= 3.0 * CORNER {
        let middle = if from.width < to.width { from.center().x } else { to.center().x };
        let is_centered = lane == 0.5 && (low + 2.0 * CORNER..high - 2.0 * CORNER).contains(&middle);
        let best = if is_centered { middle } else { low + (high - low) * lane };
        let others = (0..=8u8).map(|step| low + CORNER + (high - low - 2.0 * CORNER) * f32::from(step) / 8.0);
        paths.extend([best].into_iter().chain(others).map(|x| line(x, x, (x - best).abs() * 0.2)));
    }

    // Shift each end toward the other end, so that several arrows from one shape stay apart and do not cross.
    let leaning = |own: Area, other: Area, shift: f32| {
        let reach = (own.width / 2.0 - CORNER).max(0.0);
        let distance = other.center().x - own.center().x;
        let lean = distance / (distance.abs() + 2.0 * own.width.max(60.0)) + (lane - 0.5) * 2.0 + shift;
        own.center().x + reach * lean.clamp(-1.0, 1.0)
    };

    // Offer slanted lines too. They cost more the flatter they are, and the further their ends are shifted.
    for from_shift in [0.0_f32, -0.5, 0.5] {
        for to_shift in [0.0_f32, -0.5, 0.5] {
            let from_x = leaning(from, to, from_shift);
            let to_x = leaning(to, from, to_shift);
            let off_center = (from_shift.abs() * from.width + to_shift.abs() * to.width) / 2.0;
            let flatness = (to_x - from_x).abs() / gap;
            if flatness <= FLATNESS_MAX {
                paths.push(line(from_x, to_x, SLANT_COST + flatness * grazing_cost + off_center * OFF_CENTER_COST));
            }
        }
    }
    paths
}

/// A point on an area's edge where a path can start or end.
struct Port {
    at: Point,
    outside: Point,
    cost: f32,
}

fn ports(area: Area) -> Vec<Port> {
    let mut ports = Vec::new();
    for (x, y) in [(0.0, 1.0), (1.0, 0.0), (-1.0, 0.0), (0.0, -1.0)] {
        let middle = area.at(0.5 + x / 2.0, 0.5 + y / 2.0);
        for shift in [0.0, -0.28, 0.28] {
            let at = middle.offset(y * shift * area.width, x * shift * area.height);
            ports.push(Port {
                at,
                outside: at.offset(x * STUB, y * STUB),
                cost: at.distance(middle) * OFF_CENTER_COST,
            });
        }
    }
    ports
}

/// Returns the right-angled paths that cost less than `limit`. A path is returned only if `is_free` accepts its first
/// and last segment.
pub fn angled(
    from: Area,
    to: Area,
    channels: &Channels,
    limit: f32,
    is_free: &dyn Fn(&[Point]) -> bool,
) -> impl Iterator<Item = Path> + use<> {
    // If every port of an area is blocked, use them all, so that the arrow still has candidates.
    let free_ports = |area: Area| {
        let (free, blocked): (Vec<Port>, _) = ports(area).into_iter().partition(|it| is_free(&[it.at, it.outside]));
        if free.is_empty() { blocked } else { free }
    };

    // Connect each start port to each end port, and group the paths by cost.
    let mut batches = Vec::new();
    let ends = free_ports(to);
    for start in free_ports(from) {
        for end in ends.iter().filter(|end| end.at.distance(start.at) > STUB) {
            let one = start.outside;
            let other = end.outside;
            let off_center = start.cost + end.cost;

            // Skip the pair if even a straight line plus one bend would reach the limit.
            if start.at.distance(end.at) + off_center + BEND_COST >= limit {
                continue;
            }
            let mut add = |first: Point, second: Point| {
                let points = [start.at, one, first, second, other, end.at];
                let cost = angled_cost(&points) + off_center;
                if cost < limit {
                    let batch = (cost + 0.5) as usize / BATCH_COST;
                    while batches.len() <= batch {
                        batches.push(Vec::new());
                    }
                    batches[batch].push((points, cost));
                }
            };

            // The middle segment runs halfway between the ports, in line with one of them, or along a corridor.
            let xs = [one.x.midpoint(other.x), one.x, other.x];
            let ys = [one.y.midpoint(other.y)];
            xs.iter().chain(&channels.xs).for_each(|&x| add(Point { x, ..one }, Point { x, ..other }));
            ys.iter().chain(&channels.ys).for_each(|&y| add(Point { y, ..one }, Point { y, ..other }));
        }
    }

    // Build and sort a batch only when the caller reaches it.
    let built = |(points, cost): ([Point; 6], f32)| Path { points: corners(&points), cost };
    batches.into_iter().flat_map(move |batch| cheapest_first(batch.into_iter().map(built).collect()))
}

/// Returns the cost of a path's length and bends. It is infinite if the path reverses direction.
fn angled_cost(points: &[Point]) -> f32 {
    let mut cost = -BEND_COST;
    let mut last = (0.0, 0.0);
    for (from, to) in points.iter().zip(points.iter().skip(1)) {
        let across = to.x - from.x;
        let down = to.y - from.y;
        let length = (across + down).abs();
        let onward = across * last.0 + down * last.1;
        match onward {
            _ if length < 0.01 => continue,
            ..0.0 => return f32::INFINITY,
            0.0 => cost += length + BEND_COST,
            _ => cost += length,
        }
        last = (across, down);
    }
    cost
}

/// Removes all points except the ends and the corners.
fn corners(points: &[Point]) -> Vec<Point> {
    let is_level = |from: Point, to: Point| (to.x - from.x).abs() > (to.y - from.y).abs();
    let mut kept: Vec<Point> = Vec::with_capacity(points.len());
    for &next in points {
        match &mut kept[..] {
            [.., last] if last.distance(next) < 0.01 => {}
            [.., before, last] if is_level(*before, *last) == is_level(*last, next) => *last = next,
            _ => kept.push(next),
        }
    }
    kept
}
