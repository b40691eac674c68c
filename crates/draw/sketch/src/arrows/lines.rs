//! Intersection tests between polylines and rectangles.

use picture::{Area, Point, point};

/// Parallel lines that are closer than this look like one.
const APART: f32 = 7.0;

pub fn length(points: &[Point]) -> f32 {
    points.windows(2).map(|pair| pair[0].distance(pair[1])).sum()
}

pub fn outline(area: Area) -> [Point; 5] {
    let low = point(area.x, area.y);
    let high = area.at(1.0, 1.0);
    [low, Point { x: high.x, ..low }, high, Point { y: high.y, ..low }, low]
}

pub fn enters(points: &[Point], area: Area) -> bool {
    // Returns the part of a segment, as fractions of its length, that lies within the area on one axis.
    let within = |from: f32, to: f32, low: f32, high: f32| {
        if (to - from).abs() < 0.01 {
            return if low < from && from < high { (0.0, 1.0) } else { (1.0, 0.0) };
        }
        let one = (low - from) / (to - from);
        let other = (high - from) / (to - from);
        (one.min(other).max(0.0), one.max(other).min(1.0))
    };
    let right = area.x + area.width;
    let bottom = area.y + area.height;
    for ends in points.windows(2) {
        let from = ends[0];
        let to = ends[1];
        // Fast path: most segments lie entirely on one side of the area.
        if (from.y <= area.y && to.y <= area.y)
            || (from.y >= bottom && to.y >= bottom)
            || (from.x <= area.x && to.x <= area.x)
            || (from.x >= right && to.x >= right)
        {
            continue;
        }
        let across = within(from.x, to.x, area.x, right);
        let down = within(from.y, to.y, area.y, bottom);
        if across.0.max(down.0) < across.1.min(down.1) {
            return true;
        }
    }
    false
}

/// The number of times that a segment crosses or overlaps a polyline.
pub struct Meetings {
    pub crossings: u16,
    /// The number of segments that run parallel and too close.
    pub overlaps: u16,
}

/// A straight part of a path, with precomputed values for repeated intersection tests.
pub struct Segment {
    /// The corners of the segment's padded bounding box.
    low: Point,
    high: Point,
    start: Point,
    direction: Point,
    length: f32,
}

impl Segment {
    pub fn new(ends: &[Point]) -> Segment {
        let start = ends[0];
        let length = ends[0].distance(ends[1]).max(0.01);
        let direction = point((ends[1].x - start.x) / length, (ends[1].y - start.y) / length);
        let low = point(start.x.min(ends[1].x) - APART, start.y.min(ends[1].y) - APART);
        let high = point(start.x.max(ends[1].x) + APART, start.y.max(ends[1].y) + APART);
        Segment { low, high, start, direction, length }
    }

    /// Whether the line between two points is entirely to one side of this segment's bounding box.
    pub fn misses(&self, from: Point, to: Point) -> bool {
        (from.y < self.low.y && to.y < self.low.y)
            || (from.y > self.high.y && to.y > self.high.y)
            || (from.x < self.low.x && to.x < self.low.x)
            || (from.x > self.high.x && to.x > self.high.x)
    }

    pub fn meetings(&self, other: &[Point]) -> Meetings {
        let along_and_off = |at: Point| {
            let x = at.x - self.start.x;
            let y = at.y - self.start.y;
            (x * self.direction.x + y * self.direction.y, y * self.direction.x - x * self.direction.y)
        };
        let mut found = Meetings { crossings: 0, overlaps: 0 };
        for ends in other.windows(2) {
            let from = ends[0];
            let to = ends[1];
            if self.misses(from, to) {
                continue;
            }
            let (start, start_off) = along_and_off(from);
            let (end, end_off) = along_and_off(to);
            if start_off.abs() < APART && end_off.abs() < APART {
                found.overlaps += u16::from(start.max(end).min(self.length) - start.min(end).max(0.0) > 2.0);
            } else if start_off * end_off < 0.0 {
                let at = start + (end - start) * start_off / (start_off - end_off);
                found.crossings += u16::from(0.0 <= at && at < self.length);
            }
        }
        found
    }
}
