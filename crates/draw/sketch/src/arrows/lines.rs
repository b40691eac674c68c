//! How polylines meet areas and each other.

use picture::{Area, Point};

/// Parallel lines that are closer than this look like one.
const APART: f32 = 7.0;

pub fn length(points: &[Point]) -> f32 {
    points.windows(2).map(|pair| pair[0].distance(pair[1])).sum()
}

pub fn outline(area: Area) -> [Point; 5] {
    [(0.0, 0.0), (1.0, 0.0), (1.0, 1.0), (0.0, 1.0), (0.0, 0.0)].map(|(x, y)| area.at(x, y))
}

pub fn enters(points: &[Point], area: Area) -> bool {
    // The shares of a segment between which it is within the area's range on one axis.
    let within = |from: f32, to: f32, low: f32, high: f32| {
        if (to - from).abs() < 0.01 {
            return if low < from && from < high { (0.0, 1.0) } else { (1.0, 0.0) };
        }
        let (one, other) = ((low - from) / (to - from), (high - from) / (to - from));
        (one.min(other).max(0.0), one.max(other).min(1.0))
    };
    let (right, bottom) = (area.right(), area.bottom());
    points.windows(2).any(|pair| {
        let (from, to) = (pair[0], pair[1]);
        // Most segments pass above or below, which takes no division to tell.
        if (from.y <= area.y && to.y <= area.y) || (from.y >= bottom && to.y >= bottom) {
            return false;
        }
        let (across, down) = (within(from.x, to.x, area.x, right), within(from.y, to.y, area.y, bottom));
        across.0.max(down.0) < across.1.min(down.1)
    })
}

/// How often two polylines meet.
#[derive(Default)]
pub struct Meetings {
    pub crossings: u16,
    /// Segments that run along each other.
    pub overlaps: u16,
}

pub fn meetings(one: &[Point], other: &[Point]) -> Meetings {
    let mut found = Meetings::default();
    for own in one.windows(2) {
        let length = own[0].distance(own[1]).max(0.01);
        let (cosine, sine) = ((own[1].x - own[0].x) / length, (own[1].y - own[0].y) / length);
        let along_and_off = |at: Point| {
            let (x, y) = (at.x - own[0].x, at.y - own[0].y);
            (x * cosine + y * sine, y * cosine - x * sine)
        };
        for theirs in other.windows(2) {
            let ((start, start_off), (end, end_off)) = (along_and_off(theirs[0]), along_and_off(theirs[1]));
            if start_off.abs() < APART && end_off.abs() < APART {
                found.overlaps += u16::from(start.max(end).min(length) - start.min(end).max(0.0) > 2.0);
            } else if start_off * end_off < 0.0 {
                let at = start + (end - start) * start_off / (start_off - end_off);
                found.crossings += u16::from((0.0..length).contains(&at));
            }
        }
    }
    found
}
