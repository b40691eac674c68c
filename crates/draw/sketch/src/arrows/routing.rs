//! Chooses a path for each arrow, starting with the shortest arrow.

use picture::{Area, Point};

use super::lines::{self, Meetings, Segment};
use super::paths::{self, Channels, Path, STUB};
use crate::model::{Arrow, End, Kind, Sketch};
use crate::sheet::Sheet;

/// The penalty for crossing an obstacle. All costs are in pixels of path length.
const BLOCKED_COST: f32 = 5_000.0;
const OVERLAP_COST: f32 = 400.0;
const FOREIGN_FRAME_COST: f32 = 500.0;
const SHARED_END_COST: f32 = 60.0;
const CROSSING_COST: f32 = 30.0;
const CLEARANCE: f32 = 4.0;
/// The maximum number of corridors between shapes that are tried for one arrow, on each axis.
const CHANNELS_MAX: usize = 14;
const PATHS_MAX: usize = 1_500;
/// The maximum number of obstacle tests, for all arrows together.
const TESTS_MAX: usize = 200_000;
/// Corridors between shapes are computed only if the search can try at least this many paths. A smaller search would
/// never reach the paths that use them.
const PATHS_FOR_CHANNELS: usize = 100;

#[derive(Clone, Default)]
pub struct Route {
    pub points: Vec<Point>,
    /// Whether the route crosses a shape or a text.
    pub is_blocked: bool,
}

/// Computes each route in `routes` that is still empty.
pub fn complete(routes: &mut [Route], sheet: &Sheet, sketch: &Sketch, width: f32) {
    let reach = |arrow: &Arrow| sheet.area(arrow.from).center().distance(sheet.area(arrow.to).center()) as u32;
    let missing = (0..routes.len()).filter(|index| routes[*index].points.is_empty());
    let mut order = Vec::from_iter(missing.map(|index| (index, reach(&sketch.arrows[index]))));
    order.sort_by_key(|(_, reach)| (*reach == 0, *reach));
    for (index, _) in order {
        let arrow = &sketch.arrows[index];
        let terrain = Terrain::new(sheet, sketch, arrow, routes, width);
        routes[index] = terrain.route(sheet.target(arrow.from), sheet.target(arrow.to), lane(sketch, index));
    }
}

/// Returns an arrow's position, from 0 to 1, among the arrows that connect the same two ends.
fn lane(sketch: &Sketch, index: usize) -> f32 {
    let Arrow { from, to, .. } = sketch.arrows[index];
    let count =
        |arrows: &[Arrow]| arrows.iter().filter(|it| [(from, to), (to, from)].contains(&(it.from, it.to))).count();
    (count(&sketch.arrows[..index]) as f32 + 0.75) / (count(&sketch.arrows) as f32 + 0.5)
}

/// Returns the penalty for crossing obstacles, up to `limit`. Each obstacle that is hit moves to the front of `solids`,
/// which speeds up the next call.
fn collisions(points: &[Point], solids: &mut [Area], limit: f32) -> f32 {
    let mut hits = 0;
    let mut index = 0;
    while index < solids.len() && hits as f32 * BLOCKED_COST < limit {
        if lines::enters(points, solids[index]) {
            solids.swap(hits, index);
            hits += 1;
        }
        index += 1;
    }
    hits as f32 * BLOCKED_COST
}

/// The obstacles for one arrow.
struct Terrain<'a> {
    solids: Vec<Area>,
    /// Each frame, and whether both ends of the arrow are outside it.
    frames: Vec<(Area, bool)>,
    routes: &'a [Route],
    width: f32,
}

impl<'a> Terrain<'a> {
    fn new(sheet: &Sheet, sketch: &Sketch, arrow: &Arrow, routes: &'a [Route], width: f32) -> Terrain<'a> {
        let ends = [arrow.from, arrow.to];
        let mut frames = Vec::new();
        let targets = ends.map(|end| sheet.target(end));
        let is_in_end = |area: Area| targets.iter().any(|target| target.holds(area));
        let mut solids = Vec::from_iter(sheet.words.iter().copied().filter(|it| it.height > 0.0 && !is_in_end(*it)));
        solids.extend(targets.map(|target| target.inset(1.0, 1.0)));
        for &(End { thing, cell, .. }, area) in sheet.areas.iter().filter(|(_, area)| !is_in_end(*area)) {
            let holds_end = ends.iter().any(|end| sketch.holds(thing, end.thing));
            match (&sketch.things[thing].kind, cell, holds_end) {
                _ if sketch.things[thing].is_visible_frame() => frames.push((area, !holds_end)),
                (Kind::Frame(_), ..) | (_, Some(_), false) => {}
                (_, None, true) => frames.push((area, false)),
                (_, None, false) => solids.push(area.inset(-CLEARANCE, -CLEARANCE)),
                (_, Some(_), true) => solids.push(area.inset(-2.0, 0.0)),
            }
        }
        Terrain { solids, frames, routes, width }
    }

    fn route(&self, from: Area, to: Area, lane: f32) -> Route {
        let last_resort = Path { points: vec![from.center(), to.center()], cost: f32::MAX };
        let direct = self.best(&mut paths::direct(from, to, lane).into_iter(), last_resort);
        // Straight lines are easier to follow than detours, even if they cross each other.
        let limit = if self.is_clear(&direct.points) { lines::length(&direct.points) } else { direct.cost };
        let is_free = |stub: &[Point]| !self.is_blocked(stub);
        let mut angled = paths::angled(from, to, &self.channels(from.union(to).center()), limit, &is_free);
        let points = self.best(&mut angled, direct).points;
        Route { is_blocked: self.is_blocked(&points), points }
    }

    fn affordable_paths(&self) -> usize {
        (TESTS_MAX / (self.solids.len().max(self.frames.len()) * self.routes.len())).clamp(1, PATHS_MAX)
    }

    /// Returns the cheapest path, including penalties. `paths` must be sorted by ascending base cost.
    fn best(&self, paths: &mut dyn Iterator<Item = Path>, mut best: Path) -> Path {
        let mut solids = self.solids.clone();
        for Path { points, mut cost } in paths.take(self.affordable_paths()) {
            if cost >= best.cost {
                break;
            }
            cost += (self.outside(&points) * solids.len()) as f32 * BLOCKED_COST;
            cost += collisions(&points, &mut solids, best.cost - cost);
            cost += self.friction(&points, best.cost - cost);
            if cost + 0.5 < best.cost {
                best = Path { points, cost };
            }
        }
        best
    }

    fn outside(&self, points: &[Point]) -> usize {
        points.iter().filter(|at| at.x < 1.0 || at.x >= self.width - 1.0).count()
    }

    fn is_blocked(&self, points: &[Point]) -> bool {
        self.outside(points) > 0 || self.solids.iter().any(|area| lines::enters(points, *area))
    }

    fn is_clear(&self, points: &[Point]) -> bool {
        let is_alone = |own: Segment| self.routes.iter().all(|route| own.meetings(&route.points).overlaps == 0);
        !self.is_blocked(points)
            && points.windows(2).map(Segment::new).all(is_alone)
            && !self.frames.iter().any(|(area, is_foreign)| *is_foreign && lines::enters(points, *area))
    }

    /// Returns the penalty for crossing or overlapping frames and other arrows. It may stop counting at `limit`.
    fn friction(&self, points: &[Point], limit: f32) -> f32 {
        let price =
            |met: Meetings, crossing: f32| f32::from(met.overlaps) * OVERLAP_COST + f32::from(met.crossings) * crossing;

        // Each segment pays for the frame borders and the other arrows that it meets.
        let mut cost = 0.0;
        for ends in points.windows(2) {
            if cost >= limit {
                return cost;
            }
            let own = Segment::new(ends);
            for (area, is_foreign) in &self.frames {
                let top_left = Point { x: area.x, y: area.y };
                let bottom_right = Point { x: area.x + area.width, y: area.y + area.height };
                if !own.misses(top_left, bottom_right) {
                    let per_crossing = if *is_foreign { FOREIGN_FRAME_COST } else { CROSSING_COST };
                    cost += price(own.meetings(&lines::outline(*area)), per_crossing);
                }
            }
            for route in self.routes {
                cost += price(own.meetings(&route.points), CROSSING_COST);
            }
        }

        // Arrows may share a starting point, but an arrowhead that touches the end of another arrow is hard to read.
        let start = points[0];
        let end = points[points.len() - 1];
        for route in self.routes {
            let [their_start, .., their_end] = route.points[..] else { continue };
            let nearest = start.distance(their_end).min(end.distance(their_start)).min(end.distance(their_end));
            cost += if nearest < 2.0 * CLEARANCE { SHARED_END_COST } else { 0.0 };
        }
        cost
    }

    /// Returns the corridors that an arrow can follow: next to the shapes closest to `near`, and around the whole
    /// sketch.
    fn channels(&self, near: Point) -> Channels {
        if self.affordable_paths() < PATHS_FOR_CHANNELS {
            return Channels::default();
        }
        let areas = Vec::from_iter(self.solids.iter().copied().chain(self.frames.iter().map(|(area, _)| *area)));
        let along = |middle: f32, range: fn(&Area) -> (f32, f32)| {
            let mut all = Vec::from_iter(areas.iter().map(range).flat_map(|(low, high)| [low - STUB, high + STUB]));
            let (low, high) = all.iter().fold((middle, middle), |(low, high), at| (low.min(*at), high.max(*at)));
            all.sort_by_key(|at| (at - middle).abs() as u32);
            let mut kept = Vec::from_iter([0.0, -9.0, 12.0].into_iter().flat_map(|out| [low - out, high + out]));
            for at in all {
                if kept.len() < CHANNELS_MAX && kept.iter().all(|other| (other - at).abs() > 2.0 * CLEARANCE) {
                    kept.push(at);
                }
            }
            kept
        };
        Channels { xs: along(near.x, |it| (it.x, it.right())), ys: along(near.y, |it| (it.y, it.bottom())) }
    }
}
